# shellcheck shell=bash
# Sourced by the scripts beside it: where the project is, which JDK and which Maven to build it with.

root=$(cd -- "${BASH_SOURCE[0]%/*}/../.." && pwd)
distribution=$root/deploy/target/tidemark
# Exists if classes were compiled without the linters.
unlinted=$root/target/unlinted
# The seconds after which a silent step says that it still runs.
longest_silence=10

# shellcheck source=../../deploy/app/src/main/dist/bin/java-home.sh
source "$root/deploy/app/src/main/dist/bin/java-home.sh"

# die SENTENCE: says why and ends the script.
die() {
  echo "${0##*/}: $*" >&2
  exit 1
}

# need_jdk: exports JAVA_HOME, the JDK that everything of ours runs on.
need_jdk() {
  find_java_home javac || die "needs a JDK $JAVA_RELEASE_NEEDED or newer: install one (for example from" \
    "https://adoptium.net) and set JAVA_HOME to where it is."
  export JAVA_HOME=$java_home
}

# run_maven ARGUMENT...: runs Maven on the whole project, on the JDK that need_jdk found.
run_maven() {
  command -v mvn > /dev/null || die "needs Maven 3.10 or newer: install it (for example with" \
    "\"brew install maven\", or from https://maven.apache.org) so that mvn is on the PATH."
  need_jdk
  # Maven itself warns about its own libraries on a new Java; .mvn/jvm.config has the rest of its flags.
  local quiet="--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow"
  local memory="-Xms1g -Xmn600m"
  [[ $OSTYPE != linux* ]] || memory+=" -XX:+UseTransparentHugePages"
  MAVEN_OPTS="$quiet $memory ${MAVEN_OPTS:-}" \
    mvn --batch-mode --no-transfer-progress -Dstyle.color=never --file "$root/pom.xml" "$@"
}

# build_product [ARGUMENT...]: packs the distribution, and names each module when it begins. It builds no tests and runs
# no linter.
build_product() {
  # What an earlier build left would stay: a jar of an older version, a cache of another Java.
  rm -rf -- "$distribution" "$root"/deploy/target/tidemark-*.tar.gz
  build_without_lint -Dmaven.test.skip "$@"
  touch -- "$distribution/bin"
}

# build_harness NAME: builds testing/NAME and the distribution unless they are up to date, and sets class_path.
build_harness() {
  local target=$root/testing/$1/target
  if newer_sources "$target/classpath" "$root"/{common/sim,testing} || newer_sources "$distribution/bin"; then
    echo "${0##*/}: building the product and testing/$1 first." >&2
    rm -rf -- "$distribution"
    build_without_lint -DskipTests --projects "testing/$1" --also-make
    touch -- "$target/classpath" "$distribution/bin"
  fi
  need_jdk
  [[ -e $distribution/lib/node.aot ]] || make_class_cache
  class_path=$target/classes:$(< "$target/classpath")
}

build_without_lint() {
  mkdir -p -- "${unlinted%/*}" && touch -- "$unlinted"
  run_maven -Dlint.skip --threads 1C package "$@" | show_progress | keep_reporting building
}

make_class_cache() {
  echo "  making class caches, which takes a minute or two" >&2
  "$distribution/bin/make-class-cache" | keep_reporting "making class caches" ||
    echo "${0##*/}: without the caches, starting takes twice as long." >&2
}

# built_version: prints the version of the distribution.
built_version() {
  "$distribution/bin/tidemark" --version | cut -d ' ' -f 2
}

# pack_archive FOLDER: writes the distribution to FOLDER/tidemark-VERSION.tar.gz.
pack_archive() {
  local name links options=()
  name=tidemark-$(built_version)
  # The files belong to root, whoever has built them. Each tar has its own options for that.
  case $(tar --version 2>&1) in
    *GNU*) options=(--owner=0 --group=0 --numeric-owner --sort=name) ;;
    bsdtar*) options=(--uid 0 --gid 0 --numeric-owner --no-xattrs) ;;
  esac
  # A link gives the top folder its name. Without COPYFILE_DISABLE, macOS adds files named ._*.
  links=$(mktemp -d "$distribution-archive.XXXXXX")
  ln -s -- "$distribution" "$links/$name"
  COPYFILE_DISABLE=1 tar -czhf "$1/$name.tar.gz" ${options[@]+"${options[@]}"} -C "$links" "$name"
  rm -rf -- "$links"
}

# show_progress: reduces the output of Maven to a line for each module, and its errors.
show_progress() {
  local line module='^\[INFO\] Building ([a-z]+/[a-z-]+) [^ ]+ +\[([0-9]+/[0-9]+)\]'
  while IFS= read -r line; do
    if [[ $line =~ $module ]]; then
      printf '  %-22s %s\n' "${BASH_REMATCH[1]}" "${BASH_REMATCH[2]}"
    elif [[ $line == '[ERROR]'* || $line == '[FATAL]'* ]]; then
      printf '%s\n' "$line"
    fi
  done
}

# keep_reporting ACTIVITY: copies its input to stderr, and says "still ACTIVITY" whenever no line has come for a while.
keep_reporting() {
  local line='' piece status asked begun=$SECONDS
  while :; do
    asked=$SECONDS status=0 piece=
    IFS= read -r -t "$longest_silence" piece || status=$?
    line+=$piece
    if ((status == 0)); then
      printf '%s\n' "$line"
      line=
      continue
    fi
    # Bash 3 has the same status for a timeout as for the end of the input.
    if ((status <= 128 && SECONDS - asked < longest_silence)); then
      [[ -z $line ]] || printf '%s\n' "$line"
      return 0
    fi
    echo "  still $1 ($((SECONDS - begun)) s)"
  done >&2
}

# newer_sources STAMP [FOLDER...]: succeeds if STAMP is missing, or older than a source of the product or in a FOLDER.
newer_sources() {
  local stamp=$1 newer
  [[ -e $stamp ]] || return 0
  newer=$(find "$root"/{pom.xml,common,replication,controller,broker,cli,deploy/{app,junit,recovery}} "${@:2}" \
    \( -name target -o -path '*/src/test' \) -prune -o -type f -newer "$stamp" -print -quit)
  [[ -n $newer ]]
}
