#!/bin/sh
# The database of a node's Open vSwitch. DATAPATH is kernel or userspace.
. /usr/lib/subnetes/common.sh
stop() {
  step outlive-switch || true
  terminate
}

await prepare-database
beside step configure-database
serve stop ovsdb-server $logging --unixctl=/run/openvswitch/ovsdb-server.ctl --remote=punix:/run/openvswitch/db.sock /var/lib/openvswitch/conf.db
