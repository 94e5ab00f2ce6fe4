#!/bin/bash
# Starts what "make sandbox" starts in OVN's source tree, and runs the commands of its first argument there. The second argument is "dummy" or "real",
# for the kind of network devices. It must be the first process of its own PID and network namespaces, so that the daemons end with it.
set -eu
cd "$OVS_RUNDIR"
ulimit -c 0
daemon=(--detach --no-chdir -vconsole:off)
database() {
  ovsdb-tool create "$1.db" "$2"
  ovsdb-server "${daemon[@]}" --pidfile="$1.pid" --remote="punix:$1.sock" "$1.db"
}
database db "$OVS_PKGDATADIR/vswitch.ovsschema"
database ovnnb_db "$OVN_PKGDATADIR/ovn-nb.ovsschema"
database ovnsb_db "$OVN_PKGDATADIR/ovn-sb.ovsschema"
ovn-nbctl init
ovn-sbctl init
ovs-vsctl --no-wait init -- set Open_vSwitch . external_ids:system-id=chassis-1 external_ids:ovn-remote="unix:$PWD/ovnsb_db.sock" \
  external_ids:ovn-encap-type=geneve external_ids:ovn-encap-ip=127.0.0.1
daemon+=(--pidfile --log-file)
if [ "$2" = real ]; then
  ovs-vswitchd "${daemon[@]}" --disable-system
else
  ovs-vswitchd "${daemon[@]}" --enable-dummy=override
  ovn-northd "${daemon[@]}"
  ovn-controller "${daemon[@]}"
  ovn-sbctl wait-until Chassis chassis-1
  ovn-nbctl --wait=hv sync
fi
bash -euc "$1"
