package io.tidemark.broker.share.partition;

import io.tidemark.replication.record.LogRegion;
import io.tidemark.replication.request.FoundOffset;
import io.tidemark.replication.request.OffsetQuery;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;

/** The partition's log, as its leader of one epoch reads it for share groups. Owned by the shard. */
interface SourceLog {
    /** The result of a read. */
    sealed interface ReadResult {
        /**
         * Records.
         *
         * @param region whole batches, which the reader releases
         * @param batches at least one
         */
        record Found(LogRegion region, List<ReadBatch> batches) implements ReadResult {}

        /** There are none yet. The listener is called when there may be. */
        record Nothing() implements ReadResult {}

        /** The offset is not in the log. */
        record OutOfRange(long logStartOffset, long logEndOffset) implements ReadResult {}

        /** This broker does not lead in that epoch any more, or the log cannot be read. */
        record Failed(Errors error) implements ReadResult {}
    }

    /** The leader epoch. */
    int leaderEpoch();

    /** Returns NONE as long as this broker leads in that epoch, or else the error for clients. */
    Errors check();

    /** Whether the controllers have been silent for so long that they may soon have elected another leader. */
    boolean mayBeReplaced();

    /** Returns whether this leader is cut off from the cluster; if so, clients get no metadata that names it. */
    boolean redirectIfIsolated();

    /** What the leaders of earlier epochs can still do. */
    Succession.Predecessors predecessors();

    /** The first offset of the log. */
    long startOffset();

    /** Returns the offset from which on this log may differ from that of an earlier leader; empty if it is unknown. */
    OptionalLong endOfEpoch(int leaderEpoch);

    /**
     * Reads from an offset on.
     *
     * @param offsets it may stop after this many offsets with records for share groups
     * @param maxBytes at most so many, but at least one batch
     */
    ReadResult read(long offset, long offsets, int maxBytes, boolean isReadCommitted);

    /** Returns how many bytes such a read would find. */
    int size(long offset, int maxBytes);

    /** Looks up an offset by its time. */
    void find(OffsetQuery query, Consumer<FoundOffset> callback);

    /** Called when records were given out. */
    void sent(int bytes);

    /** Calls a listener, in a task of its own, after the records, the leader or the log itself have changed. */
    void listen(Runnable listener);

    /** Ends the calls of the listener. */
    void close();
}
