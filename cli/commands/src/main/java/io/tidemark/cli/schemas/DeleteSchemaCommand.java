package io.tidemark.cli.schemas;

import io.tidemark.cli.cluster.RegistryCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.registry.RegistryClient;
import io.tidemark.common.admin.registry.VersionName;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.JsonLines;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Deletes a subject or a version. As in the API, only what is soft-deleted can be deleted permanently. */
@Command(name = "delete", aliases = "rm", description = "Soft-deletes a subject, or one version: it is hidden, but its records can still be decoded.", footer = {
    "", "Examples:", "  tidemark schemas delete orders-value --version 2 --yes",
    "  tidemark schemas delete orders-value --permanent --dry-run"})
final class DeleteSchemaCommand extends RegistryCommand {

    private record DeletedVersionsJson(String subject, List<Integer> versions, boolean permanent,
            boolean dryRun) {}

    @Parameters(paramLabel = "SUBJECT")
    private String subject;

    @Mixin
    VersionOption version;

    @Option(names = "--permanent", description = "Remove what is soft-deleted. Its records can no longer be decoded, unless another version has the same id.")
    private boolean isPermanent;

    @Option(names = "--yes", description = "Confirm the deletion.")
    private boolean isSure;

    @Option(names = "--dry-run", description = "Only show what would be deleted.")
    private boolean isDryRun;

    @Option(names = "--json", description = "One JSON object: subject, versions, permanent, dryRun.")
    private boolean json;

    @Override
    protected int run(RegistryClient registry) throws CommandException {
        if (isPermanent && Objects.equals(version.number, VersionName.LATEST))
            throw usageError("With --permanent, --version must be a number");
        List<Integer> selected = select(registry);
        if (!isSure && !isDryRun)
            throw new CommandException("Nothing was deleted: this would delete " + describe(selected)
                    + "; add --yes to confirm");
        List<Integer> deleted = isDryRun ? selected : delete(registry, selected);
        if (json)
            new JsonLines(out()).write(new DeletedVersionsJson(subject, deleted, isPermanent, isDryRun));
        else
            println((isDryRun ? "This would delete " : "Deleted ") + describe(deleted));
        return 0;
    }

    private List<Integer> select(RegistryClient registry) throws CommandException {
        List<Integer> named = version.number == null ? registry.versions(subject, true)
                : List.of(registry.require(version.orLatest(subject)).version());
        if (named.isEmpty())
            throw RegistryClient.noSubject(subject);
        List<Integer> live = registry.versions(subject, false).stream().filter(Set.copyOf(named)::contains)
                .toList();
        if (isPermanent && !live.isEmpty())
            throw new CommandException(
                    "Nothing was deleted: first delete " + name(live) + " without --permanent");
        if (!isPermanent && live.isEmpty())
            throw new CommandException(
                    "Already soft-deleted: " + name(named) + "; --permanent removes what is left");
        return isPermanent ? named : live;
    }

    private List<Integer> delete(RegistryClient registry, List<Integer> selected) throws CommandException {
        if (version.number == null)
            return registry.deleteSubject(subject, isPermanent);
        registry.delete(new VersionName(subject, selected.getFirst()), isPermanent);
        return selected;
    }

    private String describe(List<Integer> versions) {
        return name(versions)
                + (isPermanent ? " permanently (records may become unreadable)" : " (records stay readable)");
    }

    private String name(List<Integer> versions) {
        return (versions.size() == 1 ? "version " + versions.getFirst()
                : ConsoleText.count(versions.size(), "version")) + " of '" + subject + "'";
    }
}
