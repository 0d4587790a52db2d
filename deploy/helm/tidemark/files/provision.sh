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

# apply DESCRIPTION COMMAND...: after three failures the others get one attempt, so that the Job ends in time.
failures=()
apply() {
  retry $((${#failures[@]} < 3 ? ${PATIENCE_SECONDS:-60} : 0)) "${@:2}" || failures+=("$1")
}

all_brokers_run() {
  (($(tidemark brokers list --json | grep -ci '"state":"running"') >= BROKERS))
}

# set_topic NAME REPLICAS --partitions=N OPTION...: settings that delete records need CONFIRM=true.
set_topic() {
  local topics changes=("${@:3}") declared=${3#*=}
  tidemark topics create "$1" --if-not-exists --replicas="$2" "${@:3}" || return
  topics=$(tidemark topics list --json) || return
  if [[ $topics =~ \"topic\":\""$1"\",\"partitions\":([0-9]+) ]] && ((BASH_REMATCH[1] > declared)); then
    echo "'$1' keeps its ${BASH_REMATCH[1]} partitions, since the number cannot decrease to $declared."
    changes=("${@:4}")
  fi
  ((${#changes[@]} == 0)) || tidemark topics alter "$1" "${changes[@]}" ${CONFIRM:+--yes}
}

set_password() {
  local users command=add
  users=$(tidemark users list --json) || return
  [[ $users != *"\"user\":\"$1\""* ]] || command=set-password
  tidemark users "$command" "$1" --password-file="/etc/tidemark-passwords/$1"
}

topic() { apply "topic $1" set_topic "$@"; }
user() { apply "user $1" set_password "$1"; }
acl() { apply "ACL $*" tidemark acls add "$@"; }

# New topics are spread over the brokers that run.
retry 180 all_brokers_run || echo "Not all brokers run; continuing with the others."
# shellcheck source=/dev/null
source /etc/tidemark/declared.sh

if ((${#failures[@]} > 0)); then
  echo "Failed to apply these, for the reasons above; all other declarations were applied:" >&2
  printf '  %s\n' "${failures[@]}" >&2
  exit 1
fi
