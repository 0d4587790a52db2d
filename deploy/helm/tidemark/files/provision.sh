#!/usr/bin/env bash
# Creates and updates the topics, users and ACLs of the values. Deletes nothing. A declaration that fails does not keep
# the others from being applied.
set -euo pipefail

# retry SECONDS COMMAND...: pods may be starting or restarting.
retry() {
  local deadline=$((SECONDS + $1))
  until "${@:2}"; do
    ((SECONDS < deadline)) || return 1
    sleep 3
  done
}

all_brokers_run() {
  (($(tidemark brokers list --json | grep -ci '"state":"running"') >= BROKERS))
}

options=(--keep-going --keep-layout --confirm-partitions)
for topic in $CONFIRMED_TOPICS; do
  options+=("--confirm-topic=$topic")
done

# New topics are spread over the brokers that run.
retry 180 all_brokers_run || echo "Not all brokers run; continuing with the others."
retry "${PATIENCE_SECONDS:-120}" tidemark apply --file=/etc/tidemark/declared.yaml "${options[@]}"
