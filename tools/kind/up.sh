#!/bin/sh
# "make kind": builds the images with Docker, creates the kind cluster "subnetes" unless it exists, and installs Subnetes there.
set -eu
cd "$(dirname "$0")/../.."
for program in docker kind node npm; do
  command -v $program >/dev/null || { echo "make kind needs $program in the search path: docs/start/kind.md" >&2 && exit 1; }
done
step() {
  echo "\$ $*"
  "$@"
}
version=$(node -p 'require("./package.json").version')

for image in subnetes subnetes-ovn subnetes-bgp; do
  step docker build -f operator/install/Dockerfile --target $image -t "$image:$version" .
done
kind get clusters | grep -qx subnetes || step kind create cluster --name subnetes --config tools/kind/cluster.yaml
step kind load docker-image --name subnetes "subnetes:$version" "subnetes-ovn:$version" "subnetes-bgp:$version"
[ -d node_modules ] || step npm ci
step node --import tsx tools/package.ts
step dist/cli/subnetes.js install --context kind-subnetes
