#!/usr/bin/env bash
# Unregisters the brokers whose pods were removed. The command refuses one that runs or has replicas.
set -euo pipefail

# An upgrade may be the repair of a cluster that is down, and must not fail here.
if ! registered=$(tidemark brokers list --json); then
  echo "The cluster does not answer. If brokers were removed, run 'tidemark brokers unregister ID' later."
  exit 0
fi

while read -r broker; do
  [[ $broker =~ \"$NAME-([0-9]+)\."$DOMAIN" ]] || continue
  index=${BASH_REMATCH[1]}
  ((index >= BROKERS)) || continue
  tidemark brokers unregister --if-exists --wait 3m $((FIRST_BROKER_ID + index))
done <<< "$registered"
