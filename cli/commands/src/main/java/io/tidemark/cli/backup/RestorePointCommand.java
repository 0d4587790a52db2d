package io.tidemark.cli.backup;

import io.tidemark.cli.Converters;
import io.tidemark.common.admin.cluster.Position;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.DataSize;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.admin.text.Table;
import io.tidemark.common.status.BackupRequest;
import io.tidemark.common.status.BackupResponse;
import io.tidemark.common.status.PointSelector;
import io.tidemark.common.status.PointSummary;
import io.tidemark.common.status.RestoreArguments;
import io.tidemark.common.status.RestoredTopicSummary;
import io.tidemark.common.status.RestoredTopicSummary.Shortfall;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Restores a cluster or a topic. */
@Command(name = "restore", description = "Restores a whole cluster into an empty one, or some topics into any cluster, with the same offsets. "
        + "It overwrites nothing. After an interruption, repeat it.", footer = {"", "Example:",
            "  tidemark backup restore --at 2h --topic orders --as orders-before",
            "  tidemark backup restore --until 2026-01-31T12:07 --topics 'shop-.*' --as '*-before'"})
final class RestorePointCommand extends BackupJobCommand {
    record RestoredLine(String point, long timeMs, String topic, int partitions, int replicationFactor,
            long bytes, String state) {}

    @Mixin
    private PointOptions selection;

    @Option(names = "--topic", paramLabel = "NAME", description = "Only this topic, with its configs and its groups' offsets.")
    private @Nullable String topic;

    @Option(names = "--topics", paramLabel = "PATTERN", description = "Only the topics whose whole names match this regular expression.")
    private @Nullable String pattern;

    @Option(names = "--until", paramLabel = "TIME", converter = Converters.ToPosition.class, description = "A time between two points, written as for --at: "
            + "each partition ends before its first record with a later timestamp, and transactions are whole or aborted.")
    private @Nullable Position until;

    @Option(names = "--as", paramLabel = "NEW", description = "The name that the topic gets; with --topics, * stands for each name. The ACLs of this name decide who may read it.")
    private @Nullable String newName;

    @Option(names = "--config", paramLabel = "KEY=VALUE", description = "A config for each restored topic, such as retention.ms=-1. May be repeated.")
    private Map<String, String> configs = new LinkedHashMap<>();

    @Option(names = "--replication-factor", paramLabel = "N", description = "Default: that of each topic, as far as there are brokers.")
    private @Nullable Integer replicationFactor;

    @Option(names = "--skip-offsets", description = "Restore no offsets of groups.")
    private boolean skipOffsets;

    @Option(names = "--skip-secrets", description = "Restore no users, mirrors and secret configs, as when the passphrase is lost.")
    private boolean skipSecrets;

    @Option(names = "--allow-expiry", description = "Restore topics even if retention will delete most of their records soon.")
    private boolean allowExpiry;

    @Option(names = "--keep-expiring", description = "Set retention.ms=-1 on those topics only whose records retention would delete soon.")
    private boolean keepExpiring;

    @Option(names = "--skip-damaged", description = "Leave out the records of missing, damaged and archived objects, and name each gap.")
    private boolean skipDamaged;

    @Option(names = "--dry-run", description = "Show the point and the topics, check the space, and change nothing.")
    private boolean dryRun;

    @Override
    BackupRequest.Builder request() {
        PointSelector selector = selection.selector(this::usageError);
        checkOptions(selector);
        RestoreArguments.Builder arguments = RestoreArguments.newBuilder().setSelector(selector)
                .putAllConfigs(configs).setSkipOffsets(skipOffsets).setSkipSecrets(skipSecrets)
                .setSkipDamaged(skipDamaged).setAllowExpiry(allowExpiry).setKeepExpiring(keepExpiring)
                .setDryRun(dryRun);
        Optional.ofNullable(topic).ifPresent(arguments::setTopic);
        Optional.ofNullable(pattern).ifPresent(arguments::setTopicPattern);
        Optional.ofNullable(newName).ifPresent(arguments::setNewName);
        Optional.ofNullable(replicationFactor).ifPresent(arguments::setReplicationFactor);
        if (until instanceof Position.AtTime(long timeMs) && timeMs > 0)
            arguments.setUntilMs(timeMs);
        else if (until != null)
            throw usageError("--until needs a time, such as 2026-01-31T12:00 or 2h");
        return BackupRequest.newBuilder().setRestore(arguments);
    }

    private void checkOptions(PointSelector selector) {
        if (topic != null && pattern != null)
            throw usageError("give either --topic or --topics");
        if (topic == null && pattern == null && (newName != null || until != null))
            throw usageError((newName != null ? "--as" : "--until") + " needs --topic or --topics");
        if (until != null && selector.hasAtMs())
            throw usageError("--at selects a point, and --until a time between two: give one of them");
        if (allowExpiry && keepExpiring)
            throw usageError("give either --allow-expiry or --keep-expiring");
        if (replicationFactor != null && replicationFactor < 1)
            throw usageError("--replication-factor must be at least 1");
    }

    @Override
    void print(BackupResponse result) {
        PointSummary point = result.getPoints(0);
        List<RestoredLine> lines = result.getTopicsList().stream()
                .map(each -> new RestoredLine(point.getName(), point.getTimeMs(),
                        each.getTopic(), each.getPartitionCount(), each.getReplicationFactor(),
                        each.getBytes(), stateOf(each)))
                .toList();
        if (json) {
            lines.forEach(new JsonLines(out())::write);
            return;
        }
        Table table = new Table("TOPIC", "PARTITIONS", "REPLICAS", "SIZE", "STATE");
        lines.forEach(each -> table.row(each.topic(), each.partitions(), each.replicationFactor(),
                DataSize.format(each.bytes()), each.state()));
        table.print(out(), "");
        out().println(summaryOf(result));
    }

    private String stateOf(RestoredTopicSummary summary) {
        String state = summary.getWasFinished() ? "restored earlier" : dryRun ? "planned" : "restored";
        return switch (summary.getShortfall()) {
            case SHORTFALL_NONE -> state;
            case GAPS -> state + " with gaps";
            case UNFINISHED, UNRECOGNIZED -> "unfinished";
            case LEFT_OUT -> "left out";
        };
    }

    private String summaryOf(BackupResponse result) {
        List<RestoredTopicSummary> topics = result.getTopicsList();
        long count = topics.stream().filter(each -> !each.getWasFinished()
                && (each.getShortfall() == Shortfall.SHORTFALL_NONE || each.getShortfall() == Shortfall.GAPS))
                .count();
        String done = (dryRun ? "Would restore " : "Restored ") + ConsoleText.count(count, "topic")
                + (until instanceof Position.AtTime(long timeMs) ? " up to " + Instant.ofEpochMilli(timeMs)
                        : "")
                + " from point " + nameAndTime(result.getPoints(0));
        if (!topics.isEmpty() && topics.stream().allMatch(RestoredTopicSummary::getWasFinished))
            return done
                    + ": an earlier run has finished this restore, and what clients have changed since then stays";
        return result.getDefectsCount() > 0 ? done + "; the restore is not complete" : done;
    }
}
