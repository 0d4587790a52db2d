package io.tidemark.cli.mirror;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.mirror.MirrorClient;
import io.tidemark.common.admin.mirror.SourceCheck;
import io.tidemark.common.metadata.record.MirrorChanged;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Creates a mirror. */
@Command(name = "create", description = "Checks a source, and starts to copy its topics, groups, ACLs and quotas. "
        + "The topics are read-only here until they are promoted.", footer = {"", "Example:",
            "  tidemark mirror create old --from kafka-1:9092 --topics 'orders.*'"})
final class CreateMirrorCommand extends MirrorChangeCommand {
    @Mixin
    private SourceOptions source;

    @Mixin
    private DefinitionOptions options;

    @Override
    int run(MirrorClient mirrors) throws CommandException {
        MirrorChanged definition = source.applyTo(options.applyTo(DefinitionOptions.defaults(name)));
        SourceCheck check = mirrors.check(definition);
        MirrorOutput.print(check, out());
        if (!dryRun)
            mirrors.create(definition.toBuilder().setSourceClusterId(check.sourceClusterId()).build());
        conclude("created");
        return 0;
    }
}
