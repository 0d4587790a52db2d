#!/usr/bin/env bash
# Refuses an upgrade or a rollback that would strand data or votes, or drop the logins. The variables have the new
# values, and the files in $RUNNING the present ones. The cluster is contacted only if nodes would be removed.
set -euo pipefail

refuse() {
  echo "Refused, and nothing was changed: $*" >&2
  exit 1
}

if [[ ! -e $RUNNING/brokers ]]; then
  echo "This is the first installation."
  exit 0
fi
fixed=$(< "$RUNNING/fixed-values")
old_brokers=$(< "$RUNNING/brokers")
old_controllers=$(< "$RUNNING/controllers")

for value in $fixed; do
  [[ " $FIXED_VALUES " == *" $value "* ]] ||
    refuse "the cluster runs with $value. With another value, nodes would not find their data or each other." \
      "Keep it, or install a second release and mirror the topics."
done

if [[ $(< "$RUNNING/auth") == true && $AUTH != true && $AUTH_ALLOW_REMOVAL != true ]]; then
  refuse "the cluster requires logins, and these values would open it to everybody. Pass the values of auth again," \
    "or upgrade with auth.allowRemoval=true."
fi

if ((CONTROLLERS < old_controllers)); then
  quorum=$(tidemark quorum describe --json) || refuse "controllers can be removed only while the quorum works."
  for ((id = FIRST_CONTROLLER_ID + CONTROLLERS; id < FIRST_CONTROLLER_ID + old_controllers; id++)); do
    [[ ! $quorum =~ \"node\":$id,\"role\":\"(active|voter) ]] ||
      refuse "controller $id still votes. First run: tidemark quorum remove $id"
  done
fi

if ((BROKERS < old_brokers)); then
  mapfile -t ids < <(seq $((FIRST_BROKER_ID + BROKERS)) $((FIRST_BROKER_ID + old_brokers - 1)))
  tidemark brokers can-remove --wait 10s "${ids[@]}" ||
    refuse "going from $old_brokers to $BROKERS brokers needs 'tidemark brokers drain ID' first, for: ${ids[*]}"
fi
echo "No data and no vote is left behind."
