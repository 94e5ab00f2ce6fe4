#!/bin/sh
# Whether ovn-controller has installed its flows, and still answers.
[ -e /run/ovn/ovn-controller.installed ] && exec ovs-appctl --timeout=8 -t /run/ovn/ovn-controller.ctl version
