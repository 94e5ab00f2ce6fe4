#!/bin/sh
# Fails unless a guest that has just booted has Linux's default limits. Raised ones would hide what users meet on their nodes.
expect() {
  value=$(cat "/proc/sys/net/$1")
  [ "$value" = "$2" ] && return
  echo "the guest has net/$1=$value, but Linux's default is $2"
  exit 1
}
for family in ipv4 ipv6; do
  [ -d /proc/sys/net/$family ] || continue
  expect $family/neigh/default/gc_thresh1 128
  expect $family/neigh/default/gc_thresh2 512
  expect $family/neigh/default/gc_thresh3 1024
done
expect core/netdev_max_backlog 1000
expect core/somaxconn 4096
expect ipv4/igmp_max_memberships 20
expect ipv4/ipfrag_high_thresh 4194304
