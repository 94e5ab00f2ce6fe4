#!/bin/sh
# Prepares nodes in containers for the userspace datapath. Run it as root on their host after each start of a node:
#   finish-checksums.sh podman|docker NODE…
# A Linux bridge hands a node packets with unfinished checksums, which that datapath does not finish. With its offload off, the host's end
# of the node's veth pair finishes them.
set -eu
engine=${1:?write: finish-checksums.sh podman|docker NODE…}
shift
for node; do
  peer=$("$engine" exec "$node" cat /sys/class/net/eth0/iflink)
  own=$("$engine" exec "$node" cat /sys/class/net/eth0/ifindex)
  veth=$(ip -oneline link show type veth | awk -F ': |@' -v peer="$peer" -v own="if$own" '$1 == peer && $3 == own { print $2 }')
  if [ -z "$veth" ]; then
    echo "the veth pair of $node does not end on this machine. Run this script where $engine runs its containers" >&2
    exit 1
  fi
  ethtool -K "$veth" tx off >/dev/null
done
