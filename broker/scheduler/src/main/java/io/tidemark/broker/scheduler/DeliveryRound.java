package io.tidemark.broker.scheduler;

import io.tidemark.broker.api.FanOut;
import io.tidemark.broker.peer.BrokerClient.WriteOutcome;
import io.tidemark.broker.scheduler.DeliveryPlan.PlannedRecord;
import io.tidemark.broker.scheduler.HeldTargets.DeliveryTarget;
import io.tidemark.broker.scheduler.ScheduleIndex.ClaimOutcome;
import io.tidemark.broker.scheduler.ScheduleLookup.FoundRecord;
import io.tidemark.broker.scheduler.ScheduleLookup.LookupResult;
import io.tidemark.broker.scheduler.WriterRights.TargetUse;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers some due schedules in one transaction:
 *
 * <ol>
 * <li>It reads their records, and checks the rights of their writers.
 * <li>It <em>claims</em> them, by writing their tombstones. These lock the keys, also for any later leader.
 * <li>It replays the log up to the claims. What was cancelled before is left out. If something was replaced before, the
 * round is aborted, since its tombstone would delete the new schedule.
 * <li>It writes the records to their targets, and repeats a write until it knows its outcome.
 * <li>If only some targets refuse them, it {@linkplain Reinstatement reinstates} the schedules for those. An abort would
 * repeat the other records, which consumers without {@code read_committed} have seen.
 * <li>It commits.
 * </ol>
 *
 * So the order of the log decides each race, and a round that loses one has written nothing to a target. Owned by the
 * shard.
 */
final class DeliveryRound {
    private static final Logger LOG = LoggerFactory.getLogger(DeliveryRound.class);
    /** With this many bytes of records, a round reads no further one. */
    static final int MAX_BYTES = 1 << 20;
    /** The errors that the transaction causes, and not the target. */
    private static final Set<Errors> TRANSACTION_ERRORS = Set.of(Errors.INVALID_PRODUCER_EPOCH,
            Errors.INVALID_PRODUCER_ID_MAPPING, Errors.TRANSACTION_ABORTABLE);
    private static final Set<Errors> SIZE_ERRORS = Set.of(Errors.MESSAGE_TOO_LARGE,
            Errors.RECORD_LIST_TOO_LARGE);

    /** How a round has ended. After the last two, its transaction may still be open. */
    sealed interface RoundEnd {}

    /** @param handled how many of its schedules were delivered, held or gone; the others did not fit */
    record RoundCompleted(int delivered, int handled) implements RoundEnd {}

    /** @param keys those that were written while they were claimed */
    record RoundConflicted(Set<ScheduleId> keys) implements RoundEnd {}

    /** @param problem null if the cause is a target, whose schedules are held now */
    record RoundFailed(@Nullable String problem) implements RoundEnd {}

    /** A round's write to one target. */
    private record TargetWrite(TopicIdPartition to, List<PlannedRecord> batch, WriteOutcome outcome) {}

    private final SchedulerParts parts;
    private final LaneProducer producer;
    private final List<PendingSchedule> schedules;
    private final boolean isRetry;
    private final Consumer<RoundEnd> callback;
    private boolean isDelivering;
    /** When writes to targets end, so that the transaction has a third of its time left for the commit. */
    private long writeDeadlineMs;

    /** @param schedules taken from the index, the earliest first */
    DeliveryRound(SchedulerParts parts, LaneProducer producer, List<PendingSchedule> schedules,
            boolean isRetry,
            Consumer<RoundEnd> callback) {
        this.parts = parts;
        this.producer = producer;
        this.schedules = schedules;
        this.isRetry = isRetry;
        this.callback = callback;
    }

    void begin() {
        new ScheduleLookup<>(parts.log(), schedules, MAX_BYTES, record -> record, this::checkWriters)
                .readNext();
    }

    /** Returns whether a target may have got its records. */
    boolean isDelivering() {
        return isDelivering;
    }

    private void checkWriters(Map<Long, LookupResult<ScheduleRecord>> records) {
        Set<TargetUse> uses = new HashSet<>();
        for (PendingSchedule each : schedules) {
            WriterIdentity writer = records.get(each.offset) instanceof FoundRecord<ScheduleRecord> found
                    ? WriterIdentity.of(found.content()) : null;
            if (writer != null && each.target != null)
                uses.add(new TargetUse(writer, each.target));
        }
        parts.context().writers().findRevoked(parts.shard(), uses, revoked -> claim(records, revoked));
    }

    private void claim(Map<Long, LookupResult<ScheduleRecord>> records, Map<TargetUse, String> revoked) {
        DeliveryPlan plan = new DeliveryPlan(parts.id(), parts.index(), parts.held(),
                new TargetTopics(parts.context().images()), revoked, parts.context().clock().agreedMs(),
                isRetry);
        plan.addAll(schedules, records);
        List<SimpleRecord> claims = planned(plan).map(PlannedRecord::claim).toList();
        if (claims.isEmpty()) {
            callback.accept(new RoundCompleted(0, plan.handled()));
            return;
        }
        writeDeadlineMs = parts.context().clock().monotonicMs()
                + parts.context().transactionTimeoutMs() * 2L / 3;
        producer.write(parts.id(), claims, _ -> false, written -> {
            if (written.error() == Errors.NONE && written.baseOffset() >= 0)
                awaitReplay(plan, written.baseOffset() + claims.size());
            else
                callback.accept(new RoundFailed(
                        "Failed to write to " + parts.id().topicPartition() + ": " + written.why()));
        });
    }

