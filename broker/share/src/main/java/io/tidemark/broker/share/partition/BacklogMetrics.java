package io.tidemark.broker.share.partition;

import io.tidemark.common.metrics.MetricFamily;
import io.tidemark.common.metrics.MetricPage;
import io.tidemark.common.metrics.MetricSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Sums up the {@link Backlog} of each share group on this broker. A group without one has no series. */
record BacklogMetrics(Collection<ShardSharePartitions> shards) implements MetricSource {
    @Override
    public void addTo(MetricPage page) throws InterruptedException {
        MetricFamily blocked = page.gauge("tidemark_share_blocked_records",
                "Records that wait for an earlier record of their key.", "group");
        MetricFamily backingOff = page.gauge("tidemark_share_backing_off_records",
                "Records that wait for a retry.", "group");
        MetricFamily full = page.gauge("tidemark_share_full_partitions",
                "Partitions in which so many records wait that no further ones are read.", "group");
        Map<String, List<Backlog>> byGroup = new TreeMap<>();
        for (ShardSharePartitions shard : shards)
            shard.readBacklogs().forEach(
                    each -> byGroup.computeIfAbsent(each.getKey(), _ -> new ArrayList<>())
                            .add(each.getValue()));
        byGroup.forEach((group, backlogs) -> {
            blocked.add(backlogs.stream().mapToLong(Backlog::blocked).sum(), group);
            backingOff.add(backlogs.stream().mapToLong(Backlog::backingOff).sum(), group);
            full.add(backlogs.stream().filter(Backlog::isFull).count(), group);
        });
    }
}
