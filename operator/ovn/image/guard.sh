#!/bin/sh
# Waits until all other processes of its container have ended, and then keeps the node on the network (operator/ovn/steps/guard.ts).
. /usr/lib/subnetes/common.sh
trap '' TERM INT HUP
read -r _ || true
step rescue-node
