#!/bin/bash
# Process 1 of a guest that runs one command of the host. It sees the host's files under a layer in memory, and can write only to the folders
# that are shared. The kernel's command line sets JOB: a shared folder with the file "settings".
set -eu
export PATH=/usr/sbin:/usr/bin:/sbin:/bin
. "$JOB/settings"

# Newer versions of mount do not pass a folder to hostfs otherwise.
export LIBMOUNT_FORCE_MOUNT2=always
mount -t tmpfs layer /run
cd /run
mkdir upper work root
mount -t overlay -o lowerdir=/,upperdir=upper,workdir=work root root
mkdir -p "root/usr/lib/modules/$release" root/t root/.host
mount --bind "$modules" "root/usr/lib/modules/$release"
for index in "${!shared[@]}"; do
  folder=${shared[index]}
  if [ "$kind" = uml ]; then
    mount -t hostfs -o "$folder" shared "root$folder"
  else
    mount -t 9p -o trans=virtio,msize=512000 "shared$index" "root$folder"
  fi
done
cd root
pivot_root . .host

mount -t proc proc /proc
mount -t sysfs sys /sys
mount -t devtmpfs dev /dev
mkdir -p /dev/pts /dev/shm
mount -t devpts devpts /dev/pts
for folder in /dev/shm /run /t; do mount -t tmpfs -o size=90% memory $folder; done
mkdir /run/lock
# The guest need not transpile again what tsx has transpiled on the host.
[ ! -d "$transpiled" ] || ln -s "$transpiled" /t/
ln -s /proc/self/fd /dev/fd
ln -s fd/0 /dev/stdin
ln -s fd/1 /dev/stdout
ln -s fd/2 /dev/stderr
mount -t cgroup2 cgroup /sys/fs/cgroup
hostname guest
ip link set lo up
[ "$kind" = uml ] || ip link set eth0 name vec0
ip address add "$address" dev vec0
ip link set vec0 up

cd "$directory"
code=0
{ "${0%/*}/default-limits.sh" && env -i "${environment[@]}" TMPDIR=/t "${command[@]}"; } </dev/null >>"$JOB/output" 2>&1 || code=$?
dmesg --level=emerg,alert,crit,err | grep -v ubd >"$JOB/kernel-errors" || true
echo $code >"$JOB/exit-code"
# The host cuts the power.
exec sleep infinity
