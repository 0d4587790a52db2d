package io.tidemark.replication.fetch;

import io.tidemark.common.port.Shard;
import io.tidemark.replication.cold.ColdReader;
import io.tidemark.replication.cursor.BatchCursor;
import io.tidemark.replication.fetch.LeaderReader.Deleted;
import io.tidemark.replication.fetch.LeaderReader.Found;
import io.tidemark.replication.fetch.LeaderReader.Pending;
import io.tidemark.replication.fetch.LeaderReader.Refused;
import io.tidemark.replication.log.LogOfflineException;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.record.Damage;
import io.tidemark.replication.record.LogRead;
import io.tidemark.replication.record.LogRegion;
import io.tidemark.replication.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.common.protocol.Errors;

/**
 * Passes the batches of a leader's log to a feature that needs their records. Parsing would block the shard, so the shard
 * only finds a region, and an I/O thread reads it, verifies its batches and visits them. Owned by the shard.
 *
 * <p>A scan that meets a damaged batch after intact ones ends before it, so damage is always at the offset of the scan that
 * reports it. A callback is called once, in a later task of the shard, unless the reader is closed before.
 *
 * @param io threads that may block
 */
public record LogScanner(LeaderReader leader, Executor io) {
    /** The pause before a retry when the I/O threads are at their limit. */
    private static final int RETRY_MS = 20;
    private static final int FOLLOW_TIMEOUT_MS = 60_000;

    /** No client can send a larger batch: such a length is damaged. */
    private static final int MAX_BATCH_BYTES = 128 << 20;

    /** An I/O thread keeps a buffer of up to this size for {@link #follow}, which may read many large batches. */
    private static final int MAX_KEPT_BUFFER_BYTES = 2 << 20;
    private static final ThreadLocal<ByteBuffer> BUFFER = ThreadLocal
            .withInitial(() -> ByteBuffer.allocate(0));

    /** Receives the intact batches that have records, including markers and aborted ones. Called on an I/O thread. */
    @FunctionalInterface
    public interface Visitor {
        /** Returns whether to continue with the next batch. */
        boolean visit(RecordBatch batch) throws IOException;
    }

    /** The result of {@link #load}. */
    public sealed interface Loaded {}

    /** The result of {@link #follow}. */
    public sealed interface Followed extends Loaded {}

    /** The visitor has had all records up to an offset, which is greater than that of the scan. */
    public record Advanced(long nextOffset) implements Followed {}

    /** The disk or the visitor has failed. */
    public record Unreadable(String why) implements Followed {}

    /** The log has no record from the offset on. */
    public record AtEnd() implements Loaded {}

    /** The log is being replaced or downloaded, or this broker does not lead in that epoch. */
    public record Unavailable() implements Loaded {}

    /** The first batch is damaged. That is final if no replica has an intact copy; else none can be reached now. */
    public record Unrepaired(Damage damage, boolean isFinal) implements Loaded {}

    /**
     * Scans at least one batch, as soon as the high watermark has passed it. It starts the repair of damage, but does not
     * wait for it.
     *
     * @param visitor must not keep the bytes of a batch
     */
    public void follow(long offset, int maxBytes, Visitor visitor, Consumer<Followed> callback) {
        new Follow(offset, maxBytes, visitor, callback).start();
    }

    /**
     * Scans what the log has now, including records above the high watermark. It waits only for the disk, and for one
     * attempt to repair damage.
     *
     * @param turns returns the reader that takes the scan's turns at the disk
     */
    public void load(long offset, int maxBytes, Function<Runnable, ColdReader> turns, Visitor visitor,
            Consumer<Loaded> callback) {
        new Load(offset, maxBytes, turns, visitor, callback).start();
    }

    /** One scan in progress. */
    private abstract class Scan {
        final Partition partition = leader.partition();
        final Shard shard = partition.shard();
        final long offset;
        final int maxBytes;
        private final Visitor visitor;

        Scan(long offset, int maxBytes, Visitor visitor) {
            this.offset = offset;
            this.maxBytes = maxBytes;
            this.visitor = visitor;
        }

        /** Finds the region and submits it, or ends the scan. */
        abstract void locate();

        /** On an I/O thread. */
        abstract ByteBuffer copy(LogRegion region) throws IOException;

        abstract void scanned(Followed result);

        abstract void damaged(Damage damage);

        final void start() {
            if (!leader.isClosed())
                locate();
        }

        /** Returns whether an I/O thread will scan the region; if not, the scan starts again later. */
        final boolean submit(LogRegion region) {
            try {
                io.execute(() -> later(scan(region)));
                return true;
            } catch (RejectedExecutionException full) {
                region.release();
                shard.schedule(RETRY_MS, this::start);
                return false;
            }
        }

        /** Runs a step in a task of the shard. Safe on any thread. */
        void later(Runnable step) {
            shard.execute(() -> {
                if (!leader.isClosed())
                    step.run();
            });
        }

