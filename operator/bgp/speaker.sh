#!/bin/sh
# Runs each of FRR's daemons while the agent keeps its configuration in the shared folder, and starts it again when it exits.
folder=/run/frr
mgmtd= zebra= bfdd= bgpd=
last_pulse= silent=0

end_daemons() {
  kill -KILL $bgpd $bfdd $zebra $mgmtd 2>/dev/null
  # To end the speaker for good, the agent empties bgpd.conf and then removes it.
  [ -n "$zebra" ] && ! grep -qs . $folder/bgpd.conf || return 0
  wait $zebra
  # The agent deletes the learnt routes too, but a running zebra puts back those that bgpd has not withdrawn yet.
  for family in -4 -6; do /usr/bin/ip $family route flush table 8320 2>/dev/null; done
  # What zebra has added for IPv4 routes on unnumbered links.
  /usr/bin/ip -4 neighbour flush to 169.254.0.1 nud permanent protocol 11
}

# Without a word to the routers, so that they keep the routes for the next speaker (graceful restart).
stop() {
  # A BFD session that just falls silent would take them away. That is right only if the node itself is going down.
  if [ -n "$bfdd" ] && [ ! -e $folder/node-not-ready ]; then
    interval=$(sed -n 's/^ *transmit-interval //p' $folder/bfdd.conf)
    timeout 3 vtysh --vty_socket $folder -d bfdd -c configure -c bfd -c 'profile subnetes' -c shutdown &&
      usleep $((${interval:-300} < 1000 ? ${interval:-300} * 2000 : 2000000))
  fi
  end_daemons
  [ -z "$is_speaker" ] || rm -f $folder/watches-agent
  exit 0
}
trap stop TERM INT

# In an upgrade this pod starts beside the old one, so the time without a speaker does not include the pull of the image.
exec 9>$folder/lock
flock 9 &
wait $! || exit 1
echo 'this is the speaker of the node now'
is_speaker=yes
: >$folder/watches-agent

runs() { [ -n "$1" ] && kill -0 "$1" 2>/dev/null; }

start() {
  name=$1
  shift
  rm -f $folder/$name.vty $folder/$name.pid
  /usr/lib/frr/$name -u root -g root -P 0 --log stdout --limit-fds 1024 "$@" &
}

# zebra would take the learnt routes of its predecessor for its own, and put back those that the agent deletes. Its own cleaning (after
# --graceful_restart seconds) is no way out, because it also deletes the routes of another FRR. So they become copies that rank last.
# The numbers are those of src/kernel/marks.ts.
copy_learnt_routes() {
  for family in -4 -6; do
    /usr/bin/ip $family -o route show table 8320 protocol 186 2>/dev/null |
      sed -E 's/\\//g; s/ (linkdown|dead|pref medium)//g; s/ metric [0-9]+/ metric 4261412864/; s/^/route replace table 8320 protocol 83 /' |
      /usr/bin/ip $family -force -batch -
    /usr/bin/ip $family route flush table 8320 protocol 186 2>/dev/null
  done
}

# UDP port 3784. If another program has it, the agent reports that.
is_bfd_port_free() { ! grep -qsE '^ *[0-9]+: [0-9A-F]+:0EC8 ' /proc/net/udp /proc/net/udp6; }

# bgpd replaces a BFD session when its BGP session begins. A router that has seen the first one would drop the routes that it has kept.
sessions_have_begun() {
  waited=$((waited + 1))
  [ $waited -gt 10 ] && return
  states=$(timeout 3 vtysh --vty_socket $folder -d bgpd -c 'show bgp neighbors' 2>/dev/null | grep 'BGP state =') &&
    ! echo "$states" | grep -qv Established
}

# Without its agent nobody would withdraw a route that has become wrong. So routers are told to prefer other nodes, a little sooner than the
# controller moves Gateways away. No route is withdrawn, because all agents may be lost.
watch_agent() {
  pulse=
  [ ! -e $folder/agent-pulse ] || read -r pulse <$folder/agent-pulse
  [ "$pulse" = "$last_pulse" ] && silent=$((silent + 1)) || silent=0 yielded=
  last_pulse=$pulse
  [ $silent -ge 25 ] && [ "$yielded" != "$bgpd" ] && [ -e $folder/last-resort.conf ] || return 0
  timeout 3 vtysh --vty_socket $folder -d bgpd -c 'show bgp neighbors' 2>/dev/null | grep -q 'BGP state =' || return 0
  echo 'the agent is lost: the routes of this node are a last resort now'
  timeout 10 vtysh --vty_socket $folder -d bgpd --no-fork -f $folder/last-resort.conf
  # A line can fail for good, as for a session that lacks its password. Only a timeout is tried again.
  [ $? -ge 124 ] || yielded=$bgpd
}

while :; do
  runs "$mgmtd" || mgmtd=
  runs "$zebra" || zebra=
  runs "$bfdd" || bfdd=
  runs "$bgpd" || bgpd=
  if [ ! -e $folder/bgpd.conf ]; then
    end_daemons
  else
    if [ -z "$mgmtd" ]; then
      # It configures nothing. Without it, zebra tries every 10 ms to tell it of the node's interfaces.
      start mgmtd --log-level critical
      mgmtd=$!
    fi
    if [ -z "$zebra" ]; then
      copy_learnt_routes
      start zebra -f /etc/frr/zebra.conf --graceful_restart=31000000 --retain --log-level critical
      zebra=$!
      for _ in $(seq 100); do [ -S $folder/zebra.vty ] || usleep 50000; done
    fi
    if [ ! -e $folder/bfdd.conf ]; then
      kill -KILL $bfdd 2>/dev/null
    elif [ -z "$bfdd" ] && [ -n "$bgpd" ] && is_bfd_port_free && sessions_have_begun; then
      start bfdd -f $folder/bfdd.conf --log-level informational
      bfdd=$!
    fi
    if [ -z "$bgpd" ]; then
      # The node dials, so TCP port 179 stays free.
      start bgpd -f $folder/bgpd.conf -p 0 --log-level informational
      bgpd=$! waited=0
    fi
    watch_agent
  fi
  sleep 1 9>&- &
  wait $!
done
