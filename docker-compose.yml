# A Holdfast cluster of three nodes on one computer. docs/compose.md explains it.
#
# A node is a group of containers that share an address, a process namespace and a volume. One container runs the guard and
# the guests. Each service (broker, heartbeat, recovery, replication, quorum) has its own, and can be restarted alone.
# The container "init" writes the configuration once, with the addresses of all nodes.
#
#   infra/docker/up                       build and start the cluster, a database under load and a Kafka UI (profile demo)
#   infra/docker/client                   print the settings for a Kafka client on this host
#
#   ./holdfast --version                  build the jars for the image
#   docker-compose up -d                  build the image, create the cluster and start it
#   docker-compose run --rm --no-deps cli status   run a holdfast command; without --no-deps, a killed node starts first
#   https://localhost:8443                the web console; docs/compose.md says how to log in
#   docker kill holdfast-a                pull the plug of node a: all its containers die
#   docker-compose up -d                  switch it on again
#   docker-compose restart a-quorum       restart one service. Guests run on without broker, quorum or replication, but the
#                                         writes of a mirrored VM wait while replication is down
#   docker-compose --profile full up -d   also start Kafbat UI (http://localhost:8080), Prometheus (9090) and Grafana (3000)
#   docker-compose --profile demo --profile full down   stop everything in order; -v also deletes all data
#
# After a reboot of the host, Docker may not start every container. docs/compose.md has a systemd unit that starts them.
#
# The cluster has access control (docs/security.md). Its keys and passwords are in the volume "cluster".
#
# A schema registry runs beside the nodes. Holdfast gets its schema ids there once, when it creates the cluster, and does not
# need it afterwards. To use no registry, set HOLDFAST_REGISTRY_URL= (empty) before the first start.
#
# If the host cannot pull images, run infra/docker/base && infra/docker/images, and select the local images:
#   export HOLDFAST_BASE=holdfast/base HOLDFAST_REGISTRY_IMAGE=holdfast/registry HOLDFAST_PROMETHEUS_IMAGE=holdfast/prometheus
# With the jar of Kafdrop: HOLDFAST_KAFDROP_JAR=FILE infra/docker/images kafdrop; export HOLDFAST_KAFDROP_IMAGE=holdfast/kafdrop
version: "2.4"

# A machine: its guard, which is the parent of all its guests.
x-machine: &machine
  image: holdfast/node
  # Nobody in particular: no part of a node has to be root, unless its guests have addresses of their own, or ZFS.
  user: "10001:10001"
  # Reaps what ends as a child of nobody.
  init: true
  # All that a node keeps is in its volume.
  read_only: true
  # One that cannot start, for example because its volume is in use, is tried again. Also after a reboot of the host.
  restart: unless-stopped
  # An orderly stop ends the guests first.
  stop_grace_period: 60s
  depends_on:
    init: {condition: service_completed_successfully}
  healthcheck:
    # The node holds its lease, its guard is armed: it takes guests.
    test: [CMD, healthy]
    interval: 5s
    timeout: 5s
    retries: 3
    start_period: 180s

# One of its services. A guest's end is proven by looking at processes, so all of a machine see each other's.
x-service: &service
  image: holdfast/node
  user: "10001:10001"
  read_only: true
  restart: unless-stopped
  stop_grace_period: 60s

x-a: &a {network_mode: "service:a", pid: "service:a", volumes: ["a:/data/a", "a-tmp:/tmp"]}
x-b: &b {network_mode: "service:b", pid: "service:b", volumes: ["b:/data/b", "b-tmp:/tmp"]}
x-c: &c {network_mode: "service:c", pid: "service:c", volumes: ["c:/data/c", "c-tmp:/tmp"]}

