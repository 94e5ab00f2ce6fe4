#!/bin/sh
# Imports the stand-ins for kubeadm's images at the first start of a node's containerd.
set -eu
[ ! -e /var/preloaded ] || exit 0
ctr -n k8s.io images import --local /kind/images/every-node.tar
case $(hostname) in *control-plane*) ctr -n k8s.io images import --local /kind/images/control-plane.tar ;; esac
touch /var/preloaded
