package io.tidemark.broker.share.partition;

import io.tidemark.broker.share.DeadLetters;
import io.tidemark.broker.share.DeadLetters.GivenUp;
import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.ShareState;
import io.tidemark.broker.share.ShareStateStore;
import io.tidemark.broker.share.ShareStateStore.ReadResult;
import io.tidemark.broker.share.ShareStateStore.SummaryResult;
import io.tidemark.broker.share.StateUpdate;
import io.tidemark.broker.share.order.Decoders;
import io.tidemark.broker.share.partition.SourceLog.ReadResult.Found;
import io.tidemark.broker.share.partition.SourceLog.ReadResult.OutOfRange;
import io.tidemark.common.budget.MemoryAccount;
import io.tidemark.common.budget.MemoryBudget;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Randomness;
import io.tidemark.common.port.Shard;
import io.tidemark.common.status.RedriveResult;
import io.tidemark.common.status.RedriveResult.Outcome;
import io.tidemark.replication.request.FoundOffset;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One share partition, with the leader of its partition.
 *
 * <pre>
 *   Loading --stored state read, where to begin decided and stored--> Open --another leader, or the state was reset--> Ended
 *      ^  |
 *      +--+ the state cannot be read now
 * </pre>
 *
 * <p>Owned by the shard of its ports.
 */
final class SharePartition {
    private static final Logger LOG = LoggerFactory.getLogger(SharePartition.class);

    /** The pause before the state is read or written again after the store has given up. */
    static final int RETRY_MS = 500;

    /** The heap of a share partition with a few runs of records, and of each further step of runs. */
    private static final int BYTES = 2_000;
    private static final int RUNS_PER_STEP = 16;
    private static final int STEP_BYTES = RUNS_PER_STEP * 150;

    /** The heap of a key in an ordered group, or of neighbouring records that wait for one. */
    private static final int KEY_BYTES = 150;

    /** A redrive counts as a session with this id, which no other has, until it has not called for so long. */
    private static final long REDRIVE_SESSION = 0;
    private static final int REDRIVE_IDLE_MS = 3_000;

    /** What a share partition uses. */
    record Ports(Shard shard, Clock clock, Randomness randomness, ShareStateStore store,
            DeadLetters deadLetters, ShareGroupRules rules, MemoryBudget budget, Decoders decoders) {
        /** Returns the monotonic time. */
        long nowMs() {
            return clock.monotonicMs();
        }
    }

    private sealed interface State {
        record Loading() implements State {}

        record Open(InFlightRecords records, StateWriter writer, FetchReads reads) implements State {}

        record Ended(Errors why) implements State {}
    }

    private final SharePartitionId id;
    private final SourceLog log;
    private final Ports ports;
    private final Runnable whenEnded;
    private final Set<Long> sessions = new HashSet<>();
    private final Set<Runnable> waiting = new LinkedHashSet<>();
    private State state = new State.Loading();
    private final MemoryAccount memory;
    private final DetachedLocks detached = new DetachedLocks();

    private Shard.Timer timer = () -> {};
    private long timerMs = Long.MAX_VALUE;
    private Shard.Timer redriveTimer = () -> {};

    /**
     * Whether the last read found no state, which the group's coordinator initializes before it assigns the partition.
     */
    private boolean isStateMissing;

    /** @param whenEnded called once, when this object is of no use any more */
    SharePartition(SharePartitionId id, SourceLog log, Ports ports, Runnable whenEnded) {
        this.id = id;
        this.log = log;
        this.ports = ports;
        this.whenEnded = whenEnded;
        memory = new MemoryAccount(ports.budget());
        memory.set(BYTES);
    }

    // ---- from the stored state to the first delivery

    void load() {
        log.listen(this::onLogChanged);
        readState();
    }

    /** Reads the stored state, and decides where a new group begins. Retries until it succeeds or this has ended. */
    private void readState() {
        if (!(state instanceof State.Ended))
            ports.store().read(id, log.leaderEpoch(), result -> ports.shard().execute(() -> onRead(result)));
    }

