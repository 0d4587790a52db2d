package io.tidemark.broker.scheduler;

import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.TopicRights;
import io.tidemark.broker.api.records.ScheduleValidation;
import io.tidemark.broker.produce.BatchValidation;
import io.tidemark.broker.produce.BatchValidation.Invalid;
import io.tidemark.broker.produce.BatchValidation.InvalidRecord;
import io.tidemark.broker.produce.BatchValidation.Valid;
import io.tidemark.broker.produce.RecordChecks;
import io.tidemark.broker.produce.SchemaValidation;
import io.tidemark.broker.scheduler.TargetTopics.TargetTopic;
import io.tidemark.common.budget.MemoryBudget;
import io.tidemark.common.config.key.MemoryKeys;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.port.Shard;
import io.tidemark.common.wire.ScheduleHeaders;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.metadata.PartitionRegistration;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.record.RecordBatch;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;

/**
 * Refuses at the write what could not be delivered. It checks the headers, then the producer's rights, and only then the
 * targets, so that a refusal tells nothing about a hidden topic. {@code ScheduleAppend} has the last word. Thread-safe.
 */
public final class ScheduleAdmission implements ScheduleValidation {
    static final int MAX_TARGETS = 1_000;
    /** How long a batch waits for a target that is unknown. The producer may just have created it through another broker. */
    static final int METADATA_WAIT_MS = 500;
    /** How long a batch waits for a new leader to load its schedules. */
    private static final int LOAD_WAIT_MS = 5_000;
    private static final int LOAD_POLL_MS = 50;
    /** How much of the heap the copies for schema validation may take, beside that of one batch. */
    private static final long MAX_COPIED_BYTES = 8 << 20;
    private static final Optional<Invalid> BUSY = Optional
            .of(new Invalid(SchemaValidation.RETRY, "The broker is too busy to check the schedules."));
    private static final String TIME_UNKNOWN = "The leader has not compared its clock with those of the other nodes yet.";

    /** The schedules of a batch for one target, as they would be delivered. */
    private record TargetRecords(TargetTopic target, List<Integer> indexes, List<SimpleRecord> records) {}

    private final HostedSchedulers schedulers;
    private final SchedulerContext context;
    private final TopicRights writable;
    private final SchemaValidation schemas;
    private final AtomicLong copiedBytes = new AtomicLong();

    public ScheduleAdmission(HostedSchedulers schedulers, TopicRights writable, SchemaValidation schemas) {
        this.schedulers = schedulers;
        this.context = schedulers.context();
        this.writable = writable;
        this.schemas = schemas;
    }

    @Override
    public ScheduleVerdict check(Partition leader, ByteBuffer bytes, ApiRequest<?> request) {
        ScheduleBatch batch = new ScheduleBatch(leader.id(), bytes);
        TopicImage own = context.images().get().topics().topic(leader.id().topicId());
        if (own == null)
            return ScheduleVerdict.of(Optional.of(new Invalid(Errors.UNKNOWN_TOPIC_OR_PARTITION, null)));
        Map<String, Integer> counts = new LinkedHashMap<>();
        Optional<Invalid> refusal = batch
                .check((_, record) -> checkHeaders(record, leader.id().partition(), own.partitions().size(),
                        counts))
                .or(() -> checkBudget(leader, bytes, request, counts)).or(() -> checkClock(batch));
        if (refusal.isPresent() || (counts.isEmpty() && hasOwnClaims(leader, bytes, request)))
            return ScheduleVerdict.of(refusal);
        CompletableFuture<Optional<Map<String, Boolean>>> rights = formerTargets(leader, batch)
                .thenCompose(former -> findRights(counts.keySet(), former, request));
        WriterIdentity writer = counts.isEmpty() ? null
                : context.writers().identify(request.connection().identity());
        return new ScheduleVerdict(
                rights.thenCompose(found -> checkTargets(leader, batch, counts.keySet(), found)),
                valid -> new ScheduleAppend(leader, schedulerOf(leader),
                        context.writers().hasAuthorizer() ? rights.resultNow().orElseThrow() : null, writer,
                        !counts.isEmpty(), context.clock().agreedMs())
                        .complete(valid));
    }

    private @Nullable PartitionScheduler schedulerOf(Partition leader) {
        return schedulers.find(leader.shard(), leader.id());
    }

    /** A target that the brokers may not write to must not stop the claims for the others. */
    private boolean hasOwnClaims(Partition leader, ByteBuffer bytes, ApiRequest<?> request) {
        PartitionScheduler scheduler = schedulerOf(leader);
        return scheduler != null
                && scheduler.hasWritten(transactionalId(request),
                        new RecordBatch().wrap(bytes, bytes.position()));
    }

