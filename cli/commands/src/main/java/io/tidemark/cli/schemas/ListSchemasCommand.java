package io.tidemark.cli.schemas;

import io.tidemark.cli.cluster.RegistryCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.registry.RegisteredVersion;
import io.tidemark.common.admin.registry.RegistryClient;
import io.tidemark.common.admin.registry.RegistryClient.VersionListing;
import io.tidemark.common.admin.registry.VersionName;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.admin.text.Table;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists the subjects, or the versions of one. */
@Command(name = "list", aliases = "ls", description = "Lists the subjects of all contexts with their latest versions, or the versions of one subject.", footer = {
    "", "Examples:", "  tidemark schemas list", "  tidemark schemas list orders-value --deleted"})
final class ListSchemasCommand extends RegistryCommand {

    private record ListedVersion(String subject, int version, int id, String schemaType, boolean deleted) {

        static ListedVersion of(RegisteredVersion full) {
            return new ListedVersion(full.subject(), full.version(), full.id(),
                    full.definition().schemaType(), full.deleted());
        }
    }

    /** Any live version is later than the deleted ones. */
    private static final Comparator<ListedVersion> AGE = Comparator
            .comparing((ListedVersion each) -> !each.deleted())
            .thenComparingInt(ListedVersion::version);

    @Parameters(paramLabel = "SUBJECT", arity = "0..1")
    private @Nullable String subject;

    @Option(names = "--deleted", description = "Include what is soft-deleted.")
    private boolean withDeleted;

    @Option(names = "--json", description = "One JSON object per line: subject, version, id, schemaType, deleted.")
    private boolean json;

    @Override
    protected int run(RegistryClient registry) throws CommandException {
        List<ListedVersion> listed = subject == null ? latest(registry) : versions(registry, subject);
        if (json) {
            listed.forEach(new JsonLines(out())::write);
            return 0;
        }
        Table table = new Table("SUBJECT", "VERSION", "ID", "TYPE", "STATE");
        listed.forEach(each -> table.row(each.subject(), each.version(), each.id(), each.schemaType(),
                each.deleted() ? "deleted" : null));
        table.print(out(), "");
        println(listed.isEmpty() ? "No subjects"
                : ConsoleText.count(listed.size(), subject == null ? "subject" : "version"));
        return 0;
    }

    private List<ListedVersion> latest(RegistryClient registry) throws CommandException {
        Map<String, ListedVersion> latest = new TreeMap<>();
        registry.forEachVersion(withDeleted ? VersionListing.ALL : VersionListing.LATEST,
                each -> latest.merge(each.subject(), ListedVersion.of(each), BinaryOperator.maxBy(AGE)));
        return List.copyOf(latest.values());
    }

    private List<ListedVersion> versions(RegistryClient registry, String name) throws CommandException {
        List<ListedVersion> versions = new ArrayList<>();
        for (int number : registry.versions(name, withDeleted))
            versions.add(ListedVersion.of(registry.require(new VersionName(name, number))));
        if (versions.isEmpty())
            throw RegistryClient.noSubject(name);
        return versions;
    }
}
