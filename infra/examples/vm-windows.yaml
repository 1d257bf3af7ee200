# Windows as a guest, with devices that it knows by itself. docs/machines.md says how it gets the faster ones.
# The devices and the firmware were tried, Windows itself was not.
name: office

machine:
  os: windows
  memory: 8GiB
  cpus: 4
  firmware: uefi
  secureBoot: true
  tpm: true                  # needs the package swtpm
  disks:
    - file: windows.raw
      bus: sata
      size: 80GiB
    - {file: /srv/iso/windows.iso, kind: cdrom}
    - {file: /srv/iso/virtio-win.iso, kind: cdrom}
  network:
    - bridge: br0
      model: e1000e
      # vlan: 110

# Remote desktop answers once Windows runs.
address: 10.77.0.51
port: 3389
probe:
  kind: tcp
  startWithin: 10m

replication:
  interval: 5m
stopGrace: 5m
