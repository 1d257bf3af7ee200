name: db
command:
- db
user: db
environment: {}
volume: any
address: 10.77.0.50/24
interface: eth0
port: 80
probe:
  kind: tcp
  interval: 1s
  timeout: 1s
  failuresBeforeDown: 3
  startWithin: 1m
restart:
  maxRestarts: 3
  window: 10m
  backOff: 1s
  maxBackOff: 30s
  maxRelocations: 1
  relocationWindow: 1h
replication:
  interval: 1m
  targets: []
  maxPause: 500ms
  keep: 3
  keepTargets: 3
  keepDivergent: none
  freeze:
  - quiesce
  thaw: []
  hookTimeout: 10s
  onHookFailure: take
maxDataLoss: none
requestedState: started
nodes:
  allowed: []
  preferred: []
  failback: false
  leaveUnfitPool: true
stopGrace: 10s
drill: switchover
backup:
  to: vault
  every: 24h
  at: 01:00
  zone: UTC
  keep:
    daily: 336h
    weekly: 1344h
    monthly: 8760h
  prove: 168h
---
name: db
command:
- db
user: db
environment: {}
volume: any
address: 10.77.0.50/24
interface: eth0
port: 80
probe:
  kind: http
  path: /
  leastStatus: 200
  mostStatus: 399
  interval: 1s
  timeout: 1s
  failuresBeforeDown: 3
  startWithin: 1m
restart:
  maxRestarts: 3
  window: 10m
  backOff: 1s
  maxBackOff: 30s
  maxRelocations: 1
  relocationWindow: 1h
replication:
  interval: 1m
  targets: []
  maxPause: 500ms
  keep: 3
  keepTargets: 3
  keepDivergent: none
  freeze:
  - quiesce
  thaw: []
  hookTimeout: 10s
  onHookFailure: take
maxDataLoss: none
requestedState: started
nodes:
  allowed: []
  preferred: []
  failback: false
  leaveUnfitPool: true
stopGrace: 10s
drill: switchover
backup:
  to: vault
  every: 24h
  at: 01:00
  zone: UTC
  keep:
    daily: 336h
    weekly: 1344h
    monthly: 8760h
  prove: 168h
---
name: db
command:
- db
user: db
environment: {}
volume: any
address: 10.77.0.50/24
interface: eth0
port: 80
probe:
  kind: sql
  url: jdbc:hsqldb:a
  query: VALUES 1
  interval: 1s
  timeout: 1s
  failuresBeforeDown: 3
  startWithin: 1m
restart:
  maxRestarts: 3
  window: 10m
  backOff: 1s
  maxBackOff: 30s
  maxRelocations: 1
  relocationWindow: 1h
replication:
  interval: 1m
  targets: []
  maxPause: 500ms
  keep: 3
  keepTargets: 3
  keepDivergent: none
  freeze:
  - quiesce
  thaw: []
  hookTimeout: 10s
  onHookFailure: take
maxDataLoss: none
requestedState: started
nodes:
  allowed: []
  preferred: []
  failback: false
  leaveUnfitPool: true
stopGrace: 10s
drill: switchover
backup:
  to: vault
  every: 24h
  at: 01:00
  zone: UTC
  keep:
    daily: 336h
    weekly: 1344h
    monthly: 8760h
  prove: 168h
---
name: db
command:
- db
user: db
environment: {}
volume: any
address: 10.77.0.50/24
interface: eth0
port: 80
probe:
  kind: command
  command:
  - ready
  interval: 1s
  timeout: 1s
  failuresBeforeDown: 3
  startWithin: 1m
restart:
  maxRestarts: 3
  window: 10m
  backOff: 1s
  maxBackOff: 30s
  maxRelocations: 1
  relocationWindow: 1h
replication:
  interval: 1m
  targets: []
  maxPause: 500ms
  keep: 3
  keepTargets: 3
  keepDivergent: none
  freeze:
  - quiesce
  thaw: []
  hookTimeout: 10s
  onHookFailure: take
maxDataLoss: none
requestedState: started
nodes:
  allowed: []
  preferred: []
  failback: false
  leaveUnfitPool: true
stopGrace: 10s
drill: switchover
backup:
  to: vault
  every: 24h
  at: 01:00
  zone: UTC
  keep:
    daily: 336h
    weekly: 1344h
    monthly: 8760h
  prove: 168h
---
name: vm
machine:
  memory: 1GiB
  cpus: 1
  cpu: auto
  firmware: bios
  disks:
  - file: a.raw
    kind: disk
    bus: virtio
  network:
  - bridge: br0
    model: virtio
  agent: true
  clock: utc
  accelerator: kvm
environment: {}
volume: any
port: 80
probe:
  kind: agent
  interval: 1s
  timeout: 1s
  failuresBeforeDown: 3
  startWithin: 1m
restart:
  maxRestarts: 3
  window: 10m
  backOff: 1s
  maxBackOff: 30s
  maxRelocations: 1
  relocationWindow: 1h
replication:
  interval: 1m
  targets: []
  maxPause: 500ms
  keep: 3
  keepTargets: 3
  keepDivergent: none
maxDataLoss: none
requestedState: started
nodes:
  allowed: []
  preferred: []
  failback: false
  leaveUnfitPool: true
stopGrace: 2m
drill: switchover
---
name: vm
machine:
  memory: 1GiB
  cpus: 1
  cpu: auto
  firmware: bios
  disks:
  - file: a.raw
    kind: disk
    bus: virtio
  network:
  - forward:
      '80': 80
    model: virtio
  agent: true
  clock: utc
  accelerator: kvm
environment: {}
volume: any
port: 80
probe:
  kind: http
  path: /
  leastStatus: 200
  mostStatus: 399
  interval: 1s
  timeout: 1s
  failuresBeforeDown: 3
  startWithin: 1m
restart:
  maxRestarts: 3
  window: 10m
  backOff: 1s
  maxBackOff: 30s
  maxRelocations: 1
  relocationWindow: 1h
replication:
  interval: 1m
  targets: []
  maxPause: 500ms
  keep: 3
  keepTargets: 3
  keepDivergent: none
maxDataLoss: none
requestedState: started
nodes:
  allowed: []
  preferred: []
  failback: false
  leaveUnfitPool: true
stopGrace: 2m
drill: switchover
