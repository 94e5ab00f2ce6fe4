#!/bin/sh
# Whether ovs-vswitchd has begun to forward, and still answers. Without its database it does not.
[ -e /run/subnetes-openvswitch/forwards ] && exec ovs-ofctl --timeout=8 -O OpenFlow15 probe br-int
