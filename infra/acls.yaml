# Who may do what on the brokers of a cluster made with --secure. What is not written here is refused, to everybody but
# two: the brokers themselves, and the administrator, whose certificates the folder of the cluster and the voters hold.
#
# Services are known by their certificates (mTLS), which name the service and its node; a rule holds for that service on every
# node. Which node wrote a record on a topic of all nodes is told by its signature, see docs/protocol.md. Operators and
# auditors are known by name and password (SCRAM-SHA-512 over TLS).

heartbeat:
  topic node.heartbeats: read, write, describe
  topic cluster.settings: read, describe
  topic cluster.events: read, describe
  topic cluster.state: read, describe
  # Where their ends are before its first beat: orders to an incarnation begin there.
  topic guest.commands: describe
  topic replica.commands: describe
  # Whether its end moves: /health/cluster says when nobody decides.
  topic audit.journal: describe
  topic cluster.access: read, describe

recovery:
  topic guest.commands: read, describe
  topic guest.reports: write, describe
  topic fence.commands: read, describe
  topic fence.reports: write, describe
  # 'holdfast node drain FOLDER' waits until its node is drained. It asks for that at port 19091, which knows the node.
  topic operator.commands: read, describe
  topic cluster.settings: read, describe
  topic cluster.events: read, describe
  topic cluster.state: read, describe
  topic node.heartbeats: read, describe

replication:
  topic replica.commands: read, describe
  topic guest.commands: read, describe
  # Also what became of backups and proofs.
  topic replica.reports: write, describe
  # Which nodes there are, which incarnation of each, and the orders for backups.
  topic cluster.settings: read, describe
  topic cluster.events: read, describe
  topic cluster.state: read, describe

quorum:
  topic node.heartbeats: read, describe, describe_configs
  topic cluster.settings: read, describe
  topic guest.specs: read, describe
  topic operator.commands: read, describe
  topic guest.reports: read, describe
  topic fence.reports: read, describe
  topic replica.reports: read, describe
  topic guest.commands: write, describe
  topic fence.commands: write, describe
  topic replica.commands: write, describe
  topic cluster.events: write, read, describe
  topic cluster.state: write, read, describe
  topic audit.journal: write, read, describe
  topic dead.letters: write, describe
  # Kafka Streams: its group, its transactions, its changelog.
  topic holdfast-quorum-*: all
  group holdfast-quorum*: all
  transactional_id holdfast-quorum*: all
  cluster: describe

operator:
  topic *: read, describe, describe_configs
  topic cluster.settings: write
  topic guest.specs: write
  topic operator.commands: write
  group *: read, describe
  cluster: describe, describe_configs

# Also everybody with a name of their own, whatever the role.
auditor:
  topic *: read, describe, describe_configs
  # To read a group is to join it and to commit its offsets.
  group auditor-*: read
  group *: describe
  cluster: describe, describe_configs
