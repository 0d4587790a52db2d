package io.tidemark.testing.bench.controller;

import com.google.protobuf.ByteString;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.record.MalformedRecord;
import io.tidemark.common.metadata.record.MetadataBatch;
import io.tidemark.common.metadata.record.RecordCodec;
import io.tidemark.controller.active.MetadataQuorum;
import io.tidemark.controller.active.QuorumListener;
import io.tidemark.controller.active.QuorumListener.Committed;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * A quorum of one node without a log: each proposal is committed at once, and replayed on another thread, as with
 * JRaft. The image belongs to that thread, the listener to the controller's shard.
 */
final class InMemoryQuorum implements MetadataQuorum {
    private final ReplayThread replaying;
    private ClusterImage image;
    private @Nullable QuorumListener listener;

    InMemoryQuorum(ReplayThread replaying, ClusterImage image) {
        this.replaying = replaying;
        this.image = image;
    }

    /** Runs replays on another thread. */
    interface ReplayThread {
        /** Runs {@code work} after all earlier work, and then {@code thenOnShard} on the controller's shard. */
        void run(Runnable work, Runnable thenOnShard);
    }

    /** Sets the listener, which is called on the controller's shard; must precede the first proposal. */
    void setListener(QuorumListener listener) {
        this.listener = listener;
    }

    @Override
    public void propose(int term, ByteString batch) {
        AtomicReference<Committed> committed = new AtomicReference<>();
        replaying.run(() -> committed.set(commit(batch)), () -> notifyListener(committed.get()));
    }

    @Override
    public void resign(int term, String why) {
        throw new IllegalStateException("the controller gives up term " + term + ": " + why);
    }

    private Committed commit(ByteString bytes) {
        MetadataBatch batch;
        try {
            batch = RecordCodec.readBatch(bytes.asReadOnlyByteBuffer());
        } catch (MalformedRecord e) {
            throw new IllegalStateException(e);
        }
        long offset = image.endOffset();
        Committed committed = new Committed(offset, bytes, batch, image.replay(batch, offset + 1));
        image = committed.replayed().after();
        return committed;
    }

    private void notifyListener(Committed committed) {
        QuorumListener current = listener;
        if (current != null)
            current.onCommitted(List.of(committed));
    }
}
