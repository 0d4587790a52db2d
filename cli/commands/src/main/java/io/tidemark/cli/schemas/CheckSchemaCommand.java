package io.tidemark.cli.schemas;

import io.tidemark.cli.cluster.RegistryCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.registry.RegistryClient;
import io.tidemark.common.admin.registry.SchemaDefinition;
import io.tidemark.common.admin.registry.SettingsClient;
import io.tidemark.common.admin.text.JsonLines;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Checks the compatibility of a schema. Only a verdict has exit code 1, so that a script can tell it from a failure. */
@Command(name = "check", exitCodeOnExecutionException = 2, description = "Checks whether a schema can be the next version of a subject. The exit code is 1 if it is "
        + "incompatible, and 2 if it is invalid or the check failed.", footer = {"", "Example:",
            "  tidemark schemas check orders-value order.avsc"})
final class CheckSchemaCommand extends RegistryCommand {

    private record CompatibilityJson(String subject, boolean compatible, String compatibility, int versions,
            List<String> messages) {}

    @Parameters(index = "0", paramLabel = "SUBJECT")
    private String subject;

    @Parameters(index = "1", paramLabel = "FILE", description = "The schema; - is stdin.")
    private Path file;

    @Mixin
    SchemaFileOptions fileOptions;

    @Option(names = "--json", description = "One JSON object: subject, compatible, compatibility, versions, messages.")
    private boolean json;

    @Override
    protected int run(RegistryClient registry) throws CommandException {
        SchemaDefinition schema = fileOptions.read(file, subject, registry);
        int versions = registry.versions(subject, false).size();
        String level = registry.settings().effective(subject).path(SettingsClient.COMPATIBILITY).asText();
        List<String> reasons = registry.check(subject, schema, fileOptions.normalize);
        CompatibilityJson result = new CompatibilityJson(subject, reasons.isEmpty(), level, versions,
                reasons);
        if (json)
            new JsonLines(out()).write(result);
        else
            print(result);
        return result.compatible() ? 0 : 1;
    }

    private void print(CompatibilityJson result) {
        if (!result.compatible())
            println("The schema is incompatible with '" + subject + "' (" + result.compatibility() + "):");
        else if (result.versions() == 0)
            println("The schema is valid; '" + subject + "' has no version to compare it with");
        else
            println("The schema is compatible with '" + subject + "' (" + result.compatibility() + ")");
        result.messages().forEach(each -> println("  " + each));
    }
}