    private void onRead(ReadResult result) {
        if (state instanceof State.Ended)
            return;
        isStateMissing = result instanceof ReadResult.Failed(Errors error) && error == Errors.INVALID_REQUEST;
        switch (result) {
            case ReadResult.Failed(Errors error) -> retryLoad(error);
            case ReadResult.Found(ShareState found) when found.startOffset() == ShareState.UNDECIDED ->
                log.find(ports.rules().begin(id.groupId(), ports.clock().wallMs()),
                        start -> storeStart(found.stateEpoch(), start));
            case ReadResult.Found(ShareState found) -> open(found);
        }
    }

    /** Stores where the group begins, so that a later leader does not skip what is written until then. */
    private void storeStart(int stateEpoch, FoundOffset start) {
        if (start.error() != Errors.NONE) {
            retryLoad(start.error());
            return;
        }
        if (start.offset() < 0) {
            log.find(ShareGroupRules.LATEST, latest -> storeStart(stateEpoch, latest));
            return;
        }
        ShareState begun = new ShareState(stateEpoch, start.offset(), List.of());
        StateUpdate update = new StateUpdate(stateEpoch, log.leaderEpoch(), start.offset(), 0, List.of());
        ports.store().write(id, update, error -> ports.shard().execute(
                () -> onRead(
                        error == Errors.NONE ? new ReadResult.Found(begun) : new ReadResult.Failed(error))));
    }

    private void retryLoad(Errors error) {
        LOG.debug("Failed to load the state of {}: {}", id, error);
        ports.shard().schedule(RETRY_MS, this::readState);
    }

    private void open(ShareState found) {
        InFlightRecords records = new InFlightRecords(found, rules(), ports);
        StateWriter writer = new StateWriter(found, records);
        state = new State.Open(records, writer, new FetchReads(id.groupId(), records, log, ports, () -> {
            changed();
            onLogChanged();
        }));
        resetDiverged(records, found.writerEpoch());
        if (!found.batches().isEmpty())
            resetBeyondLogEnd(records);
        writer.writeDeadLetters(records.archiving());
        settle(records, writer, rules());
        wake();
    }

    /**
     * After an unclean election, new records may have got the lost offsets before the group fetches again. The end of the
     * log does not show that, but the end of the epoch in which the state was written does.
     */
    private void resetDiverged(InFlightRecords records, int writerEpoch) {
        if (writerEpoch == ShareState.NO_WRITER || writerEpoch >= log.leaderEpoch()
                || log.check() != Errors.NONE)
            return;
        log.endOfEpoch(writerEpoch).ifPresent(endOffset -> {
            if (endOffset >= records.endOffset())
                return;
            LOG.warn(
                    "Delivering {} from offset {} on as new records: the log has lost the rest of leader epoch {}",
                    id, endOffset, writerEpoch);
            records.lostFrom(endOffset);
        });
    }

    /** If the log has lost its end, what is stored for these offsets must not count for the records that get them. */
    private void resetBeyondLogEnd(InFlightRecords records) {
        SourceLog.ReadResult next = log.read(records.endOffset(), 1, 1, false);
        if (next instanceof Found found)
            found.region().release();
        else if (next instanceof OutOfRange range && range.logEndOffset() < records.endOffset())
            records.lostFrom(range.logEndOffset());
    }

    // ---- sessions

