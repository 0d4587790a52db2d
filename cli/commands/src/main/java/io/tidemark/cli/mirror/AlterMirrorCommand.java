package io.tidemark.cli.mirror;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.mirror.MirrorClient;
import io.tidemark.common.admin.mirror.MirrorReport;
import io.tidemark.common.metadata.record.MirrorChanged;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Changes a mirror's definition. */
@Command(name = "alter", description = "Changes what a mirror copies, its throttle, or its connection. --from replaces the "
        + "stored credentials too, by those of --command-config.", footer = {"", "Example:",
            "  tidemark mirror alter old --throttle 200MB"})
final class AlterMirrorCommand extends MirrorChangeCommand {
    @ArgGroup(exclusive = false)
    private @Nullable SourceOptions source;

    @Mixin
    private DefinitionOptions options;

    @Override
    int run(MirrorClient mirrors) throws CommandException {
        List<Integer> fields = new ArrayList<>(options.fields());
        if (fields.isEmpty() && source == null)
            throw usageError("Specify what to change, such as --topics, --throttle or --from");
        MirrorChanged definition = options.applyTo(mirrors.describe(name, "").definition());
        if (source != null) {
            definition = source.applyTo(definition);
            mirrors.check(definition).requireSourceOf(definition);
            fields.addAll(SourceOptions.FIELDS);
        }
        if (!dryRun)
            mirrors.alter(definition, fields);
        conclude("changed");
        out().println(MirrorReport.DefinitionLine.of(definition).text());
        return 0;
    }
}
