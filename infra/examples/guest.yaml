# A guest: a program with one data folder that runs on one node of the cluster and comes back on another one.
# This is the database of the demo. Check a file without adding it:   ./holdfast guest add FILE --check
# Durations are a whole number and a unit: 500ms, 5s, 10m, 24h. docs/guest-file.md lists every key.

# Unique in the cluster: a-z, 0-9 and '-', at most 40 characters.
name: shop-db

# Program and arguments; no shell is involved. These are replaced, here, in environment and in probe:
#   ${guest} ${node} ${epoch}   this guest, the node that starts it, the number of this start (never used twice)
#   ${volume}                   its data folder on that node: whatever must survive has to be in there
#   ${address} ${port}          below
#   ${java} ${holdfast.lib}     the java program and the folder of jars that Holdfast itself runs with
# $${ is a literal ${.
command:
  - ${java}
  - -XX:+UseSerialGC
  - -XX:TieredStopAtLevel=1
  - -Xmx128m
  - -cp
  - ${holdfast.lib}/*
  - dev.holdfast.cli.demo.DatabaseGuest
  - --volume=${volume}
  - --address=${address}
  - --port=${port}

# Set for the program besides HOLDFAST_GUEST, HOLDFAST_NODE and HOLDFAST_EPOCH. Optional.
environment:
  TZ: UTC

# Whom it runs as: a user of the node, by name or number, which has the same number on every node. Left out, as here, it runs as
# the node does, usually as root. The data folder of a new guest belongs to its user. Not with sudo, su or gosu in the command.
# user: postgres
# group: postgres          # the only group it has; left out: the user's own, and all that the user is a member of

# What all its processes may take together. It takes cgroup v2, as the systemd unit of the package has it; without it, the guest's
# log says that they are not limited.
# memory: 2GiB             # 16MiB to 64TiB; beyond it the kernel kills processes of this guest
# cpus: 1.5                # processors, 0.01 to 4096

# How the data folder has to be stored: directory, zfs, or any (the default): however the nodes keep volumes.
volume: any

# The guest's own IPv4 address, which it binds on whichever node it runs. Left out, as here, the cluster assigns one;
# where nodes have machines of their own, it is that of the node it runs on.
# address: 127.77.100.1
# Or one that the machine it runs on adds to its interface, announces, and removes when the guest ends. IPv4, with the
# length of its network; every node that may run it needs this interface.
# address: 10.77.0.50/24
# interface: eth1
port: 9092

# How to find out that it really answers: kind tcp (a connection opens), http, sql or command. Not the process but this probe
# decides when the guest counts as recovered. For http: path, leastStatus and mostStatus instead of the four below. For command:
# command, a program on the node that ends with 0 if the guest answers, [pg_isready, -h, "${address}"]; it runs as the guest's user.
# A guest that refuses the probe (a wrong login, HTTP 401, 403 or 429) is alive: it gets an alert, and is not restarted.
# sql has drivers for jdbc:postgresql:, jdbc:mariadb:, jdbc:mysql: and jdbc:hsqldb:.
probe:
  kind: sql
  url: jdbc:hsqldb:hsql://${address}:${port}/shop
  user: shop
  password: shop           # or secret-file:/etc/holdfast/shop.password, a file on every node; also in environment
  query: VALUES 1
  interval: 1s             # from probe to probe, 100ms to 10m
  timeout: 1s              # without an answer for this long the probe has failed, 50ms to 1m
  failuresBeforeDown: 3    # failures in a row
  startWithin: 1m          # without an answer this long after its start it is down; each failure in a row doubles it, up to 1h

# What follows a crash: restarts in place, then another node, then the error state.
restart:
  maxRestarts: 3           # within window, and counted anew after a relocation
  window: 10m
  backOff: 1s              # before the first restart, doubled for each that follows
  maxBackOff: 30s
  maxRelocations: 1        # within relocationWindow
  relocationWindow: 1h
  retryError: 1m           # an error is tried again after this, then twice as long each time, 15m at most; or none
  onShutdown: start        # after an orderly shutdown from inside: start, or stay (it then counts as stopped)

# How often the data folder is copied to the other nodes: about what the loss of a node costs.
replication:
  interval: 1m             # 1s to 24h
  # The nodes that hold its data, at least two, for example [a, b]: it runs on one of them, and the others get replicas.
  # A change counts at once. A node that you take off the list keeps its old replica on disk, but the guest does not start there.
  targets: []              # empty: all nodes
  maxPause: 500ms          # directories only, not ZFS: a snapshot that would pause the guest longer is dropped and says so
  keep: 3                  # snapshots kept at the node that runs it, 1 to 100
  keepTargets: 3           # complete snapshots kept at each other node, 1 to 100
  keepDivergent: none      # a divergent branch is deleted after so long, 1h to 87600h; none: only by 'replicas drop'
  # Commands on the guest's node around each snapshot, so that the application finds its data as after an orderly stop;
  # without them, as here, it finds them as after a crash. No shell; the same placeholders and variables as above.
  # freeze: [/usr/local/bin/db-quiesce, "${volume}"]   # ends before the guest is paused
  # thaw: [/usr/local/bin/db-release, "${volume}"]     # begins once it runs again, also if freezing failed
  # hookTimeout: 10s         # a command that takes longer is killed and has failed, 100ms to 1m
  # onHookFailure: take      # take: the snapshot is taken all the same, as after a crash; drop: there is none this time

# A recovery that would lose more waits for a person; none: recover at once and state the loss.
maxDataLoss: none

# started, stopped, disabled (stopped, and an error is cleared) or ignored (nothing is decided about it).
requestedState: started

# Where it may run, and where it would rather run. Empty means on all of replication.targets, without preference.
nodes:
  allowed: []
  preferred: []
  failback: false          # true: a running guest moves to a preferred node that has come back, with a short outage
  leaveUnfitPool: true     # false: a running guest stays on a node whose ZFS pool is full or faulted

# From SIGTERM to SIGKILL when it is stopped in order, 0s to 10m. A node that is stopped waits for the longest of its guests.
stopGrace: 10s

# What './holdfast drill' may do with it. forbidden: nothing. switchover: an orderly move to another node and back, two
# short outages without loss. pull: also take the power from the node it runs on, with the outage and the loss of a real one.
drill: switchover

# Backups to another machine, each made by a node that does not run the guest. Left out, as here: none. See docs/backups.md.
# backup:
#   to: vault              # a target that 'holdfast backup target set' has installed on every node
#   every: 24h             # after the last regular backup, by log time; 10s to 366d
#   at: "02:30"            # a time of day; every must then be whole days, or divide a day
#   zone: Europe/Berlin    # of that time; if left out, the zone of the machine that reads this file
#   keep: {daily: 14d, weekly: 8w, monthly: 365d}   # how far back 'backup thin' keeps one of each day, week and month
#   prove: 7d              # a test restore so often; none: never, and status says so
