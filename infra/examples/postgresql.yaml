# PostgreSQL as Debian and Ubuntu install it. The package is on every node that may run it, and its own service is off there:
#   apt install postgresql && systemctl disable --now postgresql && systemctl mask postgresql
# Bring a database that you have: docs/machines.md#import-a-database. Everything left out has the default that guest.yaml shows.
name: postgres

# It refuses to run as root. The account has the same number on every node: './holdfast doctor' looks.
user: postgres
environment:
  PATH: /usr/lib/postgresql/15/bin:/usr/bin:/bin   # the version: another one does not open the same data
  PGDATA: ${volume}/data
command:
  - /bin/sh
  - -ec
  - |
    # The first start makes an empty database: whole or not at all.
    if [ ! -e "$PGDATA" ]; then
      # Not in the proof of a backup: an empty database would answer too.
      [ -z "$HOLDFAST_PROOF" ] || { echo "the backup holds no database" >&2; exit 1; }
      rm -rf "$PGDATA.new"
      initdb -D "$PGDATA.new" --encoding=UTF8 --locale=C.UTF-8 --auth-local=peer --auth-host=scram-sha-256
      echo "host all all samenet scram-sha-256" >> "$PGDATA.new/pg_hba.conf"
      mv "$PGDATA.new" "$PGDATA"
    fi
    # The server that wrote this file is dead, or this one was not started. Its number may be another process's by now.
    rm -f "$PGDATA/postmaster.pid" "${volume}"/.s.PGSQL.*
    # An orderly stop is a SIGTERM, on which PostgreSQL waits until all clients have left. On SIGINT it ends their sessions.
    trap 'kill -INT $server' TERM
    # Another database on this node may have the same port, so local connections have a folder of their own: psql -h FOLDER
    setpriv --pdeathsig KILL postgres -h "${address}" -p "${port}" -k "${volume}" &
    server=$!
    wait $server || { code=$?; wait $server || exit $code; }

# On machines of their own give it an address that moves with it: clients then find it wherever it runs.
# address: 10.77.0.50/24
# interface: eth0
port: 5432

# Answers once the database takes connections, not while it recovers.
probe:
  kind: command
  command: [pg_isready, --quiet, --host, "${address}", --port, "${port}"]
  interval: 2s
  timeout: 3s
  startWithin: 5m          # a large database replays its log for minutes after a crash; each further try gets twice as long

# The last checkpoint of an orderly stop writes everything that is in memory.
stopGrace: 1m

# A snapshot is to PostgreSQL like a loss of power, after which it recovers by itself: no freeze or CHECKPOINT is needed.
replication:
  interval: 1m

# Nothing limits it unless you say so.
# memory: 4GiB
# cpus: 2
