#!/bin/sh
# Whether such a container serves. Its program renews this file each second while it does.
find "/tmp/$1.ready" -mmin -1 2>/dev/null | grep -q .
