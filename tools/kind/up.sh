#!/bin/sh
# "make kind": builds the images with Docker or podman, creates the kind cluster "subnetes" unless it exists, and installs Subnetes there.
#   KIND_EXPERIMENTAL_PROVIDER   docker or podman; by default the first of them that is installed
#   IMAGES                       a folder with the archives of "make image", which are then loaded instead of building any
#   NODE_IMAGE                   another node image than kind's default
#   DATAPATH                     userspace, for a Linux host without the module openvswitch
set -eu
cd "$(dirname "$0")/../.."

fail() {
  echo "make kind: $1" >&2
  exit 1
}
need() {
  for program; do
    command -v "$program" >/dev/null || { echo "make kind needs $program in the search path: docs/start/kind.md" >&2 && exit 1; }
  done
}
step() {
  echo "\$ $*"
  "$@"
}

engine=${KIND_EXPERIMENTAL_PROVIDER:-}
if [ -z "$engine" ]; then
  # The package podman-docker has a command "docker" too.
  if docker --version 2>/dev/null | grep -q '^Docker'; then
    engine=docker
  elif command -v podman >/dev/null; then
    engine=podman
  else
    fail 'neither docker nor podman is in the search path. Install one of them'
  fi
fi
case $engine in docker | podman) ;; *) fail "KIND_EXPERIMENTAL_PROVIDER=$engine is not supported. Set it to docker or podman" ;; esac
export KIND_EXPERIMENTAL_PROVIDER="$engine"
need "$engine" kind node npm
if [ "$engine" = podman ] && [ "$(podman info --format '{{.Host.Security.Rootless}}')" = true ]; then
  fail 'Open vSwitch needs more rights than rootless podman has. Run it as root, or on a Mac after "podman machine set --rootful"'
fi
if [ "$engine" = docker ] && [ -z "${IMAGES:-}" ] && ! docker buildx version >/dev/null 2>&1; then
  fail "Docker lacks its plugin buildx, which builds the images. Install the package docker-buildx (Ubuntu, Homebrew) or docker-buildx-plugin"
fi
case ${DATAPATH:-} in
'' | kernel) ;;
userspace)
  [ "$(id -u)" = 0 ] || fail "DATAPATH=userspace changes the nodes' veth pairs on this machine. Run it as root"
  need ip ethtool
  ;;
*) fail "DATAPATH=$DATAPATH is not known. Set it to kernel or userspace" ;;
esac

[ -d node_modules ] || step npm ci
version=$(node -p 'require("./package.json").version')
# The version of OVN that a first installation takes.
ovn=26.03
targets="subnetes subnetes-bgp subnetes-ovn-$ovn"
exists=$(kind get clusters --quiet | grep -x subnetes || true)
# An existing installation keeps its version of OVN, which may be that of the plain tag.
[ -z "$exists" ] || targets="$targets subnetes-ovn"

if [ -n "${IMAGES:-}" ]; then
  for target in $targets; do
    [ -f "$IMAGES/$target-image.tar" ] || fail "$IMAGES/$target-image.tar is missing. Run \"make image\", and set IMAGES=dist"
  done
  [ -f dist/cli/subnetes.js ] || step node --import tsx tools/package.ts
else
  IMAGES=$(mktemp -d)
  trap 'rm -r "$IMAGES"' EXIT
  for target in $targets; do
    case $target in subnetes-ovn-*) name=subnetes-ovn:$version-$ovn ;; *) name=$target:$version ;; esac
    # The kubelet reads a short name as one of docker.io/library, but podman would store it under localhost.
    step "$engine" build -f operator/install/Dockerfile --build-arg "VERSION=$version" --target "$target" -t "docker.io/library/$name" .
    step "$engine" save -o "$IMAGES/$target-image.tar" "docker.io/library/$name"
  done
  step node --import tsx tools/package.ts
fi

[ -n "$exists" ] || step kind create cluster --name subnetes --config tools/kind/cluster.yaml ${NODE_IMAGE:+--image "$NODE_IMAGE"}
for target in $targets; do step kind load image-archive --name subnetes "$IMAGES/$target-image.tar"; done
[ "${DATAPATH:-}" != userspace ] || step sh tools/kind/finish-checksums.sh "$engine" $(kind get nodes --name subnetes)
step dist/cli/subnetes.js install --context kind-subnetes ${DATAPATH:+--datapath "$DATAPATH"}
