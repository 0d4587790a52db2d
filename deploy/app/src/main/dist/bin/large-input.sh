# shellcheck shell=bash
# Sourced, not run: finds out whether a command has much to read, without reading any of it.

# About where C2 has saved the CPU time that it took, with lines of 100 bytes.
LARGE_INPUT_KIB=$((32 << 10))

# has_large_input ARGUMENT...: whether stdin and the arguments that are files are large together. The size of a pipe is
# unknown, so it counts as empty.
has_large_input() {
  local file files=() sizes
  for file in /dev/stdin "$@"; do
    [[ ! -f $file ]] || files+=("$file")
  done
  ((${#files[@]} > 0)) && sizes=$(du -Lkc -- "${files[@]}" 2> /dev/null) || return 1
  sizes=${sizes##*$'\n'}
  ((${sizes%%[!0-9]*} >= LARGE_INPUT_KIB))
}
