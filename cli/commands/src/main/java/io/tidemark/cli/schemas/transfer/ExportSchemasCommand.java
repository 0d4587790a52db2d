package io.tidemark.cli.schemas.transfer;

import io.tidemark.cli.cluster.RegistryCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.registry.RegistryClient;
import io.tidemark.common.admin.text.ConsoleText;
import java.util.Set;
import picocli.CommandLine.Command;

/** Prints the content of the registry. */
@Command(name = "export", description = "Prints all versions with their ids, and all settings, as lines of JSON for 'schemas import'.", footer = {
    "", "Example:", "  tidemark schemas export > schemas.jsonl"})
public final class ExportSchemasCommand extends RegistryCommand {

    @Override
    protected int run(RegistryClient registry) throws CommandException {
        RegistryDump dump = RegistryDump.read(registry, Set.of());
        DumpFile.write(dump, out());
        if (out().checkError())
            throw new CommandException("The export is incomplete: the output is closed, or its disk is full");
        err().println("Exported " + ConsoleText.count(dump.versions().size(), "version") + " of "
                + ConsoleText.count(dump.subjects().size(), "subject"));
        return 0;
    }
}
