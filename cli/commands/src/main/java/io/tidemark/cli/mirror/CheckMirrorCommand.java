package io.tidemark.cli.mirror;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.mirror.Discrepancy;
import io.tidemark.common.admin.mirror.MirrorClient;
import io.tidemark.common.admin.mirror.SourceCheck;
import io.tidemark.common.admin.text.JsonLines;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows what a mirror would copy. */
@Command(name = "check", description = "Shows what a mirror would copy, how long that takes, and what will not carry over. "
        + "The exit code is 1 if a finding would block the promotion.", footer = {"", "Example:",
            "  tidemark mirror check --from kafka-1:9092 --command-config kafka.properties"})
final class CheckMirrorCommand extends TargetCommand {
    @Parameters(paramLabel = "NAME", arity = "0..1", defaultValue = "", description = "The mirror's name, if it exists already.")
    private String name;

    @Mixin
    private SourceOptions source;

    @Mixin
    private DefinitionOptions options;

    @Option(names = "--json", description = "One JSON object.")
    private boolean json;

    @Override
    int run(MirrorClient mirrors) throws CommandException {
        SourceCheck check = mirrors.check(source.applyTo(options.applyTo(DefinitionOptions.defaults(name))));
        if (json)
            new JsonLines(out()).write(check);
        else
            MirrorOutput.print(check, out());
        return check.findings().stream().anyMatch(Discrepancy::needsOperator) ? 1 : 0;
    }
}
