#!/bin/sh
# ovn-controller of a node. It ends with --restart, so that the flows and the chassis stay and pods go on talking.
. /usr/lib/subnetes/common.sh
control=/run/ovn/ovn-controller.ctl
own=/var/lib/ovn-chassis/chassis.pem
restart() {
  ovs-appctl --timeout=10 -t $control exit --restart || terminate
}
renew() {
  while :; do
    step renew-certificate
    sleep 60
  done
}

await prepare-controller
beside step await-controller
beside renew
serve restart env GLIBC_TUNABLES="$(/usr/lib/subnetes/allocator.sh ovn-controller)" ovn-controller $logging -vacl_log:warn --private-key=$own --certificate=$own --ca-cert=$certificates/ca.crt --unixctl=$control unix:/run/openvswitch/db.sock