    /** Returns whether the partition is a copy, which has no scheduler and refuses every write. */
    private static boolean isReadOnly(Partition leader) {
        PartitionRegistration registration = leader.registration();
        return registration != null && registration.isReadOnly();
    }

    /** @param counts gets the number of schedules for each target */
    private static @Nullable String checkHeaders(ScheduleRecord record, int partition, int partitions,
            Map<String, Integer> counts) throws Schedule.MalformedSchedule {
        int expected = Schedule.partitionOf(record.key(), partitions);
        if (expected != partition)
            return "Its key belongs to partition " + expected
                    + ", where a cancellation would look for it. Use the"
                    + " partitioner of Kafka's Java client, which is partitioner=murmur2_random in librdkafka.";
        if (record.isTombstone()) {
            Schedule.requireCancellation(record);
            return null;
        }
        counts.merge(Schedule.of(record).topic(), 1, Integer::sum);
        return counts.size() <= MAX_TARGETS ? null
                : "A batch may have at most " + MAX_TARGETS + " target topics.";
    }

    /** A delay is stored as a due time, which would keep the error of a wrong clock. */
    private Optional<Invalid> checkClock(ScheduleBatch batch) {
        if (context.isTimeKnown())
            return Optional.empty();
        return batch.check((_, record) -> record.headers().stream()
                .anyMatch(each -> each.key().equals(ScheduleHeaders.DELAY_MS)) ? TIME_UNKNOWN : null)
                .map(_ -> new Invalid(SchemaValidation.RETRY, TIME_UNKNOWN));
    }

    /** Tombstones free memory, and so are never refused, except in a client's transaction: they take more until its end. */
    private Optional<Invalid> checkBudget(Partition leader, ByteBuffer records, ApiRequest<?> request,
            Map<String, Integer> counts) {
        RecordBatch batch = new RecordBatch().wrap(records, records.position());
        int recordBytes = batch.isTransactional() ? ScheduleIndex.UNCOMMITTED_BYTES
                : ScheduleIndex.SCHEDULE_BYTES;
        long bytes = recordBytes * (batch.isTransactional() && !isOfScheduler(request) ? batch.recordCount()
                : counts.values().stream().mapToLong(Integer::longValue).sum());
        if (bytes == 0)
            return Optional.empty();
        MemoryBudget budget = context.budget();
        if (!budget.admits(bytes))
            return Optional.of(new Invalid(Errors.POLICY_VIOLATION,
                    "The broker has no memory for more pending"
                            + " schedules. Cancel some, or raise " + MemoryKeys.MEMORY_BUDGET_SCHEDULES_BYTES
                            + "."));
        // The budget does not count yet what is being replayed.
        PartitionScheduler scheduler = schedulerOf(leader);
        long unreplayed = scheduler == null ? 0 : scheduler.parts().replay().unreplayedRecords();
        return bytes + unreplayed * recordBytes <= budget.limitBytes() - budget.usedBytes()
                ? Optional.empty() : BUSY;
    }

    private static boolean isOfScheduler(ApiRequest<?> request) {
        String id = transactionalId(request);
        return id != null && id.startsWith(LaneProducer.ID_PREFIX);
    }

    private static @Nullable String transactionalId(ApiRequest<?> request) {
        return request.body() instanceof ProduceRequestData body ? body.transactionalId() : null;
    }

    /** Returns the targets of the schedules that a batch would replace or cancel, if rights depend on them. */
    private CompletableFuture<Set<String>> formerTargets(Partition leader, ScheduleBatch batch) {
        CompletableFuture<Set<String>> targets = new CompletableFuture<>();
        findFormerTargets(leader, batch, LOAD_WAIT_MS, targets::complete);
        return targets;
    }

    /** Passes none if the leader is still loading in the end, for which {@link ScheduleAppend} refuses the batch. */
    private void findFormerTargets(Partition leader, ScheduleBatch batch, int waitMs,
            Consumer<Set<String>> done) {
        PartitionScheduler scheduler = schedulerOf(leader);
        if (!context.writers().hasAuthorizer() || isReadOnly(leader) || !leader.isLeader() || waitMs <= 0)
            done.accept(Set.of());
        else if (scheduler != null && scheduler.parts().replay().isLoaded())
            done.accept(ScheduleAppend.formerTargets(scheduler.parts(), batch));
        else
            leader.shard().schedule(LOAD_POLL_MS,
                    () -> findFormerTargets(leader, batch, waitMs - LOAD_POLL_MS, done));
    }

