package io.tidemark.cli.completion;

import io.tidemark.common.admin.text.ShellWord;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.StreamSupport;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/**
 * What can follow each command, as a shell function {@code _tidemark_model} that prints it. Each line begins with its
 * kind:
 *
 * <pre>
 * sub NAME COMMAND    a subcommand, or its alias
 * opt NAME VALUE      an option
 * also NAME VALUE     an option's further name, which is not offered
 * arg VALUE           an argument
 * </pre>
 *
 * VALUE is {@code flag} for an option without a value, {@code text}, {@code files}, {@code topics}, {@code groups},
 * {@code brokers}, {@code subjects}, or {@code =} with the accepted values and a comma after each.
 */
final class CompletionModel {
    /** What the labels and options of commands call the names of a cluster. */
    private static final Map<String, String> NAMES = Map.of("topic", "topics", "topics", "topics", "group",
            "groups",
            "groups", "groups", "broker", "brokers", "brokers", "brokers", "node", "brokers", "nodes",
            "brokers");

    /** Commands whose argument is the name of something that does not exist yet. */
    private static final String CREATE = "create";

    private final StringBuilder function = new StringBuilder("_tidemark_model() {\n  case \"$1\" in\n");

    private CompletionModel() {}

    /** Returns the function for a program with all of its commands. */
    static String of(CommandSpec program) {
        CompletionModel model = new CompletionModel();
        model.add("", program);
        return model.function.append("  esac\n}\n").toString();
    }

    private void add(String path, CommandSpec command) {
        List<String> lines = new ArrayList<>();
        command.subcommands().forEach((name, sub) -> {
            if (!sub.getCommandSpec().usageMessage().hidden())
                lines.add("sub " + name + " " + sub.getCommandName());
        });
        command.options().stream().filter(option -> !option.hidden())
                .forEach(option -> addOption(lines, option));
        for (PositionalParamSpec each : command.positionalParameters()) {
            if (!each.hidden())
                lines.add("arg " + value(command, each, each.paramLabel()));
        }
        function.append("  ").append(ShellWord.of(path)).append(") printf '%s\\n'");
        lines.forEach(line -> function.append(" \\\n    ").append(ShellWord.of(line)));
        function.append(" ;;\n");
        for (CommandLine sub : command.subcommands().values().stream().distinct().toList())
            add((path + " " + sub.getCommandName()).strip(), sub.getCommandSpec());
    }

    private static void addOption(List<String> lines, OptionSpec option) {
        String value = option.arity().max() == 0 ? "flag"
                : value(option.command(), option, option.longestName().replaceFirst("^-+", ""));
        for (String name : option.names())
            lines.add((name.equals(option.longestName()) ? "opt " : "also ") + name + " " + value);
    }

    private static String value(CommandSpec command, ArgSpec argument, String name) {
        Class<?> type = argument.typeInfo().isMultiValue() ? argument.auxiliaryTypes()[0] : argument.type();
        if (type == Path.class || type == File.class)
            return "files";
        if (argument.completionCandidates() != null)
            return "=" + values(argument.completionCandidates(), type.isEnum());
        if (argument.paramLabel().equals("SUBJECT"))
            return "subjects";
        String names = NAMES.get(singleWord(name));
        if (names == null && argument.isPositional() && command.parent() != null
                && !command.name().equals(CREATE))
            names = NAMES.get(command.parent().name());
        return Objects.requireNonNullElse(names, "text");
    }

    /** Such as {@code topic} for the label {@code TOPIC[:PARTITION]..}. */
    private static String singleWord(String name) {
        return name.toLowerCase(Locale.ROOT).replaceFirst("[^a-z].*", "");
    }

    /** The program accepts the values of enums in any case. */
    private static String values(Iterable<String> candidates, boolean isEnum) {
        StringBuilder values = new StringBuilder();
        StreamSupport.stream(candidates.spliterator(), false)
                .map(each -> isEnum ? each.toLowerCase(Locale.ROOT) : each)
                .forEach(each -> values.append(each).append(','));
        return values.toString();
    }
}
