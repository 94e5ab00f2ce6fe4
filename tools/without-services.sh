#!/bin/sh
# Runs a command that installs Debian packages, so that their services start neither now nor at the next boot.
set -eu
policy=${DPKG_ROOT:-}/usr/sbin/policy-rc.d
units() { systemctl list-unit-files --no-legend --type=service,socket "$@" 2>/dev/null | cut -d ' ' -f 1; }

known=$(units)
has_own_policy=
finish() {
  [ -z "$has_own_policy" ] || rm -f "$policy"
  # Without a list from before, every unit of the machine would look new.
  [ -n "$known" ] || return 0
  for unit in $(units --state=enabled); do
    printf '%s\n' "$known" | grep -qxF -- "$unit" || systemctl disable --quiet "$unit" || echo "could not disable $unit" >&2
  done
}
trap finish EXIT
trap 'exit 1' HUP INT TERM

# The scripts of packages ask this program before they start a service (invoke-rc.d(8)). A policy of the machine's admin stays.
if [ ! -e "$policy" ] && [ ! -L "$policy" ]; then
  has_own_policy=1
  printf '#!/bin/sh\n# Written by Subnetes while it installs packages. Delete this file if it remains.\nexit 101\n' >"$policy"
  chmod 755 "$policy"
fi
"$@"
