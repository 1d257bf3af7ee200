# MariaDB as Debian and Ubuntu install it. The package is on every node that may run it, and its own service is off there:
#   apt install mariadb-server && systemctl disable --now mariadb && systemctl mask mariadb
# Bring a database that you have: docs/machines.md#import-a-database. Everything left out has the default that guest.yaml shows.
name: mariadb

# The account has the same number on every node: './holdfast doctor' looks.
user: mysql
environment:
  data: ${volume}/data
command:
  - /bin/sh
  - -ec
  - |
    # The first start makes an empty database: whole or not at all.
    if [ ! -e "$data" ]; then
      # Not in the proof of a backup: an empty database would answer too.
      [ -z "$HOLDFAST_PROOF" ] || { echo "the backup holds no database" >&2; exit 1; }
      rm -rf "$data.new"
      mariadb-install-db --datadir="$data.new" --skip-test-db --auth-root-socket-user=mysql >&2
      mv "$data.new" "$data"
    fi
    # SIGTERM stops it in order. Its socket is /run/mysqld/mysqld.sock on the node where it runs: 'sudo mariadb' gets in.
    exec /usr/sbin/mariadbd --datadir="$data" --bind-address="${address}" --port="${port}" --pid-file="$data/mariadbd.pid"

# On machines of their own give it an address that moves with it: clients then find it wherever it runs.
# address: 10.77.0.51/24
# interface: eth0
port: 3306

# Answers once the database takes connections, not while it recovers. Asked as the user mysql, who needs no password here.
probe:
  kind: command
  command: [mariadb-admin, --connect-timeout=2, ping]
  interval: 2s
  timeout: 3s
  startWithin: 5m          # a large database recovers for minutes after a crash; each further try gets twice as long

stopGrace: 1m
replication:
  interval: 1m
