# shellcheck shell=bash
# Sourced, not run: decides whether the caches of loaded classes fit the jars. The JVM cannot be relied on for that: it
# rejects some caches when a jar has another modification time, as in a copy, and accepts others although a jar has changed.
# So the jars and their checksums get one fixed time. Where the times differ, the checksums decide.

CLASS_CACHE_TIME=202601010000

# checksums ARGUMENT...: runs sha256sum, or its equivalent on macOS.
checksums() {
  if command -v sha256sum > /dev/null; then sha256sum "$@"; else shasum -a 256 "$@"; fi
}

# date_class_cache LIB: gives the jars and caches of LIB their fixed time.
date_class_cache() {
  local sums=$1/class-cache.sha256 file others=()
  TZ=UTC0 touch -c -t "$CLASS_CACHE_TIME" -- "$sums" || return
  # An image would store each touched file again.
  for file in "$1"/*.jar "$1"/{commands,node}.aot; do
    [[ ! $file -nt $sums && ! $file -ot $sums ]] || others+=("$file")
  done
  ((${#others[@]} == 0)) || TZ=UTC0 touch -c -t "$CLASS_CACHE_TIME" -- "${others[@]}"
}

# sign_class_cache LIB: writes the checksums of the jars for which the caches were made.
sign_class_cache() {
  (cd -- "$1" && checksums -- *.jar) > "$1/class-cache.sha256"
  date_class_cache "$1"
}

# class_cache_fits LIB: whether the caches were made for the jars of LIB. It starts no process unless a time differs.
class_cache_fits() {
  local lib=$1 sums=$1/class-cache.sha256 jar
  for jar in "$lib"/*.jar; do
    if [[ $jar -nt $sums || $jar -ot $sums ]]; then
      renew_class_cache "$lib"
      return
    fi
  done
}

# renew_class_cache LIB: gives the jars their time again if they are the same, or else deletes the caches. It fails if
# the caches cannot be used, also where this user may not change the files.
renew_class_cache() {
  local lib=$1 sums=$1/class-cache.sha256
  [[ -w $lib && (-O $sums || $EUID == 0) ]] || return 1
  if (cd -- "$lib" && checksums -c "$sums") > /dev/null 2>&1; then
    date_class_cache "$lib" 2> /dev/null
  else
    rm -f -- "$lib"/{commands,node}.aot
    return 1
  fi
}
