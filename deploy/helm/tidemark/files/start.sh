#!/usr/bin/env bash
# Starts the pod's node with the settings that differ between pods. Arguments go to "tidemark node", such as --check.
# After the word "recover", they go to "tidemark quorum recover".
set -euo pipefail

# The volume outlasts the release, and with it all that guard.sh compares.
marker=$VOLUME/logins-required
case $(< "${0%/*}/logins") in
  required) [[ -e $marker ]] || touch "$marker" || true ;; # A node also starts on a full disk.
  removed) rm -f "$marker" ;;
  *)
    if [[ -e $marker ]]; then
      echo "The data on this volume requires logins, and these values would open it to everybody. Uninstall the release," \
        "which keeps the data, and install it with the earlier values of tls and auth, or with auth.allowRemoval=true." >&2
      exit 1
    fi
    ;;
esac

index=${POD_NAME##*-}
host=$POD_NAME.$DOMAIN
id=$((FIRST_CONTROLLER_ID + index))
roles=() listeners=() advertised=() settings=()

if [[ $COMPONENT == broker ]]; then
  id=$((FIRST_BROKER_ID + index))
  roles+=(broker)
  listeners+=(CLIENTS://:9092 BROKERS://:9094)
  advertised+=("CLIENTS://$host:9092" "BROKERS://$host:9094")
  if [[ -v EXTERNAL_PORT ]]; then
    outside=${EXTERNAL_HOST:-$HOST_IP}
    [[ $outside != *:* ]] || outside="[$outside]"
    listeners+=(EXTERNAL://:9095)
    advertised+=("EXTERNAL://${outside//'{index}'/$index}:$((EXTERNAL_PORT + EXTERNAL_PORT_STEP * index))")
  fi
fi

if ((id >= FIRST_CONTROLLER_ID && id < FIRST_CONTROLLER_ID + CONTROLLERS)); then
  roles+=(controller)
  listeners+=(CONTROLLER://:9093)
  advertised+=("CONTROLLER://$host:9093")
fi

[[ ! -v ZONE_FILE ]] || ZONE=$(< "$ZONE_FILE")
if [[ -v ZONE ]]; then
  settings+=("broker.rack=${ZONE:?the pod has no zone. Before Kubernetes 1.35, racks.enabled needs racks.kubectlImage.}")
fi

command=(node)
if [[ ${1-} == recover ]]; then
  command=(quorum recover)
  shift
elif (($# == 0)) && [[ -e ${0%/*}/quorum-recovery ]]; then
  echo "The node does not start while the value quorumRecovery is set."
  trap 'exit 0' TERM # A container's first process has no default action.
  while [[ -e ${0%/*}/quorum-recovery ]]; do sleep 1; done
fi

export TIDEMARK_OPTS="${KAFKA_HEAP_OPTS:-} ${TIDEMARK_OPTS:-}"
IFS=,
settings+=("node.id=$id" "process.roles=${roles[*]}" "listeners=${listeners[*]}" "advertised.listeners=${advertised[*]}")
exec tidemark "${command[@]}" "${0%/*}/$COMPONENT.properties" "${settings[@]/#/--override=}" "$@"
