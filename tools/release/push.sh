#!/bin/sh
# Pushes the images and the chart of a release, and prints the name and digest of each. Log in with skopeo and helm first.
set -eu
[ $# = 2 ] || { echo 'usage: push.sh FOLDER-OF-THE-RELEASE HOST/PATH' >&2 && exit 2; }
cd "$1"
registry=${2%/}
sha256sum --check --quiet SHA256SUMS >&2
version=$(sed -n 's/.* subnetes-chart-\(.*\)\.tgz$/\1/p' SHA256SUMS)
# Container runtimes also accept plain HTTP from a registry on loopback.
case ${registry%%[:/]*} in
localhost | 127.0.0.1) tls=false plain=true ;;
*) tls=true plain=false ;;
esac
answer=$(mktemp)
trap 'rm -f "$answer"' EXIT

# Arguments: the start of the archive's name, the repository and the tag.
push() {
  skopeo copy --all --dest-tls-verify=$tls --digestfile "$answer" "oci-archive:$1-image-$version.tar" "docker://$registry/$2:$3" >&2
  echo "$registry/$2@$(cat "$answer")"
}

for image in subnetes subnetes-ovn subnetes-bgp subnetes-dpdk; do push $image $image "$version"; done
push subnetes-ovn-26.03 subnetes-ovn "$version-26.03"
helm push --plain-http=$plain "subnetes-chart-$version.tgz" "oci://$registry/charts" >"$answer" 2>&1 || { cat "$answer" >&2 && exit 1; }
digest=$(grep -o 'sha256:[0-9a-f]*' "$answer")
echo "$registry/charts/subnetes@$digest"
