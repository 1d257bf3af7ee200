# A virtual machine as a guest. See docs/machines.md; docs/guest-file.md lists every key.
#   ./holdfast guest add infra/examples/vm.yaml
#   ./holdfast guest console shop --vnc
# Accepted as written, and each device was tried emulated; the installation from this ISO was not.
name: shop

machine:
  memory: 2GiB
  cpus: 2
  disks:
    - file: system.raw       # boots from the first that has a system; an empty disk is made if there is none
      size: 20GiB
    - file: /srv/iso/debian-12-netinst.iso   # on each node that may run it; take it out once the system is installed
      kind: cdrom
  network:
    - bridge: br0            # on every node that may run it
  agent: true                # qemu-guest-agent is installed in it
  # freeze: false            # the agent does not freeze its file systems for snapshots

# The address that the machine gives itself, and its service there: what the probe asks.
address: 10.77.0.50
port: 80
probe:
  kind: http
  path: /
  startWithin: 5m

replication:
  interval: 1m
