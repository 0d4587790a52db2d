#!/usr/bin/env bash
# Runs Tidemark's tool of this script's name, with Kafka's options; docs/reference/kafka-tools.md lists them.
self=$(readlink -f -- "${BASH_SOURCE[0]}")
exec "${self%/*}/tidemark" "${self##*/}" "$@"