services:
  # Once in the life of the cluster: makes the folders of the nodes in their empty volumes. It refuses to touch a volume
  # that holds anything, and no node ever does this by itself.
  init:
    image: holdfast/node
    user: "10001:10001"
    build:
      context: .
      dockerfile: infra/docker/Dockerfile
      args:
        BASE: ${HOLDFAST_BASE:-eclipse-temurin:25-jre}
    entrypoint: [sh, -c]
    environment: {REGISTRY_URL: "${HOLDFAST_REGISTRY_URL-http://registry:8080/apis/ccompat/v7}"}
    command:
      - >
        test -e /data/cluster.yaml ||
        exec holdfast init --secure --address a=10.77.0.11 --address b=10.77.0.12 --address c=10.77.0.13
        --profile ${HOLDFAST_PROFILE:-default} $${REGISTRY_URL:+--registry-url "$$REGISTRY_URL"}
    volumes: ["cluster:/data", "a:/data/a", "b:/data/b", "c:/data/c"]
    network_mode: none

  a:
    <<: *machine
    container_name: holdfast-a
    hostname: a
    command: [node, run, /data/a, --service, guard]
    volumes: ["a:/data/a", "a-tmp:/tmp"]
    networks: {machines: {ipv4_address: 10.77.0.11, aliases: [a.holdfast]}}
    # For clients on this host: Kafka, with a certificate, and the schemas.
    ports: ["127.0.0.1:29091:19087", "127.0.0.1:29191:19095"]

  a-broker:
    <<: [*service, *a]
    container_name: holdfast-a-broker
    command: [node, run, /data/a, --service, broker]
    environment: {HOLDFAST_FORWARDED_ADDRESS: "127.0.0.1:29091"}
    depends_on: [a]

  a-quorum:
    <<: [*service, *a]
    container_name: holdfast-a-quorum
    command: [node, run, /data/a, --service, quorum]
    depends_on: [a]

  a-recovery:
    <<: [*service, *a]
    container_name: holdfast-a-recovery
    command: [node, run, /data/a, --service, recovery]
    depends_on: [a]

  a-replication:
    <<: [*service, *a]
    container_name: holdfast-a-replication
    command: [node, run, /data/a, --service, replication]
    depends_on: [a]

  # The last to start and the first to stop: it has the guests ended while the others still work.
  a-heartbeat:
    <<: [*service, *a]
    container_name: holdfast-a-heartbeat
    command: [node, run, /data/a, --service, heartbeat]
    depends_on: [a-broker, a-quorum, a-recovery, a-replication]

  b:
    <<: *machine
    container_name: holdfast-b
    hostname: b
    command: [node, run, /data/b, --service, guard]
    volumes: ["b:/data/b", "b-tmp:/tmp"]
    networks: {machines: {ipv4_address: 10.77.0.12, aliases: [b.holdfast]}}
    ports: ["127.0.0.1:29092:19087", "127.0.0.1:29192:19095"]

  b-broker:
    <<: [*service, *b]
    container_name: holdfast-b-broker
    command: [node, run, /data/b, --service, broker]
    environment: {HOLDFAST_FORWARDED_ADDRESS: "127.0.0.1:29092"}
    depends_on: [b]

  b-quorum:
    <<: [*service, *b]
    container_name: holdfast-b-quorum
    command: [node, run, /data/b, --service, quorum]
    depends_on: [b]

  b-recovery:
    <<: [*service, *b]
    container_name: holdfast-b-recovery
    command: [node, run, /data/b, --service, recovery]
    depends_on: [b]

  b-replication:
    <<: [*service, *b]
    container_name: holdfast-b-replication
    command: [node, run, /data/b, --service, replication]
    depends_on: [b]

  b-heartbeat:
    <<: [*service, *b]
    container_name: holdfast-b-heartbeat
    command: [node, run, /data/b, --service, heartbeat]
    depends_on: [b-broker, b-quorum, b-recovery, b-replication]

  c:
    <<: *machine
    container_name: holdfast-c
    hostname: c
    command: [node, run, /data/c, --service, guard]
    volumes: ["c:/data/c", "c-tmp:/tmp"]
    networks: {machines: {ipv4_address: 10.77.0.13, aliases: [c.holdfast]}}
    ports: ["127.0.0.1:29093:19087", "127.0.0.1:29193:19095"]

  c-broker:
    <<: [*service, *c]
    container_name: holdfast-c-broker
    command: [node, run, /data/c, --service, broker]
    environment: {HOLDFAST_FORWARDED_ADDRESS: "127.0.0.1:29093"}
    depends_on: [c]

  c-quorum:
    <<: [*service, *c]
    container_name: holdfast-c-quorum
    command: [node, run, /data/c, --service, quorum]
    depends_on: [c]

  c-recovery:
    <<: [*service, *c]
    container_name: holdfast-c-recovery
    command: [node, run, /data/c, --service, recovery]
    depends_on: [c]

  c-replication:
    <<: [*service, *c]
    container_name: holdfast-c-replication
    command: [node, run, /data/c, --service, replication]
    depends_on: [c]

  c-heartbeat:
    <<: [*service, *c]
    container_name: holdfast-c-heartbeat
    command: [node, run, /data/c, --service, heartbeat]
    depends_on: [c-broker, c-quorum, c-recovery, c-replication]

  # The command line, with nothing but cluster.yaml: makes topics and first settings, waits until all nodes have joined,
  # and ends. "docker-compose run --rm --no-deps cli COMMAND" is the way to all other commands.
  cli:
    image: holdfast/node
    user: "10001:10001"
    command: [up]
    # A first try may end before the registry answers, or on a busy machine before the brokers have settled; the next
    # takes up what it began.
    restart: on-failure:10
    depends_on: [a-heartbeat, b-heartbeat, c-heartbeat]
    volumes: ["cluster:/data"]
    networks: [machines]

  # The web console. It reads as the auditor, and sends changes with the password of whoever is logged in.
  console:
    <<: *service
    container_name: holdfast-console
    command: [console, --listen, "0.0.0.0:8443", --name, localhost, --self-signed, --state, /console]
    environment: {HOLDFAST_JAVA_OPTS: "-XX:+ExitOnOutOfMemoryError"}
    depends_on:
      init: {condition: service_completed_successfully}
    volumes: ["cluster:/data:ro", "console:/console"]
    tmpfs: ["/tmp:exec,mode=1777"]
    ports: ["127.0.0.1:8443:8443"]
    networks: [machines]

  # Keeps what it was given in its volume: with other ids after a loss it would be of no use to whoever reads the log.
  registry:
    container_name: holdfast-registry
    image: ${HOLDFAST_REGISTRY_IMAGE:-apicurio/apicurio-registry:3.3.3}
    restart: unless-stopped
    # The volume belongs to root.
    user: "0"
    environment: {APICURIO_DATASOURCE_URL: "jdbc:h2:file:/data/registry"}
    volumes: ["registry:/data"]
    networks: [machines]

  # Waits for the cluster, adds the database shop-db, makes the certificate of Kafdrop, and ends.
  demo:
    image: holdfast/node
    user: "10001:10001"
    profiles: [demo]
    entrypoint: [bash, /opt/holdfast/infra/docker/demo/prepare]
    depends_on: [cli]
    volumes: ["cluster:/data", "kafdrop:/kafdrop-login"]
    networks: [machines]

  # Writes five rows a second to shop-db, and says when it stops answering and where it answers again.
  load:
    <<: *service
    container_name: holdfast-load
    profiles: [demo]
    stop_grace_period: 1s
    entrypoint: [java, -Xmx32m, "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", -cp, "/opt/holdfast/lib/*"]
    command: [dev.holdfast.lab.load.LightLoad, "9092", a=10.77.0.11, b=10.77.0.12, c=10.77.0.13]
    depends_on:
      demo: {condition: service_completed_successfully}
    networks: [machines]

  # The Kafka UI that the tests run. It is an auditor, and anybody on this host can open it.
  kafdrop:
    image: ${HOLDFAST_KAFDROP_IMAGE:-obsidiandynamics/kafdrop:4.2.0}
    container_name: holdfast-kafdrop
    user: "10001:10001"
    restart: unless-stopped
    profiles: [demo]
    depends_on:
      demo: {condition: service_completed_successfully}
    volumes: ["kafdrop:/kafdrop-login:ro"]
    environment:
      JAVA_TOOL_OPTIONS: -Xmx256m -XX:+UseSerialGC -XX:TieredStopAtLevel=1
      KAFKA_BROKERCONNECT: a.holdfast:19092,b.holdfast:19092,c.holdfast:19092
      KAFKA_PROPERTIES_FILE: /kafdrop-login/kafdrop.properties
      # Each node serves the schemas, so the loss of one changes nothing.
      SCHEMAREGISTRY_CONNECT: http://a.holdfast:19095,http://b.holdfast:19095,http://c.holdfast:19095
      MESSAGE_FORMAT: AVRO
      MESSAGE_KEYFORMAT: DEFAULT
      TOPIC_CREATEENABLED: "false"
      TOPIC_DELETEENABLED: "false"
      # By default it also serves its settings and its heap.
      MANAGEMENT_ENDPOINTS_WEB_EXPOSURE_INCLUDE: health
    ports: ["127.0.0.1:9000:9000"]
    networks: [machines]

  # For looking only: it is an auditor. Its port is this machine's own, as are the next two: there nobody has to say who they
  # are. Only root may read the password.
  ui:
    image: ${HOLDFAST_UI_IMAGE:-ghcr.io/kafbat/kafka-ui:v1.3.0}
    restart: unless-stopped
    profiles: [full]
    user: "0"
    volumes: ["cluster:/cluster:ro"]
    environment:
      # Spring makes each file there a property, and resolves placeholders before Kafka's client sees them.
      SPRING_CONFIG_IMPORT: configtree:/cluster/security/
      KAFKA_CLUSTERS_0_NAME: holdfast
      KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS: a.holdfast:19096,b.holdfast:19096,c.holdfast:19096
      KAFKA_CLUSTERS_0_PROPERTIES_SECURITY_PROTOCOL: SASL_SSL
      KAFKA_CLUSTERS_0_PROPERTIES_SASL_MECHANISM: SCRAM-SHA-512
      KAFKA_CLUSTERS_0_PROPERTIES_SASL_JAAS_CONFIG: >-
        org.apache.kafka.common.security.scram.ScramLoginModule required username="auditor"
        password="$${auditor.password}";
      KAFKA_CLUSTERS_0_PROPERTIES_SSL_TRUSTSTORE_TYPE: PEM
      KAFKA_CLUSTERS_0_PROPERTIES_SSL_TRUSTSTORE_LOCATION: /cluster/security/authority.pem
      # Of a cluster without a registry, any node shows the schemas: HOLDFAST_UI_REGISTRY_URL=http://a.holdfast:19095
      KAFKA_CLUSTERS_0_SCHEMAREGISTRY: ${HOLDFAST_UI_REGISTRY_URL:-http://registry:8080/apis/ccompat/v7}
      KAFKA_CLUSTERS_0_READONLY: "true"
      # Where a specification may hold a password; "value" is a record inside an entry of the journal.
      KAFKA_CLUSTERS_0_MASKING_0_TYPE: REPLACE
      KAFKA_CLUSTERS_0_MASKING_0_FIELDSNAMEPATTERN: password|environment|command|url|path|freeze|thaw|value
      KAFKA_CLUSTERS_0_MASKING_0_REPLACEMENT: (masked)
      KAFKA_CLUSTERS_0_MASKING_0_TOPICVALUESPATTERN: .*
    ports: ["127.0.0.1:8080:8080"]
    networks: [machines]

  prometheus:
    image: ${HOLDFAST_PROMETHEUS_IMAGE:-prom/prometheus:v3.5.0}
    restart: unless-stopped
    profiles: [full]
    command: [--config.file=/etc/prometheus/prometheus.yml, --storage.tsdb.path=/prometheus]
    volumes: ["./infra/prometheus:/etc/prometheus:ro", "prometheus:/prometheus"]
    ports: ["127.0.0.1:9090:9090"]
    networks: [machines]

  grafana:
    image: ${HOLDFAST_GRAFANA_IMAGE:-grafana/grafana:12.0.2}
    restart: unless-stopped
    profiles: [full]
    environment: {GF_AUTH_ANONYMOUS_ENABLED: "true"}
    volumes:
      - ./infra/grafana/provisioning:/etc/grafana/provisioning:ro
      - ./infra/grafana/holdfast.json:/var/lib/grafana/dashboards/holdfast.json:ro
    ports: ["127.0.0.1:3000:3000"]
    networks: [machines]

networks:
  machines:
    ipam:
      config: [{subnet: 10.77.0.0/24}]

# What the containers of one machine have for temporary files: also the socket of its guard, so nobody else has it.
x-tmp: &tmp {driver_opts: {type: tmpfs, device: tmpfs, o: "mode=1777"}}

volumes:
  cluster:
  console:
  kafdrop:
  a:
  b:
  c:
  a-tmp: *tmp
  b-tmp: *tmp
  c-tmp: *tmp
  registry:
  prometheus:
