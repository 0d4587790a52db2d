#!/usr/bin/env bash
# For "helm test": the cluster is healthy, each broker's advertised addresses are open, and records are read back.
set -euo pipefail

dial() {
  echo "Connecting to $1:$2"
  timeout 10 bash -c ": <> /dev/tcp/$1/$2"
}

tidemark cluster status --wait 2m
for ((index = 0; index < BROKERS; index++)); do
  dial "$NAME-$index.$DOMAIN" 9092
  if [[ -v EXTERNAL_PORT && -n ${EXTERNAL_HOST-} ]]; then
    dial "${EXTERNAL_HOST//'{index}'/$index}" $((EXTERNAL_PORT + EXTERNAL_PORT_STEP * index))
  fi
done
tidemark verify --duration 5s
