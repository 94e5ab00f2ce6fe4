#!/bin/busybox sh
# Process 1 of the guest: DHCP on each interface, also on those that come later, and the probe's servers.
if [ $$ != 1 ]; then # udhcpc calls this file with a lease
  case $1 in bound | renew) ;; *) exit ;; esac
  env | grep -E '^(ip|mask|router|dns|search|mtu|staticroutes|serverid|lease|hostname)=' | sort | xargs >/tmp/lease.$interface
  ip address replace $ip/$mask dev $interface
  [ -z "$mtu" ] || ip link set $interface mtu $mtu
  set -- ${staticroutes:-${router:+0.0.0.0/0 $router}}
  while [ $# -gt 1 ]; do ip route append $1 via $2 dev $interface; shift 2; done
  exit
fi
/bin/busybox --install -s /bin
mount -t proc proc /proc; mount -t sysfs sys /sys; mount -t devtmpfs dev /dev
for module in /modules/*; do insmod $module; done
ip link set lo up
while :; do
  for path in /sys/class/net/eth*; do # only built-in commands, because an emulated guest starts programs slowly
    read flags <$path/flags && [ $flags = 0x1002 ] || continue
    link=${path##*/}
    ip link set $link up
    udhcpc -f -i $link -s /init -t 10 -T 2 -A 5 -O mtu -O staticroutes -O search -O hostname >/tmp/dhcp.$link 2>&1 &
  done
  sleep 3
done &
probe serve &
wait
