package io.tidemark.testing.rules;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds what a script cannot use on macOS, which has bash 3.2 and BSD's tools. It matches text and does not parse the
 * script, so it misses options that are passed in variables.
 */
final class ShellPortability {
    /** The options that GNU's and BSD's versions of a tool share. Check both manuals before you add one. */
    private static final Map<String, Pattern> SHARED_OPTIONS = """
            awk       -[Ffv].*
            basename  -[as]
            cat       -[nu]
            chmod     -R
            cp        -[afLPpR]+
            cut       -[cdf].*
            date      -u
            dirname   --
            du        -[Lchkms]+
            env       -[iu]
            find      -([aoHL]|i?name|path|type|newer|size|mmin|empty|m(ax|in)depth|prune|print0?|quit|delete|not)
            grep      -[ABCEFHLacefhilmnoqrsvwx0-9]+|--(line-buffered|include=.*)
            head      -[cn][0-9]*
            ln        -[fns]+
            ls        -[ALSadlrt1]+
            mkdir     -[mp]
            mktemp    -d
            mv        -[fn]
            od        -(An|v|t.*)
            ps        -[Aop]
            readlink  -f
            rm        -[fr]+
            sed       -[Een]+
            sort      -[nrsu]+|-[kot].*
            stat      --
            tail      -[cfn][0-9]*
            tar       -[Ccfhtxz]+|--(version|no-same-permissions|strip-components.*|exclude.*)
            tee       -a
            touch     -[cmrt]+
            tr        -[cds]+
            uniq      -[cdu]
            wc        -[clw]
            xargs     -[0InP].*
            """
            .lines().map(line -> line.split(" +", 2))
            .collect(Collectors.toMap(row -> row[0], row -> Pattern.compile(row[1])));

    /** A script may call these only if it checks that they exist, or has a fallback. */
    private static final Set<String> MISSING_COMMANDS = Set.of("coproc", "flock", "free", "getent", "mapfile",
            "md5sum", "nproc", "numfmt", "readarray", "realpath", "setsid", "sha256sum", "shuf", "stdbuf",
            "tac",
            "timeout");

    private static final Pattern BASH_4 = Pattern.compile("""
              \\b(declare|local|typeset)\\s+-[a-z]*[Aglnu]
            | \\$\\{\\w+(\\[[^]]*])?([,^]|@[A-Za-z])     # ${name,,} and ${name@Q}
            | \\$\\{\\w+(\\[-|:\\d+:-)                   # a negative index or length
            | \\|& | &>> | ;& | \\s\\{\\w+}[<>]
            | \\[\\[\\s(!\\s)?-v\\s | %\\([^)]*\\)T
            | \\bwait\\s-[fnp] | \\bread\\s(-r\\s)?-(N|t\\s\\d*\\.)
            | \\b(BASHPID|EPOCHSECONDS|EPOCHREALTIME|SRANDOM|globstar|lastpipe|inherit_errexit)\\b
            """, Pattern.COMMENTS);

    /** BSD's sed needs a semicolon before a closing brace, and lacks GNU's escapes. */
    private static final Pattern GNU_SED = Pattern.compile("[/;{][dgpq]}|\\\\[bswSW]");

    private static final Pattern WORD = Pattern
            .compile("(?:'[^']*'|\"(?:\\\\.|[^\"\\\\])*+\"|\\\\.|[^\\s|&;()'\"\\\\])++");
    private static final Pattern COMMAND = Pattern.compile(
            "(?:^|[|&;({!]|\\) |(?<=\\b(?:if|elif|then|else|do|while|until|exec)) ) *(?:\\w+=[^\\s(]* +)*"
                    + "(?=([a-z0-9]+)((?: +" + WORD + ")*+)(?:[ |&;)]|$))");
    private static final Pattern OPTION = Pattern.compile("--?[A-Za-z].*");
    private static final Pattern UNGUARDED_ARRAY = Pattern.compile("(?<!\\+\")\\$\\{(\\w+)\\[[@*]]}");

    private final String code;

    ShellPortability(String script) {
        code = script.replaceAll("(?m)^ *#.*$", "").replace("\\\n", "");
    }

    List<String> problems() {
        return code.lines().flatMap(line -> problems(line).map(each -> each + ": " + line.strip())).toList();
    }

    private Stream<String> problems(String line) {
        return Stream.of(BASH_4.matcher(line).results().map(each -> "bash 3.2 lacks " + each.group()),
                emptyArrays(line),
                COMMAND.matcher(line).results().flatMap(each -> ofCommand(each.group(1), each.group(2))))
                .flatMap(Function.identity());
    }

    /** With {@code set -u}, bash before 4.4 fails at the expansion of an empty array. */
    private Stream<String> emptyArrays(String line) {
        return UNGUARDED_ARRAY.matcher(line).results().map(each -> each.group(1))
                .filter(name -> code.contains(name + "=()") || code.contains("-a " + name + " "))
                .filter(name -> !line.contains("${#" + name + "[@]}"))
                .map(name -> "an array that may be empty needs ${%1$s[@]+\"${%1$s[@]}\"}".formatted(name));
    }

    private Stream<String> ofCommand(String name, String arguments) {
        if (MISSING_COMMANDS.contains(name) && !code.contains("command -v " + name)
                && !code.contains(name + " 2> /dev/null ||"))
            return Stream.of("macOS lacks " + name);
        if (name.equals("sed") && GNU_SED.matcher(arguments).find())
            return Stream.of("this needs GNU's sed");
        Pattern shared = SHARED_OPTIONS.get(name);
        if (shared == null)
            return Stream.empty();
        return WORD.matcher(arguments).results().map(MatchResult::group)
                .takeWhile(word -> !word.equals("--") && !word.equals("-exec"))
                .filter(word -> OPTION.matcher(word).matches() && !shared.matcher(word).matches())
                .map(option -> name + " " + option + " is not known to be portable");
    }
}
