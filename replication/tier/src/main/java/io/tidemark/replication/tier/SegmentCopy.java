package io.tidemark.replication.tier;

import io.tidemark.common.id.OffsetAndEpoch;
import io.tidemark.replication.checkpoint.LeaderEpochs;
import io.tidemark.replication.objectstore.Contents;
import io.tidemark.replication.objectstore.ObjectStore;
import io.tidemark.replication.objectstore.ObjectStore.Content;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A segment that is ready to be uploaded.
 *
 * @param epochs the leader epochs of its offsets, and possibly of others
 * @param producers the snapshot of the producers' states at its end; null if there are none
 */
record SegmentCopy(long baseOffset, long endOffset, Content batches, SegmentIndex index, long maxTimestampMs,
        long arrivalMs, LeaderEpochs epochs, @Nullable ByteBuffer producers) {
    /**
     * Stores its objects. Blocks.
     *
     * @param name their name without the suffixes, in {@code folder}
     */
    RemoteSegment upload(ObjectStore store, String folder, String name) throws IOException {
        store.put(folder + name + ObjectNames.INDEX, Contents.of(index.encode()));
        store.put(folder + name + ObjectNames.LOG, batches);
        if (producers != null)
            store.put(folder + name + ObjectNames.PRODUCERS, Contents.of(producers));
        return new RemoteSegment(baseOffset, endOffset, name, (int) batches.size(), maxTimestampMs,
                arrivalMs, ownEpochs(), producers != null);
    }

    private List<OffsetAndEpoch> ownEpochs() {
        List<OffsetAndEpoch> own = new ArrayList<>();
        for (int i = 0; i < epochs.size() && epochs.entry(i).offset() < endOffset; i++) {
            OffsetAndEpoch epoch = epochs.entry(i);
            if (epoch.offset() <= baseOffset)
                own.clear();
            own.add(new OffsetAndEpoch(Math.max(baseOffset, epoch.offset()), epoch.leaderEpoch()));
        }
        return own;
    }
}
