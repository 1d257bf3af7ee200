#!/usr/bin/env bash
# clinic-host.sh NODE ADDRESS SHARED: runs on infra/ci/emulated-host, and makes it a host of ClinicCaseIT. The shared folder holds the
# node's folder and the package's launcher. The host runs each script that appears there as NODE.todo, and renames it NODE.done
# if it succeeds.
set -euo pipefail
node=$1 address=$2 shared=$3
unset JAVA_HOME
# Checking classes takes minutes here.
export JAVA_TOOL_OPTIONS='-XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote'

# The start of a host's first VM is slow under the emulator, so it happens while the host is idle: see docs/testing.md.
qemu-system-x86_64 -accel kvm -m 16 -nodefaults -display none -S -daemonize

ip address add "$address/24" dev eth0
ip link set eth0 up
ip link add br0 up type bridge forward_delay 0
ip link set eth1 master br0 up
ip address add "10.0.2.${address##*.}/24" dev br0
modprobe i6300esb
# ZFS takes a whole disk only with udev, which this host lacks.
zpool create -o ashift=12 tank raidz1 /dev/vdb1 /dev/vdc1 /dev/vdd1
zpool status tank
tr -d - < /proc/sys/kernel/random/uuid > /etc/machine-id

cp "$shared/holdfast" /usr/bin/
mkdir -p /var/lib/holdfast
cp -a "$shared/$node" /var/lib/holdfast/
rm -rf "/var/lib/holdfast/$node/logs"
mkdir "$shared/logs-$node"
ln -s "$shared/logs-$node" "/var/lib/holdfast/$node/logs"
holdfast node run "/var/lib/holdfast/$node" &

while kill -0 $!; do
  if [ -f "$shared/$node.todo" ]; then
    mv "$shared/$node.todo" "$shared/$node.running"
    bash -ex "$shared/$node.running" && mv "$shared/$node.running" "$shared/$node.done"
  fi
  sleep 2
done
