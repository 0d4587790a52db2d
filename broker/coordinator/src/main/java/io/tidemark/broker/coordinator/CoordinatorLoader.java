package io.tidemark.broker.coordinator;

import io.tidemark.replication.cold.ColdReader;
import io.tidemark.replication.fetch.LeaderReader;
import io.tidemark.replication.fetch.LogScanner;
import io.tidemark.replication.fetch.LogScanner.Advanced;
import io.tidemark.replication.fetch.LogScanner.AtEnd;
import io.tidemark.replication.fetch.LogScanner.Unavailable;
import io.tidemark.replication.fetch.LogScanner.Unreadable;
import io.tidemark.replication.fetch.LogScanner.Unrepaired;
import io.tidemark.replication.pages.ReadPriority;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.producer.TransactionMarker;
import io.tidemark.replication.record.BatchMemory;
import io.tidemark.replication.record.Damage;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.record.RecordInput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads a partition's log from its start to the end that it had when this broker became the leader, then waits until
 * all of that is committed: records that an earlier leader has acknowledged may lie above this one's first high
 * watermark. I/O threads read the files and replay the records, one region after the other. Damaged records are
 * repaired from another replica first. Owned by the shard.
 *
 * @param <S> the state in the log
 * @param <R> a record of the log
 */
final class CoordinatorLoader<S, R> {
    /** The pause before a retry while a job holds the log. */
    private static final int RETRY_MS = 50;

    /** The pause before a retry when no other replica can be reached for a repair. */
    private static final int REPAIR_RETRY_MS = 500;

    private static final Logger LOG = LoggerFactory.getLogger(CoordinatorLoader.class);

    private final CoordinatorKind<?, S, R> kind;
    private final Partition partition;
    private final LogScanner log;
    private final Consumer<S> onProgress;
    private final Consumer<S> onLoaded;
    private final Consumer<String> onFailed;
    private long endOffset;
    private boolean isWaitLogged;

    /**
     * @param onProgress called on the shard with the state after each region
     * @param onLoaded called on the shard when the whole log is replayed and committed
     * @param onFailed called on the shard with the reason if the log cannot be read
     */
    CoordinatorLoader(CoordinatorKind<?, S, R> kind, Partition partition, int leaderEpoch, Executor io,
            Consumer<S> onProgress, Consumer<S> onLoaded, Consumer<String> onFailed) {
        this.kind = kind;
        this.partition = partition;
        this.log = new LogScanner(new LeaderReader(partition, leaderEpoch), io);
        this.onProgress = onProgress;
        this.onLoaded = onLoaded;
        this.onFailed = onFailed;
    }

    void begin() {
        endOffset = partition.log().logEndOffset();
        readFrom(partition.log().logStartOffset(), kind.format().empty());
    }

    /** Cancels the loading: no callback is called any more. */
    void cancel() {
        log.leader().close();
    }

    /** @param state the replayed state below the offset */
    private void readFrom(long offset, S state) {
        if (log.leader().isClosed())
            return;
        onProgress.accept(state);
        if (offset >= endOffset) {
            awaitCommitted(state);
            return;
        }
        Replay<S, R> replay = new Replay<>(kind.format(), offset, state);
        log.load(offset, kind.loadBytes(), CoordinatorLoader::turnsAtDisk, replay, result -> {
            switch (result) {
                case Advanced(long next) -> readFrom(next, replay.state());
                case Unavailable _ -> partition.shard().schedule(RETRY_MS, () -> readFrom(offset, state));
                case Unrepaired(Damage damage, boolean isFinal) when !isFinal ->
                    awaitRepair(damage, () -> readFrom(offset, state));
                case Unrepaired(Damage damage, boolean _) -> onFailed.accept(damage.toString());
                // Intact records that cannot be read are those of a newer version.
                case Unreadable(String why) -> onFailed.accept(why);
                case AtEnd _ -> onFailed.accept("no record at offset " + offset);
            }
        });
    }

    private static ColdReader turnsAtDisk(Runnable onCached) {
        return new ColdReader("coordinators", ReadPriority.LIVE, onCached);
    }

    private void awaitRepair(Damage damage, Runnable again) {
        if (!isWaitLogged)
            LOG.warn("The coordinator of {} is waiting for its log to be repaired: {}", partition.id(),
                    damage);
        isWaitLogged = true;
        partition.shard().schedule(REPAIR_RETRY_MS, again);
    }

    private void awaitCommitted(S state) {
        if (partition.log().highWatermark() < endOffset) {
            log.leader().awaitChange(() -> awaitCommitted(state));
            return;
        }
        log.leader().close();
        onLoaded.accept(state);
    }

    /** Replays the batches of one read into a state. Owned by the I/O thread until the read has ended. */
    static final class Replay<S, R> implements LogScanner.Visitor {
        private final LogFormat<S, R> format;
        private final long from;
        private S state;

        /** @param state the state below the first offset to replay */
        Replay(LogFormat<S, R> format, long from, S state) {
            this.format = format;
            this.from = from;
            this.state = state;
        }

        S state() {
            return state;
        }

        @Override
        public boolean visit(RecordBatch batch) throws IOException {
            if (batch.isControl()) {
                endTransaction(batch);
                return true;
            }
            try (RecordInput in = new RecordInput(batch)) {
                while (in.advance(Integer.MAX_VALUE))
                    replayRecord(batch, in);
                in.requireEnd();
            }
            return true;
        }

        private void replayRecord(RecordBatch batch, RecordInput in) throws IOException {
            BatchMemory.require(in.remaining());
            ByteBuffer key = in.bytes(in.number());
            R record = in.offset() < from || key == null ? null : format.read(key, in.bytes(in.number()));
            if (record != null)
                state = batch.isTransactional()
                        ? format.replayInTransaction(state, batch.producerId(), record)
                        : format.replay(state, record, in.offset());
        }

        private void endTransaction(RecordBatch control) {
            TransactionMarker marker = control.hasProducerId() ? TransactionMarker.read(control) : null;
            if (marker != null)
                state = format.endTransaction(state, control.producerId(), !marker.isAbort());
        }
    }
}
