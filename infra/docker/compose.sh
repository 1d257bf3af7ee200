# shellcheck shell=bash
# Sets the array "compose" to the command of Docker Compose: the program of its own, or the plugin.
compose=(docker-compose)
command -v "${compose[0]}" > /dev/null || compose=(docker compose)
"${compose[@]}" version > /dev/null 2>&1 || { echo "Docker Compose is missing. On Debian: apt-get install docker.io docker-compose" >&2; exit 2; }
docker version > /dev/null 2>&1 || { echo "Docker does not answer. Start it, and run this as a user who may use it." >&2; exit 2; }
