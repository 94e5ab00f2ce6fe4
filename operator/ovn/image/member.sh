#!/bin/sh
# A container of ovn-central (operator/ovn/databases): member.sh northbound|southbound|northd
. /usr/lib/subnetes/common.sh
exec /usr/bin/node --optimize-for-size --v8-pool-size=1 /usr/lib/subnetes/member.js "$1"
