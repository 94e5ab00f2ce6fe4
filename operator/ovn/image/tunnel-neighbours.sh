#!/bin/sh
# The userspace datapath never checks the MAC address of a tunnel's next hop while it sends to it, so a wrong one stays for ever.
# The kernel does check its neighbours. This script has the kernel check the same ones, and copies what it has confirmed.
bridge=br-phy

appctl() {
  ovs-appctl --timeout=10 -t /run/openvswitch/ovs-vswitchd.ctl "$@"
}

cached=$(appctl tnl/neigh/show 2>/dev/null | awk -v bridge=$bridge '$3 == bridge { print "switch", $1, $2 }')
[ -n "$cached" ] || exit 0

# Prints the lines "switch ADDRESS MAC", and then "kernel ADDRESS MAC STATE".
both() {
  echo "$cached"
  /usr/bin/ip neighbour show dev $bridge | awk '$2 == "lladdr" { print "kernel", $1, $3, $NF }'
}

# Open vSwitch also lists the far ends of tunnels behind a router, which are no neighbours.
both | awk '$1 == "switch" { ask[$2] } $4 ~ /REACHABLE|PERMANENT/ { delete ask[$2] } END { for (address in ask) print "route get", address }' |
  /usr/bin/ip -force -batch - 2>/dev/null |
  awk -v bridge=$bridge '!/ via / && $0 ~ " dev " bridge " " { print "neighbour replace", $1, "dev", bridge, "nud none use" }' |
  /usr/bin/ip -force -batch -

both | awk '$1 == "switch" { mac[$2] = $3 } $4 ~ /REACHABLE|PERMANENT/ && $2 in mac && mac[$2] != $3 { print $2, mac[$2], $3 }' |
  while read -r address wrong right; do
    appctl tnl/neigh/set $bridge "$address" "$right" >/dev/null && echo "tunnels now reach $address at $right instead of $wrong"
  done
