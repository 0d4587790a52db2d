#!/usr/bin/env bash
# Runs Tidemark's tool of this script's name, with Kafka's options; docs/reference/kafka-tools.md lists them.
self=$(readlink -f -- "${BASH_SOURCE[0]}")
tool=${self##*/}
tool=${tool%.sh}

# In a node's container KAFKA_OPTS is the node's. A tool would fail to open the node's JMX ports a second time.
read -r -d '' -a inherited <<< "${KAFKA_OPTS-}"
export KAFKA_OPTS=
for flag in ${inherited[@]+"${inherited[@]}"}; do
  case $flag in
    -Dcom.sun.management.jmxremote* | -javaagent:*jmx* | -javaagent:*prometheus* | -javaagent:*jolokia*) ;;
    *) KAFKA_OPTS+=" $flag" ;;
  esac
done

exec "${self%/*}/tidemark" "$tool.sh" "$@"
