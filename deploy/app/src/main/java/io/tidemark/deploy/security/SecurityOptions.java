package io.tidemark.deploy.security;

import io.tidemark.cli.Converters;
import java.nio.file.Path;
import java.time.Duration;
import picocli.CommandLine.Option;

/** The options that the commands for certificates share. */
final class SecurityOptions {
    @Option(names = "--dir", paramLabel = "DIR", defaultValue = "security", description = "The directory of the files (default: ${DEFAULT-VALUE}).")
    Path directory;

    @Option(names = "--valid", paramLabel = "TIME", defaultValue = "397d", converter = Converters.ToDuration.class, description = "How long new certificates are valid (default: ${DEFAULT-VALUE}).")
    Duration validity;
}
