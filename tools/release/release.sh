#!/bin/sh
# "make release": builds the last commit into dist/release. It works in a new folder, so that nothing else of the working tree gets in.
set -eu
umask 022
cd "$(dirname "$0")/../.."
[ -z "$(git status --porcelain)" ] || echo 'release: changes that are not committed are left out' >&2
output=$PWD/dist/release
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
trap 'exit 130' INT TERM
# The user's cache could hold what other compilers or an edited working tree made.
XDG_CACHE_HOME=$(realpath -m "${RELEASE_CACHE:-$work/cache}")
REVISION=$(git rev-parse HEAD)
export XDG_CACHE_HOME REVISION INPUTS=locked
[ -z "${DEBIAN_FILES:-}" ] || DEBIAN_FILES=$(realpath "$DEBIAN_FILES")
git -c tar.umask=022 archive --prefix=subnetes/ --output="$work/source.tar.gz" HEAD
tar -x -C "$work" -f "$work/source.tar.gz"
cd "$work/subnetes"
npm ci --loglevel=error
[ -z "${REGISTRY:-}" ] || sh tools/release/set-registry.sh "$REGISTRY"
node --import tsx tools/release/check-inputs.ts
node --import tsx tools/build.ts
node --import tsx tools/release/main.ts "$output" "$work/source.tar.gz"
