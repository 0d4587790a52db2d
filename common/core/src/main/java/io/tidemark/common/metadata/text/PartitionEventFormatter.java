package io.tidemark.common.metadata.text;

import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.ReplicaDirectories;
import io.tidemark.common.metadata.record.PartitionChanged;
import io.tidemark.common.metadata.record.PartitionCreated;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * Describes events about one partition: the fields of a new one, or the old and the new value of each changed field.
 */
final class PartitionEventFormatter {
    private static final String UNKNOWN = "?";

    private final List<String> parts = new ArrayList<>();

    private PartitionEventFormatter() {}

    static String created(PartitionCreated event) {
        PartitionEventFormatter text = new PartitionEventFormatter();
        text.add("replicas", event.getReplicasList().toString());
        text.add("ISR", event.getIsrList().toString());
        text.add("leader", leader(event.getLeader()));
        text.add("leader epoch", Integer.toString(event.getLeaderEpoch()));
        text.add("partition epoch", Integer.toString(event.getPartitionEpoch()));
        text.addUnlessEmpty("eligible leader replicas", event.getEligibleLeaderReplicasList());
        if (event.getLastKnownLeader() != PartitionImage.NO_LEADER)
            text.add("last known leader", leader(event.getLastKnownLeader()));
        text.addUnlessEmpty("adding", event.getAddingReplicasList());
        text.addUnlessEmpty("removing", event.getRemovingReplicasList());
        text.addUnlessEmpty("log directories", directories(event.getDirectoriesList()));
        if (event.getAwaitsReplicas())
            text.add("awaits replicas", "true");
        return text.joined();
    }

    /** @param was the partition before; null where it is unknown */
    static String changed(PartitionChanged event, @Nullable PartitionImage was) {
        PartitionEventFormatter text = new PartitionEventFormatter();
        if (event.hasLeader())
            text.change("leader", was, each -> leader(each.leader()),
                    leader(event.getLeader()));
        if (event.hasLeaderEpoch())
            text.change("leader epoch", was,
                    each -> Integer.toString(each.leaderEpoch()), Integer.toString(event.getLeaderEpoch()));
        text.list(event, PartitionChanged.REPLICAS_FIELD_NUMBER, "replicas", was,
                each -> each.replicas().toString(), event.getReplicasList());
        text.list(event, PartitionChanged.ISR_FIELD_NUMBER, "ISR", was, each -> each.isr().toString(),
                event.getIsrList());
        text.rare(event, was);
        text.change("partition epoch", was, each -> Integer.toString(each.partitionEpoch()),
                Integer.toString(event.getPartitionEpoch()));
        return text.joined();
    }

    private void rare(PartitionChanged event, @Nullable PartitionImage was) {
        list(event, PartitionChanged.ELIGIBLE_LEADER_REPLICAS_FIELD_NUMBER, "eligible leader replicas", was,
                each -> each.eligibleLeaderReplicas().toString(), event.getEligibleLeaderReplicasList());
        if (event.hasLastKnownLeader())
            change("last known leader", was,
                    each -> leader(each.lastKnownLeader()), leader(event.getLastKnownLeader()));
        list(event, PartitionChanged.ADDING_REPLICAS_FIELD_NUMBER, "adding", was,
                each -> each.addingReplicas().toString(), event.getAddingReplicasList());
        list(event, PartitionChanged.REMOVING_REPLICAS_FIELD_NUMBER, "removing", was,
                each -> each.removingReplicas().toString(), event.getRemovingReplicasList());
        list(event, PartitionChanged.DIRECTORIES_FIELD_NUMBER, "log directories", was,
                each -> each.directories().toString(), directories(event.getDirectoriesList()));
        if (event.hasAwaitsReplicas())
            change("awaits replicas", was, each -> Boolean.toString(each.awaitsReplicas()),
                    Boolean.toString(event.getAwaitsReplicas()));
    }

    /** Adds a list that changed. An empty list changed only if the event names its field in {@code emptied}. */
    private void list(PartitionChanged event, int field, String name, @Nullable PartitionImage was,
            Function<PartitionImage, String> old, List<?> now) {
        if (!now.isEmpty() || event.getEmptiedList().contains(field))
            change(name, was, old, now.toString());
    }

    private void change(String name, @Nullable PartitionImage was, Function<PartitionImage, String> old,
            String now) {
        add(name, (was == null ? UNKNOWN : old.apply(was)) + " -> " + now);
    }

    private void add(String name, String value) {
        parts.add(name + " " + value);
    }

    private void addUnlessEmpty(String name, List<?> value) {
        if (!value.isEmpty())
            add(name, value.toString());
    }

    private String joined() {
        return String.join(", ", parts);
    }

    private static String leader(int id) {
        return switch (id) {
            case PartitionImage.NO_LEADER -> "none";
            case PartitionImage.UNKNOWN_LEADER -> "unknown";
            default -> Integer.toString(id);
        };
    }

    /** Joins the halves of ids, as the event contains them. */
    private static List<String> directories(List<Long> halves) {
        List<String> ids = new ArrayList<>(halves.size() / 2);
        for (int i = 0; i + 1 < halves.size(); i += 2)
            ids.add(ReplicaDirectories.describe(new Uuid(halves.get(i), halves.get(i + 1))));
        return ids;
    }
}
