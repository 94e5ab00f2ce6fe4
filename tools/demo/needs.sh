#!/bin/sh
# Says at once everything that this machine lacks for "make demo". A shell script, because Node.js may be one of these things.
missing=0
lacks() {
  [ $missing = 1 ] || echo 'make demo cannot run on this machine:' >&2
  missing=1
  echo "- $1" >&2
}
has() { command -v "$1" >/dev/null 2>&1; }

# at_least TEXT MAJOR MINOR: whether the first version in TEXT is that one or a later one
at_least() {
  version=${1#"${1%%[0-9]*}"}
  major=${version%%[!0-9]*}
  minor=${version#*.}
  minor=${minor%%[!0-9]*}
  [ "${major:-0}" -gt "$2" ] || { [ "${major:-0}" -eq "$2" ] && [ "${minor:-0}" -ge "$3" ]; }
}

if [ "$(uname -sm)" != 'Linux x86_64' ] || ! has apt-get; then
  lacks 'It needs Debian or Ubuntu on x86-64. On other systems, use "make kind": docs/start/kind.md.'
  exit 1
fi
# containerd and runc use the machine's C library.
at_least "$(getconf GNU_LIBC_VERSION 2>/dev/null)" 2 34 ||
  lacks 'It needs glibc 2.34 or later, as in Debian 12 and Ubuntu 22.04. On older systems, use "make kind": docs/start/kind.md.'
at_least "$(node --version 2>/dev/null)" 20 19 && has npm ||
  lacks 'It needs Node.js 20.19 or later, with npm: https://nodejs.org/en/download'
at_least "$(go version 2>/dev/null)" 1 24 ||
  lacks 'It needs Go 1.24 or later: https://go.dev/dl, or on Debian 13 "apt-get install golang-go".'
if [ "$(id -u)" != 0 ]; then
  lacks 'It needs root, because its nodes are network namespaces: sudo env PATH="$PATH" make demo'
elif ! unshare --net --mount --pid --fork true 2>/dev/null; then
  lacks 'Root may not create namespaces here. In a container, the demo needs --privileged.'
fi
# Each node lays an overlay over /etc, and containerd one over each image.
case $(stat --file-system --format=%T "${TMPDIR:-/tmp}" 2>/dev/null) in
overlay* | nfs*) lacks "${TMPDIR:-/tmp} cannot hold the overlays of containers. Set TMPDIR to a folder on a local disk." ;;
esac
# With cgroup v2, containerd takes an inotify instance for each container, and all of root's programs share the limit.
if [ "$(stat --file-system --format=%T /sys/fs/cgroup 2>/dev/null)" = cgroup2fs ]; then
  instances=$(cat /proc/sys/fs/inotify/max_user_instances 2>/dev/null)
  [ "${instances:-512}" -ge 512 ] ||
    lacks "Its containers need more than $instances inotify instances: sudo sysctl fs.inotify.max_user_instances=1024"
fi
exit $missing
