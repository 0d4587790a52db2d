package io.tidemark.broker.group.lag;

import io.tidemark.broker.group.lag.CommittedOffsets.Group;
import io.tidemark.broker.group.lag.CommittedOffsets.Position;
import io.tidemark.common.metrics.MetricFamily;
import io.tidemark.common.metrics.MetricPage;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The series of groups, under the exporter's names, and their lag in seconds. */
final class GroupSeries {
    private static final String[] LABELS = {"consumergroup", "topic", "partition"};

    private final long nowMs;
    private final MetricFamily members;
    private final MetricFamily current;
    private final MetricFamily currentSum;
    private final MetricFamily lag;
    private final MetricFamily lagSum;
    private final MetricFamily seconds;
    private final MetricFamily uncommitted;

    GroupSeries(MetricPage page, long nowMs) {
        this.nowMs = nowMs;
        members = page.gauge("kafka_consumergroup_members", "Number of members of the group.",
                "consumergroup");
        current = page.gauge("kafka_consumergroup_current_offset", "Offset that the group has committed.",
                LABELS);
        currentSum = page.gauge("kafka_consumergroup_current_offset_sum",
                "Sum of kafka_consumergroup_current_offset over the partitions of a topic.", "consumergroup",
                "topic");
        lag = page.gauge("kafka_consumergroup_lag",
                "Number of offsets from the committed one to the high watermark.", LABELS);
        lagSum = page.gauge("kafka_consumergroup_lag_sum",
                "Sum of kafka_consumergroup_lag over the partitions of a topic.", "consumergroup", "topic");
        seconds = page.gauge("tidemark_consumergroup_lag_seconds",
                "Age of the first record below the last stable offset that the group has not read; 0 if there is none.",
                LABELS);
        uncommitted = page.gauge("tidemark_consumergroup_uncommitted_lag",
                "Number of offsets in the partitions that members hold without a committed offset.",
                "consumergroup", "topic");
    }

    /** Adds a group; it has no lag in partitions whose ends are not known. */
    void add(Group group) {
        members.add(group.members(), group.id());
        List<Position> positions = group.positions();
        int first = 0;
        for (int next = 1; next <= positions.size(); next++) {
            if (next == positions.size() || !topic(positions.get(next)).equals(topic(positions.get(first)))) {
                addTopic(group.id(), positions.subList(first, next));
                first = next;
            }
        }
        addUncommitted(group);
    }

    /** A member may have begun at the end of the log, so these offsets are kept apart from the certain lag. */
    private void addUncommitted(Group group) {
        Map<String, Long> byTopic = new LinkedHashMap<>();
        group.positions().forEach(each -> byTopic.putIfAbsent(topic(each), 0L));
        for (PartitionOffsets each : group.uncommitted()) {
            PartitionEnds ends = each.ends();
            if (ends != null)
                byTopic.merge(each.partition().topic(), ends.retained(0), Long::sum);
        }
        byTopic.forEach((topic, offsets) -> uncommitted.add(offsets, group.id(), topic));
    }

    private static String topic(Position position) {
        return position.partition().partition().topic();
    }

    private void addTopic(String groupId, List<Position> positions) {
        long offsets = 0;
        long records = 0;
        boolean hasLag = false;
        for (Position each : positions) {
            PartitionEnds ends = each.partition().ends();
            add(groupId, each, ends);
            offsets += Math.max(0, each.offset());
            if (ends != null) {
                records += ends.records(each.offset());
                hasLag = true;
            }
        }
        currentSum.add(offsets, groupId, topic(positions.getFirst()));
        if (hasLag)
            lagSum.add(records, groupId, topic(positions.getFirst()));
    }

    private void add(String groupId, Position position, @Nullable PartitionEnds ends) {
        PartitionOffsets partition = position.partition();
        String[] labels = {groupId, partition.partition().topic(), partition.number()};
        current.add(position.offset(), labels);
        if (ends == null)
            return;
        lag.add(ends.records(position.offset()), labels);
        ends.seconds(position.offset(), nowMs).ifPresent(age -> seconds.add(age, labels));
    }
}
