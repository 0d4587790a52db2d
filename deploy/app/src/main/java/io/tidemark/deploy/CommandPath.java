package io.tidemark.deploy;

import io.tidemark.cli.CommandGroup;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine;

/**
 * The words that select a command, such as {@code topics list}. Options for the connection may stand before or between
 * them, although only the command itself has these options.
 *
 * @param command the last command that the words name
 * @param arguments the command line for the parser, with those options after the command's name
 * @param rest the arguments after the command's name
 */
record CommandPath(CommandLine command, List<String> arguments, List<String> rest) {
    private static final Set<String> CONNECTION_OPTIONS = Set.of("-b", "--bootstrap-server",
            "--bootstrap-servers",
            "--brokers", "--broker-list", "--bootstrap-controller", "--command-config", "--consumer.config",
            "--producer.config", "--target-config", "--profile", "--registry");
    private static final String DEBUG_OPTION = "--debug";

    static CommandPath of(CommandLine program, List<String> args) {
        CommandLine command = program;
        List<String> path = new ArrayList<>();
        List<String> moved = new ArrayList<>();
        int next = 0;
        while (next < args.size()) {
            String word = args.get(next);
            int length = isGroup(command) ? optionLength(args, next) : 0;
            if (length > 0)
                moved.addAll(args.subList(next, next + length));
            else if (word.equals(DEBUG_OPTION) || command.getSubcommands().containsKey(word))
                path.add(word);
            else
                break;
            command = command.getSubcommands().getOrDefault(word, command);
            next += Math.max(1, length);
        }
        List<String> rest = args.subList(next, args.size());
        // Without a command, the error is about that and not about the options.
        return new CommandPath(command,
                Stream.of(path, isGroup(command) ? List.<String>of() : moved, rest).flatMap(List::stream)
                        .toList(),
                rest);
    }

    /** Returns the first argument after the leading options; empty if there is none. */
    static String firstWord(List<String> args) {
        int next = 0;
        while (next < args.size() && optionLength(args, next) > 0)
            next += optionLength(args, next);
        return next < args.size() ? args.get(next) : "";
    }

    /** Returns how many arguments an option for the connection has at a place; 0 if none is there. */
    private static int optionLength(List<String> args, int place) {
        String word = args.get(place);
        if (CONNECTION_OPTIONS.contains(word))
            return Math.min(2, args.size() - place);
        return word.startsWith("-b") || CONNECTION_OPTIONS.contains(word.split("=", 2)[0]) ? 1 : 0;
    }

    /** Returns whether a command does nothing without a subcommand. */
    static boolean isGroup(CommandLine command) {
        return command.getParent() == null || command.getCommand() instanceof CommandGroup;
    }

    /** Returns whether a word that is no command stands where one is needed. */
    boolean hasUnknownCommand() {
        return isGroup(command) && !rest.isEmpty() && !rest.getFirst().startsWith("-");
    }
}
