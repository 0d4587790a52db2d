package io.tidemark.deploy.security;

import io.tidemark.cli.ConsoleCommand;
import io.tidemark.cli.Converters;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.text.Table;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.system.SystemRandomness;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Replaces certificates before they end. */
@Command(name = "renew", description = "Replaces the certificates that expire soon, with new keys from the same authority. A "
        + "running node reloads its files when they change, and keeps its connections.", footer = {"",
            "Example:",
            "  tidemark security renew --within 60d"})
final class RenewCertificatesCommand extends ConsoleCommand {
    @Mixin
    private SecurityOptions options;

    @Option(names = "--within", paramLabel = "TIME", defaultValue = "60d", converter = Converters.ToDuration.class, description = "Renew those that expire within this time (default: ${DEFAULT-VALUE}).")
    private Duration within;

    @Option(names = "--dry-run", description = "Show which would be renewed, but change nothing.")
    private boolean dryRun;

    @Override
    public Integer call() throws CommandException {
        try {
            Instant limit = Instant.ofEpochMilli(SystemClock.INSTANCE.wallMs()).plus(within);
            List<CertificateFile> ending = ClusterFiles.certificates(options.directory).stream()
                    .filter(each -> each.end().isBefore(limit)).toList();
            renew(ending);
            return 0;
        } catch (IOException e) {
            throw new CommandException(
                    "Failed to renew the certificates in " + options.directory + ": " + e, e);
        }
    }

    private void renew(List<CertificateFile> ending) throws CommandException, IOException {
        Path file = options.directory.resolve(ClusterFiles.AUTHORITY_KEY);
        if (!ending.isEmpty() && !Files.exists(file))
            throw new CommandException(
                    file + " is missing, and the nodes trust no other authority; put it back");
        Table table = new Table("FILE", "ENDS", "NEW END");
        for (CertificateFile each : ending) {
            CertificateAuthority authority = new CertificateAuthority(
                    KeyAndCertificate.read(file), SystemClock.INSTANCE,
                    SystemRandomness.INSTANCE);
            table.row(each.path(), ListCertificatesCommand.day(each.end()),
                    dryRun ? null
                            : ListCertificatesCommand.day(each.renew(authority, options.validity).end()));
        }
        table.print(out(), "");
        if (ending.isEmpty())
            out().println("No certificate expires within " + within.toDays() + " days");
    }
}
