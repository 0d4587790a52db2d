# shellcheck shell=bash
# Sourced, not run: chooses the JVM's heap, collector and direct memory from the memory and the cores that this process
# may use. The JVM's own choice will not do: it has no lower bound for the heap, and takes the serial collector for a
# heap of any size on one core. A flag that the operator gives wins. Sizes are in MiB.

# Half of a container of 512 MiB. Up to this size the serial collector's pauses are short, and it needs the least memory.
SMALL_HEAP=256
# A larger heap needs references of 8 bytes instead of 4, which the class caches do not fit.
MAX_HEAP=30720
# What the JVM needs beside the heap and the direct memory: classes, compiled code and stacks.
JVM_OVERHEAD=128
MIN_DIRECT=64
USUAL_DIRECT=256
MAX_DIRECT=4096
# A pause copies what survives of the young generation: all of it while a node loads state. G1 predicts from the past, so
# only a limit keeps the first such pause short.
YOUNG_PER_CORE=16
MIN_YOUNG=32
MAX_YOUNG=512

# find_cgroups ROOT CONTROLLER: sets cgroups to the directories that may limit this process: those of its cgroup and of
# all above it, in versions 1 and 2. A container sees its own cgroup as the top one.
find_cgroups() {
  local controllers path
  cgroups=()
  [[ -r $1/proc/self/cgroup ]] || return 0
  while IFS=: read -r _ controllers path; do
    [[ -z $controllers || ,$controllers, == *,$2,* ]] || continue
    while :; do
      cgroups+=("$1/sys/fs/cgroup${controllers:+/$2}$path")
      [[ $path == */* ]] || break
      path=${path%/*}
    done
  done < "$1/proc/self/cgroup"
}

# find_memory ROOT: sets memory to that of the machine, or to the lowest limit of a cgroup. ROOT is empty except in tests.
find_memory() {
  local file bytes kib cgroup cgroups
  if [[ -r $1/proc/meminfo ]] && read -r _ kib _ < "$1/proc/meminfo"; then
    memory=$((kib >> 10))
  elif bytes=$(PATH=$PATH:/usr/sbin sysctl -n hw.memsize 2> /dev/null); then
    memory=$((bytes >> 20))
  else
    memory=$((4 * SMALL_HEAP))
  fi
  find_cgroups "$1" memory
  for cgroup in ${cgroups[@]+"${cgroups[@]}"}; do
    for file in "$cgroup"/memory.{max,high,limit_in_bytes}; do
      if [[ -r $file ]] && read -r bytes < "$file" && [[ $bytes =~ ^[0-9]{1,18}$ ]]; then
        memory=$((bytes >> 20 < memory ? bytes >> 20 : memory))
      fi
    done
  done
}

# find_cores ROOT: sets cores to those that this process may run on, or to the lowest quota of a cgroup, rounded up.
find_cores() {
  local quota period cgroup cgroups
  cores=$(nproc 2> /dev/null || getconf _NPROCESSORS_ONLN 2> /dev/null) || cores=1
  find_cgroups "$1" cpu
  for cgroup in ${cgroups[@]+"${cgroups[@]}"}; do
    quota=
    if [[ -r $cgroup/cpu.max ]]; then
      read -r quota period < "$cgroup/cpu.max" || quota=
    elif [[ -r $cgroup/cpu.cfs_quota_us ]]; then
      { read -r quota < "$cgroup/cpu.cfs_quota_us" && read -r period < "$cgroup/cpu.cfs_period_us"; } || quota=
    fi
    if [[ $quota =~ ^[0-9]+$ ]] && ((quota < cores * period)); then
      cores=$(((quota + period - 1) / period))
    fi
  done
}

# find_given_flags: sets given_flags to the operator's JVM flags, in the order in which the JVM reads them, and with the
# content of the files that they name.
find_given_flags() {
  local word words file separator="[[:space:]\"']"
  given_flags=' '
  read -r -d '' -a words <<< "${JAVA_TOOL_OPTIONS-} ${JDK_JAVA_OPTIONS-} ${TIDEMARK_OPTS-} ${_JAVA_OPTIONS-}" || true
  for word in ${words[@]+"${words[@]}"}; do
    file=${word#@}
    file=${file#-XX:VMOptionsFile=}
    [[ $file == "$word" || ! -f $file || ! -r $file ]] || word=$(sed 's/#.*//' < "$file")
    given_flags+="${word//$separator/ } "
  done
}

# is_given PATTERN: whether a given flag begins with this regular expression. BASH_REMATCH has the last such flag.
is_given() {
  local pattern=".* $1"
  [[ $given_flags =~ $pattern ]]
}

# given_size NAME...: sets size to the value of the last flag with one of these names, such as -Xmx, or fails.
given_size() {
  local IFS='|'
  is_given "($*)([0-9]+)([kKmMgGtT]?) " || return 1
  size=$((10#${BASH_REMATCH[2]}))
  case ${BASH_REMATCH[3]} in
    '') size=$((size >> 20)) ;;
    [kK]) size=$((size >> 10)) ;;
    [gG]) size=$((size << 10)) ;;
    [tT]) size=$((size << 20)) ;;
  esac
}

