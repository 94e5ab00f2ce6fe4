#!/bin/sh
# ovs-vswitchd of a node. DATAPATH is kernel or userspace, NODE_ADDRESS the node's address.
. /usr/lib/subnetes/common.sh
stop() {
  step stop-switch || terminate
}

await prepare-switch
/usr/lib/subnetes/encryption-guard.sh
guard
if [ "$DATAPATH" = userspace ]; then
  beside step watch-checksums
  every 10 /usr/lib/subnetes/tunnel-neighbours.sh
fi
beside step configure-switch
serve stop env GLIBC_TUNABLES="$(/usr/lib/subnetes/allocator.sh ovs-vswitchd)" ovs-vswitchd $logging --monitor --unixctl=/run/openvswitch/ovs-vswitchd.ctl unix:/run/openvswitch/db.sock