    private void endIfIdle() {
        if (!sessions.isEmpty())
            return;
        boolean isSettled = !(state instanceof State.Open(InFlightRecords records, StateWriter writer, _))
                || (writer.isIdle() && records.archiving().isEmpty()
                        && records.nextEventMs(ports.nowMs()).isEmpty());
        if (isSettled)
            end(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    void join(long session) {
        if (!sessions.add(session))
            return;
        if (state instanceof State.Open(_, StateWriter writer, _))
            writer.verifyState();
        else // The state of a new member may have been initialized since the last read.
            isStateMissing = false;
    }

    /** Notes that a session takes no more records. Its locks stay: its consumer may still process the records. */
    void stopReading(long session) {
        sessions.remove(session);
        endIfIdle();
    }

    /** Takes back what a session has, since it has ended or may not read this partition any more. */
    void leave(long session) {
        sessions.remove(session);
        if (state instanceof State.Open(InFlightRecords records, _, _))
            records.releaseAll(session, ports.nowMs(), rules());
        changed();
        endIfIdle();
    }

    // ---- deliveries

    /** Returns the size of what could be read now, up to a limit; 0 if there is nothing. */
    int readableBytes(int maxBytes) {
        if (checkLeader() != Errors.NONE || !(state instanceof State.Open(InFlightRecords records, _, _)))
            return 0;
        OptionalLong from = records.nextReadable(rules());
        return from.isEmpty() ? 0 : log.size(from.getAsLong(), maxBytes);
    }

    SessionHoldings holdings(long session) {
        return state instanceof State.Open(InFlightRecords records, _, _)
                ? records.holdings(session, rules()) : SessionHoldings.NONE;
    }

    /**
     * Gives records to a session.
     *
     * @param maxBytes the size of the batches to read; only the first batch of a response may exceed it
     * @return null if there is nothing now
     */
    @Nullable
    TakenRecords take(Acquisition wish, int maxBytes) {
        detached.onTake(wish.session(), ports.nowMs());
        Errors error = checkLeader();
        if (error != Errors.NONE)
            return TakenRecords.failed(error);
        // The state is kept: after a failure of the whole network this broker may still lead.
        if (log.redirectIfIsolated())
            return TakenRecords.failed(Errors.NOT_LEADER_OR_FOLLOWER);
        if (!(state instanceof State.Open(InFlightRecords records, StateWriter writer, FetchReads reads))
                || !writer.proveLeadership())
            return null;
        records.deletedBelow(log.startOffset());
        DeliveryRules rules = rules();
        records.admission().update(ports.nowMs(), rules);
        TakenRecords taken = rules.isOrdered() && !writer.awaitSoleLeadership() ? null
                : reads.take(wish, maxBytes, rules);
        settle(records, writer, rules);
        // Others may wait although there is more than this session wanted.
        if (taken != null)
            wakeIfReadable(reads, rules);
        return taken;
    }

    /** Returns the error for a session whose wait has timed out; null if there were only no records. */
    @Nullable
    TakenRecords obstacle() {
        return isStateMissing && state instanceof State.Loading
                ? TakenRecords.failed(Errors.UNKNOWN_SERVER_ERROR)
                : null;
    }

    /** Runs a task once, when there may be more to take. */
    void awaitMore(Runnable waiter) {
        waiting.add(waiter);
    }

    void awaitNoMore(Runnable waiter) {
        waiting.remove(waiter);
    }

    private void wake() {
        List<Runnable> woken = List.copyOf(waiting);
        waiting.clear();
        woken.forEach(Runnable::run);
    }

    private void onLogChanged() {
        if (checkLeader() == Errors.NONE)
            wake();
    }

    private Errors checkLeader() {
        if (state instanceof State.Ended(Errors why))
            return why;
        Errors error = log.check();
        if (error != Errors.NONE)
            end(error);
        return error;
    }

    // ---- acknowledgements

    /**
     * Applies what a consumer says of its records.
     *
     * @param callback called once, on the shard: with NONE once no failure can undo it
     */
    void acknowledge(long session, List<Acknowledgement> all, Consumer<Errors> callback) {
        Errors error = checkLeader();
        if (error == Errors.NONE
                && state instanceof State.Open(InFlightRecords records, StateWriter writer, _)) {
            error = records.acknowledge(session, all, ports.nowMs(), rules());
            if (error == Errors.NONE) {
                writer.whenStored(callback);
                changed();
                return;
            }
        }
        callback.accept(error == Errors.NONE ? Errors.INVALID_RECORD_STATE : error);
    }

    /**
     * Makes records that the group has given up available again, unless that step has been taken already. The state is
     * written in any case, since only that proves that no other leader has taken a later step.
     *
     * @param offsets empty to ask for the last step
     * @param callback called once, on the shard
     */
    void redrive(int step, NavigableSet<Long> offsets, Consumer<RedriveResult> callback) {
        redriveTimer.cancel();
        redriveTimer = ports.shard().schedule(REDRIVE_IDLE_MS, () -> stopReading(REDRIVE_SESSION));
        join(REDRIVE_SESSION);
        RedriveResult.Builder result = RedriveResult.newBuilder().setOutcome(Outcome.TRY_AGAIN);
        if (checkLeader() != Errors.NONE
                || !(state instanceof State.Open(InFlightRecords records, StateWriter writer, _))) {
            callback.accept((isStateMissing ? result.setOutcome(Outcome.NO_STATE) : result).build());
            return;
        }
        records.deletedBelow(log.startOffset());
        boolean isDue = !offsets.isEmpty() && step > records.redriveStep();
        if (isDue && !records.admission().hasRoomToRedrive())
            callback.accept(result.setOutcome(Outcome.NO_ROOM).build());
        else if (isDue && !records.redrive(step, offsets))
            callback.accept(result.build());
        else {
            result.setLastStep(records.redriveStep());
            records.requireWrite();
            writer.whenStored(error -> callback
                    .accept((error == Errors.NONE ? result.setOutcome(Outcome.STORED) : result).build()));
        }
        changed();
        wake();
    }

    /** Called when records have changed for another reason than a delivery. */
    private void changed() {
        if (!(state instanceof State.Open(InFlightRecords records, StateWriter writer, FetchReads reads)))
            return;
        DeliveryRules rules = rules();
        settle(records, writer, rules);
        wakeIfReadable(reads, rules);
    }

    /** Admits what has room now, stores what has changed, and sets the timer. */
    private void settle(InFlightRecords records, StateWriter writer, DeliveryRules rules) {
        long nowMs = ports.nowMs();
        records.admission().update(nowMs, rules);
        writer.flush();
        memory.set(BYTES + (long) (records.runCount() / RUNS_PER_STEP) * STEP_BYTES
                + (long) records.admission().entries() * KEY_BYTES + records.reasonBytes());
        OptionalLong next = records.nextEventMs(nowMs);
        if (next.isPresent() && next.getAsLong() < timerMs)
            setTimer(next.getAsLong());
    }

    private void wakeIfReadable(FetchReads reads, DeliveryRules rules) {
        if (!waiting.isEmpty() && reads.mayHaveMore(rules))
            wake();
    }

    private void setTimer(long atMs) {
        timer.cancel();
        timerMs = atMs;
        timer = ports.shard().schedule(atMs - ports.nowMs(), () -> {
            timerMs = Long.MAX_VALUE;
            if (!(state instanceof State.Open(InFlightRecords records, _, _)))
                return;
            long nowMs = ports.nowMs();
            detached.onExpired(records.overdueOfDetachedLocks(nowMs), nowMs);
            long expired = records.expire(nowMs, rules());
            if (expired > 0)
                LOG.debug("The locks of {} records of {} have expired", expired, id);
            changed();
            endIfIdle();
        });
    }

    // ---- the end

    /** Ends it: sessions that use it get an error, and then find the new leader or load the new state. */
    void end(Errors why) {
        if (state instanceof State.Ended)
            return;
        State before = state;
        state = new State.Ended(why);
        memory.close();
        timer.cancel();
        redriveTimer.cancel();
        log.close();
        if (before instanceof State.Open(_, StateWriter writer, FetchReads reads)) {
            reads.close();
            writer.close(why);
        }
        whenEnded.run();
        wake();
    }

    /** Returns what is in flight; null while the state is being read. */
    @Nullable
    InFlightSummary summary() {
        return state instanceof State.Open(InFlightRecords records, _, _)
                ? records.summary(ports.nowMs(), rules(), detached.recentUse(ports.nowMs()))
                : null;
    }

    /** Returns the first offset that may still be delivered; 0 until the state is loaded. */
    long startOffset() {
        return state instanceof State.Open(InFlightRecords records, _, _) ? records.startOffset() : 0;
    }

    Backlog backlog() {
        return state instanceof State.Open(InFlightRecords records, _, _) ? records.backlog(rules())
                : Backlog.NONE;
    }

    private DeliveryRules rules() {
        return ports.rules().of(id.groupId());
    }

    @Override
    public String toString() {
        return id.toString();
    }

    /**
     * Stores the changes of an open share partition, one write at a time, and does what has to wait until they are
     * stored: confirms acknowledgements, and writes dead letters.
     */
    final class StateWriter {
        /** How often to look whether earlier leaders have stopped, while acknowledgements wait for that. */
        private static final int SUCCESSION_CHECK_MS = 10;

        /** How often to check whether this leader is isolated, while acknowledgements wait. */
        static final int ISOLATION_CHECK_MS = 250;

        /**
         * A write that is on its way.
         *
         * @param givenUp the records whose dead letters follow it
         * @param changes the number of changes that are stored with it
         */
        private record PendingWrite(StateUpdate update, List<RecordRun> givenUp, long changes, long sentMs) {}

        /** An acknowledgement that waits until a number of changes is stored. */
        private record Confirmation(long changes, Consumer<Errors> callback) {}

        private final InFlightRecords records;
        private final int stateEpoch;
        private final Succession succession;

        /** Limited by the sessions, each of which has one request at a time. */
        private final Deque<Confirmation> confirmations = new ArrayDeque<>();
        private long storedChanges;
        private long storedStartOffset;
        private int storedRedriveStep;
        private boolean isWriting;

        /** Whether the state is to be stored although nothing has changed. */
        private boolean isProofWanted;
        private boolean isConfirmScheduled;
        private boolean isSoleCheckScheduled;
        private boolean isIsolationCheckScheduled;
        private boolean isClosed;

        /** @param stored the state that has just been read */
        StateWriter(ShareState stored, InFlightRecords records) {
            this.records = records;
            stateEpoch = stored.stateEpoch();
            storedStartOffset = stored.startOffset();
            storedRedriveStep = stored.redriveStep();
            succession = new Succession(log, ports.nowMs());
        }

        /** Returns whether all changes are stored and confirmed. */
        boolean isIdle() {
            return !isWriting && records.changes() == storedChanges && confirmations.isEmpty();
        }

        /** Returns whether this leader may deliver records now; if not, starts the write that can prove it. */
        boolean proveLeadership() {
            if (succession.mayDeliver(ports.nowMs()))
                return true;
            isProofWanted = true;
            writeSoon();
            return false;
        }

        /**
         * Returns whether no earlier leader delivers any more; if one may, calls back soon. An ordered group waits for
         * that, since such a leader could repeat a record after this one has given out the next of its key.
         */
        boolean awaitSoleLeadership() {
            if (succession.mayConfirm(ports.nowMs()))
                return true;
            if (!isSoleCheckScheduled)
                ports.shard().schedule(SUCCESSION_CHECK_MS, () -> {
                    isSoleCheckScheduled = false;
                    wake();
                });
            isSoleCheckScheduled = true;
            return false;
        }

        /**
         * Checks whether the offsets were reset or deleted since the state was read. That needs a group without
         * members, but the session of a consumer that hangs keeps this object. A group that was deleted and created
         * again repeats its epochs.
         */
        void verifyState() {
            long startOffset = storedStartOffset;
            int redriveStep = storedRedriveStep;
            ports.store().summarize(id, result -> ports.shard().execute(() -> {
                // A redrive of this leader lowers the start offset too.
                if (result instanceof SummaryResult.Summary stored && (stored.stateEpoch() != stateEpoch
                        || (stored.startOffset() < startOffset && redriveStep == records.redriveStep())))
                    end(Errors.NOT_LEADER_OR_FOLLOWER);
            }));
        }

        /** Calls back once no failure can undo the changes so far, or when they could not be stored. */
        void whenStored(Consumer<Errors> callback) {
            confirmations.add(new Confirmation(records.changes(), callback));
            scheduleIsolationCheck();
        }

        /** An isolated leader fails the acknowledgements that wait, but keeps trying to store them. */
        private void scheduleIsolationCheck() {
            if (isIsolationCheckScheduled || confirmations.isEmpty())
                return;
            isIsolationCheckScheduled = true;
            ports.shard().schedule(ISOLATION_CHECK_MS, () -> {
                isIsolationCheckScheduled = false;
                if (!confirmations.isEmpty() && log.redirectIfIsolated())
                    answer(Long.MAX_VALUE, Errors.NOT_LEADER_OR_FOLLOWER);
                scheduleIsolationCheck();
            });
        }

        /** Confirms what is stored, and stores what has changed. */
        void flush() {
            confirm();
            writeSoon();
        }

        /** Confirms what is stored, unless an earlier leader may still give out the same records. */
        private void confirm() {
            if (succession.mayConfirm(ports.nowMs())) {
                answer(storedChanges, Errors.NONE);
                return;
            }
            if (isConfirmScheduled || confirmations.isEmpty())
                return;
            isConfirmScheduled = true;
            ports.shard().schedule(SUCCESSION_CHECK_MS, () -> {
                isConfirmScheduled = false;
                confirm();
                endIfIdle();
            });
        }

        /** Answers the acknowledgements that waited for at most so many changes. */
        private void answer(long changes, Errors error) {
            while (!confirmations.isEmpty() && confirmations.element().changes() <= changes)
                confirmations.remove().callback().accept(error);
        }

        /** Writes in a task of its own, so that the write has the changes of all requests of this turn. */
        private void writeSoon() {
            if (isWriting || isClosed || (records.changes() == storedChanges && !isProofWanted))
                return;
            isWriting = true;
            ports.shard().execute(this::write);
        }

        private void write() {
            if (isClosed)
                return;
            List<RecordRun> givenUp = records.newlyArchiving();
            PendingWrite write = new PendingWrite(records.takeUpdate(stateEpoch, log.leaderEpoch()), givenUp,
                    records.changes(), ports.nowMs());
            ports.store().write(id, write.update(),
                    error -> ports.shard().execute(() -> onWritten(write, error)));
        }

        private void onWritten(PendingWrite write, Errors error) {
            isWriting = false;
            if (isClosed)
                return;
            if (error == Errors.NONE)
                onStored(write);
            else if (isFenced(error))
                end(Errors.NOT_LEADER_OR_FOLLOWER);
            else {
                LOG.debug("Failed to write the state of {}: {}", id, error);
                records.notStored(write.update());
                answer(write.changes(), Errors.COORDINATOR_NOT_AVAILABLE);
                isWriting = true;
                ports.shard().schedule(RETRY_MS, this::write);
            }
        }

        /**
         * Whether another leader has read the state, or it was reset or deleted. A write without a state is invalid.
         */
        private static boolean isFenced(Errors error) {
            return error == Errors.FENCED_LEADER_EPOCH || error == Errors.FENCED_STATE_EPOCH
                    || error == Errors.UNKNOWN_TOPIC_OR_PARTITION || error == Errors.GROUP_ID_NOT_FOUND
                    || error == Errors.INVALID_REQUEST;
        }

        private void onStored(PendingWrite write) {
            storedChanges = write.changes();
            storedStartOffset = write.update().startOffset();
            storedRedriveStep = Math.max(storedRedriveStep, write.update().redriveStep());
            succession.stored(write.sentMs(), ports.nowMs());
            records.admission().onStored(write.update(), ports.nowMs());
            writeDeadLetters(write.givenUp());
            changed();
            if (isProofWanted) {
                isProofWanted = false;
                wake();
            }
            endIfIdle();
        }

        /** Writes the dead letters of records that are stored as given up, and archives the records then. */
        void writeDeadLetters(List<RecordRun> givenUp) {
            for (RecordRun each : givenUp)
                ports.deadLetters().write(
                        new GivenUp(id, log.leaderEpoch(), each.first(), each.last(),
                                each.condition().deliveryCount(), each.condition().cause().isByConsumer(),
                                each.condition().cause().reason()),
                        () -> ports.shard().execute(() -> onArchived(each)));
        }

        private void onArchived(RecordRun run) {
            if (isClosed)
                return;
            records.archived(run.first(), run.last());
            changed();
        }

        /** Stops writing, and fails the acknowledgements that wait. */
        void close(Errors why) {
            isClosed = true;
            answer(Long.MAX_VALUE, why);
        }
    }
}
