package io.tidemark.broker.share.partition;

import io.tidemark.broker.share.DeadLetters.GivenUp;
import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.ShareState;
import io.tidemark.broker.share.ShareStateStore.SummaryResult;
import io.tidemark.broker.share.StateUpdate;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the changes of an open share partition, one write at a time, and does what has to wait until they are stored:
 * confirms acknowledgements, and writes dead letters. Owned by the shard.
 */
final class StateWriter {
    private static final Logger LOG = LoggerFactory.getLogger(StateWriter.class);

    /** How often to look whether earlier leaders have stopped, while acknowledgements wait for that. */
    private static final int SUCCESSION_CHECK_MS = 10;

    /** How often to check whether this leader is isolated, while acknowledgements wait. */
    static final int ISOLATION_CHECK_MS = 250;

    /**
     * What the share partition does in turn.
     *
     * @param changed records were stored or archived
     * @param proven a write, or the end of the earlier leaders, may allow this leader to deliver
     * @param mayBeIdle the writer may have nothing left to do
     * @param fenced another leader has read the state, or it was reset or deleted
     */
    record Callbacks(Runnable changed, Runnable proven, Runnable mayBeIdle, Runnable fenced) {}

    /**
     * A write that is on its way.
     *
     * @param givenUp the records whose dead letters follow it
     * @param changes the number of changes that are stored with it
     */
    private record PendingWrite(StateUpdate update, List<RecordRun> givenUp, long changes, long sentMs) {}

    /** An acknowledgement that waits until a number of changes is stored. */
    private record Confirmation(long changes, Consumer<Errors> callback) {}

    private final SharePartitionId id;
    private final SourceLog log;
    private final SharePartition.Ports ports;
    private final InFlightRecords records;
    private final Callbacks callbacks;
    private final int stateEpoch;
    private final Succession succession;

    /** Limited by the sessions, each of which has one request at a time. */
    private final Deque<Confirmation> confirmations = new ArrayDeque<>();
    private long storedChanges;
    private long storedStartOffset;
    private boolean isWriting;

    /** Whether the state is to be stored although nothing has changed. */
    private boolean isProofWanted;
    private boolean isConfirmScheduled;
    private boolean isSoleCheckScheduled;
    private boolean isIsolationCheckScheduled;
    private boolean isEnded;

    /** @param stored the state that has just been read */
    StateWriter(SharePartitionId id, SourceLog log, SharePartition.Ports ports, ShareState stored,
            InFlightRecords records, Callbacks callbacks) {
        this.id = id;
        this.log = log;
        this.ports = ports;
        this.records = records;
        this.callbacks = callbacks;
        stateEpoch = stored.stateEpoch();
        storedStartOffset = stored.startOffset();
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
     * Returns whether no earlier leader delivers any more; if one may, calls back soon. An ordered group waits for that,
     * since such a leader could repeat a record after this one has given out the next of its key.
     */
    boolean awaitSoleLeadership() {
        if (succession.mayConfirm(ports.nowMs()))
            return true;
        if (!isSoleCheckScheduled)
            ports.shard().schedule(SUCCESSION_CHECK_MS, () -> {
                isSoleCheckScheduled = false;
                callbacks.proven().run();
            });
        isSoleCheckScheduled = true;
        return false;
    }

    /**
     * Checks whether the offsets were reset or deleted since the state was read. That needs a group without members, but
     * the session of a consumer that hangs keeps this object. A group that was deleted and created again repeats its epochs.
     */
    void verifyState() {
        long startOffset = storedStartOffset;
        ports.store().summarize(id, result -> {
            if (result instanceof SummaryResult.Summary stored
                    && (stored.stateEpoch() != stateEpoch || stored.startOffset() < startOffset))
                ports.shard().execute(callbacks.fenced());
        });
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
            callbacks.mayBeIdle().run();
        });
    }

    /** Answers the acknowledgements that waited for at most so many changes. */
    private void answer(long changes, Errors error) {
        while (!confirmations.isEmpty() && confirmations.element().changes() <= changes)
            confirmations.remove().callback().accept(error);
    }

    /** Writes in a task of its own, so that the write has the changes of all requests of this turn. */
    private void writeSoon() {
        if (isWriting || isEnded || (records.changes() == storedChanges && !isProofWanted))
            return;
        isWriting = true;
        ports.shard().execute(this::write);
    }

    private void write() {
        if (isEnded)
            return;
        List<RecordRun> givenUp = records.newlyArchiving();
        PendingWrite write = new PendingWrite(records.takeUpdate(stateEpoch, log.leaderEpoch()), givenUp,
                records.changes(), ports.nowMs());
        ports.store().write(id, write.update(),
                error -> ports.shard().execute(() -> onWritten(write, error)));
    }

    private void onWritten(PendingWrite write, Errors error) {
        isWriting = false;
        if (isEnded)
            return;
        if (error == Errors.NONE)
            onStored(write);
        else if (isFenced(error))
            callbacks.fenced().run();
        else {
            LOG.debug("Failed to write the state of {}: {}", id, error);
            records.notStored(write.update());
            answer(write.changes(), Errors.COORDINATOR_NOT_AVAILABLE);
            isWriting = true;
            ports.shard().schedule(SharePartition.RETRY_MS, this::write);
        }
    }

    /** Whether another leader has read the state, or it was reset or deleted. A write without a state is invalid. */
    private static boolean isFenced(Errors error) {
        return error == Errors.FENCED_LEADER_EPOCH || error == Errors.FENCED_STATE_EPOCH
                || error == Errors.UNKNOWN_TOPIC_OR_PARTITION || error == Errors.GROUP_ID_NOT_FOUND
                || error == Errors.INVALID_REQUEST;
    }

    private void onStored(PendingWrite write) {
        storedChanges = write.changes();
        storedStartOffset = write.update().startOffset();
        succession.stored(write.sentMs(), ports.nowMs());
        records.admission().onStored(write.update(), ports.nowMs());
        writeDeadLetters(write.givenUp());
        callbacks.changed().run();
        if (isProofWanted) {
            isProofWanted = false;
            callbacks.proven().run();
        }
        callbacks.mayBeIdle().run();
    }

    /** Writes the dead letters of records that are stored as given up, and archives the records then. */
    void writeDeadLetters(List<RecordRun> givenUp) {
        for (RecordRun each : givenUp)
            ports.deadLetters().write(
                    new GivenUp(id, log.leaderEpoch(), each.first(), each.last(),
                            each.condition().deliveryCount(), each.condition().isRejected()),
                    () -> ports.shard().execute(() -> onArchived(each)));
    }

    private void onArchived(RecordRun run) {
        if (isEnded)
            return;
        records.archived(run.first(), run.last());
        callbacks.changed().run();
    }

    /** Stops writing, and fails the acknowledgements that wait. */
    void end(Errors why) {
        isEnded = true;
        answer(Long.MAX_VALUE, why);
    }
}
