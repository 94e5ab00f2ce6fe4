#!/bin/sh
# One of OVN's databases, as a member of a RAFT cluster: database.sh northbound|southbound
# NODE_ADDRESS is this member's address, MEMBERS has those of all members. The first of them founds the cluster.
. /usr/lib/subnetes/common.sh

case $1 in
northbound) name=OVN_Northbound schema=ovn-nb stem=ovnnb_db port=6641 public=6641 raft=6643 ;;
southbound) name=OVN_Southbound schema=ovn-sb stem=ovnsb_db port=6645 public=6642 raft=6644 ;;
esac
schema=/usr/share/ovn/$schema.ovsschema
file=/var/lib/ovn/$stem.db
socket=unix:/run/ovn/$stem.sock
others=$(for address in $MEMBERS; do [ "$address" = "$NODE_ADDRESS" ] || echo "$address"; done)

# Whether another member serves the database: this one lost its disk and must not found a second cluster.
is_served() {
  query="[\"_Server\",{\"op\":\"select\",\"table\":\"Database\",\"where\":[[\"name\",\"==\",\"$name\"],[\"connected\",\"==\",true]],\"columns\":[\"_uuid\"]}]"
  for address in $others; do
    ovsdb-client --timeout=3 $tls --ca-cert=$certificates/ca.crt query "$(endpoint ssl "$address" $public)" "$query" 2>/dev/null |
      grep -q '"uuid"' && return 0
  done
  return 1
}

# The schema of a newer release, once the cluster answers. A database never goes back to an older schema: that could lose rows.
convert() {
  ovsdb-client wait $socket $name connected
  served=$(ovsdb-client --timeout=30 get-schema-version $socket $name)
  own=$(ovsdb-tool schema-version $schema)
  [ "$served" != "$own" ] && [ "$(printf '%s\n%s\n' "$served" "$own" | sort -V | tail -n 1)" = "$own" ] || return 0
  echo "converting $name from schema $served to $own"
  ovsdb-client --timeout=120 convert $socket $schema
}

# What the cluster begins with. ovn-controller crashes when it reaches a southbound database without this row, and ovn-northd may be slower.
create() {
  rm -f "$1"
  ovsdb-tool create "$1" $schema
  [ $name = OVN_Northbound ] || ovsdb-tool transact "$1" '["OVN_Southbound",{"op":"insert","table":"SB_Global","row":{}}]'
}

if [ ! -e $file ]; then
  own=$(endpoint ssl "$NODE_ADDRESS" $raft)
  if [ "${MEMBERS%% *}" = "$NODE_ADDRESS" ] && ! is_served; then
    create /tmp/$stem.new
    ovsdb-tool --election-timer=3000 create-cluster $file /tmp/$stem.new "$own"
  else
    ovsdb-tool join-cluster $file $name "$own" $(for address in $others; do endpoint ssl "$address" $raft; done)
  fi
fi
beside convert
serve terminate ovsdb-server $logging $tls --ca-cert=$certificates/ca.crt --unixctl=/run/ovn/$stem.ctl \
  --remote=punix:${socket#unix:} --remote="$(endpoint pssl "$NODE_ADDRESS" $port | sed -E 's/^pssl:(.*):([0-9]+)$/pssl:\2:\1/')" $file
