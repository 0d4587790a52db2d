package io.tidemark.broker.scheduler;

import io.tidemark.broker.scheduler.HeldTargets.DeliveryTarget;
import io.tidemark.broker.scheduler.ScheduleLookup.AbsentRecord;
import io.tidemark.broker.scheduler.ScheduleLookup.FoundRecord;
import io.tidemark.broker.scheduler.ScheduleLookup.LookupResult;
import io.tidemark.broker.scheduler.ScheduleLookup.UnreadableRecord;
import io.tidemark.broker.scheduler.TargetTopics.TargetTopic;
import io.tidemark.broker.scheduler.WriterRights.TargetUse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.record.internal.SimpleRecord;

/**
 * Sorts the schedules of a round into one batch for each target, and holds those that cannot be delivered. It stops at the
 * first that does not fit, so that none overtakes another. Owned by the shard.
 */
final class DeliveryPlan {
    /** The most partitions that a transaction writes to. */
    static final int MAX_TARGETS = 1_000;

    /** @param claim the tombstone that ends the schedule */
    record PlannedRecord(PendingSchedule schedule, Schedule content, SimpleRecord claim,
            SimpleRecord delivery) {}

    private final TopicIdPartition source;
    private final ScheduleIndex index;
    private final HeldTargets held;
    private final boolean isRetry;
    private final TargetTopics targets;
    private final Map<TargetUse, String> revoked;
    private final long nowMs;
    private final Map<TopicIdPartition, List<PlannedRecord>> batches = new LinkedHashMap<>();
    private final Map<TopicIdPartition, Integer> usedBytes = new HashMap<>();
    private int claimBytes;
    private int handled;

    /**
     * @param revoked why writers may no longer use targets
     * @param isRetry whether the schedules were held, and so need not wait behind those that are
     */
    DeliveryPlan(TopicIdPartition source, ScheduleIndex index, HeldTargets held, TargetTopics targets,
            Map<TargetUse, String> revoked, long nowMs,
            boolean isRetry) {
        this.source = source;
        this.index = index;
        this.held = held;
        this.targets = targets;
        this.revoked = revoked;
        this.nowMs = nowMs;
        this.isRetry = isRetry;
    }

    /** Adds schedules, the earliest first, as far as their records were read and there is room. */
    void addAll(List<PendingSchedule> schedules, Map<Long, LookupResult<ScheduleRecord>> records) {
        for (PendingSchedule each : schedules) {
            LookupResult<ScheduleRecord> record = records.get(each.offset);
            if (each.isPending() && (record == null || !add(each, record)))
                return;
            handled++;
        }
    }

    private boolean add(PendingSchedule pending, LookupResult<ScheduleRecord> result) {
        try {
            switch (result) {
                case FoundRecord<ScheduleRecord> found -> {
                    return add(pending, Schedule.of(found.content()));
                }
                case AbsentRecord<ScheduleRecord> _ -> index.remove(pending);
                case UnreadableRecord<ScheduleRecord>(String why) ->
                    held.holdAsRefused(DeliveryTarget.UNKNOWN, pending,
                            "Failed to read a schedule: " + why + ".");
            }
        } catch (Schedule.MalformedSchedule e) {
            held.holdAsRefused(DeliveryTarget.UNKNOWN, pending,
                    "The record at offset " + pending.offset + " is no valid schedule. " + e.why());
        }
        return true;
    }

    private boolean add(PendingSchedule pending, Schedule schedule) {
        TargetTopic own = targets.find(source.topic());
        if (own == null)
            return false;
        WriterIdentity writer = revoked.isEmpty() ? null : WriterIdentity.of(schedule.record());
        String revocation = writer == null ? null : revoked.get(new TargetUse(writer, schedule.topic()));
        if (revocation != null) {
            held.holdForOutage(new DeliveryTarget(schedule.topic(), -1, writer), pending, revocation);
            return true;
        }
        String prohibition = targets.prohibition(schedule.topic());
        if (prohibition != null) {
            held.holdForOutage(new DeliveryTarget(schedule.topic(), -1), pending, prohibition);
            return true;
        }
        TargetTopic topic = Objects.requireNonNull(targets.find(schedule.topic()));
        SimpleRecord delivery = schedule.toDelivery(source.topic(), nowMs);
        DeliveryTarget target = new DeliveryTarget(schedule.topic(),
                schedule.partitionIn(topic.partitions()));
        SimpleRecord claim = schedule.toClaim(nowMs);
        String objection = Optional.ofNullable(own.objectionToClaim(claim))
                .orElse(topic.objection(schedule, delivery));
        String outage = objection == null ? targets.outage(topic, target.partition()) : null;
        if (objection != null)
            held.holdAsRefused(target, pending, objection);
        else if (outage != null)
            held.holdForOutage(target, pending, outage);
        else if (isRetry || !held.holdBehindOthers(target, pending))
            return add(own, topic,
                    new TopicIdPartition(topic.topic().id(), target.partition(), target.topic()),
                    new PlannedRecord(pending, schedule, claim, delivery));
        return true;
    }

    private boolean add(TargetTopic own, TargetTopic topic, TopicIdPartition target, PlannedRecord record) {
        int used = usedBytes.getOrDefault(target, 0) + Schedule.sizeOf(record.delivery());
        claimBytes += Schedule.sizeOf(record.claim());
        boolean isFull = used > topic.roomBytes() || claimBytes > own.roomBytes()
                || (batches.size() == MAX_TARGETS && !batches.containsKey(target));
        if (isFull && !batches.isEmpty())
            return false;
        usedBytes.put(target, used);
        batches.computeIfAbsent(target, _ -> new ArrayList<>()).add(record);
        return true;
    }

    /** Returns how many schedules are planned, held or gone. */
    int handled() {
        return handled;
    }

    /** Returns the records by target. The caller may remove some. */
    Map<TopicIdPartition, List<PlannedRecord>> batches() {
        return batches;
    }
}
