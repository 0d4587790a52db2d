package io.tidemark.broker.scheduler;

import io.tidemark.broker.produce.BatchValidation;
import io.tidemark.broker.produce.BatchValidation.Invalid;
import io.tidemark.broker.produce.BatchValidation.Valid;
import io.tidemark.broker.produce.SchemaValidation;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.record.RecordBatch;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The last step of a batch's admission, in the task that appends it. Only then is it certain which schedules the batch
 * replaces or cancels. Owned by the shard.
 *
 * @param writable whether the producer may write to a topic, for those that the admission has asked about; null without an
 *     authorizer
 * @param writer null if none is to be stored
 */
record ScheduleAppend(Partition leader, @Nullable PartitionScheduler scheduler,
        @Nullable Map<String, Boolean> writable, @Nullable WriterIdentity writer) {
    static final Invalid UNSETTLED = new Invalid(SchemaValidation.RETRY,
            "The leader does not know yet which schedules the batch would replace or cancel.");
    private static final Invalid FOREIGN = new Invalid(Errors.TOPIC_AUTHORIZATION_FAILED,
            "Replacing or cancelling a schedule needs the right to write to its target. An id in the batch belongs"
                    + " to a schedule for another topic.");

    /** Returns the batch that is to be appended, or its refusal. */
    BatchValidation complete(ByteBuffer bytes) {
        RecordBatch header = new RecordBatch().wrap(bytes, bytes.position());
        // Without an authorizer, only the keys of a running round matter.
        boolean isTracked = writable != null || (scheduler != null && scheduler.parts().index().hasTaken());
        if ((!isTracked && writer == null) || !isStorable(header, bytes))
            return new Valid(bytes);
        ScheduleBatch batch = new ScheduleBatch(leader.id(), bytes);
        if (!isTracked)
            return withWriter(batch);
        if (scheduler == null || !scheduler.parts().replay().isLoaded() || !scheduler.parts().appendsAtOnce())
            return UNSETTLED;
        SchedulerParts parts = scheduler.parts();
        Optional<Invalid> refusal = writable == null ? Optional.empty() : checkRights(parts, batch, writable);
        BatchValidation result = refusal.isPresent() ? refusal.get() : withWriter(batch);
        if (result instanceof Valid)
            track(parts, batch, leader.log().nextOffset() + header.recordCount());
        return result;
    }

    /** The log refuses or only acknowledges any other batch. A damaged one must not get a new checksum. */
    private boolean isStorable(RecordBatch header, ByteBuffer bytes) {
        return !ScheduleAdmission.isReadOnly(leader) && header.isIntact() && !leader.log().isDuplicate(bytes);
    }

    /** Returns the targets of the schedules that a batch would replace or cancel now. */
    static Set<String> formerTargets(SchedulerParts parts, ScheduleBatch batch) {
        Set<String> targets = new HashSet<>();
        batch.forEach(record -> targetsOf(parts, ScheduleId.of(record.key())).forEach(targets::add));
        return targets;
    }

    private static Stream<String> targetsOf(SchedulerParts parts, ScheduleId id) {
        return Stream.concat(parts.index().targetsOf(id), parts.replay().unreplayed().targetsOf(id).stream());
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

    private BatchValidation withWriter(ScheduleBatch batch) {
        return writer == null ? new Valid(batch.bytes())
                : batch.withWriter(writer, leader.log().config().acceptance().maxMessageBytes());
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
