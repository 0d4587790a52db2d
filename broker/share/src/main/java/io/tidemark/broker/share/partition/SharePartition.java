package io.tidemark.broker.share.partition;

import io.tidemark.broker.share.DeadLetters;
import io.tidemark.broker.share.DeadLetters.GivenUp;
import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.ShareState;
import io.tidemark.broker.share.ShareStateStore;
import io.tidemark.broker.share.ShareStateStore.SummaryResult;
import io.tidemark.broker.share.StateUpdate;
import io.tidemark.broker.share.partition.SourceLog.ReadResult.Failed;
import io.tidemark.broker.share.partition.SourceLog.ReadResult.Found;
import io.tidemark.broker.share.partition.SourceLog.ReadResult.Nothing;
import io.tidemark.broker.share.partition.SourceLog.ReadResult.OutOfRange;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Randomness;
import io.tidemark.common.port.Shard;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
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
 * <p>Owned by the shard.
 */
final class SharePartition {
    private static final Logger LOG = LoggerFactory.getLogger(SharePartition.class);

    /** The pause before the state is read or written again after the store has given up. */
    static final int RETRY_MS = 500;

    /** How often to look whether earlier leaders have stopped, while acknowledgements wait for that. */
    private static final int SUCCESSION_CHECK_MS = 10;

    /** What all share partitions of a shard use. */
    record Ports(Shard shard, Clock clock, Randomness randomness, ShareStateStore store,
            DeadLetters deadLetters, ShareGroupRules rules) {}

    private sealed interface State {
        record Loading() implements State {}

        record Open(InFlightRecords records, int stateEpoch) implements State {}

        record Ended(Errors why) implements State {}
    }

    /**
     * A write that is on its way.
     *
     * @param givenUp the records whose dead letters follow it
     * @param changes the number of changes that are stored with it
     */
    private record PendingWrite(StateUpdate update, List<RecordRun> givenUp, long changes, long sentMs) {}

    private final SharePartitionId id;
    private final SourceLog log;
    private final Ports ports;
    private final Runnable whenEnded;
    private final Set<Long> sessions = new HashSet<>();
    private final Set<Runnable> waiting = new LinkedHashSet<>();
    private final Confirmations confirmations = new Confirmations();
    private State state = new State.Loading();
    private final Succession succession;
    private final StateLoader loader;
    private boolean isWriting;
    private long storedChanges;
    private long storedStartOffset;

    /** Whether the state is to be stored although nothing has changed. */
    private boolean isProofWanted;
    private boolean isConfirmScheduled;

    /** Whether somebody waits because too many records are undecided. */
    private boolean isFull;
    private Shard.Timer timer = () -> {};
    private long timerMs = Long.MAX_VALUE;

    /** @param whenEnded called once, when this object is of no use any more */
    SharePartition(SharePartitionId id, SourceLog log, Ports ports, Runnable whenEnded) {
        this.id = id;
        this.log = log;
        this.ports = ports;
        this.whenEnded = whenEnded;
        succession = new Succession(log);
        loader = new StateLoader(id, log, ports, this::open);
    }

    // ---- from the stored state to the first delivery

    void load() {
        log.listen(this::onLogChanged);
        loader.read();
    }

    private void open(ShareState found) {
        InFlightRecords records = new InFlightRecords(found, rules().deliveryLimit(), ports.randomness());
        state = new State.Open(records, found.stateEpoch());
        storedStartOffset = found.startOffset();
        succession.begin(nowMs());
        // If the log has lost its end, what is stored for these offsets must not count for the records that get them.
        if (!found.batches().isEmpty() && log.read(records.endOffset(), 1, false) instanceof OutOfRange range
                && range.logEndOffset() < records.endOffset())
            records.lostFrom(range.logEndOffset());
        writeDeadLetters(records.archiving());
        wake();
    }

    /** Whether another leader has read the state, or it was reset or deleted. A write without a state is invalid. */
    private static boolean isFenced(Errors error) {
        return error == Errors.FENCED_LEADER_EPOCH || error == Errors.FENCED_STATE_EPOCH
                || error == Errors.UNKNOWN_TOPIC_OR_PARTITION || error == Errors.GROUP_ID_NOT_FOUND
                || error == Errors.INVALID_REQUEST;
    }

    // ---- sessions

