package io.tidemark.broker.scheduler;

import io.tidemark.broker.api.records.ScheduleValidation;
import io.tidemark.broker.operation.NodeOperation;
import io.tidemark.broker.produce.SchemaValidation;
import io.tidemark.broker.replica.ShardReplicas;
import io.tidemark.broker.scheduler.SchedulerContext.LaneResources;
import io.tidemark.broker.service.BrokerContext;
import io.tidemark.broker.service.BrokerService;
import io.tidemark.broker.transaction.TransactionKeys;
import io.tidemark.common.budget.StateKind;
import io.tidemark.common.metrics.MetricFamily;
import io.tidemark.common.metrics.MetricPage;
import io.tidemark.common.metrics.MetricSource;
import io.tidemark.common.metrics.ShardSlices;
import io.tidemark.common.port.Shard;
import io.tidemark.common.status.SchedulerStatus;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.internals.Topic;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks, delivers and describes the schedules of the partitions that this broker leads. */
public final class SchedulerService implements BrokerService {
    private static final Logger LOG = LoggerFactory.getLogger(SchedulerService.class);
    private static final int TRANSACTION_TIMEOUT_MS = 30_000;
    /** A round has its records in the heap about three times: as they were read, as batches, and as requests. */
    private static final long HEAP_BYTES_PER_ROUND = 64L * DeliveryRound.MAX_BYTES;
    private static final int MIN_ROUNDS = 2;
    private static final int MAX_ROUNDS = 256;
    /** A round that takes longer waits for another node, which may be stopping too. */
    private static final int MAX_STOP_DELAY_MS = 10_000;

    private record SchedulerRow(SchedulerStatus status, long delivered, long aborted) {}

    private final BrokerContext broker;
    private final HostedSchedulers schedulers;
    private final ScheduleValidation validation;

    /** @param schemas validates schedules for targets that require it */
    public SchedulerService(BrokerContext broker, SchemaValidation schemas, long heapBytes) {
        this.broker = broker;
        int rounds = Math.clamp(heapBytes / HEAP_BYTES_PER_ROUND, MIN_ROUNDS, MAX_ROUNDS);
        int timeoutMs = Math.min(TRANSACTION_TIMEOUT_MS,
                broker.config().get(TransactionKeys.TRANSACTION_MAX_TIMEOUT_MS));
        schedulers = new HostedSchedulers(
                new SchedulerContext(broker.images(), broker.clock(), broker.randomness(),
                        broker.io(), broker.budgets().of(StateKind.SCHEDULES),
                        () -> broker.topics().createMissing(Topic.TRANSACTION_STATE_TOPIC_NAME, null),
                        timeoutMs,
                        new WriterRights(broker.authorization(), broker.images(),
                                broker.config().listeners()),
                        new LaneResources(broker.peers().get(), rounds),
                        new LaneResources(broker.peers().get(), rounds / 2)),
                broker.replicas());
        validation = new ScheduleAdmission(schedulers, broker.authorization().writableTopics(), schemas);
    }

    public ScheduleValidation validation() {
        return validation;
    }

    @Override
    public List<NodeOperation<?>> operations() {
        return new ScheduleStatuses(schedulers, broker.replicas(), broker.authorization()).operations();
    }

    /** The next leader would abort a round that is left open, and deliver its records again. */
    @Override
    public void beforeHandover() throws InterruptedException {
        try {
            schedulers.drain().get(MAX_STOP_DELAY_MS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            LOG.warn("Timed out after {} ms waiting for the deliveries of schedules to end",
                    MAX_STOP_DELAY_MS);
        }
    }

    @Override
    public List<MetricSource> metrics() {
        return List.of(this::addMetrics);
    }

    private void addMetrics(MetricPage page) throws InterruptedException {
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
        for (ShardReplicas on : broker.replicas().shards()) {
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
