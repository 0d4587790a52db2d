package io.tidemark.broker.scheduler;

import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.broker.replica.ShardReplicas;
import io.tidemark.common.metrics.MetricFamily;
import io.tidemark.common.metrics.MetricPage;
import io.tidemark.common.metrics.MetricSource;
import io.tidemark.common.metrics.ShardSlices;
import io.tidemark.common.port.Shard;
import io.tidemark.common.status.SchedulerStatus;
import java.util.List;
import org.apache.kafka.common.TopicIdPartition;

/** The metrics of the partitions with schedules that this broker leads. */
record SchedulerMetrics(HostedSchedulers schedulers, ReplicaHost replicas) implements MetricSource {
    private record SchedulerRow(SchedulerStatus status, long delivered, long aborted) {}

    @Override
    public void addTo(MetricPage page) throws InterruptedException {
        String[] labels = {"topic", "partition"};
        MetricFamily pending = page.gauge("tidemark_schedules_pending",
                "Schedules that are not delivered yet.", labels);
        MetricFamily held = page.gauge("tidemark_schedules_held",
                "Schedules that are due, and that their targets have not accepted.", labels);
        MetricFamily overdue = page.gauge("tidemark_schedules_overdue_seconds",
                "For how long the earliest schedule that is not held has been due.", labels);
        MetricFamily delivered = page.counter("tidemark_schedules_delivered_total",
                "Schedules that this leader has delivered.", labels);
        MetricFamily aborted = page.counter("tidemark_schedules_aborted_transactions_total",
                "Attempts to deliver schedules that this leader has given up, and begun again.", labels);
        for (ShardReplicas on : replicas.shards()) {
            for (SchedulerRow row : rows(on.shard())) {
                String[] values = {row.status().getTopic(), Integer.toString(row.status().getPartition())};
                pending.add(row.status().getPending(), values);
                held.add(row.status().getHeld(), values);
                overdue.add(row.status().getOverdueMs() / 1_000.0, values);
                delivered.add(row.delivered(), values);
                aborted.add(row.aborted(), values);
            }
        }
    }

    private List<SchedulerRow> rows(Shard shard) throws InterruptedException {
        return ShardSlices.<TopicIdPartition, SchedulerRow>read(shard,
                () -> schedulers.on(shard).stream().map(each -> each.parts().id()).toList(), (id, rows) -> {
                    PartitionScheduler each = schedulers.find(shard, id);
                    if (each != null)
                        rows.add(new SchedulerRow(each.status(), each.delivered(), each.aborted()));
                });
    }
}
