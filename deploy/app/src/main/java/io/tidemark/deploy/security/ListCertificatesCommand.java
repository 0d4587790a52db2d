package io.tidemark.deploy.security;

import io.tidemark.cli.ConsoleCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.admin.text.Table;
import io.tidemark.common.system.SystemClock;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Lists the certificates with the days on which they end. */
@Command(name = "list", aliases = "ls", description = "Lists the certificates of the nodes and the administrator, and when they expire.", footer = {
    "", "Example:", "  tidemark security list --json"})
final class ListCertificatesCommand extends ConsoleCommand {
    @Option(names = "--dir", paramLabel = "DIR", defaultValue = "security", description = "The directory of the files (default: ${DEFAULT-VALUE}).")
    private Path directory;

    @Option(names = "--json", description = "One JSON object per line for each certificate.")
    private boolean json;

    @Override
    public Integer call() throws CommandException {
        try {
            List<CertificateFile> files = ClusterFiles.certificates(directory);
            if (json)
                printJson(files);
            else
                print(files);
            return 0;
        } catch (IOException e) {
            throw new CommandException("Failed to read the certificates in " + directory + ": " + e, e);
        }
    }

    private void print(List<CertificateFile> files) {
        Instant now = Instant.ofEpochMilli(SystemClock.INSTANCE.wallMs());
        Table table = new Table("FILE", "HOSTS", "ENDS", "DAYS LEFT");
        files.forEach(each -> table.row(each.path(), String.join(",", each.hosts()), day(each.end()),
                Duration.between(now, each.end()).toDays()));
        table.print(out(), "");
    }

    private void printJson(List<CertificateFile> files) {
        record Line(Path file, String subject, Collection<String> hosts, String end) {}
        JsonLines lines = new JsonLines(out());
        for (CertificateFile each : files)
            lines.write(
                    new Line(each.path(), each.identity().certificate().getSubjectX500Principal().getName(),
                            each.hosts(), each.end().toString()));
    }

    static String day(Instant end) {
        return end.atOffset(ZoneOffset.UTC).toLocalDate().toString();
    }
}
