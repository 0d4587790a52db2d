#!/usr/bin/env bash
# Refuses an upgrade that would stop a ready pod while another one is not ready. With podManagementPolicy Parallel,
# Kubernetes replaces the pods from the highest index down, and waits only for those that it has replaced.
set -euo pipefail

# is_ready POD: asks what the pod's readiness probe asks.
is_ready() {
  # shellcheck disable=SC2016
  [[ $(timeout 5 bash -c 'exec 3<> "/dev/tcp/$0/9404" && printf "GET /health/ready HTTP/1.0\r\n\r\n" >&3 && cat <&3' \
    "$1.$DOMAIN" 2> /dev/null) == "HTTP/1."?" 200"* ]]
}

# find_conflict STATEFULSET PODS: prints the first stop that would leave two of its pods down.
find_conflict() {
  local index ready=
  for ((index = $2 - 1; index >= 0; index--)); do
    if is_ready "$1-$index"; then
      ready=$1-$index
    elif [[ -n $ready ]]; then
      echo "Kubernetes would stop $ready while $1-$index is not ready."
      return
    fi
  done
}

# kept COMPONENTS NEW: prints how many pods exist now and after the upgrade.
kept() {
  local old
  old=$(< "$RUNNING/$1")
  echo $((old < $2 ? old : $2))
}

find_conflicts() {
  find_conflict "$NAME" "$(kept brokers "$BROKERS")"
  [[ $SEPARATE_CONTROLLERS != true ]] || find_conflict "$NAME-controller" "$(kept controllers "$CONTROLLERS")"
}

if [[ ! -e $RUNNING/brokers || (-e $RUNNING/pods && $(< "$RUNNING/pods") == "$PODS") ]]; then
  echo "No pod is restarted."
  exit 0
fi

while conflicts=$(find_conflicts) && [[ -n $conflicts ]]; do
  if ((SECONDS >= ${PATIENCE_SECONDS:-90})); then
    echo "Refused, and nothing was changed: $conflicts Wait until it is ready. If this upgrade is its repair, set" \
      "pods.allowUnsafeRollout=true for this upgrade, and then delete that pod at once." >&2
    exit 1
  fi
  sleep 3
done
echo "No ready pod is stopped before an unready one."
