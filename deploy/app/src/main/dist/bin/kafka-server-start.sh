#!/usr/bin/env bash
# Runs a node: kafka-server-start.sh [-daemon] server.properties [--override KEY=VALUE]...
# KAFKA_HEAP_OPTS and KAFKA_OPTS add JVM flags. With -daemon the node's log goes to LOG_DIR, or else to logs/.
set -euo pipefail

self=$(readlink -f -- "${BASH_SOURCE[0]}")
home=${self%/bin/*}
export TIDEMARK_OPTS="${KAFKA_HEAP_OPTS:-} ${KAFKA_OPTS:-} ${TIDEMARK_OPTS:-}"

# Kafka accepts the option with one dash too.
for argument in "$@"; do
  [[ ${argument%%=*} != -override ]] || argument=-$argument
  shift
  set -- "$@" "$argument"
done

if [[ ${1-} != -daemon ]]; then
  exec "$home/bin/tidemark" node "$@"
fi
shift
log=${LOG_DIR:-$home/logs}/kafkaServer.out
mkdir -p -- "${log%/*}"
: > "$log"
nohup "$home/bin/tidemark" node "$@" >> "$log" 2>&1 < /dev/null &
echo "The node's log is $log" >&2