    private static Stream<PlannedRecord> planned(DeliveryPlan plan) {
        return plan.batches().values().stream().flatMap(List::stream);
    }

    private void awaitReplay(DeliveryPlan plan, long claimEndOffset) {
        parts.replay().whenReplayed(claimEndOffset, parts.context().transactionTimeoutMs(), isInTime -> {
            if (isInTime)
                judge(plan, claimEndOffset);
            else
                callback.accept(new RoundFailed("The leader is too far behind in reading its log."));
        });
    }

    private void judge(DeliveryPlan plan, long claimEndOffset) {
        Set<ScheduleId> conflicts = new HashSet<>();
        for (List<PlannedRecord> batch : plan.batches().values()) {
            batch.removeIf(each -> {
                ClaimOutcome outcome = parts.index().judge(each.schedule(), producer.producerId(),
                        claimEndOffset);
                if (outcome == ClaimOutcome.CONFLICT)
                    conflicts.add(each.schedule().id());
                return outcome != ClaimOutcome.WON;
            });
        }
        plan.batches().values().removeIf(List::isEmpty);
        LOG.debug("The claims of {} below offset {} have {} conflicts and {} targets", parts.id(),
                claimEndOffset,
                conflicts.size(), plan.batches().size());
        if (conflicts.isEmpty())
            deliver(plan);
        else
            callback.accept(new RoundConflicted(conflicts));
    }

    private void deliver(DeliveryPlan plan) {
        isDelivering = true;
        producer.writeTogether(
                () -> FanOut.<Map.Entry<TopicIdPartition, List<PlannedRecord>>, TargetWrite>run(
                        plan.batches().entrySet(),
                        (batch, done) -> deliver(batch.getKey(), batch.getValue(), done),
                        writes -> end(plan, writes)));
    }

    private void end(DeliveryPlan plan, List<TargetWrite> writes) {
        List<TargetWrite> failed = writes.stream().filter(each -> each.outcome().error() != Errors.NONE)
                .toList();
        if (failed.isEmpty())
            commit(plan);
        else if (failed.size() < writes.size()
                && failed.stream().allMatch(each -> each.outcome().isRefused()))
            commitWithout(plan, failed);
        else
            abort(failed);
    }

    private void deliver(TopicIdPartition to, List<PlannedRecord> batch, Consumer<TargetWrite> done) {
        producer.write(to, batch.stream().map(PlannedRecord::delivery).toList(),
                isInDoubt -> parts.context().clock().monotonicMs() < writeDeadlineMs
                        && (isInDoubt || !canReinstate()),
                outcome -> done.accept(new TargetWrite(to, batch, outcome)));
    }

    private boolean canReinstate() {
        return parts.isLeading() && parts.obstacle() == null;
    }

    private void commitWithout(DeliveryPlan plan, List<TargetWrite> refused) {
        new Reinstatement(parts, producer.producerId(),
                refused.stream().flatMap(each -> each.batch().stream()).toList(),
                result -> result.ifPresentOrElse(copies -> {
                    for (TargetWrite each : refused) {
                        hold(each, original -> copies.getOrDefault(original, original));
                        plan.batches().remove(each.to());
                    }
                    commit(plan);
                }, () -> abort(refused))).begin();
    }

    private void abort(List<TargetWrite> failed) {
        failed.stream().filter(each -> !TRANSACTION_ERRORS.contains(each.outcome().error()))
                .forEach(each -> hold(each, original -> original));
        callback.accept(new RoundFailed(null));
    }

    /** @param current returns what has taken the place of a schedule */
    private void hold(TargetWrite write, UnaryOperator<PendingSchedule> current) {
        DeliveryTarget target = new DeliveryTarget(write.to().topic(), write.to().partition());
        String failure = "Failed to write to " + write.to().topicPartition() + ": ";
        Map<Integer, String> refusals = refusals(write.batch(), write.outcome());
        for (int i = 0; i < write.batch().size(); i++) {
            PendingSchedule schedule = current.apply(write.batch().get(i).schedule());
            if (!schedule.isPending())
                continue;
            if (refusals.isEmpty())
                parts.held().holdForOutage(target, schedule, failure + write.outcome().why());
            else if (refusals.containsKey(i))
                parts.held().holdAsRefused(target, schedule, failure + refusals.get(i));
        }
    }

    /** A target names no record if the batch is too large, as it can be after the target has compressed it. */
    private static Map<Integer, String> refusals(List<PlannedRecord> batch, WriteOutcome written) {
        if (!written.refusals().isEmpty() || !SIZE_ERRORS.contains(written.error()))
            return written.refusals();
        return Map.of(IntStream.range(0, batch.size()).boxed()
                .max(Comparator.comparingInt(each -> Schedule.sizeOf(batch.get(each).delivery())))
                .orElseThrow(), written.why());
    }

    private void commit(DeliveryPlan plan) {
        producer.commit(error -> {
            if (error != Errors.NONE) {
                callback.accept(new RoundFailed("Failed to commit a transaction: " + error + "."));
                return;
            }
            // They are locked until their marker is replayed, and end then.
            planned(plan).map(PlannedRecord::schedule).filter(PendingSchedule::isPending)
                    .forEach(parts.index()::release);
            callback.accept(new RoundCompleted((int) planned(plan).count(), plan.handled()));
        });
    }
}
