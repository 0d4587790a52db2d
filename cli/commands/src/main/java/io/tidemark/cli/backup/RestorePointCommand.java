package io.tidemark.cli.backup;

import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.DataSize;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.admin.text.Table;
import io.tidemark.common.status.BackupRequest;
import io.tidemark.common.status.BackupResponse;
import io.tidemark.common.status.PointSummary;
import io.tidemark.common.status.RestoreArguments;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Restores a cluster or a topic. */
@Command(name = "restore", description = "Restores a whole cluster into an empty one, or one topic into any cluster, with the same offsets. "
        + "It overwrites nothing. After an interruption, repeat it.", footer = {"", "Example:",
            "  tidemark backup restore --at 2h --topic orders --as orders-before"})
final class RestorePointCommand extends BackupJobCommand {
    record RestoredLine(String point, long timeMs, String topic, int partitions, int replicationFactor,
            long bytes, String state) {}

    @Mixin
    private PointOptions selection;

    @Option(names = "--topic", paramLabel = "NAME", description = "Only this topic, with its configs and its groups' offsets.")
    private @Nullable String topic;

    @Option(names = "--as", paramLabel = "NEW", description = "The name that it gets. The ACLs of this name decide who may read it.")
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

    @Option(names = "--dry-run", description = "Show the point and the topics, and change nothing.")
    private boolean dryRun;

    @Override
    BackupRequest.Builder request() {
        if (newName != null && topic == null)
            throw usageError("--as needs --topic");
        if (replicationFactor != null && replicationFactor < 1)
            throw usageError("--replication-factor must be at least 1");
        RestoreArguments.Builder arguments = RestoreArguments.newBuilder()
                .setSelector(selection.selector(this::usageError))
                .putAllConfigs(configs).setSkipOffsets(skipOffsets).setSkipSecrets(skipSecrets)
                .setAllowExpiry(allowExpiry).setDryRun(dryRun);
        Optional.ofNullable(topic).ifPresent(arguments::setTopic);
        Optional.ofNullable(newName).ifPresent(arguments::setNewName);
        Optional.ofNullable(replicationFactor).ifPresent(arguments::setReplicationFactor);
        return BackupRequest.newBuilder().setRestore(arguments);
    }

    @Override
    void print(BackupResponse result) {
        PointSummary point = result.getPoints(0);
        String state = dryRun ? "planned" : "restored";
        List<RestoredLine> lines = result.getTopicsList().stream()
                .map(each -> new RestoredLine(point.getName(), point.getTimeMs(),
                        each.getTopic(), each.getPartitionCount(), each.getReplicationFactor(),
                        each.getBytes(),
                        each.getWasFinished() ? "restored earlier" : state))
                .toList();
        if (json) {
            lines.forEach(new JsonLines(out())::write);
            return;
        }
        Table table = new Table("TOPIC", "PARTITIONS", "REPLICAS", "SIZE", "STATE");
        lines.forEach(each -> table.row(each.topic(), each.partitions(), each.replicationFactor(),
                DataSize.format(each.bytes()), each.state()));
        table.print(out(), "");
        long count = result.getTopicsList().stream().filter(each -> !each.getWasFinished()).count();
        out().println((dryRun ? "Would restore " : "Restored ") + ConsoleText.count(count, "topic")
                + " from point " + nameAndTime(point)
                + (result.getDefectsCount() > 0 ? ", but not all configs" : ""));
    }
}
