#!/bin/sh
# Signs the checksums of a release, and the images and the chart that push.sh has printed, which it reads from standard input.
# Without flags, cosign signs with the identity of the workflow that runs it.
set -eu
[ $# -ge 1 ] || { echo 'usage: sign.sh FOLDER-OF-THE-RELEASE [FLAGS-OF-COSIGN] <OUTPUT-OF-PUSH' >&2 && exit 2; }
folder=$1
shift
xargs cosign sign --yes "$@"
cosign sign-blob --yes --bundle "$folder/SHA256SUMS.sigstore.json" "$@" "$folder/SHA256SUMS"
