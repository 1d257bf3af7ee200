# The database of the profile demo. It has the address of the node that runs it, and prefers a, which the manual kills.
name: shop-db
command:
  - ${java}
  - -Xmx64m
  - -XX:+UseSerialGC
  - -XX:TieredStopAtLevel=1
  - -cp
  - ${holdfast.lib}/holdfast-cli-0.1.0-SNAPSHOT.jar:${holdfast.lib}/hsqldb-2.7.4.jar
  - dev.holdfast.cli.demo.DatabaseGuest
  - --volume=${volume}
  - --address=${address}
  - --port=${port}
port: 9092
probe:
  kind: sql
  url: jdbc:hsqldb:hsql://${address}:${port}/shop
  user: shop
  password: shop
  query: VALUES 1
  timeout: 5s
replication:
  interval: 5s
nodes:
  preferred: [a]
