package io.tidemark.broker.api.records;

import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.produce.BatchFrame;
import io.tidemark.broker.produce.BatchValidation;
import io.tidemark.broker.produce.BatchValidation.Invalid;
import io.tidemark.broker.produce.RecordChecks;
import io.tidemark.broker.produce.SchemaValidation;
import io.tidemark.broker.replica.ShardReplicas;
import io.tidemark.common.config.SchemaRules;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import io.tidemark.replication.log.LogConfig.RecordRules;
import io.tidemark.replication.partition.Partition;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicIdPartition;

/**
 * Validates the records of batches with their schemas, or as schedules, where the topic requires that. This may
 * take a while; later batches of the same producer and partition then wait behind the batch, and other producers go on.
 * That comes before the verification of a transaction, after which a batch must be appended at once.
 *
 * <p>Called on the partitions' shards.
 */
final class ValidatedAppends {
    private static final CompletableFuture<Optional<Invalid>> NOT_REFUSED = CompletableFuture
            .completedFuture(Optional.empty());

    /** What {@link #inspect} has found out about a batch. */
    record BatchFindings(RecordChecks checks, CompletableFuture<Optional<Invalid>> refusal) {}

    /** Producers without idempotence have the same id, and so share a queue. */
    private record Source(TopicIdPartition partition, long producerId) {
        Source(PartitionAppend append) {
            this(append.openTarget(), BatchFrame.producerId(append.openBatch()));
        }
    }

    private final SchemaValidation schemas;
    private final ScheduleValidation schedules;
    private final Clock clock;
    /** Each value is owned by its shard. */
    private final Map<Shard, WaitingBatches<Source>> queues = new HashMap<>();

    ValidatedAppends(SchemaValidation schemas, ScheduleValidation schedules, List<ShardReplicas> shards,
            Clock clock) {
        this.schemas = schemas;
        this.schedules = schedules;
        this.clock = clock;
        shards.forEach(each -> queues.put(each.shard(), new WaitingBatches<>(each.shard())));
    }

    /** Returns whether a batch must pass {@link #inspect}: also if earlier ones wait since validation was still on. */
    boolean needsInspection(Shard shard, Partition partition, PartitionAppend append) {
        WaitingBatches<Source> ofShard = queuesOf(shard);
        return appliesTo(partition) || (!ofShard.isEmpty() && ofShard.contains(new Source(append)));
    }

    /** Validates a batch, and runs {@code next} on the shard when {@link #check} has the result. */
    void inspect(Shard shard, Partition partition, PartitionAppend append, ApiRequest<?> request,
            Runnable next) {
        Source source = new Source(append);
        if (queuesOf(shard).isFull(source)) {
            partition.recordRefused(append.openBatch());
            append.refuse(SchemaValidation.RETRY, "Too many batches wait for validation.");
            return;
        }
        queuesOf(shard).add(source, start(partition, append, request), next);
    }

    private CompletableFuture<?> start(Partition partition, PartitionAppend append, ApiRequest<?> request) {
        if (!appliesTo(partition) || !partition.isLeader())
            return NOT_REFUSED;
        ByteBuffer batch = append.openBatch();
        SchemaRules rules = rulesOf(partition).schemas();
        SchemaValidation.Inspection inspection = rules == null ? null
                : schemas.begin(append.openTarget().topic(), rules);
        RecordChecks checks = RecordChecks.read(batch, partition.log().config(), clock.wallMs(), inspection);
        CompletableFuture<Optional<Invalid>> refusal = NOT_REFUSED;
        if (checks.havePassed())
            refusal = inspection == null ? schedules.check(partition, batch, request)
                    : inspection.finish(batch);
        append.inspected(new BatchFindings(checks, refusal));
        return refusal;
    }

    /** Returns whether a partition's topic validates schemas, or has schedules. No topic does both. */
    static boolean appliesTo(Partition partition) {
        RecordRules rules = rulesOf(partition);
        return rules.schemas() != null || rules.areSchedules();
    }

    /** Returns the batch that such a topic's leader must append now, or its refusal. */
    BatchValidation check(Partition leader, PartitionAppend append) {
        ByteBuffer batch = append.openBatch();
        BatchFindings findings = append.findings();
        if (findings == null || !findings.checks().applyTo(leader.log().config())) {
            leader.recordRefused(batch);
            return new Invalid(SchemaValidation.RETRY,
                    "The leader or the topic's config changed while the batch waited.");
        }
        Invalid refusal = findings.refusal().resultNow().orElse(null);
        // A stored batch is acknowledged again, even if its schema has been deleted since.
        if (refusal == null || leader.log().isDuplicate(batch))
            return findings.checks().finish();
        if (refusal.error() == SchemaValidation.RETRY)
            leader.recordRefused(batch);
        return findings.checks().refused(refusal);
    }

    private static RecordRules rulesOf(Partition partition) {
        return partition.log().config().acceptance().records();
    }

    private WaitingBatches<Source> queuesOf(Shard shard) {
        return Objects.requireNonNull(queues.get(shard));
    }
}
