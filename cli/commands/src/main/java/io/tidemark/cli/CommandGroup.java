package io.tidemark.cli;

import java.util.List;
import picocli.CommandLine;

/** A command that only groups its subcommands. */
public abstract class CommandGroup extends ConsoleCommand {
    /** Called without a subcommand, which is an error. */
    @Override
    public final Integer call() {
        List<String> names = spec.subcommands().values().stream().map(CommandLine::getCommandName).distinct()
                .toList();
        String others = String.join(", ", names.subList(0, names.size() - 1));
        throw usageError(
                "Specify a subcommand: " + (others.isEmpty() ? "" : others + " or ") + names.getLast());
    }
}