    private void endIfIdle() {
        boolean isSettled = !(state instanceof State.Open(InFlightRecords records, _))
                || (records.changes() == storedChanges && records.archiving().isEmpty()
                        && confirmations.isEmpty() && records.nextEventMs(nowMs()).isEmpty());
        if (sessions.isEmpty() && !isWriting && isSettled)
            end(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    void join(long session) {
        if (!sessions.add(session))
            return;
        if (state instanceof State.Open(_, int stateEpoch))
            verifyState(stateEpoch, storedStartOffset);
        else
            loader.clearStateMissing();
    }

    /**
     * Ends if the offsets were reset or deleted since the state was read. That needs a group without members, but the
     * session of a consumer that hangs keeps this object. A group that was deleted and created again repeats its epochs.
     */
    private void verifyState(int stateEpoch, long startOffset) {
        ports.store().summarize(id, result -> {
            if (result instanceof SummaryResult.Summary stored
                    && (stored.stateEpoch() != stateEpoch || stored.startOffset() < startOffset))
                ports.shard().execute(() -> end(Errors.NOT_LEADER_OR_FOLLOWER));
        });
    }

    /** Takes back what a session has, since it has ended or does not read this partition any more. */
    void leave(long session) {
        sessions.remove(session);
        if (state instanceof State.Open(InFlightRecords records, _))
            records.releaseAll(session, nowMs(), rules());
        changed();
        endIfIdle();
    }

    // ---- deliveries

    /** Returns the size of what could be read now, up to a limit; 0 if there is nothing. */
    int readableBytes(int maxBytes) {
        if (checkLeader() != Errors.NONE || !(state instanceof State.Open(InFlightRecords records, _)))
            return 0;
        OptionalLong from = records.nextReadable(nowMs(), rules());
        return from.isEmpty() ? 0 : log.size(from.getAsLong(), maxBytes);
    }

    SessionHoldings holdings(long session) {
        return state instanceof State.Open(InFlightRecords records, _)
                ? records.holdings(session, nowMs(), rules()) : SessionHoldings.NONE;
    }

    /**
     * Gives records to a session.
     *
     * @param maxBytes the size of the batches to read; only the first batch of a response may exceed it
     * @return null if there is nothing now
     */
    @Nullable
    TakenRecords take(Acquisition wish, int maxBytes) {
        Errors error = checkLeader();
        if (error != Errors.NONE)
            return TakenRecords.failed(error);
        if (!(state instanceof State.Open(InFlightRecords records, _)))
            return null;
        if (!succession.mayDeliver(nowMs())) {
            isProofWanted = true;
            write();
            return null;
        }
        records.deletedBelow(log.startOffset());
        DeliveryRules rules = rules();
        OptionalLong from = records.nextReadable(nowMs(), rules);
        isFull = from.isEmpty();
        TakenRecords taken = isFull ? null : take(wish, maxBytes, records, from.orElseThrow(), rules);
        settle(records);
        // Others may wait although there is more than this session wanted.
        if (taken != null)
            wakeIfReadable(records);
        return taken;
    }

    /** Returns the error for a session that has waited in vain; null if there were only no records. */
    @Nullable
    TakenRecords obstacle() {
        return loader.isStateMissing() && state instanceof State.Loading
                ? TakenRecords.failed(Errors.UNKNOWN_SERVER_ERROR)
                : null;
    }

    private @Nullable TakenRecords take(Acquisition wish, int maxBytes, InFlightRecords records, long from,
            DeliveryRules rules) {
        if (!wish.allowsLastDelivery() && records.isLastChance(from, rules))
            return TakenRecords.deferred();
        return switch (log.read(from, maxBytes, ports.rules().isReadCommitted(id.groupId()))) {
            case Found found when !wish.isFirst() && found.bytes().remaining() > maxBytes -> null;
            case Found found ->
                give(records.acquire(wish, from, found.batches(), nowMs(), rules), found, rules);
            case Nothing _ -> null;
            case OutOfRange range -> follow(range, records, from);
            case Failed(Errors error) -> TakenRecords.failed(error);
        };
    }

    /** Follows a log whose ends have moved; the next read finds what there is. */
    private @Nullable TakenRecords follow(OutOfRange range, InFlightRecords records, long from) {
        records.deletedBelow(range.logStartOffset());
        if (from > range.logEndOffset())
            records.lostFrom(range.logEndOffset());
        return laterAgain();
    }

    /** Returns the batches in which a session has records; null if it has got none. */
    private @Nullable TakenRecords give(List<AcquiredRange> acquired, Found found, DeliveryRules rules) {
        // There may have been only transaction markers, for example.
        if (acquired.isEmpty())
            return laterAgain();
        long first = acquired.getFirst().first();
        long last = acquired.getLast().last();
        int begin = found.bytes().limit();
        int end = 0;
        for (ReadBatch each : found.batches()) {
            if (each.last() < first || each.first() > last)
                continue;
            begin = Math.min(begin, each.position());
            end = each.position() + each.bytes();
        }
        log.sent(end - begin);
        return new TakenRecords(Errors.NONE, found.bytes().slice(begin, end - begin), acquired,
                Delivery.isSuspect(acquired.getFirst().deliveryCount() - 1, rules.deliveryLimit()));
    }

    /** Lets the sessions take again in a task of its own: the next read continues elsewhere. */
    private @Nullable TakenRecords laterAgain() {
        ports.shard().execute(this::onLogChanged);
        return null;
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
        if (error == Errors.NONE && state instanceof State.Open(InFlightRecords records, _)) {
            error = records.acknowledge(session, all, nowMs(), rules());
            if (error == Errors.NONE) {
                confirmations.add(records.changes(), callback);
                changed();
                return;
            }
        }
        callback.accept(error == Errors.NONE ? Errors.INVALID_RECORD_STATE : error);
    }

    /** Called when records have changed for another reason than a delivery. */
    private void changed() {
        if (!(state instanceof State.Open(InFlightRecords records, _)))
            return;
        settle(records);
        wakeIfReadable(records);
    }

    /** Stores what has changed, and sets the timer. */
    private void settle(InFlightRecords records) {
        confirm();
        write();
        OptionalLong next = records.nextEventMs(nowMs());
        if (next.isPresent() && next.getAsLong() < timerMs)
            setTimer(next.getAsLong());
    }

    /** Confirms what is stored, unless an earlier leader may still give out the same records. */
    private void confirm() {
        if (succession.mayConfirm(nowMs())) {
            confirmations.answer(storedChanges, Errors.NONE);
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

    private void wakeIfReadable(InFlightRecords records) {
        if (waiting.isEmpty())
            return;
        OptionalLong next = records.nextReadable(nowMs(), rules());
        if (next.isPresent() && (isFull || next.getAsLong() < records.endOffset()))
            wake();
    }

    private void setTimer(long atMs) {
        timer.cancel();
        timerMs = atMs;
        timer = ports.shard().schedule(atMs - nowMs(), () -> {
            timerMs = Long.MAX_VALUE;
            if (!(state instanceof State.Open(InFlightRecords records, _)))
                return;
            long expired = records.expire(nowMs(), rules());
            if (expired > 0)
                LOG.debug("The locks of {} records of {} have expired", expired, id);
            changed();
            endIfIdle();
        });
    }

    // ---- storing

    /** Stores the changes since the last write, in a task of its own, so that it has those of this turn's requests. */
    private void write() {
        if (isWriting || !(state instanceof State.Open open)
                || (open.records().changes() == storedChanges && !isProofWanted))
            return;
        isWriting = true;
        ports.shard().execute(() -> write(open));
    }

    private void write(State.Open open) {
        if (state instanceof State.Ended)
            return;
        InFlightRecords records = open.records();
        List<RecordRun> givenUp = records.archiving().stream().filter(each -> !each.isStored()).toList();
        PendingWrite write = new PendingWrite(records.takeUpdate(open.stateEpoch(), log.leaderEpoch()),
                givenUp,
                records.changes(), nowMs());
        ports.store().write(id, write.update(),
                error -> ports.shard().execute(() -> written(open, write, error)));
    }

    private void written(State.Open open, PendingWrite write, Errors error) {
        isWriting = false;
        if (!(state instanceof State.Open))
            return;
        if (isFenced(error)) {
            end(Errors.NOT_LEADER_OR_FOLLOWER);
            return;
        }
        if (error != Errors.NONE) {
            LOG.debug("Failed to write the state of {}: {}", id, error);
            open.records().notStored(write.update());
            confirmations.answer(write.changes(), Errors.COORDINATOR_NOT_AVAILABLE);
            isWriting = true;
            ports.shard().schedule(RETRY_MS, () -> write(open));
            return;
        }
        storedChanges = write.changes();
        storedStartOffset = write.update().startOffset();
        succession.stored(write.sentMs());
        writeDeadLetters(write.givenUp());
        changed();
        if (isProofWanted) {
            isProofWanted = false;
            wake();
        }
        endIfIdle();
    }

    private void writeDeadLetters(List<RecordRun> givenUp) {
        for (RecordRun each : givenUp)
            ports.deadLetters().write(
                    new GivenUp(id, log.leaderEpoch(), each.first(), each.last(),
                            each.condition().deliveryCount(), each.condition().isRejected()),
                    () -> ports.shard().execute(() -> archived(each)));
    }

    private void archived(RecordRun run) {
        if (state instanceof State.Open(InFlightRecords records, _))
            records.archived(run.first(), run.last());
        changed();
    }

    // ---- the end

    /** Ends it: sessions that use it get an error, and then find the new leader or load the new state. */
    void end(Errors why) {
        if (state instanceof State.Ended)
            return;
        state = new State.Ended(why);
        loader.cancel();
        timer.cancel();
        log.close();
        confirmations.answerAll(why);
        whenEnded.run();
        wake();
    }

    /** Returns what is in flight; null while the state is being read. */
    @Nullable
    InFlightSummary summary() {
        return state instanceof State.Open(InFlightRecords records, _) ? records.summary(nowMs()) : null;
    }

    private DeliveryRules rules() {
        return ports.rules().of(id.groupId());
    }

    private long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(ports.clock().monotonicNanos());
    }

    @Override
    public String toString() {
        return id.toString();
    }
}
