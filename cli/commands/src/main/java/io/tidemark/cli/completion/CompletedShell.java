package io.tidemark.cli.completion;

/** A shell that a script completes command lines for. */
enum CompletedShell {
    BASH("", """
            _tidemark() {
              local line=${COMP_LINE:0:COMP_POINT} current prefix
              local -a typed
              read -r -a typed <<< "$line"
              [[ $line != *[[:space:]] ]] || typed+=('')
              # Readline replaces only what follows the last of these characters.
              current=${typed[${#typed[@]} - 1]}
              prefix=${current%"${current##*[=:]}"}
              COMPREPLY=()
              while IFS= read -r line; do
                if [[ $line == :files ]]; then
                  compopt -o default 2> /dev/null
                else
                  COMPREPLY+=("${line#"$prefix"}")
                fi
              done < <(_tidemark_complete "${typed[@]}")
            }
            complete -F _tidemark tidemark
            """), //
    ZSH("#compdef tidemark\n", """
            _tidemark() {
              local -a found
              found=("${(@f)$(_tidemark_complete "${(@)words[1,CURRENT]}")}")
              if [[ $found[1] == :files ]]; then
                _files
              else
                compadd -- ${found:#}
              fi
            }
            if [[ $funcstack[1] == _tidemark ]]; then
              _tidemark "$@"
            else
              compdef _tidemark tidemark
            fi
            """);

    /**
     * Prints what the last word can be, a candidate on a line, or {@code :files}. Takes the words of the command line up
     * to the cursor. Both shells run it, so it has no arrays. It evaluates no text from the command line or the cluster.
     */
    private static final String COMPLETE = """
            _tidemark_lookup() { # COMMAND KIND.. NAME: prints what the model has after the name
              _tidemark_model "$1" | while read -r kind name rest; do
                case "$kind $name" in "$2 $4" | "$3 $4") printf '%s\\n' "$rest" ;; esac
              done
            }
            _tidemark_complete() {
              [ -z "${ZSH_VERSION-}" ] || emulate -L sh
              local program="$1" called='' option='' value='' servers='' config='' registry='' profile='' word kind name rest
              shift
              while [ $# -gt 1 ]; do
                word=$1
                shift
                if [ -n "$option" ]; then
                  case $option in
                    -b | --bootstrap-server) servers=$word ;;
                    --command-config) config=$word ;;
                    --registry) registry=$word ;;
                    --profile) profile=$word ;;
                  esac
                  option=''
                  continue
                fi
                case $word in
                  --bootstrap-server=*) servers=${word#*=} ;;
                  --command-config=*) config=${word#*=} ;;
                  --registry=*) registry=${word#*=} ;;
                  --profile=*) profile=${word#*=} ;;
                  -*=*) ;;
                  -*)
                    value=$(_tidemark_lookup "$called" opt also "$word")
                    case $value in '' | flag) ;; *) option=$word ;; esac
                    ;;
                  *)
                    rest=$(_tidemark_lookup "$called" sub sub "$word")
                    [ -z "$rest" ] || called="${called:+$called }$rest"
                    ;;
                esac
              done
              word=$1
              rest=''
              if [ -z "$option" ]; then
                case $word in
                  -*=*)
                    rest=${word%%=*}=
                    value=$(_tidemark_lookup "$called" opt also "${word%%=*}")
                    word=${word#*=}
                    ;;
                  -*) value=options ;;
                  *) value=arguments ;;
                esac
              fi
              _tidemark_values "$value" | while IFS= read -r name; do
                case $name in
                  :files) printf '%s\\n' "$name" ;;
                  "$word"*) printf '%s\\n' "$rest$name" ;;
                esac
              done
            }
            _tidemark_values() { # Uses the variables of its caller.
              case $1 in
                options) _tidemark_model "$called" | while read -r kind name rest; do
                  [ "$kind" != opt ] || printf '%s\\n' "$name"
                done ;;
                arguments)
                  _tidemark_model "$called" | while read -r kind name rest; do
                    [ "$kind $name" != "sub $rest" ] || printf '%s\\n' "$name"
                  done
                  _tidemark_model "$called" | while read -r kind name rest; do
                    [ "$kind" != arg ] || _tidemark_values "$name"
                  done
                  ;;
                =*) printf '%s' "${1#=}" | tr , '\\n' ;;
                files) printf ':files\\n' ;;
                topics | groups | brokers | subjects)
                  set -- names "$1"
                  [ -z "$servers" ] || set -- "$@" --bootstrap-server "$servers"
                  [ -z "$config" ] || set -- "$@" --command-config "$config"
                  [ -z "$registry" ] || set -- "$@" --registry "$registry"
                  [ -z "$profile" ] || set -- "$@" --profile "$profile"
                  { timeout -s KILL 1 "$program" "$@" < /dev/null; } 2> /dev/null
                  ;;
              esac
            }
            """;

    private final String head;
    private final String registration;

    CompletedShell(String head, String registration) {
        this.head = head;
        this.registration = registration;
    }

    /** Returns the script for the function of {@link CompletionModel}. */
    String script(String model) {
        return head + model + COMPLETE + registration;
    }
}