    /** Returns for each target whether the producer may write to it; nothing if the authorizer has failed. */
    private CompletableFuture<Optional<Map<String, Boolean>>> findRights(Set<String> targets,
            Set<String> former,
            ApiRequest<?> request) {
        List<String> all = Stream.concat(targets.stream(), former.stream()).distinct().toList();
        if (all.isEmpty())
            return CompletableFuture.completedFuture(Optional.of(Map.of()));
        CompletableFuture<Optional<Map<String, Boolean>>> result = new CompletableFuture<>();
        writable.resolve(request, all::stream, rights -> result.complete(
                rights.map(isWritable -> all.stream()
                        .collect(Collectors.toMap(each -> each, isWritable::test)))));
        return result;
    }

    private CompletableFuture<Optional<Invalid>> checkTargets(Partition leader, ScheduleBatch batch,
            Set<String> targets, Optional<Map<String, Boolean>> rights) {
        Optional<Invalid> denial = rights.isEmpty() ? BUSY
                : targets.stream().filter(each -> !rights.get().getOrDefault(each, false)).findFirst()
                        .map(denied -> new Invalid(Errors.TOPIC_AUTHORIZATION_FAILED,
                                "A schedule needs the right to write to its target, " + denied + "."));
        return denial.isPresent() || targets.isEmpty() ? CompletableFuture.completedFuture(denial)
                : awaitMetadata(leader.shard(), targets).thenCompose(_ -> checkContents(batch));
    }

    private CompletableFuture<?> awaitMetadata(Shard shard, Set<String> targets) {
        CompletableFuture<Boolean> known = new CompletableFuture<>();
        if (targets.stream().allMatch(each -> context.images().get().topics().topic(each) != null))
            known.complete(true);
        else
            shard.schedule(METADATA_WAIT_MS, () -> known.complete(false));
        return known;
    }

    private CompletableFuture<Optional<Invalid>> checkContents(ScheduleBatch batch) {
        TargetTopics targets = new TargetTopics(context.images());
        Map<String, TargetRecords> validated = new LinkedHashMap<>();
        TargetTopic own = targets.find(batch.partition().topic());
        long nowMs = context.clock().wallMs();
        Optional<Invalid> refusal = batch.check((index, record) -> {
            if (record.isTombstone())
                return null;
            Schedule schedule = Schedule.of(record);
            String prohibition = targets.prohibition(schedule.topic());
            if (prohibition != null)
                return prohibition;
            TargetTopic target = Objects.requireNonNull(targets.find(schedule.topic()));
            SimpleRecord delivery = schedule.toDelivery(batch.partition().topic(), nowMs);
            if (target.log().acceptance().records().schemas() != null) {
                TargetRecords same = validated.computeIfAbsent(schedule.topic(),
                        _ -> new TargetRecords(target, new ArrayList<>(), new ArrayList<>()));
                same.indexes().add(index);
                same.records().add(delivery);
            }
            return Optional.ofNullable(own).map(each -> each.objectionToClaim(schedule.toClaim(nowMs)))
                    .orElse(target.objection(schedule, delivery));
        });
        CompletableFuture<Optional<Invalid>> result = CompletableFuture.completedFuture(refusal);
        for (TargetRecords each : refusal.isEmpty() ? validated.values() : List.<TargetRecords>of())
            result = result.thenCombine(checkSchemas(each, nowMs), (one, other) -> one.or(() -> other));
        return result;
    }

    /** Validates the batch that the target would get, without its limit on the size of a batch. */
    private CompletableFuture<Optional<Invalid>> checkSchemas(TargetRecords wanted, long nowMs) {
        if (copiedBytes.get() > MAX_COPIED_BYTES)
            return CompletableFuture.completedFuture(BUSY);
        ByteBuffer copy = MemoryRecords
                .withRecords(Compression.NONE, wanted.records().toArray(SimpleRecord[]::new))
                .buffer();
        SchemaValidation.Inspection inspection = schemas.begin(wanted.target().topic().name(),
                Objects.requireNonNull(wanted.target().log().acceptance().records().schemas()));
        LogConfig unlimited = LogConfig.DEFAULT
                .with(new LogConfig.Acceptance(Integer.MAX_VALUE, false, Long.MAX_VALUE, Long.MAX_VALUE));
        if (!RecordChecks.read(copy, unlimited, nowMs, inspection).havePassed())
            throw new IllegalStateException(
                    "the copy of a batch for " + wanted.target().topic().name() + " is invalid");
        int bytes = copy.remaining();
        List<Integer> indexes = wanted.indexes();
        copiedBytes.addAndGet(bytes);
        return inspection.finish(copy).thenApply(refusal -> {
            copiedBytes.addAndGet(-bytes);
            return refusal.flatMap(invalid -> ScheduleBatch.refusal(invalid.records().stream()
                    .map(each -> new InvalidRecord(indexes.get(each.index()), each.error(), each.why()))
                    .toList()))
                    .or(() -> refusal);
        });
    }

