#!/bin/sh
# Starts a node of the image that node-image.ts makes. The kubelet and systemd would write these settings for the whole kernel, which the node shares
# with its host. Files with the wanted values lie over them.
set -eu
for setting in vm/overcommit_memory=1 vm/panic_on_oom=0 kernel/panic=10 kernel/panic_on_oops=1 \
  kernel/keys/root_maxkeys=1000000 kernel/keys/root_maxbytes=25000000 \
  "fs/file-max=$(cat /proc/sys/fs/file-max)" "fs/nr_open=$(cat /proc/sys/fs/nr_open)"; do
  file=$(mktemp -p /run)
  echo "${setting#*=}" >"$file"
  mount --bind "$file" "/proc/sys/${setting%=*}"
done
exec /usr/local/bin/entrypoint /sbin/init
