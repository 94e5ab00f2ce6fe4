#!/bin/sh
# Takes the bundled OVN and Open vSwitch off a node, and stays until its pod is deleted.
. /usr/lib/subnetes/common.sh
step remove
serve terminate sleep 2147483647
