# shellcheck shell=bash
# Sourced after java.sh: the distributions of earlier releases.

# The release that tests of upgrades begin with, unless they are given another one.
released=4e899b5ec

# build_in CLONE: leaves out the class caches, which take longer to make than they save in a test. The first release has
# no function for that.
build_in() {
  if grep -q '^build_product()' "$1/scripts/lib/java.sh"; then
    # shellcheck disable=SC2016 # The inner shell expands it.
    "$BASH" -euo pipefail -c 'source "$1/scripts/lib/java.sh"; build_product' build "$1"
  else
    "$1/scripts/build"
  fi
}

# distribution_of DIR|COMMIT: prints the directory of a distribution; builds a commit of this clone the first time.
distribution_of() {
  local commit clone
  if [[ -d $1 ]]; then
    printf '%s\n' "$1"
    return
  fi
  commit=$(git -C "$root" rev-parse --quiet --verify --end-of-options "$1^{commit}") ||
    die "$1 is neither a directory nor a commit of this clone; a shallow clone needs git fetch --unshallow."
  clone=$root/deploy/target/releases/$commit
  if [[ ! -e $clone/built ]]; then
    echo "${0##*/}: building $1 first, which takes some minutes." >&2
    rm -rf -- "$clone"
    (
      set -o pipefail
      { git clone --quiet --shared --no-checkout -- "$root" "$clone" &&
        git -C "$clone" checkout --quiet --detach "$commit" && build_in "$clone"; } 2>&1 |
        keep_reporting "building $1"
    ) || die "failed to build $1."
    touch -- "$clone/built"
  fi
  printf '%s\n' "$clone/deploy/target/tidemark"
}