        /** On an I/O thread; returns the next step. */
        private Runnable scan(LogRegion region) {
            long next = offset;
            try {
                if (region.bytes() > Math.max(maxBytes, MAX_BATCH_BYTES))
                    return damageAt(region.position());
                BatchCursor batches = BatchCursor.of(copy(region));
                for (boolean isWanted = true; isWanted && batches.next() && batches.isIntact();) {
                    isWanted = batches.batch().recordCount() == 0 || visitor.visit(batches.batch());
                    next = Math.max(next, batches.batch().nextOffset());
                }
                return next > offset ? endWith(new Advanced(next))
                        : damageAt(region.position() + batches.position());
            } catch (IOException | RuntimeException e) {
                // Decompressors throw various exceptions for malformed data.
                return endWith(new Unreadable("failed to read the batch at offset " + next + ": " + e));
            } finally {
                region.release();
            }
        }

        private Runnable endWith(Followed result) {
            return () -> scanned(result);
        }

        private Runnable damageAt(int position) {
            return () -> damaged(
                    new Damage(partition.log().directory(), position, offset, "the batch is corrupt"));
        }

        /** Returns whether the records come from remote storage, so that a repair of the local log would not help. */
        final boolean isRemote() {
            return offset < partition.log().logStartOffset();
        }
    }

    private final class Follow extends Scan {
        private final Consumer<Followed> callback;
        private Shard.Timer timeout = () -> {};
        private boolean isComplete;

        Follow(long offset, int maxBytes, Visitor visitor, Consumer<Followed> callback) {
            super(offset, maxBytes, visitor);
            this.callback = callback;
        }

        @Override
        void locate() {
            switch (leader.read(offset, maxBytes)) {
                case Found found -> {
                    if (submit(found.region()))
                        timeout = shard.schedule(FOLLOW_TIMEOUT_MS,
                                () -> scanned(new Unreadable("the disk does not respond")));
                }
                case Deleted(long start) -> shard.schedule(0, () -> scanned(new Advanced(start)));
                case Refused(Errors error) when error == Errors.CORRUPT_MESSAGE -> shard.schedule(0,
                        () -> scanned(new Unreadable("no replica has an intact batch at offset " + offset)));
                case Refused _ -> leader.awaitChange(this::start);
                case Pending _ -> leader.awaitChange(this::start);
            }
        }

        @Override
        ByteBuffer copy(LogRegion region) throws IOException {
            ByteBuffer bytes = region.copy(BUFFER.get(), region.bytes());
            if (bytes.capacity() <= MAX_KEPT_BUFFER_BYTES)
                BUFFER.set(bytes);
            return bytes;
        }

        @Override
        void later(Runnable step) {
            try {
                super.later(step);
            } catch (RejectedExecutionException full) {
                // The timeout ends the scan.
            }
        }

        @Override
        void scanned(Followed result) {
            timeout.cancel();
            if (isComplete || leader.isClosed())
                return;
            isComplete = true;
            callback.accept(result);
        }

        @Override
        void damaged(Damage damage) {
            if (!isRemote())
                partition.repair(damage, _ -> {});
            scanned(new Unreadable("the batch at offset " + offset + " is damaged"));
        }
    }

    private final class Load extends Scan {
        private final ColdReader reader;
        private final Consumer<Loaded> callback;

        Load(long offset, int maxBytes, Function<Runnable, ColdReader> turns, Visitor visitor,
                Consumer<Loaded> callback) {
            super(offset, maxBytes, visitor);
            this.reader = turns.apply(this::start);
            this.callback = callback;
        }

        @Override
        void locate() {
            if (!leader.isLeading() || partition.isLogHeld())
                complete(new Unavailable());
            else if (isRemote())
                locateRemotely();
            else
                locateOnDisk(partition.log());
        }

        /** Only the partition's log start offset shows that a record is gone: a store that is away may still have it. */
        private void locateRemotely() {
            switch (leader.read(offset, maxBytes)) {
                case Found found -> submit(found.region());
                case Deleted(long start) -> complete(new Advanced(start));
                case Refused _ -> complete(new Unavailable());
                case Pending _ -> complete(new Unavailable());
            }
        }

        private void locateOnDisk(PartitionLog log) {
            try {
                switch (log.attempt(reader, () -> log.locate(offset, maxBytes))) {
                    case null -> {
                    } // The load starts the scan again.
                    case LogRead.Records(LogRegion region) ->
                        region.whenCached(reader.priority(), shard, () -> submit(region));
                    case LogRead.OutOfRange _ -> complete(new AtEnd());
                    case LogRead.Nothing _ -> complete(new AtEnd());
                    case LogRead.Damaged(Damage damage) -> damaged(damage);
                }
            } catch (LogOfflineException e) {
                complete(new Unreadable(String.valueOf(e.getMessage())));
            }
        }

        @Override
        ByteBuffer copy(LogRegion region) throws IOException {
            return region.copy();
        }

        @Override
        void scanned(Followed result) {
            callback.accept(result);
        }

        @Override
        void damaged(Damage damage) {
            if (isRemote()) {
                complete(new Unavailable());
                return;
            }
            partition.repair(damage, outcome -> {
                switch (outcome) {
                    case HEALED -> later(this::locate);
                    case UNAVAILABLE -> complete(new Unrepaired(damage, false));
                    case INTACT, NO_COPY -> complete(new Unrepaired(damage, true));
                }
            });
        }

        private void complete(Loaded result) {
            later(() -> callback.accept(result));
        }
    }
}
