#!/bin/sh
# Whether the relay has the database from its member. Without a relay there is no need to wait.
ovs-appctl --timeout=2 -t /run/ovn-relay/relay.ctl version >/dev/null &&
  exec ovsdb-client --timeout=3 wait unix:/run/ovn-relay/relay.sock OVN_Southbound connected
