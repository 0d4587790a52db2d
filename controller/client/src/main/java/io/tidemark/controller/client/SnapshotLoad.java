package io.tidemark.controller.client;

import com.google.protobuf.ByteString;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.MalformedSnapshot;
import io.tidemark.common.metadata.record.MalformedRecord;
import io.tidemark.common.port.Shard;
import io.tidemark.controller.call.SnapshotChunk;
import java.util.ArrayDeque;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/**
 * Loads a snapshot that arrives in chunks: they are parsed on a pool, in order, while the next one is requested, and
 * the delta to the previous image is computed there, too. Confined to its shard, except the tasks on the pool.
 */
final class SnapshotLoad {
    /** The maximum number of chunks that wait to be parsed or are being parsed; no more are requested then. */
    static final int MAX_PIECES_WAITING = 2;

    /** The pause when the pool is full, in milliseconds. */
    static final int POOL_RETRY_MS = 20;

    /** Receives the progress of a load, on the shard. */
    interface Listener {
        /** Called when the next chunk may be requested. */
        void onReadyForMore(SnapshotLoad load);

        /** Called when the snapshot is complete. */
        void onLoaded(SnapshotLoad load, ClusterDelta delta);

        /** Called when the bytes are not a valid snapshot; the load has ended. */
        void onMalformed(SnapshotLoad load, String reason);
    }

    private final Shard shard;
    private final Executor pool;
    private final ClusterImage before;
    private final long endOffset;
    private final Listener listener;
    private final SnapshotParser parser = new SnapshotParser();
    private final ArrayDeque<ByteString> waiting = new ArrayDeque<>();
    private long received;
    private boolean complete;
    private boolean parsing;
    private boolean ended;

    SnapshotLoad(Shard shard, Executor pool, ClusterImage before, long endOffset, Listener listener) {
        this.shard = shard;
        this.pool = pool;
        this.before = before;
        this.endOffset = endOffset;
        this.listener = listener;
    }

    long endOffset() {
        return endOffset;
    }

    /** The number of bytes received, which is the position of the next chunk. */
    long received() {
        return received;
    }

    /** Whether the next chunk may be requested. */
    boolean canRequestMore() {
        return !complete && !ended && waiting.size() < MAX_PIECES_WAITING;
    }

    /** Cancels the load; the listener is not called any more. */
    void cancel() {
        ended = true;
        waiting.clear();
    }

    /** Adds the chunk that begins at {@link #received}. */
    void accept(SnapshotChunk chunk) {
        received += chunk.getBytes().size();
        complete = chunk.getLast();
        waiting.add(chunk.getBytes());
        parseNext();
    }

    private void parseNext() {
        ByteString chunk = waiting.peek();
        if (parsing || ended || chunk == null)
            return;
        boolean last = complete && waiting.size() == 1;
        try {
            parsing = true;
            pool.execute(() -> parse(chunk, last));
        } catch (RejectedExecutionException full) {
            parsing = false;
            shard.schedule(POOL_RETRY_MS, this::parseNext);
        }
    }

    /** On the pool. */
    private void parse(ByteString chunk, boolean last) {
        Runnable result;
        try {
            parser.parse(chunk);
            if (last) {
                ClusterDelta delta = ClusterDelta.between(before, parser.finish(endOffset));
                result = () -> onLoaded(delta);
            } else {
                result = this::onParsed;
            }
        } catch (MalformedRecord | MalformedSnapshot e) {
            String reason = String.valueOf(e.getMessage());
            result = () -> onMalformed(reason);
        }
        try {
            shard.execute(result);
        } catch (RejectedExecutionException closed) {
            // The node is stopping and does not need the image.
        }
    }

    private void onParsed() {
        parsing = false;
        if (ended)
            return;
        waiting.remove();
        parseNext();
        listener.onReadyForMore(this);
    }

    private void onLoaded(ClusterDelta delta) {
        if (ended)
            return;
        ended = true;
        listener.onLoaded(this, delta);
    }

    private void onMalformed(String reason) {
        if (ended)
            return;
        cancel();
        listener.onMalformed(this, reason);
    }
}
