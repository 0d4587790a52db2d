package io.tidemark.cli.schemas;

import io.tidemark.cli.Converters;
import io.tidemark.common.admin.registry.VersionName;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Selects a version of a subject. It replaces the program's {@code --version}, and picocli drops its help with that. */
final class VersionOption {

    @Option(names = {"--version",
        "--schema-version"}, paramLabel = "N", converter = Converters.ToSchemaVersion.class, description = "A version of the subject: its number, or latest.")
    @Nullable
    Integer number;

    @Option(names = {"-h", "--help"}, usageHelp = true, description = "Show this help message and exit.")
    boolean help;

    VersionName orLatest(String subject) {
        return new VersionName(subject, number == null ? VersionName.LATEST : number);
    }
}
