#!/bin/sh
# ovn-controller of a node. It ends with --restart, so that the flows and the chassis stay and pods go on talking.
. /usr/lib/subnetes/common.sh
control=/run/ovn/ovn-controller.ctl
restart() {
  ovs-appctl --timeout=10 -t $control exit --restart || terminate
}

step prepare-controller
beside step await-controller
serve restart ovn-controller $logging $tls --ca-cert=$certificates/ca.crt --unixctl=$control unix:/run/openvswitch/db.sock
