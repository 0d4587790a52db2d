# shellcheck shell=bash disable=SC2154 # java.sh sets root and distribution.
# Sourced by scripts/test, after java.sh: the steps of a test run. Paths are relative to the project's root.

logs=target/test
# How much of the output of a failed test class is shown.
FAILED_OUTPUT_LINES=40

# progress TEXT: prints a line with the time since the start.
progress() {
  printf '%3d:%02d  %s\n' $((SECONDS / 60)) $((SECONDS % 60)) "$*"
}

# remove_results SELECTION: only what this run reports is counted, and only what it packs is tested.
remove_results() {
  rm -rf -- */*/target/surefire-reports
  [[ $1 == module ]] || rm -rf -- "$distribution"
  mkdir -p -- "$logs"
}

# run_tests NAME ARGUMENT...: runs Maven, and keeps its whole output in NAME.log.
run_tests() {
  local log=$logs/$1.log
  shift
  progress "Maven's output goes to $log, and that of the tests to each module's target/surefire-reports."
  run_maven "$@" < /dev/null 2>&1 | tee -- "$log" | follow_maven && return
  progress "FAILED: the errors are above, and in $log."
  return 1
}

# follow_maven: reduces Maven's output to a line for each module and each end-to-end test, its errors, and what is not
# from its logger, such as stack traces. Fails if a test has failed.
follow_maven() {
  local line class failed=()
  local module='^\[INFO\] Building ([a-z]+/[a-z0-9-]+) [^ ]+ +\[([0-9]+/[0-9]+)\]'
  local end_to_end='Time elapsed: ([0-9]+)[0-9.,]* s -- in .*\.([A-Za-z0-9]+IT)$'
  while IFS= read -r line; do
    case $line in
      '[ERROR] Tests run: '*' -- in '*)
        failed+=("${line##* }")
        progress "FAILED ${line##* }"
        ;;
      '[WARNING] '*.java:*) printf '%s\n' "$line" ;;
      '[INFO]'* | '[WARNING]'*)
        if [[ $line =~ $module ]]; then
          progress "${BASH_REMATCH[1]} (${BASH_REMATCH[2]})"
        elif [[ $line =~ $end_to_end ]]; then
          progress "  ${BASH_REMATCH[2]}, ${BASH_REMATCH[1]} s"
        fi
        ;;
      '' | $'\tat org.junit.'* | $'\tat org.apache.maven.'*) ;;
      *) printf '%s\n' "$line" ;;
    esac
  done
  # Surefire reports a failure before it has flushed the class's output.
  for class in ${failed[@]+"${failed[@]}"}; do
    show_output "$class"
  done
  [[ -z ${failed[0]-} ]]
}

# show_output CLASS: prints the end of a test class's output.
show_output() {
  local file
  for file in */*/target/surefire-reports/{,*/}"$1-output.txt"; do
    [[ -s $file ]] || continue
    echo "The end of $file:"
    tail -n "$FAILED_OUTPUT_LINES" "$file"
  done
}

# start_linters: runs the linters in the background at a low priority, so they use the time in which tests wait. They
# are part of the compiler, and must not replace the classes under test, so they get a copy of the sources.
start_linters() {
  local copy=$root/target/lint
  rm -rf -- "$copy"
  mkdir -p -- "$copy"
  tar -cf - --exclude target --exclude .git . | tar -xf - -C "$copy"
  progress "The linters run beside the tests. Their output goes to $logs/lint.log."
  # With a process group of their own, one signal ends all their processes.
  set -m
  run_linters "$copy" < /dev/null &
  linters=$!
  set +m
  trap 'kill -- "-$linters" 2> /dev/null' EXIT
}

# run_linters COPY: the formatter only checks, since its changes to the copy would be lost.
run_linters() {
  local status=0
  # shellcheck disable=SC2016 # The inner shell expands it.
  CI=true nice -n 7 "$BASH" -ec 'source "$1/scripts/lib/java.sh"; source "$1/scripts/lib/test-run.sh"; lint "${@:2}"' \
    test "$1" --fail-at-end --threads 2 -DskipTests -DskipOlderClients package > "$logs/lint.log" 2>&1 || status=1
  rm -rf -- "$1"
  if ((status == 0)); then
    progress "The linters have passed."
  else
    progress "FAILED linters"
    grep -v '^\[INFO\]' "$logs/lint.log" | sed 's,/target/lint/,/,g' | follow_maven || true
  fi
  return "$status"
}

# lint ARGUMENT...: runs Maven so that it loads Error Prone once for each thread, and not twice for each module.
lint() {
  cd -- "$root"
  "$JAVA_HOME/bin/javac" -d target/loader scripts/lib/ReusedClassLoader.java
  # This JVM runs long enough for C2 to pay, if it compiles late and inlines little.
  local c2="-XX:TieredStopAtLevel=4 -XX:FreqInlineSize=120 -XX:InlineSmallCode=600 -XX:Tier4InvocationThreshold=30000"
  c2+=" -XX:Tier4MinInvocationThreshold=3000 -XX:Tier4CompileThreshold=60000"
  # Only javac's older interface passes on the option that names the loader.
  MAVEN_OPTS="-Xbootclasspath/a:target/loader $c2 $MAVEN_OPTS" run_maven -Dmaven.compiler.forceLegacyJavacApi "$@"
}

await_linters() {
  local status=0
  progress "The tests have ended."
  wait "$linters" || status=1
  trap - EXIT
  ((status == 0)) || progress "FAILED: the linters' errors are above, and in $logs/lint.log."
  return "$status"
}

# report_coverage FOLDER: merges what the JVMs have recorded in FOLDER into a report on the product's modules.
report_coverage() {
  local module options=()
  for module in {common,replication,controller,broker,cli,deploy}/*; do
    [[ $module != common/sim && -d $module/src/main/java && -d $module/target/classes ]] || continue
    options+=(--classfiles "$module/target/classes" --sourcefiles "$module/src/main/java")
  done
  "$JAVA_HOME/bin/java" -jar "$1/jacoco-cli.jar" report "$1"/*.exec ${options[@]+"${options[@]}"} --quiet \
    --name Tidemark --html "$1/report" --csv "$1/classes.csv" || return
  progress "The coverage report is $1/report/index.html."
}