# add_defaults FLAG...: adds to memory_flags each -XX flag that is not given.
add_defaults() {
  local flag name
  for flag; do
    name=${flag#-XX:}
    name=${name#[+-]}
    is_given "-XX:[+-]?${name%%=*}[= ]" || memory_flags+=("$flag")
  done
}

# find_node_heap: sets heap to a quarter of the memory. The rest is for the page cache, which has the records.
find_node_heap() {
  heap=$((memory / 4))
  ((heap >= SMALL_HEAP)) || heap=$((memory / 2 < SMALL_HEAP ? memory / 2 : SMALL_HEAP))
  ((heap <= MAX_HEAP)) || heap=$MAX_HEAP
}

# limit_heap [INITIAL]: begins memory_flags with a heap that starts small, or at INITIAL, and may grow to heap. If a
# limit is given, it sets heap to that instead, and the heap starts small.
limit_heap() {
  local size initial=16
  memory_flags=()
  if given_size -Xmx -XX:MaxHeapSize=; then
    heap=$size
  elif is_given '-XX:MaxRAMPercentage=([0-9]+)'; then
    heap=$((${memory:-0} * 10#${BASH_REMATCH[1]} / 100))
    # The JVM would take the percentage of a figure that leaves out memory.high.
    [[ -z ${memory-} ]] || add_defaults "-XX:MaxRAM=${memory}m"
  else
    if given_size -Xms -XX:InitialHeapSize= -XX:MinHeapSize= && ((size >= heap)); then
      heap=$((size + 1))
    fi
    memory_flags+=("-Xmx${heap}m")
    initial=${1:-$initial}
  fi
  is_given '(-Xms|-XX:(InitialHeapSize|MinHeapSize|InitialRAMPercentage)=)' || memory_flags+=("-Xms${initial}m")
}

# choose_collector NAME: sets collector to the given one, or else to NAME, Serial or G1, and adds its flag.
choose_collector() {
  collector=$1
  if is_given '-XX:[+]Use(Serial|Parallel|G1|Z|Shenandoah|Epsilon)GC '; then
    collector=${BASH_REMATCH[1]}
    return
  fi
  ! is_given '-XX:-UseG1GC ' || collector=Serial
  ! is_given '-XX:-UseSerialGC ' || collector=G1
  memory_flags+=("-XX:+Use${collector}GC")
}

# limit_young SIZE: adds a limit of the young generation, unless its size is given in any way.
limit_young() {
  is_given '(-Xmn|-XX:(NewSize|NewRatio|G1NewSizePercent|G1MaxNewSizePercent)=)' || add_defaults "-XX:MaxNewSize=$1m"
}

tune_g1() {
  local young=$((cores * YOUNG_PER_CORE))
  young=$((young < MIN_YOUNG ? MIN_YOUNG : young > MAX_YOUNG ? MAX_YOUNG : young))
  limit_young $((young < heap / 4 ? young : heap / 4))
  # G1 spreads the old generation's garbage over this many pauses at most, whatever their goal. The JDK calls
  # System.gc() when direct memory is short, which would otherwise stop the node for seconds.
  add_defaults -XX:MaxGCPauseMillis=50 -XX:G1MixedGCCountTarget=64 -XX:+ExplicitGCInvokesConcurrent
  # What outlives a request is state, which further pauses would only copy again.
  add_defaults -XX:MaxTenuringThreshold=1
  # G1 answers frequent pauses by doubling the heap, but only a larger young generation would make them rarer.
  # With 0 it adds one region at a time. It still adds as many as the contents need.
  memory_flags+=(-XX:+UnlockExperimentalVMOptions)
  add_defaults -XX:G1ExpandByPercentOfAvailable=0
  # A heap that grows this way is up to 60 % full after marking. That is above the threshold that G1 would choose, so it
  # would mark the same objects again every few seconds.
  add_defaults -XX:-G1UseAdaptiveIHOP -XX:InitiatingHeapOccupancyPercent=70
  # After five minutes without a collection, one in the background returns unused heap to the system.
  add_defaults -XX:G1PeriodicGCInterval=300000
  # In so small a young generation, more threads would only wait for each other. The JVM has 16 for 21 cores.
  ((cores <= 21)) || add_defaults -XX:ParallelGCThreads=16
  # Larger regions would leave the young generation only a few.
  ((heap <= 8192)) || add_defaults -XX:G1HeapRegionSize=4m
}

# limit_direct_memory: adds a limit of a sixteenth of the memory, or of what a small container has left.
limit_direct_memory() {
  local direct=$((memory / 16)) left=$((memory - heap - JVM_OVERHEAD))
  direct=$((direct < USUAL_DIRECT ? USUAL_DIRECT : direct > MAX_DIRECT ? MAX_DIRECT : direct))
  ((direct <= left)) || direct=$((left < MIN_DIRECT ? MIN_DIRECT : left))
  # An operator who sets the heap expects the JVM's rule: as much direct memory as heap.
  if is_given '(-Xmx|-XX:(MaxHeapSize|MaxRAMPercentage)=)' && ((heap > direct)); then
    direct=$heap
  fi
  add_defaults "-XX:MaxDirectMemorySize=${direct}m"
}

# size_node ROOT: sets memory_flags and the environment for a node.
size_node() {
  local memory cores heap collector size given_flags
  find_given_flags
  find_memory "$1"
  ! given_size -XX:MaxRAM= || memory=$size
  find_node_heap
  limit_heap
  if ((heap > SMALL_HEAP)); then choose_collector G1; else choose_collector Serial; fi
  find_cores "$1"
  ! is_given '-XX:ActiveProcessorCount=([0-9]+)' || cores=$((10#${BASH_REMATCH[1]}))
  if [[ $collector == G1 ]]; then
    tune_g1
  elif [[ $collector == Serial ]]; then
    # With the JVM's third, the old generation would be too small for full budgets, and each collection a full one.
    limit_young $((heap / 8))
  fi
  limit_direct_memory
  # By default C2 copies the whole path of a request into each of its callers, and compiles it again there. With these
  # limits it needs about half of the time, and the code is as fast.
  add_defaults -XX:FreqInlineSize=120 -XX:InlineSmallCode=600
  # The C library keeps what the compilers have freed, which is a tenth of an idle node.
  [[ $OSTYPE != linux-gnu* ]] || add_defaults -XX:TrimNativeHeapInterval=60000
  # That does not reach the free end of an arena, which grows to twice the largest freed block. By default there are
  # eight arenas for each core of the host, whatever a container's limits.
  export MALLOC_ARENA_MAX=${MALLOC_ARENA_MAX:-$cores}
  # Without this flag any library could catch the error, and the node would go on with state that is half changed.
  # shellcheck disable=SC2016 # The JVM runs the command in a shell.
  add_defaults -XX:+ExitOnOutOfMemoryError '-XX:OnOutOfMemoryError="$TIDEMARK_BIN/report-out-of-memory"'
}

# size_command HEAP [INITIAL]: sets memory_flags for a command. The serial collector starts fastest.
size_command() {
  local heap=$1 collector given_flags
  find_given_flags
  limit_heap "${2-}"
  choose_collector Serial
}

# size_file_command ROOT HEAP: the same for a command that loads a node's state from its files: it may use as much as a
# node on this machine, and at least HEAP.
size_file_command() {
  local memory heap
  find_memory "$1"
  find_node_heap
  size_command $((heap > $2 ? heap : $2))
}
