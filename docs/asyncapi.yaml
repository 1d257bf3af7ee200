# Made from the schemas and the catalogue of topics by:  mvn -pl schemas test -Dgenerate=docs
asyncapi: 3.0.0
info:
  title: Holdfast
  version: 0.1.0
  description: 'The topics of a Holdfast cluster. Operations are named as seen from the cluster: it receives what operators
    write, and sends the rest. A value is 0x00, the id of its schema in four bytes (big-endian), and Avro. Every topic has
    one partition.'
defaultContentType: application/avro
servers:
  cluster:
    host: '{node}.holdfast:19092'
    protocol: kafka
    description: The broker of a node. Brokers name each other so; whoever connects has to know these names, for example from
      its /etc/hosts. Each node serves the schemas at its port 19095.
    variables:
      node:
        default: a
        description: Name of a voter of the cluster.
    bindings:
      kafka:
        schemaRegistryUrl: http://a.holdfast:19095
        schemaRegistryVendor: confluent
        bindingVersion: 0.5.0
channels:
  node.heartbeats:
    address: node.heartbeats
    title: NodeHeartbeatsValue
    summary: 'The protocol log: every node''s beats and the end of each of its incarnations.'
    description: 'Written by: the heartbeat service of each node. Kept: 7 days.'
    messages:
      Heartbeat:
        $ref: '#/components/messages/node.heartbeats.Heartbeat'
      Lapsed:
        $ref: '#/components/messages/node.heartbeats.Lapsed'
    bindings:
      kafka:
        topic: node.heartbeats
        partitions: 1
        replicas: 3
        topicConfiguration:
          cleanup.policy:
            - delete
          retention.ms: -1
          max.message.bytes: 65536
        bindingVersion: 0.5.0
  cluster.settings:
    address: cluster.settings
    title: ClusterSettingsValue
    summary: Versioned settings that hold for the whole cluster.
    description: 'Written by: operators, and the explicit init of a cluster. Kept: newest per key.'
    messages:
      ClusterSettings:
        $ref: '#/components/messages/cluster.settings.ClusterSettings'
      RegisteredSchemas:
        $ref: '#/components/messages/cluster.settings.RegisteredSchemas'
    bindings:
      kafka:
        topic: cluster.settings
        partitions: 1
        replicas: 3
        topicConfiguration:
          cleanup.policy:
            - compact
          delete.retention.ms: 2592000000
          max.message.bytes: 65536
        bindingVersion: 0.5.0
  guest.specs:
    address: guest.specs
    title: GuestSpecsValue
    summary: What guests there should be; a record without a value removes the guest.
    description: 'Written by: operators. Kept: newest per key.'
    messages:
      GuestSpecChange:
        $ref: '#/components/messages/guest.specs.GuestSpecChange'
      Removal:
        $ref: '#/components/messages/guest.specs.Removal'
    bindings:
      kafka:
        topic: guest.specs
        partitions: 1
        replicas: 3
        topicConfiguration:
          cleanup.policy:
            - compact
          delete.retention.ms: 2592000000
          max.message.bytes: 65536
        bindingVersion: 0.5.0
  operator.commands:
    address: operator.commands
    title: OperatorCommandsValue
    summary: What people ask of the cluster, with who, why and when; each is answered on cluster.events.
    description: 'Written by: operators. Kept: 3650 days.'
    messages:
      OperatorCommand:
        $ref: '#/components/messages/operator.commands.OperatorCommand'
    bindings:
      kafka:
        topic: operator.commands
        partitions: 1
        replicas: 3
        topicConfiguration:
          cleanup.policy:
            - delete
          retention.ms: -1
          max.message.bytes: 65536
        bindingVersion: 0.5.0
  guest.commands:
    address: guest.commands
    title: GuestCommandsValue
    summary: Orders to start and stop guests, each to one incarnation of one node.
    description: 'Written by: the quorum service. Kept: 3650 days.'
    messages:
      StartGuest:
        $ref: '#/components/messages/guest.commands.StartGuest'
      StopGuest:
        $ref: '#/components/messages/guest.commands.StopGuest'
      PerformAction:
        $ref: '#/components/messages/guest.commands.PerformAction'
    bindings:
      kafka:
        topic: guest.commands
        partitions: 1
        replicas: 3
        topicConfiguration:
          cleanup.policy:
            - delete
          retention.ms: -1
          max.message.bytes: 1048576
        bindingVersion: 0.5.0
  guest.reports:
    address: guest.reports
    title: GuestReportsValue
    summary: 'What became of guests: started, stopped, start or stop failed, and whether the service answers. Also which guests
      a node could start.'
    description: 'Written by: the recovery service of each node. Kept: 30 days.'
    messages:
      GuestStarted:
        $ref: '#/components/messages/guest.reports.GuestStarted'
      GuestStopped:
        $ref: '#/components/messages/guest.reports.GuestStopped'
      StartFailed:
        $ref: '#/components/messages/guest.reports.StartFailed'
      StopFailed:
        $ref: '#/components/messages/guest.reports.StopFailed'
      GuestHealth:
        $ref: '#/components/messages/guest.reports.GuestHealth'
      GuestAlive:
        $ref: '#/components/messages/guest.reports.GuestAlive'
      ReadinessReport:
        $ref: '#/components/messages/guest.reports.ReadinessReport'
      ActionPerformed:
        $ref: '#/components/messages/guest.reports.ActionPerformed'
    bindings:
      kafka:
        topic: guest.reports
        partitions: 1
        replicas: 3
        topicConfiguration:
          cleanup.policy:
            - delete
          retention.ms: -1
          max.message.bytes: 65536
        bindingVersion: 0.5.0
  fence.commands:
    address: fence.commands
    title: FenceCommandsValue
    summary: Orders to power a node off or on, each to one incarnation of another node.
    description: 'Written by: the quorum service. Kept: 30 days.'
    messages:
      FenceNode:
        $ref: '#/components/messages/fence.commands.FenceNode'
      PowerOnNode:
        $ref: '#/components/messages/fence.commands.PowerOnNode'
    bindings:
      kafka:
        topic: fence.commands
        partitions: 1
        replicas: 3
        topicConfiguration:
          cleanup.policy:
            - delete
          retention.ms: -1
          max.message.bytes: 1048576
        bindingVersion: 0.5.0
  fence.reports:
    address: fence.reports
    title: FenceReportsValue
    summary: What became of alerts, and what fence agents said. A FenceReport counts only as the answer to the open order.
    description: 'Written by: the recovery service of the node that ran the fence agent or sent the alert. Kept: 30 days.'
    messages:
      FenceReport:
        $ref: '#/components/messages/fence.reports.FenceReport'
      AlertReport:
        $ref: '#/components/messages/fence.reports.AlertReport'
      FenceCheck:
        $ref: '#/components/messages/fence.reports.FenceCheck'
      PowerOnReport:
        $ref: '#/components/messages/fence.reports.PowerOnReport'
    bindings:
      kafka:
        topic: fence.reports
        partitions: 1
        replicas: 3
        topicConfiguration:
          cleanup.policy:
            - delete
          retention.ms: -1
          max.message.bytes: 65536
        bindingVersion: 0.5.0
  replica.commands:
    address: replica.commands
    title: ReplicaCommandsValue
    summary: Orders about the copies of a guest's volume, each to one incarnation of one node.
    description: 'Written by: the quorum service. Kept: 3650 days.'
    messages:
      PromoteReplica:
        $ref: '#/components/messages/replica.commands.PromoteReplica'
      ReplicateFinal:
        $ref: '#/components/messages/replica.commands.ReplicateFinal'
      SetAside:
        $ref: '#/components/messages/replica.commands.SetAside'
      ReplicateNow:
        $ref: '#/components/messages/replica.commands.ReplicateNow'
      HoldReplication:
        $ref: '#/components/messages/replica.commands.HoldReplication'
      DropAside:
        $ref: '#/components/messages/replica.commands.DropAside'
      DeleteVolume:
        $ref: '#/components/messages/replica.commands.DeleteVolume'
    bindings:
      kafka:
        topic: replica.commands
        partitions: 1
        replicas: 3
        topicConfiguration:
          cleanup.policy:
            - delete
          retention.ms: -1
          max.message.bytes: 1048576
        bindingVersion: 0.5.0
  replica.reports:
    address: replica.reports
    title: ReplicaReportsValue
    summary: What became of snapshots, replicas, volumes and backups.
    description: 'Written by: the replication service of each node. Kept: 7 days.'
    messages:
      SnapshotTaken:
        $ref: '#/components/messages/replica.reports.SnapshotTaken'
      SnapshotDropped:
        $ref: '#/components/messages/replica.reports.SnapshotDropped'
      Replicated:
        $ref: '#/components/messages/replica.reports.Replicated'
      ReplicationFailed:
        $ref: '#/components/messages/replica.reports.ReplicationFailed'
      ReplicaPromoted:
        $ref: '#/components/messages/replica.reports.ReplicaPromoted'
      PromoteFailed:
        $ref: '#/components/messages/replica.reports.PromoteFailed'
      SetAsideDone:
        $ref: '#/components/messages/replica.reports.SetAsideDone'
      SetAsideFailed:
        $ref: '#/components/messages/replica.reports.SetAsideFailed'
      DropAsideDone:
        $ref: '#/components/messages/replica.reports.DropAsideDone'
      DropAsideFailed:
        $ref: '#/components/messages/replica.reports.DropAsideFailed'
      TransferUnderWay:
        $ref: '#/components/messages/replica.reports.TransferUnderWay'
      BackupUnderWay:
        $ref: '#/components/messages/replica.reports.BackupUnderWay'
      BackupMade:
        $ref: '#/components/messages/replica.reports.BackupMade'
      BackupFailed:
        $ref: '#/components/messages/replica.reports.BackupFailed'
      BackupProven:
        $ref: '#/components/messages/replica.reports.BackupProven'
      ProofFailed:
        $ref: '#/components/messages/replica.reports.ProofFailed'
      BackupTimeReached:
        $ref: '#/components/messages/replica.reports.BackupTimeReached'
      DeletionReport:
        $ref: '#/components/messages/replica.reports.DeletionReport'
      DiskSizes:
        $ref: '#/components/messages/replica.reports.DiskSizes'
      MirrorReport:
        $ref: '#/components/messages/replica.reports.MirrorReport'
      MigrationReport:
        $ref: '#/components/messages/replica.reports.MigrationReport'
    bindings:
      kafka:
        topic: replica.reports
        partitions: 1
        replicas: 3
        topicConfiguration:
          cleanup.policy:
            - delete
          retention.ms: -1
          max.message.bytes: 65536
        bindingVersion: 0.5.0
  cluster.events:
    address: cluster.events
    title: ClusterEventsValue
    summary: Every decision, with its cause and the rule behind it, in order.
    description: 'Written by: the quorum service. Kept: 3650 days.'
    messages:
      Decision:
        $ref: '#/components/messages/cluster.events.Decision'
    bindings:
      kafka:
        topic: cluster.events
        partitions: 1
        replicas: 3
        topicConfiguration:
          cleanup.policy:
            - delete
          retention.ms: -1
          max.message.bytes: 1048576
        bindingVersion: 0.5.0
  cluster.state:
    address: cluster.state
    title: ClusterStateValue
    summary: The present view of every guest and node, for people and user interfaces.
    description: 'Written by: the quorum service. Kept: newest per key.'
    messages:
      ClusterView:
        $ref: '#/components/messages/cluster.state.ClusterView'
      Progress:
        $ref: '#/components/messages/cluster.state.Progress'
      JournalHead:
        $ref: '#/components/messages/cluster.state.JournalHead'
      NodeState:
        $ref: '#/components/messages/cluster.state.NodeState'
      GuestState:
        $ref: '#/components/messages/cluster.state.GuestState'
      Removal:
        $ref: '#/components/messages/cluster.state.Removal'
    bindings:
      kafka:
        topic: cluster.state
        partitions: 1
        replicas: 3
        topicConfiguration:
          cleanup.policy:
            - compact
          delete.retention.ms: 2592000000
          max.message.bytes: 1048576
        bindingVersion: 0.5.0
  audit.journal:
    address: audit.journal
    title: AuditJournalValue
    summary: What the decision maker consumed and what it decided, in that order, and now and then its whole state.
    description: 'Written by: the quorum service. Kept: 400 days.'
    messages:
      JournalInput:
        $ref: '#/components/messages/audit.journal.JournalInput'
      JournalDecision:
        $ref: '#/components/messages/audit.journal.JournalDecision'
      JournalCheckpoint:
        $ref: '#/components/messages/audit.journal.JournalCheckpoint'
    bindings:
      kafka:
        topic: audit.journal
        partitions: 1
        replicas: 3
        topicConfiguration:
          cleanup.policy:
            - delete
          retention.ms: -1
          max.message.bytes: 1048576
        bindingVersion: 0.5.0
  dead.letters:
    address: dead.letters
    title: DeadLettersValue
    summary: Records that could not be used, as they were, with the reason.
    description: 'Written by: whichever service could not use the record. Kept: 30 days.'
    messages:
      DeadLetter:
        $ref: '#/components/messages/dead.letters.DeadLetter'
    bindings:
      kafka:
        topic: dead.letters
        partitions: 1
        replicas: 3
        topicConfiguration:
          cleanup.policy:
            - delete
          retention.ms: -1
          max.message.bytes: 1048576
        bindingVersion: 0.5.0
operations:
  sendNodeHeartbeats:
    action: send
    channel:
      $ref: '#/channels/node.heartbeats'
    summary: 'The protocol log: every node''s beats and the end of each of its incarnations.'
    messages:
      - $ref: '#/channels/node.heartbeats/messages/Heartbeat'
      - $ref: '#/channels/node.heartbeats/messages/Lapsed'
  receiveClusterSettings:
    action: receive
    channel:
      $ref: '#/channels/cluster.settings'
    summary: Versioned settings that hold for the whole cluster.
    messages:
      - $ref: '#/channels/cluster.settings/messages/ClusterSettings'
      - $ref: '#/channels/cluster.settings/messages/RegisteredSchemas'
    reply:
      channel:
        $ref: '#/channels/cluster.events'
      messages:
        - $ref: '#/channels/cluster.events/messages/Decision'
  receiveGuestSpecs:
    action: receive
    channel:
      $ref: '#/channels/guest.specs'
    summary: What guests there should be; a record without a value removes the guest.
    messages:
      - $ref: '#/channels/guest.specs/messages/GuestSpecChange'
      - $ref: '#/channels/guest.specs/messages/Removal'
    reply:
      channel:
        $ref: '#/channels/cluster.events'
      messages:
        - $ref: '#/channels/cluster.events/messages/Decision'
  receiveOperatorCommands:
    action: receive
    channel:
      $ref: '#/channels/operator.commands'
    summary: What people ask of the cluster, with who, why and when; each is answered on cluster.events.
    messages:
      - $ref: '#/channels/operator.commands/messages/OperatorCommand'
    reply:
      channel:
        $ref: '#/channels/cluster.events'
      messages:
        - $ref: '#/channels/cluster.events/messages/Decision'
  sendGuestCommands:
    action: send
    channel:
      $ref: '#/channels/guest.commands'
    summary: Orders to start and stop guests, each to one incarnation of one node.
    messages:
      - $ref: '#/channels/guest.commands/messages/StartGuest'
      - $ref: '#/channels/guest.commands/messages/StopGuest'
      - $ref: '#/channels/guest.commands/messages/PerformAction'
  sendGuestReports:
    action: send
    channel:
      $ref: '#/channels/guest.reports'
    summary: 'What became of guests: started, stopped, start or stop failed, and whether the service answers. Also which guests
      a node could start.'
    messages:
      - $ref: '#/channels/guest.reports/messages/GuestStarted'
      - $ref: '#/channels/guest.reports/messages/GuestStopped'
      - $ref: '#/channels/guest.reports/messages/StartFailed'
      - $ref: '#/channels/guest.reports/messages/StopFailed'
      - $ref: '#/channels/guest.reports/messages/GuestHealth'
      - $ref: '#/channels/guest.reports/messages/GuestAlive'
      - $ref: '#/channels/guest.reports/messages/ReadinessReport'
      - $ref: '#/channels/guest.reports/messages/ActionPerformed'
  sendFenceCommands:
    action: send
    channel:
      $ref: '#/channels/fence.commands'
    summary: Orders to power a node off or on, each to one incarnation of another node.
    messages:
      - $ref: '#/channels/fence.commands/messages/FenceNode'
      - $ref: '#/channels/fence.commands/messages/PowerOnNode'
  sendFenceReports:
    action: send
    channel:
      $ref: '#/channels/fence.reports'
    summary: What became of alerts, and what fence agents said. A FenceReport counts only as the answer to the open order.
    messages:
      - $ref: '#/channels/fence.reports/messages/FenceReport'
      - $ref: '#/channels/fence.reports/messages/AlertReport'
      - $ref: '#/channels/fence.reports/messages/FenceCheck'
      - $ref: '#/channels/fence.reports/messages/PowerOnReport'
  sendReplicaCommands:
    action: send
    channel:
      $ref: '#/channels/replica.commands'
    summary: Orders about the copies of a guest's volume, each to one incarnation of one node.
    messages:
      - $ref: '#/channels/replica.commands/messages/PromoteReplica'
      - $ref: '#/channels/replica.commands/messages/ReplicateFinal'
      - $ref: '#/channels/replica.commands/messages/SetAside'
      - $ref: '#/channels/replica.commands/messages/ReplicateNow'
      - $ref: '#/channels/replica.commands/messages/HoldReplication'
      - $ref: '#/channels/replica.commands/messages/DropAside'
      - $ref: '#/channels/replica.commands/messages/DeleteVolume'
  sendReplicaReports:
    action: send
    channel:
      $ref: '#/channels/replica.reports'
    summary: What became of snapshots, replicas, volumes and backups.
    messages:
      - $ref: '#/channels/replica.reports/messages/SnapshotTaken'
      - $ref: '#/channels/replica.reports/messages/SnapshotDropped'
      - $ref: '#/channels/replica.reports/messages/Replicated'
      - $ref: '#/channels/replica.reports/messages/ReplicationFailed'
      - $ref: '#/channels/replica.reports/messages/ReplicaPromoted'
      - $ref: '#/channels/replica.reports/messages/PromoteFailed'
      - $ref: '#/channels/replica.reports/messages/SetAsideDone'
      - $ref: '#/channels/replica.reports/messages/SetAsideFailed'
      - $ref: '#/channels/replica.reports/messages/DropAsideDone'
      - $ref: '#/channels/replica.reports/messages/DropAsideFailed'
      - $ref: '#/channels/replica.reports/messages/TransferUnderWay'
      - $ref: '#/channels/replica.reports/messages/BackupUnderWay'
      - $ref: '#/channels/replica.reports/messages/BackupMade'
      - $ref: '#/channels/replica.reports/messages/BackupFailed'
      - $ref: '#/channels/replica.reports/messages/BackupProven'
      - $ref: '#/channels/replica.reports/messages/ProofFailed'
      - $ref: '#/channels/replica.reports/messages/BackupTimeReached'
      - $ref: '#/channels/replica.reports/messages/DeletionReport'
      - $ref: '#/channels/replica.reports/messages/DiskSizes'
      - $ref: '#/channels/replica.reports/messages/MirrorReport'
      - $ref: '#/channels/replica.reports/messages/MigrationReport'
  sendClusterEvents:
    action: send
    channel:
      $ref: '#/channels/cluster.events'
    summary: Every decision, with its cause and the rule behind it, in order.
    messages:
      - $ref: '#/channels/cluster.events/messages/Decision'
  sendClusterState:
    action: send
    channel:
      $ref: '#/channels/cluster.state'
    summary: The present view of every guest and node, for people and user interfaces.
    messages:
      - $ref: '#/channels/cluster.state/messages/ClusterView'
      - $ref: '#/channels/cluster.state/messages/Progress'
      - $ref: '#/channels/cluster.state/messages/JournalHead'
      - $ref: '#/channels/cluster.state/messages/NodeState'
      - $ref: '#/channels/cluster.state/messages/GuestState'
      - $ref: '#/channels/cluster.state/messages/Removal'
  sendAuditJournal:
    action: send
    channel:
      $ref: '#/channels/audit.journal'
    summary: What the decision maker consumed and what it decided, in that order, and now and then its whole state.
    messages:
      - $ref: '#/channels/audit.journal/messages/JournalInput'
      - $ref: '#/channels/audit.journal/messages/JournalDecision'
      - $ref: '#/channels/audit.journal/messages/JournalCheckpoint'
  sendDeadLetters:
    action: send
    channel:
      $ref: '#/channels/dead.letters'
    summary: Records that could not be used, as they were, with the reason.
    messages:
      - $ref: '#/channels/dead.letters/messages/DeadLetter'
components:
  messages:
    node.heartbeats.Heartbeat:
      name: Heartbeat
      title: Heartbeat
      summary: A node is alive and asks for its lease. What it quotes was read before the clock reading in sentAtNs, and the
        record was sent after it. The broker's acknowledgement of this record is the renewal of the lease.
      headers:
        allOf:
          - $ref: '#/components/schemas/CloudEventHeaders'
          - type: object
            properties:
              ce_type:
                const: dev.holdfast.Heartbeat
      payload:
        $ref: '#/components/schemas/node.heartbeats-value'
      bindings:
        kafka:
          key:
            type: string
            description: 'UTF-8: the node that wrote it.'
          schemaIdLocation: payload
          schemaIdPayloadEncoding: confluent
          schemaLookupStrategy: TopicNameStrategy
          bindingVersion: 0.5.0
    node.heartbeats.Lapsed:
      name: Lapsed
      title: Lapsed
      summary: 'The last record of an incarnation: it gave its lease up or lost it, and starts nothing any more. It discharges
        no guest: a newer incarnation does, whose first beat waits for the verified death of all guests. Nothing else of this
        incarnation may follow.'
      headers:
        allOf:
          - $ref: '#/components/schemas/CloudEventHeaders'
          - type: object
            properties:
              ce_type:
                const: dev.holdfast.Lapsed
      payload:
        $ref: '#/components/schemas/node.heartbeats-value'
      bindings:
        kafka:
          key:
            type: string
            description: 'UTF-8: the node that wrote it.'
          schemaIdLocation: payload
          schemaIdPayloadEncoding: confluent
          schemaLookupStrategy: TopicNameStrategy
          bindingVersion: 0.5.0
    cluster.settings.ClusterSettings:
      name: ClusterSettings
      title: ClusterSettings
      summary: Settings that hold for the whole cluster, one record per version under the key "cluster". Written once by the
        explicit init, then by operators.
      headers:
        allOf:
          - $ref: '#/components/schemas/CloudEventHeaders'
          - type: object
            properties:
              ce_type:
                const: dev.holdfast.ClusterSettings
      payload:
        $ref: '#/components/schemas/cluster.settings-value'
      bindings:
        kafka:
          key:
            type: string
            description: 'UTF-8: cluster, or schemas.'
          schemaIdLocation: payload
          schemaIdPayloadEncoding: confluent
          schemaLookupStrategy: TopicNameStrategy
          bindingVersion: 0.5.0
    cluster.settings.RegisteredSchemas:
      name: RegisteredSchemas
      title: RegisteredSchemas
      summary: 'The schemas in force, under the key "schemas": of each subject the newest one named here is written. In a
        cluster with a schema registry with the ids that it gave, so that no service asks it when it starts. Always written
        with the subject''s first schema and the id derived from its content, because a reader of any release knows these
        before it has read this.'
      headers:
        allOf:
          - $ref: '#/components/schemas/CloudEventHeaders'
          - type: object
            properties:
              ce_type:
                const: dev.holdfast.RegisteredSchemas
      payload:
        $ref: '#/components/schemas/cluster.settings-value'
      bindings:
        kafka:
          key:
            type: string
            description: 'UTF-8: cluster, or schemas.'
          schemaIdLocation: payload
          schemaIdPayloadEncoding: confluent
          schemaLookupStrategy: TopicNameStrategy
          bindingVersion: 0.5.0
    guest.specs.GuestSpecChange:
      name: GuestSpecChange
      title: GuestSpecChange
      summary: A guest is declared, or its specification changed. A record without a value removes the guest that its key
        names.
      headers:
        allOf:
          - $ref: '#/components/schemas/CloudEventHeaders'
          - type: object
            properties:
              ce_type:
                const: dev.holdfast.GuestSpecChange
      payload:
        $ref: '#/components/schemas/guest.specs-value'
      bindings:
        kafka:
          key:
            type: string
            description: 'UTF-8: the guest.'
          schemaIdLocation: payload
          schemaIdPayloadEncoding: confluent
          schemaLookupStrategy: TopicNameStrategy
          bindingVersion: 0.5.0
    guest.specs.Removal:
      name: Removal
      title: Removal
      summary: 'A record without a value: what its key names is removed. It has no headers.'
      payload:
        type: 'null'
      bindings:
        kafka:
          key:
            type: string
            description: 'UTF-8: the guest.'
          schemaIdLocation: payload
          schemaIdPayloadEncoding: confluent
          schemaLookupStrategy: TopicNameStrategy
          bindingVersion: 0.5.0
    operator.commands.OperatorCommand:
      name: OperatorCommand
      title: OperatorCommand
      summary: What a person, or a script in a person's name, asks of the cluster. Answered on cluster.events by a CommandAnswered
        with the same id.
      headers:
        allOf:
          - $ref: '#/components/schemas/CloudEventHeaders'
          - type: object
            properties:
              ce_type:
                const: dev.holdfast.OperatorCommand
      payload:
        $ref: '#/components/schemas/operator.commands-value'
      bindings:
        kafka:
          key:
            type: string
            description: 'UTF-8: the guest or node it is about, or "cluster".'
          schemaIdLocation: payload
          schemaIdPayloadEncoding: confluent
          schemaLookupStrategy: TopicNameStrategy
          bindingVersion: 0.5.0
    guest.commands.StartGuest:
      name: StartGuest
      title: StartGuest
      summary: Recovery on that node is to start the guest, under that epoch and in that incarnation, and in no other.
      headers:
        allOf:
          - $ref: '#/components/schemas/CloudEventHeaders'
          - type: object
            properties:
              ce_type:
                const: dev.holdfast.StartGuest
      payload:
        $ref: '#/components/schemas/guest.commands-value'
      bindings:
        kafka:
          key:
            type: string
            description: 'UTF-8: the guest.'
          schemaIdLocation: payload
          schemaIdPayloadEncoding: confluent
          schemaLookupStrategy: TopicNameStrategy
          bindingVersion: 0.5.0
    guest.commands.StopGuest:
      name: StopGuest
      title: StopGuest
      summary: Recovery on that node is to stop the guest and to report when it is verified dead.
      headers:
        allOf:
          - $ref: '#/components/schemas/CloudEventHeaders'
          - type: object
            properties:
              ce_type:
                const: dev.holdfast.StopGuest
      payload:
        $ref: '#/components/schemas/guest.commands-value'
      bindings:
        kafka:
          key:
            type: string
            description: 'UTF-8: the guest.'
          schemaIdLocation: payload
          schemaIdPayloadEncoding: confluent
          schemaLookupStrategy: TopicNameStrategy
          bindingVersion: 0.5.0
    guest.commands.PerformAction:
      name: PerformAction
      title: PerformAction
      summary: The order to do something to one run of a guest, at most once.
      headers:
        allOf:
          - $ref: '#/components/schemas/CloudEventHeaders'
          - type: object
            properties:
              ce_type:
                const: dev.holdfast.PerformAction
      payload:
        $ref: '#/components/schemas/guest.commands-value'
      bindings:
        kafka:
          key:
            type: string
            description: 'UTF-8: the guest.'
          schemaIdLocation: payload
          schemaIdPayloadEncoding: confluent
          schemaLookupStrategy: TopicNameStrategy
          bindingVersion: 0.5.0
    guest.reports.GuestStarted:
      name: GuestStarted
      title: GuestStarted
      summary: The guest's process was started. Whether its service answers is told by a GuestHealth.
      headers:
        allOf:
          - $ref: '#/components/schemas/CloudEventHeaders'
          - type: object
            properties:
              ce_type:
                const: dev.holdfast.GuestStarted
      payload:
        $ref: '#/components/schemas/guest.reports-value'
      bindings:
        kafka:
          key:
            type: string
            description: 'UTF-8: the guest; the node for a ReadinessReport.'
          schemaIdLocation: payload
          schemaIdPayloadEncoding: confluent
          schemaLookupStrategy: TopicNameStrategy
          bindingVersion: 0.5.0
    guest.reports.GuestStopped:
      name: GuestStopped
      title: GuestStopped
      summary: The guest is dead under this epoch, verified, and the epoch can never start it again.
      headers:
        allOf:
          - $ref: '#/components/schemas/CloudEventHeaders'
          - type: object
            properties:
              ce_type:
                const: dev.holdfast.GuestStopped
      payload:
        $ref: '#/components/schemas/guest.reports-value'
      bindings:
        kafka:
          key:
            type: string
            description: 'UTF-8: the guest; the node for a ReadinessReport.'
          schemaIdLocation: payload
          schemaIdPayloadEncoding: confluent
          schemaLookupStrategy: TopicNameStrategy
          bindingVersion: 0.5.0
    guest.reports.StartFailed:
      name: StartFailed
      title: StartFailed
      summary: A start was refused or failed. Nothing of it runs, and the epoch can never start it.
      headers:
        allOf:
          - $ref: '#/components/schemas/CloudEventHeaders'
          - type: object
            properties:
              ce_type:
                const: dev.holdfast.StartFailed
      payload:
        $ref: '#/components/schemas/guest.reports-value'
      bindings:
        kafka:
          key:
            type: string
            description: 'UTF-8: the guest; the node for a ReadinessReport.'
          schemaIdLocation: payload
          schemaIdPayloadEncoding: confluent
          schemaLookupStrategy: TopicNameStrategy
          bindingVersion: 0.5.0
    guest.reports.StopFailed:
      name: StopFailed
      title: StopFailed
      summary: 'A guest was told to stop, and killed, and is not known to be dead: it counts as running.'
      headers:
        allOf:
          - $ref: '#/components/schemas/CloudEventHeaders'
          - type: object
            properties:
              ce_type:
                const: dev.holdfast.StopFailed
      payload:
        $ref: '#/components/schemas/guest.reports-value'
      bindings:
        kafka:
          key:
            type: string
            description: 'UTF-8: the guest; the node for a ReadinessReport.'
          schemaIdLocation: payload
          schemaIdPayloadEncoding: confluent
          schemaLookupStrategy: TopicNameStrategy
          bindingVersion: 0.5.0
    guest.reports.GuestHealth:
      name: GuestHealth
      title: GuestHealth
      summary: What the guest's probe says, reported when it changes.
      headers:
        allOf:
          - $ref: '#/components/schemas/CloudEventHeaders'
          - type: object
            properties:
              ce_type:
                const: dev.holdfast.GuestHealth
      payload:
        $ref: '#/components/schemas/guest.reports-value'
      bindings:
        kafka:
          key:
            type: string
            description: 'UTF-8: the guest; the node for a ReadinessReport.'
          schemaIdLocation: payload
          schemaIdPayloadEncoding: confluent
          schemaLookupStrategy: TopicNameStrategy
          bindingVersion: 0.5.0
    guest.reports.GuestAlive:
      name: GuestAlive
      title: GuestAlive
      summary: The guest does not answer its probe, but lives. It is not restarted. The next GuestHealth ends this.
      headers:
        allOf:
          - $ref: '#/components/schemas/CloudEventHeaders'
          - type: object
            properties:
              ce_type:
                const: dev.holdfast.GuestAlive
      payload:
        $ref: '#/components/schemas/guest.reports-value'
      bindings:
        kafka:
          key:
            type: string
            description: 'UTF-8: the guest; the node for a ReadinessReport.'
          schemaIdLocation: payload
          schemaIdPayloadEncoding: confluent
          schemaLookupStrategy: TopicNameStrategy
          bindingVersion: 0.5.0
    guest.reports.ReadinessReport:
      name: ReadinessReport
      title: ReadinessReport
      summary: Which guests a node could not start now. The record's key is the node. Reported when it changes, and every
        10 minutes.
      headers:
        allOf:
          - $ref: '#/components/schemas/CloudEventHeaders'
          - type: object
            properties:
              ce_type:
                const: dev.holdfast.ReadinessReport
      payload:
        $ref: '#/components/schemas/guest.reports-value'
      bindings:
        kafka:
          key:
            type: string
            description: 'UTF-8: the guest; the node for a ReadinessReport.'
          schemaIdLocation: payload
          schemaIdPayloadEncoding: confluent
          schemaLookupStrategy: TopicNameStrategy
          bindingVersion: 0.5.0
    guest.reports.ActionPerformed:
      name: ActionPerformed
      title: ActionPerformed
      summary: What came of a PerformAction.
      headers:
        allOf:
          - $ref: '#/components/schemas/CloudEventHeaders'
          - type: object
            properties:
              ce_type:
                const: dev.holdfast.ActionPerformed
      payload:
        $ref: '#/components/schemas/guest.reports-value'
      bindings:
        kafka:
          key:
            type: string
            description: 'UTF-8: the guest; the node for a ReadinessReport.'
          schemaIdLocation: payload
          schemaIdPayloadEncoding: confluent
          schemaLookupStrategy: TopicNameStrategy
          bindingVersion: 0.5.0
    fence.commands.FenceNode:
      name: FenceNode
      title: FenceNode
      summary: A node is to be powered off by a fence agent. Answered by a FenceReport that names the same order.
      headers:
        allOf:
          - $ref: '#/components/schemas/CloudEventHeaders'
          - type: object
            properties:
              ce_type:
                const: dev.holdfast.FenceNode
      payload:
        $ref: '#/components/schemas/fence.commands-value'
      bindings:
        kafka:
          key:
            type: string
            description: 'UTF-8: the node to be powered off.'
          schemaIdLocation: payload
          schemaIdPayloadEncoding: confluent
          schemaLookupStrategy: TopicNameStrategy
          bindingVersion: 0.5.0
    fence.commands.PowerOnNode:
      name: PowerOnNode
      title: PowerOnNode
      summary: A node is to be switched on again (F11). Answered by a PowerOnReport that names the same order.
      headers:
        allOf:
          - $ref: '#/components/schemas/CloudEventHeaders'
          - type: object
            properties:
              ce_type:
                const: dev.holdfast.PowerOnNode
      payload:
        $ref: '#/components/schemas/fence.commands-value'
      bindings:
        kafka:
          key:
            type: string
            description: 'UTF-8: the node to be powered off.'
          schemaIdLocation: payload
          schemaIdPayloadEncoding: confluent
          schemaLookupStrategy: TopicNameStrategy
          bindingVersion: 0.5.0
    fence.reports.FenceReport:
      name: FenceReport
      title: FenceReport
      summary: What a fence agent said about the power of a node.
      headers:
        allOf:
          - $ref: '#/components/schemas/CloudEventHeaders'
          - type: object
            properties:
              ce_type:
                const: dev.holdfast.FenceReport
      payload:
        $ref: '#/components/schemas/fence.reports-value'
      bindings:
        kafka:
          key:
            type: string
            description: 'UTF-8: the node that was to be powered off, or to send an alert.'
          schemaIdLocation: payload
          schemaIdPayloadEncoding: confluent
          schemaLookupStrategy: TopicNameStrategy
          bindingVersion: 0.5.0
    fence.reports.AlertReport:
      name: AlertReport
      title: AlertReport
      summary: What became of an AlertOrdered.
      headers:
        allOf:
          - $ref: '#/components/schemas/CloudEventHeaders'
          - type: object
            properties:
              ce_type:
                const: dev.holdfast.AlertReport
      payload:
        $ref: '#/components/schemas/fence.reports-value'
      bindings:
        kafka:
          key:
            type: string
            description: 'UTF-8: the node that was to be powered off, or to send an alert.'
          schemaIdLocation: payload
          schemaIdPayloadEncoding: confluent
          schemaLookupStrategy: TopicNameStrategy
          bindingVersion: 0.5.0
    fence.reports.FenceCheck:
      name: FenceCheck
      title: FenceCheck
      summary: What a node read of a fence level. A node that reports on itself names its own BMC, as /dev/ipmi0 tells it.
      headers:
        allOf:
          - $ref: '#/components/schemas/CloudEventHeaders'
          - type: object
            properties:
              ce_type:
                const: dev.holdfast.FenceCheck
      payload:
        $ref: '#/components/schemas/fence.reports-value'
      bindings:
        kafka:
          key:
            type: string
            description: 'UTF-8: the node that was to be powered off, or to send an alert.'
          schemaIdLocation: payload
          schemaIdPayloadEncoding: confluent
          schemaLookupStrategy: TopicNameStrategy
          bindingVersion: 0.5.0
    fence.reports.PowerOnReport:
      name: PowerOnReport
      title: PowerOnReport
      summary: What became of a PowerOnNode.
      headers:
        allOf:
          - $ref: '#/components/schemas/CloudEventHeaders'
          - type: object
            properties:
              ce_type:
                const: dev.holdfast.PowerOnReport
      payload:
        $ref: '#/components/schemas/fence.reports-value'
      bindings:
        kafka:
          key:
            type: string
            description: 'UTF-8: the node that was to be powered off, or to send an alert.'
          schemaIdLocation: payload
          schemaIdPayloadEncoding: confluent
          schemaLookupStrategy: TopicNameStrategy
          bindingVersion: 0.5.0
    replica.commands.PromoteReplica:
      name: PromoteReplica
      title: PromoteReplica
      summary: Replication on that node is to make its replica the guest's live volume.
      headers:
        allOf:
          - $ref: '#/components/schemas/CloudEventHeaders'
          - type: object
            properties:
              ce_type:
                const: dev.holdfast.PromoteReplica
      payload:
        $ref: '#/components/schemas/replica.commands-value'
      bindings:
        kafka:
          key:
            type: string
            description: 'UTF-8: the guest.'
          schemaIdLocation: payload
          schemaIdPayloadEncoding: confluent
          schemaLookupStrategy: TopicNameStrategy
          bindingVersion: 0.5.0
    replica.commands.ReplicateFinal:
      name: ReplicateFinal
      title: ReplicateFinal
      summary: Replication on that node is to snapshot the stopped volume and send it to the target, so that a move loses
        nothing.
      headers:
        allOf:
          - $ref: '#/components/schemas/CloudEventHeaders'
          - type: object
            properties:
              ce_type:
                const: dev.holdfast.ReplicateFinal
      payload:
        $ref: '#/components/schemas/replica.commands-value'
      bindings:
        kafka:
          key:
            type: string
            description: 'UTF-8: the guest.'
          schemaIdLocation: payload
          schemaIdPayloadEncoding: confluent
          schemaLookupStrategy: TopicNameStrategy
          bindingVersion: 0.5.0
    replica.commands.SetAside:
      name: SetAside
      title: SetAside
      summary: Replication on that node is to move its superseded live volume out of the way, keeping what diverged.
      headers:
        allOf:
          - $ref: '#/components/schemas/CloudEventHeaders'
          - type: object
            properties:
              ce_type:
                const: dev.holdfast.SetAside
      payload:
        $ref: '#/components/schemas/replica.commands-value'
      bindings:
        kafka:
          key:
            type: string
            description: 'UTF-8: the guest.'
          schemaIdLocation: payload
          schemaIdPayloadEncoding: confluent
          schemaLookupStrategy: TopicNameStrategy
          bindingVersion: 0.5.0
    replica.commands.ReplicateNow:
      name: ReplicateNow
      title: ReplicateNow
      summary: Replication on that node is to take a snapshot of the running guest now and to send it to every target.
      headers:
        allOf:
          - $ref: '#/components/schemas/CloudEventHeaders'
          - type: object
            properties:
              ce_type:
                const: dev.holdfast.ReplicateNow
      payload:
        $ref: '#/components/schemas/replica.commands-value'
      bindings:
        kafka:
          key:
            type: string
            description: 'UTF-8: the guest.'
          schemaIdLocation: payload
          schemaIdPayloadEncoding: confluent
          schemaLookupStrategy: TopicNameStrategy
          bindingVersion: 0.5.0
    replica.commands.HoldReplication:
      name: HoldReplication
      title: HoldReplication
      summary: Replication on that node is to take no snapshots of this run by the plan and to try no transfer again, or to
        do so again.
      headers:
        allOf:
          - $ref: '#/components/schemas/CloudEventHeaders'
          - type: object
            properties:
              ce_type:
                const: dev.holdfast.HoldReplication
      payload:
        $ref: '#/components/schemas/replica.commands-value'
      bindings:
        kafka:
          key:
            type: string
            description: 'UTF-8: the guest.'
          schemaIdLocation: payload
          schemaIdPayloadEncoding: confluent
          schemaLookupStrategy: TopicNameStrategy
          bindingVersion: 0.5.0
    replica.commands.DropAside:
      name: DropAside
      title: DropAside
      summary: Replication on that node is to delete a divergent branch for good.
      headers:
        allOf:
          - $ref: '#/components/schemas/CloudEventHeaders'
          - type: object
            properties:
              ce_type:
                const: dev.holdfast.DropAside
      payload:
        $ref: '#/components/schemas/replica.commands-value'
      bindings:
        kafka:
          key:
            type: string
            description: 'UTF-8: the guest.'
          schemaIdLocation: payload
          schemaIdPayloadEncoding: confluent
          schemaLookupStrategy: TopicNameStrategy
          bindingVersion: 0.5.0
    replica.commands.DeleteVolume:
      name: DeleteVolume
      title: DeleteVolume
      summary: Replication on that node is to delete all that it keeps of a removed guest. It tries until that is done.
      headers:
        allOf:
          - $ref: '#/components/schemas/CloudEventHeaders'
          - type: object
            properties:
              ce_type:
                const: dev.holdfast.DeleteVolume
      payload:
        $ref: '#/components/schemas/replica.commands-value'
      bindings:
        kafka:
          key:
            type: string
            description: 'UTF-8: the guest.'
          schemaIdLocation: payload
          schemaIdPayloadEncoding: confluent
          schemaLookupStrategy: TopicNameStrategy
          bindingVersion: 0.5.0
    replica.reports.SnapshotTaken:
      name: SnapshotTaken
      title: SnapshotTaken
      summary: The owner of a guest's live volume has made a snapshot of it.
      headers:
        allOf:
          - $ref: '#/components/schemas/CloudEventHeaders'
          - type: object
            properties:
              ce_type:
                const: dev.holdfast.SnapshotTaken
      payload:
        $ref: '#/components/schemas/replica.reports-value'
      bindings:
        kafka:
          key:
            type: string
            description: 'UTF-8: the guest.'
          schemaIdLocation: payload
          schemaIdPayloadEncoding: confluent
          schemaLookupStrategy: TopicNameStrategy
          bindingVersion: 0.5.0
    replica.reports.SnapshotDropped:
      name: SnapshotDropped
      title: SnapshotDropped
      summary: There is no snapshot this time, most often since the guest would have had to stand still for too long.
      headers:
        allOf:
          - $ref: '#/components/schemas/CloudEventHeaders'
          - type: object
            properties:
              ce_type:
                const: dev.holdfast.SnapshotDropped
      payload:
        $ref: '#/components/schemas/replica.reports-value'
      bindings:
        kafka:
          key:
            type: string
            description: 'UTF-8: the guest.'
          schemaIdLocation: payload
          schemaIdPayloadEncoding: confluent
          schemaLookupStrategy: TopicNameStrategy
          bindingVersion: 0.5.0
    replica.reports.Replicated:
      name: Replicated
      title: Replicated
      summary: A snapshot is complete and durable on a target. Reported by the target.
      headers:
        allOf:
          - $ref: '#/components/schemas/CloudEventHeaders'
          - type: object
            properties:
              ce_type:
                const: dev.holdfast.Replicated
      payload:
        $ref: '#/components/schemas/replica.reports-value'
      bindings:
        kafka:
          key:
            type: string
            description: 'UTF-8: the guest.'
          schemaIdLocation: payload
          schemaIdPayloadEncoding: confluent
          schemaLookupStrategy: TopicNameStrategy
          bindingVersion: 0.5.0
    replica.reports.ReplicationFailed:
      name: ReplicationFailed
      title: ReplicationFailed
      summary: A target could not be brought up to date. Reported by the owner.
      headers:
        allOf:
          - $ref: '#/components/schemas/CloudEventHeaders'
          - type: object
            properties:
              ce_type:
                const: dev.holdfast.ReplicationFailed
      payload:
        $ref: '#/components/schemas/replica.reports-value'
      bindings:
        kafka:
          key:
            type: string
            description: 'UTF-8: the guest.'
          schemaIdLocation: payload
          schemaIdPayloadEncoding: confluent
          schemaLookupStrategy: TopicNameStrategy
          bindingVersion: 0.5.0
    replica.reports.ReplicaPromoted:
      name: ReplicaPromoted
      title: ReplicaPromoted
      summary: A replica is the guest's live volume now.
      headers:
        allOf:
          - $ref: '#/components/schemas/CloudEventHeaders'
          - type: object
            properties:
              ce_type:
                const: dev.holdfast.ReplicaPromoted
      payload:
        $ref: '#/components/schemas/replica.reports-value'
      bindings:
        kafka:
          key:
            type: string
            description: 'UTF-8: the guest.'
          schemaIdLocation: payload
          schemaIdPayloadEncoding: confluent
          schemaLookupStrategy: TopicNameStrategy
          bindingVersion: 0.5.0
    replica.reports.PromoteFailed:
      name: PromoteFailed
      title: PromoteFailed
      summary: A promotion was refused or failed. The volume is as it was.
      headers:
        allOf:
          - $ref: '#/components/schemas/CloudEventHeaders'
          - type: object
            properties:
              ce_type:
                const: dev.holdfast.PromoteFailed
      payload:
        $ref: '#/components/schemas/replica.reports-value'
      bindings:
        kafka:
          key:
            type: string
            description: 'UTF-8: the guest.'
          schemaIdLocation: payload
          schemaIdPayloadEncoding: confluent
          schemaLookupStrategy: TopicNameStrategy
          bindingVersion: 0.5.0
    replica.reports.SetAsideDone:
      name: SetAsideDone
      title: SetAsideDone
      summary: A superseded live volume is out of the way.
      headers:
        allOf:
          - $ref: '#/components/schemas/CloudEventHeaders'
          - type: object
            properties:
              ce_type:
                const: dev.holdfast.SetAsideDone
      payload:
        $ref: '#/components/schemas/replica.reports-value'
      bindings:
        kafka:
          key:
            type: string
            description: 'UTF-8: the guest.'
          schemaIdLocation: payload
          schemaIdPayloadEncoding: confluent
          schemaLookupStrategy: TopicNameStrategy
          bindingVersion: 0.5.0
    replica.reports.SetAsideFailed:
      name: SetAsideFailed
      title: SetAsideFailed
      summary: A superseded live volume could not be set aside. It is as it was.
      headers:
        allOf:
          - $ref: '#/components/schemas/CloudEventHeaders'
          - type: object
            properties:
              ce_type:
                const: dev.holdfast.SetAsideFailed
      payload:
        $ref: '#/components/schemas/replica.reports-value'
      bindings:
        kafka:
          key:
            type: string
            description: 'UTF-8: the guest.'
          schemaIdLocation: payload
          schemaIdPayloadEncoding: confluent
          schemaLookupStrategy: TopicNameStrategy
          bindingVersion: 0.5.0
    replica.reports.DropAsideDone:
      name: DropAsideDone
      title: DropAsideDone
      summary: A divergent branch is deleted, or was not there any more.
      headers:
        allOf:
          - $ref: '#/components/schemas/CloudEventHeaders'
          - type: object
            properties:
              ce_type:
                const: dev.holdfast.DropAsideDone
      payload:
        $ref: '#/components/schemas/replica.reports-value'
      bindings:
        kafka:
          key:
            type: string
            description: 'UTF-8: the guest.'
          schemaIdLocation: payload
          schemaIdPayloadEncoding: confluent
          schemaLookupStrategy: TopicNameStrategy
          bindingVersion: 0.5.0
    replica.reports.DropAsideFailed:
      name: DropAsideFailed
      title: DropAsideFailed
      summary: A divergent branch could not be deleted; what is left of it is still there.
      headers:
        allOf:
          - $ref: '#/components/schemas/CloudEventHeaders'
          - type: object
            properties:
              ce_type:
                const: dev.holdfast.DropAsideFailed
      payload:
        $ref: '#/components/schemas/replica.reports-value'
      bindings:
        kafka:
          key:
            type: string
            description: 'UTF-8: the guest.'
          schemaIdLocation: payload
          schemaIdPayloadEncoding: confluent
          schemaLookupStrategy: TopicNameStrategy
          bindingVersion: 0.5.0
    replica.reports.TransferUnderWay:
      name: TransferUnderWay
      title: TransferUnderWay
      summary: A transfer takes long, and this is how far it is. Reported by the owner every few seconds; over once the target
        or the owner reports what became of it.
      headers:
        allOf:
          - $ref: '#/components/schemas/CloudEventHeaders'
          - type: object
            properties:
              ce_type:
                const: dev.holdfast.TransferUnderWay
      payload:
        $ref: '#/components/schemas/replica.reports-value'
      bindings:
        kafka:
          key:
            type: string
            description: 'UTF-8: the guest.'
          schemaIdLocation: payload
          schemaIdPayloadEncoding: confluent
          schemaLookupStrategy: TopicNameStrategy
          bindingVersion: 0.5.0
    replica.reports.BackupUnderWay:
      name: BackupUnderWay
      title: BackupUnderWay
      summary: A node still works on a backup or a proof. Reported at least once a minute.
      headers:
        allOf:
          - $ref: '#/components/schemas/CloudEventHeaders'
          - type: object
            properties:
              ce_type:
                const: dev.holdfast.BackupUnderWay
      payload:
        $ref: '#/components/schemas/replica.reports-value'
      bindings:
        kafka:
          key:
            type: string
            description: 'UTF-8: the guest.'
          schemaIdLocation: payload
          schemaIdPayloadEncoding: confluent
          schemaLookupStrategy: TopicNameStrategy
          bindingVersion: 0.5.0
    replica.reports.BackupMade:
      name: BackupMade
      title: BackupMade
      summary: A backup is complete.
      headers:
        allOf:
          - $ref: '#/components/schemas/CloudEventHeaders'
          - type: object
            properties:
              ce_type:
                const: dev.holdfast.BackupMade
      payload:
        $ref: '#/components/schemas/replica.reports-value'
      bindings:
        kafka:
          key:
            type: string
            description: 'UTF-8: the guest.'
          schemaIdLocation: payload
          schemaIdPayloadEncoding: confluent
          schemaLookupStrategy: TopicNameStrategy
          bindingVersion: 0.5.0
    replica.reports.BackupFailed:
      name: BackupFailed
      title: BackupFailed
      summary: No backup was made.
      headers:
        allOf:
          - $ref: '#/components/schemas/CloudEventHeaders'
          - type: object
            properties:
              ce_type:
                const: dev.holdfast.BackupFailed
      payload:
        $ref: '#/components/schemas/replica.reports-value'
      bindings:
        kafka:
          key:
            type: string
            description: 'UTF-8: the guest.'
          schemaIdLocation: payload
          schemaIdPayloadEncoding: confluent
          schemaLookupStrategy: TopicNameStrategy
          bindingVersion: 0.5.0
    replica.reports.BackupProven:
      name: BackupProven
      title: BackupProven
      summary: A restored copy answered its probe.
      headers:
        allOf:
          - $ref: '#/components/schemas/CloudEventHeaders'
          - type: object
            properties:
              ce_type:
                const: dev.holdfast.BackupProven
      payload:
        $ref: '#/components/schemas/replica.reports-value'
      bindings:
        kafka:
          key:
            type: string
            description: 'UTF-8: the guest.'
          schemaIdLocation: payload
          schemaIdPayloadEncoding: confluent
          schemaLookupStrategy: TopicNameStrategy
          bindingVersion: 0.5.0
    replica.reports.ProofFailed:
      name: ProofFailed
      title: ProofFailed
      summary: A proof failed, or could not be tried to its end.
      headers:
        allOf:
          - $ref: '#/components/schemas/CloudEventHeaders'
          - type: object
            properties:
              ce_type:
                const: dev.holdfast.ProofFailed
      payload:
        $ref: '#/components/schemas/replica.reports-value'
      bindings:
        kafka:
          key:
            type: string
            description: 'UTF-8: the guest.'
          schemaIdLocation: payload
          schemaIdPayloadEncoding: confluent
          schemaLookupStrategy: TopicNameStrategy
          bindingVersion: 0.5.0
    replica.reports.BackupTimeReached:
      name: BackupTimeReached
      title: BackupTimeReached
      summary: By a node's calendar, the time of day of a guest's backup has come.
      headers:
        allOf:
          - $ref: '#/components/schemas/CloudEventHeaders'
          - type: object
            properties:
              ce_type:
                const: dev.holdfast.BackupTimeReached
      payload:
        $ref: '#/components/schemas/replica.reports-value'
      bindings:
        kafka:
          key:
            type: string
            description: 'UTF-8: the guest.'
          schemaIdLocation: payload
          schemaIdPayloadEncoding: confluent
          schemaLookupStrategy: TopicNameStrategy
          bindingVersion: 0.5.0
    replica.reports.DeletionReport:
      name: DeletionReport
      title: DeletionReport
      summary: What became of a DeleteVolume.
      headers:
        allOf:
          - $ref: '#/components/schemas/CloudEventHeaders'
          - type: object
            properties:
              ce_type:
                const: dev.holdfast.DeletionReport
      payload:
        $ref: '#/components/schemas/replica.reports-value'
      bindings:
        kafka:
          key:
            type: string
            description: 'UTF-8: the guest.'
          schemaIdLocation: payload
          schemaIdPayloadEncoding: confluent
          schemaLookupStrategy: TopicNameStrategy
          bindingVersion: 0.5.0
    replica.reports.DiskSizes:
      name: DiskSizes
      title: DiskSizes
      summary: How large the disks of a running virtual machine are. Filed when the log says otherwise.
      headers:
        allOf:
          - $ref: '#/components/schemas/CloudEventHeaders'
          - type: object
            properties:
              ce_type:
                const: dev.holdfast.DiskSizes
      payload:
        $ref: '#/components/schemas/replica.reports-value'
      bindings:
        kafka:
          key:
            type: string
            description: 'UTF-8: the guest.'
          schemaIdLocation: payload
          schemaIdPayloadEncoding: confluent
          schemaLookupStrategy: TopicNameStrategy
          bindingVersion: 0.5.0
    replica.reports.MirrorReport:
      name: MirrorReport
      title: MirrorReport
      summary: What the node that runs a machine says of its mirror. After a loss, the machine's writes wait until this is
        decided.
      headers:
        allOf:
          - $ref: '#/components/schemas/CloudEventHeaders'
          - type: object
            properties:
              ce_type:
                const: dev.holdfast.MirrorReport
      payload:
        $ref: '#/components/schemas/replica.reports-value'
      bindings:
        kafka:
          key:
            type: string
            description: 'UTF-8: the guest.'
          schemaIdLocation: payload
          schemaIdPayloadEncoding: confluent
          schemaLookupStrategy: TopicNameStrategy
          bindingVersion: 0.5.0
    replica.reports.MigrationReport:
      name: MigrationReport
      title: MigrationReport
      summary: What the source or the target says of a live migration.
      headers:
        allOf:
          - $ref: '#/components/schemas/CloudEventHeaders'
          - type: object
            properties:
              ce_type:
                const: dev.holdfast.MigrationReport
      payload:
        $ref: '#/components/schemas/replica.reports-value'
      bindings:
        kafka:
          key:
            type: string
            description: 'UTF-8: the guest.'
          schemaIdLocation: payload
          schemaIdPayloadEncoding: confluent
          schemaLookupStrategy: TopicNameStrategy
          bindingVersion: 0.5.0
    cluster.events.Decision:
      name: Decision
      title: Decision
      summary: One decision of the cluster, with its cause.
      headers:
        allOf:
          - $ref: '#/components/schemas/CloudEventHeaders'
          - type: object
            properties:
              ce_type:
                const: dev.holdfast.Decision
      payload:
        $ref: '#/components/schemas/cluster.events-value'
      bindings:
        kafka:
          key:
            type: string
            description: 'UTF-8: the guest or node it is about, or "cluster".'
          schemaIdLocation: payload
          schemaIdPayloadEncoding: confluent
          schemaLookupStrategy: TopicNameStrategy
          bindingVersion: 0.5.0
    cluster.state.ClusterView:
      name: ClusterView
      title: ClusterView
      summary: What is known of the cluster as a whole, apart from its nodes and guests, which are records of their own.
      headers:
        allOf:
          - $ref: '#/components/schemas/CloudEventHeaders'
          - type: object
            properties:
              ce_type:
                const: dev.holdfast.ClusterView
      payload:
        $ref: '#/components/schemas/cluster.state-value'
      bindings:
        kafka:
          key:
            type: string
            description: 'UTF-8: cluster, progress, journal, node/NAME or guest/NAME.'
          schemaIdLocation: payload
          schemaIdPayloadEncoding: confluent
          schemaLookupStrategy: TopicNameStrategy
          bindingVersion: 0.5.0
    cluster.state.Progress:
      name: Progress
      title: Progress
      summary: How far the decision maker has come.
      headers:
        allOf:
          - $ref: '#/components/schemas/CloudEventHeaders'
          - type: object
            properties:
              ce_type:
                const: dev.holdfast.Progress
      payload:
        $ref: '#/components/schemas/cluster.state-value'
      bindings:
        kafka:
          key:
            type: string
            description: 'UTF-8: cluster, progress, journal, node/NAME or guest/NAME.'
          schemaIdLocation: payload
          schemaIdPayloadEncoding: confluent
          schemaLookupStrategy: TopicNameStrategy
          bindingVersion: 0.5.0
    cluster.state.JournalHead:
      name: JournalHead
      title: JournalHead
      summary: How far audit.journal has come.
      headers:
        allOf:
          - $ref: '#/components/schemas/CloudEventHeaders'
          - type: object
            properties:
              ce_type:
                const: dev.holdfast.JournalHead
      payload:
        $ref: '#/components/schemas/cluster.state-value'
      bindings:
        kafka:
          key:
            type: string
            description: 'UTF-8: cluster, progress, journal, node/NAME or guest/NAME.'
          schemaIdLocation: payload
          schemaIdPayloadEncoding: confluent
          schemaLookupStrategy: TopicNameStrategy
          bindingVersion: 0.5.0
    cluster.state.NodeState:
      name: NodeState
      title: NodeState
      summary: A node as the log shows it.
      headers:
        allOf:
          - $ref: '#/components/schemas/CloudEventHeaders'
          - type: object
            properties:
              ce_type:
                const: dev.holdfast.NodeState
      payload:
        $ref: '#/components/schemas/cluster.state-value'
      bindings:
        kafka:
          key:
            type: string
            description: 'UTF-8: cluster, progress, journal, node/NAME or guest/NAME.'
          schemaIdLocation: payload
          schemaIdPayloadEncoding: confluent
          schemaLookupStrategy: TopicNameStrategy
          bindingVersion: 0.5.0
    cluster.state.GuestState:
      name: GuestState
      title: GuestState
      summary: A guest as the log shows it.
      headers:
        allOf:
          - $ref: '#/components/schemas/CloudEventHeaders'
          - type: object
            properties:
              ce_type:
                const: dev.holdfast.GuestState
      payload:
        $ref: '#/components/schemas/cluster.state-value'
      bindings:
        kafka:
          key:
            type: string
            description: 'UTF-8: cluster, progress, journal, node/NAME or guest/NAME.'
          schemaIdLocation: payload
          schemaIdPayloadEncoding: confluent
          schemaLookupStrategy: TopicNameStrategy
          bindingVersion: 0.5.0
    cluster.state.Removal:
      name: Removal
      title: Removal
      summary: 'A record without a value: what its key names is removed. It has no headers.'
      payload:
        type: 'null'
      bindings:
        kafka:
          key:
            type: string
            description: 'UTF-8: cluster, progress, journal, node/NAME or guest/NAME.'
          schemaIdLocation: payload
          schemaIdPayloadEncoding: confluent
          schemaLookupStrategy: TopicNameStrategy
          bindingVersion: 0.5.0
    audit.journal.JournalInput:
      name: JournalInput
      title: JournalInput
      summary: The decision maker consumed a record, kept raw, so that a replay decodes what was decoded. What was decided
        on it follows in the next entries, up to the next input.
      headers:
        allOf:
          - $ref: '#/components/schemas/CloudEventHeaders'
          - type: object
            properties:
              ce_type:
                const: dev.holdfast.JournalInput
      payload:
        $ref: '#/components/schemas/audit.journal-value'
      bindings:
        kafka:
          schemaIdLocation: payload
          schemaIdPayloadEncoding: confluent
          schemaLookupStrategy: TopicNameStrategy
          bindingVersion: 0.5.0
    audit.journal.JournalDecision:
      name: JournalDecision
      title: JournalDecision
      summary: A decision that the newest input before it led to.
      headers:
        allOf:
          - $ref: '#/components/schemas/CloudEventHeaders'
          - type: object
            properties:
              ce_type:
                const: dev.holdfast.JournalDecision
      payload:
        $ref: '#/components/schemas/audit.journal-value'
      bindings:
        kafka:
          schemaIdLocation: payload
          schemaIdPayloadEncoding: confluent
          schemaLookupStrategy: TopicNameStrategy
          bindingVersion: 0.5.0
    audit.journal.JournalCheckpoint:
      name: JournalCheckpoint
      title: JournalCheckpoint
      summary: 'One entity of the decision maker''s whole state after all inputs before it. The parts of a checkpoint follow
        each other without another entry between them: a fold can begin behind the last.'
      headers:
        allOf:
          - $ref: '#/components/schemas/CloudEventHeaders'
          - type: object
            properties:
              ce_type:
                const: dev.holdfast.JournalCheckpoint
      payload:
        $ref: '#/components/schemas/audit.journal-value'
      bindings:
        kafka:
          schemaIdLocation: payload
          schemaIdPayloadEncoding: confluent
          schemaLookupStrategy: TopicNameStrategy
          bindingVersion: 0.5.0
    dead.letters.DeadLetter:
      name: DeadLetter
      title: DeadLetter
      summary: A record that could not be used, as it was. It can be sent again once the reason is gone.
      headers:
        allOf:
          - $ref: '#/components/schemas/CloudEventHeaders'
          - type: object
            properties:
              ce_type:
                const: dev.holdfast.DeadLetter
      payload:
        $ref: '#/components/schemas/dead.letters-value'
      bindings:
        kafka:
          key:
            type: string
            description: 'UTF-8: where the record stands: topic@offset.'
          schemaIdLocation: payload
          schemaIdPayloadEncoding: confluent
          schemaLookupStrategy: TopicNameStrategy
          bindingVersion: 0.5.0
  schemas:
    CloudEventHeaders:
      type: object
      description: CloudEvents 1.0 in Kafka's binary mode. Nothing in Holdfast decides by them.
      required:
        - ce_specversion
        - ce_id
        - ce_type
        - ce_source
        - ce_time
        - content-type
      properties:
        ce_specversion:
          type: string
          const: '1.0'
        ce_id:
          type: string
          description: Unique together with the source.
        ce_type:
          type: string
          description: dev.holdfast. and the name of the record in the body.
        ce_source:
          type: string
          description: 'Who wrote it: /holdfast/CLUSTER/NODE/SERVICE for Holdfast''s own writers.'
        ce_time:
          type: string
          format: date-time
          description: The writer's wall clock.
        ce_subject:
          type: string
          description: The record's key, if it has one.
        content-type:
          type: string
          const: application/avro
    node.heartbeats-value:
      schemaFormat: application/vnd.apache.avro;version=1.9.0
      x-subject: node.heartbeats-value
      x-version: 4
      x-derived-id: 1343684248
      schema:
        type: record
        name: NodeHeartbeatsValue
        namespace: dev.holdfast
        doc: 'The protocol log: every node''s beats and the end of each of its incarnations. Written by: the heartbeat service
          of each node. Key: the node that wrote it.'
        fields:
          - name: summary
            type: string
            doc: The record in one line, for people. Derived from the body; nothing reads it back.
          - name: body
            type:
              - type: record
                name: Heartbeat
                doc: A node is alive and asks for its lease. What it quotes was read before the clock reading in sentAtNs,
                  and the record was sent after it. The broker's acknowledgement of this record is the renewal of the lease.
                fields:
                  - name: node
                    type: string
                    doc: Name of the node that wrote it; equal to the record's key.
                  - name: topicId
                    type: string
                    doc: Kafka's id of the topic node.heartbeats as this node found it when it read the log to its end. A
                      beat with another id was meant for another log.
                  - name: incarnation
                    type:
                      type: record
                      name: Incarnation
                      doc: One life of a node, totally ordered by boot, then by k. Once a newer one is on the log, an older
                        one is dead for ever.
                      fields:
                        - name: boot
                          type: long
                          doc: 'Boot counter of the machine: one more with every boot, 1 or more.'
                        - name: k
                          type: long
                          doc: Life of the node's services within that boot, 1 or more.
                    doc: The life of the node that speaks.
                  - name: bootId
                    type: string
                    doc: 'Identity of the machine''s boot. Only equality means anything: beats with one boot counter must
                      carry one boot id.'
                  - name: seq
                    type: long
                    doc: 'Number of this beat within its incarnation: 1, 2, 3 …'
                  - name: seen
                    type:
                      type: map
                      values:
                        type: record
                        name: HeartbeatSeen
                        doc: The newest beat of another voter that the writer of a heartbeat had read.
                        fields:
                          - name: incarnation
                            type: Incarnation
                            doc: Incarnation of the node that wrote that beat.
                          - name: seq
                            type: long
                            doc: 'Number of that beat within its incarnation. Offsets alone do not tell: after a cut of the
                              log they are given again.'
                          - name: offset
                            type: long
                            doc: Offset of that beat on node.heartbeats.
                          - name: seenAtNs
                            type: long
                            doc: Reading of the reader's witness clock right after it read that beat, in nanoseconds since
                              the reader's boot.
                    doc: For each other voter, by name, the newest beat of it that this node had read. A voter that was never
                      read is missing.
                  - name: ackedSeq
                    type: long
                    doc: Number of the newest own beat whose acknowledgement this node had received; 0 before the first one
                      of this incarnation.
                  - name: ackedOffset
                    type: long
                    doc: Offset of that beat; -1 before the first one of this incarnation.
                  - name: sentAtNs
                    type: long
                    doc: 'Reading of this node''s witness clock at sending, in nanoseconds. A monotonic clock that begins
                      at boot: comparable only within one boot of one node.'
                  - name: leaseMs
                    type: long
                    doc: How long the acknowledgement of this beat is worth, counted from its sending, in milliseconds.
                  - name: wdMs
                    type: long
                    doc: 'This node''s watchdog timeout in milliseconds: its guests are dead at the latest this long after
                      the guard was last fed.'
                  - name: guardKind
                    type: string
                    doc: 'What stands for the hardware timer: "process", or the name of a device; "none" for a node without
                      a guard, which must not run guests.'
                  - name: settingsVersion
                    type: long
                    doc: Version of the cluster settings this node works with; 0 if it has none yet.
                  - name: running
                    type:
                      type: map
                      values: long
                    doc: Guests this node runs or may be starting, by name, with the epoch of each. Empty for none.
                  - name: pool
                    type:
                      - 'null'
                      - type: record
                        name: PoolHealth
                        doc: What a node found when it last looked at the pool of its volumes.
                        fields:
                          - name: pool
                            type: string
                            doc: Its name.
                          - name: state
                            type:
                              type: enum
                              name: PoolState
                              doc: 'What a node last learned of its pool''s devices, from the best to the worst. ONLINE: every
                                device answers. DEGRADED: redundancy is lost, data is not; a device is missing, offline or
                                broken. UNREADABLE: the pool''s commands failed or did not answer in time, so nothing is known.
                                FAULTED: data is lost or cannot be reached; too many devices are gone, or the pool takes no
                                more reads or writes.'
                              symbols:
                                - ONLINE
                                - DEGRADED
                                - UNREADABLE
                                - FAULTED
                            doc: State of its devices.
                          - name: sizeBytes
                            type: long
                            doc: What it can hold in all, in bytes; 0 if that is not known.
                          - name: usedBytes
                            type: long
                            doc: How much of that is taken, in bytes, from 0 to sizeBytes.
                          - name: errors
                            type: long
                            doc: Errors of reading, writing and checksums over all devices, and of data that is lost for good,
                              since they were last cleared; 0 or more.
                          - name: scrubbedAt
                            type:
                              - 'null'
                              - type: long
                                logicalType: timestamp-millis
                            doc: 'When the last complete scrub ended, on the node''s own wall clock. Null: there was none.'
                            default: null
                          - name: detail
                            type: string
                            doc: 'One line for a person: which device is gone, why nothing could be read. Empty if all is
                              well.'
                    doc: 'What the node found when it last looked at the pool of its volumes. Null: it has none, as one that
                      keeps volumes in directories, or has not looked yet.'
                    default: null
                  - name: host
                    type:
                      - 'null'
                      - type: record
                        name: MachineHost
                        doc: What a node has for virtual machines, and its network interfaces.
                        fields:
                          - name: qemu
                            type:
                              - 'null'
                              - string
                            doc: 'Version of its QEMU, for example 7.2. Null: it has none.'
                            default: null
                          - name: kvm
                            type: boolean
                            doc: Whether its processor executes machines.
                          - name: memoryBytes
                            type: long
                            doc: Memory of the node, in bytes.
                          - name: bridges
                            type:
                              type: array
                              items: string
                            doc: Its network bridges, by name, at most 64.
                          - name: interfaces
                            type:
                              type: array
                              items:
                                type: record
                                name: HostInterface
                                doc: A network interface of a node.
                                fields:
                                  - name: names
                                    type:
                                      type: array
                                      items: string
                                    doc: Its name, then its alternative names; at most 8.
                                  - name: hardware
                                    type: string
                                    doc: Its hardware address, for example 52:54:00:3a:91:07; empty if it has none.
                                  - name: carrier
                                    type:
                                      type: enum
                                      name: Carrier
                                      doc: 'Whether an interface has a link. UP: it has. DROPPED: it has had none for less
                                        than 1.2 s. DOWN: it has had none for longer. RETURNED: it has had one again for less
                                        than 10 s.'
                                      symbols:
                                        - UP
                                        - DROPPED
                                        - DOWN
                                        - RETURNED
                                    doc: Whether it has a link. A bridge has one if one of its uplinks has.
                                  - name: addresses
                                    type:
                                      type: array
                                      items: string
                                    doc: The IPv4 addresses of the machine itself, for example 10.77.0.11/24; at most 16.
                                      Those of guests are left out.
                            doc: 'Its network interfaces, at most 64. Empty: they are not known.'
                            default: []
                    doc: 'What the node has for virtual machines, when that is news. Null: as it was said before.'
                    default: null
                  - name: roles
                    type:
                      - 'null'
                      - type: record
                        name: NodeRoles
                        doc: The leading roles that a node holds, by its own word.
                        fields:
                          - name: controller
                            type: boolean
                            doc: Whether it is Kafka's active controller.
                          - name: leadsLog
                            type: boolean
                            doc: Whether its broker leads every topic of which it has a copy.
                          - name: decides
                            type: boolean
                            doc: Whether it runs the decision maker.
                          - name: inSync
                            type: boolean
                            doc: Whether its broker is in sync and its decision maker or standby has caught up.
                    doc: 'The leading roles that a voter holds. Null: it is no voter, or does not know them.'
                    default: null
              - type: record
                name: Lapsed
                doc: 'The last record of an incarnation: it gave its lease up or lost it, and starts nothing any more. It
                  discharges no guest: a newer incarnation does, whose first beat waits for the verified death of all guests.
                  Nothing else of this incarnation may follow.'
                fields:
                  - name: node
                    type: string
                    doc: Name of the node that wrote it; equal to the record's key.
                  - name: incarnation
                    type: Incarnation
                    doc: The life of the node that ended.
                  - name: reason
                    type:
                      type: enum
                      name: LapsedReason
                      doc: 'Why an incarnation of a node ended. LEASE_EXPIRED: no acknowledgement came in time. GUARD_EXPIRED:
                        the guard was not fed in time. GUARD_LOST: the guard died. SUSPENDED: the machine was suspended, or
                        its clocks disagreed. STOPPED: an orderly stop, after the guests were drained or stopped.'
                      symbols:
                        - LEASE_EXPIRED
                        - GUARD_EXPIRED
                        - GUARD_LOST
                        - SUSPENDED
                        - STOPPED
                    doc: What ended it.
                  - name: atNs
                    type: long
                    doc: Reading of the node's witness clock when the lease ended, in nanoseconds since its boot.
                  - name: detail
                    type: string
                    doc: What happened, in words, for people.
            doc: 'What is said: one of the records this topic carries.'
    cluster.settings-value:
      schemaFormat: application/vnd.apache.avro;version=1.9.0
      x-subject: cluster.settings-value
      x-version: 3
      x-derived-id: 1767399059
      schema:
        type: record
        name: ClusterSettingsValue
        namespace: dev.holdfast
        doc: 'Versioned settings that hold for the whole cluster. Written by: operators, and the explicit init of a cluster.
          Key: cluster, or schemas.'
        fields:
          - name: summary
            type: string
            doc: The record in one line, for people. Derived from the body; nothing reads it back.
          - name: body
            type:
              - type: record
                name: ClusterSettings
                doc: Settings that hold for the whole cluster, one record per version under the key "cluster". Written once
                  by the explicit init, then by operators.
                fields:
                  - name: version
                    type: long
                    doc: 1 at init, one more with each change. A record whose version does not follow the one in force is
                      refused.
                  - name: clusterId
                    type: string
                    doc: Kafka's id of the cluster, 22 characters.
                  - name: heartbeatTopicId
                    type: string
                    doc: Kafka's id of the topic node.heartbeats, made at init. A topic made anew has another id and is another
                      log.
                  - name: voters
                    type:
                      type: array
                      items: string
                    doc: 'Names of the nodes whose beats count as testimony: 3, 5 or 7 different ones, fixed at init.'
                  - name: nonVoters
                    type:
                      type: array
                      items:
                        type: record
                        name: NonVoter
                        doc: 'A node that was added to a cluster: it holds copies, runs guests, and is fenced as any other,
                          but its beats are no testimony and count in no majority.'
                        fields:
                          - name: name
                            type: string
                            doc: 'Name of the node: small letters, digits and dashes, at most 30 characters.'
                          - name: id
                            type: int
                            doc: Number of the node in the cluster, after those of the voters, at most 200.
                          - name: address
                            type:
                              - 'null'
                              - string
                            doc: 'Where the others reach its machine. Null: on a cluster of one host it follows from the id.'
                            default: null
                    doc: Nodes that were added since, in the order of their ids. They hold copies and run guests; their beats
                      are no testimony.
                    default: []
                  - name: timing
                    type:
                      type: record
                      name: Timing
                      doc: A timing profile of the lease protocol.
                      fields:
                        - name: profile
                          type: string
                          doc: 'Name of the profile: "fast", "default", "careful", or a name of one''s own.'
                        - name: beatMs
                          type: long
                          doc: Interval between two heartbeats of a node, in milliseconds; at most a quarter of the lease.
                        - name: leaseMs
                          type: long
                          doc: How long an acknowledged heartbeat entitles its node to run guests, counted from its sending,
                            in milliseconds.
                        - name: wdMs
                          type: long
                          doc: 'Watchdog timeout in milliseconds: guests are dead at the latest this long after the guard
                            was last fed.'
                        - name: feedMs
                          type: long
                          doc: Interval between two feedings of the guard, in milliseconds; at most half of the watchdog timeout.
                        - name: marginMs
                          type: long
                          doc: What is added to lease and watchdog timeout before a silent node counts as fenced, in milliseconds.
                        - name: rho
                          type: double
                          doc: 'Greatest rate error of any node''s monotonic clock, as a fraction from 0 to 0.1: 0.001 is
                            0.1 %.'
                    doc: Timing of the lease protocol.
                  - name: coldStartWaitMs
                    type: long
                    doc: 'After the whole cluster was down: log time in milliseconds to wait for the node that last wrote
                      a guest''s volume before an older replica is promoted. 0 waits for nobody.'
                  - name: suspectRounds
                    type: int
                    doc: How many beats each of two witnesses must have sent on a moving log before a silent node counts as
                      suspect; 1 or more.
                  - name: nodeKeys
                    type:
                      type: map
                      values: string
                    doc: 'Public keys by node, with which its beats and reports are verified: Ed25519, X.509 encoding, base64.
                      Empty if records are not signed; otherwise what a node without a key says counts for nothing.'
                    default: {}
                  - name: who
                    type: string
                    doc: The person who made this version, or in whose name it was made.
                  - name: why
                    type: string
                    doc: Why it was made, in that person's words; may be empty.
                  - name: addresses
                    type:
                      type: map
                      values: string
                    doc: IPv4 address of each node whose address was changed, by node. A node that is not named has the address
                      it was made with.
                    default: {}
                  - name: fencing
                    type:
                      - 'null'
                      - type: record
                        name: FencingSettings
                        doc: How the power of each node is cut.
                        fields:
                          - name: patienceMs
                            type:
                              - 'null'
                              - long
                            doc: 'How long a node is silent before it loses its power, in milliseconds. Null: it follows the
                              timing profile.'
                            default: null
                          - name: powerOnAfterMs
                            type: long
                            doc: How long after the fence the node is switched on again, in milliseconds; 0 if it stays off.
                          - name: retest
                            type:
                              - 'null'
                              - string
                            doc: 'When in each quarter the levels are tested again, such as "first sunday 03:00". Null: never.'
                            default: null
                          - name: nodes
                            type:
                              type: map
                              values:
                                type: array
                                items:
                                  type: record
                                  name: FenceLevel
                                  doc: One way to cut the power of a node.
                                  fields:
                                    - name: name
                                      type: string
                                      doc: Its name among the levels of that node.
                                    - name: agent
                                      type: string
                                      doc: The fence agent, such as fence_ipmilan; never a path.
                                    - name: options
                                      type:
                                        type: map
                                        values: string
                                      doc: Options of the agent, without secrets.
                                    - name: secrets
                                      type:
                                        type: map
                                        values: string
                                      doc: By option of the agent, the name of a secret that each node keeps in security/fencing.
                                    - name: outlets
                                      type:
                                        type: array
                                        items: string
                                      doc: Outlets that are each switched and read in a run of their own; empty if the device
                                        has none.
                                    - name: timeoutMs
                                      type: long
                                      doc: Time limit of one run of the agent, in milliseconds.
                            doc: The levels of each node, in the order in which they are tried.
                    doc: 'How the power of each node is cut. Null: nodes are fenced by silence only.'
                    default: null
                  - name: gap
                    type:
                      - 'null'
                      - type: record
                        name: MeasuredGap
                        doc: How long the log of this cluster stood still when it lost the node with every role.
                        fields:
                          - name: losses
                            type: int
                            doc: How many such losses were rehearsed.
                          - name: longestMs
                            type: long
                            doc: The longest gap that was seen, in milliseconds; 0 if none was, 10000 at most.
                    doc: 'The measured gap of this cluster''s log. Null: it was not measured, and 4 s are assumed.'
                    default: null
              - type: record
                name: RegisteredSchemas
                doc: 'The schemas in force, under the key "schemas": of each subject the newest one named here is written.
                  In a cluster with a schema registry with the ids that it gave, so that no service asks it when it starts.
                  Always written with the subject''s first schema and the id derived from its content, because a reader of
                  any release knows these before it has read this.'
                fields:
                  - name: version
                    type: long
                    doc: 1 for the first such record, one more with each; the highest holds.
                  - name: registryUrl
                    type: string
                    doc: URL of the registry, for people. Empty without one.
                  - name: schemas
                    type:
                      type: array
                      items:
                        type: record
                        name: RegisteredSchema
                        doc: A schema that is in force, or was.
                        fields:
                          - name: subject
                            type: string
                            doc: 'Subject in the registry: the topic''s name and "-value".'
                          - name: version
                            type: int
                            doc: 'Version of the schema within Holdfast''s releases: 1, 2, 3 … The registry may count differently.'
                          - name: derivedId
                            type: int
                            doc: The id derived from the schema's content.
                          - name: id
                            type: int
                            doc: 'The id that values carry: the one that the registry gave, or the derived one without a registry.'
                    doc: What may be written and read, one entry for each version of each subject.
            doc: 'What is said: one of the records this topic carries.'
    guest.specs-value:
      schemaFormat: application/vnd.apache.avro;version=1.9.0
      x-subject: guest.specs-value
      x-version: 5
      x-derived-id: 2078909340
      schema:
        type: record
        name: GuestSpecsValue
        namespace: dev.holdfast
        doc: 'What guests there should be; a record without a value removes the guest. Written by: operators. Key: the guest.'
        fields:
          - name: summary
            type: string
            doc: The record in one line, for people. Derived from the body; nothing reads it back.
          - name: body
            type:
              - type: record
                name: GuestSpecChange
                doc: A guest is declared, or its specification changed. A record without a value removes the guest that its
                  key names.
                fields:
                  - name: commandId
                    type: string
                    doc: UUID chosen by the writer. The operator command with the same id says the same on operator.commands,
                      and the answer on cluster.events names it.
                  - name: who
                    type: string
                    doc: The person who declares it, or in whose name it is declared.
                  - name: why
                    type: string
                    doc: Why, in that person's words; may be empty.
                  - name: at
                    type:
                      type: long
                      logicalType: timestamp-millis
                    doc: The writer's wall clock, for people; nothing is decided by it.
                  - name: spec
                    type:
                      type: record
                      name: GuestSpec
                      doc: 'A guest as its owner describes it: one process tree with one replicated volume, running on at
                        most one node. Command, environment values and probe may contain placeholders such as ${volume}.'
                      fields:
                        - name: name
                          type: string
                          doc: 'Name of the guest, unique in the cluster: 1 to 40 characters a-z, 0-9 or ''-''.'
                        - name: command
                          type:
                            type: array
                            items: string
                          doc: 'Program and arguments, not a shell line: 1 to 256 of them, together at most 16,384 characters.
                            Placeholders are expanded. A virtual machine has none.'
                        - name: environment
                          type:
                            type: map
                            values: string
                          doc: 'Variables set for the process on top of a small default environment: at most 128, together
                            at most 16,384 characters. Stored in clear. Names beginning with HOLDFAST_ are refused.'
                        - name: volume
                          type:
                            type: enum
                            name: VolumeKind
                            doc: 'How a guest''s volume is stored, snapshotted and sent. ANY: however a node keeps its volumes.
                              DIRECTORY: a plain directory; a snapshot copies changed files while the guest is paused, an
                              increment is the changed blocks. ZFS: a dataset of a ZFS pool.'
                            symbols:
                              - ANY
                              - DIRECTORY
                              - ZFS
                          doc: How its data is stored, snapshotted and sent.
                        - name: address
                          type:
                            - 'null'
                            - string
                          doc: 'IPv4 address of its own, bound on whichever node it runs. For a machine on a bridge it only
                            tells the probe where to ask. Null: the cluster assigns one, or it is that of its node.'
                          default: null
                        - name: port
                          type: int
                          doc: Port of its service at that address, 1 to 65535.
                        - name: probe
                          type:
                            - type: record
                              name: ProbeSpecTcp
                              doc: The guest answers when a TCP connection to its address and port opens.
                              fields:
                                - name: timing
                                  type:
                                    type: record
                                    name: ProbeTiming
                                    doc: When a guest is probed, and when its silence counts.
                                    fields:
                                      - name: intervalMs
                                        type: long
                                        doc: From the start of one probe to the start of the next, in milliseconds, 100 to
                                          600000.
                                      - name: timeoutMs
                                        type: long
                                        doc: A probe without an answer for this long has failed, in milliseconds, 50 to 60000.
                                      - name: failuresBeforeDown
                                        type: int
                                        doc: Silent probes in a row after which a program that has answered is restarted,
                                          1 to 100. Silence does not count while Holdfast freezes, snapshots or restores the
                                          guest.
                                      - name: startWithinMs
                                        type: long
                                        doc: Time for its first answer after a start, a machine's reboot or a changed probe,
                                          in milliseconds, 1000 to 3600000. Each failed start doubles it, up to an hour, so
                                          that a database can finish a long recovery.
                                  doc: When to probe, and when silence counts.
                            - type: record
                              name: ProbeSpecHttp
                              doc: The guest answers when a GET of the path, at its address and port, returns a status within
                                the range. Redirects are not followed.
                              fields:
                                - name: path
                                  type: string
                                  doc: 'Path of the request: begins with ''/'', at most 2,048 characters; placeholders are
                                    expanded.'
                                - name: leastStatus
                                  type: int
                                  doc: Lowest HTTP status that counts as an answer, 100 to 599.
                                - name: mostStatus
                                  type: int
                                  doc: Highest HTTP status that counts as an answer, leastStatus to 599.
                                - name: timing
                                  type: ProbeTiming
                                  doc: When to probe, and when silence counts.
                            - type: record
                              name: ProbeSpecSql
                              doc: The guest answers when a query over JDBC returns.
                              fields:
                                - name: url
                                  type: string
                                  doc: JDBC URL, begins with "jdbc:", at most 2,048 characters; placeholders are expanded.
                                - name: user
                                  type:
                                    - 'null'
                                    - string
                                  doc: 'Database user. Null: the database wants none.'
                                  default: null
                                - name: password
                                  type:
                                    - 'null'
                                    - string
                                  doc: 'Password of that user, stored in clear unless it is secret-file:PATH. Use one that
                                    can do nothing but run the query. Null: the database wants none.'
                                  default: null
                                - name: query
                                  type: string
                                  doc: One statement that returns quickly, for example SELECT 1; at most 2,048 characters.
                                - name: timing
                                  type: ProbeTiming
                                  doc: When to probe, and when silence counts.
                            - type: record
                              name: ProbeSpecCommand
                              doc: The guest answers when a program on its node ends with status 0 within the timeout; it
                                runs as the guest's user.
                              fields:
                                - name: command
                                  type:
                                    type: array
                                    items: string
                                  doc: Program and arguments, as a guest's; placeholders are expanded.
                                - name: timing
                                  type: ProbeTiming
                                  doc: When to probe, and when silence counts.
                            - type: record
                              name: ProbeSpecAgent
                              doc: The guest, a virtual machine, answers when the QEMU guest agent in it does.
                              fields:
                                - name: timing
                                  type: ProbeTiming
                                  doc: When to probe, and when silence counts.
                            - type: record
                              name: ProbeSpecRdp
                              doc: The guest answers when Remote Desktop replies to a connection request.
                              fields:
                                - name: timing
                                  type: ProbeTiming
                                  doc: When to probe, and when silence counts.
                          doc: How to find out that its service answers.
                        - name: restart
                          type:
                            type: record
                            name: RestartPolicy
                            doc: 'What may follow a crash without a person: restarts in place, then relocations, then the
                              error state.'
                            fields:
                              - name: maxRestarts
                                type: int
                                doc: Restarts in place within the window and since the last relocation, 0 to 100.
                              - name: windowMs
                                type: long
                                doc: Restarts longer ago are forgotten, in milliseconds, 1000 to 86400000.
                              - name: backOffMs
                                type: long
                                doc: Wait before the first restart in place, in milliseconds, 0 to 600000; doubled for each
                                  one that follows.
                              - name: maxBackOffMs
                                type: long
                                doc: The wait never grows beyond this, in milliseconds, backOffMs to 3600000.
                              - name: maxRelocations
                                type: int
                                doc: Relocations within the relocation window, 0 to 100.
                              - name: relocationWindowMs
                                type: long
                                doc: Relocations longer ago are forgotten, in milliseconds, windowMs to 2592000000.
                              - name: onShutdown
                                type:
                                  type: enum
                                  name: RestartPolicyOnShutdown
                                  doc: 'What follows an orderly shutdown from inside. START: the guest starts again. STAY:
                                    it counts as stopped.'
                                  symbols:
                                    - START
                                    - STAY
                                doc: What follows an orderly shutdown from inside.
                                default: START
                              - name: retryErrorMs
                                type: long
                                doc: 'Wait before an error that came from crashes is tried again, in milliseconds, at most
                                  900000; doubled for each retry that follows. 0: never.'
                                default: 60000
                          doc: What follows a crash.
                        - name: replication
                          type:
                            type: record
                            name: ReplicationPolicy
                            doc: How often a guest's volume is copied to the other nodes.
                            fields:
                              - name: intervalMs
                                type: long
                                doc: 'From one snapshot to the next, in milliseconds, 1000 to 86400000: roughly the data that
                                  a lost node costs. A slow transfer does not stretch it. After a stall, the node takes one
                                  snapshot at once and counts the skipped ones as missed. Each guest''s schedule is shifted
                                  by up to a tenth of it, five seconds at most, so that guests are not paused together.'
                              - name: maxPauseMs
                                type: long
                                doc: A snapshot for which the guest would have to be paused longer is dropped, in milliseconds,
                                  10 to 2000. That counts as a failure, and doctor reports three in a row. After a pause or
                                  a hook, the next snapshot waits for a quarter of that time, ten seconds at most.
                              - name: keep
                                type: int
                                doc: Snapshots kept at the node that runs the guest, 1 to 100.
                              - name: keepTargets
                                type: int
                                doc: Complete snapshots kept at each target, 1 to 100.
                              - name: keepDivergentMs
                                type:
                                  - 'null'
                                  - long
                                doc: 'A divergent branch is deleted after so much log time, in milliseconds, 3600000 or more,
                                  but only while its guest runs. That time does not pass while the cluster is down, and it
                                  starts again after a restart of all nodes. Null: never.'
                                default: null
                              - name: hook
                                type:
                                  - 'null'
                                  - type: record
                                    name: FreezeHook
                                    doc: Commands around each snapshot that bring the guest's data into a state from which
                                      its application goes on without recovery. They run on the guest's node, beside the guest.
                                    fields:
                                      - name: freeze
                                        type:
                                          type: array
                                          items: string
                                        doc: Program and arguments, run to its end before the guest is paused. Failed probes
                                          do not count from here to the end of thaw, for 5 minutes at most. After an agent's
                                          freeze or thaw has failed, they do not count for up to a minute.
                                      - name: thaw
                                        type:
                                          type: array
                                          items: string
                                        doc: Program and arguments, run once the guest runs again, also if freezing failed;
                                          empty for none. If it fails, it is not repeated before the next snapshot.
                                      - name: timeoutMs
                                        type: long
                                        doc: A command that takes longer is killed and has failed, in milliseconds, 100 to
                                          60000.
                                      - name: onFailure
                                        type:
                                          type: enum
                                          name: FreezeHookOnFailure
                                          doc: 'What becomes of a snapshot whose freeze command failed or took too long. TAKE:
                                            it is taken all the same, as after a crash. DROP: there is none this time.'
                                          symbols:
                                            - TAKE
                                            - DROP
                                        doc: What becomes of the snapshot if freezing failed.
                                doc: 'Makes snapshots application-consistent. Null: they are as after a crash.'
                                default: null
                              - name: targets
                                type:
                                  type: array
                                  items: string
                                doc: 'Names of the nodes that hold the volume, at least two: the guest runs on one of them
                                  and the others get replicas. Empty means all nodes.'
                                default: []
                              - name: hookTimeoutMs
                                type:
                                  - 'null'
                                  - long
                                doc: 'Without a hook: how long a machine''s agent may take to freeze it, in milliseconds,
                                  100 to 60000. Null: 10000.'
                                default: null
                              - name: mode
                                type:
                                  type: enum
                                  name: ReplicationPolicyMode
                                  doc: 'How a volume is replicated. SNAPSHOTS: at each interval. SYNCHRONOUS: besides, a second
                                    node has each write before the machine sees it done.'
                                  symbols:
                                    - SNAPSHOTS
                                    - SYNCHRONOUS
                                doc: Synchronous is for machines only. It makes zero the default of maxDataLoss.
                                default: SNAPSHOTS
                          doc: How often its volume is copied to the other nodes.
                        - name: maxDataLossMs
                          type:
                            - 'null'
                            - long
                          doc: 'A recovery that would lose more than this, in milliseconds, waits for a person. Null: recover
                            whatever is lost, and state the loss.'
                          default: null
                        - name: requestedState
                          type:
                            type: enum
                            name: RequestedState
                            doc: 'What a guest''s owner wants; what is true is decided by the log. STARTED: it is to run on
                              exactly one node. STOPPED: it is to run nowhere, and its replicas stay; an error stays one until
                              it is cleared. DISABLED: as stopped, and an error is cleared. IGNORED: nothing is decided about
                              it; it is neither started, stopped, moved nor recovered.'
                            symbols:
                              - STARTED
                              - STOPPED
                              - DISABLED
                              - IGNORED
                          doc: What its owner wants.
                        - name: nodes
                          type:
                            type: record
                            name: NodeRules
                            doc: Where a guest may run.
                            fields:
                              - name: allowed
                                type:
                                  type: array
                                  items: string
                                doc: Names of the nodes it may run on; empty means all.
                              - name: preferred
                                type:
                                  type: array
                                  items: string
                                doc: Names of the nodes tried first, in this order; empty means no preference. Each must be
                                  allowed.
                              - name: failback
                                type: boolean
                                doc: 'True: a running guest returns to the first preferred node that can take it, once it
                                  has run for a minute and that node has a replica of this run. That is a short outage each
                                  time. It does not return to a node where it failed. False: it stays where it is after a
                                  failover.'
                                default: false
                              - name: leaveUnfitPool
                                type: boolean
                                doc: 'True if a running guest is to move off a node whose pool is full or faulted, if another
                                  node can take it; a short outage each time. Default: true.'
                                default: true
                          doc: Where it may run.
                        - name: stopGraceMs
                          type: long
                          doc: In an orderly stop, the time from SIGTERM to SIGKILL, in milliseconds, 0 to 600000. A machine's
                            power button is pressed every five seconds instead, and a machine that names none gets 120000.
                        - name: drill
                          type:
                            type: enum
                            name: DrillPolicy
                            doc: 'What may be rehearsed with a guest, by its owner''s word. FORBIDDEN: nothing. SWITCHOVER:
                              an orderly move to another node and back, without loss. PULL: also the loss of the node it runs
                              on, with the outage and the data loss of a real one.'
                            symbols:
                              - FORBIDDEN
                              - SWITCHOVER
                              - PULL
                          doc: 'What may be rehearsed with it. Default: an orderly move to another node and back.'
                          default: SWITCHOVER
                        - name: network
                          type:
                            - 'null'
                            - type: record
                              name: GuestNetwork
                              doc: Where the machine that runs a guest has the guest's address while it runs.
                              fields:
                                - name: interfaceName
                                  type: string
                                  doc: Network interface to which the node adds the address while the guest runs, 1 to 15
                                    characters. Every node that may run it needs one of that name.
                                - name: prefix
                                  type: int
                                  doc: With an interface it needs the length of its network, 1 to 32, as in 10.77.0.50/24.
                          doc: 'Where the machine that runs it adds its address while it runs. Null: nowhere; the address
                            is there, or of the loopback.'
                          default: null
                        - name: runAs
                          type:
                            - 'null'
                            - type: record
                              name: RunAs
                              doc: The account that a guest's processes run as, by name or number.
                              fields:
                                - name: user
                                  type: string
                                  doc: Account that its processes run as, by name or number, 1 to 32 characters. The node
                                    must run as root and know it. Without one, a program runs as the node does, and a node
                                    that is root runs QEMU as user and group 60999, which need no account.
                                - name: group
                                  type:
                                    - 'null'
                                    - string
                                  doc: 'Group. Null: the user''s own, and all that the user is a member of.'
                                  default: null
                          doc: 'The account that its processes run as. Null: that of the node, usually root.'
                          default: null
                        - name: limits
                          type:
                            - 'null'
                            - type: record
                              name: ResourceLimits
                              doc: What all processes of a guest together may take of the machine that runs it.
                              fields:
                                - name: memoryBytes
                                  type:
                                    - 'null'
                                    - long
                                  doc: 'Memory in bytes for all its processes together, 16 MiB to 64 TiB. It needs cgroup
                                    v2, which the package''s unit has; elsewhere the guest runs without limits, and its log
                                    says so. Null: no limit.'
                                  default: null
                                - name: milliCpus
                                  type:
                                    - 'null'
                                    - int
                                  doc: 'Processors for all its processes together, 0.01 to 4096; the log holds thousandths.
                                    It needs cgroup v2 too. Null: no limit.'
                                  default: null
                          doc: 'What its processes may take of the machine. Null: whatever there is.'
                          default: null
                        - name: machine
                          type:
                            - 'null'
                            - type: record
                              name: MachineSpec
                              doc: 'A virtual machine: what its owner sees of it, whichever node runs it.'
                              fields:
                                - name: memoryBytes
                                  type: long
                                  doc: Memory in bytes, 64 MiB to 16 TiB. QEMU takes about 130 MiB more.
                                - name: cpus
                                  type: int
                                  doc: Processors, 1 to 288.
                                - name: cpu
                                  type: string
                                  doc: Model of the processor that all its nodes have, such as Westmere; host is that of the
                                    node. An emulated machine that names none gets max.
                                - name: type
                                  type:
                                    - 'null'
                                    - string
                                  doc: 'Versioned type of the machine, for example pc-q35-7.2. A new guest that names none
                                    is given the newest that all its nodes know. Null: the newest that the node which starts
                                    it knows.'
                                  default: null
                                - name: firmware
                                  type:
                                    type: enum
                                    name: MachineSpecFirmware
                                    doc: 'What boots a virtual machine. BIOS: SeaBIOS. UEFI: OVMF, whose variables are kept
                                      in the data folder.'
                                    symbols:
                                      - BIOS
                                      - UEFI
                                  doc: What boots it. UEFI needs the package ovmf.
                                - name: disks
                                  type:
                                    type: array
                                    items:
                                      type: record
                                      name: MachineDisk
                                      doc: A disk of a virtual machine, or a disc in its drive.
                                      fields:
                                        - name: file
                                          type: string
                                          doc: 'Raw image, by its path in the guest''s data folder. A machine has 1 to 32,
                                            in boot order. A cdrom may be `none`, or have an absolute path: on a node that
                                            lacks it the drive is empty, and the start fails only if nothing else boots.'
                                        - name: bus
                                          type:
                                            type: enum
                                            name: MachineDiskBus
                                            doc: 'How a virtual machine sees a disk. VIRTIO: fastest. SCSI: over virtio-scsi.
                                              SATA: what Windows knows without further drivers.'
                                            symbols:
                                              - VIRTIO
                                              - SCSI
                                              - SATA
                                          doc: How the machine sees it. A cdrom that names none gets sata.
                                        - name: kind
                                          type:
                                            type: enum
                                            name: MachineDiskKind
                                            doc: 'Whether a disk of a virtual machine is written to. DISK: it is. CDROM: an
                                              ISO image, read only.'
                                            symbols:
                                              - DISK
                                              - CDROM
                                          doc: Whether it is written to.
                                        - name: sizeBytes
                                          type:
                                            - 'null'
                                            - long
                                          doc: 'Size in bytes, 1 MiB to 64 TiB. A sparse disk is made if the file is missing.
                                            A larger size grows the disk while the machine runs, or else at its next start;
                                            on directories, the next snapshot then reads the whole disk. A smaller one is
                                            refused. Null: the file has to be there.'
                                          default: null
                                        - name: serial
                                          type:
                                            - 'null'
                                            - string
                                          doc: 'Serial number, 1 to 20 ASCII characters. Null: QEMU''s own, or none on virtio.'
                                          default: null
                                        - name: wwn
                                          type:
                                            - 'null'
                                            - string
                                          doc: 'World wide name on scsi or sata, such as 0x5000c500a1b2c3d4. Null: none.'
                                          default: null
                                  doc: 1 to 32 disks, in the order in which they are tried at boot.
                                - name: network
                                  type:
                                    type: array
                                    items:
                                      type: record
                                      name: MachineNetwork
                                      doc: 'A network card of a virtual machine: on a bridge, or behind forwarded ports.'
                                      fields:
                                        - name: bridge
                                          type:
                                            - 'null'
                                            - string
                                          doc: 'Bridge of that name on every node that may run it. The machine configures
                                            its own address. It has at most 8 cards. Null: ports are forwarded.'
                                          default: null
                                        - name: forward
                                          type:
                                            type: map
                                            values: int
                                          doc: 'Ports at the guest''s address that lead to ports inside, as {8080: 80}, at
                                            most 64. This needs no bridge or rights. The machine has 10.0.2.15/24 and reaches
                                            nothing outside. Empty: it is on a bridge.'
                                        - name: mac
                                          type:
                                            - 'null'
                                            - string
                                          doc: 'Hardware address, the same on every node. Null: one that follows from the
                                            guest''s name.'
                                          default: null
                                        - name: model
                                          type:
                                            type: enum
                                            name: MachineNetworkModel
                                            doc: 'How a virtual machine sees a network card. VIRTIO: fastest. E1000E: what
                                              Windows knows without further drivers. E1000: the same, of older systems.'
                                            symbols:
                                              - VIRTIO
                                              - E1000E
                                              - E1000
                                          doc: How the machine sees it.
                                        - name: vlan
                                          type:
                                            - 'null'
                                            - int
                                          doc: 'VLAN on its bridge, 1 to 4094. The machine sees untagged frames of that VLAN
                                            alone. The bridge must filter VLANs. Null: the bridge''s default.'
                                          default: null
                                  doc: At most 8 network cards.
                                - name: agent
                                  type: boolean
                                  doc: Whether qemu-guest-agent runs in it.
                                - name: clock
                                  type:
                                    type: enum
                                    name: MachineSpecHardwareClock
                                    doc: 'What a virtual machine''s hardware clock shows. UTC: universal time. LOCALTIME:
                                      the node''s local time, as Windows wants it.'
                                    symbols:
                                      - UTC
                                      - LOCALTIME
                                  doc: What its hardware clock shows.
                                - name: accelerator
                                  type:
                                    type: enum
                                    name: MachineSpecAccelerator
                                    doc: 'Who executes a virtual machine''s instructions. KVM: the processor. EMULATED: QEMU,
                                      some ten times slower.'
                                    symbols:
                                      - KVM
                                      - EMULATED
                                  doc: Who executes its instructions.
                                - name: freeze
                                  type: boolean
                                  doc: Whether its agent, if it has one, freezes its file systems for a snapshot. If that
                                    exceeds replication.hookTimeout, the snapshot is taken without it. A failed thaw is repeated
                                    as soon as the agent answers. Without the freeze, the agent still serves probes and moves.
                                  default: true
                                - name: os
                                  type:
                                    type: enum
                                    name: MachineSpecOs
                                    doc: 'The system in a virtual machine. OTHER: any system. LINUX: the same hardware as
                                      other. WINDOWS: Hyper-V enlightenments, and a clock that catches up.'
                                    symbols:
                                      - OTHER
                                      - LINUX
                                      - WINDOWS
                                  doc: The system in it. For Windows, clock is localtime and freeze is false unless the file
                                    says otherwise.
                                  default: OTHER
                                - name: tpm
                                  type: boolean
                                  doc: Whether it has a TPM 2.0. That needs the package swtpm. Its state is in the folder
                                    tpm of the volume.
                                  default: false
                                - name: secureBoot
                                  type: boolean
                                  doc: Whether its firmware boots only what Microsoft's keys or the distribution's have signed.
                                    That needs uefi and a q35 type.
                                  default: false
                                - name: uuid
                                  type:
                                    - 'null'
                                    - string
                                  doc: 'Its SMBIOS uuid, such as 3f2a9c1e-7b4d-4e0a-9c55-0d1e2f3a4b5c. With one it also has
                                    a generation id. A new guest that names none is given one. Null: it has neither.'
                                  default: null
                                - name: serial
                                  type:
                                    - 'null'
                                    - string
                                  doc: 'Its SMBIOS serial number, 1 to 64 ASCII characters. Null: none.'
                                  default: null
                          doc: 'The virtual machine that it is. Null: it is a command.'
                          default: null
                        - name: backup
                          type:
                            - 'null'
                            - type: record
                              name: BackupPolicy
                              doc: Where and how often a guest is backed up.
                              fields:
                                - name: to
                                  type: string
                                  doc: Name of the target. Its address and password are in a file on each node.
                                - name: everyMs
                                  type: long
                                  doc: Log time from one backup to the next, in milliseconds, 10000 to 31622400000.
                                - name: keep
                                  type:
                                    type: record
                                    name: BackupKeep
                                    doc: For how long thinning at the target keeps one backup of each day, week and month.
                                    fields:
                                      - name: dailyMs
                                        type: long
                                        doc: How far back each day keeps a backup, in milliseconds.
                                      - name: weeklyMs
                                        type: long
                                        doc: How far back each week keeps a backup, in milliseconds.
                                      - name: monthlyMs
                                        type: long
                                        doc: How far back each month keeps a backup, in milliseconds.
                                  doc: What thinning at the target keeps.
                                - name: proveMs
                                  type:
                                    - 'null'
                                    - long
                                  doc: 'Log time from one test restore to the next, in milliseconds. Null: never.'
                                  default: null
                                - name: at
                                  type:
                                    - 'null'
                                    - string
                                  doc: 'Time of day of a backup, as 02:30. The interval must then be whole days, or whole
                                    minutes that divide a day. Null: any time.'
                                  default: null
                                - name: zone
                                  type:
                                    - 'null'
                                    - string
                                  doc: 'Time zone of that time, as Europe/Berlin. Null: UTC, but a file with a time of day
                                    gets the zone of the machine that reads it.'
                                  default: null
                          doc: 'Where and how often it is backed up. Null: never.'
                          default: null
                        - name: storedAs
                          type:
                            - 'null'
                            - string
                          doc: 'Name under which its volumes and backups are kept, and from which its MAC addresses follow;
                            the cluster sets it. Null: the guest''s name, or, in a change, as it is.'
                          default: null
                    doc: The whole specification; it replaces the one before.
                  - name: earlier
                    type:
                      - 'null'
                      - type: record
                        name: EarlierData
                        doc: What a removed guest left on the nodes, as the log knew it when it forgot the guest.
                        fields:
                          - name: node
                            type: string
                            doc: 'Name of the last node on which it ran: its live volume is the newest copy.'
                          - name: incarnation
                            type:
                              type: record
                              name: Incarnation
                              doc: One life of a node, totally ordered by boot, then by k. Once a newer one is on the log,
                                an older one is dead for ever.
                              fields:
                                - name: boot
                                  type: long
                                  doc: 'Boot counter of the machine: one more with every boot, 1 or more.'
                                - name: k
                                  type: long
                                  doc: Life of the node's services within that boot, 1 or more.
                            doc: The life of that node in which it ran.
                          - name: epoch
                            type: long
                            doc: The epoch under which it ran.
                          - name: lastSentAtNs
                            type:
                              - 'null'
                              - long
                            doc: 'Reading of the node''s clock at the last beat of that incarnation, in nanoseconds since
                              its boot. Null: it is not known.'
                            default: null
                          - name: liveCopies
                            type:
                              type: array
                              items: string
                            doc: Names of the nodes that hold a live volume of it.
                          - name: copies
                            type:
                              type: map
                              values:
                                type: record
                                name: Snapshot
                                doc: One state of a guest's volume, the same on every node that holds it.
                                fields:
                                  - name: id
                                    type: string
                                    doc: 'Derived from the content, the epoch and the sequence: equal ids mean equal content.'
                                  - name: epoch
                                    type: long
                                    doc: The epoch under which the guest ran when it was taken.
                                  - name: sequence
                                    type: long
                                    doc: 'Number of the snapshot within the epoch: 1, 2, 3 … A higher epoch is newer whatever
                                      the sequence.'
                                  - name: takenAtNs
                                    type: long
                                    doc: Reading of the owner's witness clock when it was taken, in nanoseconds since the
                                      owner's boot.
                                  - name: owner
                                    type: string
                                    doc: Name of the node that took it.
                                  - name: ownerIncarnation
                                    type: Incarnation
                                    doc: 'The life of the owner that took it: clocks of two boots cannot be compared.'
                            doc: For each node, by name, the newest complete snapshot it reported.
                          - name: promotedFrom
                            type:
                              - 'null'
                              - string
                            doc: 'Id of the snapshot that was promoted last. Null: none ever was.'
                            default: null
                    doc: 'What a removed guest of that name left on the nodes, for the new one to go on with. Null: a new
                      guest begins with an empty volume; a guest that is there goes on with its own in either case.'
                    default: null
            doc: 'What is said: one of the records this topic carries.'
    operator.commands-value:
      schemaFormat: application/vnd.apache.avro;version=1.9.0
      x-subject: operator.commands-value
      x-version: 5
      x-derived-id: 1443046010
      schema:
        type: record
        name: OperatorCommandsValue
        namespace: dev.holdfast
        doc: 'What people ask of the cluster, with who, why and when; each is answered on cluster.events. Written by: operators.
          Key: the guest or node it is about, or "cluster".'
        fields:
          - name: summary
            type: string
            doc: The record in one line, for people. Derived from the body; nothing reads it back.
          - name: body
            type:
              - type: record
                name: OperatorCommand
                doc: What a person, or a script in a person's name, asks of the cluster. Answered on cluster.events by a CommandAnswered
                  with the same id.
                fields:
                  - name: id
                    type: string
                    doc: UUID chosen by the writer. A second record with the same id is ignored.
                  - name: who
                    type: string
                    doc: The person who asks, or in whose name it is asked.
                  - name: why
                    type: string
                    doc: Why, in that person's words; may be empty.
                  - name: at
                    type:
                      type: long
                      logicalType: timestamp-millis
                    doc: The writer's wall clock, for people; nothing is decided by it.
                  - name: request
                    type:
                      - type: record
                        name: DeclareGuest
                        doc: Declares or changes a guest. The specification itself is on guest.specs, with the same command
                          id.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest; equal to the record's key.
                      - type: record
                        name: RemoveGuest
                        doc: Stops a guest and forgets it. Its volumes stay on the nodes.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest; equal to the record's key.
                          - name: leaveRunning
                            type: boolean
                            doc: 'True to leave it running where it runs: nothing is decided about it any more, and it is
                              forgotten once it has ended by itself. Default: false, it is stopped.'
                            default: false
                      - type: record
                        name: RequestStart
                        doc: Wants a guest running.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest; equal to the record's key.
                      - type: record
                        name: RequestStop
                        doc: Wants a guest stopped.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest; equal to the record's key.
                      - type: record
                        name: RequestDisable
                        doc: 'Wants a guest stopped, and gives up whatever it is in: an error, a move, a wait.'
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest; equal to the record's key.
                      - type: record
                        name: RequestIgnore
                        doc: 'Wants nothing to be decided about a guest, until another state is requested: it is neither started,
                          stopped, moved nor recovered.'
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest; equal to the record's key.
                      - type: record
                        name: Switchover
                        doc: Moves a running guest to another node in an orderly way, without loss.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest; equal to the record's key.
                          - name: to
                            type:
                              - 'null'
                              - string
                            doc: 'Name of the node to move it to. Null: placement chooses.'
                            default: null
                          - name: cold
                            type: boolean
                            doc: Whether a machine shuts down and boots instead of migrating live.
                            default: false
                          - name: bytesPerSecond
                            type: long
                            doc: Limit for a machine's memory; 0 for that of its node.
                            default: 0
                      - type: record
                        name: ClearGuest
                        doc: Ends the error state of a guest, after a person has looked at it.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest; equal to the record's key.
                      - type: record
                        name: AcceptLoss
                        doc: 'Accepts the loss that the guest''s GuestWaiting states: the freshest replica may be promoted.'
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest; equal to the record's key.
                      - type: record
                        name: RequestReplication
                        doc: Has the running guest copied now, whatever its interval and whether or not its replication is
                          paused.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest; equal to the record's key.
                      - type: record
                        name: PauseReplication
                        doc: Has the running guest copied no more, also on whichever node it runs next, until ResumeReplication.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest; equal to the record's key.
                      - type: record
                        name: ResumeReplication
                        doc: Has the guest copied again, as its specification says.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest; equal to the record's key.
                      - type: record
                        name: DropDivergent
                        doc: Deletes a divergent branch of the guest for good.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest; equal to the record's key.
                          - name: node
                            type: string
                            doc: Name of the node that keeps it.
                          - name: aside
                            type: string
                            doc: Its name there.
                      - type: record
                        name: DrainNode
                        doc: Moves every guest off a node, which takes no new ones until its next incarnation.
                        fields:
                          - name: node
                            type: string
                            doc: Name of the node; equal to the record's key.
                      - type: record
                        name: BeginMaintenance
                        doc: Moves every guest off a node, which takes no new ones until EndMaintenance, also after it was
                          started again.
                        fields:
                          - name: node
                            type: string
                            doc: Name of the node; equal to the record's key.
                      - type: record
                        name: EndMaintenance
                        doc: Lets a node that is in maintenance take guests again.
                        fields:
                          - name: node
                            type: string
                            doc: Name of the node; equal to the record's key.
                      - type: record
                        name: ShutdownNode
                        doc: A node is about to be stopped in an orderly way. Whoever asks stops it once nothing holds it
                          any more.
                        fields:
                          - name: node
                            type: string
                            doc: Name of the node; equal to the record's key.
                          - name: policy
                            type:
                              type: enum
                              name: ShutdownPolicy
                              doc: 'What becomes of the guests of a node that is shut down in an orderly way. FAILOVER: they
                                move; one that no node can take is stopped, and recovered elsewhere once the node has stopped.
                                FREEZE: they are stopped and stay where they are, until the node is back. MIGRATE: they move;
                                one that no node can take runs on, and the node waits for it. CONDITIONAL: FREEZE if the node
                                comes back at once, FAILOVER if it is switched off.'
                              symbols:
                                - FAILOVER
                                - FREEZE
                                - MIGRATE
                                - CONDITIONAL
                            doc: What becomes of its guests.
                          - name: reboot
                            type: boolean
                            doc: True if it comes back at once. Matters for the policy CONDITIONAL alone.
                      - type: record
                        name: ConfirmOff
                        doc: 'A person has made sure that a node is powered off: its guests cannot be running. A false confirmation
                          can make a guest run twice.'
                        fields:
                          - name: node
                            type: string
                            doc: Name of the node; equal to the record's key.
                      - type: record
                        name: ReplaceNode
                        doc: The machine of a fenced node is gone for good, with all that was on its disk; another machine
                          takes its place under the same name.
                        fields:
                          - name: node
                            type: string
                            doc: Name of the node; equal to the record's key.
                          - name: machine
                            type: string
                            doc: Id of the new machine, a UUID; no machine with it has ever run as a node.
                      - type: record
                        name: DrillGuest
                        doc: 'Asks whether an orderly move of a guest, there and back, may be rehearsed now. It changes nothing:
                          whoever asks does it then, and the log knows why.'
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest; equal to the record's key.
                          - name: maxLossMs
                            type:
                              - 'null'
                              - long
                            doc: 'Refused if the guest''s newest copy on another node is older than this, in milliseconds.
                              Null: twice its replication interval, at least 10 s.'
                            default: null
                      - type: record
                        name: DrillNode
                        doc: 'Asks whether the loss of a node may be rehearsed now. It changes nothing: whoever asks takes
                          the node''s power then, and the log knows why.'
                        fields:
                          - name: node
                            type: string
                            doc: Name of the node; equal to the record's key.
                          - name: maxLossMs
                            type:
                              - 'null'
                              - long
                            doc: 'Refused if the newest copy on another node of any guest there is older than this, in milliseconds.
                              Null: twice the guest''s replication interval, at least 10 s.'
                            default: null
                      - type: record
                        name: ClaimTrouble
                        doc: The person who asks works on that subject.
                        fields:
                          - name: subject
                            type:
                              type: record
                              name: Subject
                              doc: 'What a person can work on: the cluster, a node or a guest.'
                              fields:
                                - name: kind
                                  type:
                                    type: enum
                                    name: SubjectKind
                                    doc: 'What a subject is. CLUSTER: the cluster as a whole. NODE: a node. GUEST: a guest.'
                                    symbols:
                                      - CLUSTER
                                      - NODE
                                      - GUEST
                                  doc: What it is.
                                - name: name
                                  type: string
                                  doc: Name of the node or guest; "cluster" for the cluster.
                            doc: What is claimed; its name is the record's key.
                          - name: takeOver
                            type: boolean
                            doc: True to replace another person's claim.
                      - type: record
                        name: ReleaseTrouble
                        doc: The person who asks no longer works on that subject.
                        fields:
                          - name: subject
                            type: Subject
                            doc: What was claimed; its name is the record's key.
                      - type: record
                        name: EnableAlerts
                        doc: Turns alerts on, or changes their settling time.
                        fields:
                          - name: settleMs
                            type:
                              - 'null'
                              - long
                            doc: 'Log time for which a trouble must be gone before it is over, in milliseconds, from 1 s to
                              24 h. Null: 10 minutes.'
                            default: null
                      - type: record
                        name: DisableAlerts
                        doc: Turns alerts off. Open troubles and unsent messages are forgotten.
                        fields: []
                      - type: record
                        name: SilenceAlerts
                        doc: Holds new alert messages back for a time. What is still wrong afterwards is sent then.
                        fields:
                          - name: durationMs
                            type: long
                            doc: Log time in milliseconds, at most 7 days; 0 ends the silence.
                      - type: record
                        name: TestAlert
                        doc: Has one node try once to send a test message. The result is an AlertAnswered with the command's
                          id.
                        fields:
                          - name: node
                            type:
                              - 'null'
                              - string
                            doc: 'The node that is to send it. Null: any live node.'
                            default: null
                      - type: record
                        name: RequestBackup
                        doc: Has the guest replicated and then backed up now. Ends with a BackupFiled, BackupFailureFiled
                          or BackupRequestGivenUp that names the command.
                        fields:
                          - name: guest
                            type: string
                            doc: The guest.
                      - type: record
                        name: RequestProof
                        doc: Has a backup of the guest proven now. Ends with a ProofFiled or BackupRequestGivenUp that names
                          the command.
                        fields:
                          - name: guest
                            type: string
                            doc: The guest.
                          - name: backup
                            type:
                              - 'null'
                              - string
                            doc: 'Id of the backup, or at least its first 4 digits. Null: the newest.'
                            default: null
                      - type: record
                        name: TestFencing
                        doc: Moves the guests off the node, cuts its power by one level, sees it fall silent and switches
                          it on again.
                        fields:
                          - name: node
                            type: string
                            doc: Name of the node.
                          - name: level
                            type:
                              - 'null'
                              - string
                            doc: 'Name of the level. Null: its first.'
                            default: null
                      - type: record
                        name: CutPower
                        doc: Has another node cut the power of this one. It stays off until RestorePower.
                        fields:
                          - name: node
                            type: string
                            doc: Name of the node.
                          - name: withGuests
                            type: boolean
                            doc: True to cut it although guests may run there.
                      - type: record
                        name: RestorePower
                        doc: Has another node switch this one on.
                        fields:
                          - name: node
                            type: string
                            doc: Name of the node.
                      - type: record
                        name: CheckFencing
                        doc: Has every live node read the levels of this node now. It switches nothing.
                        fields:
                          - name: node
                            type: string
                            doc: Name of the node.
                      - type: record
                        name: TestWatchdog
                        doc: Moves the guests of the node away, then has it stop feeding its watchdog device. The device must
                          reset it in time.
                        fields:
                          - name: node
                            type: string
                            doc: Name of the node.
                      - type: record
                        name: BeginGuestMaintenance
                        doc: 'A person works on the guest: its probe only reports. The loss of its node is still failed over.'
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest.
                          - name: durationMs
                            type: long
                            doc: Log time after which it ends by itself, in milliseconds, 1000 to 604800000.
                      - type: record
                        name: EndGuestMaintenance
                        doc: The guest's probe counts again.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest.
                      - type: record
                        name: RenameGuest
                        doc: Gives a guest another name. Its data, MAC addresses, history and backups stay its own.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest; equal to the record's key.
                          - name: to
                            type: string
                            doc: The new name.
                          - name: restart
                            type: boolean
                            doc: 'True to stop it for that, and start it again. False: refused if it may run.'
                      - type: record
                        name: DeleteGuestData
                        doc: Removes a guest, if it is there, and has every node delete its volumes, replicas and branches.
                          Backups stay.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest; equal to the record's key.
                      - type: record
                        name: ReplaceVolume
                        doc: Has a backup that is staged on a node take the place of a stopped guest's volume at its next
                          start.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest; equal to the record's key.
                          - name: node
                            type: string
                            doc: Name of the node that has the guest's newest volume and the staged data.
                          - name: backup
                            type: string
                            doc: Id of the backup.
                          - name: label
                            type: string
                            doc: Names the staged data. The node takes no data that has another label, or none.
                      - type: record
                        name: TakeSnapshot
                        doc: Take a snapshot of a guest, and keep it under a name.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest.
                          - name: name
                            type: string
                            doc: Name of the snapshot.
                          - name: beforeUpdate
                            type: boolean
                            doc: Whether a rollback to it is offered if the guest does not answer after its maintenance.
                      - type: record
                        name: DeleteSnapshot
                        doc: Let a named snapshot expire as any other.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest.
                          - name: name
                            type: string
                            doc: Name of the snapshot.
                      - type: record
                        name: RollBack
                        doc: Start a guest from a named snapshot. Its present volume becomes a branch.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest.
                          - name: name
                            type:
                              - 'null'
                              - string
                            doc: 'Name of the snapshot. Null: cancel a rollback that has not happened yet.'
                            default: null
                      - type: record
                        name: RequestAction
                        doc: Do something to a running guest. It is answered when its node has reported.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest.
                          - name: action
                            type:
                              type: enum
                              name: GuestAction
                              doc: 'What a node does to a running guest. RESET: reset it. POWER_BUTTON: press its power button.
                                DRIVES: insert the discs and add the disks of the specification. The others admit one viewer.
                                SCREEN: to its screen. SERIAL: to its serial line. LOG: to its log. USAGE: to its recent load.'
                              symbols:
                                - RESET
                                - POWER_BUTTON
                                - DRIVES
                                - SCREEN
                                - SERIAL
                                - LOG
                                - USAGE
                            doc: What is to be done.
                          - name: viewer
                            type:
                              - 'null'
                              - string
                            doc: 'SHA-256 of the viewer''s public key, in hexadecimal. Null: the action has no viewer.'
                            default: null
                      - type: record
                        name: CancelMove
                        doc: Gives up the live migration of a machine, unless it has switched over.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest.
                    doc: What is asked.
                  - name: seen
                    type:
                      - 'null'
                      - type: record
                        name: Seen
                        doc: What the person saw when asking. The command is refused if that has changed in a way that matters
                          to it.
                        fields:
                          - name: clusterId
                            type: string
                            doc: Id of the cluster that was shown.
                          - name: node
                            type:
                              - 'null'
                              - type: record
                                name: SeenNode
                                doc: The newest heartbeat of a node that a person saw.
                                fields:
                                  - name: incarnation
                                    type:
                                      type: record
                                      name: Incarnation
                                      doc: One life of a node, totally ordered by boot, then by k. Once a newer one is on
                                        the log, an older one is dead for ever.
                                      fields:
                                        - name: boot
                                          type: long
                                          doc: 'Boot counter of the machine: one more with every boot, 1 or more.'
                                        - name: k
                                          type: long
                                          doc: Life of the node's services within that boot, 1 or more.
                                    doc: The incarnation that sent it.
                                  - name: sentAtNs
                                    type: long
                                    doc: The node's witness clock in that heartbeat, in nanoseconds.
                            doc: 'The node that the request is about. Null: it is about none, or the node had never sent a
                              heartbeat.'
                            default: null
                          - name: guest
                            type:
                              - 'null'
                              - type: record
                                name: SeenGuest
                                doc: A guest as a person saw it.
                                fields:
                                  - name: epoch
                                    type: long
                                    doc: Epoch of its newest start; 0 if it was never started.
                                  - name: node
                                    type:
                                      - 'null'
                                      - string
                                    doc: 'Where it ran, or ran last. Null: nowhere yet.'
                                    default: null
                                  - name: snapshot
                                    type:
                                      - 'null'
                                      - string
                                    doc: 'Id of the snapshot that a failover would promote. Null: there was none, or the request
                                      is no AcceptLoss.'
                                    default: null
                                  - name: lossNs
                                    type:
                                      - 'null'
                                      - long
                                    doc: 'What promoting that snapshot would lose, in nanoseconds. Null: unknown, or there
                                      is no snapshot.'
                                    default: null
                            doc: 'The guest that the request is about. Null: it is about none, or there was no such guest.'
                            default: null
                    doc: 'What the person saw when asking. Null: the command is judged by the present state alone.'
                    default: null
            doc: 'What is said: one of the records this topic carries.'
    guest.commands-value:
      schemaFormat: application/vnd.apache.avro;version=1.9.0
      x-subject: guest.commands-value
      x-version: 5
      x-derived-id: 1335738263
      schema:
        type: record
        name: GuestCommandsValue
        namespace: dev.holdfast
        doc: 'Orders to start and stop guests, each to one incarnation of one node. Written by: the quorum service. Key: the
          guest.'
        fields:
          - name: summary
            type: string
            doc: The record in one line, for people. Derived from the body; nothing reads it back.
          - name: body
            type:
              - type: record
                name: StartGuest
                doc: Recovery on that node is to start the guest, under that epoch and in that incarnation, and in no other.
                fields:
                  - name: guest
                    type: string
                    doc: Name of the guest; equal to the record's key.
                  - name: epoch
                    type: long
                    doc: Number of this attempt, greater than any before in the cluster. The node files it and never starts
                      the guest under it, or a lower one, again.
                  - name: node
                    type: string
                    doc: Name of the node that is to start it.
                  - name: incarnation
                    type:
                      type: record
                      name: Incarnation
                      doc: One life of a node, totally ordered by boot, then by k. Once a newer one is on the log, an older
                        one is dead for ever.
                      fields:
                        - name: boot
                          type: long
                          doc: 'Boot counter of the machine: one more with every boot, 1 or more.'
                        - name: k
                          type: long
                          doc: Life of the node's services within that boot, 1 or more.
                    doc: The life of that node for which the order holds; any other refuses it.
                  - name: newVolume
                    type: boolean
                    doc: 'True only for a guest that has never started: an empty volume is made. False: its live volume must
                      be there.'
                  - name: spec
                    type:
                      type: record
                      name: GuestSpec
                      doc: 'A guest as its owner describes it: one process tree with one replicated volume, running on at
                        most one node. Command, environment values and probe may contain placeholders such as ${volume}.'
                      fields:
                        - name: name
                          type: string
                          doc: 'Name of the guest, unique in the cluster: 1 to 40 characters a-z, 0-9 or ''-''.'
                        - name: command
                          type:
                            type: array
                            items: string
                          doc: 'Program and arguments, not a shell line: 1 to 256 of them, together at most 16,384 characters.
                            Placeholders are expanded. A virtual machine has none.'
                        - name: environment
                          type:
                            type: map
                            values: string
                          doc: 'Variables set for the process on top of a small default environment: at most 128, together
                            at most 16,384 characters. Stored in clear. Names beginning with HOLDFAST_ are refused.'
                        - name: volume
                          type:
                            type: enum
                            name: VolumeKind
                            doc: 'How a guest''s volume is stored, snapshotted and sent. ANY: however a node keeps its volumes.
                              DIRECTORY: a plain directory; a snapshot copies changed files while the guest is paused, an
                              increment is the changed blocks. ZFS: a dataset of a ZFS pool.'
                            symbols:
                              - ANY
                              - DIRECTORY
                              - ZFS
                          doc: How its data is stored, snapshotted and sent.
                        - name: address
                          type:
                            - 'null'
                            - string
                          doc: 'IPv4 address of its own, bound on whichever node it runs. For a machine on a bridge it only
                            tells the probe where to ask. Null: the cluster assigns one, or it is that of its node.'
                          default: null
                        - name: port
                          type: int
                          doc: Port of its service at that address, 1 to 65535.
                        - name: probe
                          type:
                            - type: record
                              name: ProbeSpecTcp
                              doc: The guest answers when a TCP connection to its address and port opens.
                              fields:
                                - name: timing
                                  type:
                                    type: record
                                    name: ProbeTiming
                                    doc: When a guest is probed, and when its silence counts.
                                    fields:
                                      - name: intervalMs
                                        type: long
                                        doc: From the start of one probe to the start of the next, in milliseconds, 100 to
                                          600000.
                                      - name: timeoutMs
                                        type: long
                                        doc: A probe without an answer for this long has failed, in milliseconds, 50 to 60000.
                                      - name: failuresBeforeDown
                                        type: int
                                        doc: Silent probes in a row after which a program that has answered is restarted,
                                          1 to 100. Silence does not count while Holdfast freezes, snapshots or restores the
                                          guest.
                                      - name: startWithinMs
                                        type: long
                                        doc: Time for its first answer after a start, a machine's reboot or a changed probe,
                                          in milliseconds, 1000 to 3600000. Each failed start doubles it, up to an hour, so
                                          that a database can finish a long recovery.
                                  doc: When to probe, and when silence counts.
                            - type: record
                              name: ProbeSpecHttp
                              doc: The guest answers when a GET of the path, at its address and port, returns a status within
                                the range. Redirects are not followed.
                              fields:
                                - name: path
                                  type: string
                                  doc: 'Path of the request: begins with ''/'', at most 2,048 characters; placeholders are
                                    expanded.'
                                - name: leastStatus
                                  type: int
                                  doc: Lowest HTTP status that counts as an answer, 100 to 599.
                                - name: mostStatus
                                  type: int
                                  doc: Highest HTTP status that counts as an answer, leastStatus to 599.
                                - name: timing
                                  type: ProbeTiming
                                  doc: When to probe, and when silence counts.
                            - type: record
                              name: ProbeSpecSql
                              doc: The guest answers when a query over JDBC returns.
                              fields:
                                - name: url
                                  type: string
                                  doc: JDBC URL, begins with "jdbc:", at most 2,048 characters; placeholders are expanded.
                                - name: user
                                  type:
                                    - 'null'
                                    - string
                                  doc: 'Database user. Null: the database wants none.'
                                  default: null
                                - name: password
                                  type:
                                    - 'null'
                                    - string
                                  doc: 'Password of that user, stored in clear unless it is secret-file:PATH. Use one that
                                    can do nothing but run the query. Null: the database wants none.'
                                  default: null
                                - name: query
                                  type: string
                                  doc: One statement that returns quickly, for example SELECT 1; at most 2,048 characters.
                                - name: timing
                                  type: ProbeTiming
                                  doc: When to probe, and when silence counts.
                            - type: record
                              name: ProbeSpecCommand
                              doc: The guest answers when a program on its node ends with status 0 within the timeout; it
                                runs as the guest's user.
                              fields:
                                - name: command
                                  type:
                                    type: array
                                    items: string
                                  doc: Program and arguments, as a guest's; placeholders are expanded.
                                - name: timing
                                  type: ProbeTiming
                                  doc: When to probe, and when silence counts.
                            - type: record
                              name: ProbeSpecAgent
                              doc: The guest, a virtual machine, answers when the QEMU guest agent in it does.
                              fields:
                                - name: timing
                                  type: ProbeTiming
                                  doc: When to probe, and when silence counts.
                            - type: record
                              name: ProbeSpecRdp
                              doc: The guest answers when Remote Desktop replies to a connection request.
                              fields:
                                - name: timing
                                  type: ProbeTiming
                                  doc: When to probe, and when silence counts.
                          doc: How to find out that its service answers.
                        - name: restart
                          type:
                            type: record
                            name: RestartPolicy
                            doc: 'What may follow a crash without a person: restarts in place, then relocations, then the
                              error state.'
                            fields:
                              - name: maxRestarts
                                type: int
                                doc: Restarts in place within the window and since the last relocation, 0 to 100.
                              - name: windowMs
                                type: long
                                doc: Restarts longer ago are forgotten, in milliseconds, 1000 to 86400000.
                              - name: backOffMs
                                type: long
                                doc: Wait before the first restart in place, in milliseconds, 0 to 600000; doubled for each
                                  one that follows.
                              - name: maxBackOffMs
                                type: long
                                doc: The wait never grows beyond this, in milliseconds, backOffMs to 3600000.
                              - name: maxRelocations
                                type: int
                                doc: Relocations within the relocation window, 0 to 100.
                              - name: relocationWindowMs
                                type: long
                                doc: Relocations longer ago are forgotten, in milliseconds, windowMs to 2592000000.
                              - name: onShutdown
                                type:
                                  type: enum
                                  name: RestartPolicyOnShutdown
                                  doc: 'What follows an orderly shutdown from inside. START: the guest starts again. STAY:
                                    it counts as stopped.'
                                  symbols:
                                    - START
                                    - STAY
                                doc: What follows an orderly shutdown from inside.
                                default: START
                              - name: retryErrorMs
                                type: long
                                doc: 'Wait before an error that came from crashes is tried again, in milliseconds, at most
                                  900000; doubled for each retry that follows. 0: never.'
                                default: 60000
                          doc: What follows a crash.
                        - name: replication
                          type:
                            type: record
                            name: ReplicationPolicy
                            doc: How often a guest's volume is copied to the other nodes.
                            fields:
                              - name: intervalMs
                                type: long
                                doc: 'From one snapshot to the next, in milliseconds, 1000 to 86400000: roughly the data that
                                  a lost node costs. A slow transfer does not stretch it. After a stall, the node takes one
                                  snapshot at once and counts the skipped ones as missed. Each guest''s schedule is shifted
                                  by up to a tenth of it, five seconds at most, so that guests are not paused together.'
                              - name: maxPauseMs
                                type: long
                                doc: A snapshot for which the guest would have to be paused longer is dropped, in milliseconds,
                                  10 to 2000. That counts as a failure, and doctor reports three in a row. After a pause or
                                  a hook, the next snapshot waits for a quarter of that time, ten seconds at most.
                              - name: keep
                                type: int
                                doc: Snapshots kept at the node that runs the guest, 1 to 100.
                              - name: keepTargets
                                type: int
                                doc: Complete snapshots kept at each target, 1 to 100.
                              - name: keepDivergentMs
                                type:
                                  - 'null'
                                  - long
                                doc: 'A divergent branch is deleted after so much log time, in milliseconds, 3600000 or more,
                                  but only while its guest runs. That time does not pass while the cluster is down, and it
                                  starts again after a restart of all nodes. Null: never.'
                                default: null
                              - name: hook
                                type:
                                  - 'null'
                                  - type: record
                                    name: FreezeHook
                                    doc: Commands around each snapshot that bring the guest's data into a state from which
                                      its application goes on without recovery. They run on the guest's node, beside the guest.
                                    fields:
                                      - name: freeze
                                        type:
                                          type: array
                                          items: string
                                        doc: Program and arguments, run to its end before the guest is paused. Failed probes
                                          do not count from here to the end of thaw, for 5 minutes at most. After an agent's
                                          freeze or thaw has failed, they do not count for up to a minute.
                                      - name: thaw
                                        type:
                                          type: array
                                          items: string
                                        doc: Program and arguments, run once the guest runs again, also if freezing failed;
                                          empty for none. If it fails, it is not repeated before the next snapshot.
                                      - name: timeoutMs
                                        type: long
                                        doc: A command that takes longer is killed and has failed, in milliseconds, 100 to
                                          60000.
                                      - name: onFailure
                                        type:
                                          type: enum
                                          name: FreezeHookOnFailure
                                          doc: 'What becomes of a snapshot whose freeze command failed or took too long. TAKE:
                                            it is taken all the same, as after a crash. DROP: there is none this time.'
                                          symbols:
                                            - TAKE
                                            - DROP
                                        doc: What becomes of the snapshot if freezing failed.
                                doc: 'Makes snapshots application-consistent. Null: they are as after a crash.'
                                default: null
                              - name: targets
                                type:
                                  type: array
                                  items: string
                                doc: 'Names of the nodes that hold the volume, at least two: the guest runs on one of them
                                  and the others get replicas. Empty means all nodes.'
                                default: []
                              - name: hookTimeoutMs
                                type:
                                  - 'null'
                                  - long
                                doc: 'Without a hook: how long a machine''s agent may take to freeze it, in milliseconds,
                                  100 to 60000. Null: 10000.'
                                default: null
                              - name: mode
                                type:
                                  type: enum
                                  name: ReplicationPolicyMode
                                  doc: 'How a volume is replicated. SNAPSHOTS: at each interval. SYNCHRONOUS: besides, a second
                                    node has each write before the machine sees it done.'
                                  symbols:
                                    - SNAPSHOTS
                                    - SYNCHRONOUS
                                doc: Synchronous is for machines only. It makes zero the default of maxDataLoss.
                                default: SNAPSHOTS
                          doc: How often its volume is copied to the other nodes.
                        - name: maxDataLossMs
                          type:
                            - 'null'
                            - long
                          doc: 'A recovery that would lose more than this, in milliseconds, waits for a person. Null: recover
                            whatever is lost, and state the loss.'
                          default: null
                        - name: requestedState
                          type:
                            type: enum
                            name: RequestedState
                            doc: 'What a guest''s owner wants; what is true is decided by the log. STARTED: it is to run on
                              exactly one node. STOPPED: it is to run nowhere, and its replicas stay; an error stays one until
                              it is cleared. DISABLED: as stopped, and an error is cleared. IGNORED: nothing is decided about
                              it; it is neither started, stopped, moved nor recovered.'
                            symbols:
                              - STARTED
                              - STOPPED
                              - DISABLED
                              - IGNORED
                          doc: What its owner wants.
                        - name: nodes
                          type:
                            type: record
                            name: NodeRules
                            doc: Where a guest may run.
                            fields:
                              - name: allowed
                                type:
                                  type: array
                                  items: string
                                doc: Names of the nodes it may run on; empty means all.
                              - name: preferred
                                type:
                                  type: array
                                  items: string
                                doc: Names of the nodes tried first, in this order; empty means no preference. Each must be
                                  allowed.
                              - name: failback
                                type: boolean
                                doc: 'True: a running guest returns to the first preferred node that can take it, once it
                                  has run for a minute and that node has a replica of this run. That is a short outage each
                                  time. It does not return to a node where it failed. False: it stays where it is after a
                                  failover.'
                                default: false
                              - name: leaveUnfitPool
                                type: boolean
                                doc: 'True if a running guest is to move off a node whose pool is full or faulted, if another
                                  node can take it; a short outage each time. Default: true.'
                                default: true
                          doc: Where it may run.
                        - name: stopGraceMs
                          type: long
                          doc: In an orderly stop, the time from SIGTERM to SIGKILL, in milliseconds, 0 to 600000. A machine's
                            power button is pressed every five seconds instead, and a machine that names none gets 120000.
                        - name: drill
                          type:
                            type: enum
                            name: DrillPolicy
                            doc: 'What may be rehearsed with a guest, by its owner''s word. FORBIDDEN: nothing. SWITCHOVER:
                              an orderly move to another node and back, without loss. PULL: also the loss of the node it runs
                              on, with the outage and the data loss of a real one.'
                            symbols:
                              - FORBIDDEN
                              - SWITCHOVER
                              - PULL
                          doc: 'What may be rehearsed with it. Default: an orderly move to another node and back.'
                          default: SWITCHOVER
                        - name: network
                          type:
                            - 'null'
                            - type: record
                              name: GuestNetwork
                              doc: Where the machine that runs a guest has the guest's address while it runs.
                              fields:
                                - name: interfaceName
                                  type: string
                                  doc: Network interface to which the node adds the address while the guest runs, 1 to 15
                                    characters. Every node that may run it needs one of that name.
                                - name: prefix
                                  type: int
                                  doc: With an interface it needs the length of its network, 1 to 32, as in 10.77.0.50/24.
                          doc: 'Where the machine that runs it adds its address while it runs. Null: nowhere; the address
                            is there, or of the loopback.'
                          default: null
                        - name: runAs
                          type:
                            - 'null'
                            - type: record
                              name: RunAs
                              doc: The account that a guest's processes run as, by name or number.
                              fields:
                                - name: user
                                  type: string
                                  doc: Account that its processes run as, by name or number, 1 to 32 characters. The node
                                    must run as root and know it. Without one, a program runs as the node does, and a node
                                    that is root runs QEMU as user and group 60999, which need no account.
                                - name: group
                                  type:
                                    - 'null'
                                    - string
                                  doc: 'Group. Null: the user''s own, and all that the user is a member of.'
                                  default: null
                          doc: 'The account that its processes run as. Null: that of the node, usually root.'
                          default: null
                        - name: limits
                          type:
                            - 'null'
                            - type: record
                              name: ResourceLimits
                              doc: What all processes of a guest together may take of the machine that runs it.
                              fields:
                                - name: memoryBytes
                                  type:
                                    - 'null'
                                    - long
                                  doc: 'Memory in bytes for all its processes together, 16 MiB to 64 TiB. It needs cgroup
                                    v2, which the package''s unit has; elsewhere the guest runs without limits, and its log
                                    says so. Null: no limit.'
                                  default: null
                                - name: milliCpus
                                  type:
                                    - 'null'
                                    - int
                                  doc: 'Processors for all its processes together, 0.01 to 4096; the log holds thousandths.
                                    It needs cgroup v2 too. Null: no limit.'
                                  default: null
                          doc: 'What its processes may take of the machine. Null: whatever there is.'
                          default: null
                        - name: machine
                          type:
                            - 'null'
                            - type: record
                              name: MachineSpec
                              doc: 'A virtual machine: what its owner sees of it, whichever node runs it.'
                              fields:
                                - name: memoryBytes
                                  type: long
                                  doc: Memory in bytes, 64 MiB to 16 TiB. QEMU takes about 130 MiB more.
                                - name: cpus
                                  type: int
                                  doc: Processors, 1 to 288.
                                - name: cpu
                                  type: string
                                  doc: Model of the processor that all its nodes have, such as Westmere; host is that of the
                                    node. An emulated machine that names none gets max.
                                - name: type
                                  type:
                                    - 'null'
                                    - string
                                  doc: 'Versioned type of the machine, for example pc-q35-7.2. A new guest that names none
                                    is given the newest that all its nodes know. Null: the newest that the node which starts
                                    it knows.'
                                  default: null
                                - name: firmware
                                  type:
                                    type: enum
                                    name: MachineSpecFirmware
                                    doc: 'What boots a virtual machine. BIOS: SeaBIOS. UEFI: OVMF, whose variables are kept
                                      in the data folder.'
                                    symbols:
                                      - BIOS
                                      - UEFI
                                  doc: What boots it. UEFI needs the package ovmf.
                                - name: disks
                                  type:
                                    type: array
                                    items:
                                      type: record
                                      name: MachineDisk
                                      doc: A disk of a virtual machine, or a disc in its drive.
                                      fields:
                                        - name: file
                                          type: string
                                          doc: 'Raw image, by its path in the guest''s data folder. A machine has 1 to 32,
                                            in boot order. A cdrom may be `none`, or have an absolute path: on a node that
                                            lacks it the drive is empty, and the start fails only if nothing else boots.'
                                        - name: bus
                                          type:
                                            type: enum
                                            name: MachineDiskBus
                                            doc: 'How a virtual machine sees a disk. VIRTIO: fastest. SCSI: over virtio-scsi.
                                              SATA: what Windows knows without further drivers.'
                                            symbols:
                                              - VIRTIO
                                              - SCSI
                                              - SATA
                                          doc: How the machine sees it. A cdrom that names none gets sata.
                                        - name: kind
                                          type:
                                            type: enum
                                            name: MachineDiskKind
                                            doc: 'Whether a disk of a virtual machine is written to. DISK: it is. CDROM: an
                                              ISO image, read only.'
                                            symbols:
                                              - DISK
                                              - CDROM
                                          doc: Whether it is written to.
                                        - name: sizeBytes
                                          type:
                                            - 'null'
                                            - long
                                          doc: 'Size in bytes, 1 MiB to 64 TiB. A sparse disk is made if the file is missing.
                                            A larger size grows the disk while the machine runs, or else at its next start;
                                            on directories, the next snapshot then reads the whole disk. A smaller one is
                                            refused. Null: the file has to be there.'
                                          default: null
                                        - name: serial
                                          type:
                                            - 'null'
                                            - string
                                          doc: 'Serial number, 1 to 20 ASCII characters. Null: QEMU''s own, or none on virtio.'
                                          default: null
                                        - name: wwn
                                          type:
                                            - 'null'
                                            - string
                                          doc: 'World wide name on scsi or sata, such as 0x5000c500a1b2c3d4. Null: none.'
                                          default: null
                                  doc: 1 to 32 disks, in the order in which they are tried at boot.
                                - name: network
                                  type:
                                    type: array
                                    items:
                                      type: record
                                      name: MachineNetwork
                                      doc: 'A network card of a virtual machine: on a bridge, or behind forwarded ports.'
                                      fields:
                                        - name: bridge
                                          type:
                                            - 'null'
                                            - string
                                          doc: 'Bridge of that name on every node that may run it. The machine configures
                                            its own address. It has at most 8 cards. Null: ports are forwarded.'
                                          default: null
                                        - name: forward
                                          type:
                                            type: map
                                            values: int
                                          doc: 'Ports at the guest''s address that lead to ports inside, as {8080: 80}, at
                                            most 64. This needs no bridge or rights. The machine has 10.0.2.15/24 and reaches
                                            nothing outside. Empty: it is on a bridge.'
                                        - name: mac
                                          type:
                                            - 'null'
                                            - string
                                          doc: 'Hardware address, the same on every node. Null: one that follows from the
                                            guest''s name.'
                                          default: null
                                        - name: model
                                          type:
                                            type: enum
                                            name: MachineNetworkModel
                                            doc: 'How a virtual machine sees a network card. VIRTIO: fastest. E1000E: what
                                              Windows knows without further drivers. E1000: the same, of older systems.'
                                            symbols:
                                              - VIRTIO
                                              - E1000E
                                              - E1000
                                          doc: How the machine sees it.
                                        - name: vlan
                                          type:
                                            - 'null'
                                            - int
                                          doc: 'VLAN on its bridge, 1 to 4094. The machine sees untagged frames of that VLAN
                                            alone. The bridge must filter VLANs. Null: the bridge''s default.'
                                          default: null
                                  doc: At most 8 network cards.
                                - name: agent
                                  type: boolean
                                  doc: Whether qemu-guest-agent runs in it.
                                - name: clock
                                  type:
                                    type: enum
                                    name: MachineSpecHardwareClock
                                    doc: 'What a virtual machine''s hardware clock shows. UTC: universal time. LOCALTIME:
                                      the node''s local time, as Windows wants it.'
                                    symbols:
                                      - UTC
                                      - LOCALTIME
                                  doc: What its hardware clock shows.
                                - name: accelerator
                                  type:
                                    type: enum
                                    name: MachineSpecAccelerator
                                    doc: 'Who executes a virtual machine''s instructions. KVM: the processor. EMULATED: QEMU,
                                      some ten times slower.'
                                    symbols:
                                      - KVM
                                      - EMULATED
                                  doc: Who executes its instructions.
                                - name: freeze
                                  type: boolean
                                  doc: Whether its agent, if it has one, freezes its file systems for a snapshot. If that
                                    exceeds replication.hookTimeout, the snapshot is taken without it. A failed thaw is repeated
                                    as soon as the agent answers. Without the freeze, the agent still serves probes and moves.
                                  default: true
                                - name: os
                                  type:
                                    type: enum
                                    name: MachineSpecOs
                                    doc: 'The system in a virtual machine. OTHER: any system. LINUX: the same hardware as
                                      other. WINDOWS: Hyper-V enlightenments, and a clock that catches up.'
                                    symbols:
                                      - OTHER
                                      - LINUX
                                      - WINDOWS
                                  doc: The system in it. For Windows, clock is localtime and freeze is false unless the file
                                    says otherwise.
                                  default: OTHER
                                - name: tpm
                                  type: boolean
                                  doc: Whether it has a TPM 2.0. That needs the package swtpm. Its state is in the folder
                                    tpm of the volume.
                                  default: false
                                - name: secureBoot
                                  type: boolean
                                  doc: Whether its firmware boots only what Microsoft's keys or the distribution's have signed.
                                    That needs uefi and a q35 type.
                                  default: false
                                - name: uuid
                                  type:
                                    - 'null'
                                    - string
                                  doc: 'Its SMBIOS uuid, such as 3f2a9c1e-7b4d-4e0a-9c55-0d1e2f3a4b5c. With one it also has
                                    a generation id. A new guest that names none is given one. Null: it has neither.'
                                  default: null
                                - name: serial
                                  type:
                                    - 'null'
                                    - string
                                  doc: 'Its SMBIOS serial number, 1 to 64 ASCII characters. Null: none.'
                                  default: null
                          doc: 'The virtual machine that it is. Null: it is a command.'
                          default: null
                        - name: backup
                          type:
                            - 'null'
                            - type: record
                              name: BackupPolicy
                              doc: Where and how often a guest is backed up.
                              fields:
                                - name: to
                                  type: string
                                  doc: Name of the target. Its address and password are in a file on each node.
                                - name: everyMs
                                  type: long
                                  doc: Log time from one backup to the next, in milliseconds, 10000 to 31622400000.
                                - name: keep
                                  type:
                                    type: record
                                    name: BackupKeep
                                    doc: For how long thinning at the target keeps one backup of each day, week and month.
                                    fields:
                                      - name: dailyMs
                                        type: long
                                        doc: How far back each day keeps a backup, in milliseconds.
                                      - name: weeklyMs
                                        type: long
                                        doc: How far back each week keeps a backup, in milliseconds.
                                      - name: monthlyMs
                                        type: long
                                        doc: How far back each month keeps a backup, in milliseconds.
                                  doc: What thinning at the target keeps.
                                - name: proveMs
                                  type:
                                    - 'null'
                                    - long
                                  doc: 'Log time from one test restore to the next, in milliseconds. Null: never.'
                                  default: null
                                - name: at
                                  type:
                                    - 'null'
                                    - string
                                  doc: 'Time of day of a backup, as 02:30. The interval must then be whole days, or whole
                                    minutes that divide a day. Null: any time.'
                                  default: null
                                - name: zone
                                  type:
                                    - 'null'
                                    - string
                                  doc: 'Time zone of that time, as Europe/Berlin. Null: UTC, but a file with a time of day
                                    gets the zone of the machine that reads it.'
                                  default: null
                          doc: 'Where and how often it is backed up. Null: never.'
                          default: null
                        - name: storedAs
                          type:
                            - 'null'
                            - string
                          doc: 'Name under which its volumes and backups are kept, and from which its MAC addresses follow;
                            the cluster sets it. Null: the guest''s name, or, in a change, as it is.'
                          default: null
                    doc: The guest's specification, as it was when this was decided.
                  - name: replacement
                    type:
                      - 'null'
                      - type: record
                        name: VolumeReplacement
                        doc: The order to put a staged backup in the place of a guest's live volume, which becomes a branch.
                        fields:
                          - name: backup
                            type: string
                            doc: Id of the backup.
                          - name: label
                            type: string
                            doc: Names the staged data. The node takes no data that has another label, or none.
                          - name: epoch
                            type: long
                            doc: The cluster's greatest epoch when this was ordered. The order is void for a volume that was
                              promoted later.
                          - name: snapshot
                            type:
                              - 'null'
                              - string
                            doc: 'For a rollback: id of the snapshot, whose name is then in backup. Null: a backup is restored.'
                            default: null
                    doc: 'The backup that is to replace its volume first. Null: none.'
                    default: null
                  - name: generationId
                    type:
                      - 'null'
                      - string
                    doc: 'The generation id that a machine with a uuid is started with. Null: it has none.'
                    default: null
                  - name: incoming
                    type:
                      - 'null'
                      - type: record
                        name: Runner
                        doc: 'A possible runner of a guest: that incarnation of that node may be running it under that epoch,
                          for all the log can prove.'
                        fields:
                          - name: node
                            type: string
                            doc: Name of the node.
                          - name: incarnation
                            type: Incarnation
                            doc: The life of the node.
                          - name: epoch
                            type: long
                            doc: The epoch under which it may be running the guest.
                    doc: 'The run whose memory it waits for. It runs only once that has ended. Null: it boots.'
                    default: null
              - type: record
                name: StopGuest
                doc: Recovery on that node is to stop the guest and to report when it is verified dead.
                fields:
                  - name: guest
                    type: string
                    doc: Name of the guest; equal to the record's key.
                  - name: epoch
                    type: long
                    doc: The epoch under which it runs there.
                  - name: node
                    type: string
                    doc: Name of the node that is to stop it.
                  - name: incarnation
                    type: Incarnation
                    doc: The life of that node for which the order holds.
                  - name: failing
                    type: boolean
                    doc: 'True if it is stopped because it does not answer: that counts as a failure of the guest. False if
                      it is stopped because someone wants it so.'
                  - name: reason
                    type: string
                    doc: Why, in words, for people.
              - type: record
                name: PerformAction
                doc: The order to do something to one run of a guest, at most once.
                fields:
                  - name: guest
                    type: string
                    doc: Name of the guest.
                  - name: epoch
                    type: long
                    doc: The epoch under which it runs.
                  - name: node
                    type: string
                    doc: Name of the node.
                  - name: incarnation
                    type: Incarnation
                    doc: The incarnation of that node.
                  - name: command
                    type: string
                    doc: Id of the command that asked for it.
                  - name: who
                    type: string
                    doc: Who asked for it.
                  - name: action
                    type:
                      type: enum
                      name: GuestAction
                      doc: 'What a node does to a running guest. RESET: reset it. POWER_BUTTON: press its power button. DRIVES:
                        insert the discs and add the disks of the specification. The others admit one viewer. SCREEN: to its
                        screen. SERIAL: to its serial line. LOG: to its log. USAGE: to its recent load.'
                      symbols:
                        - RESET
                        - POWER_BUTTON
                        - DRIVES
                        - SCREEN
                        - SERIAL
                        - LOG
                        - USAGE
                    doc: What is to be done.
                  - name: viewer
                    type:
                      - 'null'
                      - string
                    doc: 'SHA-256 of the viewer''s public key, in hexadecimal. Null: the action has no viewer.'
                    default: null
                  - name: disks
                    type:
                      type: array
                      items: MachineDisk
                    doc: 'For DRIVES: those of the specification. Otherwise none.'
            doc: 'What is said: one of the records this topic carries.'
    guest.reports-value:
      schemaFormat: application/vnd.apache.avro;version=1.9.0
      x-subject: guest.reports-value
      x-version: 3
      x-derived-id: 1282874409
      schema:
        type: record
        name: GuestReportsValue
        namespace: dev.holdfast
        doc: 'What became of guests: started, stopped, start or stop failed, and whether the service answers. Also which guests
          a node could start. Written by: the recovery service of each node. Key: the guest; the node for a ReadinessReport.'
        fields:
          - name: summary
            type: string
            doc: The record in one line, for people. Derived from the body; nothing reads it back.
          - name: body
            type:
              - type: record
                name: GuestStarted
                doc: The guest's process was started. Whether its service answers is told by a GuestHealth.
                fields:
                  - name: guest
                    type: string
                    doc: Name of the guest; equal to the record's key.
                  - name: epoch
                    type: long
                    doc: The epoch of the order that was carried out.
                  - name: node
                    type: string
                    doc: Name of the node that reports.
                  - name: incarnation
                    type:
                      type: record
                      name: Incarnation
                      doc: One life of a node, totally ordered by boot, then by k. Once a newer one is on the log, an older
                        one is dead for ever.
                      fields:
                        - name: boot
                          type: long
                          doc: 'Boot counter of the machine: one more with every boot, 1 or more.'
                        - name: k
                          type: long
                          doc: Life of the node's services within that boot, 1 or more.
                    doc: The life of that node.
                  - name: atNs
                    type: long
                    doc: Reading of the node's witness clock when the process was started, in nanoseconds since its boot.
                  - name: pid
                    type: long
                    doc: Process id of the guest's first process on that node, for people.
              - type: record
                name: GuestStopped
                doc: The guest is dead under this epoch, verified, and the epoch can never start it again.
                fields:
                  - name: guest
                    type: string
                    doc: Name of the guest; equal to the record's key.
                  - name: epoch
                    type: long
                    doc: The epoch under which it ran.
                  - name: node
                    type: string
                    doc: Name of the node that reports.
                  - name: incarnation
                    type: Incarnation
                    doc: The life of that node.
                  - name: atNs
                    type: long
                    doc: Reading of the node's witness clock when the death was verified, in nanoseconds since its boot.
                  - name: asked
                    type: boolean
                    doc: True after a StopGuest; false if the guest ended by itself.
                  - name: detail
                    type: string
                    doc: How it ended, in words, for people.
                  - name: silentForNs
                    type:
                      - 'null'
                      - long
                    doc: 'How long before that the guest had answered last, in nanoseconds. Null: it never did in this run,
                      or its node did not say.'
                    default: null
                  - name: shutDown
                    type: boolean
                    doc: True if it was shut down from inside, in an orderly way.
                    default: false
              - type: record
                name: StartFailed
                doc: A start was refused or failed. Nothing of it runs, and the epoch can never start it.
                fields:
                  - name: guest
                    type: string
                    doc: Name of the guest; equal to the record's key.
                  - name: epoch
                    type: long
                    doc: The epoch of the order that could not be carried out.
                  - name: node
                    type: string
                    doc: Name of the node that reports.
                  - name: incarnation
                    type: Incarnation
                    doc: The life of that node.
                  - name: atNs
                    type: long
                    doc: Reading of the node's witness clock when this was certain, in nanoseconds since its boot.
                  - name: refused
                    type: boolean
                    doc: 'True if the node would not even try, for example without a lease. False if the guest would not start:
                      that counts as a failure of the guest.'
                  - name: noVolume
                    type: boolean
                    doc: 'True if the start needed the guest''s live volume, and the storage of this node holds none. Default:
                      false, nothing is said of that.'
                    default: false
                  - name: reason
                    type: string
                    doc: Why, in words, for people.
                  - name: unready
                    type: boolean
                    doc: 'True if the node lacks something that the guest needs: another node may start it.'
                    default: false
              - type: record
                name: StopFailed
                doc: 'A guest was told to stop, and killed, and is not known to be dead: it counts as running.'
                fields:
                  - name: guest
                    type: string
                    doc: Name of the guest; equal to the record's key.
                  - name: epoch
                    type: long
                    doc: The epoch under which it was started.
                  - name: node
                    type: string
                    doc: Name of the node that reports.
                  - name: incarnation
                    type: Incarnation
                    doc: The life of that node.
                  - name: atNs
                    type: long
                    doc: Reading of the node's witness clock when the stop was given up, in nanoseconds since its boot.
                  - name: reason
                    type: string
                    doc: Why, in words, for people.
              - type: record
                name: GuestHealth
                doc: What the guest's probe says, reported when it changes.
                fields:
                  - name: guest
                    type: string
                    doc: Name of the guest; equal to the record's key.
                  - name: epoch
                    type: long
                    doc: The epoch under which it runs.
                  - name: node
                    type: string
                    doc: Name of the node that reports.
                  - name: incarnation
                    type: Incarnation
                    doc: The life of that node.
                  - name: atNs
                    type: long
                    doc: Reading of the node's witness clock when the probe said so, in nanoseconds since its boot.
                  - name: answering
                    type: boolean
                    doc: True if the guest's service answers.
                  - name: detail
                    type: string
                    doc: What the probe saw, in words, for people.
                  - name: silentForNs
                    type:
                      - 'null'
                      - long
                    doc: 'How long before that the guest had answered last, in nanoseconds. Null: it answers, or it never
                      did in this run, or its node did not say.'
                    default: null
              - type: record
                name: GuestAlive
                doc: The guest does not answer its probe, but lives. It is not restarted. The next GuestHealth ends this.
                fields:
                  - name: guest
                    type: string
                    doc: Name of the guest.
                  - name: epoch
                    type: long
                    doc: The epoch under which it runs.
                  - name: node
                    type: string
                    doc: Name of the node.
                  - name: incarnation
                    type: Incarnation
                    doc: The incarnation of that node.
                  - name: atNs
                    type: long
                    doc: Reading of the node's witness clock, in nanoseconds since its boot.
                  - name: sign
                    type:
                      type: enum
                      name: LifeSign
                      doc: 'How a guest shows that it lives without answering its probe. REFUSES: it refuses the probe. WORKS:
                        the machine is given time, for as long as it works its disks. REBOOTS: the machine was reset from
                        inside.'
                      symbols:
                        - REFUSES
                        - WORKS
                        - REBOOTS
                    doc: How it shows that it lives.
                  - name: detail
                    type: string
                    doc: What the node saw, in words, for people.
              - type: record
                name: ReadinessReport
                doc: Which guests a node could not start now. The record's key is the node. Reported when it changes, and
                  every 10 minutes.
                fields:
                  - name: node
                    type: string
                    doc: Name of the node.
                  - name: incarnation
                    type: Incarnation
                    doc: The incarnation of that node.
                  - name: atNs
                    type: long
                    doc: Reading of the node's witness clock, in nanoseconds since its boot.
                  - name: memoryBytes
                    type: long
                    doc: Memory that machines can have on the node in all, those that run there included, in bytes.
                  - name: lacks
                    type:
                      type: map
                      values: string
                    doc: For each guest that cannot start there, what the node lacks apart from memory, as the end of a sentence
                      that begins with the node.
              - type: record
                name: ActionPerformed
                doc: What came of a PerformAction.
                fields:
                  - name: guest
                    type: string
                    doc: Name of the guest.
                  - name: epoch
                    type: long
                    doc: The epoch under which it runs.
                  - name: node
                    type: string
                    doc: Name of the node.
                  - name: incarnation
                    type: Incarnation
                    doc: The incarnation of that node.
                  - name: atNs
                    type: long
                    doc: Reading of the node's witness clock, in nanoseconds since its boot.
                  - name: command
                    type: string
                    doc: Id of the command that asked for it.
                  - name: done
                    type: boolean
                    doc: Whether it was done.
                  - name: detail
                    type: string
                    doc: The answer to the command.
            doc: 'What is said: one of the records this topic carries.'
    fence.commands-value:
      schemaFormat: application/vnd.apache.avro;version=1.9.0
      x-subject: fence.commands-value
      x-version: 2
      x-derived-id: 1851854701
      schema:
        type: record
        name: FenceCommandsValue
        namespace: dev.holdfast
        doc: 'Orders to power a node off or on, each to one incarnation of another node. Written by: the quorum service. Key:
          the node to be powered off.'
        fields:
          - name: summary
            type: string
            doc: The record in one line, for people. Derived from the body; nothing reads it back.
          - name: body
            type:
              - type: record
                name: FenceNode
                doc: A node is to be powered off by a fence agent. Answered by a FenceReport that names the same order.
                fields:
                  - name: node
                    type: string
                    doc: Name of the node to power off; equal to the record's key.
                  - name: incarnation
                    type:
                      type: record
                      name: Incarnation
                      doc: One life of a node, totally ordered by boot, then by k. Once a newer one is on the log, an older
                        one is dead for ever.
                      fields:
                        - name: boot
                          type: long
                          doc: 'Boot counter of the machine: one more with every boot, 1 or more.'
                        - name: k
                          type: long
                          doc: Life of the node's services within that boot, 1 or more.
                    doc: The life of the node that is suspected. A newer one must not be powered off for it.
                  - name: reason
                    type: string
                    doc: Why, in words, for people.
                  - name: order
                    type: long
                    doc: 'Number of the order: the sequence of its decision.'
                    default: 0
                  - name: by
                    type: string
                    doc: The node that runs the agents.
                    default: ''
                  - name: byIncarnation
                    type:
                      - 'null'
                      - Incarnation
                    doc: 'The incarnation of that node. Null: the record has no order.'
                    default: null
                  - name: lastOffset
                    type: long
                    doc: Offset of the newest heartbeat of the victim that was read.
                    default: -1
                  - name: levels
                    type:
                      type: array
                      items: string
                    doc: Names of the levels to use, in this order.
                    default: []
                  - name: purpose
                    type:
                      type: enum
                      name: CutPurpose
                      doc: 'Why the power of a node is cut. FAILURE: the node is silent. TEST: a level is tested. BY_HAND:
                        a person asked for it.'
                      symbols:
                        - FAILURE
                        - TEST
                        - BY_HAND
                    doc: Why the power is cut.
                    default: FAILURE
              - type: record
                name: PowerOnNode
                doc: A node is to be switched on again (F11). Answered by a PowerOnReport that names the same order.
                fields:
                  - name: node
                    type: string
                    doc: The node whose power it is about.
                  - name: order
                    type: long
                    doc: 'Number of the order: the sequence of its decision.'
                  - name: by
                    type: string
                    doc: The node that runs the agents.
                  - name: byIncarnation
                    type: Incarnation
                    doc: The incarnation of that node.
                  - name: levels
                    type:
                      type: array
                      items: string
                    doc: Names of the levels to switch on.
                  - name: reason
                    type: string
                    doc: Why, for people.
            doc: 'What is said: one of the records this topic carries.'
    fence.reports-value:
      schemaFormat: application/vnd.apache.avro;version=1.9.0
      x-subject: fence.reports-value
      x-version: 3
      x-derived-id: 1941388931
      schema:
        type: record
        name: FenceReportsValue
        namespace: dev.holdfast
        doc: 'What became of alerts, and what fence agents said. A FenceReport counts only as the answer to the open order.
          Written by: the recovery service of the node that ran the fence agent or sent the alert. Key: the node that was
          to be powered off, or to send an alert.'
        fields:
          - name: summary
            type: string
            doc: The record in one line, for people. Derived from the body; nothing reads it back.
          - name: body
            type:
              - type: record
                name: FenceReport
                doc: What a fence agent said about the power of a node.
                fields:
                  - name: node
                    type: string
                    doc: Name of the node that was to be powered off; equal to the record's key.
                  - name: incarnation
                    type:
                      type: record
                      name: Incarnation
                      doc: One life of a node, totally ordered by boot, then by k. Once a newer one is on the log, an older
                        one is dead for ever.
                      fields:
                        - name: boot
                          type: long
                          doc: 'Boot counter of the machine: one more with every boot, 1 or more.'
                        - name: k
                          type: long
                          doc: Life of the node's services within that boot, 1 or more.
                    doc: The life of the node that the order named.
                  - name: confirmedOff
                    type: boolean
                    doc: 'True only if the agent read the power state back as off. False: nothing is known.'
                  - name: by
                    type: string
                    doc: Name of the node whose recovery service ran the agent.
                  - name: detail
                    type: string
                    doc: What the agent said, for people.
                  - name: order
                    type: long
                    doc: Number of the order that this answers; 0 for none, which changes nothing.
                    default: 0
                  - name: level
                    type: string
                    doc: The level that proved it; empty if none did.
                    default: ''
                  - name: tookMs
                    type: long
                    doc: From reading the order to this report, in milliseconds.
                    default: 0
              - type: record
                name: AlertReport
                doc: What became of an AlertOrdered.
                fields:
                  - name: node
                    type: string
                    doc: The node that was to send the message; equal to the record's key.
                  - name: incarnation
                    type: Incarnation
                    doc: The incarnation that the order named.
                  - name: messageId
                    type: string
                    doc: Id of the message.
                  - name: attempt
                    type: int
                    doc: Number of the attempt, as in the order.
                  - name: sent
                    type: boolean
                    doc: True if the message was handed to its receivers.
                  - name: detail
                    type: string
                    doc: Where it went, or why it did not; without secrets.
                  - name: at
                    type:
                      type: long
                      logicalType: timestamp-millis
                    doc: The node's wall clock, for people.
              - type: record
                name: FenceCheck
                doc: What a node read of a fence level. A node that reports on itself names its own BMC, as /dev/ipmi0 tells
                  it.
                fields:
                  - name: node
                    type: string
                    doc: The node whose power it is about.
                  - name: level
                    type: string
                    doc: Name of the level.
                  - name: by
                    type: string
                    doc: The node that read it.
                  - name: digest
                    type: string
                    doc: Digest of the settings of the level.
                  - name: power
                    type:
                      type: enum
                      name: Power
                      doc: 'What a fence device says of the power of a machine. ON: it has power. OFF: it has none. UNKNOWN:
                        the device did not say.'
                      symbols:
                        - ON
                        - OFF
                        - UNKNOWN
                    doc: What the device said.
                  - name: machine
                    type:
                      - 'null'
                      - string
                    doc: 'The GUID that the BMC names, 32 hexadecimal digits. Null: it names none.'
                    default: null
                  - name: tookMs
                    type: long
                    doc: How long the reading took, in milliseconds.
                  - name: detail
                    type: string
                    doc: What went wrong, without secrets; empty if nothing did.
                  - name: at
                    type:
                      type: long
                      logicalType: timestamp-millis
                    doc: The reader's wall clock, for people.
                  - name: commandId
                    type:
                      - 'null'
                      - string
                    doc: 'Id of the command that asked for it. Null: none did.'
                    default: null
              - type: record
                name: PowerOnReport
                doc: What became of a PowerOnNode.
                fields:
                  - name: node
                    type: string
                    doc: The node whose power it is about.
                  - name: order
                    type: long
                    doc: 'Number of the order: the sequence of its decision.'
                  - name: by
                    type: string
                    doc: The node that runs the agents.
                  - name: on
                    type: boolean
                    doc: True only if every level was read back as on.
                  - name: detail
                    type: string
                    doc: What the agent said, without secrets.
            doc: 'What is said: one of the records this topic carries.'
    replica.commands-value:
      schemaFormat: application/vnd.apache.avro;version=1.9.0
      x-subject: replica.commands-value
      x-version: 2
      x-derived-id: 1885508144
      schema:
        type: record
        name: ReplicaCommandsValue
        namespace: dev.holdfast
        doc: 'Orders about the copies of a guest''s volume, each to one incarnation of one node. Written by: the quorum service.
          Key: the guest.'
        fields:
          - name: summary
            type: string
            doc: The record in one line, for people. Derived from the body; nothing reads it back.
          - name: body
            type:
              - type: record
                name: PromoteReplica
                doc: Replication on that node is to make its replica the guest's live volume.
                fields:
                  - name: guest
                    type: string
                    doc: Name of the guest; equal to the record's key.
                  - name: epoch
                    type: long
                    doc: Number of this attempt, greater than any before in the cluster. The node files it and accepts nothing
                      for this guest's volume that is not higher.
                  - name: node
                    type: string
                    doc: Name of the node that is to promote.
                  - name: incarnation
                    type:
                      type: record
                      name: Incarnation
                      doc: One life of a node, totally ordered by boot, then by k. Once a newer one is on the log, an older
                        one is dead for ever.
                      fields:
                        - name: boot
                          type: long
                          doc: 'Boot counter of the machine: one more with every boot, 1 or more.'
                        - name: k
                          type: long
                          doc: Life of the node's services within that boot, 1 or more.
                    doc: The life of that node for which the order holds.
                  - name: minimum
                    type:
                      type: record
                      name: Snapshot
                      doc: One state of a guest's volume, the same on every node that holds it.
                      fields:
                        - name: id
                          type: string
                          doc: 'Derived from the content, the epoch and the sequence: equal ids mean equal content.'
                        - name: epoch
                          type: long
                          doc: The epoch under which the guest ran when it was taken.
                        - name: sequence
                          type: long
                          doc: 'Number of the snapshot within the epoch: 1, 2, 3 … A higher epoch is newer whatever the sequence.'
                        - name: takenAtNs
                          type: long
                          doc: Reading of the owner's witness clock when it was taken, in nanoseconds since the owner's boot.
                        - name: owner
                          type: string
                          doc: Name of the node that took it.
                        - name: ownerIncarnation
                          type: Incarnation
                          doc: 'The life of the owner that took it: clocks of two boots cannot be compared.'
                    doc: The replica promoted must hold at least this snapshot.
                  - name: dataLossNs
                    type:
                      - 'null'
                      - long
                    doc: 'What is lost by it, in nanoseconds: the owner''s last beat minus the snapshot, on the owner''s clock.
                      0 for nothing. Null: unknown.'
                    default: null
                  - name: storedAs
                    type:
                      - 'null'
                      - string
                    doc: 'Name under which the node keeps the guest''s volume. Null: the guest''s name.'
                    default: null
                  - name: mirror
                    type:
                      - 'null'
                      - type: record
                        name: Mirror
                        doc: The second copy of the writes of one run of a machine.
                        fields:
                          - name: epoch
                            type: long
                            doc: That of the run.
                          - name: generation
                            type: long
                            doc: Grows with each connection and each loss.
                          - name: stage
                            type:
                              type: enum
                              name: MirrorStage
                              doc: 'Where a mirror stands. SYNCING: it takes writes, and lacks the snapshot that they build
                                on. IN_SYNC: it has every acknowledged write. LOST: there should be one. OFF: none is wanted.'
                              symbols:
                                - SYNCING
                                - IN_SYNC
                                - LOST
                                - OFF
                            doc: Where it stands.
                          - name: node
                            type:
                              - 'null'
                              - string
                            doc: 'Name of the node that holds or held it. Null: none.'
                            default: null
                          - name: base
                            type:
                              - 'null'
                              - Snapshot
                            doc: 'The oldest snapshot that its writes complete. Null: it is not in sync.'
                            default: null
                          - name: reason
                            type:
                              - 'null'
                              - string
                            doc: 'Why it is lost. Null: it is not.'
                            default: null
                          - name: decision
                            type: long
                            doc: Number of the decision that recorded this; 0 in a report.
                    doc: 'The record that proves that the mirror on this node completes the snapshot. Null: the snapshot alone
                      is promoted.'
                    default: null
              - type: record
                name: ReplicateFinal
                doc: Replication on that node is to snapshot the stopped volume and send it to the target, so that a move
                  loses nothing.
                fields:
                  - name: guest
                    type: string
                    doc: Name of the guest; equal to the record's key.
                  - name: epoch
                    type: long
                    doc: Number of this attempt, greater than any before in the cluster.
                  - name: node
                    type: string
                    doc: Name of the node whose live volume is the newest.
                  - name: incarnation
                    type: Incarnation
                    doc: The life of that node for which the order holds.
                  - name: target
                    type: string
                    doc: Name of the node that is to receive it.
                  - name: targetIncarnation
                    type: Incarnation
                    doc: The life of the target for which the order holds.
                  - name: storedAs
                    type:
                      - 'null'
                      - string
                    doc: 'Name under which the node keeps the guest''s volume. Null: the guest''s name.'
                    default: null
              - type: record
                name: SetAside
                doc: Replication on that node is to move its superseded live volume out of the way, keeping what diverged.
                fields:
                  - name: guest
                    type: string
                    doc: Name of the guest; equal to the record's key.
                  - name: epoch
                    type: long
                    doc: The epoch that superseded the volume.
                  - name: node
                    type: string
                    doc: Name of the node that holds it.
                  - name: incarnation
                    type: Incarnation
                    doc: The life of that node for which the order holds.
                  - name: promoted
                    type:
                      - 'null'
                      - string
                    doc: 'Id of the snapshot that was promoted elsewhere last: what the volume holds beyond it has diverged.
                      Null: none ever was.'
                    default: null
                  - name: storedAs
                    type:
                      - 'null'
                      - string
                    doc: 'Name under which the node keeps the guest''s volume. Null: the guest''s name.'
                    default: null
                  - name: surplus
                    type: long
                    doc: Epoch of the live migration that left the volume, which is then deleted; 0 for none.
                    default: 0
              - type: record
                name: ReplicateNow
                doc: Replication on that node is to take a snapshot of the running guest now and to send it to every target.
                fields:
                  - name: guest
                    type: string
                    doc: Name of the guest; equal to the record's key.
                  - name: epoch
                    type: long
                    doc: The epoch under which the guest runs there.
                  - name: node
                    type: string
                    doc: Name of the node that runs the guest.
                  - name: incarnation
                    type: Incarnation
                    doc: The life of that node for which the order holds.
                  - name: command
                    type: string
                    doc: Id of the command that asks for it; the report of the snapshot names it.
              - type: record
                name: HoldReplication
                doc: Replication on that node is to take no snapshots of this run by the plan and to try no transfer again,
                  or to do so again.
                fields:
                  - name: guest
                    type: string
                    doc: Name of the guest; equal to the record's key.
                  - name: epoch
                    type: long
                    doc: The epoch under which the guest runs there.
                  - name: node
                    type: string
                    doc: Name of the node that runs the guest.
                  - name: incarnation
                    type: Incarnation
                    doc: The life of that node for which the order holds.
                  - name: hold
                    type: boolean
                    doc: True to hold, false to go on.
              - type: record
                name: DropAside
                doc: Replication on that node is to delete a divergent branch for good.
                fields:
                  - name: guest
                    type: string
                    doc: Name of the guest; equal to the record's key.
                  - name: epoch
                    type: long
                    doc: The epoch that superseded it.
                  - name: node
                    type: string
                    doc: Name of the node that keeps it.
                  - name: incarnation
                    type: Incarnation
                    doc: The life of that node for which the order holds.
                  - name: aside
                    type: string
                    doc: Its name there.
                  - name: why
                    type: string
                    doc: Who wants it gone, in words, for people.
                  - name: storedAs
                    type:
                      - 'null'
                      - string
                    doc: 'Name under which the node keeps the guest''s volume. Null: the guest''s name.'
                    default: null
              - type: record
                name: DeleteVolume
                doc: Replication on that node is to delete all that it keeps of a removed guest. It tries until that is done.
                fields:
                  - name: guest
                    type: string
                    doc: Name of the guest; equal to the record's key.
                  - name: epoch
                    type: long
                    doc: Number of this order, greater than any before in the cluster. The node files it and accepts nothing
                      for this volume that is lower.
                  - name: node
                    type: string
                    doc: Name of the node.
                  - name: incarnation
                    type: Incarnation
                    doc: The life of that node for which the order holds.
                  - name: storedAs
                    type: string
                    doc: Name under which the nodes keep its data.
            doc: 'What is said: one of the records this topic carries.'
    replica.reports-value:
      schemaFormat: application/vnd.apache.avro;version=1.9.0
      x-subject: replica.reports-value
      x-version: 3
      x-derived-id: 1438458544
      schema:
        type: record
        name: ReplicaReportsValue
        namespace: dev.holdfast
        doc: 'What became of snapshots, replicas, volumes and backups. Written by: the replication service of each node. Key:
          the guest.'
        fields:
          - name: summary
            type: string
            doc: The record in one line, for people. Derived from the body; nothing reads it back.
          - name: body
            type:
              - type: record
                name: SnapshotTaken
                doc: The owner of a guest's live volume has made a snapshot of it.
                fields:
                  - name: guest
                    type: string
                    doc: Name of the guest; equal to the record's key.
                  - name: node
                    type: string
                    doc: Name of the owner, which reports.
                  - name: incarnation
                    type:
                      type: record
                      name: Incarnation
                      doc: One life of a node, totally ordered by boot, then by k. Once a newer one is on the log, an older
                        one is dead for ever.
                      fields:
                        - name: boot
                          type: long
                          doc: 'Boot counter of the machine: one more with every boot, 1 or more.'
                        - name: k
                          type: long
                          doc: Life of the node's services within that boot, 1 or more.
                    doc: The life of that node.
                  - name: snapshot
                    type:
                      type: record
                      name: Snapshot
                      doc: One state of a guest's volume, the same on every node that holds it.
                      fields:
                        - name: id
                          type: string
                          doc: 'Derived from the content, the epoch and the sequence: equal ids mean equal content.'
                        - name: epoch
                          type: long
                          doc: The epoch under which the guest ran when it was taken.
                        - name: sequence
                          type: long
                          doc: 'Number of the snapshot within the epoch: 1, 2, 3 … A higher epoch is newer whatever the sequence.'
                        - name: takenAtNs
                          type: long
                          doc: Reading of the owner's witness clock when it was taken, in nanoseconds since the owner's boot.
                        - name: owner
                          type: string
                          doc: Name of the node that took it.
                        - name: ownerIncarnation
                          type: Incarnation
                          doc: 'The life of the owner that took it: clocks of two boots cannot be compared.'
                    doc: What was taken.
                  - name: pauseMs
                    type: long
                    doc: How long the guest stood still for it, in milliseconds; 0 if it was stopped.
                  - name: last
                    type: boolean
                    doc: 'True if it was taken of the stopped volume for a ReplicateFinal: nothing can be newer.'
                  - name: missed
                    type: long
                    doc: Planned snapshots of this run that were left out so far, since the one before had not ended in time;
                      0 if it is beside any plan.
                  - name: nextNs
                    type:
                      - 'null'
                      - long
                    doc: 'Reading of the owner''s witness clock when the next snapshot is due, in nanoseconds since its boot.
                      Null: none is planned.'
                    default: null
                  - name: hookFailure
                    type:
                      - 'null'
                      - string
                    doc: 'What went wrong with the guest''s freeze hook, in words, for people: then the snapshot may be no
                      better than after a crash. Null: nothing did, or there is none.'
                    default: null
                  - name: command
                    type:
                      - 'null'
                      - string
                    doc: 'Id of the command that asked for it. Null: it was due, or is the last one of a stopped volume.'
                    default: null
              - type: record
                name: SnapshotDropped
                doc: There is no snapshot this time, most often since the guest would have had to stand still for too long.
                fields:
                  - name: guest
                    type: string
                    doc: Name of the guest; equal to the record's key.
                  - name: node
                    type: string
                    doc: Name of the owner, which reports.
                  - name: incarnation
                    type: Incarnation
                    doc: The life of that node.
                  - name: epoch
                    type: long
                    doc: The epoch under which the guest runs.
                  - name: pauseMs
                    type: long
                    doc: How long the guest stood still until the attempt was given up, in milliseconds.
                  - name: reason
                    type: string
                    doc: Why, in words, for people.
                  - name: nextNs
                    type:
                      - 'null'
                      - long
                    doc: 'Reading of the owner''s witness clock when the next snapshot is due, in nanoseconds since its boot.
                      Null: none is planned.'
                    default: null
                  - name: command
                    type:
                      - 'null'
                      - string
                    doc: 'Id of the command that asked for it. Null: it was due.'
                    default: null
              - type: record
                name: Replicated
                doc: A snapshot is complete and durable on a target. Reported by the target.
                fields:
                  - name: guest
                    type: string
                    doc: Name of the guest; equal to the record's key.
                  - name: node
                    type: string
                    doc: Name of the target, which reports.
                  - name: incarnation
                    type: Incarnation
                    doc: The life of that node.
                  - name: snapshot
                    type: Snapshot
                    doc: What it now holds.
                  - name: bytes
                    type: long
                    doc: Bytes of volume data that were sent for it.
                  - name: tookNs
                    type: long
                    doc: From the start of sending to durable on the target, in nanoseconds.
                  - name: base
                    type:
                      - 'null'
                      - string
                    doc: 'Id of the snapshot it was built on. Null: it was sent whole, or was the rest of a cut transfer.'
                    default: null
              - type: record
                name: ReplicationFailed
                doc: A target could not be brought up to date. Reported by the owner.
                fields:
                  - name: guest
                    type: string
                    doc: Name of the guest; equal to the record's key.
                  - name: node
                    type: string
                    doc: Name of the owner, which reports.
                  - name: incarnation
                    type: Incarnation
                    doc: The life of that node.
                  - name: target
                    type: string
                    doc: Name of the target.
                  - name: reason
                    type: string
                    doc: Why, in words, for people.
                  - name: failures
                    type: int
                    doc: Failures in a row for this target, this one included; 1 or more.
                  - name: snapshot
                    type:
                      - 'null'
                      - Snapshot
                    doc: 'What was to be sent. Null: there was nothing to send, or it was the last increment of a stopped
                      volume.'
                    default: null
                  - name: nextTryNs
                    type:
                      - 'null'
                      - long
                    doc: 'Reading of the owner''s witness clock when it tries again, in nanoseconds since its boot. Null:
                      it does not by itself.'
                    default: null
              - type: record
                name: ReplicaPromoted
                doc: A replica is the guest's live volume now.
                fields:
                  - name: guest
                    type: string
                    doc: Name of the guest; equal to the record's key.
                  - name: node
                    type: string
                    doc: Name of the node that promoted, which reports.
                  - name: incarnation
                    type: Incarnation
                    doc: The life of that node.
                  - name: epoch
                    type: long
                    doc: The epoch of the order that was carried out.
                  - name: snapshot
                    type: Snapshot
                    doc: What the live volume holds.
              - type: record
                name: PromoteFailed
                doc: A promotion was refused or failed. The volume is as it was.
                fields:
                  - name: guest
                    type: string
                    doc: Name of the guest; equal to the record's key.
                  - name: node
                    type: string
                    doc: Name of the node that reports.
                  - name: incarnation
                    type: Incarnation
                    doc: The life of that node.
                  - name: epoch
                    type: long
                    doc: The epoch of the order that could not be carried out.
                  - name: reason
                    type: string
                    doc: Why, in words, for people.
              - type: record
                name: SetAsideDone
                doc: A superseded live volume is out of the way.
                fields:
                  - name: guest
                    type: string
                    doc: Name of the guest; equal to the record's key.
                  - name: node
                    type: string
                    doc: Name of the node that reports.
                  - name: incarnation
                    type: Incarnation
                    doc: The life of that node.
                  - name: epoch
                    type: long
                    doc: The epoch of the order that was carried out.
                  - name: aside
                    type: string
                    doc: Name under which what diverged is kept on that node; empty if nothing had diverged.
                  - name: divergentBytes
                    type: long
                    doc: Bytes that never left this node; 0 if nothing had diverged.
                  - name: from
                    type:
                      - 'null'
                      - string
                    doc: 'Id of the snapshot beyond which it diverged. Null: the order named none.'
                    default: null
              - type: record
                name: SetAsideFailed
                doc: A superseded live volume could not be set aside. It is as it was.
                fields:
                  - name: guest
                    type: string
                    doc: Name of the guest; equal to the record's key.
                  - name: node
                    type: string
                    doc: Name of the node that reports.
                  - name: incarnation
                    type: Incarnation
                    doc: The life of that node.
                  - name: epoch
                    type: long
                    doc: The epoch of the order that could not be carried out.
                  - name: reason
                    type: string
                    doc: Why, in words, for people.
              - type: record
                name: DropAsideDone
                doc: A divergent branch is deleted, or was not there any more.
                fields:
                  - name: guest
                    type: string
                    doc: Name of the guest; equal to the record's key.
                  - name: node
                    type: string
                    doc: Name of the node that reports.
                  - name: incarnation
                    type: Incarnation
                    doc: The life of that node.
                  - name: aside
                    type: string
                    doc: Name of the branch on that node.
              - type: record
                name: DropAsideFailed
                doc: A divergent branch could not be deleted; what is left of it is still there.
                fields:
                  - name: guest
                    type: string
                    doc: Name of the guest; equal to the record's key.
                  - name: node
                    type: string
                    doc: Name of the node that reports.
                  - name: incarnation
                    type: Incarnation
                    doc: The life of that node.
                  - name: aside
                    type: string
                    doc: Name of the branch on that node.
                  - name: reason
                    type: string
                    doc: Why, in words, for people.
              - type: record
                name: TransferUnderWay
                doc: A transfer takes long, and this is how far it is. Reported by the owner every few seconds; over once
                  the target or the owner reports what became of it.
                fields:
                  - name: guest
                    type: string
                    doc: Name of the guest; equal to the record's key.
                  - name: node
                    type: string
                    doc: Name of the owner, which reports.
                  - name: incarnation
                    type: Incarnation
                    doc: The life of that node.
                  - name: target
                    type: string
                    doc: Name of the target.
                  - name: snapshot
                    type: Snapshot
                    doc: What is to be there in the end.
                  - name: bytes
                    type: long
                    doc: Sent so far.
                  - name: total
                    type: long
                    doc: Bytes that it will be, as the owner's storage estimates; 0 if that does not say.
                  - name: tookNs
                    type: long
                    doc: Since the target said what it wants, in nanoseconds.
                  - name: atNs
                    type: long
                    doc: Reading of the owner's witness clock, in nanoseconds since its boot.
              - type: record
                name: BackupUnderWay
                doc: A node still works on a backup or a proof. Reported at least once a minute.
                fields:
                  - name: guest
                    type: string
                    doc: The guest; equal to the record's key.
                  - name: node
                    type: string
                    doc: The node that got the order.
                  - name: incarnation
                    type: Incarnation
                    doc: The incarnation that the order named.
                  - name: order
                    type: long
                    doc: Number of the order.
                  - name: progress
                    type:
                      type: record
                      name: BackupProgress
                      doc: How far an order is.
                      fields:
                        - name: step
                          type: string
                          doc: What the node does now, for people.
                        - name: done
                          type: long
                          doc: Bytes that are done.
                        - name: total
                          type: long
                          doc: Bytes in all; 0 if that is not known.
                    doc: How far it is.
              - type: record
                name: BackupMade
                doc: A backup is complete.
                fields:
                  - name: guest
                    type: string
                    doc: The guest; equal to the record's key.
                  - name: node
                    type: string
                    doc: The node that got the order.
                  - name: incarnation
                    type: Incarnation
                    doc: The incarnation that the order named.
                  - name: order
                    type: long
                    doc: Number of the order.
                  - name: backup
                    type:
                      type: record
                      name: Backup
                      doc: A complete backup at a target.
                      fields:
                        - name: id
                          type: string
                          doc: The id of its restic snapshot, 64 hex digits.
                        - name: target
                          type: string
                          doc: Name of the target.
                        - name: node
                          type: string
                          doc: The node that made it.
                        - name: replica
                          type: Snapshot
                          doc: The state of the volume that it holds.
                        - name: dataAt
                          type:
                            type: long
                            logicalType: timestamp-millis
                          doc: Wall time at which the volume had that state, for people.
                        - name: at
                          type:
                            type: long
                            logicalType: timestamp-millis
                          doc: Wall time at which it was complete, for people.
                        - name: files
                          type: long
                          doc: Regular files of the volume.
                        - name: bytes
                          type: long
                          doc: Size of their data in bytes.
                        - name: added
                          type: long
                          doc: By how many bytes the repository grew.
                        - name: first
                          type: boolean
                          doc: True if it was the first in its repository, so that it added everything.
                        - name: tookNs
                          type: long
                          doc: How long it took, in nanoseconds.
                        - name: engine
                          type: string
                          doc: The program that made it and its version.
                        - name: remarks
                          type: string
                          doc: What the program wrote to its standard error, without secrets; may be empty.
                    doc: The backup.
                  - name: target
                    type:
                      - 'null'
                      - type: record
                        name: TargetFacts
                        doc: What a node found out about a backup target.
                        fields:
                          - name: refusesDeletion
                            type: boolean
                            doc: True if the node's own login was refused when it deleted.
                          - name: freeBytes
                            type:
                              - 'null'
                              - long
                            doc: 'Room that is left in bytes, as the target last noted it. Null: it notes none.'
                            default: null
                          - name: freeAt
                            type:
                              - 'null'
                              - type: long
                                logicalType: timestamp-millis
                            doc: 'When the target noted that. Null: it notes none.'
                            default: null
                    doc: 'What the node found out about the target. Null: nothing.'
                    default: null
              - type: record
                name: BackupFailed
                doc: No backup was made.
                fields:
                  - name: guest
                    type: string
                    doc: The guest; equal to the record's key.
                  - name: node
                    type: string
                    doc: The node that got the order.
                  - name: incarnation
                    type: Incarnation
                    doc: The incarnation that the order named.
                  - name: order
                    type: long
                    doc: Number of the order.
                  - name: failure
                    type:
                      type: record
                      name: BackupFailure
                      doc: Why a backup was not made.
                      fields:
                        - name: kind
                          type:
                            type: enum
                            name: BackupFailureKind
                            doc: 'Why a backup was not made. NOT_SET_UP: the node has no usable file for the target, or no
                              restic. UNREACHABLE: the target refuses connections or the login, or never answers. FULL: the
                              target has no room. WRONG_PASSWORD: the password does not open the repository. NO_REPOSITORY:
                              the repository is missing. SOURCE: the replica could not be read whole. DAMAGED: what the target
                              holds is missing or wrong. OTHER: anything else.'
                            symbols:
                              - NOT_SET_UP
                              - UNREACHABLE
                              - FULL
                              - WRONG_PASSWORD
                              - NO_REPOSITORY
                              - SOURCE
                              - DAMAGED
                              - OTHER
                          doc: What went wrong.
                        - name: node
                          type: string
                          doc: The node that tried.
                        - name: reason
                          type: string
                          doc: What happened and what to do, without secrets.
                        - name: at
                          type:
                            type: long
                            logicalType: timestamp-millis
                          doc: Wall time, for people.
                    doc: Why not.
              - type: record
                name: BackupProven
                doc: A restored copy answered its probe.
                fields:
                  - name: guest
                    type: string
                    doc: The guest; equal to the record's key.
                  - name: node
                    type: string
                    doc: The node that got the order.
                  - name: incarnation
                    type: Incarnation
                    doc: The incarnation that the order named.
                  - name: order
                    type: long
                    doc: Number of the order.
                  - name: proof
                    type:
                      type: record
                      name: Proof
                      doc: The receipt of a test restore.
                      fields:
                        - name: verdict
                          type:
                            type: enum
                            name: ProofVerdict
                            doc: 'How a test restore ended. PROVEN: the copy answered its probe. FAILED: the backup is damaged,
                              or the copy did not answer. NOT_PROVEN: it could not be tried to the end, which says nothing
                              about the backup.'
                            symbols:
                              - PROVEN
                              - FAILED
                              - NOT_PROVEN
                          doc: How it ended.
                        - name: backup
                          type:
                            - 'null'
                            - string
                          doc: 'Id of the backup. Null: it ended before one was chosen.'
                          default: null
                        - name: target
                          type: string
                          doc: Name of the target.
                        - name: node
                          type: string
                          doc: The node that tried it.
                        - name: dataAt
                          type:
                            - 'null'
                            - type: long
                              logicalType: timestamp-millis
                          doc: 'Wall time of the backup''s data. Null: it ended before that was read.'
                          default: null
                        - name: at
                          type:
                            type: long
                            logicalType: timestamp-millis
                          doc: Wall time at which it ended.
                        - name: bytes
                          type: long
                          doc: Size of what was restored, in bytes.
                        - name: restoreTookNs
                          type:
                            - 'null'
                            - long
                          doc: 'How long the restore took, in nanoseconds. Null: it did not end.'
                          default: null
                        - name: answerTookNs
                          type:
                            - 'null'
                            - long
                          doc: 'From the start of the copy to its first answer, in nanoseconds. Null: it gave none.'
                          default: null
                        - name: detail
                          type: string
                          doc: What the probe said, or why there is no proof; without secrets.
                    doc: The receipt.
              - type: record
                name: ProofFailed
                doc: A proof failed, or could not be tried to its end.
                fields:
                  - name: guest
                    type: string
                    doc: The guest; equal to the record's key.
                  - name: node
                    type: string
                    doc: The node that got the order.
                  - name: incarnation
                    type: Incarnation
                    doc: The incarnation that the order named.
                  - name: order
                    type: long
                    doc: Number of the order.
                  - name: proof
                    type: Proof
                    doc: The receipt.
              - type: record
                name: BackupTimeReached
                doc: By a node's calendar, the time of day of a guest's backup has come.
                fields:
                  - name: guest
                    type: string
                    doc: Name of the guest.
                  - name: node
                    type: string
                    doc: Name of the node.
                  - name: incarnation
                    type: Incarnation
                    doc: The incarnation of that node.
                  - name: time
                    type:
                      type: long
                      logicalType: timestamp-millis
                    doc: That moment.
              - type: record
                name: DeletionReport
                doc: What became of a DeleteVolume.
                fields:
                  - name: guest
                    type: string
                    doc: Name of the guest; equal to the record's key.
                  - name: node
                    type: string
                    doc: Name of the node that reports.
                  - name: incarnation
                    type: Incarnation
                    doc: The life of that node.
                  - name: epoch
                    type: long
                    doc: That of the order.
                  - name: found
                    type: boolean
                    doc: True if the node had anything of it.
                  - name: failure
                    type:
                      - 'null'
                      - string
                    doc: 'Why it is not deleted yet, for people. Null: it is deleted.'
                    default: null
              - type: record
                name: DiskSizes
                doc: How large the disks of a running virtual machine are. Filed when the log says otherwise.
                fields:
                  - name: guest
                    type: string
                    doc: Name of the guest; equal to the record's key.
                  - name: node
                    type: string
                    doc: Name of the node that runs it.
                  - name: incarnation
                    type: Incarnation
                    doc: The life of that node.
                  - name: epoch
                    type: long
                    doc: That of the run.
                  - name: sizes
                    type:
                      type: map
                      values: long
                    doc: Per file of a disk its size in bytes.
              - type: record
                name: MirrorReport
                doc: What the node that runs a machine says of its mirror. After a loss, the machine's writes wait until this
                  is decided.
                fields:
                  - name: guest
                    type: string
                    doc: Name of the guest.
                  - name: node
                    type: string
                    doc: Name of the node that reports.
                  - name: incarnation
                    type: Incarnation
                    doc: The life of that node.
                  - name: mirror
                    type:
                      type: record
                      name: Mirror
                      doc: The second copy of the writes of one run of a machine.
                      fields:
                        - name: epoch
                          type: long
                          doc: That of the run.
                        - name: generation
                          type: long
                          doc: Grows with each connection and each loss.
                        - name: stage
                          type:
                            type: enum
                            name: MirrorStage
                            doc: 'Where a mirror stands. SYNCING: it takes writes, and lacks the snapshot that they build
                              on. IN_SYNC: it has every acknowledged write. LOST: there should be one. OFF: none is wanted.'
                            symbols:
                              - SYNCING
                              - IN_SYNC
                              - LOST
                              - OFF
                          doc: Where it stands.
                        - name: node
                          type:
                            - 'null'
                            - string
                          doc: 'Name of the node that holds or held it. Null: none.'
                          default: null
                        - name: base
                          type:
                            - 'null'
                            - Snapshot
                          doc: 'The oldest snapshot that its writes complete. Null: it is not in sync.'
                          default: null
                        - name: reason
                          type:
                            - 'null'
                            - string
                          doc: 'Why it is lost. Null: it is not.'
                          default: null
                        - name: decision
                          type: long
                          doc: Number of the decision that recorded this; 0 in a report.
                    doc: Its new state.
              - type: record
                name: MigrationReport
                doc: What the source or the target says of a live migration.
                fields:
                  - name: guest
                    type: string
                    doc: Name of the guest.
                  - name: node
                    type: string
                    doc: Name of the node that reports.
                  - name: incarnation
                    type: Incarnation
                    doc: The life of that node.
                  - name: epoch
                    type: long
                    doc: That of the target's run.
                  - name: outcome
                    type:
                      type: enum
                      name: MigrationReportOutcome
                      doc: 'What a node says of a live migration. PREPARED: both volumes get each write. FAILED: this node
                        takes no further part; a source has not handed over. IMPOSSIBLE: the same, and another try would end
                        alike.'
                      symbols:
                        - PREPARED
                        - FAILED
                        - IMPOSSIBLE
                    doc: What happened.
                  - name: reason
                    type:
                      - 'null'
                      - string
                    doc: 'Why it failed. Null: it has not.'
                    default: null
            doc: 'What is said: one of the records this topic carries.'
    cluster.events-value:
      schemaFormat: application/vnd.apache.avro;version=1.9.0
      x-subject: cluster.events-value
      x-version: 8
      x-derived-id: 1585714463
      schema:
        type: record
        name: ClusterEventsValue
        namespace: dev.holdfast
        doc: 'Every decision, with its cause and the rule behind it, in order. Written by: the quorum service. Key: the guest
          or node it is about, or "cluster".'
        fields:
          - name: summary
            type: string
            doc: The record in one line, for people. Derived from the body; nothing reads it back.
          - name: body
            type:
              - type: record
                name: Decision
                doc: One decision of the cluster, with its cause.
                fields:
                  - name: sequence
                    type: long
                    doc: 1, 2, 3 … over all decisions of the cluster, without a gap.
                  - name: cause
                    type:
                      type: record
                      name: Cause
                      doc: Why something was decided.
                      fields:
                        - name: rule
                          type:
                            type: enum
                            name: Rule
                            doc: 'The rule by which something was decided; R-numbers are those of docs/protocol.md. R1_INCARNATION:
                              a newer incarnation discharges the older. R6_SILENCE: two witnesses proved a silence longer
                              than lease, watchdog and margin. R7_IGNORED: a fenced or superseded incarnation is ignored for
                              ever. SIGNATURE: a record counts as a node''s only if the node''s key signed it. R8_POSSIBLE_RUNNERS:
                              a start needs that nothing else may be running the guest. R10_FREEZE: the log is in doubt, or
                              sound again. R11_PROMOTION: a volume changes hands only for one guest, epoch and incarnation.
                              POWER_OFF: power was confirmed off by an agent or a person. SUSPECT: two witnesses sent several
                              beats on a moving log while a node sent none. OWN_REPORT: a node''s own word about itself. MAJORITY:
                              more than half of the voters must be live. COLD_START: after the whole cluster was down the
                              last writer of a guest is waited for. PLACEMENT: where a guest goes. POOL: what the pool of
                              a node''s volumes is fit for, by the node''s own report; who may come, and who leaves. RESTART_POLICY:
                              restart in place, relocation or error. RETENTION: what diverged is kept for so long, by the
                              guest''s specification. OPERATOR: a person asked for it. PROBE: the guest''s probe. TROUBLE:
                              what stays wrong needs a person, until it has been well for the settling time. ALERT: one live
                              node sends each message; another is named if it fails or does not report. BACKUP: a node that
                              holds a replica and does not run the guest backs it up; backups are proven. POWER_FENCING: only
                              the log orders a cut, by a tested level. ROLES: the leading roles leave the busiest node. WATCHDOG:
                              a watchdog device must reset its machine in time. LOG_GAP: a longer gap of the log raises the
                              lease of profile quick.'
                            symbols:
                              - R1_INCARNATION
                              - R6_SILENCE
                              - R7_IGNORED
                              - SIGNATURE
                              - R8_POSSIBLE_RUNNERS
                              - R10_FREEZE
                              - R11_PROMOTION
                              - POWER_OFF
                              - SUSPECT
                              - OWN_REPORT
                              - MAJORITY
                              - COLD_START
                              - PLACEMENT
                              - POOL
                              - RESTART_POLICY
                              - RETENTION
                              - OPERATOR
                              - PROBE
                              - TROUBLE
                              - ALERT
                              - BACKUP
                              - POWER_FENCING
                              - ROLES
                              - WATCHDOG
                              - LOG_GAP
                          doc: The rule by which it was decided.
                        - name: input
                          type:
                            type: record
                            name: Position
                            doc: Where a record stands. Every topic has one partition, so a topic and an offset name one record.
                            fields:
                              - name: topic
                                type: string
                                doc: Name of the topic.
                              - name: offset
                                type: long
                                doc: Offset in its only partition.
                          doc: The record whose consumption completed the decision.
                        - name: logOffset
                          type: long
                          doc: 'Newest offset of node.heartbeats consumed by then: the time of the decision. -1 for none.'
                        - name: evidence
                          type:
                            type: array
                            items:
                              type: record
                              name: Evidence
                              doc: 'What one witness proved about a silence: between its beats at two offsets it certainly
                                lived through that much time.'
                              fields:
                                - name: witness
                                  type: string
                                  doc: Name of the voter that testifies.
                                - name: incarnation
                                  type:
                                    type: record
                                    name: Incarnation
                                    doc: One life of a node, totally ordered by boot, then by k. Once a newer one is on the
                                      log, an older one is dead for ever.
                                    fields:
                                      - name: boot
                                        type: long
                                        doc: 'Boot counter of the machine: one more with every boot, 1 or more.'
                                      - name: k
                                        type: long
                                        doc: Life of the node's services within that boot, 1 or more.
                                  doc: The life of the witness; testimony of two lives is never added up.
                                - name: baseOffset
                                  type: long
                                  doc: Offset on node.heartbeats of its beat that began the proof.
                                - name: offset
                                  type: long
                                  doc: Offset on node.heartbeats of its beat that completed the proof.
                                - name: provenNs
                                  type: long
                                  doc: Time proven, in nanoseconds, already reduced by the greatest clock error.
                          doc: What the witnesses proved; empty where the rule needs none.
                    doc: Why it was decided.
                  - name: event
                    type:
                      - type: record
                        name: SettingsApplied
                        doc: New settings are in force.
                        fields:
                          - name: settings
                            type:
                              type: record
                              name: ClusterSettings
                              doc: Settings that hold for the whole cluster, one record per version under the key "cluster".
                                Written once by the explicit init, then by operators.
                              fields:
                                - name: version
                                  type: long
                                  doc: 1 at init, one more with each change. A record whose version does not follow the one
                                    in force is refused.
                                - name: clusterId
                                  type: string
                                  doc: Kafka's id of the cluster, 22 characters.
                                - name: heartbeatTopicId
                                  type: string
                                  doc: Kafka's id of the topic node.heartbeats, made at init. A topic made anew has another
                                    id and is another log.
                                - name: voters
                                  type:
                                    type: array
                                    items: string
                                  doc: 'Names of the nodes whose beats count as testimony: 3, 5 or 7 different ones, fixed
                                    at init.'
                                - name: nonVoters
                                  type:
                                    type: array
                                    items:
                                      type: record
                                      name: NonVoter
                                      doc: 'A node that was added to a cluster: it holds copies, runs guests, and is fenced
                                        as any other, but its beats are no testimony and count in no majority.'
                                      fields:
                                        - name: name
                                          type: string
                                          doc: 'Name of the node: small letters, digits and dashes, at most 30 characters.'
                                        - name: id
                                          type: int
                                          doc: Number of the node in the cluster, after those of the voters, at most 200.
                                        - name: address
                                          type:
                                            - 'null'
                                            - string
                                          doc: 'Where the others reach its machine. Null: on a cluster of one host it follows
                                            from the id.'
                                          default: null
                                  doc: Nodes that were added since, in the order of their ids. They hold copies and run guests;
                                    their beats are no testimony.
                                  default: []
                                - name: timing
                                  type:
                                    type: record
                                    name: Timing
                                    doc: A timing profile of the lease protocol.
                                    fields:
                                      - name: profile
                                        type: string
                                        doc: 'Name of the profile: "fast", "default", "careful", or a name of one''s own.'
                                      - name: beatMs
                                        type: long
                                        doc: Interval between two heartbeats of a node, in milliseconds; at most a quarter
                                          of the lease.
                                      - name: leaseMs
                                        type: long
                                        doc: How long an acknowledged heartbeat entitles its node to run guests, counted from
                                          its sending, in milliseconds.
                                      - name: wdMs
                                        type: long
                                        doc: 'Watchdog timeout in milliseconds: guests are dead at the latest this long after
                                          the guard was last fed.'
                                      - name: feedMs
                                        type: long
                                        doc: Interval between two feedings of the guard, in milliseconds; at most half of
                                          the watchdog timeout.
                                      - name: marginMs
                                        type: long
                                        doc: What is added to lease and watchdog timeout before a silent node counts as fenced,
                                          in milliseconds.
                                      - name: rho
                                        type: double
                                        doc: 'Greatest rate error of any node''s monotonic clock, as a fraction from 0 to
                                          0.1: 0.001 is 0.1 %.'
                                  doc: Timing of the lease protocol.
                                - name: coldStartWaitMs
                                  type: long
                                  doc: 'After the whole cluster was down: log time in milliseconds to wait for the node that
                                    last wrote a guest''s volume before an older replica is promoted. 0 waits for nobody.'
                                - name: suspectRounds
                                  type: int
                                  doc: How many beats each of two witnesses must have sent on a moving log before a silent
                                    node counts as suspect; 1 or more.
                                - name: nodeKeys
                                  type:
                                    type: map
                                    values: string
                                  doc: 'Public keys by node, with which its beats and reports are verified: Ed25519, X.509
                                    encoding, base64. Empty if records are not signed; otherwise what a node without a key
                                    says counts for nothing.'
                                  default: {}
                                - name: who
                                  type: string
                                  doc: The person who made this version, or in whose name it was made.
                                - name: why
                                  type: string
                                  doc: Why it was made, in that person's words; may be empty.
                                - name: addresses
                                  type:
                                    type: map
                                    values: string
                                  doc: IPv4 address of each node whose address was changed, by node. A node that is not named
                                    has the address it was made with.
                                  default: {}
                                - name: fencing
                                  type:
                                    - 'null'
                                    - type: record
                                      name: FencingSettings
                                      doc: How the power of each node is cut.
                                      fields:
                                        - name: patienceMs
                                          type:
                                            - 'null'
                                            - long
                                          doc: 'How long a node is silent before it loses its power, in milliseconds. Null:
                                            it follows the timing profile.'
                                          default: null
                                        - name: powerOnAfterMs
                                          type: long
                                          doc: How long after the fence the node is switched on again, in milliseconds; 0
                                            if it stays off.
                                        - name: retest
                                          type:
                                            - 'null'
                                            - string
                                          doc: 'When in each quarter the levels are tested again, such as "first sunday 03:00".
                                            Null: never.'
                                          default: null
                                        - name: nodes
                                          type:
                                            type: map
                                            values:
                                              type: array
                                              items:
                                                type: record
                                                name: FenceLevel
                                                doc: One way to cut the power of a node.
                                                fields:
                                                  - name: name
                                                    type: string
                                                    doc: Its name among the levels of that node.
                                                  - name: agent
                                                    type: string
                                                    doc: The fence agent, such as fence_ipmilan; never a path.
                                                  - name: options
                                                    type:
                                                      type: map
                                                      values: string
                                                    doc: Options of the agent, without secrets.
                                                  - name: secrets
                                                    type:
                                                      type: map
                                                      values: string
                                                    doc: By option of the agent, the name of a secret that each node keeps
                                                      in security/fencing.
                                                  - name: outlets
                                                    type:
                                                      type: array
                                                      items: string
                                                    doc: Outlets that are each switched and read in a run of their own; empty
                                                      if the device has none.
                                                  - name: timeoutMs
                                                    type: long
                                                    doc: Time limit of one run of the agent, in milliseconds.
                                          doc: The levels of each node, in the order in which they are tried.
                                  doc: 'How the power of each node is cut. Null: nodes are fenced by silence only.'
                                  default: null
                                - name: gap
                                  type:
                                    - 'null'
                                    - type: record
                                      name: MeasuredGap
                                      doc: How long the log of this cluster stood still when it lost the node with every role.
                                      fields:
                                        - name: losses
                                          type: int
                                          doc: How many such losses were rehearsed.
                                        - name: longestMs
                                          type: long
                                          doc: The longest gap that was seen, in milliseconds; 0 if none was, 10000 at most.
                                  doc: 'The measured gap of this cluster''s log. Null: it was not measured, and 4 s are assumed.'
                                  default: null
                            doc: The settings.
                      - type: record
                        name: SettingsRefused
                        doc: Settings were refused; the ones before stay in force.
                        fields:
                          - name: version
                            type: long
                            doc: Version of the refused settings.
                          - name: reason
                            type: string
                            doc: Why, with what would be accepted.
                      - type: record
                        name: ClusterFrozen
                        doc: 'The log is in doubt: nothing is started until it is sound again. Evidence and fencing go on.'
                        fields:
                          - name: reason
                            type: string
                            doc: What was found, for people.
                      - type: record
                        name: ClusterThawed
                        doc: The log is sound again, and guests are started again.
                        fields:
                          - name: reason
                            type: string
                            doc: What made it so, for people.
                      - type: record
                        name: DecisionsSuspended
                        doc: 'Fewer than a majority of voters are live: nothing is started or moved.'
                        fields:
                          - name: live
                            type: int
                            doc: How many voters are live.
                          - name: voters
                            type: int
                            doc: How many voters there are.
                      - type: record
                        name: DecisionsResumed
                        doc: A majority of voters is live again.
                        fields:
                          - name: live
                            type: int
                            doc: How many voters are live.
                          - name: voters
                            type: int
                            doc: How many voters there are.
                      - type: record
                        name: ColdStartNoticed
                        doc: 'The whole cluster was down: a majority of voters has come back on new boots, and nobody from
                          before is left.'
                        fields:
                          - name: returned
                            type: string
                            doc: The voters that came back, for people.
                      - type: record
                        name: ColdStartEnded
                        doc: Nothing of the cold start is waited for any more.
                        fields:
                          - name: reason
                            type: string
                            doc: Why, for people.
                      - type: record
                        name: RecordRefused
                        doc: A record could not be used and changed nothing else. Unreadable ones are on dead.letters.
                        fields:
                          - name: topic
                            type: string
                            doc: Topic where it stands.
                          - name: offset
                            type: long
                            doc: Offset where it stands.
                          - name: reason
                            type: string
                            doc: What is wrong with it.
                      - type: record
                        name: CommandAnswered
                        doc: The answer to an operator's command.
                        fields:
                          - name: commandId
                            type: string
                            doc: Id of the command.
                          - name: target
                            type: string
                            doc: The guest or node the command was about.
                          - name: accepted
                            type: boolean
                            doc: 'True if it was accepted: what follows is told by other events. False if nothing is done.'
                          - name: answer
                            type: string
                            doc: What is going to happen, or why nothing is, for people.
                      - type: record
                        name: NodeJoined
                        doc: The first beat of a new incarnation was accepted; all older ones are dead for ever.
                        fields:
                          - name: node
                            type: string
                            doc: Name of the node.
                          - name: incarnation
                            type: Incarnation
                            doc: Its new life.
                          - name: previous
                            type:
                              - 'null'
                              - Incarnation
                            doc: 'The incarnation before. Null: there was none on this log.'
                            default: null
                          - name: beat
                            type:
                              type: record
                              name: Heartbeat
                              doc: A node is alive and asks for its lease. What it quotes was read before the clock reading
                                in sentAtNs, and the record was sent after it. The broker's acknowledgement of this record
                                is the renewal of the lease.
                              fields:
                                - name: node
                                  type: string
                                  doc: Name of the node that wrote it; equal to the record's key.
                                - name: topicId
                                  type: string
                                  doc: Kafka's id of the topic node.heartbeats as this node found it when it read the log
                                    to its end. A beat with another id was meant for another log.
                                - name: incarnation
                                  type: Incarnation
                                  doc: The life of the node that speaks.
                                - name: bootId
                                  type: string
                                  doc: 'Identity of the machine''s boot. Only equality means anything: beats with one boot
                                    counter must carry one boot id.'
                                - name: seq
                                  type: long
                                  doc: 'Number of this beat within its incarnation: 1, 2, 3 …'
                                - name: seen
                                  type:
                                    type: map
                                    values:
                                      type: record
                                      name: HeartbeatSeen
                                      doc: The newest beat of another voter that the writer of a heartbeat had read.
                                      fields:
                                        - name: incarnation
                                          type: Incarnation
                                          doc: Incarnation of the node that wrote that beat.
                                        - name: seq
                                          type: long
                                          doc: 'Number of that beat within its incarnation. Offsets alone do not tell: after
                                            a cut of the log they are given again.'
                                        - name: offset
                                          type: long
                                          doc: Offset of that beat on node.heartbeats.
                                        - name: seenAtNs
                                          type: long
                                          doc: Reading of the reader's witness clock right after it read that beat, in nanoseconds
                                            since the reader's boot.
                                  doc: For each other voter, by name, the newest beat of it that this node had read. A voter
                                    that was never read is missing.
                                - name: ackedSeq
                                  type: long
                                  doc: Number of the newest own beat whose acknowledgement this node had received; 0 before
                                    the first one of this incarnation.
                                - name: ackedOffset
                                  type: long
                                  doc: Offset of that beat; -1 before the first one of this incarnation.
                                - name: sentAtNs
                                  type: long
                                  doc: 'Reading of this node''s witness clock at sending, in nanoseconds. A monotonic clock
                                    that begins at boot: comparable only within one boot of one node.'
                                - name: leaseMs
                                  type: long
                                  doc: How long the acknowledgement of this beat is worth, counted from its sending, in milliseconds.
                                - name: wdMs
                                  type: long
                                  doc: 'This node''s watchdog timeout in milliseconds: its guests are dead at the latest this
                                    long after the guard was last fed.'
                                - name: guardKind
                                  type: string
                                  doc: 'What stands for the hardware timer: "process", or the name of a device; "none" for
                                    a node without a guard, which must not run guests.'
                                - name: settingsVersion
                                  type: long
                                  doc: Version of the cluster settings this node works with; 0 if it has none yet.
                                - name: running
                                  type:
                                    type: map
                                    values: long
                                  doc: Guests this node runs or may be starting, by name, with the epoch of each. Empty for
                                    none.
                                - name: pool
                                  type:
                                    - 'null'
                                    - type: record
                                      name: PoolHealth
                                      doc: What a node found when it last looked at the pool of its volumes.
                                      fields:
                                        - name: pool
                                          type: string
                                          doc: Its name.
                                        - name: state
                                          type:
                                            type: enum
                                            name: PoolState
                                            doc: 'What a node last learned of its pool''s devices, from the best to the worst.
                                              ONLINE: every device answers. DEGRADED: redundancy is lost, data is not; a device
                                              is missing, offline or broken. UNREADABLE: the pool''s commands failed or did
                                              not answer in time, so nothing is known. FAULTED: data is lost or cannot be
                                              reached; too many devices are gone, or the pool takes no more reads or writes.'
                                            symbols:
                                              - ONLINE
                                              - DEGRADED
                                              - UNREADABLE
                                              - FAULTED
                                          doc: State of its devices.
                                        - name: sizeBytes
                                          type: long
                                          doc: What it can hold in all, in bytes; 0 if that is not known.
                                        - name: usedBytes
                                          type: long
                                          doc: How much of that is taken, in bytes, from 0 to sizeBytes.
                                        - name: errors
                                          type: long
                                          doc: Errors of reading, writing and checksums over all devices, and of data that
                                            is lost for good, since they were last cleared; 0 or more.
                                        - name: scrubbedAt
                                          type:
                                            - 'null'
                                            - type: long
                                              logicalType: timestamp-millis
                                          doc: 'When the last complete scrub ended, on the node''s own wall clock. Null: there
                                            was none.'
                                          default: null
                                        - name: detail
                                          type: string
                                          doc: 'One line for a person: which device is gone, why nothing could be read. Empty
                                            if all is well.'
                                  doc: 'What the node found when it last looked at the pool of its volumes. Null: it has none,
                                    as one that keeps volumes in directories, or has not looked yet.'
                                  default: null
                                - name: host
                                  type:
                                    - 'null'
                                    - type: record
                                      name: MachineHost
                                      doc: What a node has for virtual machines, and its network interfaces.
                                      fields:
                                        - name: qemu
                                          type:
                                            - 'null'
                                            - string
                                          doc: 'Version of its QEMU, for example 7.2. Null: it has none.'
                                          default: null
                                        - name: kvm
                                          type: boolean
                                          doc: Whether its processor executes machines.
                                        - name: memoryBytes
                                          type: long
                                          doc: Memory of the node, in bytes.
                                        - name: bridges
                                          type:
                                            type: array
                                            items: string
                                          doc: Its network bridges, by name, at most 64.
                                        - name: interfaces
                                          type:
                                            type: array
                                            items:
                                              type: record
                                              name: HostInterface
                                              doc: A network interface of a node.
                                              fields:
                                                - name: names
                                                  type:
                                                    type: array
                                                    items: string
                                                  doc: Its name, then its alternative names; at most 8.
                                                - name: hardware
                                                  type: string
                                                  doc: Its hardware address, for example 52:54:00:3a:91:07; empty if it has
                                                    none.
                                                - name: carrier
                                                  type:
                                                    type: enum
                                                    name: Carrier
                                                    doc: 'Whether an interface has a link. UP: it has. DROPPED: it has had
                                                      none for less than 1.2 s. DOWN: it has had none for longer. RETURNED:
                                                      it has had one again for less than 10 s.'
                                                    symbols:
                                                      - UP
                                                      - DROPPED
                                                      - DOWN
                                                      - RETURNED
                                                  doc: Whether it has a link. A bridge has one if one of its uplinks has.
                                                - name: addresses
                                                  type:
                                                    type: array
                                                    items: string
                                                  doc: The IPv4 addresses of the machine itself, for example 10.77.0.11/24;
                                                    at most 16. Those of guests are left out.
                                          doc: 'Its network interfaces, at most 64. Empty: they are not known.'
                                          default: []
                                  doc: 'What the node has for virtual machines, when that is news. Null: as it was said before.'
                                  default: null
                                - name: roles
                                  type:
                                    - 'null'
                                    - type: record
                                      name: NodeRoles
                                      doc: The leading roles that a node holds, by its own word.
                                      fields:
                                        - name: controller
                                          type: boolean
                                          doc: Whether it is Kafka's active controller.
                                        - name: leadsLog
                                          type: boolean
                                          doc: Whether its broker leads every topic of which it has a copy.
                                        - name: decides
                                          type: boolean
                                          doc: Whether it runs the decision maker.
                                        - name: inSync
                                          type: boolean
                                          doc: Whether its broker is in sync and its decision maker or standby has caught
                                            up.
                                  doc: 'The leading roles that a voter holds. Null: it is no voter, or does not know them.'
                                  default: null
                            doc: That first beat.
                          - name: offset
                            type: long
                            doc: Offset of that beat on node.heartbeats.
                      - type: record
                        name: NodeLapsed
                        doc: An incarnation filed that its lease ended, or that it was stopped. Its guests still count as
                          possible runners until they are discharged.
                        fields:
                          - name: node
                            type: string
                            doc: Name of the node.
                          - name: incarnation
                            type: Incarnation
                            doc: The life that ended.
                          - name: reason
                            type:
                              type: enum
                              name: LapsedReason
                              doc: 'Why an incarnation of a node ended. LEASE_EXPIRED: no acknowledgement came in time. GUARD_EXPIRED:
                                the guard was not fed in time. GUARD_LOST: the guard died. SUSPENDED: the machine was suspended,
                                or its clocks disagreed. STOPPED: an orderly stop, after the guests were drained or stopped.'
                              symbols:
                                - LEASE_EXPIRED
                                - GUARD_EXPIRED
                                - GUARD_LOST
                                - SUSPENDED
                                - STOPPED
                            doc: What ended it.
                          - name: detail
                            type: string
                            doc: What happened, for people.
                      - type: record
                        name: NodeSuspected
                        doc: A node is silent on a moving log. News, and no licence to start anything.
                        fields:
                          - name: node
                            type: string
                            doc: Name of the node.
                          - name: incarnation
                            type: Incarnation
                            doc: The life that is suspected.
                          - name: lastOffset
                            type: long
                            doc: Offset of its last beat on node.heartbeats.
                      - type: record
                        name: SuspicionCleared
                        doc: A suspected node has beaten again.
                        fields:
                          - name: node
                            type: string
                            doc: Name of the node.
                          - name: incarnation
                            type: Incarnation
                            doc: The life that was suspected.
                      - type: record
                        name: NodeFenced
                        doc: An incarnation is proven unable to run anything; it is ignored for ever.
                        fields:
                          - name: node
                            type: string
                            doc: Name of the node.
                          - name: incarnation
                            type: Incarnation
                            doc: The life that was fenced.
                          - name: proof
                            type: string
                            doc: The proof in one sentence; its parts are in the cause.
                      - type: record
                        name: NodeDraining
                        doc: A node gives its guests away and takes none, until its next incarnation.
                        fields:
                          - name: node
                            type: string
                            doc: Name of the node.
                          - name: incarnation
                            type: Incarnation
                            doc: The life that is drained.
                      - type: record
                        name: MaintenanceBegun
                        doc: A node gives its guests away and takes none until its maintenance ends, also in its next incarnations.
                        fields:
                          - name: node
                            type: string
                            doc: Name of the node.
                      - type: record
                        name: MaintenanceEnded
                        doc: A node that was in maintenance takes guests again.
                        fields:
                          - name: node
                            type: string
                            doc: Name of the node.
                      - type: record
                        name: NodeShuttingDown
                        doc: A node is about to be stopped in an orderly way, and takes no guest until its next incarnation.
                        fields:
                          - name: node
                            type: string
                            doc: Name of the node.
                          - name: incarnation
                            type: Incarnation
                            doc: The life that is to end.
                          - name: policy
                            type:
                              type: enum
                              name: ShutdownPolicy
                              doc: 'What becomes of the guests of a node that is shut down in an orderly way. FAILOVER: they
                                move; one that no node can take is stopped, and recovered elsewhere once the node has stopped.
                                FREEZE: they are stopped and stay where they are, until the node is back. MIGRATE: they move;
                                one that no node can take runs on, and the node waits for it. CONDITIONAL: FREEZE if the node
                                comes back at once, FAILOVER if it is switched off.'
                              symbols:
                                - FAILOVER
                                - FREEZE
                                - MIGRATE
                                - CONDITIONAL
                            doc: What becomes of its guests; never CONDITIONAL.
                      - type: record
                        name: PoolChanged
                        doc: The pool of a node's volumes means something else for guests than before, or means the same for
                          another reason.
                        fields:
                          - name: node
                            type: string
                            doc: Name of the node.
                          - name: incarnation
                            type: Incarnation
                            doc: The life of the node that reported it.
                          - name: from
                            type:
                              - 'null'
                              - type: enum
                                name: PoolStanding
                                doc: 'What a pool''s health means for the guests of its node. FIT: nothing is wrong with it.
                                  WARNS: someone should look at it; guests may run on it and come to it. UNREADABLE: nothing
                                  is known of it; guests stay where they are, and none comes. FULL: it has no room; guests
                                  leave it where policy says so, and none comes. FAULTED: it has lost data or does not answer;
                                  guests leave it where policy says so, and none comes.'
                                symbols:
                                  - FIT
                                  - WARNS
                                  - UNREADABLE
                                  - FULL
                                  - FAULTED
                            doc: 'What the pool meant until now. Null: nothing was known of it.'
                            default: null
                          - name: verdict
                            type:
                              - 'null'
                              - type: record
                                name: PoolVerdict
                                doc: What was decided about a node's pool.
                                fields:
                                  - name: standing
                                    type: PoolStanding
                                    doc: What it means for guests.
                                  - name: health
                                    type: PoolHealth
                                    doc: What the node found then. It may have found more of the same since.
                            doc: 'What it means from now on, and why. Null: the node has no pool any more.'
                            default: null
                      - type: record
                        name: BeatRefused
                        doc: A beat cannot be accepted and changes nothing. Filed once per incarnation.
                        fields:
                          - name: node
                            type: string
                            doc: Name in which the beat was sent.
                          - name: incarnation
                            type: Incarnation
                            doc: The life the beat names.
                          - name: offset
                            type: long
                            doc: Offset of the beat on node.heartbeats.
                          - name: reason
                            type: string
                            doc: Why it cannot be accepted.
                      - type: record
                        name: ImpersonationRejected
                        doc: Somebody wrote in a node's name who does not have its key. The record is on dead.letters and
                          changed nothing else.
                        fields:
                          - name: node
                            type: string
                            doc: In whose name it was written.
                          - name: topic
                            type: string
                            doc: Topic where it stands.
                          - name: offset
                            type: long
                            doc: Offset where it stands.
                          - name: reason
                            type: string
                            doc: What is wrong with its signature.
                      - type: record
                        name: StartGuest
                        doc: Recovery on that node is to start the guest, under that epoch and in that incarnation, and in
                          no other.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest; equal to the record's key.
                          - name: epoch
                            type: long
                            doc: Number of this attempt, greater than any before in the cluster. The node files it and never
                              starts the guest under it, or a lower one, again.
                          - name: node
                            type: string
                            doc: Name of the node that is to start it.
                          - name: incarnation
                            type: Incarnation
                            doc: The life of that node for which the order holds; any other refuses it.
                          - name: newVolume
                            type: boolean
                            doc: 'True only for a guest that has never started: an empty volume is made. False: its live volume
                              must be there.'
                          - name: spec
                            type:
                              type: record
                              name: GuestSpec
                              doc: 'A guest as its owner describes it: one process tree with one replicated volume, running
                                on at most one node. Command, environment values and probe may contain placeholders such as
                                ${volume}.'
                              fields:
                                - name: name
                                  type: string
                                  doc: 'Name of the guest, unique in the cluster: 1 to 40 characters a-z, 0-9 or ''-''.'
                                - name: command
                                  type:
                                    type: array
                                    items: string
                                  doc: 'Program and arguments, not a shell line: 1 to 256 of them, together at most 16,384
                                    characters. Placeholders are expanded. A virtual machine has none.'
                                - name: environment
                                  type:
                                    type: map
                                    values: string
                                  doc: 'Variables set for the process on top of a small default environment: at most 128,
                                    together at most 16,384 characters. Stored in clear. Names beginning with HOLDFAST_ are
                                    refused.'
                                - name: volume
                                  type:
                                    type: enum
                                    name: VolumeKind
                                    doc: 'How a guest''s volume is stored, snapshotted and sent. ANY: however a node keeps
                                      its volumes. DIRECTORY: a plain directory; a snapshot copies changed files while the
                                      guest is paused, an increment is the changed blocks. ZFS: a dataset of a ZFS pool.'
                                    symbols:
                                      - ANY
                                      - DIRECTORY
                                      - ZFS
                                  doc: How its data is stored, snapshotted and sent.
                                - name: address
                                  type:
                                    - 'null'
                                    - string
                                  doc: 'IPv4 address of its own, bound on whichever node it runs. For a machine on a bridge
                                    it only tells the probe where to ask. Null: the cluster assigns one, or it is that of
                                    its node.'
                                  default: null
                                - name: port
                                  type: int
                                  doc: Port of its service at that address, 1 to 65535.
                                - name: probe
                                  type:
                                    - type: record
                                      name: ProbeSpecTcp
                                      doc: The guest answers when a TCP connection to its address and port opens.
                                      fields:
                                        - name: timing
                                          type:
                                            type: record
                                            name: ProbeTiming
                                            doc: When a guest is probed, and when its silence counts.
                                            fields:
                                              - name: intervalMs
                                                type: long
                                                doc: From the start of one probe to the start of the next, in milliseconds,
                                                  100 to 600000.
                                              - name: timeoutMs
                                                type: long
                                                doc: A probe without an answer for this long has failed, in milliseconds,
                                                  50 to 60000.
                                              - name: failuresBeforeDown
                                                type: int
                                                doc: Silent probes in a row after which a program that has answered is restarted,
                                                  1 to 100. Silence does not count while Holdfast freezes, snapshots or restores
                                                  the guest.
                                              - name: startWithinMs
                                                type: long
                                                doc: Time for its first answer after a start, a machine's reboot or a changed
                                                  probe, in milliseconds, 1000 to 3600000. Each failed start doubles it, up
                                                  to an hour, so that a database can finish a long recovery.
                                          doc: When to probe, and when silence counts.
                                    - type: record
                                      name: ProbeSpecHttp
                                      doc: The guest answers when a GET of the path, at its address and port, returns a status
                                        within the range. Redirects are not followed.
                                      fields:
                                        - name: path
                                          type: string
                                          doc: 'Path of the request: begins with ''/'', at most 2,048 characters; placeholders
                                            are expanded.'
                                        - name: leastStatus
                                          type: int
                                          doc: Lowest HTTP status that counts as an answer, 100 to 599.
                                        - name: mostStatus
                                          type: int
                                          doc: Highest HTTP status that counts as an answer, leastStatus to 599.
                                        - name: timing
                                          type: ProbeTiming
                                          doc: When to probe, and when silence counts.
                                    - type: record
                                      name: ProbeSpecSql
                                      doc: The guest answers when a query over JDBC returns.
                                      fields:
                                        - name: url
                                          type: string
                                          doc: JDBC URL, begins with "jdbc:", at most 2,048 characters; placeholders are expanded.
                                        - name: user
                                          type:
                                            - 'null'
                                            - string
                                          doc: 'Database user. Null: the database wants none.'
                                          default: null
                                        - name: password
                                          type:
                                            - 'null'
                                            - string
                                          doc: 'Password of that user, stored in clear unless it is secret-file:PATH. Use
                                            one that can do nothing but run the query. Null: the database wants none.'
                                          default: null
                                        - name: query
                                          type: string
                                          doc: One statement that returns quickly, for example SELECT 1; at most 2,048 characters.
                                        - name: timing
                                          type: ProbeTiming
                                          doc: When to probe, and when silence counts.
                                    - type: record
                                      name: ProbeSpecCommand
                                      doc: The guest answers when a program on its node ends with status 0 within the timeout;
                                        it runs as the guest's user.
                                      fields:
                                        - name: command
                                          type:
                                            type: array
                                            items: string
                                          doc: Program and arguments, as a guest's; placeholders are expanded.
                                        - name: timing
                                          type: ProbeTiming
                                          doc: When to probe, and when silence counts.
                                    - type: record
                                      name: ProbeSpecAgent
                                      doc: The guest, a virtual machine, answers when the QEMU guest agent in it does.
                                      fields:
                                        - name: timing
                                          type: ProbeTiming
                                          doc: When to probe, and when silence counts.
                                    - type: record
                                      name: ProbeSpecRdp
                                      doc: The guest answers when Remote Desktop replies to a connection request.
                                      fields:
                                        - name: timing
                                          type: ProbeTiming
                                          doc: When to probe, and when silence counts.
                                  doc: How to find out that its service answers.
                                - name: restart
                                  type:
                                    type: record
                                    name: RestartPolicy
                                    doc: 'What may follow a crash without a person: restarts in place, then relocations, then
                                      the error state.'
                                    fields:
                                      - name: maxRestarts
                                        type: int
                                        doc: Restarts in place within the window and since the last relocation, 0 to 100.
                                      - name: windowMs
                                        type: long
                                        doc: Restarts longer ago are forgotten, in milliseconds, 1000 to 86400000.
                                      - name: backOffMs
                                        type: long
                                        doc: Wait before the first restart in place, in milliseconds, 0 to 600000; doubled
                                          for each one that follows.
                                      - name: maxBackOffMs
                                        type: long
                                        doc: The wait never grows beyond this, in milliseconds, backOffMs to 3600000.
                                      - name: maxRelocations
                                        type: int
                                        doc: Relocations within the relocation window, 0 to 100.
                                      - name: relocationWindowMs
                                        type: long
                                        doc: Relocations longer ago are forgotten, in milliseconds, windowMs to 2592000000.
                                      - name: onShutdown
                                        type:
                                          type: enum
                                          name: RestartPolicyOnShutdown
                                          doc: 'What follows an orderly shutdown from inside. START: the guest starts again.
                                            STAY: it counts as stopped.'
                                          symbols:
                                            - START
                                            - STAY
                                        doc: What follows an orderly shutdown from inside.
                                        default: START
                                      - name: retryErrorMs
                                        type: long
                                        doc: 'Wait before an error that came from crashes is tried again, in milliseconds,
                                          at most 900000; doubled for each retry that follows. 0: never.'
                                        default: 60000
                                  doc: What follows a crash.
                                - name: replication
                                  type:
                                    type: record
                                    name: ReplicationPolicy
                                    doc: How often a guest's volume is copied to the other nodes.
                                    fields:
                                      - name: intervalMs
                                        type: long
                                        doc: 'From one snapshot to the next, in milliseconds, 1000 to 86400000: roughly the
                                          data that a lost node costs. A slow transfer does not stretch it. After a stall,
                                          the node takes one snapshot at once and counts the skipped ones as missed. Each
                                          guest''s schedule is shifted by up to a tenth of it, five seconds at most, so that
                                          guests are not paused together.'
                                      - name: maxPauseMs
                                        type: long
                                        doc: A snapshot for which the guest would have to be paused longer is dropped, in
                                          milliseconds, 10 to 2000. That counts as a failure, and doctor reports three in
                                          a row. After a pause or a hook, the next snapshot waits for a quarter of that time,
                                          ten seconds at most.
                                      - name: keep
                                        type: int
                                        doc: Snapshots kept at the node that runs the guest, 1 to 100.
                                      - name: keepTargets
                                        type: int
                                        doc: Complete snapshots kept at each target, 1 to 100.
                                      - name: keepDivergentMs
                                        type:
                                          - 'null'
                                          - long
                                        doc: 'A divergent branch is deleted after so much log time, in milliseconds, 3600000
                                          or more, but only while its guest runs. That time does not pass while the cluster
                                          is down, and it starts again after a restart of all nodes. Null: never.'
                                        default: null
                                      - name: hook
                                        type:
                                          - 'null'
                                          - type: record
                                            name: FreezeHook
                                            doc: Commands around each snapshot that bring the guest's data into a state from
                                              which its application goes on without recovery. They run on the guest's node,
                                              beside the guest.
                                            fields:
                                              - name: freeze
                                                type:
                                                  type: array
                                                  items: string
                                                doc: Program and arguments, run to its end before the guest is paused. Failed
                                                  probes do not count from here to the end of thaw, for 5 minutes at most.
                                                  After an agent's freeze or thaw has failed, they do not count for up to
                                                  a minute.
                                              - name: thaw
                                                type:
                                                  type: array
                                                  items: string
                                                doc: Program and arguments, run once the guest runs again, also if freezing
                                                  failed; empty for none. If it fails, it is not repeated before the next
                                                  snapshot.
                                              - name: timeoutMs
                                                type: long
                                                doc: A command that takes longer is killed and has failed, in milliseconds,
                                                  100 to 60000.
                                              - name: onFailure
                                                type:
                                                  type: enum
                                                  name: FreezeHookOnFailure
                                                  doc: 'What becomes of a snapshot whose freeze command failed or took too
                                                    long. TAKE: it is taken all the same, as after a crash. DROP: there is
                                                    none this time.'
                                                  symbols:
                                                    - TAKE
                                                    - DROP
                                                doc: What becomes of the snapshot if freezing failed.
                                        doc: 'Makes snapshots application-consistent. Null: they are as after a crash.'
                                        default: null
                                      - name: targets
                                        type:
                                          type: array
                                          items: string
                                        doc: 'Names of the nodes that hold the volume, at least two: the guest runs on one
                                          of them and the others get replicas. Empty means all nodes.'
                                        default: []
                                      - name: hookTimeoutMs
                                        type:
                                          - 'null'
                                          - long
                                        doc: 'Without a hook: how long a machine''s agent may take to freeze it, in milliseconds,
                                          100 to 60000. Null: 10000.'
                                        default: null
                                      - name: mode
                                        type:
                                          type: enum
                                          name: ReplicationPolicyMode
                                          doc: 'How a volume is replicated. SNAPSHOTS: at each interval. SYNCHRONOUS: besides,
                                            a second node has each write before the machine sees it done.'
                                          symbols:
                                            - SNAPSHOTS
                                            - SYNCHRONOUS
                                        doc: Synchronous is for machines only. It makes zero the default of maxDataLoss.
                                        default: SNAPSHOTS
                                  doc: How often its volume is copied to the other nodes.
                                - name: maxDataLossMs
                                  type:
                                    - 'null'
                                    - long
                                  doc: 'A recovery that would lose more than this, in milliseconds, waits for a person. Null:
                                    recover whatever is lost, and state the loss.'
                                  default: null
                                - name: requestedState
                                  type:
                                    type: enum
                                    name: RequestedState
                                    doc: 'What a guest''s owner wants; what is true is decided by the log. STARTED: it is
                                      to run on exactly one node. STOPPED: it is to run nowhere, and its replicas stay; an
                                      error stays one until it is cleared. DISABLED: as stopped, and an error is cleared.
                                      IGNORED: nothing is decided about it; it is neither started, stopped, moved nor recovered.'
                                    symbols:
                                      - STARTED
                                      - STOPPED
                                      - DISABLED
                                      - IGNORED
                                  doc: What its owner wants.
                                - name: nodes
                                  type:
                                    type: record
                                    name: NodeRules
                                    doc: Where a guest may run.
                                    fields:
                                      - name: allowed
                                        type:
                                          type: array
                                          items: string
                                        doc: Names of the nodes it may run on; empty means all.
                                      - name: preferred
                                        type:
                                          type: array
                                          items: string
                                        doc: Names of the nodes tried first, in this order; empty means no preference. Each
                                          must be allowed.
                                      - name: failback
                                        type: boolean
                                        doc: 'True: a running guest returns to the first preferred node that can take it,
                                          once it has run for a minute and that node has a replica of this run. That is a
                                          short outage each time. It does not return to a node where it failed. False: it
                                          stays where it is after a failover.'
                                        default: false
                                      - name: leaveUnfitPool
                                        type: boolean
                                        doc: 'True if a running guest is to move off a node whose pool is full or faulted,
                                          if another node can take it; a short outage each time. Default: true.'
                                        default: true
                                  doc: Where it may run.
                                - name: stopGraceMs
                                  type: long
                                  doc: In an orderly stop, the time from SIGTERM to SIGKILL, in milliseconds, 0 to 600000.
                                    A machine's power button is pressed every five seconds instead, and a machine that names
                                    none gets 120000.
                                - name: drill
                                  type:
                                    type: enum
                                    name: DrillPolicy
                                    doc: 'What may be rehearsed with a guest, by its owner''s word. FORBIDDEN: nothing. SWITCHOVER:
                                      an orderly move to another node and back, without loss. PULL: also the loss of the node
                                      it runs on, with the outage and the data loss of a real one.'
                                    symbols:
                                      - FORBIDDEN
                                      - SWITCHOVER
                                      - PULL
                                  doc: 'What may be rehearsed with it. Default: an orderly move to another node and back.'
                                  default: SWITCHOVER
                                - name: network
                                  type:
                                    - 'null'
                                    - type: record
                                      name: GuestNetwork
                                      doc: Where the machine that runs a guest has the guest's address while it runs.
                                      fields:
                                        - name: interfaceName
                                          type: string
                                          doc: Network interface to which the node adds the address while the guest runs,
                                            1 to 15 characters. Every node that may run it needs one of that name.
                                        - name: prefix
                                          type: int
                                          doc: With an interface it needs the length of its network, 1 to 32, as in 10.77.0.50/24.
                                  doc: 'Where the machine that runs it adds its address while it runs. Null: nowhere; the
                                    address is there, or of the loopback.'
                                  default: null
                                - name: runAs
                                  type:
                                    - 'null'
                                    - type: record
                                      name: RunAs
                                      doc: The account that a guest's processes run as, by name or number.
                                      fields:
                                        - name: user
                                          type: string
                                          doc: Account that its processes run as, by name or number, 1 to 32 characters. The
                                            node must run as root and know it. Without one, a program runs as the node does,
                                            and a node that is root runs QEMU as user and group 60999, which need no account.
                                        - name: group
                                          type:
                                            - 'null'
                                            - string
                                          doc: 'Group. Null: the user''s own, and all that the user is a member of.'
                                          default: null
                                  doc: 'The account that its processes run as. Null: that of the node, usually root.'
                                  default: null
                                - name: limits
                                  type:
                                    - 'null'
                                    - type: record
                                      name: ResourceLimits
                                      doc: What all processes of a guest together may take of the machine that runs it.
                                      fields:
                                        - name: memoryBytes
                                          type:
                                            - 'null'
                                            - long
                                          doc: 'Memory in bytes for all its processes together, 16 MiB to 64 TiB. It needs
                                            cgroup v2, which the package''s unit has; elsewhere the guest runs without limits,
                                            and its log says so. Null: no limit.'
                                          default: null
                                        - name: milliCpus
                                          type:
                                            - 'null'
                                            - int
                                          doc: 'Processors for all its processes together, 0.01 to 4096; the log holds thousandths.
                                            It needs cgroup v2 too. Null: no limit.'
                                          default: null
                                  doc: 'What its processes may take of the machine. Null: whatever there is.'
                                  default: null
                                - name: machine
                                  type:
                                    - 'null'
                                    - type: record
                                      name: MachineSpec
                                      doc: 'A virtual machine: what its owner sees of it, whichever node runs it.'
                                      fields:
                                        - name: memoryBytes
                                          type: long
                                          doc: Memory in bytes, 64 MiB to 16 TiB. QEMU takes about 130 MiB more.
                                        - name: cpus
                                          type: int
                                          doc: Processors, 1 to 288.
                                        - name: cpu
                                          type: string
                                          doc: Model of the processor that all its nodes have, such as Westmere; host is that
                                            of the node. An emulated machine that names none gets max.
                                        - name: type
                                          type:
                                            - 'null'
                                            - string
                                          doc: 'Versioned type of the machine, for example pc-q35-7.2. A new guest that names
                                            none is given the newest that all its nodes know. Null: the newest that the node
                                            which starts it knows.'
                                          default: null
                                        - name: firmware
                                          type:
                                            type: enum
                                            name: MachineSpecFirmware
                                            doc: 'What boots a virtual machine. BIOS: SeaBIOS. UEFI: OVMF, whose variables
                                              are kept in the data folder.'
                                            symbols:
                                              - BIOS
                                              - UEFI
                                          doc: What boots it. UEFI needs the package ovmf.
                                        - name: disks
                                          type:
                                            type: array
                                            items:
                                              type: record
                                              name: MachineDisk
                                              doc: A disk of a virtual machine, or a disc in its drive.
                                              fields:
                                                - name: file
                                                  type: string
                                                  doc: 'Raw image, by its path in the guest''s data folder. A machine has
                                                    1 to 32, in boot order. A cdrom may be `none`, or have an absolute path:
                                                    on a node that lacks it the drive is empty, and the start fails only if
                                                    nothing else boots.'
                                                - name: bus
                                                  type:
                                                    type: enum
                                                    name: MachineDiskBus
                                                    doc: 'How a virtual machine sees a disk. VIRTIO: fastest. SCSI: over virtio-scsi.
                                                      SATA: what Windows knows without further drivers.'
                                                    symbols:
                                                      - VIRTIO
                                                      - SCSI
                                                      - SATA
                                                  doc: How the machine sees it. A cdrom that names none gets sata.
                                                - name: kind
                                                  type:
                                                    type: enum
                                                    name: MachineDiskKind
                                                    doc: 'Whether a disk of a virtual machine is written to. DISK: it is.
                                                      CDROM: an ISO image, read only.'
                                                    symbols:
                                                      - DISK
                                                      - CDROM
                                                  doc: Whether it is written to.
                                                - name: sizeBytes
                                                  type:
                                                    - 'null'
                                                    - long
                                                  doc: 'Size in bytes, 1 MiB to 64 TiB. A sparse disk is made if the file
                                                    is missing. A larger size grows the disk while the machine runs, or else
                                                    at its next start; on directories, the next snapshot then reads the whole
                                                    disk. A smaller one is refused. Null: the file has to be there.'
                                                  default: null
                                                - name: serial
                                                  type:
                                                    - 'null'
                                                    - string
                                                  doc: 'Serial number, 1 to 20 ASCII characters. Null: QEMU''s own, or none
                                                    on virtio.'
                                                  default: null
                                                - name: wwn
                                                  type:
                                                    - 'null'
                                                    - string
                                                  doc: 'World wide name on scsi or sata, such as 0x5000c500a1b2c3d4. Null:
                                                    none.'
                                                  default: null
                                          doc: 1 to 32 disks, in the order in which they are tried at boot.
                                        - name: network
                                          type:
                                            type: array
                                            items:
                                              type: record
                                              name: MachineNetwork
                                              doc: 'A network card of a virtual machine: on a bridge, or behind forwarded
                                                ports.'
                                              fields:
                                                - name: bridge
                                                  type:
                                                    - 'null'
                                                    - string
                                                  doc: 'Bridge of that name on every node that may run it. The machine configures
                                                    its own address. It has at most 8 cards. Null: ports are forwarded.'
                                                  default: null
                                                - name: forward
                                                  type:
                                                    type: map
                                                    values: int
                                                  doc: 'Ports at the guest''s address that lead to ports inside, as {8080:
                                                    80}, at most 64. This needs no bridge or rights. The machine has 10.0.2.15/24
                                                    and reaches nothing outside. Empty: it is on a bridge.'
                                                - name: mac
                                                  type:
                                                    - 'null'
                                                    - string
                                                  doc: 'Hardware address, the same on every node. Null: one that follows from
                                                    the guest''s name.'
                                                  default: null
                                                - name: model
                                                  type:
                                                    type: enum
                                                    name: MachineNetworkModel
                                                    doc: 'How a virtual machine sees a network card. VIRTIO: fastest. E1000E:
                                                      what Windows knows without further drivers. E1000: the same, of older
                                                      systems.'
                                                    symbols:
                                                      - VIRTIO
                                                      - E1000E
                                                      - E1000
                                                  doc: How the machine sees it.
                                                - name: vlan
                                                  type:
                                                    - 'null'
                                                    - int
                                                  doc: 'VLAN on its bridge, 1 to 4094. The machine sees untagged frames of
                                                    that VLAN alone. The bridge must filter VLANs. Null: the bridge''s default.'
                                                  default: null
                                          doc: At most 8 network cards.
                                        - name: agent
                                          type: boolean
                                          doc: Whether qemu-guest-agent runs in it.
                                        - name: clock
                                          type:
                                            type: enum
                                            name: MachineSpecHardwareClock
                                            doc: 'What a virtual machine''s hardware clock shows. UTC: universal time. LOCALTIME:
                                              the node''s local time, as Windows wants it.'
                                            symbols:
                                              - UTC
                                              - LOCALTIME
                                          doc: What its hardware clock shows.
                                        - name: accelerator
                                          type:
                                            type: enum
                                            name: MachineSpecAccelerator
                                            doc: 'Who executes a virtual machine''s instructions. KVM: the processor. EMULATED:
                                              QEMU, some ten times slower.'
                                            symbols:
                                              - KVM
                                              - EMULATED
                                          doc: Who executes its instructions.
                                        - name: freeze
                                          type: boolean
                                          doc: Whether its agent, if it has one, freezes its file systems for a snapshot.
                                            If that exceeds replication.hookTimeout, the snapshot is taken without it. A failed
                                            thaw is repeated as soon as the agent answers. Without the freeze, the agent still
                                            serves probes and moves.
                                          default: true
                                        - name: os
                                          type:
                                            type: enum
                                            name: MachineSpecOs
                                            doc: 'The system in a virtual machine. OTHER: any system. LINUX: the same hardware
                                              as other. WINDOWS: Hyper-V enlightenments, and a clock that catches up.'
                                            symbols:
                                              - OTHER
                                              - LINUX
                                              - WINDOWS
                                          doc: The system in it. For Windows, clock is localtime and freeze is false unless
                                            the file says otherwise.
                                          default: OTHER
                                        - name: tpm
                                          type: boolean
                                          doc: Whether it has a TPM 2.0. That needs the package swtpm. Its state is in the
                                            folder tpm of the volume.
                                          default: false
                                        - name: secureBoot
                                          type: boolean
                                          doc: Whether its firmware boots only what Microsoft's keys or the distribution's
                                            have signed. That needs uefi and a q35 type.
                                          default: false
                                        - name: uuid
                                          type:
                                            - 'null'
                                            - string
                                          doc: 'Its SMBIOS uuid, such as 3f2a9c1e-7b4d-4e0a-9c55-0d1e2f3a4b5c. With one it
                                            also has a generation id. A new guest that names none is given one. Null: it has
                                            neither.'
                                          default: null
                                        - name: serial
                                          type:
                                            - 'null'
                                            - string
                                          doc: 'Its SMBIOS serial number, 1 to 64 ASCII characters. Null: none.'
                                          default: null
                                  doc: 'The virtual machine that it is. Null: it is a command.'
                                  default: null
                                - name: backup
                                  type:
                                    - 'null'
                                    - type: record
                                      name: BackupPolicy
                                      doc: Where and how often a guest is backed up.
                                      fields:
                                        - name: to
                                          type: string
                                          doc: Name of the target. Its address and password are in a file on each node.
                                        - name: everyMs
                                          type: long
                                          doc: Log time from one backup to the next, in milliseconds, 10000 to 31622400000.
                                        - name: keep
                                          type:
                                            type: record
                                            name: BackupKeep
                                            doc: For how long thinning at the target keeps one backup of each day, week and
                                              month.
                                            fields:
                                              - name: dailyMs
                                                type: long
                                                doc: How far back each day keeps a backup, in milliseconds.
                                              - name: weeklyMs
                                                type: long
                                                doc: How far back each week keeps a backup, in milliseconds.
                                              - name: monthlyMs
                                                type: long
                                                doc: How far back each month keeps a backup, in milliseconds.
                                          doc: What thinning at the target keeps.
                                        - name: proveMs
                                          type:
                                            - 'null'
                                            - long
                                          doc: 'Log time from one test restore to the next, in milliseconds. Null: never.'
                                          default: null
                                        - name: at
                                          type:
                                            - 'null'
                                            - string
                                          doc: 'Time of day of a backup, as 02:30. The interval must then be whole days, or
                                            whole minutes that divide a day. Null: any time.'
                                          default: null
                                        - name: zone
                                          type:
                                            - 'null'
                                            - string
                                          doc: 'Time zone of that time, as Europe/Berlin. Null: UTC, but a file with a time
                                            of day gets the zone of the machine that reads it.'
                                          default: null
                                  doc: 'Where and how often it is backed up. Null: never.'
                                  default: null
                                - name: storedAs
                                  type:
                                    - 'null'
                                    - string
                                  doc: 'Name under which its volumes and backups are kept, and from which its MAC addresses
                                    follow; the cluster sets it. Null: the guest''s name, or, in a change, as it is.'
                                  default: null
                            doc: The guest's specification, as it was when this was decided.
                          - name: replacement
                            type:
                              - 'null'
                              - type: record
                                name: VolumeReplacement
                                doc: The order to put a staged backup in the place of a guest's live volume, which becomes
                                  a branch.
                                fields:
                                  - name: backup
                                    type: string
                                    doc: Id of the backup.
                                  - name: label
                                    type: string
                                    doc: Names the staged data. The node takes no data that has another label, or none.
                                  - name: epoch
                                    type: long
                                    doc: The cluster's greatest epoch when this was ordered. The order is void for a volume
                                      that was promoted later.
                                  - name: snapshot
                                    type:
                                      - 'null'
                                      - string
                                    doc: 'For a rollback: id of the snapshot, whose name is then in backup. Null: a backup
                                      is restored.'
                                    default: null
                            doc: 'The backup that is to replace its volume first. Null: none.'
                            default: null
                          - name: generationId
                            type:
                              - 'null'
                              - string
                            doc: 'The generation id that a machine with a uuid is started with. Null: it has none.'
                            default: null
                          - name: incoming
                            type:
                              - 'null'
                              - type: record
                                name: Runner
                                doc: 'A possible runner of a guest: that incarnation of that node may be running it under
                                  that epoch, for all the log can prove.'
                                fields:
                                  - name: node
                                    type: string
                                    doc: Name of the node.
                                  - name: incarnation
                                    type: Incarnation
                                    doc: The life of the node.
                                  - name: epoch
                                    type: long
                                    doc: The epoch under which it may be running the guest.
                            doc: 'The run whose memory it waits for. It runs only once that has ended. Null: it boots.'
                            default: null
                      - type: record
                        name: StopGuest
                        doc: Recovery on that node is to stop the guest and to report when it is verified dead.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest; equal to the record's key.
                          - name: epoch
                            type: long
                            doc: The epoch under which it runs there.
                          - name: node
                            type: string
                            doc: Name of the node that is to stop it.
                          - name: incarnation
                            type: Incarnation
                            doc: The life of that node for which the order holds.
                          - name: failing
                            type: boolean
                            doc: 'True if it is stopped because it does not answer: that counts as a failure of the guest.
                              False if it is stopped because someone wants it so.'
                          - name: reason
                            type: string
                            doc: Why, in words, for people.
                      - type: record
                        name: PromoteReplica
                        doc: Replication on that node is to make its replica the guest's live volume.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest; equal to the record's key.
                          - name: epoch
                            type: long
                            doc: Number of this attempt, greater than any before in the cluster. The node files it and accepts
                              nothing for this guest's volume that is not higher.
                          - name: node
                            type: string
                            doc: Name of the node that is to promote.
                          - name: incarnation
                            type: Incarnation
                            doc: The life of that node for which the order holds.
                          - name: minimum
                            type:
                              type: record
                              name: Snapshot
                              doc: One state of a guest's volume, the same on every node that holds it.
                              fields:
                                - name: id
                                  type: string
                                  doc: 'Derived from the content, the epoch and the sequence: equal ids mean equal content.'
                                - name: epoch
                                  type: long
                                  doc: The epoch under which the guest ran when it was taken.
                                - name: sequence
                                  type: long
                                  doc: 'Number of the snapshot within the epoch: 1, 2, 3 … A higher epoch is newer whatever
                                    the sequence.'
                                - name: takenAtNs
                                  type: long
                                  doc: Reading of the owner's witness clock when it was taken, in nanoseconds since the owner's
                                    boot.
                                - name: owner
                                  type: string
                                  doc: Name of the node that took it.
                                - name: ownerIncarnation
                                  type: Incarnation
                                  doc: 'The life of the owner that took it: clocks of two boots cannot be compared.'
                            doc: The replica promoted must hold at least this snapshot.
                          - name: dataLossNs
                            type:
                              - 'null'
                              - long
                            doc: 'What is lost by it, in nanoseconds: the owner''s last beat minus the snapshot, on the owner''s
                              clock. 0 for nothing. Null: unknown.'
                            default: null
                          - name: storedAs
                            type:
                              - 'null'
                              - string
                            doc: 'Name under which the node keeps the guest''s volume. Null: the guest''s name.'
                            default: null
                          - name: mirror
                            type:
                              - 'null'
                              - type: record
                                name: Mirror
                                doc: The second copy of the writes of one run of a machine.
                                fields:
                                  - name: epoch
                                    type: long
                                    doc: That of the run.
                                  - name: generation
                                    type: long
                                    doc: Grows with each connection and each loss.
                                  - name: stage
                                    type:
                                      type: enum
                                      name: MirrorStage
                                      doc: 'Where a mirror stands. SYNCING: it takes writes, and lacks the snapshot that they
                                        build on. IN_SYNC: it has every acknowledged write. LOST: there should be one. OFF:
                                        none is wanted.'
                                      symbols:
                                        - SYNCING
                                        - IN_SYNC
                                        - LOST
                                        - OFF
                                    doc: Where it stands.
                                  - name: node
                                    type:
                                      - 'null'
                                      - string
                                    doc: 'Name of the node that holds or held it. Null: none.'
                                    default: null
                                  - name: base
                                    type:
                                      - 'null'
                                      - Snapshot
                                    doc: 'The oldest snapshot that its writes complete. Null: it is not in sync.'
                                    default: null
                                  - name: reason
                                    type:
                                      - 'null'
                                      - string
                                    doc: 'Why it is lost. Null: it is not.'
                                    default: null
                                  - name: decision
                                    type: long
                                    doc: Number of the decision that recorded this; 0 in a report.
                            doc: 'The record that proves that the mirror on this node completes the snapshot. Null: the snapshot
                              alone is promoted.'
                            default: null
                      - type: record
                        name: ReplicateFinal
                        doc: Replication on that node is to snapshot the stopped volume and send it to the target, so that
                          a move loses nothing.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest; equal to the record's key.
                          - name: epoch
                            type: long
                            doc: Number of this attempt, greater than any before in the cluster.
                          - name: node
                            type: string
                            doc: Name of the node whose live volume is the newest.
                          - name: incarnation
                            type: Incarnation
                            doc: The life of that node for which the order holds.
                          - name: target
                            type: string
                            doc: Name of the node that is to receive it.
                          - name: targetIncarnation
                            type: Incarnation
                            doc: The life of the target for which the order holds.
                          - name: storedAs
                            type:
                              - 'null'
                              - string
                            doc: 'Name under which the node keeps the guest''s volume. Null: the guest''s name.'
                            default: null
                      - type: record
                        name: SetAside
                        doc: Replication on that node is to move its superseded live volume out of the way, keeping what diverged.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest; equal to the record's key.
                          - name: epoch
                            type: long
                            doc: The epoch that superseded the volume.
                          - name: node
                            type: string
                            doc: Name of the node that holds it.
                          - name: incarnation
                            type: Incarnation
                            doc: The life of that node for which the order holds.
                          - name: promoted
                            type:
                              - 'null'
                              - string
                            doc: 'Id of the snapshot that was promoted elsewhere last: what the volume holds beyond it has
                              diverged. Null: none ever was.'
                            default: null
                          - name: storedAs
                            type:
                              - 'null'
                              - string
                            doc: 'Name under which the node keeps the guest''s volume. Null: the guest''s name.'
                            default: null
                          - name: surplus
                            type: long
                            doc: Epoch of the live migration that left the volume, which is then deleted; 0 for none.
                            default: 0
                      - type: record
                        name: ReplicateNow
                        doc: Replication on that node is to take a snapshot of the running guest now and to send it to every
                          target.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest; equal to the record's key.
                          - name: epoch
                            type: long
                            doc: The epoch under which the guest runs there.
                          - name: node
                            type: string
                            doc: Name of the node that runs the guest.
                          - name: incarnation
                            type: Incarnation
                            doc: The life of that node for which the order holds.
                          - name: command
                            type: string
                            doc: Id of the command that asks for it; the report of the snapshot names it.
                      - type: record
                        name: HoldReplication
                        doc: Replication on that node is to take no snapshots of this run by the plan and to try no transfer
                          again, or to do so again.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest; equal to the record's key.
                          - name: epoch
                            type: long
                            doc: The epoch under which the guest runs there.
                          - name: node
                            type: string
                            doc: Name of the node that runs the guest.
                          - name: incarnation
                            type: Incarnation
                            doc: The life of that node for which the order holds.
                          - name: hold
                            type: boolean
                            doc: True to hold, false to go on.
                      - type: record
                        name: DropAside
                        doc: Replication on that node is to delete a divergent branch for good.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest; equal to the record's key.
                          - name: epoch
                            type: long
                            doc: The epoch that superseded it.
                          - name: node
                            type: string
                            doc: Name of the node that keeps it.
                          - name: incarnation
                            type: Incarnation
                            doc: The life of that node for which the order holds.
                          - name: aside
                            type: string
                            doc: Its name there.
                          - name: why
                            type: string
                            doc: Who wants it gone, in words, for people.
                          - name: storedAs
                            type:
                              - 'null'
                              - string
                            doc: 'Name under which the node keeps the guest''s volume. Null: the guest''s name.'
                            default: null
                      - type: record
                        name: GuestDeclared
                        doc: A guest was declared, or its specification changed.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest.
                          - name: spec
                            type: GuestSpec
                            doc: The specification now in force.
                      - type: record
                        name: GuestRemoving
                        doc: A guest is to be forgotten as soon as nothing can be running it.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest.
                          - name: leaveRunning
                            type: boolean
                            doc: 'True if it is left running until it ends by itself. Default: false, it is stopped.'
                            default: false
                      - type: record
                        name: GuestRemoved
                        doc: A guest is forgotten. Its volumes stay where they are.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest.
                      - type: record
                        name: GuestRequested
                        doc: A person wants a guest started or stopped.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest.
                          - name: state
                            type: RequestedState
                            doc: What is wanted now, whatever the specification says.
                      - type: record
                        name: MoveBegun
                        doc: A guest is to leave the live node it runs on.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest.
                          - name: move
                            type:
                              type: record
                              name: Move
                              doc: A guest is to leave the live node it runs on, without loss; one that is stopped goes there
                                when it is started.
                              fields:
                                - name: purpose
                                  type:
                                    type: enum
                                    name: MovePurpose
                                    doc: 'Why a guest is moved. SWITCHOVER: a person asked for it. RELOCATION: it could not
                                      be kept running where it was. DRAIN: its node is to give its guests away. FAILBACK:
                                      a node that its owner prefers has come back. EVACUATION: the pool of the node it is
                                      on is full or faulted, its interface there has no carrier, or that node cannot start
                                      it.'
                                    symbols:
                                      - SWITCHOVER
                                      - RELOCATION
                                      - DRAIN
                                      - FAILBACK
                                      - EVACUATION
                                  doc: Why.
                                - name: to
                                  type:
                                    - 'null'
                                    - string
                                  doc: 'Name of the node asked for. Null: placement chooses.'
                                  default: null
                                - name: cold
                                  type: boolean
                                  doc: Whether a machine shuts down and boots instead of migrating live.
                                  default: false
                                - name: bytesPerSecond
                                  type: long
                                  doc: Limit for a machine's memory; 0 for that of its node.
                                  default: 0
                            doc: Why, and where to.
                      - type: record
                        name: MoveEnded
                        doc: A move ended, by arriving or by being given up.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest.
                          - name: arrived
                            type: boolean
                            doc: True if the guest is where it was to go.
                          - name: reason
                            type: string
                            doc: How it ended, for people.
                      - type: record
                        name: GuestWaiting
                        doc: A guest should run and does not. The newest such event holds, until the guest is started or need
                          not run.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest.
                          - name: reason
                            type: string
                            doc: What it waits for, for people.
                          - name: refused
                            type:
                              type: array
                              items: string
                            doc: For each node that was considered, why it was refused; empty if none was.
                      - type: record
                        name: FinalSnapshotKnown
                        doc: The snapshot of the stopped volume is known; the target of the move must hold exactly it.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest.
                          - name: snapshot
                            type: Snapshot
                            doc: That snapshot.
                      - type: record
                        name: PromotionCompleted
                        doc: The outstanding promotion was carried out.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest.
                          - name: epoch
                            type: long
                            doc: The epoch of the order.
                          - name: node
                            type: string
                            doc: Name of the node that holds the live volume now.
                          - name: snapshot
                            type: Snapshot
                            doc: What the live volume holds.
                          - name: dataLossNs
                            type:
                              - 'null'
                              - long
                            doc: 'What was lost by it, in nanoseconds: the owner''s last beat minus the snapshot, on the owner''s
                              clock. 0 for nothing. Null: unknown.'
                            default: null
                      - type: record
                        name: AttemptVoid
                        doc: The outstanding promotion or hand-over will not come to be; placement starts again.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest.
                          - name: node
                            type: string
                            doc: Name of the node that was to carry it out.
                          - name: reason
                            type: string
                            doc: Why, for people.
                      - type: record
                        name: StartConfirmed
                        doc: The node reported that the guest's process runs.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest.
                          - name: runner
                            type: Runner
                            doc: Where it runs.
                      - type: record
                        name: RunnerDischarged
                        doc: It is certain that this runner cannot be running the guest any more.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest.
                          - name: runner
                            type: Runner
                            doc: Which one.
                          - name: ending
                            type:
                              type: enum
                              name: Ending
                              doc: 'How a runner of a guest came to its end. ASKED: stopped as ordered. FAILED: ended by itself,
                                failed to start, or was stopped because it did not answer. REFUSED: the node refused the start,
                                and nothing ran. LOST: its incarnation was fenced or succeeded.'
                              symbols:
                                - ASKED
                                - FAILED
                                - REFUSED
                                - LOST
                            doc: How it came to its end.
                          - name: writerSentAtNs
                            type:
                              - 'null'
                              - long
                            doc: 'Reading of that node''s clock at the last beat of the incarnation, in nanoseconds since
                              its boot. Null: it is known already.'
                            default: null
                          - name: reportedAtNs
                            type:
                              - 'null'
                              - long
                            doc: 'Reading of that node''s clock at its own report of the end, in nanoseconds since its boot.
                              Null: the end was proven otherwise.'
                            default: null
                          - name: proof
                            type: string
                            doc: What proves it, for people.
                      - type: record
                        name: RunnerFound
                        doc: A beat names a runner that this log never issued, or has discharged. It counts as a possible
                          runner until it is discharged.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest.
                          - name: runner
                            type: Runner
                            doc: Which one.
                      - type: record
                        name: GuestAnswering
                        doc: The guest's service answers.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest.
                          - name: node
                            type: string
                            doc: Name of the node it runs on.
                          - name: epoch
                            type: long
                            doc: The epoch under which it runs.
                      - type: record
                        name: GuestUnanswering
                        doc: The guest's service does not answer, though its process runs.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest.
                          - name: node
                            type: string
                            doc: Name of the node it runs on.
                          - name: epoch
                            type: long
                            doc: The epoch under which it runs.
                          - name: detail
                            type: string
                            doc: What the probe saw, for people.
                      - type: record
                        name: GuestRecovered
                        doc: 'The receipt of an outage: the guest answers again. All phases are log time since the outage
                          began, that is since the last beat of the node that ran it.'
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest.
                          - name: node
                            type: string
                            doc: Name of the node it runs on now.
                          - name: epoch
                            type: long
                            doc: The epoch under which it runs now.
                          - name: outageNs
                            type: long
                            doc: Until its service answered, in nanoseconds.
                          - name: suspectedNs
                            type:
                              - 'null'
                              - long
                            doc: 'Until the node was suspected, in nanoseconds. Null: it was not.'
                            default: null
                          - name: fencedNs
                            type:
                              - 'null'
                              - long
                            doc: 'Until the node was fenced, in nanoseconds. Null: it was not.'
                            default: null
                          - name: promotedNs
                            type:
                              - 'null'
                              - long
                            doc: 'Until a replica was the live volume, in nanoseconds. Null: none was promoted.'
                            default: null
                          - name: startedNs
                            type:
                              - 'null'
                              - long
                            doc: 'Until the process was started, in nanoseconds. Null: this phase was not passed.'
                            default: null
                          - name: fence
                            type:
                              - 'null'
                              - string
                            doc: 'Node, incarnation and proof of what was fenced, for people. Null: nothing was.'
                            default: null
                          - name: dataLossNs
                            type:
                              - 'null'
                              - long
                            doc: 'What was lost, in nanoseconds: the owner''s last beat minus the snapshot, on the owner''s
                              clock. 0 for nothing. Null: unknown.'
                            default: null
                          - name: snapshot
                            type:
                              - 'null'
                              - string
                            doc: 'What was promoted, for people. Null: the newest copy itself was started.'
                            default: null
                      - type: record
                        name: GuestErrored
                        doc: A guest is given up until a person clears it, or until what did not end is over.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest.
                          - name: reason
                            type: string
                            doc: Why, for people.
                          - name: stuck
                            type:
                              - 'null'
                              - Runner
                            doc: 'What did not end when it was told to: once that is certainly over, so is the error. Null:
                              only a person ends the error.'
                            default: null
                      - type: record
                        name: ErrorCleared
                        doc: A person cleared the error of a guest; it is started again if it is wanted.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest.
                      - type: record
                        name: LossAccepted
                        doc: A person accepted the loss of the next promotion of a guest, or that the wait for its last writer
                          is over.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest.
                      - type: record
                        name: NeverStarted
                        doc: 'The first start of a guest never came about: its node made no volume, so it is a new guest again.'
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest.
                          - name: node
                            type: string
                            doc: Name of the node that was to start it.
                          - name: proof
                            type: string
                            doc: The node's own words.
                      - type: record
                        name: VolumeSetAside
                        doc: A superseded live volume is out of the way.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest.
                          - name: node
                            type: string
                            doc: Name of the node that held it.
                          - name: aside
                            type: string
                            doc: Name under which what diverged is kept on that node; empty if nothing had diverged.
                          - name: divergentBytes
                            type: long
                            doc: Bytes that never left that node; 0 if nothing had diverged.
                          - name: epoch
                            type: long
                            doc: The epoch that superseded it.
                          - name: from
                            type:
                              - 'null'
                              - string
                            doc: 'Id of the snapshot beyond which it diverged. Null: there was none.'
                            default: null
                      - type: record
                        name: AsideDropped
                        doc: A divergent branch is gone for good.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest.
                          - name: node
                            type: string
                            doc: Name of the node that kept it.
                          - name: aside
                            type: string
                            doc: Its name there.
                      - type: record
                        name: ReplicationPaused
                        doc: The guest's volume is copied no more, wherever it runs, until a person says so.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest.
                          - name: who
                            type: string
                            doc: The person who asked for it.
                          - name: why
                            type: string
                            doc: Why, in that person's words; may be empty.
                      - type: record
                        name: ReplicationResumed
                        doc: The guest's volume is copied again.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest.
                      - type: record
                        name: NodeReplaced
                        doc: 'Another machine is a node from now on. It holds nothing: the copies and promises of the one
                          before are forgotten with it.'
                        fields:
                          - name: node
                            type: string
                            doc: Name of the node.
                          - name: incarnation
                            type: Incarnation
                            doc: The last life of the machine that is gone; it is fenced.
                          - name: machine
                            type: string
                            doc: Id of the machine that is the node from now on. Any other one refuses to begin, and is refused,
                              for ever.
                          - name: boot
                            type: long
                            doc: First boot counter of that machine. Beats of smaller ones in the node's name are refused.
                      - type: record
                        name: DataTakenOver
                        doc: A new guest goes on with what a removed guest of its name left on the nodes.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest.
                          - name: data
                            type:
                              type: record
                              name: EarlierData
                              doc: What a removed guest left on the nodes, as the log knew it when it forgot the guest.
                              fields:
                                - name: node
                                  type: string
                                  doc: 'Name of the last node on which it ran: its live volume is the newest copy.'
                                - name: incarnation
                                  type: Incarnation
                                  doc: The life of that node in which it ran.
                                - name: epoch
                                  type: long
                                  doc: The epoch under which it ran.
                                - name: lastSentAtNs
                                  type:
                                    - 'null'
                                    - long
                                  doc: 'Reading of the node''s clock at the last beat of that incarnation, in nanoseconds
                                    since its boot. Null: it is not known.'
                                  default: null
                                - name: liveCopies
                                  type:
                                    type: array
                                    items: string
                                  doc: Names of the nodes that hold a live volume of it.
                                - name: copies
                                  type:
                                    type: map
                                    values: Snapshot
                                  doc: For each node, by name, the newest complete snapshot it reported.
                                - name: promotedFrom
                                  type:
                                    - 'null'
                                    - string
                                  doc: 'Id of the snapshot that was promoted last. Null: none ever was.'
                                  default: null
                            doc: What was left, and where.
                      - type: record
                        name: AlertsEnabled
                        doc: Alerts are on.
                        fields:
                          - name: settleMs
                            type: long
                            doc: Log time for which a trouble must be gone before it is over, in milliseconds.
                          - name: who
                            type: string
                            doc: The person who asked for it.
                      - type: record
                        name: AlertsDisabled
                        doc: Alerts are off.
                        fields:
                          - name: who
                            type: string
                            doc: The person who asked for it.
                      - type: record
                        name: AlertsFailed
                        doc: The rules for alerts failed. Alerts are off and all claims have ended, so that other decisions
                          go on.
                        fields:
                          - name: reason
                            type: string
                            doc: The kind of failure.
                      - type: record
                        name: AlertsSilenced
                        doc: New alert messages are held back.
                        fields:
                          - name: silence
                            type:
                              type: record
                              name: AlertSilence
                              doc: New alert messages are held back.
                              fields:
                                - name: who
                                  type: string
                                  doc: The person who asked for it.
                                - name: why
                                  type: string
                                  doc: Why; may be empty.
                                - name: at
                                  type:
                                    type: long
                                    logicalType: timestamp-millis
                                  doc: The wall clock of the command, for people and for nodes without a quorum.
                                - name: durationMs
                                  type: long
                                  doc: For how long, in milliseconds.
                                - name: untilNs
                                  type: long
                                  doc: When it ends, in nanoseconds of the AlertClock.
                            doc: By whom and for how long.
                      - type: record
                        name: SilenceEnded
                        doc: Alert messages are sent again.
                        fields:
                          - name: reason
                            type: string
                            doc: Why, for people.
                      - type: record
                        name: TroubleClaimed
                        doc: A person works on a subject.
                        fields:
                          - name: claim
                            type:
                              type: record
                              name: Claim
                              doc: A person works on a subject.
                              fields:
                                - name: subject
                                  type:
                                    type: record
                                    name: Subject
                                    doc: 'What a person can work on: the cluster, a node or a guest.'
                                    fields:
                                      - name: kind
                                        type:
                                          type: enum
                                          name: SubjectKind
                                          doc: 'What a subject is. CLUSTER: the cluster as a whole. NODE: a node. GUEST: a
                                            guest.'
                                          symbols:
                                            - CLUSTER
                                            - NODE
                                            - GUEST
                                        doc: What it is.
                                      - name: name
                                        type: string
                                        doc: Name of the node or guest; "cluster" for the cluster.
                                  doc: What is claimed.
                                - name: who
                                  type: string
                                  doc: The person.
                                - name: why
                                  type: string
                                  doc: That person's note; may be empty.
                                - name: at
                                  type:
                                    type: long
                                    logicalType: timestamp-millis
                                  doc: The wall clock of the command, for people.
                                - name: sinceNs
                                  type: long
                                  doc: When it was claimed, in nanoseconds of the AlertClock.
                                - name: wellSinceNs
                                  type:
                                    - 'null'
                                    - long
                                  doc: 'Since when the subject is well, in nanoseconds of the AlertClock. Null: it is not.'
                                  default: null
                            doc: Who, and on what. It replaces an earlier claim of that subject.
                      - type: record
                        name: ClaimEnded
                        doc: Nobody works on the subject any more.
                        fields:
                          - name: subject
                            type: Subject
                            doc: What was claimed.
                          - name: who
                            type: string
                            doc: Whose claim it was.
                          - name: reason
                            type: string
                            doc: Why it ended, for people.
                      - type: record
                        name: TroubleOpened
                        doc: Something needs a person.
                        fields:
                          - name: trouble
                            type:
                              type: record
                              name: TroubleId
                              doc: One cause of trouble.
                              fields:
                                - name: kind
                                  type:
                                    type: enum
                                    name: TroubleIdKind
                                    doc: 'The cause of a trouble. CLUSTER: the cluster is frozen, suspended or in a cold start.
                                      NODE: a node is not live, with what follows for its guests and copies. GUARD: a node
                                      has no guard. POOL: a node''s pool is not fit. COPIES: copies on a live node are late.
                                      GUEST: a guest waits, is in error or does not answer. REPLICATION: a guest''s replication
                                      is paused or makes no snapshots. BACKUP: a guest''s backups are late, fail, are not
                                      proven or can be deleted. FENCING: a node has no usable fence level, or is not switched
                                      on again. READINESS: no other node could start a guest.'
                                    symbols:
                                      - CLUSTER
                                      - NODE
                                      - GUARD
                                      - POOL
                                      - COPIES
                                      - GUEST
                                      - REPLICATION
                                      - BACKUP
                                      - FENCING
                                      - READINESS
                                  doc: What is wrong.
                                - name: name
                                  type: string
                                  doc: The node or guest; "cluster" for the cluster; "*" for all guests that found no room
                                    in the list of troubles.
                            doc: Its cause.
                          - name: says
                            type: string
                            doc: What is wrong, for people.
                      - type: record
                        name: TroubleClosed
                        doc: A trouble has been gone for the settling time.
                        fields:
                          - name: trouble
                            type: TroubleId
                            doc: Its cause.
                          - name: lastedNs
                            type: long
                            doc: Log time from its beginning until it was last seen, in nanoseconds.
                      - type: record
                        name: AlertOrdered
                        doc: That incarnation of that node is to send the message and to file an AlertReport.
                        fields:
                          - name: message
                            type:
                              type: record
                              name: AlertMessage
                              doc: A message for people.
                              fields:
                                - name: id
                                  type: string
                                  doc: The same in each attempt, and in no other message. Letters, digits, "-", "_" and ".".
                                - name: kind
                                  type:
                                    type: enum
                                    name: AlertMessageKind
                                    doc: 'What a message tells. TROUBLE: something needs a person. FAILOVER: where the guests
                                      of a lost node run now. OVER: troubles are over. TEST: a person asked for a test.'
                                    symbols:
                                      - TROUBLE
                                      - FAILOVER
                                      - OVER
                                      - TEST
                                  doc: What it tells.
                                - name: subject
                                  type: string
                                  doc: 'One line without free text: fixed words, numbers, and names of nodes and guests.'
                                - name: body
                                  type: string
                                  doc: Plain text in lines; may quote free text.
                                - name: troubles
                                  type:
                                    type: array
                                    items: TroubleId
                                  doc: The troubles that it tells of.
                                - name: commandId
                                  type:
                                    - 'null'
                                    - string
                                  doc: 'Id of the TestAlert that asked for it. Null: it is no test.'
                                  default: null
                            doc: What to send.
                          - name: node
                            type: string
                            doc: The node that is to send it.
                          - name: incarnation
                            type: Incarnation
                            doc: Any other incarnation ignores the order.
                          - name: attempt
                            type: int
                            doc: 1 for the first order of this message, one more for each.
                      - type: record
                        name: AlertAnswered
                        doc: An attempt to send a message has ended.
                        fields:
                          - name: result
                            type:
                              type: record
                              name: AlertResult
                              doc: What became of one attempt to send a message.
                              fields:
                                - name: messageId
                                  type: string
                                  doc: Id of the message.
                                - name: commandId
                                  type:
                                    - 'null'
                                    - string
                                  doc: 'Id of the TestAlert that asked for it. Null: it is no test.'
                                  default: null
                                - name: subject
                                  type: string
                                  doc: Subject of the message.
                                - name: node
                                  type: string
                                  doc: The node that was to send it.
                                - name: sent
                                  type: boolean
                                  doc: True if the node has sent it.
                                - name: detail
                                  type: string
                                  doc: Where it went, or why it did not; free text.
                                - name: at
                                  type:
                                    - 'null'
                                    - type: long
                                      logicalType: timestamp-millis
                                  doc: 'The node''s wall clock, for people. Null: the node did not report.'
                                  default: null
                                - name: retryInMs
                                  type:
                                    - 'null'
                                    - long
                                  doc: 'Log time until the next attempt, in milliseconds. Null: there is none, the message
                                    is sent or given up.'
                                  default: null
                            doc: What became of it.
                      - type: record
                        name: BackupRequested
                        doc: A person asked for a backup or a proof.
                        fields:
                          - name: guest
                            type: string
                            doc: The guest.
                          - name: request
                            type:
                              type: record
                              name: BackupRequest
                              doc: A person's command for a backup or a proof that has not ended yet.
                              fields:
                                - name: kind
                                  type:
                                    type: enum
                                    name: BackupOrderKind
                                    doc: 'What is to be done. MAKE: make a backup. PROVE: restore a backup, start the copy
                                      and ask its probe.'
                                    symbols:
                                      - MAKE
                                      - PROVE
                                  doc: What was asked for.
                                - name: commandId
                                  type: string
                                  doc: Id of the command.
                                - name: backup
                                  type:
                                    - 'null'
                                    - string
                                  doc: 'The id to prove, or its first digits. Null: the newest, or a backup was asked for.'
                                  default: null
                            doc: What was asked for.
                          - name: who
                            type: string
                            doc: Who asked.
                      - type: record
                        name: MakeBackup
                        doc: That incarnation of that node is to back up its replica, and to report on replica.reports.
                        fields:
                          - name: guest
                            type: string
                            doc: The guest.
                          - name: order
                            type:
                              type: record
                              name: BackupOrder
                              doc: A backup or a proof that one incarnation of one node is to carry out. A guest has at most
                                one at a time.
                              fields:
                                - name: number
                                  type: long
                                  doc: Sequence of the decision that gave it.
                                - name: kind
                                  type: BackupOrderKind
                                  doc: What is to be done.
                                - name: node
                                  type: string
                                  doc: The node that is to do it.
                                - name: incarnation
                                  type: Incarnation
                                  doc: Any other incarnation ignores the order.
                                - name: target
                                  type: string
                                  doc: Name of the target.
                                - name: backup
                                  type:
                                    - 'null'
                                    - string
                                  doc: 'MAKE: id of the newest backup at that target. PROVE: the id to prove, or its first
                                    digits. Null: the log knows none.'
                                  default: null
                                - name: replica
                                  type:
                                    - 'null'
                                    - Snapshot
                                  doc: 'The node''s replica, which it reads unless it has a newer one by then. Null: the order
                                    is for a proof.'
                                  default: null
                                - name: replicaAgeNs
                                  type:
                                    - 'null'
                                    - long
                                  doc: 'How old that replica''s data was when this was decided, in nanoseconds. Null: the
                                    order is for a proof.'
                                  default: null
                                - name: thorough
                                  type: boolean
                                  doc: 'MAKE: read all files, also those that look unchanged. PROVE: take a backup older than
                                    the named one, if there is any.'
                                - name: commandId
                                  type:
                                    - 'null'
                                    - string
                                  doc: 'The command that asked for it. Null: it was due.'
                                  default: null
                            doc: The order.
                      - type: record
                        name: ProveBackup
                        doc: That incarnation of that node is to restore a backup, to ask the probe of the copy, and to report
                          on replica.reports.
                        fields:
                          - name: guest
                            type: string
                            doc: The guest.
                          - name: order
                            type: BackupOrder
                            doc: The order.
                      - type: record
                        name: BackupOrderWithdrawn
                        doc: An order is void. What it was for is ordered again if it is still wanted.
                        fields:
                          - name: guest
                            type: string
                            doc: The guest.
                          - name: order
                            type: long
                            doc: Number of the order.
                          - name: reason
                            type: string
                            doc: Why, for people.
                      - type: record
                        name: BackupWaiting
                        doc: A backup or a proof is due or requested, and no node can do it.
                        fields:
                          - name: guest
                            type: string
                            doc: The guest.
                          - name: reason
                            type: string
                            doc: Why, for people.
                      - type: record
                        name: BackupLate
                        doc: No backup was made for twice the interval.
                        fields:
                          - name: guest
                            type: string
                            doc: The guest.
                      - type: record
                        name: BackupFiled
                        doc: A backup was made.
                        fields:
                          - name: guest
                            type: string
                            doc: The guest.
                          - name: order
                            type: long
                            doc: Number of the order.
                          - name: commandId
                            type:
                              - 'null'
                              - string
                            doc: 'The command that this ends. Null: it was due.'
                            default: null
                          - name: backup
                            type:
                              type: record
                              name: Backup
                              doc: A complete backup at a target.
                              fields:
                                - name: id
                                  type: string
                                  doc: The id of its restic snapshot, 64 hex digits.
                                - name: target
                                  type: string
                                  doc: Name of the target.
                                - name: node
                                  type: string
                                  doc: The node that made it.
                                - name: replica
                                  type: Snapshot
                                  doc: The state of the volume that it holds.
                                - name: dataAt
                                  type:
                                    type: long
                                    logicalType: timestamp-millis
                                  doc: Wall time at which the volume had that state, for people.
                                - name: at
                                  type:
                                    type: long
                                    logicalType: timestamp-millis
                                  doc: Wall time at which it was complete, for people.
                                - name: files
                                  type: long
                                  doc: Regular files of the volume.
                                - name: bytes
                                  type: long
                                  doc: Size of their data in bytes.
                                - name: added
                                  type: long
                                  doc: By how many bytes the repository grew.
                                - name: first
                                  type: boolean
                                  doc: True if it was the first in its repository, so that it added everything.
                                - name: tookNs
                                  type: long
                                  doc: How long it took, in nanoseconds.
                                - name: engine
                                  type: string
                                  doc: The program that made it and its version.
                                - name: remarks
                                  type: string
                                  doc: What the program wrote to its standard error, without secrets; may be empty.
                            doc: The backup.
                          - name: target
                            type:
                              - 'null'
                              - type: record
                                name: TargetFacts
                                doc: What a node found out about a backup target.
                                fields:
                                  - name: refusesDeletion
                                    type: boolean
                                    doc: True if the node's own login was refused when it deleted.
                                  - name: freeBytes
                                    type:
                                      - 'null'
                                      - long
                                    doc: 'Room that is left in bytes, as the target last noted it. Null: it notes none.'
                                    default: null
                                  - name: freeAt
                                    type:
                                      - 'null'
                                      - type: long
                                        logicalType: timestamp-millis
                                    doc: 'When the target noted that. Null: it notes none.'
                                    default: null
                            doc: 'What the node found out about the target. Null: nothing.'
                            default: null
                      - type: record
                        name: BackupFailureFiled
                        doc: A backup was not made.
                        fields:
                          - name: guest
                            type: string
                            doc: The guest.
                          - name: order
                            type: long
                            doc: Number of the order.
                          - name: commandId
                            type:
                              - 'null'
                              - string
                            doc: 'The command that this ends. Null: it was due.'
                            default: null
                          - name: failure
                            type:
                              type: record
                              name: BackupFailure
                              doc: Why a backup was not made.
                              fields:
                                - name: kind
                                  type:
                                    type: enum
                                    name: BackupFailureKind
                                    doc: 'Why a backup was not made. NOT_SET_UP: the node has no usable file for the target,
                                      or no restic. UNREACHABLE: the target refuses connections or the login, or never answers.
                                      FULL: the target has no room. WRONG_PASSWORD: the password does not open the repository.
                                      NO_REPOSITORY: the repository is missing. SOURCE: the replica could not be read whole.
                                      DAMAGED: what the target holds is missing or wrong. OTHER: anything else.'
                                    symbols:
                                      - NOT_SET_UP
                                      - UNREACHABLE
                                      - FULL
                                      - WRONG_PASSWORD
                                      - NO_REPOSITORY
                                      - SOURCE
                                      - DAMAGED
                                      - OTHER
                                  doc: What went wrong.
                                - name: node
                                  type: string
                                  doc: The node that tried.
                                - name: reason
                                  type: string
                                  doc: What happened and what to do, without secrets.
                                - name: at
                                  type:
                                    type: long
                                    logicalType: timestamp-millis
                                  doc: Wall time, for people.
                            doc: Why not.
                      - type: record
                        name: ProofFiled
                        doc: A proof has ended, with any verdict.
                        fields:
                          - name: guest
                            type: string
                            doc: The guest.
                          - name: order
                            type: long
                            doc: Number of the order.
                          - name: commandId
                            type:
                              - 'null'
                              - string
                            doc: 'The command that this ends. Null: it was due.'
                            default: null
                          - name: proof
                            type:
                              type: record
                              name: Proof
                              doc: The receipt of a test restore.
                              fields:
                                - name: verdict
                                  type:
                                    type: enum
                                    name: ProofVerdict
                                    doc: 'How a test restore ended. PROVEN: the copy answered its probe. FAILED: the backup
                                      is damaged, or the copy did not answer. NOT_PROVEN: it could not be tried to the end,
                                      which says nothing about the backup.'
                                    symbols:
                                      - PROVEN
                                      - FAILED
                                      - NOT_PROVEN
                                  doc: How it ended.
                                - name: backup
                                  type:
                                    - 'null'
                                    - string
                                  doc: 'Id of the backup. Null: it ended before one was chosen.'
                                  default: null
                                - name: target
                                  type: string
                                  doc: Name of the target.
                                - name: node
                                  type: string
                                  doc: The node that tried it.
                                - name: dataAt
                                  type:
                                    - 'null'
                                    - type: long
                                      logicalType: timestamp-millis
                                  doc: 'Wall time of the backup''s data. Null: it ended before that was read.'
                                  default: null
                                - name: at
                                  type:
                                    type: long
                                    logicalType: timestamp-millis
                                  doc: Wall time at which it ended.
                                - name: bytes
                                  type: long
                                  doc: Size of what was restored, in bytes.
                                - name: restoreTookNs
                                  type:
                                    - 'null'
                                    - long
                                  doc: 'How long the restore took, in nanoseconds. Null: it did not end.'
                                  default: null
                                - name: answerTookNs
                                  type:
                                    - 'null'
                                    - long
                                  doc: 'From the start of the copy to its first answer, in nanoseconds. Null: it gave none.'
                                  default: null
                                - name: detail
                                  type: string
                                  doc: What the probe said, or why there is no proof; without secrets.
                            doc: Its receipt.
                      - type: record
                        name: BackupRequestGivenUp
                        doc: A request for a backup or a proof ends without a result.
                        fields:
                          - name: guest
                            type: string
                            doc: The guest.
                          - name: commandId
                            type: string
                            doc: Id of the command.
                          - name: reason
                            type: string
                            doc: Why, and what to do.
                      - type: record
                        name: BackupRulesFailed
                        doc: The rules for a guest's backups failed. Its order is void, and they rest for an hour so that
                          other decisions go on.
                        fields:
                          - name: guest
                            type: string
                            doc: The guest.
                          - name: reason
                            type: string
                            doc: The kind of error.
                      - type: record
                        name: FenceNode
                        doc: A node is to be powered off by a fence agent. Answered by a FenceReport that names the same order.
                        fields:
                          - name: node
                            type: string
                            doc: Name of the node to power off; equal to the record's key.
                          - name: incarnation
                            type: Incarnation
                            doc: The life of the node that is suspected. A newer one must not be powered off for it.
                          - name: reason
                            type: string
                            doc: Why, in words, for people.
                          - name: order
                            type: long
                            doc: 'Number of the order: the sequence of its decision.'
                            default: 0
                          - name: by
                            type: string
                            doc: The node that runs the agents.
                            default: ''
                          - name: byIncarnation
                            type:
                              - 'null'
                              - Incarnation
                            doc: 'The incarnation of that node. Null: the record has no order.'
                            default: null
                          - name: lastOffset
                            type: long
                            doc: Offset of the newest heartbeat of the victim that was read.
                            default: -1
                          - name: levels
                            type:
                              type: array
                              items: string
                            doc: Names of the levels to use, in this order.
                            default: []
                          - name: purpose
                            type:
                              type: enum
                              name: CutPurpose
                              doc: 'Why the power of a node is cut. FAILURE: the node is silent. TEST: a level is tested.
                                BY_HAND: a person asked for it.'
                              symbols:
                                - FAILURE
                                - TEST
                                - BY_HAND
                            doc: Why the power is cut.
                            default: FAILURE
                      - type: record
                        name: PowerOnNode
                        doc: A node is to be switched on again (F11). Answered by a PowerOnReport that names the same order.
                        fields:
                          - name: node
                            type: string
                            doc: The node whose power it is about.
                          - name: order
                            type: long
                            doc: 'Number of the order: the sequence of its decision.'
                          - name: by
                            type: string
                            doc: The node that runs the agents.
                          - name: byIncarnation
                            type: Incarnation
                            doc: The incarnation of that node.
                          - name: levels
                            type:
                              type: array
                              items: string
                            doc: Names of the levels to switch on.
                          - name: reason
                            type: string
                            doc: Why, for people.
                      - type: record
                        name: FenceCheckOrdered
                        doc: Every live node is to read the levels of this node now. Answered by FenceChecks that name the
                          command.
                        fields:
                          - name: node
                            type: string
                            doc: The node whose power it is about.
                          - name: commandId
                            type: string
                            doc: Id of the command that asked for it.
                      - type: record
                        name: FencingWithdrawn
                        doc: An order to cut the power is void.
                        fields:
                          - name: node
                            type: string
                            doc: The node whose power it is about.
                          - name: order
                            type: long
                            doc: 'Number of the order: the sequence of its decision.'
                          - name: reason
                            type: string
                            doc: Why.
                          - name: answered
                            type: boolean
                            doc: True if the node that was asked has answered without a proof, and has ended its agents.
                      - type: record
                        name: PowerReadOff
                        doc: 'The answer to the open order: the power was read back as off.'
                        fields:
                          - name: node
                            type: string
                            doc: The node whose power it is about.
                          - name: order
                            type: long
                            doc: 'Number of the order: the sequence of its decision.'
                          - name: by
                            type: string
                            doc: The node that runs the agents.
                          - name: level
                            type: string
                            doc: The level that proved it.
                          - name: tookMs
                            type: long
                            doc: From reading the order to the proof, in milliseconds.
                      - type: record
                        name: PowerRestored
                        doc: The answer to a PowerOnNode.
                        fields:
                          - name: node
                            type: string
                            doc: The node whose power it is about.
                          - name: order
                            type: long
                            doc: 'Number of the order: the sequence of its decision.'
                          - name: by
                            type: string
                            doc: The node that runs the agents.
                          - name: on
                            type: boolean
                            doc: Whether the power was read back as on.
                          - name: detail
                            type: string
                            doc: What the agent said.
                      - type: record
                        name: FenceLevelJudged
                        doc: A level is tested, or not any more (F10).
                        fields:
                          - name: node
                            type: string
                            doc: The node whose power it is about.
                          - name: level
                            type: string
                            doc: Name of the level.
                          - name: digest
                            type: string
                            doc: Digest of its settings.
                          - name: proof
                            type:
                              type: enum
                              name: LevelProof
                              doc: 'How it is known that a level cuts the power of its node (F10). NONE: it is not known,
                                and the level is not used. OWN_BMC: the machine named this BMC as its own. TEST: a test cut
                                the power by this level, and the node fell silent.'
                              symbols:
                                - NONE
                                - OWN_BMC
                                - TEST
                            doc: How it is known to cut this node.
                          - name: reason
                            type: string
                            doc: Why.
                          - name: needsTest
                            type: boolean
                            doc: True if only a test makes it trusted again.
                      - type: record
                        name: FenceTestBegun
                        doc: 'A level is tested: the guests leave the node, then its power is cut.'
                        fields:
                          - name: node
                            type: string
                            doc: The node whose power it is about.
                          - name: commandId
                            type: string
                            doc: Id of the command that asked for it.
                          - name: level
                            type: string
                            doc: Name of the level.
                          - name: at
                            type:
                              type: long
                              logicalType: timestamp-millis
                            doc: The wall clock of that command.
                      - type: record
                        name: FenceTestEnded
                        doc: The test of a level is over.
                        fields:
                          - name: node
                            type: string
                            doc: The node whose power it is about.
                          - name: commandId
                            type: string
                            doc: Id of the command that asked for it.
                          - name: level
                            type: string
                            doc: Name of the level.
                          - name: passed
                            type: boolean
                            doc: Whether the node, and only it, lost its power.
                          - name: result
                            type: string
                            doc: What was seen, and what to do next.
                      - type: record
                        name: FenceTestAdvanced
                        doc: The test of a level has reached its next stage.
                        fields:
                          - name: node
                            type: string
                            doc: The node whose power it is about.
                          - name: commandId
                            type: string
                            doc: Id of the command that asked for it.
                          - name: stage
                            type:
                              type: enum
                              name: FenceTestStage
                              doc: 'How far the test of a level has come. MOVING: the guests leave the node. CUTTING: another
                                node cuts the power. WATCHING: the power was read as off, and the node must fall silent. SWITCHING_ON:
                                the power is switched on again. REJOINING: the power is on, and the node must join from a
                                new boot.'
                              symbols:
                                - MOVING
                                - CUTTING
                                - WATCHING
                                - SWITCHING_ON
                                - REJOINING
                            doc: The stage that begins.
                          - name: news
                            type: string
                            doc: What was seen, for people.
                          - name: failed
                            type: boolean
                            doc: True if that is why the test fails, once the power is on again.
                      - type: record
                        name: FenceLevelStale
                        doc: No node has read the power as on for 24 hours. The level is not used until one does (F10).
                        fields:
                          - name: node
                            type: string
                            doc: The node whose power it is about.
                          - name: level
                            type: string
                            doc: Name of the level.
                      - type: record
                        name: PowerOnWanted
                        doc: The node is to be switched on as soon as no agent can cut it any more (F11).
                        fields:
                          - name: node
                            type: string
                            doc: The node whose power it is about.
                          - name: levels
                            type:
                              type: array
                              items: string
                            doc: Names of the levels to switch on.
                          - name: reason
                            type: string
                            doc: Why.
                      - type: record
                        name: PowerLeftOff
                        doc: The node is not switched on again until a person asks for it.
                        fields:
                          - name: node
                            type: string
                            doc: The node whose power it is about.
                          - name: reason
                            type: string
                            doc: Why.
                      - type: record
                        name: MoveRoles
                        doc: The node is to hand a leading role over.
                        fields:
                          - name: node
                            type: string
                            doc: The node that holds it.
                          - name: incarnation
                            type: Incarnation
                            doc: Its incarnation.
                          - name: role
                            type:
                              type: enum
                              name: LeadingRole
                              doc: 'A role that a decision can move. CONTROLLER: Kafka''s active controller, which the log
                                leaders follow. DECISION_MAKER: the active task of the quorum service.'
                              symbols:
                                - CONTROLLER
                                - DECISION_MAKER
                            doc: Which role.
                          - name: to
                            type: string
                            doc: The node that is to hold it.
                          - name: reason
                            type: string
                            doc: Why.
                      - type: record
                        name: RolesMoveEnded
                        doc: A move of a leading role is over.
                        fields:
                          - name: node
                            type: string
                            doc: The node that held it.
                          - name: moved
                            type: boolean
                            doc: Whether the move reached its aim.
                          - name: result
                            type: string
                            doc: Where the role is, or why it did not move.
                      - type: record
                        name: WatchdogTestBegun
                        doc: 'A step of the test of a watchdog device begins: guests move away, or the node stops feeding
                          the device.'
                        fields:
                          - name: node
                            type: string
                            doc: The node that is tested.
                          - name: trial
                            type:
                              type: record
                              name: WatchdogTrial
                              doc: A test of a watchdog device that is under way.
                              fields:
                                - name: commandId
                                  type: string
                                  doc: Id of the command that asked for it.
                                - name: device
                                  type: string
                                  doc: The device, as heartbeats name it in guardKind.
                                - name: incarnation
                                  type: Incarnation
                                  doc: The incarnation that is tested.
                                - name: ownsMaintenance
                                  type: boolean
                                  doc: Whether the test began the maintenance of the node, and so will end it.
                                - name: ordered
                                  type: boolean
                                  doc: Whether the node is to stop feeding; before that its guests move away.
                                - name: sinceNs
                                  type: long
                                  doc: Log time at which this step began. In nanoseconds.
                                - name: unfed
                                  type:
                                    - 'null'
                                    - type: record
                                      name: UnfedBeats
                                      doc: The heartbeats that a node sent while it did not feed its watchdog device.
                                      fields:
                                        - name: firstNs
                                          type: long
                                          doc: Reading of the node's clock at the first of them. In nanoseconds.
                                        - name: lastNs
                                          type: long
                                          doc: Reading of the node's clock at the last of them. In nanoseconds.
                                        - name: wdMs
                                          type: long
                                          doc: The watchdog timeout that the first of them named. In milliseconds.
                                  doc: 'What was heard since the node stopped feeding. Null: it has not stopped yet.'
                                  default: null
                            doc: The test, at that step.
                      - type: record
                        name: WatchdogJudged
                        doc: The test of a watchdog device is over.
                        fields:
                          - name: node
                            type: string
                            doc: The node that was tested.
                          - name: commandId
                            type: string
                            doc: Id of the command that asked for it.
                          - name: verdict
                            type:
                              - 'null'
                              - type: record
                                name: WatchdogVerdict
                                doc: What the test of a watchdog device showed.
                                fields:
                                  - name: device
                                    type: string
                                    doc: The device, as heartbeats name it in guardKind.
                                  - name: incarnation
                                    type: Incarnation
                                    doc: The incarnation that was tested, which tells the machine.
                                  - name: passed
                                    type: boolean
                                    doc: Whether the machine was reset in time.
                                  - name: result
                                    type: string
                                    doc: What was seen, for people.
                            doc: 'What it showed. Null: it showed nothing.'
                            default: null
                          - name: abandoned
                            type:
                              - 'null'
                              - string
                            doc: 'Why it showed nothing. Null: there is a verdict.'
                            default: null
                      - type: record
                        name: GuestMaintenanceBegun
                        doc: The guest's probe only reports from now on.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest.
                          - name: who
                            type: string
                            doc: Who works on it.
                          - name: why
                            type: string
                            doc: Why; may be empty.
                          - name: durationMs
                            type: long
                            doc: For how much log time, in milliseconds.
                      - type: record
                        name: GuestMaintenanceEnded
                        doc: The guest's probe counts again.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest.
                          - name: reason
                            type: string
                            doc: Why it ended.
                      - type: record
                        name: ProbeExcused
                        doc: The guest does not answer its probe, but lives, and is left alone.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest.
                          - name: node
                            type: string
                            doc: Name of the node.
                          - name: epoch
                            type: long
                            doc: The epoch under which it runs.
                          - name: sign
                            type:
                              type: enum
                              name: LifeSign
                              doc: 'How a guest shows that it lives without answering its probe. REFUSES: it refuses the probe.
                                WORKS: the machine is given time, for as long as it works its disks. REBOOTS: the machine
                                was reset from inside.'
                              symbols:
                                - REFUSES
                                - WORKS
                                - REBOOTS
                            doc: How it shows that it lives.
                          - name: detail
                            type: string
                            doc: What the node saw, in words, for people.
                      - type: record
                        name: GuestShutDown
                        doc: The guest was shut down from inside. That is no failure.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest.
                          - name: node
                            type: string
                            doc: Name of the node.
                          - name: stays
                            type: boolean
                            doc: True if it counts as stopped from now on, false if it is started again.
                      - type: record
                        name: RetryScheduled
                        doc: A guest in error will be tried again.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest.
                          - name: afterMs
                            type: long
                            doc: After how much log time, in milliseconds.
                      - type: record
                        name: ErrorRetried
                        doc: A guest in error is tried again, with all its restarts and relocations.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest.
                      - type: record
                        name: RestartsForgotten
                        doc: A person has seen to the guest's restarts.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest.
                      - type: record
                        name: ReadinessChanged
                        doc: What a node lacks to start a guest has changed.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest.
                          - name: node
                            type: string
                            doc: Name of the node.
                          - name: lacks
                            type:
                              - 'null'
                              - string
                            doc: 'The end of a sentence that begins with the node. Null: nothing.'
                            default: null
                      - type: record
                        name: NodePassedOver
                        doc: A node could not start the guest. Other nodes are tried before it.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest.
                          - name: node
                            type: string
                            doc: Name of the node.
                      - type: record
                        name: NodeChecked
                        doc: A node has checked for the first time in this incarnation which guests it can start, or has other
                          memory for machines.
                        fields:
                          - name: node
                            type: string
                            doc: Name of the node.
                          - name: readiness
                            type:
                              type: record
                              name: NodeReadiness
                              doc: A node's last check of which guests it can start.
                              fields:
                                - name: incarnation
                                  type: Incarnation
                                  doc: The incarnation of that node.
                                - name: atNs
                                  type: long
                                  doc: Reading of the node's witness clock, in nanoseconds since its boot.
                                - name: memoryBytes
                                  type: long
                                  doc: Memory that machines can have on the node in all, those that run there included, in
                                    bytes.
                            doc: What it found.
                      - type: record
                        name: BackupTimeNoted
                        doc: The last time for a guest's backup that has come. A backup is due if it is later than the one
                          noted before.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest.
                          - name: time
                            type:
                              type: long
                              logicalType: timestamp-millis
                            doc: That moment.
                      - type: record
                        name: GuestRenaming
                        doc: A guest gets another name as soon as nothing can be running it.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest.
                          - name: to
                            type: string
                            doc: The new name.
                      - type: record
                        name: GuestRenamed
                        doc: A guest has another name from now on.
                        fields:
                          - name: guest
                            type: string
                            doc: The new name.
                          - name: from
                            type: string
                            doc: The name until now.
                          - name: storedAs
                            type: string
                            doc: Name under which the nodes keep its data.
                      - type: record
                        name: DeletionBegun
                        doc: A guest's data is to be deleted on these nodes, once the guest is forgotten.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest.
                          - name: storedAs
                            type: string
                            doc: Name under which the nodes keep its data.
                          - name: nodes
                            type:
                              type: array
                              items: string
                            doc: Names of the nodes.
                      - type: record
                        name: DeleteVolume
                        doc: Replication on that node is to delete all that it keeps of a removed guest. It tries until that
                          is done.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest; equal to the record's key.
                          - name: epoch
                            type: long
                            doc: Number of this order, greater than any before in the cluster. The node files it and accepts
                              nothing for this volume that is lower.
                          - name: node
                            type: string
                            doc: Name of the node.
                          - name: incarnation
                            type: Incarnation
                            doc: The life of that node for which the order holds.
                          - name: storedAs
                            type: string
                            doc: Name under which the nodes keep its data.
                      - type: record
                        name: DeletionAnswered
                        doc: A node has deleted a removed guest's data, or could not.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest.
                          - name: storedAs
                            type: string
                            doc: Name under which the nodes keep its data.
                          - name: node
                            type: string
                            doc: Name of the node.
                          - name: found
                            type: boolean
                            doc: True if the node had anything of it.
                          - name: failure
                            type:
                              - 'null'
                              - string
                            doc: 'Why it is not deleted yet, for people. Null: it is deleted.'
                            default: null
                      - type: record
                        name: ReplacementOrdered
                        doc: A guest's volume is to be replaced by a backup at its next start. An earlier such order is void.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest.
                          - name: node
                            type: string
                            doc: Name of the node that has the volume.
                          - name: who
                            type: string
                            doc: Who asked for it.
                          - name: replacement
                            type: VolumeReplacement
                            doc: The order.
                      - type: record
                        name: SnapshotNamed
                        doc: A named snapshot was asked for, or has been taken.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest.
                          - name: snapshot
                            type:
                              type: record
                              name: NamedSnapshot
                              doc: A snapshot that a person took. Retention keeps it until it is deleted.
                              fields:
                                - name: name
                                  type: string
                                  doc: Name of the snapshot.
                                - name: command
                                  type: string
                                  doc: Id of the command that asked for it.
                                - name: who
                                  type: string
                                  doc: Who asked for it.
                                - name: at
                                  type:
                                    type: long
                                    logicalType: timestamp-millis
                                  doc: When it was asked for, by that person's wall clock.
                                - name: beforeUpdate
                                  type: boolean
                                  doc: Whether a rollback to it is offered if the guest does not answer after its maintenance.
                                - name: snapshot
                                  type:
                                    - 'null'
                                    - Snapshot
                                  doc: 'Its identity. Null: it is still being taken.'
                                  default: null
                                - name: nodes
                                  type:
                                    type: array
                                    items: string
                                  doc: The nodes that have reported that they hold it.
                            doc: It replaces one of the same name.
                      - type: record
                        name: SnapshotReleased
                        doc: A named snapshot is no longer kept.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest.
                          - name: name
                            type: string
                            doc: Name of the snapshot.
                          - name: reason
                            type: string
                            doc: Why, for people.
                      - type: record
                        name: RollbackOrdered
                        doc: A guest is to start from a named snapshot next time. An earlier such order is void.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest.
                          - name: who
                            type: string
                            doc: Who asked for it.
                          - name: replacement
                            type:
                              - 'null'
                              - VolumeReplacement
                            doc: 'The order. Null: the rollback is cancelled.'
                            default: null
                      - type: record
                        name: PerformAction
                        doc: The order to do something to one run of a guest, at most once.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest.
                          - name: epoch
                            type: long
                            doc: The epoch under which it runs.
                          - name: node
                            type: string
                            doc: Name of the node.
                          - name: incarnation
                            type: Incarnation
                            doc: The incarnation of that node.
                          - name: command
                            type: string
                            doc: Id of the command that asked for it.
                          - name: who
                            type: string
                            doc: Who asked for it.
                          - name: action
                            type:
                              type: enum
                              name: GuestAction
                              doc: 'What a node does to a running guest. RESET: reset it. POWER_BUTTON: press its power button.
                                DRIVES: insert the discs and add the disks of the specification. The others admit one viewer.
                                SCREEN: to its screen. SERIAL: to its serial line. LOG: to its log. USAGE: to its recent load.'
                              symbols:
                                - RESET
                                - POWER_BUTTON
                                - DRIVES
                                - SCREEN
                                - SERIAL
                                - LOG
                                - USAGE
                            doc: What is to be done.
                          - name: viewer
                            type:
                              - 'null'
                              - string
                            doc: 'SHA-256 of the viewer''s public key, in hexadecimal. Null: the action has no viewer.'
                            default: null
                          - name: disks
                            type:
                              type: array
                              items: MachineDisk
                            doc: 'For DRIVES: those of the specification. Otherwise none.'
                      - type: record
                        name: MirrorChanged
                        doc: A machine's mirror is syncing, in sync, lost or off.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest.
                          - name: mirror
                            type: Mirror
                            doc: Its new state.
                      - type: record
                        name: MigrationChanged
                        doc: A live migration has begun, advanced or ended.
                        fields:
                          - name: guest
                            type: string
                            doc: Name of the guest.
                          - name: migration
                            type:
                              type: record
                              name: Migration
                              doc: The move of a running machine.
                              fields:
                                - name: source
                                  type: Runner
                                  doc: The run that it leaves.
                                - name: target
                                  type: Runner
                                  doc: The run that takes over.
                                - name: stage
                                  type:
                                    type: enum
                                    name: MigrationStage
                                    doc: 'Where a live migration stands. PREPARING: the target gets the disks. COPYING: it
                                      gets the memory. SWITCHED: it runs the machine, and the source still gets each write.
                                      ENDED: one volume counts again.'
                                    symbols:
                                      - PREPARING
                                      - COPYING
                                      - SWITCHED
                                      - ENDED
                                  doc: Where it stands.
                                - name: failure
                                  type:
                                    - 'null'
                                    - string
                                  doc: 'Why it is to be given up, or was. Null: it is not.'
                                  default: null
                                - name: doubted
                                  type: boolean
                                  doc: Whether the log was in doubt while it was open. Then neither volume is deleted.
                                  default: false
                            doc: Its new state.
                          - name: kept
                            type:
                              - 'null'
                              - string
                            doc: 'Name of the node whose volume counts from here on. Null: it has not ended.'
                            default: null
                    doc: What was decided.
            doc: 'What is said: one of the records this topic carries.'
    cluster.state-value:
      schemaFormat: application/vnd.apache.avro;version=1.9.0
      x-subject: cluster.state-value
      x-version: 8
      x-derived-id: 1954487020
      schema:
        type: record
        name: ClusterStateValue
        namespace: dev.holdfast
        doc: 'The present view of every guest and node, for people and user interfaces. Written by: the quorum service. Key:
          cluster, progress, journal, node/NAME or guest/NAME.'
        fields:
          - name: summary
            type: string
            doc: The record in one line, for people. Derived from the body; nothing reads it back.
          - name: body
            type:
              - type: record
                name: ClusterView
                doc: What is known of the cluster as a whole, apart from its nodes and guests, which are records of their
                  own.
                fields:
                  - name: settings
                    type:
                      - 'null'
                      - type: record
                        name: ClusterSettings
                        doc: Settings that hold for the whole cluster, one record per version under the key "cluster". Written
                          once by the explicit init, then by operators.
                        fields:
                          - name: version
                            type: long
                            doc: 1 at init, one more with each change. A record whose version does not follow the one in force
                              is refused.
                          - name: clusterId
                            type: string
                            doc: Kafka's id of the cluster, 22 characters.
                          - name: heartbeatTopicId
                            type: string
                            doc: Kafka's id of the topic node.heartbeats, made at init. A topic made anew has another id and
                              is another log.
                          - name: voters
                            type:
                              type: array
                              items: string
                            doc: 'Names of the nodes whose beats count as testimony: 3, 5 or 7 different ones, fixed at init.'
                          - name: nonVoters
                            type:
                              type: array
                              items:
                                type: record
                                name: NonVoter
                                doc: 'A node that was added to a cluster: it holds copies, runs guests, and is fenced as any
                                  other, but its beats are no testimony and count in no majority.'
                                fields:
                                  - name: name
                                    type: string
                                    doc: 'Name of the node: small letters, digits and dashes, at most 30 characters.'
                                  - name: id
                                    type: int
                                    doc: Number of the node in the cluster, after those of the voters, at most 200.
                                  - name: address
                                    type:
                                      - 'null'
                                      - string
                                    doc: 'Where the others reach its machine. Null: on a cluster of one host it follows from
                                      the id.'
                                    default: null
                            doc: Nodes that were added since, in the order of their ids. They hold copies and run guests;
                              their beats are no testimony.
                            default: []
                          - name: timing
                            type:
                              type: record
                              name: Timing
                              doc: A timing profile of the lease protocol.
                              fields:
                                - name: profile
                                  type: string
                                  doc: 'Name of the profile: "fast", "default", "careful", or a name of one''s own.'
                                - name: beatMs
                                  type: long
                                  doc: Interval between two heartbeats of a node, in milliseconds; at most a quarter of the
                                    lease.
                                - name: leaseMs
                                  type: long
                                  doc: How long an acknowledged heartbeat entitles its node to run guests, counted from its
                                    sending, in milliseconds.
                                - name: wdMs
                                  type: long
                                  doc: 'Watchdog timeout in milliseconds: guests are dead at the latest this long after the
                                    guard was last fed.'
                                - name: feedMs
                                  type: long
                                  doc: Interval between two feedings of the guard, in milliseconds; at most half of the watchdog
                                    timeout.
                                - name: marginMs
                                  type: long
                                  doc: What is added to lease and watchdog timeout before a silent node counts as fenced,
                                    in milliseconds.
                                - name: rho
                                  type: double
                                  doc: 'Greatest rate error of any node''s monotonic clock, as a fraction from 0 to 0.1: 0.001
                                    is 0.1 %.'
                            doc: Timing of the lease protocol.
                          - name: coldStartWaitMs
                            type: long
                            doc: 'After the whole cluster was down: log time in milliseconds to wait for the node that last
                              wrote a guest''s volume before an older replica is promoted. 0 waits for nobody.'
                          - name: suspectRounds
                            type: int
                            doc: How many beats each of two witnesses must have sent on a moving log before a silent node
                              counts as suspect; 1 or more.
                          - name: nodeKeys
                            type:
                              type: map
                              values: string
                            doc: 'Public keys by node, with which its beats and reports are verified: Ed25519, X.509 encoding,
                              base64. Empty if records are not signed; otherwise what a node without a key says counts for
                              nothing.'
                            default: {}
                          - name: who
                            type: string
                            doc: The person who made this version, or in whose name it was made.
                          - name: why
                            type: string
                            doc: Why it was made, in that person's words; may be empty.
                          - name: addresses
                            type:
                              type: map
                              values: string
                            doc: IPv4 address of each node whose address was changed, by node. A node that is not named has
                              the address it was made with.
                            default: {}
                          - name: fencing
                            type:
                              - 'null'
                              - type: record
                                name: FencingSettings
                                doc: How the power of each node is cut.
                                fields:
                                  - name: patienceMs
                                    type:
                                      - 'null'
                                      - long
                                    doc: 'How long a node is silent before it loses its power, in milliseconds. Null: it follows
                                      the timing profile.'
                                    default: null
                                  - name: powerOnAfterMs
                                    type: long
                                    doc: How long after the fence the node is switched on again, in milliseconds; 0 if it
                                      stays off.
                                  - name: retest
                                    type:
                                      - 'null'
                                      - string
                                    doc: 'When in each quarter the levels are tested again, such as "first sunday 03:00".
                                      Null: never.'
                                    default: null
                                  - name: nodes
                                    type:
                                      type: map
                                      values:
                                        type: array
                                        items:
                                          type: record
                                          name: FenceLevel
                                          doc: One way to cut the power of a node.
                                          fields:
                                            - name: name
                                              type: string
                                              doc: Its name among the levels of that node.
                                            - name: agent
                                              type: string
                                              doc: The fence agent, such as fence_ipmilan; never a path.
                                            - name: options
                                              type:
                                                type: map
                                                values: string
                                              doc: Options of the agent, without secrets.
                                            - name: secrets
                                              type:
                                                type: map
                                                values: string
                                              doc: By option of the agent, the name of a secret that each node keeps in security/fencing.
                                            - name: outlets
                                              type:
                                                type: array
                                                items: string
                                              doc: Outlets that are each switched and read in a run of their own; empty if
                                                the device has none.
                                            - name: timeoutMs
                                              type: long
                                              doc: Time limit of one run of the agent, in milliseconds.
                                    doc: The levels of each node, in the order in which they are tried.
                            doc: 'How the power of each node is cut. Null: nodes are fenced by silence only.'
                            default: null
                          - name: gap
                            type:
                              - 'null'
                              - type: record
                                name: MeasuredGap
                                doc: How long the log of this cluster stood still when it lost the node with every role.
                                fields:
                                  - name: losses
                                    type: int
                                    doc: How many such losses were rehearsed.
                                  - name: longestMs
                                    type: long
                                    doc: The longest gap that was seen, in milliseconds; 0 if none was, 10000 at most.
                            doc: 'The measured gap of this cluster''s log. Null: it was not measured, and 4 s are assumed.'
                            default: null
                    doc: 'The settings in force. Null: none were read yet.'
                    default: null
                  - name: suspended
                    type: boolean
                    doc: 'True if fewer than a majority of voters are live: nothing is started or moved.'
                  - name: frozen
                    type:
                      - 'null'
                      - type: record
                        name: Frozen
                        doc: The log is in doubt.
                        fields:
                          - name: reason
                            type: string
                            doc: What was found, for people.
                          - name: since
                            type:
                              type: record
                              name: LogTimer
                              doc: 'Log time since a record: what at least two voters'' clocks have certainly advanced since.
                                A log that stands still lets no time pass.'
                              fields:
                                - name: since
                                  type: long
                                  doc: Offset on node.heartbeats of the record from which time is counted; -1 for the beginning
                                    of the log.
                                - name: quotes
                                  type:
                                    type: map
                                    values:
                                      type: record
                                      name: LogTimerQuote
                                      doc: The first beat of a voter that proves to be later than the record from which log
                                        time is counted.
                                      fields:
                                        - name: incarnation
                                          type:
                                            type: record
                                            name: Incarnation
                                            doc: One life of a node, totally ordered by boot, then by k. Once a newer one
                                              is on the log, an older one is dead for ever.
                                            fields:
                                              - name: boot
                                                type: long
                                                doc: 'Boot counter of the machine: one more with every boot, 1 or more.'
                                              - name: k
                                                type: long
                                                doc: Life of the node's services within that boot, 1 or more.
                                          doc: The life of the voter; a new one begins anew.
                                        - name: firstNs
                                          type: long
                                          doc: Reading of the voter's witness clock at that beat, in nanoseconds since its
                                            boot.
                                  doc: For each voter, by name, its first beat that proves to be later than the record.
                            doc: Log time since that record.
                    doc: 'Since when and why the log is in doubt. Null: it is not.'
                    default: null
                  - name: coldStart
                    type:
                      - 'null'
                      - type: record
                        name: ColdStart
                        doc: A cold start of the whole cluster.
                        fields:
                          - name: noticed
                            type: boolean
                            doc: False while it is only in question; true once a majority has come back on new boots and nobody
                              from before has beaten.
                          - name: returned
                            type:
                              type: array
                              items: string
                            doc: Names of the voters that came back on a new boot since; sorted.
                          - name: since
                            type: LogTimer
                            doc: Log time since the first of them.
                    doc: 'A cold start in question or under way. Null: none.'
                    default: null
                  - name: epochs
                    type: long
                    doc: Greatest epoch ever issued or seen; epochs are never reused.
                  - name: answered
                    type:
                      type: array
                      items: string
                    doc: 'Ids of the newest commands answered, oldest first, at most 256: a second record with one of them
                      is ignored.'
                  - name: attention
                    type:
                      - 'null'
                      - type: record
                        name: Attention
                        doc: What needs a person, who works on it, and what people are told.
                        fields:
                          - name: settleMs
                            type:
                              - 'null'
                              - long
                            doc: 'Log time for which a trouble must be gone before it is over, in milliseconds. Null: alerts
                              are off.'
                            default: null
                          - name: silence
                            type:
                              - 'null'
                              - type: record
                                name: AlertSilence
                                doc: New alert messages are held back.
                                fields:
                                  - name: who
                                    type: string
                                    doc: The person who asked for it.
                                  - name: why
                                    type: string
                                    doc: Why; may be empty.
                                  - name: at
                                    type:
                                      type: long
                                      logicalType: timestamp-millis
                                    doc: The wall clock of the command, for people and for nodes without a quorum.
                                  - name: durationMs
                                    type: long
                                    doc: For how long, in milliseconds.
                                  - name: untilNs
                                    type: long
                                    doc: When it ends, in nanoseconds of the AlertClock.
                            doc: 'The silence in force. Null: none.'
                            default: null
                          - name: claims
                            type:
                              type: array
                              items:
                                type: record
                                name: Claim
                                doc: A person works on a subject.
                                fields:
                                  - name: subject
                                    type:
                                      type: record
                                      name: Subject
                                      doc: 'What a person can work on: the cluster, a node or a guest.'
                                      fields:
                                        - name: kind
                                          type:
                                            type: enum
                                            name: SubjectKind
                                            doc: 'What a subject is. CLUSTER: the cluster as a whole. NODE: a node. GUEST:
                                              a guest.'
                                            symbols:
                                              - CLUSTER
                                              - NODE
                                              - GUEST
                                          doc: What it is.
                                        - name: name
                                          type: string
                                          doc: Name of the node or guest; "cluster" for the cluster.
                                    doc: What is claimed.
                                  - name: who
                                    type: string
                                    doc: The person.
                                  - name: why
                                    type: string
                                    doc: That person's note; may be empty.
                                  - name: at
                                    type:
                                      type: long
                                      logicalType: timestamp-millis
                                    doc: The wall clock of the command, for people.
                                  - name: sinceNs
                                    type: long
                                    doc: When it was claimed, in nanoseconds of the AlertClock.
                                  - name: wellSinceNs
                                    type:
                                      - 'null'
                                      - long
                                    doc: 'Since when the subject is well, in nanoseconds of the AlertClock. Null: it is not.'
                                    default: null
                            doc: Who works on what, oldest first; at most 100.
                          - name: troubles
                            type:
                              type: array
                              items:
                                type: record
                                name: Trouble
                                doc: Something that is wrong, or was a short time ago.
                                fields:
                                  - name: id
                                    type:
                                      type: record
                                      name: TroubleId
                                      doc: One cause of trouble.
                                      fields:
                                        - name: kind
                                          type:
                                            type: enum
                                            name: TroubleIdKind
                                            doc: 'The cause of a trouble. CLUSTER: the cluster is frozen, suspended or in
                                              a cold start. NODE: a node is not live, with what follows for its guests and
                                              copies. GUARD: a node has no guard. POOL: a node''s pool is not fit. COPIES:
                                              copies on a live node are late. GUEST: a guest waits, is in error or does not
                                              answer. REPLICATION: a guest''s replication is paused or makes no snapshots.
                                              BACKUP: a guest''s backups are late, fail, are not proven or can be deleted.
                                              FENCING: a node has no usable fence level, or is not switched on again. READINESS:
                                              no other node could start a guest.'
                                            symbols:
                                              - CLUSTER
                                              - NODE
                                              - GUARD
                                              - POOL
                                              - COPIES
                                              - GUEST
                                              - REPLICATION
                                              - BACKUP
                                              - FENCING
                                              - READINESS
                                          doc: What is wrong.
                                        - name: name
                                          type: string
                                          doc: The node or guest; "cluster" for the cluster; "*" for all guests that found
                                            no room in the list of troubles.
                                    doc: Its cause.
                                  - name: stage
                                    type:
                                      type: enum
                                      name: TroubleStage
                                      doc: 'How far a trouble has come. WATCHED: it has not lasted long enough to need a person.
                                        OPEN: it needs a person, and no message says so yet. TOLD: a message about it was
                                        ordered. OVER: it is over, and no message says so yet.'
                                      symbols:
                                        - WATCHED
                                        - OPEN
                                        - TOLD
                                        - OVER
                                    doc: How far it has come.
                                  - name: sinceNs
                                    type: long
                                    doc: When it began, in nanoseconds of the AlertClock. Pauses before it was opened are
                                      left out.
                                  - name: wellSinceNs
                                    type:
                                      - 'null'
                                      - long
                                    doc: 'Since when it is gone, in nanoseconds of the AlertClock. Null: it is there now.'
                                    default: null
                                  - name: says
                                    type: string
                                    doc: What was wrong when it was opened; empty before.
                                  - name: lostGuests
                                    type:
                                      type: array
                                      items: string
                                    doc: Guests that were lost with the node, until a message says where they run now.
                                  - name: lostAtNs
                                    type:
                                      - 'null'
                                      - long
                                    doc: 'When they were lost, in nanoseconds of the AlertClock. Null: there are none.'
                                    default: null
                            doc: Troubles, oldest first; at most 64 of guests. Empty while alerts are off.
                          - name: outbox
                            type:
                              type: array
                              items:
                                type: record
                                name: AlertDelivery
                                doc: A message that is not sent yet.
                                fields:
                                  - name: message
                                    type:
                                      type: record
                                      name: AlertMessage
                                      doc: A message for people.
                                      fields:
                                        - name: id
                                          type: string
                                          doc: The same in each attempt, and in no other message. Letters, digits, "-", "_"
                                            and ".".
                                        - name: kind
                                          type:
                                            type: enum
                                            name: AlertMessageKind
                                            doc: 'What a message tells. TROUBLE: something needs a person. FAILOVER: where
                                              the guests of a lost node run now. OVER: troubles are over. TEST: a person asked
                                              for a test.'
                                            symbols:
                                              - TROUBLE
                                              - FAILOVER
                                              - OVER
                                              - TEST
                                          doc: What it tells.
                                        - name: subject
                                          type: string
                                          doc: 'One line without free text: fixed words, numbers, and names of nodes and guests.'
                                        - name: body
                                          type: string
                                          doc: Plain text in lines; may quote free text.
                                        - name: troubles
                                          type:
                                            type: array
                                            items: TroubleId
                                          doc: The troubles that it tells of.
                                        - name: commandId
                                          type:
                                            - 'null'
                                            - string
                                          doc: 'Id of the TestAlert that asked for it. Null: it is no test.'
                                          default: null
                                    doc: The message.
                                  - name: node
                                    type: string
                                    doc: The node that was named last.
                                  - name: incarnation
                                    type:
                                      - 'null'
                                      - Incarnation
                                    doc: 'The incarnation whose report is awaited. Null: the last attempt has failed.'
                                    default: null
                                  - name: attempt
                                    type: int
                                    doc: Number of the last attempt, from 1.
                                  - name: rounds
                                    type: int
                                    doc: Rounds in which every live node has failed.
                                  - name: tried
                                    type:
                                      type: array
                                      items: string
                                    doc: Nodes that were named in this round.
                                  - name: dueNs
                                    type: long
                                    doc: When the report is overdue, or the next attempt is due, in nanoseconds of the AlertClock.
                            doc: Messages that are not sent yet, oldest first; at most 20.
                          - name: lastResult
                            type:
                              - 'null'
                              - type: record
                                name: AlertResult
                                doc: What became of one attempt to send a message.
                                fields:
                                  - name: messageId
                                    type: string
                                    doc: Id of the message.
                                  - name: commandId
                                    type:
                                      - 'null'
                                      - string
                                    doc: 'Id of the TestAlert that asked for it. Null: it is no test.'
                                    default: null
                                  - name: subject
                                    type: string
                                    doc: Subject of the message.
                                  - name: node
                                    type: string
                                    doc: The node that was to send it.
                                  - name: sent
                                    type: boolean
                                    doc: True if the node has sent it.
                                  - name: detail
                                    type: string
                                    doc: Where it went, or why it did not; free text.
                                  - name: at
                                    type:
                                      - 'null'
                                      - type: long
                                        logicalType: timestamp-millis
                                    doc: 'The node''s wall clock, for people. Null: the node did not report.'
                                    default: null
                                  - name: retryInMs
                                    type:
                                      - 'null'
                                      - long
                                    doc: 'Log time until the next attempt, in milliseconds. Null: there is none, the message
                                      is sent or given up.'
                                    default: null
                            doc: 'What became of the last attempt to send. Null: there was none.'
                            default: null
                    doc: 'Alerts and claims. Null: alerts are off and nothing is claimed.'
                    default: null
                  - name: storage
                    type:
                      - 'null'
                      - type: record
                        name: StorageState
                        doc: Which data belongs to which name, and what is being renamed or deleted.
                        fields:
                          - name: aliases
                            type:
                              type: array
                              items:
                                type: record
                                name: Alias
                                doc: For some time a name meant the guest whose data is kept under another name.
                                fields:
                                  - name: guest
                                    type: string
                                    doc: The name.
                                  - name: storedAs
                                    type: string
                                    doc: Name under which the nodes keep its data.
                                  - name: since
                                    type: long
                                    doc: Number of the first decision for which it holds.
                                  - name: until
                                    type:
                                      - 'null'
                                      - long
                                    doc: 'Number of the last decision for which it holds. Null: it still does.'
                                    default: null
                            doc: Oldest first. At most 256 of those that have ended are kept.
                          - name: renames
                            type:
                              type: map
                              values: string
                            doc: Per guest that is being renamed its new name.
                          - name: deletions
                            type:
                              type: array
                              items:
                                type: record
                                name: Deletion
                                doc: One node has yet to delete a removed guest's data.
                                fields:
                                  - name: guest
                                    type: string
                                    doc: Name of the guest.
                                  - name: storedAs
                                    type: string
                                    doc: Name under which the nodes keep its data.
                                  - name: node
                                    type: string
                                    doc: Name of the node.
                                  - name: incarnation
                                    type:
                                      - 'null'
                                      - Incarnation
                                    doc: 'The life of that node that was told to. Null: none yet.'
                                    default: null
                                  - name: epoch
                                    type: long
                                    doc: That of the order; 0 for none yet.
                            doc: What nodes have yet to delete, at most 1024.
                    doc: 'Renamed guests and data to delete. Null: none.'
                    default: null
              - type: record
                name: Progress
                doc: How far the decision maker has come.
                fields:
                  - name: nextOffset
                    type: long
                    doc: Offset expected next on node.heartbeats; -1 before the first record.
                  - name: decisions
                    type: long
                    doc: Sequence number of the newest decision; 0 for none.
                  - name: clock
                    type:
                      - 'null'
                      - type: record
                        name: AlertClock
                        doc: Log time for alerts, claims and backups. It runs only while alerts are on, something is claimed,
                          a message is unsent or a guest has backups.
                        fields:
                          - name: nowNs
                            type: long
                            doc: Log time that was counted, in nanoseconds.
                          - name: marks
                            type:
                              type: map
                              values: LogTimerQuote
                            doc: Per voter, up to which reading of its witness clock time was counted.
                    doc: 'Log time for alerts and claims. Null: it has never run.'
                    default: null
              - type: record
                name: JournalHead
                doc: How far audit.journal has come.
                fields:
                  - name: entries
                    type: long
                    doc: Number of the newest entry; 0 for none.
                  - name: chain
                    type: string
                    doc: The field chain of that entry in hexadecimal digits; 64 zeros for none.
                  - name: checkpoint
                    type: long
                    doc: Number of the first entry of the newest checkpoint; 0 for none.
                  - name: checkpointAt
                    type:
                      type: long
                      logicalType: timestamp-millis
                    doc: When that was written, or the first entry as long as there is none, by the writer's wall clock.
              - type: record
                name: NodeState
                doc: A node as the log shows it.
                fields:
                  - name: name
                    type: string
                    doc: Name of the node.
                  - name: incarnation
                    type:
                      - 'null'
                      - Incarnation
                    doc: 'Its current life. Null: it has never beaten.'
                    default: null
                  - name: bootId
                    type:
                      - 'null'
                      - string
                    doc: 'Boot id of that incarnation. Null: it has never beaten.'
                    default: null
                  - name: liveness
                    type:
                      type: enum
                      name: Liveness
                      doc: 'What the log says of a node''s current incarnation. ABSENT: it has never beaten. LIVE: it beats.
                        SUSPECT: silent on a moving log. LAPSED: it filed that its lease ended; its guests count as possible
                        runners until they are discharged. STOPPED: it ended in an orderly way. FENCED: proven unable to run
                        anything, ignored for ever.'
                      symbols:
                        - ABSENT
                        - LIVE
                        - SUSPECT
                        - LAPSED
                        - STOPPED
                        - FENCED
                    doc: What the log says of that incarnation.
                  - name: draining
                    type: boolean
                    doc: True if it takes no guest and gives its guests away, until its next incarnation.
                  - name: maintenance
                    type: boolean
                    doc: 'True if it takes no guest and gives its guests away until a person ends that. Default: false.'
                    default: false
                  - name: shutdown
                    type:
                      - 'null'
                      - type: enum
                        name: ShutdownPolicy
                        doc: 'What becomes of the guests of a node that is shut down in an orderly way. FAILOVER: they move;
                          one that no node can take is stopped, and recovered elsewhere once the node has stopped. FREEZE:
                          they are stopped and stay where they are, until the node is back. MIGRATE: they move; one that no
                          node can take runs on, and the node waits for it. CONDITIONAL: FREEZE if the node comes back at
                          once, FAILOVER if it is switched off.'
                        symbols:
                          - FAILOVER
                          - FREEZE
                          - MIGRATE
                          - CONDITIONAL
                    doc: 'What becomes of its guests, as it is about to be stopped, until its next incarnation. Null: it is
                      not.'
                    default: null
                  - name: poolVerdict
                    type:
                      - 'null'
                      - type: record
                        name: PoolVerdict
                        doc: What was decided about a node's pool.
                        fields:
                          - name: standing
                            type:
                              type: enum
                              name: PoolStanding
                              doc: 'What a pool''s health means for the guests of its node. FIT: nothing is wrong with it.
                                WARNS: someone should look at it; guests may run on it and come to it. UNREADABLE: nothing
                                is known of it; guests stay where they are, and none comes. FULL: it has no room; guests leave
                                it where policy says so, and none comes. FAULTED: it has lost data or does not answer; guests
                                leave it where policy says so, and none comes.'
                              symbols:
                                - FIT
                                - WARNS
                                - UNREADABLE
                                - FULL
                                - FAULTED
                            doc: What it means for guests.
                          - name: health
                            type:
                              type: record
                              name: PoolHealth
                              doc: What a node found when it last looked at the pool of its volumes.
                              fields:
                                - name: pool
                                  type: string
                                  doc: Its name.
                                - name: state
                                  type:
                                    type: enum
                                    name: PoolState
                                    doc: 'What a node last learned of its pool''s devices, from the best to the worst. ONLINE:
                                      every device answers. DEGRADED: redundancy is lost, data is not; a device is missing,
                                      offline or broken. UNREADABLE: the pool''s commands failed or did not answer in time,
                                      so nothing is known. FAULTED: data is lost or cannot be reached; too many devices are
                                      gone, or the pool takes no more reads or writes.'
                                    symbols:
                                      - ONLINE
                                      - DEGRADED
                                      - UNREADABLE
                                      - FAULTED
                                  doc: State of its devices.
                                - name: sizeBytes
                                  type: long
                                  doc: What it can hold in all, in bytes; 0 if that is not known.
                                - name: usedBytes
                                  type: long
                                  doc: How much of that is taken, in bytes, from 0 to sizeBytes.
                                - name: errors
                                  type: long
                                  doc: Errors of reading, writing and checksums over all devices, and of data that is lost
                                    for good, since they were last cleared; 0 or more.
                                - name: scrubbedAt
                                  type:
                                    - 'null'
                                    - type: long
                                      logicalType: timestamp-millis
                                  doc: 'When the last complete scrub ended, on the node''s own wall clock. Null: there was
                                    none.'
                                  default: null
                                - name: detail
                                  type: string
                                  doc: 'One line for a person: which device is gone, why nothing could be read. Empty if all
                                    is well.'
                            doc: What the node found then. It may have found more of the same since.
                    doc: 'What was last decided about the pool of its volumes, across incarnations. Null: it has no pool,
                      or none is known yet.'
                    default: null
                  - name: lastOffset
                    type: long
                    doc: Offset of its last beat on node.heartbeats; -1 before the first.
                  - name: lastSeq
                    type: long
                    doc: Number of the last beat; -1 if what stands at lastOffset may be another one, or while the node was
                      never heard.
                  - name: firstSeq
                    type: long
                    doc: 'The node''s beats from this number on were all read from this log, up to the last: acknowledgements
                      of these count as quotes.'
                  - name: sentAtNs
                    type: long
                    doc: Reading of the node's clock at that beat, in nanoseconds since its boot; 0 before the first.
                  - name: silenceMs
                    type: long
                    doc: Greatest lease plus watchdog timeout that its own beats in this incarnation named, in milliseconds.
                      A silence must last longer than this and the margin before it proves anything.
                  - name: guardKind
                    type:
                      - 'null'
                      - string
                    doc: 'What stands for its hardware timer, as its last beat says. Null: it has never beaten.'
                    default: null
                  - name: settingsVersion
                    type: long
                    doc: Version of the cluster settings it works with, as its last beat says; 0 for none.
                  - name: running
                    type:
                      type: map
                      values: long
                    doc: Guests it runs or may be starting, by name, with the epoch of each, as its last beat says.
                  - name: pool
                    type:
                      - 'null'
                      - PoolHealth
                    doc: 'The newest health of the pool of its volumes, as its beats say. Null: it has no pool, or none is
                      known yet.'
                    default: null
                  - name: bases
                    type:
                      type: map
                      values:
                        type: record
                        name: Base
                        doc: Where the testimony of one witness about a silent node begins.
                        fields:
                          - name: witness
                            type: Incarnation
                            doc: The life of the witness; a new one starts from nothing.
                          - name: sinceNs
                            type: long
                            doc: Reading of the witness's clock when it certainly knew of the node's last beat, in nanoseconds
                              since the witness's boot.
                          - name: offset
                            type: long
                            doc: Offset on node.heartbeats of the beat of the witness that said so.
                          - name: rounds
                            type: int
                            doc: 'How many beats of the witness since then each quote a later acknowledgement than any before
                              and than the node''s last beat: the log moves.'
                          - name: acked
                            type: long
                            doc: Offset of the acknowledgement quoted by the newest of those beats; -1 if there was none.
                            default: -1
                    doc: For each other voter, by name, where its testimony about the silence since the last beat begins.
                  - name: refused
                    type:
                      - 'null'
                      - Incarnation
                    doc: 'Incarnation of the last beat in this node''s name that was refused. Null: none was.'
                    default: null
                  - name: replaced
                    type:
                      - 'null'
                      - type: record
                        name: Replaced
                        doc: Which machine a node is, since its machine was replaced last.
                        fields:
                          - name: machine
                            type: string
                            doc: Id of that machine. Any other one refuses to begin.
                          - name: boot
                            type: long
                            doc: Its first boot counter. Beats of smaller ones in the node's name are refused.
                    doc: 'Which machine it is since its machine was replaced last. Null: it never was.'
                    default: null
                  - name: host
                    type:
                      - 'null'
                      - type: record
                        name: MachineHost
                        doc: What a node has for virtual machines, and its network interfaces.
                        fields:
                          - name: qemu
                            type:
                              - 'null'
                              - string
                            doc: 'Version of its QEMU, for example 7.2. Null: it has none.'
                            default: null
                          - name: kvm
                            type: boolean
                            doc: Whether its processor executes machines.
                          - name: memoryBytes
                            type: long
                            doc: Memory of the node, in bytes.
                          - name: bridges
                            type:
                              type: array
                              items: string
                            doc: Its network bridges, by name, at most 64.
                          - name: interfaces
                            type:
                              type: array
                              items:
                                type: record
                                name: HostInterface
                                doc: A network interface of a node.
                                fields:
                                  - name: names
                                    type:
                                      type: array
                                      items: string
                                    doc: Its name, then its alternative names; at most 8.
                                  - name: hardware
                                    type: string
                                    doc: Its hardware address, for example 52:54:00:3a:91:07; empty if it has none.
                                  - name: carrier
                                    type:
                                      type: enum
                                      name: Carrier
                                      doc: 'Whether an interface has a link. UP: it has. DROPPED: it has had none for less
                                        than 1.2 s. DOWN: it has had none for longer. RETURNED: it has had one again for less
                                        than 10 s.'
                                      symbols:
                                        - UP
                                        - DROPPED
                                        - DOWN
                                        - RETURNED
                                    doc: Whether it has a link. A bridge has one if one of its uplinks has.
                                  - name: addresses
                                    type:
                                      type: array
                                      items: string
                                    doc: The IPv4 addresses of the machine itself, for example 10.77.0.11/24; at most 16.
                                      Those of guests are left out.
                            doc: 'Its network interfaces, at most 64. Empty: they are not known.'
                            default: []
                    doc: 'What it has for virtual machines, as its beats said last. Null: not known.'
                    default: null
                  - name: fencing
                    type:
                      - 'null'
                      - type: record
                        name: NodeFencing
                        doc: What the log knows about the power of a node.
                        fields:
                          - name: cut
                            type:
                              - 'null'
                              - type: record
                                name: CutOrder
                                doc: An order to cut the power of a node (F2).
                                fields:
                                  - name: number
                                    type: long
                                    doc: Sequence of the decision that gave it.
                                  - name: purpose
                                    type:
                                      type: enum
                                      name: CutPurpose
                                      doc: 'Why the power of a node is cut. FAILURE: the node is silent. TEST: a level is
                                        tested. BY_HAND: a person asked for it.'
                                      symbols:
                                        - FAILURE
                                        - TEST
                                        - BY_HAND
                                    doc: Why it was given.
                                  - name: incarnation
                                    type: Incarnation
                                    doc: The incarnation that is to lose its power.
                                  - name: by
                                    type: string
                                    doc: The node that runs the agents.
                                  - name: byIncarnation
                                    type: Incarnation
                                    doc: The incarnation of that node.
                                  - name: levels
                                    type:
                                      type: array
                                      items: string
                                    doc: Names of the levels to use.
                                  - name: orderedAtNs
                                    type: long
                                    doc: Log time at which it was given, in nanoseconds.
                                  - name: lastOffset
                                    type: long
                                    doc: Offset of the newest heartbeat of the victim at that time.
                            doc: 'The open order. Null: there is none.'
                            default: null
                          - name: levels
                            type:
                              type: map
                              values:
                                type: record
                                name: LevelState
                                doc: What is known of one level of a node (F10).
                                fields:
                                  - name: digest
                                    type: string
                                    doc: Digest of the settings for which this holds.
                                  - name: proof
                                    type:
                                      type: enum
                                      name: LevelProof
                                      doc: 'How it is known that a level cuts the power of its node (F10). NONE: it is not
                                        known, and the level is not used. OWN_BMC: the machine named this BMC as its own.
                                        TEST: a test cut the power by this level, and the node fell silent.'
                                      symbols:
                                        - NONE
                                        - OWN_BMC
                                        - TEST
                                    doc: How it is known to cut this node.
                                  - name: reason
                                    type: string
                                    doc: Why it is tested, or why not.
                                  - name: needsTest
                                    type: boolean
                                    doc: True if it was seen to be wrong, so that only a test makes it trusted again.
                                  - name: readings
                                    type:
                                      type: map
                                      values:
                                        type: record
                                        name: LevelReading
                                        doc: What one node last read of a level.
                                        fields:
                                          - name: power
                                            type:
                                              type: enum
                                              name: Power
                                              doc: 'What a fence device says of the power of a machine. ON: it has power.
                                                OFF: it has none. UNKNOWN: the device did not say.'
                                              symbols:
                                                - ON
                                                - OFF
                                                - UNKNOWN
                                            doc: What the device said.
                                          - name: machine
                                            type:
                                              - 'null'
                                              - string
                                            doc: 'The GUID that the BMC names. Null: it names none.'
                                            default: null
                                          - name: tookMs
                                            type: long
                                            doc: How long the reading took, in milliseconds.
                                          - name: detail
                                            type: string
                                            doc: What went wrong, without secrets; empty if nothing did.
                                          - name: at
                                            type:
                                              type: long
                                              logicalType: timestamp-millis
                                            doc: The reader's wall clock, for people.
                                          - name: loggedAtNs
                                            type: long
                                            doc: Log time at which it was filed, in nanoseconds.
                                    doc: The newest reading, by the node that made it; the node's own names its BMC.
                                  - name: lastOn
                                    type:
                                      - 'null'
                                      - LevelReading
                                    doc: 'The newest reading of "on" while the node was live. Null: there was none.'
                                    default: null
                                  - name: fresh
                                    type: boolean
                                    doc: True if that reading is at most 24 hours of log time old.
                                  - name: offAtNs
                                    type:
                                      - 'null'
                                      - long
                                    doc: 'Log time of a reading of "off" that is not judged yet, in nanoseconds. Null: there
                                      is none.'
                                    default: null
                                  - name: testedAt
                                    type:
                                      - 'null'
                                      - type: long
                                        logicalType: timestamp-millis
                                    doc: 'Wall clock of the command of the last test that passed. Null: none did.'
                                    default: null
                                  - name: triedAt
                                    type:
                                      - 'null'
                                      - type: long
                                        logicalType: timestamp-millis
                                    doc: 'Wall clock of the command of the last test that began. Null: none did.'
                                    default: null
                            doc: Its levels, by name.
                          - name: test
                            type:
                              - 'null'
                              - type: record
                                name: FenceTest
                                doc: A test of a level that is under way.
                                fields:
                                  - name: commandId
                                    type: string
                                    doc: Id of the command that asked for it.
                                  - name: level
                                    type: string
                                    doc: Name of the level.
                                  - name: at
                                    type:
                                      type: long
                                      logicalType: timestamp-millis
                                    doc: The wall clock of that command.
                                  - name: incarnation
                                    type: Incarnation
                                    doc: The incarnation that is to lose its power.
                                  - name: stage
                                    type:
                                      type: enum
                                      name: FenceTestStage
                                      doc: 'How far the test of a level has come. MOVING: the guests leave the node. CUTTING:
                                        another node cuts the power. WATCHING: the power was read as off, and the node must
                                        fall silent. SWITCHING_ON: the power is switched on again. REJOINING: the power is
                                        on, and the node must join from a new boot.'
                                      symbols:
                                        - MOVING
                                        - CUTTING
                                        - WATCHING
                                        - SWITCHING_ON
                                        - REJOINING
                                    doc: How far it has come.
                                  - name: sinceNs
                                    type: long
                                    doc: Log time at which that stage began, in nanoseconds.
                                  - name: failure
                                    type:
                                      - 'null'
                                      - string
                                    doc: 'Why it has failed, while the power is switched on again. Null: it has not.'
                                    default: null
                            doc: 'The test under way. Null: there is none.'
                            default: null
                          - name: off
                            type:
                              - 'null'
                              - type: record
                                name: PowerCut
                                doc: The power of a node may be off, because a cut was ordered. Kept until it is switched
                                  on again.
                                fields:
                                  - name: purpose
                                    type: CutPurpose
                                    doc: Why it was cut.
                                  - name: levels
                                    type:
                                      type: array
                                      items: string
                                    doc: Names of all levels that may have switched it off.
                                  - name: orders
                                    type:
                                      type: array
                                      items: CutOrder
                                    doc: The closed orders of the newest attempt, oldest first.
                                  - name: quietAtNs
                                    type: long
                                    doc: Log time from which no agent of a closed order can switch anything, in nanoseconds.
                                  - name: proof
                                    type:
                                      - 'null'
                                      - string
                                    doc: 'Who read the power as off, and how. Null: nobody did.'
                                    default: null
                                  - name: provenBy
                                    type:
                                      - 'null'
                                      - string
                                    doc: 'Name of the level that read it as off. Null: none did.'
                                    default: null
                                  - name: provenAtOffset
                                    type: long
                                    doc: Newest offset of the heartbeat log at that proof; -1 without one.
                                  - name: fencedAtNs
                                    type:
                                      - 'null'
                                      - long
                                    doc: 'Log time at which the node was fenced, in nanoseconds. Null: it is not.'
                                    default: null
                                  - name: wanted
                                    type:
                                      - 'null'
                                      - string
                                    doc: 'Why it is switched on as soon as no agent can cut it. Null: it is not.'
                                    default: null
                                  - name: ons
                                    type:
                                      type: array
                                      items:
                                        type: record
                                        name: PowerOnOrder
                                        doc: An order to switch a node on (F11).
                                        fields:
                                          - name: number
                                            type: long
                                            doc: Sequence of the decision that gave it.
                                          - name: by
                                            type: string
                                            doc: The node that runs the agents.
                                          - name: byIncarnation
                                            type: Incarnation
                                            doc: The incarnation of that node.
                                          - name: orderedAtNs
                                            type: long
                                            doc: Log time at which it was given, in nanoseconds.
                                          - name: open
                                            type: boolean
                                            doc: True until it has failed.
                                    doc: The orders to switch it on, oldest first.
                                  - name: leftOff
                                    type:
                                      - 'null'
                                      - string
                                    doc: 'Why it stays off until a person switches it on. Null: it does not.'
                                    default: null
                            doc: 'Why its power may be off. Null: no order can have switched it off.'
                            default: null
                          - name: restoredAtNs
                            type:
                              type: array
                              items: long
                            doc: Log times, in nanoseconds, of the last two times that it was switched on after a fence.
                          - name: bootedAtNs
                            type:
                              - 'null'
                              - long
                            doc: 'Log time at which it last joined from another boot, in nanoseconds. Null: it has not.'
                            default: null
                    doc: 'What is known about its power. Null: power fencing was never set for it.'
                    default: null
                  - name: roles
                    type:
                      - 'null'
                      - type: record
                        name: RoleState
                        doc: What the log knows about the leading roles of a voter.
                        fields:
                          - name: held
                            type:
                              type: record
                              name: NodeRoles
                              doc: The leading roles that a node holds, by its own word.
                              fields:
                                - name: controller
                                  type: boolean
                                  doc: Whether it is Kafka's active controller.
                                - name: leadsLog
                                  type: boolean
                                  doc: Whether its broker leads every topic of which it has a copy.
                                - name: decides
                                  type: boolean
                                  doc: Whether it runs the decision maker.
                                - name: inSync
                                  type: boolean
                                  doc: Whether its broker is in sync and its decision maker or standby has caught up.
                            doc: As its last heartbeat said.
                          - name: controllerSinceNs
                            type: long
                            doc: Log time since which it is the controller, or is not, in nanoseconds.
                          - name: settled
                            type: boolean
                            doc: Whether it has been the controller for 10 minutes. Guests then go to other nodes first.
                          - name: calmSinceNs
                            type: long
                            doc: Log time since which it is live and open to guests, with the same roles and number of guests,
                              in nanoseconds.
                          - name: move
                            type:
                              - 'null'
                              - type: record
                                name: RoleMove
                                doc: A move of one role that is ordered and not over.
                                fields:
                                  - name: role
                                    type:
                                      type: enum
                                      name: LeadingRole
                                      doc: 'A role that a decision can move. CONTROLLER: Kafka''s active controller, which
                                        the log leaders follow. DECISION_MAKER: the active task of the quorum service.'
                                      symbols:
                                        - CONTROLLER
                                        - DECISION_MAKER
                                    doc: Which role.
                                  - name: to
                                    type: string
                                    doc: The node that is to hold it.
                                  - name: begunNs
                                    type: long
                                    doc: Log time of the order, in nanoseconds.
                            doc: 'The move of a role away from it. Null: none is open.'
                            default: null
                          - name: rest
                            type:
                              type: record
                              name: RoleRest
                              doc: The pause after a move of a role.
                              fields:
                                - name: untilNs
                                  type: long
                                  doc: Log time before which no move begins, in nanoseconds.
                                - name: misses
                                  type: int
                                  doc: Moves in a row that missed their aim; each doubles the pause.
                            doc: The pause after the cluster's last move.
                          - name: gaps
                            type:
                              type: record
                              name: GapState
                              doc: What the gaps of the log are measured with, for one voter.
                              fields:
                                - name: ackedSeq
                                  type: long
                                  doc: The newest own heartbeat that it quoted as acknowledged.
                                - name: ackedAtNs
                                  type: long
                                  doc: Its clock at the first heartbeat that quoted it, in nanoseconds.
                                - name: waitedNs
                                  type: long
                                  doc: The longest that another voter got no acknowledgement since this one's last heartbeat,
                                    in nanoseconds.
                                - name: spoiled
                                  type: boolean
                                  doc: Whether another voter was lost as well since then.
                                - name: announcedUntilNs
                                  type:
                                    - 'null'
                                    - long
                                  doc: 'Log time until which its loss is a rehearsal, in nanoseconds. Null: none is announced.'
                                  default: null
                                - name: losses
                                  type:
                                    type: array
                                    items:
                                      type: record
                                      name: VoterLoss
                                      doc: A voter fell silent and was fenced, while the other voters went on.
                                      fields:
                                        - name: node
                                          type: string
                                          doc: The voter.
                                        - name: offset
                                          type: long
                                          doc: Offset of its last heartbeat.
                                        - name: gapMs
                                          type: long
                                          doc: The longest time that another voter got no acknowledgement, in milliseconds.
                                        - name: rehearsed
                                          type: boolean
                                          doc: Whether the loss was announced as a rehearsal, and the node held every role.
                                  doc: 'Its own losses, oldest first: at most 10 rehearsed ones, and as many others.'
                            doc: How long the log stood still when it lost this node.
                    doc: 'Its leading roles. Null: its heartbeats never named them.'
                    default: null
                  - name: watchdog
                    type:
                      - 'null'
                      - type: record
                        name: WatchdogState
                        doc: What the log knows about the watchdog device of a node.
                        fields:
                          - name: verdict
                            type:
                              - 'null'
                              - type: record
                                name: WatchdogVerdict
                                doc: What the test of a watchdog device showed.
                                fields:
                                  - name: device
                                    type: string
                                    doc: The device, as heartbeats name it in guardKind.
                                  - name: incarnation
                                    type: Incarnation
                                    doc: The incarnation that was tested, which tells the machine.
                                  - name: passed
                                    type: boolean
                                    doc: Whether the machine was reset in time.
                                  - name: result
                                    type: string
                                    doc: What was seen, for people.
                            doc: 'Result of the last test that had one. Null: none had.'
                            default: null
                          - name: trial
                            type:
                              - 'null'
                              - type: record
                                name: WatchdogTrial
                                doc: A test of a watchdog device that is under way.
                                fields:
                                  - name: commandId
                                    type: string
                                    doc: Id of the command that asked for it.
                                  - name: device
                                    type: string
                                    doc: The device, as heartbeats name it in guardKind.
                                  - name: incarnation
                                    type: Incarnation
                                    doc: The incarnation that is tested.
                                  - name: ownsMaintenance
                                    type: boolean
                                    doc: Whether the test began the maintenance of the node, and so will end it.
                                  - name: ordered
                                    type: boolean
                                    doc: Whether the node is to stop feeding; before that its guests move away.
                                  - name: sinceNs
                                    type: long
                                    doc: Log time at which this step began. In nanoseconds.
                                  - name: unfed
                                    type:
                                      - 'null'
                                      - type: record
                                        name: UnfedBeats
                                        doc: The heartbeats that a node sent while it did not feed its watchdog device.
                                        fields:
                                          - name: firstNs
                                            type: long
                                            doc: Reading of the node's clock at the first of them. In nanoseconds.
                                          - name: lastNs
                                            type: long
                                            doc: Reading of the node's clock at the last of them. In nanoseconds.
                                          - name: wdMs
                                            type: long
                                            doc: The watchdog timeout that the first of them named. In milliseconds.
                                    doc: 'What was heard since the node stopped feeding. Null: it has not stopped yet.'
                                    default: null
                            doc: 'The test that is under way. Null: none is.'
                            default: null
                          - name: ended
                            type:
                              - 'null'
                              - string
                            doc: 'Id of the command whose test ended last. Null: none has.'
                            default: null
                          - name: abandoned
                            type:
                              - 'null'
                              - string
                            doc: 'Why that test ended without a verdict. Null: it had one.'
                            default: null
                    doc: 'Tests of its watchdog device. Null: there was none.'
                    default: null
                  - name: readiness
                    type:
                      - 'null'
                      - type: record
                        name: NodeReadiness
                        doc: A node's last check of which guests it can start.
                        fields:
                          - name: incarnation
                            type: Incarnation
                            doc: The incarnation of that node.
                          - name: atNs
                            type: long
                            doc: Reading of the node's witness clock, in nanoseconds since its boot.
                          - name: memoryBytes
                            type: long
                            doc: Memory that machines can have on the node in all, those that run there included, in bytes.
                    doc: 'Its last check of which guests it can start. Null: it never reported one.'
                    default: null
              - type: record
                name: GuestState
                doc: A guest as the log shows it.
                fields:
                  - name: name
                    type: string
                    doc: Name of the guest.
                  - name: spec
                    type:
                      type: record
                      name: GuestSpec
                      doc: 'A guest as its owner describes it: one process tree with one replicated volume, running on at
                        most one node. Command, environment values and probe may contain placeholders such as ${volume}.'
                      fields:
                        - name: name
                          type: string
                          doc: 'Name of the guest, unique in the cluster: 1 to 40 characters a-z, 0-9 or ''-''.'
                        - name: command
                          type:
                            type: array
                            items: string
                          doc: 'Program and arguments, not a shell line: 1 to 256 of them, together at most 16,384 characters.
                            Placeholders are expanded. A virtual machine has none.'
                        - name: environment
                          type:
                            type: map
                            values: string
                          doc: 'Variables set for the process on top of a small default environment: at most 128, together
                            at most 16,384 characters. Stored in clear. Names beginning with HOLDFAST_ are refused.'
                        - name: volume
                          type:
                            type: enum
                            name: VolumeKind
                            doc: 'How a guest''s volume is stored, snapshotted and sent. ANY: however a node keeps its volumes.
                              DIRECTORY: a plain directory; a snapshot copies changed files while the guest is paused, an
                              increment is the changed blocks. ZFS: a dataset of a ZFS pool.'
                            symbols:
                              - ANY
                              - DIRECTORY
                              - ZFS
                          doc: How its data is stored, snapshotted and sent.
                        - name: address
                          type:
                            - 'null'
                            - string
                          doc: 'IPv4 address of its own, bound on whichever node it runs. For a machine on a bridge it only
                            tells the probe where to ask. Null: the cluster assigns one, or it is that of its node.'
                          default: null
                        - name: port
                          type: int
                          doc: Port of its service at that address, 1 to 65535.
                        - name: probe
                          type:
                            - type: record
                              name: ProbeSpecTcp
                              doc: The guest answers when a TCP connection to its address and port opens.
                              fields:
                                - name: timing
                                  type:
                                    type: record
                                    name: ProbeTiming
                                    doc: When a guest is probed, and when its silence counts.
                                    fields:
                                      - name: intervalMs
                                        type: long
                                        doc: From the start of one probe to the start of the next, in milliseconds, 100 to
                                          600000.
                                      - name: timeoutMs
                                        type: long
                                        doc: A probe without an answer for this long has failed, in milliseconds, 50 to 60000.
                                      - name: failuresBeforeDown
                                        type: int
                                        doc: Silent probes in a row after which a program that has answered is restarted,
                                          1 to 100. Silence does not count while Holdfast freezes, snapshots or restores the
                                          guest.
                                      - name: startWithinMs
                                        type: long
                                        doc: Time for its first answer after a start, a machine's reboot or a changed probe,
                                          in milliseconds, 1000 to 3600000. Each failed start doubles it, up to an hour, so
                                          that a database can finish a long recovery.
                                  doc: When to probe, and when silence counts.
                            - type: record
                              name: ProbeSpecHttp
                              doc: The guest answers when a GET of the path, at its address and port, returns a status within
                                the range. Redirects are not followed.
                              fields:
                                - name: path
                                  type: string
                                  doc: 'Path of the request: begins with ''/'', at most 2,048 characters; placeholders are
                                    expanded.'
                                - name: leastStatus
                                  type: int
                                  doc: Lowest HTTP status that counts as an answer, 100 to 599.
                                - name: mostStatus
                                  type: int
                                  doc: Highest HTTP status that counts as an answer, leastStatus to 599.
                                - name: timing
                                  type: ProbeTiming
                                  doc: When to probe, and when silence counts.
                            - type: record
                              name: ProbeSpecSql
                              doc: The guest answers when a query over JDBC returns.
                              fields:
                                - name: url
                                  type: string
                                  doc: JDBC URL, begins with "jdbc:", at most 2,048 characters; placeholders are expanded.
                                - name: user
                                  type:
                                    - 'null'
                                    - string
                                  doc: 'Database user. Null: the database wants none.'
                                  default: null
                                - name: password
                                  type:
                                    - 'null'
                                    - string
                                  doc: 'Password of that user, stored in clear unless it is secret-file:PATH. Use one that
                                    can do nothing but run the query. Null: the database wants none.'
                                  default: null
                                - name: query
                                  type: string
                                  doc: One statement that returns quickly, for example SELECT 1; at most 2,048 characters.
                                - name: timing
                                  type: ProbeTiming
                                  doc: When to probe, and when silence counts.
                            - type: record
                              name: ProbeSpecCommand
                              doc: The guest answers when a program on its node ends with status 0 within the timeout; it
                                runs as the guest's user.
                              fields:
                                - name: command
                                  type:
                                    type: array
                                    items: string
                                  doc: Program and arguments, as a guest's; placeholders are expanded.
                                - name: timing
                                  type: ProbeTiming
                                  doc: When to probe, and when silence counts.
                            - type: record
                              name: ProbeSpecAgent
                              doc: The guest, a virtual machine, answers when the QEMU guest agent in it does.
                              fields:
                                - name: timing
                                  type: ProbeTiming
                                  doc: When to probe, and when silence counts.
                            - type: record
                              name: ProbeSpecRdp
                              doc: The guest answers when Remote Desktop replies to a connection request.
                              fields:
                                - name: timing
                                  type: ProbeTiming
                                  doc: When to probe, and when silence counts.
                          doc: How to find out that its service answers.
                        - name: restart
                          type:
                            type: record
                            name: RestartPolicy
                            doc: 'What may follow a crash without a person: restarts in place, then relocations, then the
                              error state.'
                            fields:
                              - name: maxRestarts
                                type: int
                                doc: Restarts in place within the window and since the last relocation, 0 to 100.
                              - name: windowMs
                                type: long
                                doc: Restarts longer ago are forgotten, in milliseconds, 1000 to 86400000.
                              - name: backOffMs
                                type: long
                                doc: Wait before the first restart in place, in milliseconds, 0 to 600000; doubled for each
                                  one that follows.
                              - name: maxBackOffMs
                                type: long
                                doc: The wait never grows beyond this, in milliseconds, backOffMs to 3600000.
                              - name: maxRelocations
                                type: int
                                doc: Relocations within the relocation window, 0 to 100.
                              - name: relocationWindowMs
                                type: long
                                doc: Relocations longer ago are forgotten, in milliseconds, windowMs to 2592000000.
                              - name: onShutdown
                                type:
                                  type: enum
                                  name: RestartPolicyOnShutdown
                                  doc: 'What follows an orderly shutdown from inside. START: the guest starts again. STAY:
                                    it counts as stopped.'
                                  symbols:
                                    - START
                                    - STAY
                                doc: What follows an orderly shutdown from inside.
                                default: START
                              - name: retryErrorMs
                                type: long
                                doc: 'Wait before an error that came from crashes is tried again, in milliseconds, at most
                                  900000; doubled for each retry that follows. 0: never.'
                                default: 60000
                          doc: What follows a crash.
                        - name: replication
                          type:
                            type: record
                            name: ReplicationPolicy
                            doc: How often a guest's volume is copied to the other nodes.
                            fields:
                              - name: intervalMs
                                type: long
                                doc: 'From one snapshot to the next, in milliseconds, 1000 to 86400000: roughly the data that
                                  a lost node costs. A slow transfer does not stretch it. After a stall, the node takes one
                                  snapshot at once and counts the skipped ones as missed. Each guest''s schedule is shifted
                                  by up to a tenth of it, five seconds at most, so that guests are not paused together.'
                              - name: maxPauseMs
                                type: long
                                doc: A snapshot for which the guest would have to be paused longer is dropped, in milliseconds,
                                  10 to 2000. That counts as a failure, and doctor reports three in a row. After a pause or
                                  a hook, the next snapshot waits for a quarter of that time, ten seconds at most.
                              - name: keep
                                type: int
                                doc: Snapshots kept at the node that runs the guest, 1 to 100.
                              - name: keepTargets
                                type: int
                                doc: Complete snapshots kept at each target, 1 to 100.
                              - name: keepDivergentMs
                                type:
                                  - 'null'
                                  - long
                                doc: 'A divergent branch is deleted after so much log time, in milliseconds, 3600000 or more,
                                  but only while its guest runs. That time does not pass while the cluster is down, and it
                                  starts again after a restart of all nodes. Null: never.'
                                default: null
                              - name: hook
                                type:
                                  - 'null'
                                  - type: record
                                    name: FreezeHook
                                    doc: Commands around each snapshot that bring the guest's data into a state from which
                                      its application goes on without recovery. They run on the guest's node, beside the guest.
                                    fields:
                                      - name: freeze
                                        type:
                                          type: array
                                          items: string
                                        doc: Program and arguments, run to its end before the guest is paused. Failed probes
                                          do not count from here to the end of thaw, for 5 minutes at most. After an agent's
                                          freeze or thaw has failed, they do not count for up to a minute.
                                      - name: thaw
                                        type:
                                          type: array
                                          items: string
                                        doc: Program and arguments, run once the guest runs again, also if freezing failed;
                                          empty for none. If it fails, it is not repeated before the next snapshot.
                                      - name: timeoutMs
                                        type: long
                                        doc: A command that takes longer is killed and has failed, in milliseconds, 100 to
                                          60000.
                                      - name: onFailure
                                        type:
                                          type: enum
                                          name: FreezeHookOnFailure
                                          doc: 'What becomes of a snapshot whose freeze command failed or took too long. TAKE:
                                            it is taken all the same, as after a crash. DROP: there is none this time.'
                                          symbols:
                                            - TAKE
                                            - DROP
                                        doc: What becomes of the snapshot if freezing failed.
                                doc: 'Makes snapshots application-consistent. Null: they are as after a crash.'
                                default: null
                              - name: targets
                                type:
                                  type: array
                                  items: string
                                doc: 'Names of the nodes that hold the volume, at least two: the guest runs on one of them
                                  and the others get replicas. Empty means all nodes.'
                                default: []
                              - name: hookTimeoutMs
                                type:
                                  - 'null'
                                  - long
                                doc: 'Without a hook: how long a machine''s agent may take to freeze it, in milliseconds,
                                  100 to 60000. Null: 10000.'
                                default: null
                              - name: mode
                                type:
                                  type: enum
                                  name: ReplicationPolicyMode
                                  doc: 'How a volume is replicated. SNAPSHOTS: at each interval. SYNCHRONOUS: besides, a second
                                    node has each write before the machine sees it done.'
                                  symbols:
                                    - SNAPSHOTS
                                    - SYNCHRONOUS
                                doc: Synchronous is for machines only. It makes zero the default of maxDataLoss.
                                default: SNAPSHOTS
                          doc: How often its volume is copied to the other nodes.
                        - name: maxDataLossMs
                          type:
                            - 'null'
                            - long
                          doc: 'A recovery that would lose more than this, in milliseconds, waits for a person. Null: recover
                            whatever is lost, and state the loss.'
                          default: null
                        - name: requestedState
                          type:
                            type: enum
                            name: RequestedState
                            doc: 'What a guest''s owner wants; what is true is decided by the log. STARTED: it is to run on
                              exactly one node. STOPPED: it is to run nowhere, and its replicas stay; an error stays one until
                              it is cleared. DISABLED: as stopped, and an error is cleared. IGNORED: nothing is decided about
                              it; it is neither started, stopped, moved nor recovered.'
                            symbols:
                              - STARTED
                              - STOPPED
                              - DISABLED
                              - IGNORED
                          doc: What its owner wants.
                        - name: nodes
                          type:
                            type: record
                            name: NodeRules
                            doc: Where a guest may run.
                            fields:
                              - name: allowed
                                type:
                                  type: array
                                  items: string
                                doc: Names of the nodes it may run on; empty means all.
                              - name: preferred
                                type:
                                  type: array
                                  items: string
                                doc: Names of the nodes tried first, in this order; empty means no preference. Each must be
                                  allowed.
                              - name: failback
                                type: boolean
                                doc: 'True: a running guest returns to the first preferred node that can take it, once it
                                  has run for a minute and that node has a replica of this run. That is a short outage each
                                  time. It does not return to a node where it failed. False: it stays where it is after a
                                  failover.'
                                default: false
                              - name: leaveUnfitPool
                                type: boolean
                                doc: 'True if a running guest is to move off a node whose pool is full or faulted, if another
                                  node can take it; a short outage each time. Default: true.'
                                default: true
                          doc: Where it may run.
                        - name: stopGraceMs
                          type: long
                          doc: In an orderly stop, the time from SIGTERM to SIGKILL, in milliseconds, 0 to 600000. A machine's
                            power button is pressed every five seconds instead, and a machine that names none gets 120000.
                        - name: drill
                          type:
                            type: enum
                            name: DrillPolicy
                            doc: 'What may be rehearsed with a guest, by its owner''s word. FORBIDDEN: nothing. SWITCHOVER:
                              an orderly move to another node and back, without loss. PULL: also the loss of the node it runs
                              on, with the outage and the data loss of a real one.'
                            symbols:
                              - FORBIDDEN
                              - SWITCHOVER
                              - PULL
                          doc: 'What may be rehearsed with it. Default: an orderly move to another node and back.'
                          default: SWITCHOVER
                        - name: network
                          type:
                            - 'null'
                            - type: record
                              name: GuestNetwork
                              doc: Where the machine that runs a guest has the guest's address while it runs.
                              fields:
                                - name: interfaceName
                                  type: string
                                  doc: Network interface to which the node adds the address while the guest runs, 1 to 15
                                    characters. Every node that may run it needs one of that name.
                                - name: prefix
                                  type: int
                                  doc: With an interface it needs the length of its network, 1 to 32, as in 10.77.0.50/24.
                          doc: 'Where the machine that runs it adds its address while it runs. Null: nowhere; the address
                            is there, or of the loopback.'
                          default: null
                        - name: runAs
                          type:
                            - 'null'
                            - type: record
                              name: RunAs
                              doc: The account that a guest's processes run as, by name or number.
                              fields:
                                - name: user
                                  type: string
                                  doc: Account that its processes run as, by name or number, 1 to 32 characters. The node
                                    must run as root and know it. Without one, a program runs as the node does, and a node
                                    that is root runs QEMU as user and group 60999, which need no account.
                                - name: group
                                  type:
                                    - 'null'
                                    - string
                                  doc: 'Group. Null: the user''s own, and all that the user is a member of.'
                                  default: null
                          doc: 'The account that its processes run as. Null: that of the node, usually root.'
                          default: null
                        - name: limits
                          type:
                            - 'null'
                            - type: record
                              name: ResourceLimits
                              doc: What all processes of a guest together may take of the machine that runs it.
                              fields:
                                - name: memoryBytes
                                  type:
                                    - 'null'
                                    - long
                                  doc: 'Memory in bytes for all its processes together, 16 MiB to 64 TiB. It needs cgroup
                                    v2, which the package''s unit has; elsewhere the guest runs without limits, and its log
                                    says so. Null: no limit.'
                                  default: null
                                - name: milliCpus
                                  type:
                                    - 'null'
                                    - int
                                  doc: 'Processors for all its processes together, 0.01 to 4096; the log holds thousandths.
                                    It needs cgroup v2 too. Null: no limit.'
                                  default: null
                          doc: 'What its processes may take of the machine. Null: whatever there is.'
                          default: null
                        - name: machine
                          type:
                            - 'null'
                            - type: record
                              name: MachineSpec
                              doc: 'A virtual machine: what its owner sees of it, whichever node runs it.'
                              fields:
                                - name: memoryBytes
                                  type: long
                                  doc: Memory in bytes, 64 MiB to 16 TiB. QEMU takes about 130 MiB more.
                                - name: cpus
                                  type: int
                                  doc: Processors, 1 to 288.
                                - name: cpu
                                  type: string
                                  doc: Model of the processor that all its nodes have, such as Westmere; host is that of the
                                    node. An emulated machine that names none gets max.
                                - name: type
                                  type:
                                    - 'null'
                                    - string
                                  doc: 'Versioned type of the machine, for example pc-q35-7.2. A new guest that names none
                                    is given the newest that all its nodes know. Null: the newest that the node which starts
                                    it knows.'
                                  default: null
                                - name: firmware
                                  type:
                                    type: enum
                                    name: MachineSpecFirmware
                                    doc: 'What boots a virtual machine. BIOS: SeaBIOS. UEFI: OVMF, whose variables are kept
                                      in the data folder.'
                                    symbols:
                                      - BIOS
                                      - UEFI
                                  doc: What boots it. UEFI needs the package ovmf.
                                - name: disks
                                  type:
                                    type: array
                                    items:
                                      type: record
                                      name: MachineDisk
                                      doc: A disk of a virtual machine, or a disc in its drive.
                                      fields:
                                        - name: file
                                          type: string
                                          doc: 'Raw image, by its path in the guest''s data folder. A machine has 1 to 32,
                                            in boot order. A cdrom may be `none`, or have an absolute path: on a node that
                                            lacks it the drive is empty, and the start fails only if nothing else boots.'
                                        - name: bus
                                          type:
                                            type: enum
                                            name: MachineDiskBus
                                            doc: 'How a virtual machine sees a disk. VIRTIO: fastest. SCSI: over virtio-scsi.
                                              SATA: what Windows knows without further drivers.'
                                            symbols:
                                              - VIRTIO
                                              - SCSI
                                              - SATA
                                          doc: How the machine sees it. A cdrom that names none gets sata.
                                        - name: kind
                                          type:
                                            type: enum
                                            name: MachineDiskKind
                                            doc: 'Whether a disk of a virtual machine is written to. DISK: it is. CDROM: an
                                              ISO image, read only.'
                                            symbols:
                                              - DISK
                                              - CDROM
                                          doc: Whether it is written to.
                                        - name: sizeBytes
                                          type:
                                            - 'null'
                                            - long
                                          doc: 'Size in bytes, 1 MiB to 64 TiB. A sparse disk is made if the file is missing.
                                            A larger size grows the disk while the machine runs, or else at its next start;
                                            on directories, the next snapshot then reads the whole disk. A smaller one is
                                            refused. Null: the file has to be there.'
                                          default: null
                                        - name: serial
                                          type:
                                            - 'null'
                                            - string
                                          doc: 'Serial number, 1 to 20 ASCII characters. Null: QEMU''s own, or none on virtio.'
                                          default: null
                                        - name: wwn
                                          type:
                                            - 'null'
                                            - string
                                          doc: 'World wide name on scsi or sata, such as 0x5000c500a1b2c3d4. Null: none.'
                                          default: null
                                  doc: 1 to 32 disks, in the order in which they are tried at boot.
                                - name: network
                                  type:
                                    type: array
                                    items:
                                      type: record
                                      name: MachineNetwork
                                      doc: 'A network card of a virtual machine: on a bridge, or behind forwarded ports.'
                                      fields:
                                        - name: bridge
                                          type:
                                            - 'null'
                                            - string
                                          doc: 'Bridge of that name on every node that may run it. The machine configures
                                            its own address. It has at most 8 cards. Null: ports are forwarded.'
                                          default: null
                                        - name: forward
                                          type:
                                            type: map
                                            values: int
                                          doc: 'Ports at the guest''s address that lead to ports inside, as {8080: 80}, at
                                            most 64. This needs no bridge or rights. The machine has 10.0.2.15/24 and reaches
                                            nothing outside. Empty: it is on a bridge.'
                                        - name: mac
                                          type:
                                            - 'null'
                                            - string
                                          doc: 'Hardware address, the same on every node. Null: one that follows from the
                                            guest''s name.'
                                          default: null
                                        - name: model
                                          type:
                                            type: enum
                                            name: MachineNetworkModel
                                            doc: 'How a virtual machine sees a network card. VIRTIO: fastest. E1000E: what
                                              Windows knows without further drivers. E1000: the same, of older systems.'
                                            symbols:
                                              - VIRTIO
                                              - E1000E
                                              - E1000
                                          doc: How the machine sees it.
                                        - name: vlan
                                          type:
                                            - 'null'
                                            - int
                                          doc: 'VLAN on its bridge, 1 to 4094. The machine sees untagged frames of that VLAN
                                            alone. The bridge must filter VLANs. Null: the bridge''s default.'
                                          default: null
                                  doc: At most 8 network cards.
                                - name: agent
                                  type: boolean
                                  doc: Whether qemu-guest-agent runs in it.
                                - name: clock
                                  type:
                                    type: enum
                                    name: MachineSpecHardwareClock
                                    doc: 'What a virtual machine''s hardware clock shows. UTC: universal time. LOCALTIME:
                                      the node''s local time, as Windows wants it.'
                                    symbols:
                                      - UTC
                                      - LOCALTIME
                                  doc: What its hardware clock shows.
                                - name: accelerator
                                  type:
                                    type: enum
                                    name: MachineSpecAccelerator
                                    doc: 'Who executes a virtual machine''s instructions. KVM: the processor. EMULATED: QEMU,
                                      some ten times slower.'
                                    symbols:
                                      - KVM
                                      - EMULATED
                                  doc: Who executes its instructions.
                                - name: freeze
                                  type: boolean
                                  doc: Whether its agent, if it has one, freezes its file systems for a snapshot. If that
                                    exceeds replication.hookTimeout, the snapshot is taken without it. A failed thaw is repeated
                                    as soon as the agent answers. Without the freeze, the agent still serves probes and moves.
                                  default: true
                                - name: os
                                  type:
                                    type: enum
                                    name: MachineSpecOs
                                    doc: 'The system in a virtual machine. OTHER: any system. LINUX: the same hardware as
                                      other. WINDOWS: Hyper-V enlightenments, and a clock that catches up.'
                                    symbols:
                                      - OTHER
                                      - LINUX
                                      - WINDOWS
                                  doc: The system in it. For Windows, clock is localtime and freeze is false unless the file
                                    says otherwise.
                                  default: OTHER
                                - name: tpm
                                  type: boolean
                                  doc: Whether it has a TPM 2.0. That needs the package swtpm. Its state is in the folder
                                    tpm of the volume.
                                  default: false
                                - name: secureBoot
                                  type: boolean
                                  doc: Whether its firmware boots only what Microsoft's keys or the distribution's have signed.
                                    That needs uefi and a q35 type.
                                  default: false
                                - name: uuid
                                  type:
                                    - 'null'
                                    - string
                                  doc: 'Its SMBIOS uuid, such as 3f2a9c1e-7b4d-4e0a-9c55-0d1e2f3a4b5c. With one it also has
                                    a generation id. A new guest that names none is given one. Null: it has neither.'
                                  default: null
                                - name: serial
                                  type:
                                    - 'null'
                                    - string
                                  doc: 'Its SMBIOS serial number, 1 to 64 ASCII characters. Null: none.'
                                  default: null
                          doc: 'The virtual machine that it is. Null: it is a command.'
                          default: null
                        - name: backup
                          type:
                            - 'null'
                            - type: record
                              name: BackupPolicy
                              doc: Where and how often a guest is backed up.
                              fields:
                                - name: to
                                  type: string
                                  doc: Name of the target. Its address and password are in a file on each node.
                                - name: everyMs
                                  type: long
                                  doc: Log time from one backup to the next, in milliseconds, 10000 to 31622400000.
                                - name: keep
                                  type:
                                    type: record
                                    name: BackupKeep
                                    doc: For how long thinning at the target keeps one backup of each day, week and month.
                                    fields:
                                      - name: dailyMs
                                        type: long
                                        doc: How far back each day keeps a backup, in milliseconds.
                                      - name: weeklyMs
                                        type: long
                                        doc: How far back each week keeps a backup, in milliseconds.
                                      - name: monthlyMs
                                        type: long
                                        doc: How far back each month keeps a backup, in milliseconds.
                                  doc: What thinning at the target keeps.
                                - name: proveMs
                                  type:
                                    - 'null'
                                    - long
                                  doc: 'Log time from one test restore to the next, in milliseconds. Null: never.'
                                  default: null
                                - name: at
                                  type:
                                    - 'null'
                                    - string
                                  doc: 'Time of day of a backup, as 02:30. The interval must then be whole days, or whole
                                    minutes that divide a day. Null: any time.'
                                  default: null
                                - name: zone
                                  type:
                                    - 'null'
                                    - string
                                  doc: 'Time zone of that time, as Europe/Berlin. Null: UTC, but a file with a time of day
                                    gets the zone of the machine that reads it.'
                                  default: null
                          doc: 'Where and how often it is backed up. Null: never.'
                          default: null
                        - name: storedAs
                          type:
                            - 'null'
                            - string
                          doc: 'Name under which its volumes and backups are kept, and from which its MAC addresses follow;
                            the cluster sets it. Null: the guest''s name, or, in a change, as it is.'
                          default: null
                    doc: Its specification in force.
                  - name: requested
                    type: RequestedState
                    doc: 'What its owner wants now: the specification''s word, or a later command''s.'
                  - name: removing
                    type: boolean
                    doc: True if it is to be forgotten as soon as nothing can be running it.
                  - name: phase
                    type:
                      - type: record
                        name: GuestPhaseIdle
                        doc: Nothing of the guest is under way.
                        fields: []
                      - type: record
                        name: GuestPhasePromoting
                        doc: A replica is being made the live volume.
                        fields:
                          - name: epoch
                            type: long
                            doc: The epoch of the order.
                          - name: node
                            type: string
                            doc: Name of the node that promotes.
                          - name: incarnation
                            type: Incarnation
                            doc: The life of that node.
                      - type: record
                        name: GuestPhasePromoted
                        doc: A replica is the live volume; the start follows unless something forbids it.
                        fields:
                          - name: epoch
                            type: long
                            doc: The epoch of the order.
                          - name: node
                            type: string
                            doc: Name of the node that promoted.
                          - name: incarnation
                            type: Incarnation
                            doc: The life of that node.
                      - type: record
                        name: GuestPhaseStarting
                        doc: A start was ordered and not yet answered.
                        fields:
                          - name: runner
                            type:
                              type: record
                              name: Runner
                              doc: 'A possible runner of a guest: that incarnation of that node may be running it under that
                                epoch, for all the log can prove.'
                              fields:
                                - name: node
                                  type: string
                                  doc: Name of the node.
                                - name: incarnation
                                  type: Incarnation
                                  doc: The life of the node.
                                - name: epoch
                                  type: long
                                  doc: The epoch under which it may be running the guest.
                            doc: Where it is to start.
                      - type: record
                        name: GuestPhaseRunning
                        doc: The guest was started.
                        fields:
                          - name: runner
                            type: Runner
                            doc: Where it runs.
                          - name: answering
                            type: boolean
                            doc: True if its probe says that its service answers.
                          - name: since
                            type: LogTimer
                            doc: Runs since that much log time.
                      - type: record
                        name: GuestPhaseStopping
                        doc: A stop was ordered and not yet answered.
                        fields:
                          - name: runner
                            type: Runner
                            doc: Where it is to stop.
                          - name: failing
                            type: boolean
                            doc: True if it is stopped because it does not answer.
                      - type: record
                        name: GuestPhaseHanding
                        doc: 'Stopped for a move: the last increment of the stopped volume is on its way.'
                        fields:
                          - name: epoch
                            type: long
                            doc: The epoch of the order.
                          - name: source
                            type: string
                            doc: Name of the node whose live volume is the newest.
                          - name: sourceIncarnation
                            type: Incarnation
                            doc: The life of the source.
                          - name: target
                            type: string
                            doc: Name of the node that receives.
                          - name: targetIncarnation
                            type: Incarnation
                            doc: The life of the target.
                      - type: record
                        name: GuestPhaseErrored
                        doc: Given up until a person clears it, or until what did not end is over.
                        fields:
                          - name: reason
                            type: string
                            doc: Why, for people.
                          - name: stuck
                            type:
                              - 'null'
                              - Runner
                            doc: 'What did not end when it was told to: once that is certainly over, so is the error. Null:
                              only a person ends the error.'
                            default: null
                    doc: Where it stands on its way to an answering service.
                  - name: runners
                    type:
                      type: array
                      items: Runner
                    doc: 'Everything that may be running it. Empty: certainly nothing runs it.'
                  - name: discharged
                    type:
                      type: array
                      items:
                        type: record
                        name: Discharged
                        doc: A runner that its own node's report discharged.
                        fields:
                          - name: runner
                            type: Runner
                            doc: Which one.
                          - name: atNs
                            type: long
                            doc: Reading of the node's clock when it was so, in nanoseconds since its boot. A later beat that
                              still names the runner contradicts the log.
                    doc: The last runners discharged by their own node's report, newest last, at most eight.
                  - name: lastWriter
                    type:
                      - 'null'
                      - type: record
                        name: LastWriter
                        doc: 'The last node on which a guest really started: its live volume is the newest copy.'
                        fields:
                          - name: node
                            type: string
                            doc: Name of the node.
                          - name: incarnation
                            type: Incarnation
                            doc: The life of the node in which it started.
                          - name: epoch
                            type: long
                            doc: The epoch under which it started.
                          - name: lastSentAtNs
                            type:
                              - 'null'
                              - long
                            doc: 'Reading of the node''s clock at the last beat of that incarnation, in nanoseconds since
                              its boot. Null: that incarnation may still act.'
                            default: null
                          - name: confirmed
                            type: boolean
                            doc: 'False while it is only known that the guest was to be started there for the first time.
                              Default: true, as if it had started.'
                            default: true
                    doc: 'The last node on which it really started. Null: it has never been started.'
                    default: null
                  - name: replicas
                    type:
                      type: map
                      values:
                        type: record
                        name: Snapshot
                        doc: One state of a guest's volume, the same on every node that holds it.
                        fields:
                          - name: id
                            type: string
                            doc: 'Derived from the content, the epoch and the sequence: equal ids mean equal content.'
                          - name: epoch
                            type: long
                            doc: The epoch under which the guest ran when it was taken.
                          - name: sequence
                            type: long
                            doc: 'Number of the snapshot within the epoch: 1, 2, 3 … A higher epoch is newer whatever the
                              sequence.'
                          - name: takenAtNs
                            type: long
                            doc: Reading of the owner's witness clock when it was taken, in nanoseconds since the owner's
                              boot.
                          - name: owner
                            type: string
                            doc: Name of the node that took it.
                          - name: ownerIncarnation
                            type: Incarnation
                            doc: 'The life of the owner that took it: clocks of two boots cannot be compared.'
                    doc: For each node, by name, the newest complete snapshot it reported.
                  - name: liveCopies
                    type:
                      type: array
                      items: string
                    doc: Names of the nodes that hold a live volume of it, made by a start or a promotion; sorted.
                  - name: promotedFrom
                    type:
                      - 'null'
                      - string
                    doc: 'Id of the snapshot that was promoted last. Null: none ever was.'
                    default: null
                  - name: asideAsked
                    type:
                      type: map
                      values: string
                    doc: For each node, by name, the incarnation and epoch (boot.k/epoch) for which it was asked to set its
                      superseded volume aside.
                  - name: move
                    type:
                      - 'null'
                      - type: record
                        name: Move
                        doc: A guest is to leave the live node it runs on, without loss; one that is stopped goes there when
                          it is started.
                        fields:
                          - name: purpose
                            type:
                              type: enum
                              name: MovePurpose
                              doc: 'Why a guest is moved. SWITCHOVER: a person asked for it. RELOCATION: it could not be kept
                                running where it was. DRAIN: its node is to give its guests away. FAILBACK: a node that its
                                owner prefers has come back. EVACUATION: the pool of the node it is on is full or faulted,
                                its interface there has no carrier, or that node cannot start it.'
                              symbols:
                                - SWITCHOVER
                                - RELOCATION
                                - DRAIN
                                - FAILBACK
                                - EVACUATION
                            doc: Why.
                          - name: to
                            type:
                              - 'null'
                              - string
                            doc: 'Name of the node asked for. Null: placement chooses.'
                            default: null
                          - name: cold
                            type: boolean
                            doc: Whether a machine shuts down and boots instead of migrating live.
                            default: false
                          - name: bytesPerSecond
                            type: long
                            doc: Limit for a machine's memory; 0 for that of its node.
                            default: 0
                    doc: 'The move under way. Null: none.'
                    default: null
                  - name: finalSnapshot
                    type:
                      - 'null'
                      - Snapshot
                    doc: 'The snapshot of the stopped volume, since its last stop. Null: there is none.'
                    default: null
                  - name: handFailures
                    type: int
                    doc: Failed attempts to send the last increment in the present move.
                  - name: attempts
                    type:
                      type: record
                      name: Attempts
                      doc: How often a guest could not be kept running, and when the next attempt is due.
                      fields:
                        - name: failures
                          type: int
                          doc: Ends and failed starts in a row on the present node.
                        - name: relocations
                          type: int
                          doc: Moves made because of them.
                        - name: tried
                          type:
                            type: array
                            items: string
                          doc: Names of the nodes it failed on; sorted.
                        - name: backOffMs
                          type: long
                          doc: Log time to wait from "since", in milliseconds; 0 for none.
                        - name: since
                          type: LogTimer
                          doc: Log time since the last failure.
                    doc: How often it could not be kept running, and when the next attempt is due.
                  - name: outage
                    type:
                      - 'null'
                      - type: record
                        name: Outage
                        doc: The outage a guest is in, measured in log time since the last proof that it was well.
                        fields:
                          - name: since
                            type: LogTimer
                            doc: Log time since then.
                          - name: fence
                            type:
                              - 'null'
                              - string
                            doc: 'What was fenced, for the receipt. Null: nothing was.'
                            default: null
                          - name: suspectedNs
                            type:
                              - 'null'
                              - long
                            doc: 'Log time at NodeSuspected, in nanoseconds. Null: not reached.'
                            default: null
                          - name: fencedNs
                            type:
                              - 'null'
                              - long
                            doc: 'Log time at NodeFenced, in nanoseconds. Null: not reached.'
                            default: null
                          - name: promotedNs
                            type:
                              - 'null'
                              - long
                            doc: 'Log time at PromotionCompleted, in nanoseconds. Null: not reached.'
                            default: null
                          - name: startedNs
                            type:
                              - 'null'
                              - long
                            doc: 'Log time at StartConfirmed, in nanoseconds. Null: not reached.'
                            default: null
                          - name: dataLossNs
                            type:
                              - 'null'
                              - long
                            doc: 'What was lost so far, in nanoseconds: the owner''s last beat minus the promoted snapshot.
                              0 for nothing. Null: unknown.'
                            default: null
                          - name: snapshot
                            type:
                              - 'null'
                              - string
                            doc: 'What was promoted, for people. Null: the newest copy itself was started.'
                            default: null
                    doc: 'The outage under way. Null: none.'
                    default: null
                  - name: waiting
                    type:
                      - 'null'
                      - type: record
                        name: GuestStateWaiting
                        doc: Why a guest waits though it should run.
                        fields:
                          - name: reason
                            type: string
                            doc: What it waits for, for people.
                          - name: refused
                            type:
                              type: array
                              items: string
                            doc: For each node that was considered, why it was refused; empty if none was.
                    doc: 'Why it does not run though it should. Null: it need not wait.'
                    default: null
                  - name: lossAccepted
                    type: boolean
                    doc: True if a person accepted the loss of the next promotion.
                  - name: replication
                    type:
                      type: record
                      name: Replication
                      doc: 'How a guest''s volume is being copied: what was reported last in the present run, and what lasts
                        beyond it.'
                      fields:
                        - name: hold
                          type:
                            - 'null'
                            - type: record
                              name: ReplicationHold
                              doc: A person's word that a guest is not to be copied.
                              fields:
                                - name: who
                                  type: string
                                  doc: That person.
                                - name: why
                                  type: string
                                  doc: Why, in that person's words; may be empty.
                          doc: 'A person''s word that the guest is not to be copied. Null: it is copied.'
                          default: null
                        - name: taken
                          type:
                            - 'null'
                            - Snapshot
                          doc: 'The newest snapshot that the owner took in the present run. Null: none yet.'
                          default: null
                        - name: nextNs
                          type:
                            - 'null'
                            - long
                          doc: 'Reading of the owner''s witness clock when the next snapshot is due, in nanoseconds since
                            its boot. Null: none is planned.'
                          default: null
                        - name: missed
                          type: long
                          doc: Planned snapshots of the present run that were left out.
                        - name: dropped
                          type: int
                          doc: Snapshots dropped in a row.
                        - name: problem
                          type:
                            - 'null'
                            - string
                          doc: 'Why the newest snapshot was dropped, or what went wrong with its freeze hook. Null: all is
                            well.'
                          default: null
                        - name: targets
                          type:
                            type: map
                            values:
                              type: record
                              name: ReplicationTarget
                              doc: What became of the last transfers to one target.
                              fields:
                                - name: bytes
                                  type: long
                                  doc: Sent by the last one that arrived; 0 if none did in this run.
                                - name: tookNs
                                  type: long
                                  doc: How long that one took, in nanoseconds; 0 if none arrived.
                                - name: arrivedNs
                                  type:
                                    - 'null'
                                    - long
                                  doc: 'Reading of the owner''s witness clock at its newest beat when that was read, in nanoseconds
                                    since its boot. Null: none arrived.'
                                  default: null
                                - name: failures
                                  type: int
                                  doc: Failures in a row since.
                                - name: reason
                                  type:
                                    - 'null'
                                    - string
                                  doc: 'Of the last failure, in words, for people. Null: there was none since.'
                                  default: null
                                - name: nextTryNs
                                  type:
                                    - 'null'
                                    - long
                                  doc: 'Reading of the owner''s witness clock when it tries again, in nanoseconds since its
                                    boot. Null: it need not.'
                                  default: null
                          doc: For each target, by name, what became of the last transfers of the present run.
                        - name: branches
                          type:
                            type: array
                            items:
                              type: record
                              name: ReplicationBranch
                              doc: 'A divergent branch: data that never left a node before another one took over.'
                              fields:
                                - name: node
                                  type: string
                                  doc: Name of the node that keeps it.
                                - name: aside
                                  type: string
                                  doc: Its name there.
                                - name: bytes
                                  type: long
                                  doc: Bytes that are nowhere else, as far as that node knows.
                                - name: epoch
                                  type: long
                                  doc: The epoch that superseded it.
                                - name: from
                                  type:
                                    - 'null'
                                    - string
                                  doc: 'Id of the snapshot beyond which it diverged. Null: there was none.'
                                  default: null
                                - name: since
                                  type: LogTimer
                                  doc: Log time since it was set aside.
                                - name: dropAsked
                                  type:
                                    - 'null'
                                    - string
                                  doc: 'Incarnation of the node that was told last to delete it. Null: none was.'
                                  default: null
                                - name: dropWhy
                                  type:
                                    - 'null'
                                    - string
                                  doc: 'Who wants it deleted. Null: nobody does.'
                                  default: null
                                - name: dropFailure
                                  type:
                                    - 'null'
                                    - string
                                  doc: 'Why it could not be deleted. Null: it is not known to have failed.'
                                  default: null
                          doc: What diverged on any node and is kept there, oldest first.
                    doc: How its volume is being copied, and what diverged.
                  - name: backups
                    type:
                      - 'null'
                      - type: record
                        name: Backups
                        doc: A guest's backups as the log shows them. All of them are on cluster.events.
                        fields:
                          - name: order
                            type:
                              - 'null'
                              - type: record
                                name: BackupOrder
                                doc: A backup or a proof that one incarnation of one node is to carry out. A guest has at
                                  most one at a time.
                                fields:
                                  - name: number
                                    type: long
                                    doc: Sequence of the decision that gave it.
                                  - name: kind
                                    type:
                                      type: enum
                                      name: BackupOrderKind
                                      doc: 'What is to be done. MAKE: make a backup. PROVE: restore a backup, start the copy
                                        and ask its probe.'
                                      symbols:
                                        - MAKE
                                        - PROVE
                                    doc: What is to be done.
                                  - name: node
                                    type: string
                                    doc: The node that is to do it.
                                  - name: incarnation
                                    type: Incarnation
                                    doc: Any other incarnation ignores the order.
                                  - name: target
                                    type: string
                                    doc: Name of the target.
                                  - name: backup
                                    type:
                                      - 'null'
                                      - string
                                    doc: 'MAKE: id of the newest backup at that target. PROVE: the id to prove, or its first
                                      digits. Null: the log knows none.'
                                    default: null
                                  - name: replica
                                    type:
                                      - 'null'
                                      - Snapshot
                                    doc: 'The node''s replica, which it reads unless it has a newer one by then. Null: the
                                      order is for a proof.'
                                    default: null
                                  - name: replicaAgeNs
                                    type:
                                      - 'null'
                                      - long
                                    doc: 'How old that replica''s data was when this was decided, in nanoseconds. Null: the
                                      order is for a proof.'
                                    default: null
                                  - name: thorough
                                    type: boolean
                                    doc: 'MAKE: read all files, also those that look unchanged. PROVE: take a backup older
                                      than the named one, if there is any.'
                                  - name: commandId
                                    type:
                                      - 'null'
                                      - string
                                    doc: 'The command that asked for it. Null: it was due.'
                                    default: null
                            doc: 'The order that is under way. Null: there is none.'
                            default: null
                          - name: progress
                            type:
                              - 'null'
                              - type: record
                                name: BackupProgress
                                doc: How far an order is.
                                fields:
                                  - name: step
                                    type: string
                                    doc: What the node does now, for people.
                                  - name: done
                                    type: long
                                    doc: Bytes that are done.
                                  - name: total
                                    type: long
                                    doc: Bytes in all; 0 if that is not known.
                            doc: 'How far that order is. Null: it has not been reported on.'
                            default: null
                          - name: request
                            type:
                              - 'null'
                              - type: record
                                name: BackupRequest
                                doc: A person's command for a backup or a proof that has not ended yet.
                                fields:
                                  - name: kind
                                    type: BackupOrderKind
                                    doc: What was asked for.
                                  - name: commandId
                                    type: string
                                    doc: Id of the command.
                                  - name: backup
                                    type:
                                      - 'null'
                                      - string
                                    doc: 'The id to prove, or its first digits. Null: the newest, or a backup was asked for.'
                                    default: null
                            doc: 'What a person asked for. Null: nothing.'
                            default: null
                          - name: waiting
                            type:
                              - 'null'
                              - string
                            doc: 'Why something that is due or requested cannot be ordered. Null: nothing waits.'
                            default: null
                          - name: late
                            type: boolean
                            doc: True if no backup was made for twice the interval.
                          - name: recent
                            type:
                              type: array
                              items:
                                type: record
                                name: Backup
                                doc: A complete backup at a target.
                                fields:
                                  - name: id
                                    type: string
                                    doc: The id of its restic snapshot, 64 hex digits.
                                  - name: target
                                    type: string
                                    doc: Name of the target.
                                  - name: node
                                    type: string
                                    doc: The node that made it.
                                  - name: replica
                                    type: Snapshot
                                    doc: The state of the volume that it holds.
                                  - name: dataAt
                                    type:
                                      type: long
                                      logicalType: timestamp-millis
                                    doc: Wall time at which the volume had that state, for people.
                                  - name: at
                                    type:
                                      type: long
                                      logicalType: timestamp-millis
                                    doc: Wall time at which it was complete, for people.
                                  - name: files
                                    type: long
                                    doc: Regular files of the volume.
                                  - name: bytes
                                    type: long
                                    doc: Size of their data in bytes.
                                  - name: added
                                    type: long
                                    doc: By how many bytes the repository grew.
                                  - name: first
                                    type: boolean
                                    doc: True if it was the first in its repository, so that it added everything.
                                  - name: tookNs
                                    type: long
                                    doc: How long it took, in nanoseconds.
                                  - name: engine
                                    type: string
                                    doc: The program that made it and its version.
                                  - name: remarks
                                    type: string
                                    doc: What the program wrote to its standard error, without secrets; may be empty.
                            doc: The newest backups at the present target, oldest first, at most 8.
                          - name: failure
                            type:
                              - 'null'
                              - type: record
                                name: BackupFailure
                                doc: Why a backup was not made.
                                fields:
                                  - name: kind
                                    type:
                                      type: enum
                                      name: BackupFailureKind
                                      doc: 'Why a backup was not made. NOT_SET_UP: the node has no usable file for the target,
                                        or no restic. UNREACHABLE: the target refuses connections or the login, or never answers.
                                        FULL: the target has no room. WRONG_PASSWORD: the password does not open the repository.
                                        NO_REPOSITORY: the repository is missing. SOURCE: the replica could not be read whole.
                                        DAMAGED: what the target holds is missing or wrong. OTHER: anything else.'
                                      symbols:
                                        - NOT_SET_UP
                                        - UNREACHABLE
                                        - FULL
                                        - WRONG_PASSWORD
                                        - NO_REPOSITORY
                                        - SOURCE
                                        - DAMAGED
                                        - OTHER
                                    doc: What went wrong.
                                  - name: node
                                    type: string
                                    doc: The node that tried.
                                  - name: reason
                                    type: string
                                    doc: What happened and what to do, without secrets.
                                  - name: at
                                    type:
                                      type: long
                                      logicalType: timestamp-millis
                                    doc: Wall time, for people.
                            doc: 'Why the last attempt failed. Null: it made a backup, or there was none.'
                            default: null
                          - name: proven
                            type:
                              - 'null'
                              - type: record
                                name: Proof
                                doc: The receipt of a test restore.
                                fields:
                                  - name: verdict
                                    type:
                                      type: enum
                                      name: ProofVerdict
                                      doc: 'How a test restore ended. PROVEN: the copy answered its probe. FAILED: the backup
                                        is damaged, or the copy did not answer. NOT_PROVEN: it could not be tried to the end,
                                        which says nothing about the backup.'
                                      symbols:
                                        - PROVEN
                                        - FAILED
                                        - NOT_PROVEN
                                    doc: How it ended.
                                  - name: backup
                                    type:
                                      - 'null'
                                      - string
                                    doc: 'Id of the backup. Null: it ended before one was chosen.'
                                    default: null
                                  - name: target
                                    type: string
                                    doc: Name of the target.
                                  - name: node
                                    type: string
                                    doc: The node that tried it.
                                  - name: dataAt
                                    type:
                                      - 'null'
                                      - type: long
                                        logicalType: timestamp-millis
                                    doc: 'Wall time of the backup''s data. Null: it ended before that was read.'
                                    default: null
                                  - name: at
                                    type:
                                      type: long
                                      logicalType: timestamp-millis
                                    doc: Wall time at which it ended.
                                  - name: bytes
                                    type: long
                                    doc: Size of what was restored, in bytes.
                                  - name: restoreTookNs
                                    type:
                                      - 'null'
                                      - long
                                    doc: 'How long the restore took, in nanoseconds. Null: it did not end.'
                                    default: null
                                  - name: answerTookNs
                                    type:
                                      - 'null'
                                      - long
                                    doc: 'From the start of the copy to its first answer, in nanoseconds. Null: it gave none.'
                                    default: null
                                  - name: detail
                                    type: string
                                    doc: What the probe said, or why there is no proof; without secrets.
                            doc: 'The newest proof that passed. Null: there is none.'
                            default: null
                          - name: unproven
                            type:
                              - 'null'
                              - Proof
                            doc: 'The last proof, if it did not pass; a failed one stays until one passes. Null: there is
                              none.'
                            default: null
                          - name: target
                            type:
                              - 'null'
                              - type: record
                                name: TargetFacts
                                doc: What a node found out about a backup target.
                                fields:
                                  - name: refusesDeletion
                                    type: boolean
                                    doc: True if the node's own login was refused when it deleted.
                                  - name: freeBytes
                                    type:
                                      - 'null'
                                      - long
                                    doc: 'Room that is left in bytes, as the target last noted it. Null: it notes none.'
                                    default: null
                                  - name: freeAt
                                    type:
                                      - 'null'
                                      - type: long
                                        logicalType: timestamp-millis
                                    doc: 'When the target noted that. Null: it notes none.'
                                    default: null
                            doc: 'What is known of the target. Null: no node has reached it.'
                            default: null
                          - name: times
                            type:
                              - 'null'
                              - type: record
                                name: BackupTimes
                                doc: What the next order for a guest's backups is decided by.
                                fields:
                                  - name: sinceNs
                                    type: long
                                    doc: Since when the guest is backed up to its present target, in nanoseconds of the AlertClock.
                                  - name: replicasNs
                                    type:
                                      type: map
                                      values: long
                                    doc: Per node, when the volume had the state of its replica, in nanoseconds of the AlertClock.
                                  - name: orderedNs
                                    type: long
                                    doc: When the last order was given, in nanoseconds of the AlertClock.
                                  - name: heardNs
                                    type: long
                                    doc: When that order was given or last reported on, in nanoseconds of the AlertClock.
                                  - name: madeNs
                                    type:
                                      - 'null'
                                      - long
                                    doc: 'When the newest backup was ordered, in nanoseconds of the AlertClock. Null: there
                                      is none.'
                                    default: null
                                  - name: thoroughNs
                                    type:
                                      - 'null'
                                      - long
                                    doc: 'When the newest backup that read all files was ordered, in nanoseconds of the AlertClock.
                                      Null: there is none.'
                                    default: null
                                  - name: makeRetry
                                    type:
                                      - 'null'
                                      - type: record
                                        name: BackupRetry
                                        doc: Attempts at a backup or a proof that came to nothing.
                                        fields:
                                          - name: count
                                            type: int
                                            doc: How many in a row.
                                          - name: atNs
                                            type: long
                                            doc: When the last one ended, in nanoseconds of the AlertClock.
                                          - name: nodes
                                            type:
                                              type: array
                                              items: string
                                            doc: The nodes that tried, the most recent last.
                                    doc: 'Attempts since the newest backup. Null: none has failed.'
                                    default: null
                                  - name: provedNs
                                    type:
                                      - 'null'
                                      - long
                                    doc: 'When the last regular proof that passed or failed was ordered, in nanoseconds of
                                      the AlertClock. Null: there is none.'
                                    default: null
                                  - name: verdicts
                                    type: int
                                    doc: How many regular proofs have passed or failed.
                                  - name: proofRetry
                                    type:
                                      - 'null'
                                      - BackupRetry
                                    doc: 'Proofs since then that could not be tried to their end. Null: there are none.'
                                    default: null
                                  - name: unprovenSinceNs
                                    type:
                                      - 'null'
                                      - long
                                    doc: 'Since when a proof is due, in nanoseconds of the AlertClock. Null: none is.'
                                    default: null
                                  - name: bad
                                    type:
                                      type: array
                                      items: string
                                    doc: Ids of the recent backups whose own proof failed.
                                  - name: suspect
                                    type:
                                      - 'null'
                                      - string
                                    doc: 'Id of the backup that was the newest when a proof failed; the next one is proven
                                      at once. Null: no proof has failed since one passed.'
                                    default: null
                                  - name: request
                                    type:
                                      - 'null'
                                      - type: record
                                        name: BackupWait
                                        doc: What a person's request waits for.
                                        fields:
                                          - name: sinceNs
                                            type: long
                                            doc: Since when it waits for an order, in nanoseconds of the AlertClock.
                                          - name: asked
                                            type:
                                              - 'null'
                                              - Runner
                                            doc: 'The run that was told to take a snapshot for it. Null: none was.'
                                            default: null
                                          - name: needs
                                            type:
                                              - 'null'
                                              - Snapshot
                                            doc: 'The backup must hold at least this snapshot. Null: it is not known yet,
                                              or a proof was asked for.'
                                            default: null
                                    doc: 'What the open request waits for. Null: there is none.'
                                    default: null
                                  - name: restUntilNs
                                    type:
                                      - 'null'
                                      - long
                                    doc: 'Until when nothing is ordered after an internal error, in nanoseconds of the AlertClock.
                                      Null: there was none.'
                                    default: null
                                  - name: regularNs
                                    type:
                                      - 'null'
                                      - long
                                    doc: 'When the newest backup that was due was ordered, in nanoseconds of the AlertClock,
                                      if a person has asked for one since. Null: madeNs says it.'
                                    default: null
                                  - name: told
                                    type:
                                      - 'null'
                                      - type: long
                                        logicalType: timestamp-millis
                                    doc: 'The last time for a backup that has come, by a node''s calendar. Null: no node has
                                      told one since the times were set.'
                                    default: null
                                  - name: dueSinceNs
                                    type:
                                      - 'null'
                                      - long
                                    doc: 'When that was told, in nanoseconds of the AlertClock, while no backup was made for
                                      it. Null: none is due by the time of day.'
                                    default: null
                            doc: 'What the next order is decided by. Null: the guest is not backed up.'
                            default: null
                    doc: 'Its backups. Null: it has none.'
                    default: null
                  - name: supervision
                    type:
                      - 'null'
                      - type: record
                        name: Supervision
                        doc: What decides whether and where a guest is restarted, beside its attempts.
                        fields:
                          - name: alive
                            type:
                              - 'null'
                              - type: record
                                name: SupervisionAlive
                                doc: How a guest that does not answer its probe shows that it lives.
                                fields:
                                  - name: sign
                                    type:
                                      type: enum
                                      name: LifeSign
                                      doc: 'How a guest shows that it lives without answering its probe. REFUSES: it refuses
                                        the probe. WORKS: the machine is given time, for as long as it works its disks. REBOOTS:
                                        the machine was reset from inside.'
                                      symbols:
                                        - REFUSES
                                        - WORKS
                                        - REBOOTS
                                    doc: How it shows that it lives.
                                  - name: detail
                                    type: string
                                    doc: What the node saw, in words, for people.
                            doc: 'How it shows that it lives. Null: its probe says it all.'
                            default: null
                          - name: maintenance
                            type:
                              - 'null'
                              - type: record
                                name: SupervisionMaintenance
                                doc: A person works on a guest.
                                fields:
                                  - name: who
                                    type: string
                                    doc: Who works on it.
                                  - name: why
                                    type: string
                                    doc: Why; may be empty.
                                  - name: untilNs
                                    type: long
                                    doc: When it ends, by the cluster's clock of log time, in nanoseconds.
                                  - name: silent
                                    type: boolean
                                    doc: True while its probe would have had it restarted.
                            doc: 'Null: nobody works on it.'
                            default: null
                          - name: lacks
                            type:
                              type: map
                              values: string
                            doc: For each node that cannot start it, what that node lacks.
                          - name: passedOver
                            type:
                              type: array
                              items: string
                            doc: Nodes that could not start it since it last ran, the newest last.
                          - name: endsNs
                            type:
                              type: array
                              items: long
                            doc: 'When an outage began because it failed, by the cluster''s clock of log time, in nanoseconds:
                              the newest three, the newest last.'
                          - name: retries
                            type: int
                            doc: How often its error was tried again since it last ran well.
                          - name: retryAtNs
                            type:
                              - 'null'
                              - long
                            doc: 'When its error is tried again, by the cluster''s clock of log time, in nanoseconds. Null:
                              no retry is scheduled.'
                            default: null
                    doc: 'Signs of life, maintenance, readiness of nodes, restarts and retries. Null: there is none of these.'
                    default: null
                  - name: disks
                    type:
                      type: map
                      values: long
                    doc: 'Per file of a disk its size in bytes, as the node that ran the machine said last. Default: not known.'
                    default: {}
                  - name: replacement
                    type:
                      - 'null'
                      - type: record
                        name: VolumeReplacement
                        doc: The order to put a staged backup in the place of a guest's live volume, which becomes a branch.
                        fields:
                          - name: backup
                            type: string
                            doc: Id of the backup.
                          - name: label
                            type: string
                            doc: Names the staged data. The node takes no data that has another label, or none.
                          - name: epoch
                            type: long
                            doc: The cluster's greatest epoch when this was ordered. The order is void for a volume that was
                              promoted later.
                          - name: snapshot
                            type:
                              - 'null'
                              - string
                            doc: 'For a rollback: id of the snapshot, whose name is then in backup. Null: a backup is restored.'
                            default: null
                    doc: 'The backup that is to replace its volume, until a start is confirmed. Null: none.'
                    default: null
                  - name: generationId
                    type:
                      - 'null'
                      - string
                    doc: 'Of a machine with a uuid. It changes whenever the machine may have gone back in time. Null: it has
                      none.'
                    default: null
                  - name: snapshots
                    type:
                      type: array
                      items:
                        type: record
                        name: NamedSnapshot
                        doc: A snapshot that a person took. Retention keeps it until it is deleted.
                        fields:
                          - name: name
                            type: string
                            doc: Name of the snapshot.
                          - name: command
                            type: string
                            doc: Id of the command that asked for it.
                          - name: who
                            type: string
                            doc: Who asked for it.
                          - name: at
                            type:
                              type: long
                              logicalType: timestamp-millis
                            doc: When it was asked for, by that person's wall clock.
                          - name: beforeUpdate
                            type: boolean
                            doc: Whether a rollback to it is offered if the guest does not answer after its maintenance.
                          - name: snapshot
                            type:
                              - 'null'
                              - Snapshot
                            doc: 'Its identity. Null: it is still being taken.'
                            default: null
                          - name: nodes
                            type:
                              type: array
                              items: string
                            doc: The nodes that have reported that they hold it.
                    doc: The snapshots that people took, oldest first.
                    default: []
                  - name: mirror
                    type:
                      - 'null'
                      - type: record
                        name: Mirror
                        doc: The second copy of the writes of one run of a machine.
                        fields:
                          - name: epoch
                            type: long
                            doc: That of the run.
                          - name: generation
                            type: long
                            doc: Grows with each connection and each loss.
                          - name: stage
                            type:
                              type: enum
                              name: MirrorStage
                              doc: 'Where a mirror stands. SYNCING: it takes writes, and lacks the snapshot that they build
                                on. IN_SYNC: it has every acknowledged write. LOST: there should be one. OFF: none is wanted.'
                              symbols:
                                - SYNCING
                                - IN_SYNC
                                - LOST
                                - OFF
                            doc: Where it stands.
                          - name: node
                            type:
                              - 'null'
                              - string
                            doc: 'Name of the node that holds or held it. Null: none.'
                            default: null
                          - name: base
                            type:
                              - 'null'
                              - Snapshot
                            doc: 'The oldest snapshot that its writes complete. Null: it is not in sync.'
                            default: null
                          - name: reason
                            type:
                              - 'null'
                              - string
                            doc: 'Why it is lost. Null: it is not.'
                            default: null
                          - name: decision
                            type: long
                            doc: Number of the decision that recorded this; 0 in a report.
                    doc: 'What was last recorded of its mirror. Null: nothing.'
                    default: null
                  - name: migration
                    type:
                      - 'null'
                      - type: record
                        name: Migration
                        doc: The move of a running machine.
                        fields:
                          - name: source
                            type: Runner
                            doc: The run that it leaves.
                          - name: target
                            type: Runner
                            doc: The run that takes over.
                          - name: stage
                            type:
                              type: enum
                              name: MigrationStage
                              doc: 'Where a live migration stands. PREPARING: the target gets the disks. COPYING: it gets
                                the memory. SWITCHED: it runs the machine, and the source still gets each write. ENDED: one
                                volume counts again.'
                              symbols:
                                - PREPARING
                                - COPYING
                                - SWITCHED
                                - ENDED
                            doc: Where it stands.
                          - name: failure
                            type:
                              - 'null'
                              - string
                            doc: 'Why it is to be given up, or was. Null: it is not.'
                            default: null
                          - name: doubted
                            type: boolean
                            doc: Whether the log was in doubt while it was open. Then neither volume is deleted.
                            default: false
                    doc: 'Its last live migration. Null: none.'
                    default: null
                  - name: surplus
                    type:
                      type: map
                      values: long
                    doc: Per node the epoch of the live migration that left a volume there with no data of its own.
                    default: {}
            doc: 'What is said: one of the records this topic carries.'
    audit.journal-value:
      schemaFormat: application/vnd.apache.avro;version=1.9.0
      x-subject: audit.journal-value
      x-version: 8
      x-derived-id: 1506335781
      schema:
        type: record
        name: AuditJournalValue
        namespace: dev.holdfast
        doc: 'What the decision maker consumed and what it decided, in that order, and now and then its whole state. Written
          by: the quorum service. Key: .'
        fields:
          - name: summary
            type: string
            doc: The record in one line, for people. Derived from the body; nothing reads it back.
          - name: body
            type:
              - type: record
                name: JournalInput
                doc: The decision maker consumed a record, kept raw, so that a replay decodes what was decoded. What was decided
                  on it follows in the next entries, up to the next input.
                fields:
                  - name: entry
                    type: long
                    doc: 1, 2, 3 … over inputs and decisions together, without a gap.
                  - name: version
                    type: int
                    doc: 'Version of the decision maker that wrote it: which fold belongs to it. 1 for the first.'
                  - name: at
                    type:
                      type: record
                      name: Position
                      doc: Where a record stands. Every topic has one partition, so a topic and an offset name one record.
                      fields:
                        - name: topic
                          type: string
                          doc: Name of the topic.
                        - name: offset
                          type: long
                          doc: Offset in its only partition.
                    doc: Where the record stands.
                  - name: recordedAt
                    type:
                      type: long
                      logicalType: timestamp-millis
                    doc: 'The record''s timestamp: a wall clock, for people.'
                  - name: key
                    type:
                      - 'null'
                      - bytes
                    doc: 'The record''s key as it stands. Null: it has none.'
                    default: null
                  - name: value
                    type:
                      - 'null'
                      - bytes
                    doc: 'The record''s value as it stands. Null: it has none.'
                    default: null
                  - name: headers
                    type:
                      type: map
                      values: bytes
                    doc: Those headers of the record that matter, by name.
                  - name: says
                    type: string
                    doc: What the record was taken for, in one line.
              - type: record
                name: JournalDecision
                doc: A decision that the newest input before it led to.
                fields:
                  - name: entry
                    type: long
                    doc: 1, 2, 3 … over inputs and decisions together, without a gap.
                  - name: version
                    type: int
                    doc: 'Version of the decision maker that wrote it: which fold belongs to it. 1 for the first.'
                  - name: decision
                    type:
                      type: record
                      name: Decision
                      doc: One decision of the cluster, with its cause.
                      fields:
                        - name: sequence
                          type: long
                          doc: 1, 2, 3 … over all decisions of the cluster, without a gap.
                        - name: cause
                          type:
                            type: record
                            name: Cause
                            doc: Why something was decided.
                            fields:
                              - name: rule
                                type:
                                  type: enum
                                  name: Rule
                                  doc: 'The rule by which something was decided; R-numbers are those of docs/protocol.md.
                                    R1_INCARNATION: a newer incarnation discharges the older. R6_SILENCE: two witnesses proved
                                    a silence longer than lease, watchdog and margin. R7_IGNORED: a fenced or superseded incarnation
                                    is ignored for ever. SIGNATURE: a record counts as a node''s only if the node''s key signed
                                    it. R8_POSSIBLE_RUNNERS: a start needs that nothing else may be running the guest. R10_FREEZE:
                                    the log is in doubt, or sound again. R11_PROMOTION: a volume changes hands only for one
                                    guest, epoch and incarnation. POWER_OFF: power was confirmed off by an agent or a person.
                                    SUSPECT: two witnesses sent several beats on a moving log while a node sent none. OWN_REPORT:
                                    a node''s own word about itself. MAJORITY: more than half of the voters must be live.
                                    COLD_START: after the whole cluster was down the last writer of a guest is waited for.
                                    PLACEMENT: where a guest goes. POOL: what the pool of a node''s volumes is fit for, by
                                    the node''s own report; who may come, and who leaves. RESTART_POLICY: restart in place,
                                    relocation or error. RETENTION: what diverged is kept for so long, by the guest''s specification.
                                    OPERATOR: a person asked for it. PROBE: the guest''s probe. TROUBLE: what stays wrong
                                    needs a person, until it has been well for the settling time. ALERT: one live node sends
                                    each message; another is named if it fails or does not report. BACKUP: a node that holds
                                    a replica and does not run the guest backs it up; backups are proven. POWER_FENCING: only
                                    the log orders a cut, by a tested level. ROLES: the leading roles leave the busiest node.
                                    WATCHDOG: a watchdog device must reset its machine in time. LOG_GAP: a longer gap of the
                                    log raises the lease of profile quick.'
                                  symbols:
                                    - R1_INCARNATION
                                    - R6_SILENCE
                                    - R7_IGNORED
                                    - SIGNATURE
                                    - R8_POSSIBLE_RUNNERS
                                    - R10_FREEZE
                                    - R11_PROMOTION
                                    - POWER_OFF
                                    - SUSPECT
                                    - OWN_REPORT
                                    - MAJORITY
                                    - COLD_START
                                    - PLACEMENT
                                    - POOL
                                    - RESTART_POLICY
                                    - RETENTION
                                    - OPERATOR
                                    - PROBE
                                    - TROUBLE
                                    - ALERT
                                    - BACKUP
                                    - POWER_FENCING
                                    - ROLES
                                    - WATCHDOG
                                    - LOG_GAP
                                doc: The rule by which it was decided.
                              - name: input
                                type: Position
                                doc: The record whose consumption completed the decision.
                              - name: logOffset
                                type: long
                                doc: 'Newest offset of node.heartbeats consumed by then: the time of the decision. -1 for
                                  none.'
                              - name: evidence
                                type:
                                  type: array
                                  items:
                                    type: record
                                    name: Evidence
                                    doc: 'What one witness proved about a silence: between its beats at two offsets it certainly
                                      lived through that much time.'
                                    fields:
                                      - name: witness
                                        type: string
                                        doc: Name of the voter that testifies.
                                      - name: incarnation
                                        type:
                                          type: record
                                          name: Incarnation
                                          doc: One life of a node, totally ordered by boot, then by k. Once a newer one is
                                            on the log, an older one is dead for ever.
                                          fields:
                                            - name: boot
                                              type: long
                                              doc: 'Boot counter of the machine: one more with every boot, 1 or more.'
                                            - name: k
                                              type: long
                                              doc: Life of the node's services within that boot, 1 or more.
                                        doc: The life of the witness; testimony of two lives is never added up.
                                      - name: baseOffset
                                        type: long
                                        doc: Offset on node.heartbeats of its beat that began the proof.
                                      - name: offset
                                        type: long
                                        doc: Offset on node.heartbeats of its beat that completed the proof.
                                      - name: provenNs
                                        type: long
                                        doc: Time proven, in nanoseconds, already reduced by the greatest clock error.
                                doc: What the witnesses proved; empty where the rule needs none.
                          doc: Why it was decided.
                        - name: event
                          type:
                            - type: record
                              name: SettingsApplied
                              doc: New settings are in force.
                              fields:
                                - name: settings
                                  type:
                                    type: record
                                    name: ClusterSettings
                                    doc: Settings that hold for the whole cluster, one record per version under the key "cluster".
                                      Written once by the explicit init, then by operators.
                                    fields:
                                      - name: version
                                        type: long
                                        doc: 1 at init, one more with each change. A record whose version does not follow
                                          the one in force is refused.
                                      - name: clusterId
                                        type: string
                                        doc: Kafka's id of the cluster, 22 characters.
                                      - name: heartbeatTopicId
                                        type: string
                                        doc: Kafka's id of the topic node.heartbeats, made at init. A topic made anew has
                                          another id and is another log.
                                      - name: voters
                                        type:
                                          type: array
                                          items: string
                                        doc: 'Names of the nodes whose beats count as testimony: 3, 5 or 7 different ones,
                                          fixed at init.'
                                      - name: nonVoters
                                        type:
                                          type: array
                                          items:
                                            type: record
                                            name: NonVoter
                                            doc: 'A node that was added to a cluster: it holds copies, runs guests, and is
                                              fenced as any other, but its beats are no testimony and count in no majority.'
                                            fields:
                                              - name: name
                                                type: string
                                                doc: 'Name of the node: small letters, digits and dashes, at most 30 characters.'
                                              - name: id
                                                type: int
                                                doc: Number of the node in the cluster, after those of the voters, at most
                                                  200.
                                              - name: address
                                                type:
                                                  - 'null'
                                                  - string
                                                doc: 'Where the others reach its machine. Null: on a cluster of one host it
                                                  follows from the id.'
                                                default: null
                                        doc: Nodes that were added since, in the order of their ids. They hold copies and
                                          run guests; their beats are no testimony.
                                        default: []
                                      - name: timing
                                        type:
                                          type: record
                                          name: Timing
                                          doc: A timing profile of the lease protocol.
                                          fields:
                                            - name: profile
                                              type: string
                                              doc: 'Name of the profile: "fast", "default", "careful", or a name of one''s
                                                own.'
                                            - name: beatMs
                                              type: long
                                              doc: Interval between two heartbeats of a node, in milliseconds; at most a quarter
                                                of the lease.
                                            - name: leaseMs
                                              type: long
                                              doc: How long an acknowledged heartbeat entitles its node to run guests, counted
                                                from its sending, in milliseconds.
                                            - name: wdMs
                                              type: long
                                              doc: 'Watchdog timeout in milliseconds: guests are dead at the latest this long
                                                after the guard was last fed.'
                                            - name: feedMs
                                              type: long
                                              doc: Interval between two feedings of the guard, in milliseconds; at most half
                                                of the watchdog timeout.
                                            - name: marginMs
                                              type: long
                                              doc: What is added to lease and watchdog timeout before a silent node counts
                                                as fenced, in milliseconds.
                                            - name: rho
                                              type: double
                                              doc: 'Greatest rate error of any node''s monotonic clock, as a fraction from
                                                0 to 0.1: 0.001 is 0.1 %.'
                                        doc: Timing of the lease protocol.
                                      - name: coldStartWaitMs
                                        type: long
                                        doc: 'After the whole cluster was down: log time in milliseconds to wait for the node
                                          that last wrote a guest''s volume before an older replica is promoted. 0 waits for
                                          nobody.'
                                      - name: suspectRounds
                                        type: int
                                        doc: How many beats each of two witnesses must have sent on a moving log before a
                                          silent node counts as suspect; 1 or more.
                                      - name: nodeKeys
                                        type:
                                          type: map
                                          values: string
                                        doc: 'Public keys by node, with which its beats and reports are verified: Ed25519,
                                          X.509 encoding, base64. Empty if records are not signed; otherwise what a node without
                                          a key says counts for nothing.'
                                        default: {}
                                      - name: who
                                        type: string
                                        doc: The person who made this version, or in whose name it was made.
                                      - name: why
                                        type: string
                                        doc: Why it was made, in that person's words; may be empty.
                                      - name: addresses
                                        type:
                                          type: map
                                          values: string
                                        doc: IPv4 address of each node whose address was changed, by node. A node that is
                                          not named has the address it was made with.
                                        default: {}
                                      - name: fencing
                                        type:
                                          - 'null'
                                          - type: record
                                            name: FencingSettings
                                            doc: How the power of each node is cut.
                                            fields:
                                              - name: patienceMs
                                                type:
                                                  - 'null'
                                                  - long
                                                doc: 'How long a node is silent before it loses its power, in milliseconds.
                                                  Null: it follows the timing profile.'
                                                default: null
                                              - name: powerOnAfterMs
                                                type: long
                                                doc: How long after the fence the node is switched on again, in milliseconds;
                                                  0 if it stays off.
                                              - name: retest
                                                type:
                                                  - 'null'
                                                  - string
                                                doc: 'When in each quarter the levels are tested again, such as "first sunday
                                                  03:00". Null: never.'
                                                default: null
                                              - name: nodes
                                                type:
                                                  type: map
                                                  values:
                                                    type: array
                                                    items:
                                                      type: record
                                                      name: FenceLevel
                                                      doc: One way to cut the power of a node.
                                                      fields:
                                                        - name: name
                                                          type: string
                                                          doc: Its name among the levels of that node.
                                                        - name: agent
                                                          type: string
                                                          doc: The fence agent, such as fence_ipmilan; never a path.
                                                        - name: options
                                                          type:
                                                            type: map
                                                            values: string
                                                          doc: Options of the agent, without secrets.
                                                        - name: secrets
                                                          type:
                                                            type: map
                                                            values: string
                                                          doc: By option of the agent, the name of a secret that each node
                                                            keeps in security/fencing.
                                                        - name: outlets
                                                          type:
                                                            type: array
                                                            items: string
                                                          doc: Outlets that are each switched and read in a run of their own;
                                                            empty if the device has none.
                                                        - name: timeoutMs
                                                          type: long
                                                          doc: Time limit of one run of the agent, in milliseconds.
                                                doc: The levels of each node, in the order in which they are tried.
                                        doc: 'How the power of each node is cut. Null: nodes are fenced by silence only.'
                                        default: null
                                      - name: gap
                                        type:
                                          - 'null'
                                          - type: record
                                            name: MeasuredGap
                                            doc: How long the log of this cluster stood still when it lost the node with every
                                              role.
                                            fields:
                                              - name: losses
                                                type: int
                                                doc: How many such losses were rehearsed.
                                              - name: longestMs
                                                type: long
                                                doc: The longest gap that was seen, in milliseconds; 0 if none was, 10000
                                                  at most.
                                        doc: 'The measured gap of this cluster''s log. Null: it was not measured, and 4 s
                                          are assumed.'
                                        default: null
                                  doc: The settings.
                            - type: record
                              name: SettingsRefused
                              doc: Settings were refused; the ones before stay in force.
                              fields:
                                - name: version
                                  type: long
                                  doc: Version of the refused settings.
                                - name: reason
                                  type: string
                                  doc: Why, with what would be accepted.
                            - type: record
                              name: ClusterFrozen
                              doc: 'The log is in doubt: nothing is started until it is sound again. Evidence and fencing
                                go on.'
                              fields:
                                - name: reason
                                  type: string
                                  doc: What was found, for people.
                            - type: record
                              name: ClusterThawed
                              doc: The log is sound again, and guests are started again.
                              fields:
                                - name: reason
                                  type: string
                                  doc: What made it so, for people.
                            - type: record
                              name: DecisionsSuspended
                              doc: 'Fewer than a majority of voters are live: nothing is started or moved.'
                              fields:
                                - name: live
                                  type: int
                                  doc: How many voters are live.
                                - name: voters
                                  type: int
                                  doc: How many voters there are.
                            - type: record
                              name: DecisionsResumed
                              doc: A majority of voters is live again.
                              fields:
                                - name: live
                                  type: int
                                  doc: How many voters are live.
                                - name: voters
                                  type: int
                                  doc: How many voters there are.
                            - type: record
                              name: ColdStartNoticed
                              doc: 'The whole cluster was down: a majority of voters has come back on new boots, and nobody
                                from before is left.'
                              fields:
                                - name: returned
                                  type: string
                                  doc: The voters that came back, for people.
                            - type: record
                              name: ColdStartEnded
                              doc: Nothing of the cold start is waited for any more.
                              fields:
                                - name: reason
                                  type: string
                                  doc: Why, for people.
                            - type: record
                              name: RecordRefused
                              doc: A record could not be used and changed nothing else. Unreadable ones are on dead.letters.
                              fields:
                                - name: topic
                                  type: string
                                  doc: Topic where it stands.
                                - name: offset
                                  type: long
                                  doc: Offset where it stands.
                                - name: reason
                                  type: string
                                  doc: What is wrong with it.
                            - type: record
                              name: CommandAnswered
                              doc: The answer to an operator's command.
                              fields:
                                - name: commandId
                                  type: string
                                  doc: Id of the command.
                                - name: target
                                  type: string
                                  doc: The guest or node the command was about.
                                - name: accepted
                                  type: boolean
                                  doc: 'True if it was accepted: what follows is told by other events. False if nothing is
                                    done.'
                                - name: answer
                                  type: string
                                  doc: What is going to happen, or why nothing is, for people.
                            - type: record
                              name: NodeJoined
                              doc: The first beat of a new incarnation was accepted; all older ones are dead for ever.
                              fields:
                                - name: node
                                  type: string
                                  doc: Name of the node.
                                - name: incarnation
                                  type: Incarnation
                                  doc: Its new life.
                                - name: previous
                                  type:
                                    - 'null'
                                    - Incarnation
                                  doc: 'The incarnation before. Null: there was none on this log.'
                                  default: null
                                - name: beat
                                  type:
                                    type: record
                                    name: Heartbeat
                                    doc: A node is alive and asks for its lease. What it quotes was read before the clock
                                      reading in sentAtNs, and the record was sent after it. The broker's acknowledgement
                                      of this record is the renewal of the lease.
                                    fields:
                                      - name: node
                                        type: string
                                        doc: Name of the node that wrote it; equal to the record's key.
                                      - name: topicId
                                        type: string
                                        doc: Kafka's id of the topic node.heartbeats as this node found it when it read the
                                          log to its end. A beat with another id was meant for another log.
                                      - name: incarnation
                                        type: Incarnation
                                        doc: The life of the node that speaks.
                                      - name: bootId
                                        type: string
                                        doc: 'Identity of the machine''s boot. Only equality means anything: beats with one
                                          boot counter must carry one boot id.'
                                      - name: seq
                                        type: long
                                        doc: 'Number of this beat within its incarnation: 1, 2, 3 …'
                                      - name: seen
                                        type:
                                          type: map
                                          values:
                                            type: record
                                            name: HeartbeatSeen
                                            doc: The newest beat of another voter that the writer of a heartbeat had read.
                                            fields:
                                              - name: incarnation
                                                type: Incarnation
                                                doc: Incarnation of the node that wrote that beat.
                                              - name: seq
                                                type: long
                                                doc: 'Number of that beat within its incarnation. Offsets alone do not tell:
                                                  after a cut of the log they are given again.'
                                              - name: offset
                                                type: long
                                                doc: Offset of that beat on node.heartbeats.
                                              - name: seenAtNs
                                                type: long
                                                doc: Reading of the reader's witness clock right after it read that beat,
                                                  in nanoseconds since the reader's boot.
                                        doc: For each other voter, by name, the newest beat of it that this node had read.
                                          A voter that was never read is missing.
                                      - name: ackedSeq
                                        type: long
                                        doc: Number of the newest own beat whose acknowledgement this node had received; 0
                                          before the first one of this incarnation.
                                      - name: ackedOffset
                                        type: long
                                        doc: Offset of that beat; -1 before the first one of this incarnation.
                                      - name: sentAtNs
                                        type: long
                                        doc: 'Reading of this node''s witness clock at sending, in nanoseconds. A monotonic
                                          clock that begins at boot: comparable only within one boot of one node.'
                                      - name: leaseMs
                                        type: long
                                        doc: How long the acknowledgement of this beat is worth, counted from its sending,
                                          in milliseconds.
                                      - name: wdMs
                                        type: long
                                        doc: 'This node''s watchdog timeout in milliseconds: its guests are dead at the latest
                                          this long after the guard was last fed.'
                                      - name: guardKind
                                        type: string
                                        doc: 'What stands for the hardware timer: "process", or the name of a device; "none"
                                          for a node without a guard, which must not run guests.'
                                      - name: settingsVersion
                                        type: long
                                        doc: Version of the cluster settings this node works with; 0 if it has none yet.
                                      - name: running
                                        type:
                                          type: map
                                          values: long
                                        doc: Guests this node runs or may be starting, by name, with the epoch of each. Empty
                                          for none.
                                      - name: pool
                                        type:
                                          - 'null'
                                          - type: record
                                            name: PoolHealth
                                            doc: What a node found when it last looked at the pool of its volumes.
                                            fields:
                                              - name: pool
                                                type: string
                                                doc: Its name.
                                              - name: state
                                                type:
                                                  type: enum
                                                  name: PoolState
                                                  doc: 'What a node last learned of its pool''s devices, from the best to
                                                    the worst. ONLINE: every device answers. DEGRADED: redundancy is lost,
                                                    data is not; a device is missing, offline or broken. UNREADABLE: the pool''s
                                                    commands failed or did not answer in time, so nothing is known. FAULTED:
                                                    data is lost or cannot be reached; too many devices are gone, or the pool
                                                    takes no more reads or writes.'
                                                  symbols:
                                                    - ONLINE
                                                    - DEGRADED
                                                    - UNREADABLE
                                                    - FAULTED
                                                doc: State of its devices.
                                              - name: sizeBytes
                                                type: long
                                                doc: What it can hold in all, in bytes; 0 if that is not known.
                                              - name: usedBytes
                                                type: long
                                                doc: How much of that is taken, in bytes, from 0 to sizeBytes.
                                              - name: errors
                                                type: long
                                                doc: Errors of reading, writing and checksums over all devices, and of data
                                                  that is lost for good, since they were last cleared; 0 or more.
                                              - name: scrubbedAt
                                                type:
                                                  - 'null'
                                                  - type: long
                                                    logicalType: timestamp-millis
                                                doc: 'When the last complete scrub ended, on the node''s own wall clock. Null:
                                                  there was none.'
                                                default: null
                                              - name: detail
                                                type: string
                                                doc: 'One line for a person: which device is gone, why nothing could be read.
                                                  Empty if all is well.'
                                        doc: 'What the node found when it last looked at the pool of its volumes. Null: it
                                          has none, as one that keeps volumes in directories, or has not looked yet.'
                                        default: null
                                      - name: host
                                        type:
                                          - 'null'
                                          - type: record
                                            name: MachineHost
                                            doc: What a node has for virtual machines, and its network interfaces.
                                            fields:
                                              - name: qemu
                                                type:
                                                  - 'null'
                                                  - string
                                                doc: 'Version of its QEMU, for example 7.2. Null: it has none.'
                                                default: null
                                              - name: kvm
                                                type: boolean
                                                doc: Whether its processor executes machines.
                                              - name: memoryBytes
                                                type: long
                                                doc: Memory of the node, in bytes.
                                              - name: bridges
                                                type:
                                                  type: array
                                                  items: string
                                                doc: Its network bridges, by name, at most 64.
                                              - name: interfaces
                                                type:
                                                  type: array
                                                  items:
                                                    type: record
                                                    name: HostInterface
                                                    doc: A network interface of a node.
                                                    fields:
                                                      - name: names
                                                        type:
                                                          type: array
                                                          items: string
                                                        doc: Its name, then its alternative names; at most 8.
                                                      - name: hardware
                                                        type: string
                                                        doc: Its hardware address, for example 52:54:00:3a:91:07; empty if
                                                          it has none.
                                                      - name: carrier
                                                        type:
                                                          type: enum
                                                          name: Carrier
                                                          doc: 'Whether an interface has a link. UP: it has. DROPPED: it has
                                                            had none for less than 1.2 s. DOWN: it has had none for longer.
                                                            RETURNED: it has had one again for less than 10 s.'
                                                          symbols:
                                                            - UP
                                                            - DROPPED
                                                            - DOWN
                                                            - RETURNED
                                                        doc: Whether it has a link. A bridge has one if one of its uplinks
                                                          has.
                                                      - name: addresses
                                                        type:
                                                          type: array
                                                          items: string
                                                        doc: The IPv4 addresses of the machine itself, for example 10.77.0.11/24;
                                                          at most 16. Those of guests are left out.
                                                doc: 'Its network interfaces, at most 64. Empty: they are not known.'
                                                default: []
                                        doc: 'What the node has for virtual machines, when that is news. Null: as it was said
                                          before.'
                                        default: null
                                      - name: roles
                                        type:
                                          - 'null'
                                          - type: record
                                            name: NodeRoles
                                            doc: The leading roles that a node holds, by its own word.
                                            fields:
                                              - name: controller
                                                type: boolean
                                                doc: Whether it is Kafka's active controller.
                                              - name: leadsLog
                                                type: boolean
                                                doc: Whether its broker leads every topic of which it has a copy.
                                              - name: decides
                                                type: boolean
                                                doc: Whether it runs the decision maker.
                                              - name: inSync
                                                type: boolean
                                                doc: Whether its broker is in sync and its decision maker or standby has caught
                                                  up.
                                        doc: 'The leading roles that a voter holds. Null: it is no voter, or does not know
                                          them.'
                                        default: null
                                  doc: That first beat.
                                - name: offset
                                  type: long
                                  doc: Offset of that beat on node.heartbeats.
                            - type: record
                              name: NodeLapsed
                              doc: An incarnation filed that its lease ended, or that it was stopped. Its guests still count
                                as possible runners until they are discharged.
                              fields:
                                - name: node
                                  type: string
                                  doc: Name of the node.
                                - name: incarnation
                                  type: Incarnation
                                  doc: The life that ended.
                                - name: reason
                                  type:
                                    type: enum
                                    name: LapsedReason
                                    doc: 'Why an incarnation of a node ended. LEASE_EXPIRED: no acknowledgement came in time.
                                      GUARD_EXPIRED: the guard was not fed in time. GUARD_LOST: the guard died. SUSPENDED:
                                      the machine was suspended, or its clocks disagreed. STOPPED: an orderly stop, after
                                      the guests were drained or stopped.'
                                    symbols:
                                      - LEASE_EXPIRED
                                      - GUARD_EXPIRED
                                      - GUARD_LOST
                                      - SUSPENDED
                                      - STOPPED
                                  doc: What ended it.
                                - name: detail
                                  type: string
                                  doc: What happened, for people.
                            - type: record
                              name: NodeSuspected
                              doc: A node is silent on a moving log. News, and no licence to start anything.
                              fields:
                                - name: node
                                  type: string
                                  doc: Name of the node.
                                - name: incarnation
                                  type: Incarnation
                                  doc: The life that is suspected.
                                - name: lastOffset
                                  type: long
                                  doc: Offset of its last beat on node.heartbeats.
                            - type: record
                              name: SuspicionCleared
                              doc: A suspected node has beaten again.
                              fields:
                                - name: node
                                  type: string
                                  doc: Name of the node.
                                - name: incarnation
                                  type: Incarnation
                                  doc: The life that was suspected.
                            - type: record
                              name: NodeFenced
                              doc: An incarnation is proven unable to run anything; it is ignored for ever.
                              fields:
                                - name: node
                                  type: string
                                  doc: Name of the node.
                                - name: incarnation
                                  type: Incarnation
                                  doc: The life that was fenced.
                                - name: proof
                                  type: string
                                  doc: The proof in one sentence; its parts are in the cause.
                            - type: record
                              name: NodeDraining
                              doc: A node gives its guests away and takes none, until its next incarnation.
                              fields:
                                - name: node
                                  type: string
                                  doc: Name of the node.
                                - name: incarnation
                                  type: Incarnation
                                  doc: The life that is drained.
                            - type: record
                              name: MaintenanceBegun
                              doc: A node gives its guests away and takes none until its maintenance ends, also in its next
                                incarnations.
                              fields:
                                - name: node
                                  type: string
                                  doc: Name of the node.
                            - type: record
                              name: MaintenanceEnded
                              doc: A node that was in maintenance takes guests again.
                              fields:
                                - name: node
                                  type: string
                                  doc: Name of the node.
                            - type: record
                              name: NodeShuttingDown
                              doc: A node is about to be stopped in an orderly way, and takes no guest until its next incarnation.
                              fields:
                                - name: node
                                  type: string
                                  doc: Name of the node.
                                - name: incarnation
                                  type: Incarnation
                                  doc: The life that is to end.
                                - name: policy
                                  type:
                                    type: enum
                                    name: ShutdownPolicy
                                    doc: 'What becomes of the guests of a node that is shut down in an orderly way. FAILOVER:
                                      they move; one that no node can take is stopped, and recovered elsewhere once the node
                                      has stopped. FREEZE: they are stopped and stay where they are, until the node is back.
                                      MIGRATE: they move; one that no node can take runs on, and the node waits for it. CONDITIONAL:
                                      FREEZE if the node comes back at once, FAILOVER if it is switched off.'
                                    symbols:
                                      - FAILOVER
                                      - FREEZE
                                      - MIGRATE
                                      - CONDITIONAL
                                  doc: What becomes of its guests; never CONDITIONAL.
                            - type: record
                              name: PoolChanged
                              doc: The pool of a node's volumes means something else for guests than before, or means the
                                same for another reason.
                              fields:
                                - name: node
                                  type: string
                                  doc: Name of the node.
                                - name: incarnation
                                  type: Incarnation
                                  doc: The life of the node that reported it.
                                - name: from
                                  type:
                                    - 'null'
                                    - type: enum
                                      name: PoolStanding
                                      doc: 'What a pool''s health means for the guests of its node. FIT: nothing is wrong
                                        with it. WARNS: someone should look at it; guests may run on it and come to it. UNREADABLE:
                                        nothing is known of it; guests stay where they are, and none comes. FULL: it has no
                                        room; guests leave it where policy says so, and none comes. FAULTED: it has lost data
                                        or does not answer; guests leave it where policy says so, and none comes.'
                                      symbols:
                                        - FIT
                                        - WARNS
                                        - UNREADABLE
                                        - FULL
                                        - FAULTED
                                  doc: 'What the pool meant until now. Null: nothing was known of it.'
                                  default: null
                                - name: verdict
                                  type:
                                    - 'null'
                                    - type: record
                                      name: PoolVerdict
                                      doc: What was decided about a node's pool.
                                      fields:
                                        - name: standing
                                          type: PoolStanding
                                          doc: What it means for guests.
                                        - name: health
                                          type: PoolHealth
                                          doc: What the node found then. It may have found more of the same since.
                                  doc: 'What it means from now on, and why. Null: the node has no pool any more.'
                                  default: null
                            - type: record
                              name: BeatRefused
                              doc: A beat cannot be accepted and changes nothing. Filed once per incarnation.
                              fields:
                                - name: node
                                  type: string
                                  doc: Name in which the beat was sent.
                                - name: incarnation
                                  type: Incarnation
                                  doc: The life the beat names.
                                - name: offset
                                  type: long
                                  doc: Offset of the beat on node.heartbeats.
                                - name: reason
                                  type: string
                                  doc: Why it cannot be accepted.
                            - type: record
                              name: ImpersonationRejected
                              doc: Somebody wrote in a node's name who does not have its key. The record is on dead.letters
                                and changed nothing else.
                              fields:
                                - name: node
                                  type: string
                                  doc: In whose name it was written.
                                - name: topic
                                  type: string
                                  doc: Topic where it stands.
                                - name: offset
                                  type: long
                                  doc: Offset where it stands.
                                - name: reason
                                  type: string
                                  doc: What is wrong with its signature.
                            - type: record
                              name: StartGuest
                              doc: Recovery on that node is to start the guest, under that epoch and in that incarnation,
                                and in no other.
                              fields:
                                - name: guest
                                  type: string
                                  doc: Name of the guest; equal to the record's key.
                                - name: epoch
                                  type: long
                                  doc: Number of this attempt, greater than any before in the cluster. The node files it and
                                    never starts the guest under it, or a lower one, again.
                                - name: node
                                  type: string
                                  doc: Name of the node that is to start it.
                                - name: incarnation
                                  type: Incarnation
                                  doc: The life of that node for which the order holds; any other refuses it.
                                - name: newVolume
                                  type: boolean
                                  doc: 'True only for a guest that has never started: an empty volume is made. False: its
                                    live volume must be there.'
                                - name: spec
                                  type:
                                    type: record
                                    name: GuestSpec
                                    doc: 'A guest as its owner describes it: one process tree with one replicated volume,
                                      running on at most one node. Command, environment values and probe may contain placeholders
                                      such as ${volume}.'
                                    fields:
                                      - name: name
                                        type: string
                                        doc: 'Name of the guest, unique in the cluster: 1 to 40 characters a-z, 0-9 or ''-''.'
                                      - name: command
                                        type:
                                          type: array
                                          items: string
                                        doc: 'Program and arguments, not a shell line: 1 to 256 of them, together at most
                                          16,384 characters. Placeholders are expanded. A virtual machine has none.'
                                      - name: environment
                                        type:
                                          type: map
                                          values: string
                                        doc: 'Variables set for the process on top of a small default environment: at most
                                          128, together at most 16,384 characters. Stored in clear. Names beginning with HOLDFAST_
                                          are refused.'
                                      - name: volume
                                        type:
                                          type: enum
                                          name: VolumeKind
                                          doc: 'How a guest''s volume is stored, snapshotted and sent. ANY: however a node
                                            keeps its volumes. DIRECTORY: a plain directory; a snapshot copies changed files
                                            while the guest is paused, an increment is the changed blocks. ZFS: a dataset
                                            of a ZFS pool.'
                                          symbols:
                                            - ANY
                                            - DIRECTORY
                                            - ZFS
                                        doc: How its data is stored, snapshotted and sent.
                                      - name: address
                                        type:
                                          - 'null'
                                          - string
                                        doc: 'IPv4 address of its own, bound on whichever node it runs. For a machine on a
                                          bridge it only tells the probe where to ask. Null: the cluster assigns one, or it
                                          is that of its node.'
                                        default: null
                                      - name: port
                                        type: int
                                        doc: Port of its service at that address, 1 to 65535.
                                      - name: probe
                                        type:
                                          - type: record
                                            name: ProbeSpecTcp
                                            doc: The guest answers when a TCP connection to its address and port opens.
                                            fields:
                                              - name: timing
                                                type:
                                                  type: record
                                                  name: ProbeTiming
                                                  doc: When a guest is probed, and when its silence counts.
                                                  fields:
                                                    - name: intervalMs
                                                      type: long
                                                      doc: From the start of one probe to the start of the next, in milliseconds,
                                                        100 to 600000.
                                                    - name: timeoutMs
                                                      type: long
                                                      doc: A probe without an answer for this long has failed, in milliseconds,
                                                        50 to 60000.
                                                    - name: failuresBeforeDown
                                                      type: int
                                                      doc: Silent probes in a row after which a program that has answered
                                                        is restarted, 1 to 100. Silence does not count while Holdfast freezes,
                                                        snapshots or restores the guest.
                                                    - name: startWithinMs
                                                      type: long
                                                      doc: Time for its first answer after a start, a machine's reboot or
                                                        a changed probe, in milliseconds, 1000 to 3600000. Each failed start
                                                        doubles it, up to an hour, so that a database can finish a long recovery.
                                                doc: When to probe, and when silence counts.
                                          - type: record
                                            name: ProbeSpecHttp
                                            doc: The guest answers when a GET of the path, at its address and port, returns
                                              a status within the range. Redirects are not followed.
                                            fields:
                                              - name: path
                                                type: string
                                                doc: 'Path of the request: begins with ''/'', at most 2,048 characters; placeholders
                                                  are expanded.'
                                              - name: leastStatus
                                                type: int
                                                doc: Lowest HTTP status that counts as an answer, 100 to 599.
                                              - name: mostStatus
                                                type: int
                                                doc: Highest HTTP status that counts as an answer, leastStatus to 599.
                                              - name: timing
                                                type: ProbeTiming
                                                doc: When to probe, and when silence counts.
                                          - type: record
                                            name: ProbeSpecSql
                                            doc: The guest answers when a query over JDBC returns.
                                            fields:
                                              - name: url
                                                type: string
                                                doc: JDBC URL, begins with "jdbc:", at most 2,048 characters; placeholders
                                                  are expanded.
                                              - name: user
                                                type:
                                                  - 'null'
                                                  - string
                                                doc: 'Database user. Null: the database wants none.'
                                                default: null
                                              - name: password
                                                type:
                                                  - 'null'
                                                  - string
                                                doc: 'Password of that user, stored in clear unless it is secret-file:PATH.
                                                  Use one that can do nothing but run the query. Null: the database wants
                                                  none.'
                                                default: null
                                              - name: query
                                                type: string
                                                doc: One statement that returns quickly, for example SELECT 1; at most 2,048
                                                  characters.
                                              - name: timing
                                                type: ProbeTiming
                                                doc: When to probe, and when silence counts.
                                          - type: record
                                            name: ProbeSpecCommand
                                            doc: The guest answers when a program on its node ends with status 0 within the
                                              timeout; it runs as the guest's user.
                                            fields:
                                              - name: command
                                                type:
                                                  type: array
                                                  items: string
                                                doc: Program and arguments, as a guest's; placeholders are expanded.
                                              - name: timing
                                                type: ProbeTiming
                                                doc: When to probe, and when silence counts.
                                          - type: record
                                            name: ProbeSpecAgent
                                            doc: The guest, a virtual machine, answers when the QEMU guest agent in it does.
                                            fields:
                                              - name: timing
                                                type: ProbeTiming
                                                doc: When to probe, and when silence counts.
                                          - type: record
                                            name: ProbeSpecRdp
                                            doc: The guest answers when Remote Desktop replies to a connection request.
                                            fields:
                                              - name: timing
                                                type: ProbeTiming
                                                doc: When to probe, and when silence counts.
                                        doc: How to find out that its service answers.
                                      - name: restart
                                        type:
                                          type: record
                                          name: RestartPolicy
                                          doc: 'What may follow a crash without a person: restarts in place, then relocations,
                                            then the error state.'
                                          fields:
                                            - name: maxRestarts
                                              type: int
                                              doc: Restarts in place within the window and since the last relocation, 0 to
                                                100.
                                            - name: windowMs
                                              type: long
                                              doc: Restarts longer ago are forgotten, in milliseconds, 1000 to 86400000.
                                            - name: backOffMs
                                              type: long
                                              doc: Wait before the first restart in place, in milliseconds, 0 to 600000; doubled
                                                for each one that follows.
                                            - name: maxBackOffMs
                                              type: long
                                              doc: The wait never grows beyond this, in milliseconds, backOffMs to 3600000.
                                            - name: maxRelocations
                                              type: int
                                              doc: Relocations within the relocation window, 0 to 100.
                                            - name: relocationWindowMs
                                              type: long
                                              doc: Relocations longer ago are forgotten, in milliseconds, windowMs to 2592000000.
                                            - name: onShutdown
                                              type:
                                                type: enum
                                                name: RestartPolicyOnShutdown
                                                doc: 'What follows an orderly shutdown from inside. START: the guest starts
                                                  again. STAY: it counts as stopped.'
                                                symbols:
                                                  - START
                                                  - STAY
                                              doc: What follows an orderly shutdown from inside.
                                              default: START
                                            - name: retryErrorMs
                                              type: long
                                              doc: 'Wait before an error that came from crashes is tried again, in milliseconds,
                                                at most 900000; doubled for each retry that follows. 0: never.'
                                              default: 60000
                                        doc: What follows a crash.
                                      - name: replication
                                        type:
                                          type: record
                                          name: ReplicationPolicy
                                          doc: How often a guest's volume is copied to the other nodes.
                                          fields:
                                            - name: intervalMs
                                              type: long
                                              doc: 'From one snapshot to the next, in milliseconds, 1000 to 86400000: roughly
                                                the data that a lost node costs. A slow transfer does not stretch it. After
                                                a stall, the node takes one snapshot at once and counts the skipped ones as
                                                missed. Each guest''s schedule is shifted by up to a tenth of it, five seconds
                                                at most, so that guests are not paused together.'
                                            - name: maxPauseMs
                                              type: long
                                              doc: A snapshot for which the guest would have to be paused longer is dropped,
                                                in milliseconds, 10 to 2000. That counts as a failure, and doctor reports
                                                three in a row. After a pause or a hook, the next snapshot waits for a quarter
                                                of that time, ten seconds at most.
                                            - name: keep
                                              type: int
                                              doc: Snapshots kept at the node that runs the guest, 1 to 100.
                                            - name: keepTargets
                                              type: int
                                              doc: Complete snapshots kept at each target, 1 to 100.
                                            - name: keepDivergentMs
                                              type:
                                                - 'null'
                                                - long
                                              doc: 'A divergent branch is deleted after so much log time, in milliseconds,
                                                3600000 or more, but only while its guest runs. That time does not pass while
                                                the cluster is down, and it starts again after a restart of all nodes. Null:
                                                never.'
                                              default: null
                                            - name: hook
                                              type:
                                                - 'null'
                                                - type: record
                                                  name: FreezeHook
                                                  doc: Commands around each snapshot that bring the guest's data into a state
                                                    from which its application goes on without recovery. They run on the guest's
                                                    node, beside the guest.
                                                  fields:
                                                    - name: freeze
                                                      type:
                                                        type: array
                                                        items: string
                                                      doc: Program and arguments, run to its end before the guest is paused.
                                                        Failed probes do not count from here to the end of thaw, for 5 minutes
                                                        at most. After an agent's freeze or thaw has failed, they do not count
                                                        for up to a minute.
                                                    - name: thaw
                                                      type:
                                                        type: array
                                                        items: string
                                                      doc: Program and arguments, run once the guest runs again, also if freezing
                                                        failed; empty for none. If it fails, it is not repeated before the
                                                        next snapshot.
                                                    - name: timeoutMs
                                                      type: long
                                                      doc: A command that takes longer is killed and has failed, in milliseconds,
                                                        100 to 60000.
                                                    - name: onFailure
                                                      type:
                                                        type: enum
                                                        name: FreezeHookOnFailure
                                                        doc: 'What becomes of a snapshot whose freeze command failed or took
                                                          too long. TAKE: it is taken all the same, as after a crash. DROP:
                                                          there is none this time.'
                                                        symbols:
                                                          - TAKE
                                                          - DROP
                                                      doc: What becomes of the snapshot if freezing failed.
                                              doc: 'Makes snapshots application-consistent. Null: they are as after a crash.'
                                              default: null
                                            - name: targets
                                              type:
                                                type: array
                                                items: string
                                              doc: 'Names of the nodes that hold the volume, at least two: the guest runs
                                                on one of them and the others get replicas. Empty means all nodes.'
                                              default: []
                                            - name: hookTimeoutMs
                                              type:
                                                - 'null'
                                                - long
                                              doc: 'Without a hook: how long a machine''s agent may take to freeze it, in
                                                milliseconds, 100 to 60000. Null: 10000.'
                                              default: null
                                            - name: mode
                                              type:
                                                type: enum
                                                name: ReplicationPolicyMode
                                                doc: 'How a volume is replicated. SNAPSHOTS: at each interval. SYNCHRONOUS:
                                                  besides, a second node has each write before the machine sees it done.'
                                                symbols:
                                                  - SNAPSHOTS
                                                  - SYNCHRONOUS
                                              doc: Synchronous is for machines only. It makes zero the default of maxDataLoss.
                                              default: SNAPSHOTS
                                        doc: How often its volume is copied to the other nodes.
                                      - name: maxDataLossMs
                                        type:
                                          - 'null'
                                          - long
                                        doc: 'A recovery that would lose more than this, in milliseconds, waits for a person.
                                          Null: recover whatever is lost, and state the loss.'
                                        default: null
                                      - name: requestedState
                                        type:
                                          type: enum
                                          name: RequestedState
                                          doc: 'What a guest''s owner wants; what is true is decided by the log. STARTED:
                                            it is to run on exactly one node. STOPPED: it is to run nowhere, and its replicas
                                            stay; an error stays one until it is cleared. DISABLED: as stopped, and an error
                                            is cleared. IGNORED: nothing is decided about it; it is neither started, stopped,
                                            moved nor recovered.'
                                          symbols:
                                            - STARTED
                                            - STOPPED
                                            - DISABLED
                                            - IGNORED
                                        doc: What its owner wants.
                                      - name: nodes
                                        type:
                                          type: record
                                          name: NodeRules
                                          doc: Where a guest may run.
                                          fields:
                                            - name: allowed
                                              type:
                                                type: array
                                                items: string
                                              doc: Names of the nodes it may run on; empty means all.
                                            - name: preferred
                                              type:
                                                type: array
                                                items: string
                                              doc: Names of the nodes tried first, in this order; empty means no preference.
                                                Each must be allowed.
                                            - name: failback
                                              type: boolean
                                              doc: 'True: a running guest returns to the first preferred node that can take
                                                it, once it has run for a minute and that node has a replica of this run.
                                                That is a short outage each time. It does not return to a node where it failed.
                                                False: it stays where it is after a failover.'
                                              default: false
                                            - name: leaveUnfitPool
                                              type: boolean
                                              doc: 'True if a running guest is to move off a node whose pool is full or faulted,
                                                if another node can take it; a short outage each time. Default: true.'
                                              default: true
                                        doc: Where it may run.
                                      - name: stopGraceMs
                                        type: long
                                        doc: In an orderly stop, the time from SIGTERM to SIGKILL, in milliseconds, 0 to 600000.
                                          A machine's power button is pressed every five seconds instead, and a machine that
                                          names none gets 120000.
                                      - name: drill
                                        type:
                                          type: enum
                                          name: DrillPolicy
                                          doc: 'What may be rehearsed with a guest, by its owner''s word. FORBIDDEN: nothing.
                                            SWITCHOVER: an orderly move to another node and back, without loss. PULL: also
                                            the loss of the node it runs on, with the outage and the data loss of a real one.'
                                          symbols:
                                            - FORBIDDEN
                                            - SWITCHOVER
                                            - PULL
                                        doc: 'What may be rehearsed with it. Default: an orderly move to another node and
                                          back.'
                                        default: SWITCHOVER
                                      - name: network
                                        type:
                                          - 'null'
                                          - type: record
                                            name: GuestNetwork
                                            doc: Where the machine that runs a guest has the guest's address while it runs.
                                            fields:
                                              - name: interfaceName
                                                type: string
                                                doc: Network interface to which the node adds the address while the guest
                                                  runs, 1 to 15 characters. Every node that may run it needs one of that name.
                                              - name: prefix
                                                type: int
                                                doc: With an interface it needs the length of its network, 1 to 32, as in
                                                  10.77.0.50/24.
                                        doc: 'Where the machine that runs it adds its address while it runs. Null: nowhere;
                                          the address is there, or of the loopback.'
                                        default: null
                                      - name: runAs
                                        type:
                                          - 'null'
                                          - type: record
                                            name: RunAs
                                            doc: The account that a guest's processes run as, by name or number.
                                            fields:
                                              - name: user
                                                type: string
                                                doc: Account that its processes run as, by name or number, 1 to 32 characters.
                                                  The node must run as root and know it. Without one, a program runs as the
                                                  node does, and a node that is root runs QEMU as user and group 60999, which
                                                  need no account.
                                              - name: group
                                                type:
                                                  - 'null'
                                                  - string
                                                doc: 'Group. Null: the user''s own, and all that the user is a member of.'
                                                default: null
                                        doc: 'The account that its processes run as. Null: that of the node, usually root.'
                                        default: null
                                      - name: limits
                                        type:
                                          - 'null'
                                          - type: record
                                            name: ResourceLimits
                                            doc: What all processes of a guest together may take of the machine that runs
                                              it.
                                            fields:
                                              - name: memoryBytes
                                                type:
                                                  - 'null'
                                                  - long
                                                doc: 'Memory in bytes for all its processes together, 16 MiB to 64 TiB. It
                                                  needs cgroup v2, which the package''s unit has; elsewhere the guest runs
                                                  without limits, and its log says so. Null: no limit.'
                                                default: null
                                              - name: milliCpus
                                                type:
                                                  - 'null'
                                                  - int
                                                doc: 'Processors for all its processes together, 0.01 to 4096; the log holds
                                                  thousandths. It needs cgroup v2 too. Null: no limit.'
                                                default: null
                                        doc: 'What its processes may take of the machine. Null: whatever there is.'
                                        default: null
                                      - name: machine
                                        type:
                                          - 'null'
                                          - type: record
                                            name: MachineSpec
                                            doc: 'A virtual machine: what its owner sees of it, whichever node runs it.'
                                            fields:
                                              - name: memoryBytes
                                                type: long
                                                doc: Memory in bytes, 64 MiB to 16 TiB. QEMU takes about 130 MiB more.
                                              - name: cpus
                                                type: int
                                                doc: Processors, 1 to 288.
                                              - name: cpu
                                                type: string
                                                doc: Model of the processor that all its nodes have, such as Westmere; host
                                                  is that of the node. An emulated machine that names none gets max.
                                              - name: type
                                                type:
                                                  - 'null'
                                                  - string
                                                doc: 'Versioned type of the machine, for example pc-q35-7.2. A new guest that
                                                  names none is given the newest that all its nodes know. Null: the newest
                                                  that the node which starts it knows.'
                                                default: null
                                              - name: firmware
                                                type:
                                                  type: enum
                                                  name: MachineSpecFirmware
                                                  doc: 'What boots a virtual machine. BIOS: SeaBIOS. UEFI: OVMF, whose variables
                                                    are kept in the data folder.'
                                                  symbols:
                                                    - BIOS
                                                    - UEFI
                                                doc: What boots it. UEFI needs the package ovmf.
                                              - name: disks
                                                type:
                                                  type: array
                                                  items:
                                                    type: record
                                                    name: MachineDisk
                                                    doc: A disk of a virtual machine, or a disc in its drive.
                                                    fields:
                                                      - name: file
                                                        type: string
                                                        doc: 'Raw image, by its path in the guest''s data folder. A machine
                                                          has 1 to 32, in boot order. A cdrom may be `none`, or have an absolute
                                                          path: on a node that lacks it the drive is empty, and the start
                                                          fails only if nothing else boots.'
                                                      - name: bus
                                                        type:
                                                          type: enum
                                                          name: MachineDiskBus
                                                          doc: 'How a virtual machine sees a disk. VIRTIO: fastest. SCSI:
                                                            over virtio-scsi. SATA: what Windows knows without further drivers.'
                                                          symbols:
                                                            - VIRTIO
                                                            - SCSI
                                                            - SATA
                                                        doc: How the machine sees it. A cdrom that names none gets sata.
                                                      - name: kind
                                                        type:
                                                          type: enum
                                                          name: MachineDiskKind
                                                          doc: 'Whether a disk of a virtual machine is written to. DISK: it
                                                            is. CDROM: an ISO image, read only.'
                                                          symbols:
                                                            - DISK
                                                            - CDROM
                                                        doc: Whether it is written to.
                                                      - name: sizeBytes
                                                        type:
                                                          - 'null'
                                                          - long
                                                        doc: 'Size in bytes, 1 MiB to 64 TiB. A sparse disk is made if the
                                                          file is missing. A larger size grows the disk while the machine
                                                          runs, or else at its next start; on directories, the next snapshot
                                                          then reads the whole disk. A smaller one is refused. Null: the file
                                                          has to be there.'
                                                        default: null
                                                      - name: serial
                                                        type:
                                                          - 'null'
                                                          - string
                                                        doc: 'Serial number, 1 to 20 ASCII characters. Null: QEMU''s own,
                                                          or none on virtio.'
                                                        default: null
                                                      - name: wwn
                                                        type:
                                                          - 'null'
                                                          - string
                                                        doc: 'World wide name on scsi or sata, such as 0x5000c500a1b2c3d4.
                                                          Null: none.'
                                                        default: null
                                                doc: 1 to 32 disks, in the order in which they are tried at boot.
                                              - name: network
                                                type:
                                                  type: array
                                                  items:
                                                    type: record
                                                    name: MachineNetwork
                                                    doc: 'A network card of a virtual machine: on a bridge, or behind forwarded
                                                      ports.'
                                                    fields:
                                                      - name: bridge
                                                        type:
                                                          - 'null'
                                                          - string
                                                        doc: 'Bridge of that name on every node that may run it. The machine
                                                          configures its own address. It has at most 8 cards. Null: ports
                                                          are forwarded.'
                                                        default: null
                                                      - name: forward
                                                        type:
                                                          type: map
                                                          values: int
                                                        doc: 'Ports at the guest''s address that lead to ports inside, as
                                                          {8080: 80}, at most 64. This needs no bridge or rights. The machine
                                                          has 10.0.2.15/24 and reaches nothing outside. Empty: it is on a
                                                          bridge.'
                                                      - name: mac
                                                        type:
                                                          - 'null'
                                                          - string
                                                        doc: 'Hardware address, the same on every node. Null: one that follows
                                                          from the guest''s name.'
                                                        default: null
                                                      - name: model
                                                        type:
                                                          type: enum
                                                          name: MachineNetworkModel
                                                          doc: 'How a virtual machine sees a network card. VIRTIO: fastest.
                                                            E1000E: what Windows knows without further drivers. E1000: the
                                                            same, of older systems.'
                                                          symbols:
                                                            - VIRTIO
                                                            - E1000E
                                                            - E1000
                                                        doc: How the machine sees it.
                                                      - name: vlan
                                                        type:
                                                          - 'null'
                                                          - int
                                                        doc: 'VLAN on its bridge, 1 to 4094. The machine sees untagged frames
                                                          of that VLAN alone. The bridge must filter VLANs. Null: the bridge''s
                                                          default.'
                                                        default: null
                                                doc: At most 8 network cards.
                                              - name: agent
                                                type: boolean
                                                doc: Whether qemu-guest-agent runs in it.
                                              - name: clock
                                                type:
                                                  type: enum
                                                  name: MachineSpecHardwareClock
                                                  doc: 'What a virtual machine''s hardware clock shows. UTC: universal time.
                                                    LOCALTIME: the node''s local time, as Windows wants it.'
                                                  symbols:
                                                    - UTC
                                                    - LOCALTIME
                                                doc: What its hardware clock shows.
                                              - name: accelerator
                                                type:
                                                  type: enum
                                                  name: MachineSpecAccelerator
                                                  doc: 'Who executes a virtual machine''s instructions. KVM: the processor.
                                                    EMULATED: QEMU, some ten times slower.'
                                                  symbols:
                                                    - KVM
                                                    - EMULATED
                                                doc: Who executes its instructions.
                                              - name: freeze
                                                type: boolean
                                                doc: Whether its agent, if it has one, freezes its file systems for a snapshot.
                                                  If that exceeds replication.hookTimeout, the snapshot is taken without it.
                                                  A failed thaw is repeated as soon as the agent answers. Without the freeze,
                                                  the agent still serves probes and moves.
                                                default: true
                                              - name: os
                                                type:
                                                  type: enum
                                                  name: MachineSpecOs
                                                  doc: 'The system in a virtual machine. OTHER: any system. LINUX: the same
                                                    hardware as other. WINDOWS: Hyper-V enlightenments, and a clock that catches
                                                    up.'
                                                  symbols:
                                                    - OTHER
                                                    - LINUX
                                                    - WINDOWS
                                                doc: The system in it. For Windows, clock is localtime and freeze is false
                                                  unless the file says otherwise.
                                                default: OTHER
                                              - name: tpm
                                                type: boolean
                                                doc: Whether it has a TPM 2.0. That needs the package swtpm. Its state is
                                                  in the folder tpm of the volume.
                                                default: false
                                              - name: secureBoot
                                                type: boolean
                                                doc: Whether its firmware boots only what Microsoft's keys or the distribution's
                                                  have signed. That needs uefi and a q35 type.
                                                default: false
                                              - name: uuid
                                                type:
                                                  - 'null'
                                                  - string
                                                doc: 'Its SMBIOS uuid, such as 3f2a9c1e-7b4d-4e0a-9c55-0d1e2f3a4b5c. With
                                                  one it also has a generation id. A new guest that names none is given one.
                                                  Null: it has neither.'
                                                default: null
                                              - name: serial
                                                type:
                                                  - 'null'
                                                  - string
                                                doc: 'Its SMBIOS serial number, 1 to 64 ASCII characters. Null: none.'
                                                default: null
                                        doc: 'The virtual machine that it is. Null: it is a command.'
                                        default: null
                                      - name: backup
                                        type:
                                          - 'null'
                                          - type: record
                                            name: BackupPolicy
                                            doc: Where and how often a guest is backed up.
                                            fields:
                                              - name: to
                                                type: string
                                                doc: Name of the target. Its address and password are in a file on each node.
                                              - name: everyMs
                                                type: long
                                                doc: Log time from one backup to the next, in milliseconds, 10000 to 31622400000.
                                              - name: keep
                                                type:
                                                  type: record
                                                  name: BackupKeep
                                                  doc: For how long thinning at the target keeps one backup of each day, week
                                                    and month.
                                                  fields:
                                                    - name: dailyMs
                                                      type: long
                                                      doc: How far back each day keeps a backup, in milliseconds.
                                                    - name: weeklyMs
                                                      type: long
                                                      doc: How far back each week keeps a backup, in milliseconds.
                                                    - name: monthlyMs
                                                      type: long
                                                      doc: How far back each month keeps a backup, in milliseconds.
                                                doc: What thinning at the target keeps.
                                              - name: proveMs
                                                type:
                                                  - 'null'
                                                  - long
                                                doc: 'Log time from one test restore to the next, in milliseconds. Null: never.'
                                                default: null
                                              - name: at
                                                type:
                                                  - 'null'
                                                  - string
                                                doc: 'Time of day of a backup, as 02:30. The interval must then be whole days,
                                                  or whole minutes that divide a day. Null: any time.'
                                                default: null
                                              - name: zone
                                                type:
                                                  - 'null'
                                                  - string
                                                doc: 'Time zone of that time, as Europe/Berlin. Null: UTC, but a file with
                                                  a time of day gets the zone of the machine that reads it.'
                                                default: null
                                        doc: 'Where and how often it is backed up. Null: never.'
                                        default: null
                                      - name: storedAs
                                        type:
                                          - 'null'
                                          - string
                                        doc: 'Name under which its volumes and backups are kept, and from which its MAC addresses
                                          follow; the cluster sets it. Null: the guest''s name, or, in a change, as it is.'
                                        default: null
                                  doc: The guest's specification, as it was when this was decided.
                                - name: replacement
                                  type:
                                    - 'null'
                                    - type: record
                                      name: VolumeReplacement
                                      doc: The order to put a staged backup in the place of a guest's live volume, which becomes
                                        a branch.
                                      fields:
                                        - name: backup
                                          type: string
                                          doc: Id of the backup.
                                        - name: label
                                          type: string
                                          doc: Names the staged data. The node takes no data that has another label, or none.
                                        - name: epoch
                                          type: long
                                          doc: The cluster's greatest epoch when this was ordered. The order is void for a
                                            volume that was promoted later.
                                        - name: snapshot
                                          type:
                                            - 'null'
                                            - string
                                          doc: 'For a rollback: id of the snapshot, whose name is then in backup. Null: a
                                            backup is restored.'
                                          default: null
                                  doc: 'The backup that is to replace its volume first. Null: none.'
                                  default: null
                                - name: generationId
                                  type:
                                    - 'null'
                                    - string
                                  doc: 'The generation id that a machine with a uuid is started with. Null: it has none.'
                                  default: null
                                - name: incoming
                                  type:
                                    - 'null'
                                    - type: record
                                      name: Runner
                                      doc: 'A possible runner of a guest: that incarnation of that node may be running it
                                        under that epoch, for all the log can prove.'
                                      fields:
                                        - name: node
                                          type: string
                                          doc: Name of the node.
                                        - name: incarnation
                                          type: Incarnation
                                          doc: The life of the node.
                                        - name: epoch
                                          type: long
                                          doc: The epoch under which it may be running the guest.
                                  doc: 'The run whose memory it waits for. It runs only once that has ended. Null: it boots.'
                                  default: null
                            - type: record
                              name: StopGuest
                              doc: Recovery on that node is to stop the guest and to report when it is verified dead.
                              fields:
                                - name: guest
                                  type: string
                                  doc: Name of the guest; equal to the record's key.
                                - name: epoch
                                  type: long
                                  doc: The epoch under which it runs there.
                                - name: node
                                  type: string
                                  doc: Name of the node that is to stop it.
                                - name: incarnation
                                  type: Incarnation
                                  doc: The life of that node for which the order holds.
                                - name: failing
                                  type: boolean
                                  doc: 'True if it is stopped because it does not answer: that counts as a failure of the
                                    guest. False if it is stopped because someone wants it so.'
                                - name: reason
                                  type: string
                                  doc: Why, in words, for people.
                            - type: record
                              name: PromoteReplica
                              doc: Replication on that node is to make its replica the guest's live volume.
                              fields:
                                - name: guest
                                  type: string
                                  doc: Name of the guest; equal to the record's key.
                                - name: epoch
                                  type: long
                                  doc: Number of this attempt, greater than any before in the cluster. The node files it and
                                    accepts nothing for this guest's volume that is not higher.
                                - name: node
                                  type: string
                                  doc: Name of the node that is to promote.
                                - name: incarnation
                                  type: Incarnation
                                  doc: The life of that node for which the order holds.
                                - name: minimum
                                  type:
                                    type: record
                                    name: Snapshot
                                    doc: One state of a guest's volume, the same on every node that holds it.
                                    fields:
                                      - name: id
                                        type: string
                                        doc: 'Derived from the content, the epoch and the sequence: equal ids mean equal content.'
                                      - name: epoch
                                        type: long
                                        doc: The epoch under which the guest ran when it was taken.
                                      - name: sequence
                                        type: long
                                        doc: 'Number of the snapshot within the epoch: 1, 2, 3 … A higher epoch is newer whatever
                                          the sequence.'
                                      - name: takenAtNs
                                        type: long
                                        doc: Reading of the owner's witness clock when it was taken, in nanoseconds since
                                          the owner's boot.
                                      - name: owner
                                        type: string
                                        doc: Name of the node that took it.
                                      - name: ownerIncarnation
                                        type: Incarnation
                                        doc: 'The life of the owner that took it: clocks of two boots cannot be compared.'
                                  doc: The replica promoted must hold at least this snapshot.
                                - name: dataLossNs
                                  type:
                                    - 'null'
                                    - long
                                  doc: 'What is lost by it, in nanoseconds: the owner''s last beat minus the snapshot, on
                                    the owner''s clock. 0 for nothing. Null: unknown.'
                                  default: null
                                - name: storedAs
                                  type:
                                    - 'null'
                                    - string
                                  doc: 'Name under which the node keeps the guest''s volume. Null: the guest''s name.'
                                  default: null
                                - name: mirror
                                  type:
                                    - 'null'
                                    - type: record
                                      name: Mirror
                                      doc: The second copy of the writes of one run of a machine.
                                      fields:
                                        - name: epoch
                                          type: long
                                          doc: That of the run.
                                        - name: generation
                                          type: long
                                          doc: Grows with each connection and each loss.
                                        - name: stage
                                          type:
                                            type: enum
                                            name: MirrorStage
                                            doc: 'Where a mirror stands. SYNCING: it takes writes, and lacks the snapshot
                                              that they build on. IN_SYNC: it has every acknowledged write. LOST: there should
                                              be one. OFF: none is wanted.'
                                            symbols:
                                              - SYNCING
                                              - IN_SYNC
                                              - LOST
                                              - OFF
                                          doc: Where it stands.
                                        - name: node
                                          type:
                                            - 'null'
                                            - string
                                          doc: 'Name of the node that holds or held it. Null: none.'
                                          default: null
                                        - name: base
                                          type:
                                            - 'null'
                                            - Snapshot
                                          doc: 'The oldest snapshot that its writes complete. Null: it is not in sync.'
                                          default: null
                                        - name: reason
                                          type:
                                            - 'null'
                                            - string
                                          doc: 'Why it is lost. Null: it is not.'
                                          default: null
                                        - name: decision
                                          type: long
                                          doc: Number of the decision that recorded this; 0 in a report.
                                  doc: 'The record that proves that the mirror on this node completes the snapshot. Null:
                                    the snapshot alone is promoted.'
                                  default: null
                            - type: record
                              name: ReplicateFinal
                              doc: Replication on that node is to snapshot the stopped volume and send it to the target, so
                                that a move loses nothing.
                              fields:
                                - name: guest
                                  type: string
                                  doc: Name of the guest; equal to the record's key.
                                - name: epoch
                                  type: long
                                  doc: Number of this attempt, greater than any before in the cluster.
                                - name: node
                                  type: string
                                  doc: Name of the node whose live volume is the newest.
                                - name: incarnation
                                  type: Incarnation
                                  doc: The life of that node for which the order holds.
                                - name: target
                                  type: string
                                  doc: Name of the node that is to receive it.
                                - name: targetIncarnation
                                  type: Incarnation
                                  doc: The life of the target for which the order holds.
                                - name: storedAs
                                  type:
                                    - 'null'
                                    - string
                                  doc: 'Name under which the node keeps the guest''s volume. Null: the guest''s name.'
                                  default: null
                            - type: record
                              name: SetAside
                              doc: Replication on that node is to move its superseded live volume out of the way, keeping
                                what diverged.
                              fields:
                                - name: guest
                                  type: string
                                  doc: Name of the guest; equal to the record's key.
                                - name: epoch
                                  type: long
                                  doc: The epoch that superseded the volume.
                                - name: node
                                  type: string
                                  doc: Name of the node that holds it.
                                - name: incarnation
                                  type: Incarnation
                                  doc: The life of that node for which the order holds.
                                - name: promoted
                                  type:
                                    - 'null'
                                    - string
                                  doc: 'Id of the snapshot that was promoted elsewhere last: what the volume holds beyond
                                    it has diverged. Null: none ever was.'
                                  default: null
                                - name: storedAs
                                  type:
                                    - 'null'
                                    - string
                                  doc: 'Name under which the node keeps the guest''s volume. Null: the guest''s name.'
                                  default: null
                                - name: surplus
                                  type: long
                                  doc: Epoch of the live migration that left the volume, which is then deleted; 0 for none.
                                  default: 0
                            - type: record
                              name: ReplicateNow
                              doc: Replication on that node is to take a snapshot of the running guest now and to send it
                                to every target.
                              fields:
                                - name: guest
                                  type: string
                                  doc: Name of the guest; equal to the record's key.
                                - name: epoch
                                  type: long
                                  doc: The epoch under which the guest runs there.
                                - name: node
                                  type: string
                                  doc: Name of the node that runs the guest.
                                - name: incarnation
                                  type: Incarnation
                                  doc: The life of that node for which the order holds.
                                - name: command
                                  type: string
                                  doc: Id of the command that asks for it; the report of the snapshot names it.
                            - type: record
                              name: HoldReplication
                              doc: Replication on that node is to take no snapshots of this run by the plan and to try no
                                transfer again, or to do so again.
                              fields:
                                - name: guest
                                  type: string
                                  doc: Name of the guest; equal to the record's key.
                                - name: epoch
                                  type: long
                                  doc: The epoch under which the guest runs there.
                                - name: node
                                  type: string
                                  doc: Name of the node that runs the guest.
                                - name: incarnation
                                  type: Incarnation
                                  doc: The life of that node for which the order holds.
                                - name: hold
                                  type: boolean
                                  doc: True to hold, false to go on.
                            - type: record
                              name: DropAside
                              doc: Replication on that node is to delete a divergent branch for good.
                              fields:
                                - name: guest
                                  type: string
                                  doc: Name of the guest; equal to the record's key.
                                - name: epoch
                                  type: long
                                  doc: The epoch that superseded it.
                                - name: node
                                  type: string
                                  doc: Name of the node that keeps it.
                                - name: incarnation
                                  type: Incarnation
                                  doc: The life of that node for which the order holds.
                                - name: aside
                                  type: string
                                  doc: Its name there.
                                - name: why
                                  type: string
                                  doc: Who wants it gone, in words, for people.
                                - name: storedAs
                                  type:
                                    - 'null'
                                    - string
                                  doc: 'Name under which the node keeps the guest''s volume. Null: the guest''s name.'
                                  default: null
                            - type: record
                              name: GuestDeclared
                              doc: A guest was declared, or its specification changed.
                              fields:
                                - name: guest
                                  type: string
                                  doc: Name of the guest.
                                - name: spec
                                  type: GuestSpec
                                  doc: The specification now in force.
                            - type: record
                              name: GuestRemoving
                              doc: A guest is to be forgotten as soon as nothing can be running it.
                              fields:
                                - name: guest
                                  type: string
                                  doc: Name of the guest.
                                - name: leaveRunning
                                  type: boolean
                                  doc: 'True if it is left running until it ends by itself. Default: false, it is stopped.'
                                  default: false
                            - type: record
                              name: GuestRemoved
                              doc: A guest is forgotten. Its volumes stay where they are.
                              fields:
                                - name: guest
                                  type: string
                                  doc: Name of the guest.
                            - type: record
                              name: GuestRequested
                              doc: A person wants a guest started or stopped.
                              fields:
                                - name: guest
                                  type: string
                                  doc: Name of the guest.
                                - name: state
                                  type: RequestedState
                                  doc: What is wanted now, whatever the specification says.
                            - type: record
                              name: MoveBegun
                              doc: A guest is to leave the live node it runs on.
                              fields:
                                - name: guest
                                  type: string
                                  doc: Name of the guest.
                                - name: move
                                  type:
                                    type: record
                                    name: Move
                                    doc: A guest is to leave the live node it runs on, without loss; one that is stopped goes
                                      there when it is started.
                                    fields:
                                      - name: purpose
                                        type:
                                          type: enum
                                          name: MovePurpose
                                          doc: 'Why a guest is moved. SWITCHOVER: a person asked for it. RELOCATION: it could
                                            not be kept running where it was. DRAIN: its node is to give its guests away.
                                            FAILBACK: a node that its owner prefers has come back. EVACUATION: the pool of
                                            the node it is on is full or faulted, its interface there has no carrier, or that
                                            node cannot start it.'
                                          symbols:
                                            - SWITCHOVER
                                            - RELOCATION
                                            - DRAIN
                                            - FAILBACK
                                            - EVACUATION
                                        doc: Why.
                                      - name: to
                                        type:
                                          - 'null'
                                          - string
                                        doc: 'Name of the node asked for. Null: placement chooses.'
                                        default: null
                                      - name: cold
                                        type: boolean
                                        doc: Whether a machine shuts down and boots instead of migrating live.
                                        default: false
                                      - name: bytesPerSecond
                                        type: long
                                        doc: Limit for a machine's memory; 0 for that of its node.
                                        default: 0
                                  doc: Why, and where to.
                            - type: record
                              name: MoveEnded
                              doc: A move ended, by arriving or by being given up.
                              fields:
                                - name: guest
                                  type: string
                                  doc: Name of the guest.
                                - name: arrived
                                  type: boolean
                                  doc: True if the guest is where it was to go.
                                - name: reason
                                  type: string
                                  doc: How it ended, for people.
                            - type: record
                              name: GuestWaiting
                              doc: A guest should run and does not. The newest such event holds, until the guest is started
                                or need not run.
                              fields:
                                - name: guest
                                  type: string
                                  doc: Name of the guest.
                                - name: reason
                                  type: string
                                  doc: What it waits for, for people.
                                - name: refused
                                  type:
                                    type: array
                                    items: string
                                  doc: For each node that was considered, why it was refused; empty if none was.
                            - type: record
                              name: FinalSnapshotKnown
                              doc: The snapshot of the stopped volume is known; the target of the move must hold exactly it.
                              fields:
                                - name: guest
                                  type: string
                                  doc: Name of the guest.
                                - name: snapshot
                                  type: Snapshot
                                  doc: That snapshot.
                            - type: record
                              name: PromotionCompleted
                              doc: The outstanding promotion was carried out.
                              fields:
                                - name: guest
                                  type: string
                                  doc: Name of the guest.
                                - name: epoch
                                  type: long
                                  doc: The epoch of the order.
                                - name: node
                                  type: string
                                  doc: Name of the node that holds the live volume now.
                                - name: snapshot
                                  type: Snapshot
                                  doc: What the live volume holds.
                                - name: dataLossNs
                                  type:
                                    - 'null'
                                    - long
                                  doc: 'What was lost by it, in nanoseconds: the owner''s last beat minus the snapshot, on
                                    the owner''s clock. 0 for nothing. Null: unknown.'
                                  default: null
                            - type: record
                              name: AttemptVoid
                              doc: The outstanding promotion or hand-over will not come to be; placement starts again.
                              fields:
                                - name: guest
                                  type: string
                                  doc: Name of the guest.
                                - name: node
                                  type: string
                                  doc: Name of the node that was to carry it out.
                                - name: reason
                                  type: string
                                  doc: Why, for people.
                            - type: record
                              name: StartConfirmed
                              doc: The node reported that the guest's process runs.
                              fields:
                                - name: guest
                                  type: string
                                  doc: Name of the guest.
                                - name: runner
                                  type: Runner
                                  doc: Where it runs.
                            - type: record
                              name: RunnerDischarged
                              doc: It is certain that this runner cannot be running the guest any more.
                              fields:
                                - name: guest
                                  type: string
                                  doc: Name of the guest.
                                - name: runner
                                  type: Runner
                                  doc: Which one.
                                - name: ending
                                  type:
                                    type: enum
                                    name: Ending
                                    doc: 'How a runner of a guest came to its end. ASKED: stopped as ordered. FAILED: ended
                                      by itself, failed to start, or was stopped because it did not answer. REFUSED: the node
                                      refused the start, and nothing ran. LOST: its incarnation was fenced or succeeded.'
                                    symbols:
                                      - ASKED
                                      - FAILED
                                      - REFUSED
                                      - LOST
                                  doc: How it came to its end.
                                - name: writerSentAtNs
                                  type:
                                    - 'null'
                                    - long
                                  doc: 'Reading of that node''s clock at the last beat of the incarnation, in nanoseconds
                                    since its boot. Null: it is known already.'
                                  default: null
                                - name: reportedAtNs
                                  type:
                                    - 'null'
                                    - long
                                  doc: 'Reading of that node''s clock at its own report of the end, in nanoseconds since its
                                    boot. Null: the end was proven otherwise.'
                                  default: null
                                - name: proof
                                  type: string
                                  doc: What proves it, for people.
                            - type: record
                              name: RunnerFound
                              doc: A beat names a runner that this log never issued, or has discharged. It counts as a possible
                                runner until it is discharged.
                              fields:
                                - name: guest
                                  type: string
                                  doc: Name of the guest.
                                - name: runner
                                  type: Runner
                                  doc: Which one.
                            - type: record
                              name: GuestAnswering
                              doc: The guest's service answers.
                              fields:
                                - name: guest
                                  type: string
                                  doc: Name of the guest.
                                - name: node
                                  type: string
                                  doc: Name of the node it runs on.
                                - name: epoch
                                  type: long
                                  doc: The epoch under which it runs.
                            - type: record
                              name: GuestUnanswering
                              doc: The guest's service does not answer, though its process runs.
                              fields:
                                - name: guest
                                  type: string
                                  doc: Name of the guest.
                                - name: node
                                  type: string
                                  doc: Name of the node it runs on.
                                - name: epoch
                                  type: long
                                  doc: The epoch under which it runs.
                                - name: detail
                                  type: string
                                  doc: What the probe saw, for people.
                            - type: record
                              name: GuestRecovered
                              doc: 'The receipt of an outage: the guest answers again. All phases are log time since the outage
                                began, that is since the last beat of the node that ran it.'
                              fields:
                                - name: guest
                                  type: string
                                  doc: Name of the guest.
                                - name: node
                                  type: string
                                  doc: Name of the node it runs on now.
                                - name: epoch
                                  type: long
                                  doc: The epoch under which it runs now.
                                - name: outageNs
                                  type: long
                                  doc: Until its service answered, in nanoseconds.
                                - name: suspectedNs
                                  type:
                                    - 'null'
                                    - long
                                  doc: 'Until the node was suspected, in nanoseconds. Null: it was not.'
                                  default: null
                                - name: fencedNs
                                  type:
                                    - 'null'
                                    - long
                                  doc: 'Until the node was fenced, in nanoseconds. Null: it was not.'
                                  default: null
                                - name: promotedNs
                                  type:
                                    - 'null'
                                    - long
                                  doc: 'Until a replica was the live volume, in nanoseconds. Null: none was promoted.'
                                  default: null
                                - name: startedNs
                                  type:
                                    - 'null'
                                    - long
                                  doc: 'Until the process was started, in nanoseconds. Null: this phase was not passed.'
                                  default: null
                                - name: fence
                                  type:
                                    - 'null'
                                    - string
                                  doc: 'Node, incarnation and proof of what was fenced, for people. Null: nothing was.'
                                  default: null
                                - name: dataLossNs
                                  type:
                                    - 'null'
                                    - long
                                  doc: 'What was lost, in nanoseconds: the owner''s last beat minus the snapshot, on the owner''s
                                    clock. 0 for nothing. Null: unknown.'
                                  default: null
                                - name: snapshot
                                  type:
                                    - 'null'
                                    - string
                                  doc: 'What was promoted, for people. Null: the newest copy itself was started.'
                                  default: null
                            - type: record
                              name: GuestErrored
                              doc: A guest is given up until a person clears it, or until what did not end is over.
                              fields:
                                - name: guest
                                  type: string
                                  doc: Name of the guest.
                                - name: reason
                                  type: string
                                  doc: Why, for people.
                                - name: stuck
                                  type:
                                    - 'null'
                                    - Runner
                                  doc: 'What did not end when it was told to: once that is certainly over, so is the error.
                                    Null: only a person ends the error.'
                                  default: null
                            - type: record
                              name: ErrorCleared
                              doc: A person cleared the error of a guest; it is started again if it is wanted.
                              fields:
                                - name: guest
                                  type: string
                                  doc: Name of the guest.
                            - type: record
                              name: LossAccepted
                              doc: A person accepted the loss of the next promotion of a guest, or that the wait for its last
                                writer is over.
                              fields:
                                - name: guest
                                  type: string
                                  doc: Name of the guest.
                            - type: record
                              name: NeverStarted
                              doc: 'The first start of a guest never came about: its node made no volume, so it is a new guest
                                again.'
                              fields:
                                - name: guest
                                  type: string
                                  doc: Name of the guest.
                                - name: node
                                  type: string
                                  doc: Name of the node that was to start it.
                                - name: proof
                                  type: string
                                  doc: The node's own words.
                            - type: record
                              name: VolumeSetAside
                              doc: A superseded live volume is out of the way.
                              fields:
                                - name: guest
                                  type: string
                                  doc: Name of the guest.
                                - name: node
                                  type: string
                                  doc: Name of the node that held it.
                                - name: aside
                                  type: string
                                  doc: Name under which what diverged is kept on that node; empty if nothing had diverged.
                                - name: divergentBytes
                                  type: long
                                  doc: Bytes that never left that node; 0 if nothing had diverged.
                                - name: epoch
                                  type: long
                                  doc: The epoch that superseded it.
                                - name: from
                                  type:
                                    - 'null'
                                    - string
                                  doc: 'Id of the snapshot beyond which it diverged. Null: there was none.'
                                  default: null
                            - type: record
                              name: AsideDropped
                              doc: A divergent branch is gone for good.
                              fields:
                                - name: guest
                                  type: string
                                  doc: Name of the guest.
                                - name: node
                                  type: string
                                  doc: Name of the node that kept it.
                                - name: aside
                                  type: string
                                  doc: Its name there.
                            - type: record
                              name: ReplicationPaused
                              doc: The guest's volume is copied no more, wherever it runs, until a person says so.
                              fields:
                                - name: guest
                                  type: string
                                  doc: Name of the guest.
                                - name: who
                                  type: string
                                  doc: The person who asked for it.
                                - name: why
                                  type: string
                                  doc: Why, in that person's words; may be empty.
                            - type: record
                              name: ReplicationResumed
                              doc: The guest's volume is copied again.
                              fields:
                                - name: guest
                                  type: string
                                  doc: Name of the guest.
                            - type: record
                              name: NodeReplaced
                              doc: 'Another machine is a node from now on. It holds nothing: the copies and promises of the
                                one before are forgotten with it.'
                              fields:
                                - name: node
                                  type: string
                                  doc: Name of the node.
                                - name: incarnation
                                  type: Incarnation
                                  doc: The last life of the machine that is gone; it is fenced.
                                - name: machine
                                  type: string
                                  doc: Id of the machine that is the node from now on. Any other one refuses to begin, and
                                    is refused, for ever.
                                - name: boot
                                  type: long
                                  doc: First boot counter of that machine. Beats of smaller ones in the node's name are refused.
                            - type: record
                              name: DataTakenOver
                              doc: A new guest goes on with what a removed guest of its name left on the nodes.
                              fields:
                                - name: guest
                                  type: string
                                  doc: Name of the guest.
                                - name: data
                                  type:
                                    type: record
                                    name: EarlierData
                                    doc: What a removed guest left on the nodes, as the log knew it when it forgot the guest.
                                    fields:
                                      - name: node
                                        type: string
                                        doc: 'Name of the last node on which it ran: its live volume is the newest copy.'
                                      - name: incarnation
                                        type: Incarnation
                                        doc: The life of that node in which it ran.
                                      - name: epoch
                                        type: long
                                        doc: The epoch under which it ran.
                                      - name: lastSentAtNs
                                        type:
                                          - 'null'
                                          - long
                                        doc: 'Reading of the node''s clock at the last beat of that incarnation, in nanoseconds
                                          since its boot. Null: it is not known.'
                                        default: null
                                      - name: liveCopies
                                        type:
                                          type: array
                                          items: string
                                        doc: Names of the nodes that hold a live volume of it.
                                      - name: copies
                                        type:
                                          type: map
                                          values: Snapshot
                                        doc: For each node, by name, the newest complete snapshot it reported.
                                      - name: promotedFrom
                                        type:
                                          - 'null'
                                          - string
                                        doc: 'Id of the snapshot that was promoted last. Null: none ever was.'
                                        default: null
                                  doc: What was left, and where.
                            - type: record
                              name: AlertsEnabled
                              doc: Alerts are on.
                              fields:
                                - name: settleMs
                                  type: long
                                  doc: Log time for which a trouble must be gone before it is over, in milliseconds.
                                - name: who
                                  type: string
                                  doc: The person who asked for it.
                            - type: record
                              name: AlertsDisabled
                              doc: Alerts are off.
                              fields:
                                - name: who
                                  type: string
                                  doc: The person who asked for it.
                            - type: record
                              name: AlertsFailed
                              doc: The rules for alerts failed. Alerts are off and all claims have ended, so that other decisions
                                go on.
                              fields:
                                - name: reason
                                  type: string
                                  doc: The kind of failure.
                            - type: record
                              name: AlertsSilenced
                              doc: New alert messages are held back.
                              fields:
                                - name: silence
                                  type:
                                    type: record
                                    name: AlertSilence
                                    doc: New alert messages are held back.
                                    fields:
                                      - name: who
                                        type: string
                                        doc: The person who asked for it.
                                      - name: why
                                        type: string
                                        doc: Why; may be empty.
                                      - name: at
                                        type:
                                          type: long
                                          logicalType: timestamp-millis
                                        doc: The wall clock of the command, for people and for nodes without a quorum.
                                      - name: durationMs
                                        type: long
                                        doc: For how long, in milliseconds.
                                      - name: untilNs
                                        type: long
                                        doc: When it ends, in nanoseconds of the AlertClock.
                                  doc: By whom and for how long.
                            - type: record
                              name: SilenceEnded
                              doc: Alert messages are sent again.
                              fields:
                                - name: reason
                                  type: string
                                  doc: Why, for people.
                            - type: record
                              name: TroubleClaimed
                              doc: A person works on a subject.
                              fields:
                                - name: claim
                                  type:
                                    type: record
                                    name: Claim
                                    doc: A person works on a subject.
                                    fields:
                                      - name: subject
                                        type:
                                          type: record
                                          name: Subject
                                          doc: 'What a person can work on: the cluster, a node or a guest.'
                                          fields:
                                            - name: kind
                                              type:
                                                type: enum
                                                name: SubjectKind
                                                doc: 'What a subject is. CLUSTER: the cluster as a whole. NODE: a node. GUEST:
                                                  a guest.'
                                                symbols:
                                                  - CLUSTER
                                                  - NODE
                                                  - GUEST
                                              doc: What it is.
                                            - name: name
                                              type: string
                                              doc: Name of the node or guest; "cluster" for the cluster.
                                        doc: What is claimed.
                                      - name: who
                                        type: string
                                        doc: The person.
                                      - name: why
                                        type: string
                                        doc: That person's note; may be empty.
                                      - name: at
                                        type:
                                          type: long
                                          logicalType: timestamp-millis
                                        doc: The wall clock of the command, for people.
                                      - name: sinceNs
                                        type: long
                                        doc: When it was claimed, in nanoseconds of the AlertClock.
                                      - name: wellSinceNs
                                        type:
                                          - 'null'
                                          - long
                                        doc: 'Since when the subject is well, in nanoseconds of the AlertClock. Null: it is
                                          not.'
                                        default: null
                                  doc: Who, and on what. It replaces an earlier claim of that subject.
                            - type: record
                              name: ClaimEnded
                              doc: Nobody works on the subject any more.
                              fields:
                                - name: subject
                                  type: Subject
                                  doc: What was claimed.
                                - name: who
                                  type: string
                                  doc: Whose claim it was.
                                - name: reason
                                  type: string
                                  doc: Why it ended, for people.
                            - type: record
                              name: TroubleOpened
                              doc: Something needs a person.
                              fields:
                                - name: trouble
                                  type:
                                    type: record
                                    name: TroubleId
                                    doc: One cause of trouble.
                                    fields:
                                      - name: kind
                                        type:
                                          type: enum
                                          name: TroubleIdKind
                                          doc: 'The cause of a trouble. CLUSTER: the cluster is frozen, suspended or in a
                                            cold start. NODE: a node is not live, with what follows for its guests and copies.
                                            GUARD: a node has no guard. POOL: a node''s pool is not fit. COPIES: copies on
                                            a live node are late. GUEST: a guest waits, is in error or does not answer. REPLICATION:
                                            a guest''s replication is paused or makes no snapshots. BACKUP: a guest''s backups
                                            are late, fail, are not proven or can be deleted. FENCING: a node has no usable
                                            fence level, or is not switched on again. READINESS: no other node could start
                                            a guest.'
                                          symbols:
                                            - CLUSTER
                                            - NODE
                                            - GUARD
                                            - POOL
                                            - COPIES
                                            - GUEST
                                            - REPLICATION
                                            - BACKUP
                                            - FENCING
                                            - READINESS
                                        doc: What is wrong.
                                      - name: name
                                        type: string
                                        doc: The node or guest; "cluster" for the cluster; "*" for all guests that found no
                                          room in the list of troubles.
                                  doc: Its cause.
                                - name: says
                                  type: string
                                  doc: What is wrong, for people.
                            - type: record
                              name: TroubleClosed
                              doc: A trouble has been gone for the settling time.
                              fields:
                                - name: trouble
                                  type: TroubleId
                                  doc: Its cause.
                                - name: lastedNs
                                  type: long
                                  doc: Log time from its beginning until it was last seen, in nanoseconds.
                            - type: record
                              name: AlertOrdered
                              doc: That incarnation of that node is to send the message and to file an AlertReport.
                              fields:
                                - name: message
                                  type:
                                    type: record
                                    name: AlertMessage
                                    doc: A message for people.
                                    fields:
                                      - name: id
                                        type: string
                                        doc: The same in each attempt, and in no other message. Letters, digits, "-", "_"
                                          and ".".
                                      - name: kind
                                        type:
                                          type: enum
                                          name: AlertMessageKind
                                          doc: 'What a message tells. TROUBLE: something needs a person. FAILOVER: where the
                                            guests of a lost node run now. OVER: troubles are over. TEST: a person asked for
                                            a test.'
                                          symbols:
                                            - TROUBLE
                                            - FAILOVER
                                            - OVER
                                            - TEST
                                        doc: What it tells.
                                      - name: subject
                                        type: string
                                        doc: 'One line without free text: fixed words, numbers, and names of nodes and guests.'
                                      - name: body
                                        type: string
                                        doc: Plain text in lines; may quote free text.
                                      - name: troubles
                                        type:
                                          type: array
                                          items: TroubleId
                                        doc: The troubles that it tells of.
                                      - name: commandId
                                        type:
                                          - 'null'
                                          - string
                                        doc: 'Id of the TestAlert that asked for it. Null: it is no test.'
                                        default: null
                                  doc: What to send.
                                - name: node
                                  type: string
                                  doc: The node that is to send it.
                                - name: incarnation
                                  type: Incarnation
                                  doc: Any other incarnation ignores the order.
                                - name: attempt
                                  type: int
                                  doc: 1 for the first order of this message, one more for each.
                            - type: record
                              name: AlertAnswered
                              doc: An attempt to send a message has ended.
                              fields:
                                - name: result
                                  type:
                                    type: record
                                    name: AlertResult
                                    doc: What became of one attempt to send a message.
                                    fields:
                                      - name: messageId
                                        type: string
                                        doc: Id of the message.
                                      - name: commandId
                                        type:
                                          - 'null'
                                          - string
                                        doc: 'Id of the TestAlert that asked for it. Null: it is no test.'
                                        default: null
                                      - name: subject
                                        type: string
                                        doc: Subject of the message.
                                      - name: node
                                        type: string
                                        doc: The node that was to send it.
                                      - name: sent
                                        type: boolean
                                        doc: True if the node has sent it.
                                      - name: detail
                                        type: string
                                        doc: Where it went, or why it did not; free text.
                                      - name: at
                                        type:
                                          - 'null'
                                          - type: long
                                            logicalType: timestamp-millis
                                        doc: 'The node''s wall clock, for people. Null: the node did not report.'
                                        default: null
                                      - name: retryInMs
                                        type:
                                          - 'null'
                                          - long
                                        doc: 'Log time until the next attempt, in milliseconds. Null: there is none, the message
                                          is sent or given up.'
                                        default: null
                                  doc: What became of it.
                            - type: record
                              name: BackupRequested
                              doc: A person asked for a backup or a proof.
                              fields:
                                - name: guest
                                  type: string
                                  doc: The guest.
                                - name: request
                                  type:
                                    type: record
                                    name: BackupRequest
                                    doc: A person's command for a backup or a proof that has not ended yet.
                                    fields:
                                      - name: kind
                                        type:
                                          type: enum
                                          name: BackupOrderKind
                                          doc: 'What is to be done. MAKE: make a backup. PROVE: restore a backup, start the
                                            copy and ask its probe.'
                                          symbols:
                                            - MAKE
                                            - PROVE
                                        doc: What was asked for.
                                      - name: commandId
                                        type: string
                                        doc: Id of the command.
                                      - name: backup
                                        type:
                                          - 'null'
                                          - string
                                        doc: 'The id to prove, or its first digits. Null: the newest, or a backup was asked
                                          for.'
                                        default: null
                                  doc: What was asked for.
                                - name: who
                                  type: string
                                  doc: Who asked.
                            - type: record
                              name: MakeBackup
                              doc: That incarnation of that node is to back up its replica, and to report on replica.reports.
                              fields:
                                - name: guest
                                  type: string
                                  doc: The guest.
                                - name: order
                                  type:
                                    type: record
                                    name: BackupOrder
                                    doc: A backup or a proof that one incarnation of one node is to carry out. A guest has
                                      at most one at a time.
                                    fields:
                                      - name: number
                                        type: long
                                        doc: Sequence of the decision that gave it.
                                      - name: kind
                                        type: BackupOrderKind
                                        doc: What is to be done.
                                      - name: node
                                        type: string
                                        doc: The node that is to do it.
                                      - name: incarnation
                                        type: Incarnation
                                        doc: Any other incarnation ignores the order.
                                      - name: target
                                        type: string
                                        doc: Name of the target.
                                      - name: backup
                                        type:
                                          - 'null'
                                          - string
                                        doc: 'MAKE: id of the newest backup at that target. PROVE: the id to prove, or its
                                          first digits. Null: the log knows none.'
                                        default: null
                                      - name: replica
                                        type:
                                          - 'null'
                                          - Snapshot
                                        doc: 'The node''s replica, which it reads unless it has a newer one by then. Null:
                                          the order is for a proof.'
                                        default: null
                                      - name: replicaAgeNs
                                        type:
                                          - 'null'
                                          - long
                                        doc: 'How old that replica''s data was when this was decided, in nanoseconds. Null:
                                          the order is for a proof.'
                                        default: null
                                      - name: thorough
                                        type: boolean
                                        doc: 'MAKE: read all files, also those that look unchanged. PROVE: take a backup older
                                          than the named one, if there is any.'
                                      - name: commandId
                                        type:
                                          - 'null'
                                          - string
                                        doc: 'The command that asked for it. Null: it was due.'
                                        default: null
                                  doc: The order.
                            - type: record
                              name: ProveBackup
                              doc: That incarnation of that node is to restore a backup, to ask the probe of the copy, and
                                to report on replica.reports.
                              fields:
                                - name: guest
                                  type: string
                                  doc: The guest.
                                - name: order
                                  type: BackupOrder
                                  doc: The order.
                            - type: record
                              name: BackupOrderWithdrawn
                              doc: An order is void. What it was for is ordered again if it is still wanted.
                              fields:
                                - name: guest
                                  type: string
                                  doc: The guest.
                                - name: order
                                  type: long
                                  doc: Number of the order.
                                - name: reason
                                  type: string
                                  doc: Why, for people.
                            - type: record
                              name: BackupWaiting
                              doc: A backup or a proof is due or requested, and no node can do it.
                              fields:
                                - name: guest
                                  type: string
                                  doc: The guest.
                                - name: reason
                                  type: string
                                  doc: Why, for people.
                            - type: record
                              name: BackupLate
                              doc: No backup was made for twice the interval.
                              fields:
                                - name: guest
                                  type: string
                                  doc: The guest.
                            - type: record
                              name: BackupFiled
                              doc: A backup was made.
                              fields:
                                - name: guest
                                  type: string
                                  doc: The guest.
                                - name: order
                                  type: long
                                  doc: Number of the order.
                                - name: commandId
                                  type:
                                    - 'null'
                                    - string
                                  doc: 'The command that this ends. Null: it was due.'
                                  default: null
                                - name: backup
                                  type:
                                    type: record
                                    name: Backup
                                    doc: A complete backup at a target.
                                    fields:
                                      - name: id
                                        type: string
                                        doc: The id of its restic snapshot, 64 hex digits.
                                      - name: target
                                        type: string
                                        doc: Name of the target.
                                      - name: node
                                        type: string
                                        doc: The node that made it.
                                      - name: replica
                                        type: Snapshot
                                        doc: The state of the volume that it holds.
                                      - name: dataAt
                                        type:
                                          type: long
                                          logicalType: timestamp-millis
                                        doc: Wall time at which the volume had that state, for people.
                                      - name: at
                                        type:
                                          type: long
                                          logicalType: timestamp-millis
                                        doc: Wall time at which it was complete, for people.
                                      - name: files
                                        type: long
                                        doc: Regular files of the volume.
                                      - name: bytes
                                        type: long
                                        doc: Size of their data in bytes.
                                      - name: added
                                        type: long
                                        doc: By how many bytes the repository grew.
                                      - name: first
                                        type: boolean
                                        doc: True if it was the first in its repository, so that it added everything.
                                      - name: tookNs
                                        type: long
                                        doc: How long it took, in nanoseconds.
                                      - name: engine
                                        type: string
                                        doc: The program that made it and its version.
                                      - name: remarks
                                        type: string
                                        doc: What the program wrote to its standard error, without secrets; may be empty.
                                  doc: The backup.
                                - name: target
                                  type:
                                    - 'null'
                                    - type: record
                                      name: TargetFacts
                                      doc: What a node found out about a backup target.
                                      fields:
                                        - name: refusesDeletion
                                          type: boolean
                                          doc: True if the node's own login was refused when it deleted.
                                        - name: freeBytes
                                          type:
                                            - 'null'
                                            - long
                                          doc: 'Room that is left in bytes, as the target last noted it. Null: it notes none.'
                                          default: null
                                        - name: freeAt
                                          type:
                                            - 'null'
                                            - type: long
                                              logicalType: timestamp-millis
                                          doc: 'When the target noted that. Null: it notes none.'
                                          default: null
                                  doc: 'What the node found out about the target. Null: nothing.'
                                  default: null
                            - type: record
                              name: BackupFailureFiled
                              doc: A backup was not made.
                              fields:
                                - name: guest
                                  type: string
                                  doc: The guest.
                                - name: order
                                  type: long
                                  doc: Number of the order.
                                - name: commandId
                                  type:
                                    - 'null'
                                    - string
                                  doc: 'The command that this ends. Null: it was due.'
                                  default: null
                                - name: failure
                                  type:
                                    type: record
                                    name: BackupFailure
                                    doc: Why a backup was not made.
                                    fields:
                                      - name: kind
                                        type:
                                          type: enum
                                          name: BackupFailureKind
                                          doc: 'Why a backup was not made. NOT_SET_UP: the node has no usable file for the
                                            target, or no restic. UNREACHABLE: the target refuses connections or the login,
                                            or never answers. FULL: the target has no room. WRONG_PASSWORD: the password does
                                            not open the repository. NO_REPOSITORY: the repository is missing. SOURCE: the
                                            replica could not be read whole. DAMAGED: what the target holds is missing or
                                            wrong. OTHER: anything else.'
                                          symbols:
                                            - NOT_SET_UP
                                            - UNREACHABLE
                                            - FULL
                                            - WRONG_PASSWORD
                                            - NO_REPOSITORY
                                            - SOURCE
                                            - DAMAGED
                                            - OTHER
                                        doc: What went wrong.
                                      - name: node
                                        type: string
                                        doc: The node that tried.
                                      - name: reason
                                        type: string
                                        doc: What happened and what to do, without secrets.
                                      - name: at
                                        type:
                                          type: long
                                          logicalType: timestamp-millis
                                        doc: Wall time, for people.
                                  doc: Why not.
                            - type: record
                              name: ProofFiled
                              doc: A proof has ended, with any verdict.
                              fields:
                                - name: guest
                                  type: string
                                  doc: The guest.
                                - name: order
                                  type: long
                                  doc: Number of the order.
                                - name: commandId
                                  type:
                                    - 'null'
                                    - string
                                  doc: 'The command that this ends. Null: it was due.'
                                  default: null
                                - name: proof
                                  type:
                                    type: record
                                    name: Proof
                                    doc: The receipt of a test restore.
                                    fields:
                                      - name: verdict
                                        type:
                                          type: enum
                                          name: ProofVerdict
                                          doc: 'How a test restore ended. PROVEN: the copy answered its probe. FAILED: the
                                            backup is damaged, or the copy did not answer. NOT_PROVEN: it could not be tried
                                            to the end, which says nothing about the backup.'
                                          symbols:
                                            - PROVEN
                                            - FAILED
                                            - NOT_PROVEN
                                        doc: How it ended.
                                      - name: backup
                                        type:
                                          - 'null'
                                          - string
                                        doc: 'Id of the backup. Null: it ended before one was chosen.'
                                        default: null
                                      - name: target
                                        type: string
                                        doc: Name of the target.
                                      - name: node
                                        type: string
                                        doc: The node that tried it.
                                      - name: dataAt
                                        type:
                                          - 'null'
                                          - type: long
                                            logicalType: timestamp-millis
                                        doc: 'Wall time of the backup''s data. Null: it ended before that was read.'
                                        default: null
                                      - name: at
                                        type:
                                          type: long
                                          logicalType: timestamp-millis
                                        doc: Wall time at which it ended.
                                      - name: bytes
                                        type: long
                                        doc: Size of what was restored, in bytes.
                                      - name: restoreTookNs
                                        type:
                                          - 'null'
                                          - long
                                        doc: 'How long the restore took, in nanoseconds. Null: it did not end.'
                                        default: null
                                      - name: answerTookNs
                                        type:
                                          - 'null'
                                          - long
                                        doc: 'From the start of the copy to its first answer, in nanoseconds. Null: it gave
                                          none.'
                                        default: null
                                      - name: detail
                                        type: string
                                        doc: What the probe said, or why there is no proof; without secrets.
                                  doc: Its receipt.
                            - type: record
                              name: BackupRequestGivenUp
                              doc: A request for a backup or a proof ends without a result.
                              fields:
                                - name: guest
                                  type: string
                                  doc: The guest.
                                - name: commandId
                                  type: string
                                  doc: Id of the command.
                                - name: reason
                                  type: string
                                  doc: Why, and what to do.
                            - type: record
                              name: BackupRulesFailed
                              doc: The rules for a guest's backups failed. Its order is void, and they rest for an hour so
                                that other decisions go on.
                              fields:
                                - name: guest
                                  type: string
                                  doc: The guest.
                                - name: reason
                                  type: string
                                  doc: The kind of error.
                            - type: record
                              name: FenceNode
                              doc: A node is to be powered off by a fence agent. Answered by a FenceReport that names the
                                same order.
                              fields:
                                - name: node
                                  type: string
                                  doc: Name of the node to power off; equal to the record's key.
                                - name: incarnation
                                  type: Incarnation
                                  doc: The life of the node that is suspected. A newer one must not be powered off for it.
                                - name: reason
                                  type: string
                                  doc: Why, in words, for people.
                                - name: order
                                  type: long
                                  doc: 'Number of the order: the sequence of its decision.'
                                  default: 0
                                - name: by
                                  type: string
                                  doc: The node that runs the agents.
                                  default: ''
                                - name: byIncarnation
                                  type:
                                    - 'null'
                                    - Incarnation
                                  doc: 'The incarnation of that node. Null: the record has no order.'
                                  default: null
                                - name: lastOffset
                                  type: long
                                  doc: Offset of the newest heartbeat of the victim that was read.
                                  default: -1
                                - name: levels
                                  type:
                                    type: array
                                    items: string
                                  doc: Names of the levels to use, in this order.
                                  default: []
                                - name: purpose
                                  type:
                                    type: enum
                                    name: CutPurpose
                                    doc: 'Why the power of a node is cut. FAILURE: the node is silent. TEST: a level is tested.
                                      BY_HAND: a person asked for it.'
                                    symbols:
                                      - FAILURE
                                      - TEST
                                      - BY_HAND
                                  doc: Why the power is cut.
                                  default: FAILURE
                            - type: record
                              name: PowerOnNode
                              doc: A node is to be switched on again (F11). Answered by a PowerOnReport that names the same
                                order.
                              fields:
                                - name: node
                                  type: string
                                  doc: The node whose power it is about.
                                - name: order
                                  type: long
                                  doc: 'Number of the order: the sequence of its decision.'
                                - name: by
                                  type: string
                                  doc: The node that runs the agents.
                                - name: byIncarnation
                                  type: Incarnation
                                  doc: The incarnation of that node.
                                - name: levels
                                  type:
                                    type: array
                                    items: string
                                  doc: Names of the levels to switch on.
                                - name: reason
                                  type: string
                                  doc: Why, for people.
                            - type: record
                              name: FenceCheckOrdered
                              doc: Every live node is to read the levels of this node now. Answered by FenceChecks that name
                                the command.
                              fields:
                                - name: node
                                  type: string
                                  doc: The node whose power it is about.
                                - name: commandId
                                  type: string
                                  doc: Id of the command that asked for it.
                            - type: record
                              name: FencingWithdrawn
                              doc: An order to cut the power is void.
                              fields:
                                - name: node
                                  type: string
                                  doc: The node whose power it is about.
                                - name: order
                                  type: long
                                  doc: 'Number of the order: the sequence of its decision.'
                                - name: reason
                                  type: string
                                  doc: Why.
                                - name: answered
                                  type: boolean
                                  doc: True if the node that was asked has answered without a proof, and has ended its agents.
                            - type: record
                              name: PowerReadOff
                              doc: 'The answer to the open order: the power was read back as off.'
                              fields:
                                - name: node
                                  type: string
                                  doc: The node whose power it is about.
                                - name: order
                                  type: long
                                  doc: 'Number of the order: the sequence of its decision.'
                                - name: by
                                  type: string
                                  doc: The node that runs the agents.
                                - name: level
                                  type: string
                                  doc: The level that proved it.
                                - name: tookMs
                                  type: long
                                  doc: From reading the order to the proof, in milliseconds.
                            - type: record
                              name: PowerRestored
                              doc: The answer to a PowerOnNode.
                              fields:
                                - name: node
                                  type: string
                                  doc: The node whose power it is about.
                                - name: order
                                  type: long
                                  doc: 'Number of the order: the sequence of its decision.'
                                - name: by
                                  type: string
                                  doc: The node that runs the agents.
                                - name: on
                                  type: boolean
                                  doc: Whether the power was read back as on.
                                - name: detail
                                  type: string
                                  doc: What the agent said.
                            - type: record
                              name: FenceLevelJudged
                              doc: A level is tested, or not any more (F10).
                              fields:
                                - name: node
                                  type: string
                                  doc: The node whose power it is about.
                                - name: level
                                  type: string
                                  doc: Name of the level.
                                - name: digest
                                  type: string
                                  doc: Digest of its settings.
                                - name: proof
                                  type:
                                    type: enum
                                    name: LevelProof
                                    doc: 'How it is known that a level cuts the power of its node (F10). NONE: it is not known,
                                      and the level is not used. OWN_BMC: the machine named this BMC as its own. TEST: a test
                                      cut the power by this level, and the node fell silent.'
                                    symbols:
                                      - NONE
                                      - OWN_BMC
                                      - TEST
                                  doc: How it is known to cut this node.
                                - name: reason
                                  type: string
                                  doc: Why.
                                - name: needsTest
                                  type: boolean
                                  doc: True if only a test makes it trusted again.
                            - type: record
                              name: FenceTestBegun
                              doc: 'A level is tested: the guests leave the node, then its power is cut.'
                              fields:
                                - name: node
                                  type: string
                                  doc: The node whose power it is about.
                                - name: commandId
                                  type: string
                                  doc: Id of the command that asked for it.
                                - name: level
                                  type: string
                                  doc: Name of the level.
                                - name: at
                                  type:
                                    type: long
                                    logicalType: timestamp-millis
                                  doc: The wall clock of that command.
                            - type: record
                              name: FenceTestEnded
                              doc: The test of a level is over.
                              fields:
                                - name: node
                                  type: string
                                  doc: The node whose power it is about.
                                - name: commandId
                                  type: string
                                  doc: Id of the command that asked for it.
                                - name: level
                                  type: string
                                  doc: Name of the level.
                                - name: passed
                                  type: boolean
                                  doc: Whether the node, and only it, lost its power.
                                - name: result
                                  type: string
                                  doc: What was seen, and what to do next.
                            - type: record
                              name: FenceTestAdvanced
                              doc: The test of a level has reached its next stage.
                              fields:
                                - name: node
                                  type: string
                                  doc: The node whose power it is about.
                                - name: commandId
                                  type: string
                                  doc: Id of the command that asked for it.
                                - name: stage
                                  type:
                                    type: enum
                                    name: FenceTestStage
                                    doc: 'How far the test of a level has come. MOVING: the guests leave the node. CUTTING:
                                      another node cuts the power. WATCHING: the power was read as off, and the node must
                                      fall silent. SWITCHING_ON: the power is switched on again. REJOINING: the power is on,
                                      and the node must join from a new boot.'
                                    symbols:
                                      - MOVING
                                      - CUTTING
                                      - WATCHING
                                      - SWITCHING_ON
                                      - REJOINING
                                  doc: The stage that begins.
                                - name: news
                                  type: string
                                  doc: What was seen, for people.
                                - name: failed
                                  type: boolean
                                  doc: True if that is why the test fails, once the power is on again.
                            - type: record
                              name: FenceLevelStale
                              doc: No node has read the power as on for 24 hours. The level is not used until one does (F10).
                              fields:
                                - name: node
                                  type: string
                                  doc: The node whose power it is about.
                                - name: level
                                  type: string
                                  doc: Name of the level.
                            - type: record
                              name: PowerOnWanted
                              doc: The node is to be switched on as soon as no agent can cut it any more (F11).
                              fields:
                                - name: node
                                  type: string
                                  doc: The node whose power it is about.
                                - name: levels
                                  type:
                                    type: array
                                    items: string
                                  doc: Names of the levels to switch on.
                                - name: reason
                                  type: string
                                  doc: Why.
                            - type: record
                              name: PowerLeftOff
                              doc: The node is not switched on again until a person asks for it.
                              fields:
                                - name: node
                                  type: string
                                  doc: The node whose power it is about.
                                - name: reason
                                  type: string
                                  doc: Why.
                            - type: record
                              name: MoveRoles
                              doc: The node is to hand a leading role over.
                              fields:
                                - name: node
                                  type: string
                                  doc: The node that holds it.
                                - name: incarnation
                                  type: Incarnation
                                  doc: Its incarnation.
                                - name: role
                                  type:
                                    type: enum
                                    name: LeadingRole
                                    doc: 'A role that a decision can move. CONTROLLER: Kafka''s active controller, which the
                                      log leaders follow. DECISION_MAKER: the active task of the quorum service.'
                                    symbols:
                                      - CONTROLLER
                                      - DECISION_MAKER
                                  doc: Which role.
                                - name: to
                                  type: string
                                  doc: The node that is to hold it.
                                - name: reason
                                  type: string
                                  doc: Why.
                            - type: record
                              name: RolesMoveEnded
                              doc: A move of a leading role is over.
                              fields:
                                - name: node
                                  type: string
                                  doc: The node that held it.
                                - name: moved
                                  type: boolean
                                  doc: Whether the move reached its aim.
                                - name: result
                                  type: string
                                  doc: Where the role is, or why it did not move.
                            - type: record
                              name: WatchdogTestBegun
                              doc: 'A step of the test of a watchdog device begins: guests move away, or the node stops feeding
                                the device.'
                              fields:
                                - name: node
                                  type: string
                                  doc: The node that is tested.
                                - name: trial
                                  type:
                                    type: record
                                    name: WatchdogTrial
                                    doc: A test of a watchdog device that is under way.
                                    fields:
                                      - name: commandId
                                        type: string
                                        doc: Id of the command that asked for it.
                                      - name: device
                                        type: string
                                        doc: The device, as heartbeats name it in guardKind.
                                      - name: incarnation
                                        type: Incarnation
                                        doc: The incarnation that is tested.
                                      - name: ownsMaintenance
                                        type: boolean
                                        doc: Whether the test began the maintenance of the node, and so will end it.
                                      - name: ordered
                                        type: boolean
                                        doc: Whether the node is to stop feeding; before that its guests move away.
                                      - name: sinceNs
                                        type: long
                                        doc: Log time at which this step began. In nanoseconds.
                                      - name: unfed
                                        type:
                                          - 'null'
                                          - type: record
                                            name: UnfedBeats
                                            doc: The heartbeats that a node sent while it did not feed its watchdog device.
                                            fields:
                                              - name: firstNs
                                                type: long
                                                doc: Reading of the node's clock at the first of them. In nanoseconds.
                                              - name: lastNs
                                                type: long
                                                doc: Reading of the node's clock at the last of them. In nanoseconds.
                                              - name: wdMs
                                                type: long
                                                doc: The watchdog timeout that the first of them named. In milliseconds.
                                        doc: 'What was heard since the node stopped feeding. Null: it has not stopped yet.'
                                        default: null
                                  doc: The test, at that step.
                            - type: record
                              name: WatchdogJudged
                              doc: The test of a watchdog device is over.
                              fields:
                                - name: node
                                  type: string
                                  doc: The node that was tested.
                                - name: commandId
                                  type: string
                                  doc: Id of the command that asked for it.
                                - name: verdict
                                  type:
                                    - 'null'
                                    - type: record
                                      name: WatchdogVerdict
                                      doc: What the test of a watchdog device showed.
                                      fields:
                                        - name: device
                                          type: string
                                          doc: The device, as heartbeats name it in guardKind.
                                        - name: incarnation
                                          type: Incarnation
                                          doc: The incarnation that was tested, which tells the machine.
                                        - name: passed
                                          type: boolean
                                          doc: Whether the machine was reset in time.
                                        - name: result
                                          type: string
                                          doc: What was seen, for people.
                                  doc: 'What it showed. Null: it showed nothing.'
                                  default: null
                                - name: abandoned
                                  type:
                                    - 'null'
                                    - string
                                  doc: 'Why it showed nothing. Null: there is a verdict.'
                                  default: null
                            - type: record
                              name: GuestMaintenanceBegun
                              doc: The guest's probe only reports from now on.
                              fields:
                                - name: guest
                                  type: string
                                  doc: Name of the guest.
                                - name: who
                                  type: string
                                  doc: Who works on it.
                                - name: why
                                  type: string
                                  doc: Why; may be empty.
                                - name: durationMs
                                  type: long
                                  doc: For how much log time, in milliseconds.
                            - type: record
                              name: GuestMaintenanceEnded
                              doc: The guest's probe counts again.
                              fields:
                                - name: guest
                                  type: string
                                  doc: Name of the guest.
                                - name: reason
                                  type: string
                                  doc: Why it ended.
                            - type: record
                              name: ProbeExcused
                              doc: The guest does not answer its probe, but lives, and is left alone.
                              fields:
                                - name: guest
                                  type: string
                                  doc: Name of the guest.
                                - name: node
                                  type: string
                                  doc: Name of the node.
                                - name: epoch
                                  type: long
                                  doc: The epoch under which it runs.
                                - name: sign
                                  type:
                                    type: enum
                                    name: LifeSign
                                    doc: 'How a guest shows that it lives without answering its probe. REFUSES: it refuses
                                      the probe. WORKS: the machine is given time, for as long as it works its disks. REBOOTS:
                                      the machine was reset from inside.'
                                    symbols:
                                      - REFUSES
                                      - WORKS
                                      - REBOOTS
                                  doc: How it shows that it lives.
                                - name: detail
                                  type: string
                                  doc: What the node saw, in words, for people.
                            - type: record
                              name: GuestShutDown
                              doc: The guest was shut down from inside. That is no failure.
                              fields:
                                - name: guest
                                  type: string
                                  doc: Name of the guest.
                                - name: node
                                  type: string
                                  doc: Name of the node.
                                - name: stays
                                  type: boolean
                                  doc: True if it counts as stopped from now on, false if it is started again.
                            - type: record
                              name: RetryScheduled
                              doc: A guest in error will be tried again.
                              fields:
                                - name: guest
                                  type: string
                                  doc: Name of the guest.
                                - name: afterMs
                                  type: long
                                  doc: After how much log time, in milliseconds.
                            - type: record
                              name: ErrorRetried
                              doc: A guest in error is tried again, with all its restarts and relocations.
                              fields:
                                - name: guest
                                  type: string
                                  doc: Name of the guest.
                            - type: record
                              name: RestartsForgotten
                              doc: A person has seen to the guest's restarts.
                              fields:
                                - name: guest
                                  type: string
                                  doc: Name of the guest.
                            - type: record
                              name: ReadinessChanged
                              doc: What a node lacks to start a guest has changed.
                              fields:
                                - name: guest
                                  type: string
                                  doc: Name of the guest.
                                - name: node
                                  type: string
                                  doc: Name of the node.
                                - name: lacks
                                  type:
                                    - 'null'
                                    - string
                                  doc: 'The end of a sentence that begins with the node. Null: nothing.'
                                  default: null
                            - type: record
                              name: NodePassedOver
                              doc: A node could not start the guest. Other nodes are tried before it.
                              fields:
                                - name: guest
                                  type: string
                                  doc: Name of the guest.
                                - name: node
                                  type: string
                                  doc: Name of the node.
                            - type: record
                              name: NodeChecked
                              doc: A node has checked for the first time in this incarnation which guests it can start, or
                                has other memory for machines.
                              fields:
                                - name: node
                                  type: string
                                  doc: Name of the node.
                                - name: readiness
                                  type:
                                    type: record
                                    name: NodeReadiness
                                    doc: A node's last check of which guests it can start.
                                    fields:
                                      - name: incarnation
                                        type: Incarnation
                                        doc: The incarnation of that node.
                                      - name: atNs
                                        type: long
                                        doc: Reading of the node's witness clock, in nanoseconds since its boot.
                                      - name: memoryBytes
                                        type: long
                                        doc: Memory that machines can have on the node in all, those that run there included,
                                          in bytes.
                                  doc: What it found.
                            - type: record
                              name: BackupTimeNoted
                              doc: The last time for a guest's backup that has come. A backup is due if it is later than the
                                one noted before.
                              fields:
                                - name: guest
                                  type: string
                                  doc: Name of the guest.
                                - name: time
                                  type:
                                    type: long
                                    logicalType: timestamp-millis
                                  doc: That moment.
                            - type: record
                              name: GuestRenaming
                              doc: A guest gets another name as soon as nothing can be running it.
                              fields:
                                - name: guest
                                  type: string
                                  doc: Name of the guest.
                                - name: to
                                  type: string
                                  doc: The new name.
                            - type: record
                              name: GuestRenamed
                              doc: A guest has another name from now on.
                              fields:
                                - name: guest
                                  type: string
                                  doc: The new name.
                                - name: from
                                  type: string
                                  doc: The name until now.
                                - name: storedAs
                                  type: string
                                  doc: Name under which the nodes keep its data.
                            - type: record
                              name: DeletionBegun
                              doc: A guest's data is to be deleted on these nodes, once the guest is forgotten.
                              fields:
                                - name: guest
                                  type: string
                                  doc: Name of the guest.
                                - name: storedAs
                                  type: string
                                  doc: Name under which the nodes keep its data.
                                - name: nodes
                                  type:
                                    type: array
                                    items: string
                                  doc: Names of the nodes.
                            - type: record
                              name: DeleteVolume
                              doc: Replication on that node is to delete all that it keeps of a removed guest. It tries until
                                that is done.
                              fields:
                                - name: guest
                                  type: string
                                  doc: Name of the guest; equal to the record's key.
                                - name: epoch
                                  type: long
                                  doc: Number of this order, greater than any before in the cluster. The node files it and
                                    accepts nothing for this volume that is lower.
                                - name: node
                                  type: string
                                  doc: Name of the node.
                                - name: incarnation
                                  type: Incarnation
                                  doc: The life of that node for which the order holds.
                                - name: storedAs
                                  type: string
                                  doc: Name under which the nodes keep its data.
                            - type: record
                              name: DeletionAnswered
                              doc: A node has deleted a removed guest's data, or could not.
                              fields:
                                - name: guest
                                  type: string
                                  doc: Name of the guest.
                                - name: storedAs
                                  type: string
                                  doc: Name under which the nodes keep its data.
                                - name: node
                                  type: string
                                  doc: Name of the node.
                                - name: found
                                  type: boolean
                                  doc: True if the node had anything of it.
                                - name: failure
                                  type:
                                    - 'null'
                                    - string
                                  doc: 'Why it is not deleted yet, for people. Null: it is deleted.'
                                  default: null
                            - type: record
                              name: ReplacementOrdered
                              doc: A guest's volume is to be replaced by a backup at its next start. An earlier such order
                                is void.
                              fields:
                                - name: guest
                                  type: string
                                  doc: Name of the guest.
                                - name: node
                                  type: string
                                  doc: Name of the node that has the volume.
                                - name: who
                                  type: string
                                  doc: Who asked for it.
                                - name: replacement
                                  type: VolumeReplacement
                                  doc: The order.
                            - type: record
                              name: SnapshotNamed
                              doc: A named snapshot was asked for, or has been taken.
                              fields:
                                - name: guest
                                  type: string
                                  doc: Name of the guest.
                                - name: snapshot
                                  type:
                                    type: record
                                    name: NamedSnapshot
                                    doc: A snapshot that a person took. Retention keeps it until it is deleted.
                                    fields:
                                      - name: name
                                        type: string
                                        doc: Name of the snapshot.
                                      - name: command
                                        type: string
                                        doc: Id of the command that asked for it.
                                      - name: who
                                        type: string
                                        doc: Who asked for it.
                                      - name: at
                                        type:
                                          type: long
                                          logicalType: timestamp-millis
                                        doc: When it was asked for, by that person's wall clock.
                                      - name: beforeUpdate
                                        type: boolean
                                        doc: Whether a rollback to it is offered if the guest does not answer after its maintenance.
                                      - name: snapshot
                                        type:
                                          - 'null'
                                          - Snapshot
                                        doc: 'Its identity. Null: it is still being taken.'
                                        default: null
                                      - name: nodes
                                        type:
                                          type: array
                                          items: string
                                        doc: The nodes that have reported that they hold it.
                                  doc: It replaces one of the same name.
                            - type: record
                              name: SnapshotReleased
                              doc: A named snapshot is no longer kept.
                              fields:
                                - name: guest
                                  type: string
                                  doc: Name of the guest.
                                - name: name
                                  type: string
                                  doc: Name of the snapshot.
                                - name: reason
                                  type: string
                                  doc: Why, for people.
                            - type: record
                              name: RollbackOrdered
                              doc: A guest is to start from a named snapshot next time. An earlier such order is void.
                              fields:
                                - name: guest
                                  type: string
                                  doc: Name of the guest.
                                - name: who
                                  type: string
                                  doc: Who asked for it.
                                - name: replacement
                                  type:
                                    - 'null'
                                    - VolumeReplacement
                                  doc: 'The order. Null: the rollback is cancelled.'
                                  default: null
                            - type: record
                              name: PerformAction
                              doc: The order to do something to one run of a guest, at most once.
                              fields:
                                - name: guest
                                  type: string
                                  doc: Name of the guest.
                                - name: epoch
                                  type: long
                                  doc: The epoch under which it runs.
                                - name: node
                                  type: string
                                  doc: Name of the node.
                                - name: incarnation
                                  type: Incarnation
                                  doc: The incarnation of that node.
                                - name: command
                                  type: string
                                  doc: Id of the command that asked for it.
                                - name: who
                                  type: string
                                  doc: Who asked for it.
                                - name: action
                                  type:
                                    type: enum
                                    name: GuestAction
                                    doc: 'What a node does to a running guest. RESET: reset it. POWER_BUTTON: press its power
                                      button. DRIVES: insert the discs and add the disks of the specification. The others
                                      admit one viewer. SCREEN: to its screen. SERIAL: to its serial line. LOG: to its log.
                                      USAGE: to its recent load.'
                                    symbols:
                                      - RESET
                                      - POWER_BUTTON
                                      - DRIVES
                                      - SCREEN
                                      - SERIAL
                                      - LOG
                                      - USAGE
                                  doc: What is to be done.
                                - name: viewer
                                  type:
                                    - 'null'
                                    - string
                                  doc: 'SHA-256 of the viewer''s public key, in hexadecimal. Null: the action has no viewer.'
                                  default: null
                                - name: disks
                                  type:
                                    type: array
                                    items: MachineDisk
                                  doc: 'For DRIVES: those of the specification. Otherwise none.'
                            - type: record
                              name: MirrorChanged
                              doc: A machine's mirror is syncing, in sync, lost or off.
                              fields:
                                - name: guest
                                  type: string
                                  doc: Name of the guest.
                                - name: mirror
                                  type: Mirror
                                  doc: Its new state.
                            - type: record
                              name: MigrationChanged
                              doc: A live migration has begun, advanced or ended.
                              fields:
                                - name: guest
                                  type: string
                                  doc: Name of the guest.
                                - name: migration
                                  type:
                                    type: record
                                    name: Migration
                                    doc: The move of a running machine.
                                    fields:
                                      - name: source
                                        type: Runner
                                        doc: The run that it leaves.
                                      - name: target
                                        type: Runner
                                        doc: The run that takes over.
                                      - name: stage
                                        type:
                                          type: enum
                                          name: MigrationStage
                                          doc: 'Where a live migration stands. PREPARING: the target gets the disks. COPYING:
                                            it gets the memory. SWITCHED: it runs the machine, and the source still gets each
                                            write. ENDED: one volume counts again.'
                                          symbols:
                                            - PREPARING
                                            - COPYING
                                            - SWITCHED
                                            - ENDED
                                        doc: Where it stands.
                                      - name: failure
                                        type:
                                          - 'null'
                                          - string
                                        doc: 'Why it is to be given up, or was. Null: it is not.'
                                        default: null
                                      - name: doubted
                                        type: boolean
                                        doc: Whether the log was in doubt while it was open. Then neither volume is deleted.
                                        default: false
                                  doc: Its new state.
                                - name: kept
                                  type:
                                    - 'null'
                                    - string
                                  doc: 'Name of the node whose volume counts from here on. Null: it has not ended.'
                                  default: null
                          doc: What was decided.
                    doc: The decision, as it stands on cluster.events.
              - type: record
                name: JournalCheckpoint
                doc: 'One entity of the decision maker''s whole state after all inputs before it. The parts of a checkpoint
                  follow each other without another entry between them: a fold can begin behind the last.'
                fields:
                  - name: entry
                    type: long
                    doc: 1, 2, 3 … over all entries of the journal together, without a gap.
                  - name: version
                    type: int
                    doc: 'Version of the decision maker that wrote it: which fold belongs to it. 1 for the first.'
                  - name: part
                    type: int
                    doc: 1 for the first entity, one more for each.
                  - name: parts
                    type: int
                    doc: How many entities there are.
                  - name: key
                    type: string
                    doc: Key of the entity, as on cluster.state.
                  - name: value
                    type: bytes
                    doc: 'The entity: a value of cluster.state as it would stand there.'
                  - name: stateHash
                    type: string
                    doc: 'SHA-256 in hexadecimal digits over all parts: of each the length of its key in 4 bytes, the key,
                      the length of its value in 4 bytes, and the value.'
            doc: 'What is said: one of the records this topic carries.'
          - name: chain
            type:
              type: fixed
              name: ChainHash
              size: 32
            doc: SHA-256 of this field in the value before, 32 zero bytes for the first, and of all bytes of this value up
              to this field.
    dead.letters-value:
      schemaFormat: application/vnd.apache.avro;version=1.9.0
      x-subject: dead.letters-value
      x-version: 1
      x-derived-id: 1450152191
      schema:
        type: record
        name: DeadLettersValue
        namespace: dev.holdfast
        doc: 'Records that could not be used, as they were, with the reason. Written by: whichever service could not use the
          record. Key: where the record stands: topic@offset.'
        fields:
          - name: summary
            type: string
            doc: The record in one line, for people. Derived from the body; nothing reads it back.
          - name: body
            type:
              - type: record
                name: DeadLetter
                doc: A record that could not be used, as it was. It can be sent again once the reason is gone.
                fields:
                  - name: by
                    type: string
                    doc: 'The service that put it aside: "quorum", "recovery", "replication" or "heartbeat".'
                  - name: topic
                    type: string
                    doc: Topic where it stands.
                  - name: partition
                    type: int
                    doc: Partition where it stands; 0, unless someone added partitions.
                  - name: offset
                    type: long
                    doc: Offset where it stands.
                  - name: recordedAt
                    type:
                      type: long
                      logicalType: timestamp-millis
                    doc: 'Its timestamp: a wall clock, for people.'
                  - name: field
                    type: string
                    doc: 'What cannot be: "key", "value", "schema id", or the path of a field, for example body.seen[b].offset.'
                  - name: excerpt
                    type: string
                    doc: What was found there, shortened; empty if the reason says it.
                  - name: reason
                    type: string
                    doc: What is wrong, and what was expected.
                  - name: key
                    type:
                      - 'null'
                      - bytes
                    doc: 'Its key as it stands. Null: it has none.'
                    default: null
                  - name: value
                    type:
                      - 'null'
                      - bytes
                    doc: 'Its value as it stands. Null: it has none.'
                    default: null
            doc: 'What is said: one of the records this topic carries.'
