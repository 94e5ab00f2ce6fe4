#!/bin/sh
# ovn-northd: one of all works, the others stand by. With the socket, the one beside the leader works even if a firewall blocks port 6645.
. /usr/lib/subnetes/common.sh
serve terminate ovn-northd $logging $tls --ca-cert=$certificates/ca.crt --unixctl=/run/ovn/ovn-northd.ctl \
  --ovnnb-db="$(endpoints 6641)" --ovnsb-db="unix:/run/ovn/ovnsb_db.sock,$(endpoints 6645)"
