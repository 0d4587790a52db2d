package io.tidemark.cli.profiles;

import io.tidemark.cli.ConsoleCommand;
import io.tidemark.cli.cluster.ProfileFiles;
import io.tidemark.common.admin.CommandException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Deletes a profile's file. */
@Command(name = "remove", aliases = "rm", description = "Deletes a profile with its copy of the credentials. The cluster is not changed.", footer = {
    "", "Example:", "  tidemark profiles remove prod"})
final class RemoveProfileCommand extends ConsoleCommand {
    @Parameters(paramLabel = "NAME")
    private String name;

    @Option(names = "--dry-run", description = "Only show the file.")
    private boolean isDryRun;

    @Override
    public Integer call() throws CommandException {
        Path file = ProfileFiles.existing(name);
        try {
            if (!isDryRun)
                Files.delete(file);
        } catch (IOException e) {
            throw new CommandException("Failed to delete " + file + ": " + e, e);
        }
        out().println((isDryRun ? "This would delete " : "Deleted ") + file);
        return 0;
    }
}
