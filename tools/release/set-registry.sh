#!/bin/sh
# Makes the sources in the working directory name their images in a registry, in the command, the chart and the plain manifests.
set -eu
registry=${1%/}
if ! printf '%s\n' "$registry" | grep -Eqx '[a-z0-9.-]+(:[0-9]+)?(/[a-z0-9._-]+)*'; then
  echo "make release: REGISTRY=$1 is not HOST/PATH in lower case, such as registry.example/net" >&2
  exit 2
fi
npm pkg set "config.imageRegistry=$registry"
node --import tsx operator/install/main.ts
