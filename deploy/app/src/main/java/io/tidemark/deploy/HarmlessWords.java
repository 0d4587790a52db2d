package io.tidemark.deploy;

import java.util.Set;
import java.util.regex.Pattern;
import picocli.CommandLine;

/** The words that may be suggested for a mistyped one. People accept a suggestion without reading its help. */
final class HarmlessWords {
    /** A new command is not suggested until it is listed here. */
    private static final Set<String> COMMANDS = Set.of("add", "audit", "can-remove", "can-stop", "check",
            "completion",
            "consume", "create", "describe", "diff", "dump", "explain", "export", "get", "help", "info",
            "list", "metadata", "node", "offsets", "plan", "produce", "quickstart", "search", "status",
            "watch");
    private static final Pattern DESTRUCTIVE_OPTION = Pattern
            .compile("--(yes|force|execute|permanent|purge|discard|delete|remove|reset|unsafe).*");

    private HarmlessWords() {}

    /** Returns whether an option or a subcommand destroys nothing. A group of commands does nothing by itself. */
    static boolean contains(CommandLine parent, String suggestion) {
        String word = suggestion.substring(suggestion.lastIndexOf(' ') + 1);
        if (word.startsWith("-"))
            return !DESTRUCTIVE_OPTION.matcher(word).matches();
        CommandLine command = parent.getSubcommands().get(word);
        return command != null
                && (!command.getSubcommands().isEmpty() || COMMANDS.contains(command.getCommandName()));
    }
}
