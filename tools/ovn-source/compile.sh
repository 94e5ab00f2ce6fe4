#!/bin/sh
# Compiles the programs of Open vSwitch and OVN that the images hold, and lays them out as Debian's packages do.
# Arguments: the GNU tuple of the target, and the folder for the results. The working directory has the folders openvswitch and ovn with
# the sources, and sysroot with the headers and libraries of the target. No program of the target runs, and root is not needed.
set -eu
tuple=$1 results=$2 work=$PWD
sysroot=$work/sysroot
libraries=$sysroot/usr/lib/$tuple

case $tuple in
x86_64-*) branches=-fcf-protection ;;
aarch64-*) branches=-mbranch-protection=standard ;;
esac
# With --sysroot alone, Debian's compilers still prefer this machine's start files and C library.
export CC="$tuple-gcc --sysroot=$sysroot -B$libraries"
# The hardening is that of Debian's packages.
export CPPFLAGS="-isystem $sysroot/usr/include/$tuple -isystem $sysroot/usr/include -D_FORTIFY_SOURCE=2"
export CFLAGS="-O2 -fstack-protector-strong -fstack-clash-protection $branches -ffile-prefix-map=$work=. -Werror=implicit-function-declaration -Werror=incompatible-pointer-types -Werror=int-conversion"
export LDFLAGS="-L$libraries -Wl,-rpath-link,$libraries -Wl,-z,relro,-z,now,--as-needed"
export PKG_CONFIG_SYSROOT_DIR="$sysroot" PKG_CONFIG_LIBDIR="$libraries/pkgconfig"
export MAKEFLAGS="-j$(nproc)"

apply() {
  for name in "$@"; do patch --strip=1 --forward --fuzz=0 --input="$(dirname "$0")/$name" >&2; done
}

configure() {
  ./boot.sh
  ./configure --host="$tuple" cross_compiling=yes --prefix=/usr --localstatedir=/var --sysconfdir=/etc \
    --enable-ssl --disable-shared --disable-dependency-tracking --enable-silent-rules "$@"
  # Automake writes the generated sources by itself only for the target "all".
  echo 'generated: $(BUILT_SOURCES)' | make -f Makefile -f - generated
}

# Arguments: a folder within the result, and the programs that go there.
programs() {
  folder=$result/$1
  shift
  make "$@"
  install -D --strip --strip-program="$tuple-strip" -t "$folder" "$@"
}

cd "$work/openvswitch"
result=$results/openvswitch
apply recirculation-depth.patch icmpv6-error-nat.patch receive-buffer.patch idl-release-json.patch stopwatch-inline.patch
configure --enable-libcapng --disable-afxdp
programs usr/bin utilities/ovs-appctl utilities/ovs-dpctl utilities/ovs-ofctl utilities/ovs-vsctl ovsdb/ovsdb-client ovsdb/ovsdb-tool
programs usr/sbin ovsdb/ovsdb-server
programs usr/lib/openvswitch-switch vswitchd/ovs-vswitchd
install -D -m 644 -t "$result/usr/share/openvswitch" vswitchd/vswitch.ovsschema ovsdb/local-config.ovsschema

cd "$work/ovn"
result=$results/ovn
apply northd-group-hash.patch northd-reused-index.patch northd-deleted-load-balancer.patch openvswitch-4.patch
apply controller-port-security.patch controller-foreign-flows.patch routed-shortcut.patch controller-deleted-port.patch
apply controller-unchanged-tunnels.patch controller-multicast-chassis.patch
configure --with-dbdir=/var/lib/ovn --with-ovs-source="$work/openvswitch"
programs usr/bin northd/ovn-northd controller/ovn-controller utilities/ovn-appctl utilities/ovn-nbctl utilities/ovn-sbctl utilities/ovn-trace
install -D -m 644 -t "$result/usr/share/ovn" ovn-nb.ovsschema ovn-sb.ovsschema
