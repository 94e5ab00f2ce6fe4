#!/bin/sh
# Whether the node's ovs-vswitchd is that of this container, has DPDK, and forwards.
[ -e /tmp/started ] && exec /usr/lib/subnetes/switch-ready.sh
