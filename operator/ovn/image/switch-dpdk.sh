#!/bin/sh
# ovs-vswitchd with DPDK, in the image subnetes-dpdk. HUGE_PAGE_SIZE and MEMORY say what its pod has.
. /usr/lib/subnetes/common.sh
stop() {
  step stop-dpdk || terminate
}

await prepare-dpdk 'step leave-dpdk'
guard
beside step watch-checksums
every 10 /usr/lib/subnetes/tunnel-neighbours.sh
beside step configure-dpdk
serve stop ovs-vswitchd $logging --monitor --unixctl=/run/openvswitch/ovs-vswitchd.ctl unix:/run/openvswitch/db.sock