    /**
     * The last step of a batch's admission, in the task that appends it. Only then is it certain which schedules the
     * batch replaces or cancels. Owned by the shard.
     *
     * @param writable whether the producer may write to a topic, for those that the admission has asked about; null
     *     without an authorizer
     * @param writer null if none is to be stored
     * @param hasSchedules false if the batch has only tombstones
     */
    private record ScheduleAppend(Partition leader, @Nullable PartitionScheduler scheduler,
            @Nullable Map<String, Boolean> writable, @Nullable WriterIdentity writer, boolean hasSchedules,
            long arrivalMs) {
        static final Invalid UNSETTLED = new Invalid(SchemaValidation.RETRY,
                "The leader does not know yet which schedules the batch would replace or cancel.");
        private static final Invalid FOREIGN = new Invalid(Errors.TOPIC_AUTHORIZATION_FAILED,
                "Replacing or cancelling a schedule needs the right to write to its target. An id in the batch belongs"
                        + " to a schedule for another topic.");

        /** Returns the batch that is to be appended, or its refusal. */
        BatchValidation complete(ByteBuffer bytes) {
            RecordBatch header = new RecordBatch().wrap(bytes, bytes.position());
            // Without an authorizer, only the keys of a running round matter.
            boolean isTracked = writable != null
                    || (scheduler != null && scheduler.parts().index().hasTaken());
            if ((!isTracked && !hasSchedules) || !isStorable(header, bytes))
                return new Valid(bytes);
            ScheduleBatch batch = new ScheduleBatch(leader.id(), bytes);
            if (!isTracked)
                return toStored(batch);
            if (scheduler == null || !scheduler.parts().replay().isLoaded()
                    || !scheduler.parts().appendsAtOnce())
                return UNSETTLED;
            SchedulerParts parts = scheduler.parts();
            Optional<Invalid> refusal = writable == null ? Optional.empty()
                    : checkRights(parts, batch, writable);
            BatchValidation result = refusal.isPresent() ? refusal.get() : toStored(batch);
            if (result instanceof Valid)
                track(parts, batch, leader.log().nextOffset() + header.recordCount());
            return result;
        }

        /** The log refuses or only acknowledges any other batch. A damaged one must not get a new checksum. */
        private boolean isStorable(RecordBatch header, ByteBuffer bytes) {
            return !isReadOnly(leader) && header.isIntact() && !leader.log().isDuplicate(bytes);
        }

        /** Returns the targets of the schedules that a batch would replace or cancel now. */
        static Set<String> formerTargets(SchedulerParts parts, ScheduleBatch batch) {
            Set<String> targets = new HashSet<>();
            batch.forEach(record -> targetsOf(parts, ScheduleId.of(record.key())).forEach(targets::add));
            return targets;
        }

        private static Stream<String> targetsOf(SchedulerParts parts, ScheduleId id) {
            return Stream.concat(parts.index().targetsOf(id),
                    parts.replay().unreplayed().targetsOf(id).stream());
        }

        /** The refusal names no target, which the producer may have no right to know. */
        private static Optional<Invalid> checkRights(SchedulerParts parts, ScheduleBatch batch,
                Map<String, Boolean> writable) {
            Set<Invalid> refusals = new HashSet<>();
            batch.forEach(record -> {
                ScheduleId id = ScheduleId.of(record.key());
                // A key that was just cancelled is free once that is replayed.
                targetsOf(parts, id).filter(each -> !writable.getOrDefault(each, false))
                        .forEach(each -> refusals.add(writable.containsKey(each)
                                && !parts.replay().unreplayed().isCancelled(id) ? FOREIGN : UNSETTLED));
            });
            return Stream.of(FOREIGN, UNSETTLED).filter(refusals::contains).findFirst();
        }

        private BatchValidation toStored(ScheduleBatch batch) {
            return hasSchedules ? batch.toStored(writer, arrivalMs, leader.log().config().acceptance())
                    : new Valid(batch.bytes());
        }

        /** A tombstone for an unknown key changes nothing, and is not counted by the budget. */
        private static void track(SchedulerParts parts, ScheduleBatch batch, long endOffset) {
            UnreplayedWrites unreplayed = parts.replay().unreplayed();
            batch.forEach(record -> {
                ScheduleId id = ScheduleId.of(record.key());
                if (!record.isTombstone())
                    unreplayed.add(id, Schedule.of(record).topic(), endOffset);
                else if (parts.index().get(id) != null || unreplayed.contains(id))
                    unreplayed.add(id, null, endOffset);
            });
        }
    }
}
