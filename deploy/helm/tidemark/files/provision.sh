#!/usr/bin/env bash
# Creates and updates the topics, users and ACLs of the values. Deletes nothing.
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

# topic NAME REPLICAS OPTION...
topic() {
  retry 60 tidemark topics create "$1" --if-not-exists --replicas="$2" "${@:3}"
  retry 60 tidemark topics alter "$1" "${@:3}"
}

set_password() {
  local users command=add
  users=$(tidemark users list --json) || return
  [[ $users != *"\"user\":\"$1\""* ]] || command=set-password
  tidemark users "$command" "$1" --password-file="/etc/tidemark-passwords/$1"
}

user() { retry 60 set_password "$1"; }
acl() { retry 60 tidemark acls add "$@"; }

# New topics are spread over the brokers that run.
retry 180 all_brokers_run || echo "Not all brokers run; continuing with the others."
# shellcheck source=/dev/null
source /etc/tidemark/declared.sh
