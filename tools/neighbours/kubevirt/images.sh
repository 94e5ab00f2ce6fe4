#!/bin/bash
# images.sh RESULT PROGRAMS writes RESULT/images.tar and the guest image's digest. It runs in a folder with the unpacked Debian packages
# of the containers (debian) and of the guest (kernel).
set -euo pipefail
here=$(dirname "$0")
result=$1
ln -s "$2" bin
rm -rf debian/usr/share/{doc,man,locale} debian/dev/* debian/etc/resolv.conf

# One layer with all programs, over Debian.
mkdir -p top/{usr/{bin,sbin,libexec,src/multus-cni/bin},etc/libvirt/hooks,var,home/qemu}
cp bin/{virt-*,libvirt-hook-client,probe} top/usr/bin/
cp bin/probe top/usr/bin/container-disk
cp bin/sidecars top/usr/bin/sidecar-shim
cp bin/{multus*,install_multus,passthru-cni} top/usr/src/multus-cni/bin/
mv top/usr/src/multus-cni/bin/passthru{-cni,}
setcap cap_net_bind_service=ep top/usr/bin/virt-launcher-monitor
ln -s ../run top/var/run # relative, because virt-handler follows it from outside
chmod 777 top/etc/libvirt/hooks
printf '%s\n' root:x:0:0::/root:/bin/bash qemu:x:107:107::/home/qemu:/bin/bash libvirt-qemu:x:107:107::/:/bin/false >top/etc/passwd
printf '%s\n' root:x:0: qemu:x:107: libvirt-qemu:x:107: kvm:x:108: >top/etc/group
printf '%s\n' 'user = "qemu"' 'group = "qemu"' 'remember_owner = 0' 'namespaces = []' 'cgroup_controllers = []' 'security_driver = "none"' >top/etc/libvirt/qemu.conf
echo 'log_outputs = "3:stderr"' >top/etc/libvirt/virtqemud.conf
: >top/etc/libvirt/virtlogd.conf
# Debian has only the monolithic daemon. KubeVirt looks for a process and a socket named virtqemud.
cp debian/usr/sbin/libvirtd top/usr/libexec/virtqemud
cat >top/usr/sbin/virtqemud <<'END'
#!/bin/bash
(for _ in {1..600}; do ln -f /run/libvirt/{libvirt,virtqemud}-sock 2>/dev/null && break; sleep 0.1; done) >/dev/null 2>&1 &
exec /usr/libexec/virtqemud "$@"
END
# KubeVirt's script of this name creates /dev/kvm. This one asks only about emulation.
cat >top/usr/bin/node-labeller.sh <<'END'
#!/bin/bash -e
virtqemud -d; cd /var/lib/kubevirt-node-labeller; what='--machine q35 --arch x86_64 --virttype qemu'
virsh domcapabilities $what >virsh_domcapabilities.xml
virsh hypervisor-cpu-baseline --features virsh_domcapabilities.xml $what >supported_features.xml
virsh capabilities >capabilities.xml
END
chmod +x top/usr/sbin/virtqemud top/usr/bin/node-labeller.sh

# The guest: Debian's cloud kernel and BusyBox.
mkdir -p guest/boot initramfs/{bin,modules,proc,sys,dev,tmp}
cp kernel/boot/vmlinuz-* guest/boot/kernel
cp "$(find kernel -type f -name busybox -path '*bin/*')" bin/probe initramfs/bin/
install "$here/guest-init.sh" initramfs/init
number=10
for module in virtio_ring virtio virtio_pci_modern_dev virtio_pci_legacy_dev virtio_pci failover net_failover virtio_net; do
  find kernel -name $module.ko -exec cp {} initramfs/modules/$((number++))-$module.ko \;
done
(cd initramfs && find . | bin/busybox cpio -o -H newc) >guest/boot/initrd
chmod -R a+rX guest

# An archive as "docker save" writes it. The project's writer knows neither a user nor file capabilities.
mkdir archive
layer() { tar -C "$1" --xattrs --xattrs-include=security.capability --sort=name --mtime=@0 --owner=0 --group=0 -cf "archive/$1.tar" . && echo "\"sha256:$(sha256sum <"archive/$1.tar" | cut -c-64)\""; }
both="$(layer debian),$(layer top)"; guest=$(layer guest); entries=
image() { # FILE USER ENTRYPOINT DIGESTS LAYERS NAMES...
  printf '{"architecture":"amd64","os":"linux","config":{"User":"%s","Entrypoint":["%s"],"Env":["PATH=/usr/sbin:/usr/bin"]},"rootfs":{"type":"layers","diff_ids":[%s]}}' "$2" "$3" "$4" >"archive/$1.json"
  names=$(printf '"localhost/%s:v1.9.0",' "${@:6}")
  entries+="{\"Config\":\"$1.json\",\"Layers\":[$5],\"RepoTags\":[${names%,}]},"
}
image root 0 probe "$both" '"debian.tar","top.tar"' virt-handler multus
image user 107 sidecar-shim "$both" '"debian.tar","top.tar"' virt-{operator,api,controller,exportproxy,launcher} sidecar-shim
image guest 107 none "$guest" '"guest.tar"' guest
echo "[${entries%,}]" >archive/manifest.json
tar -C archive -cf "$result/images.tar" $(ls archive)
sha256sum <archive/guest.json | cut -c-64 >"$result/guest-digest"
