#!/bin/sh
# The port of OVN_Southbound for the nodes (operator/ovn/relay).
. /usr/lib/subnetes/common.sh
exec /usr/bin/node --optimize-for-size /usr/lib/subnetes/relay.js
