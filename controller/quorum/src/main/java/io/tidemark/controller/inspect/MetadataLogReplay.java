package io.tidemark.controller.inspect;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ContradictingRecord;
import io.tidemark.common.metadata.image.ReplayedBatch;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.MetadataBatch;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.metadata.text.TopicNameLookup;
import io.tidemark.controller.storage.LoggedEntry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * Replays a metadata log from front to back and has the image before each entry, from where a snapshot ends, or from
 * the first entry that there ever was. Before that, and after an entry that cannot be replayed, there is no image. Also
 * keeps the names of the topics that were created. Not thread-safe.
 */
public final class MetadataLogReplay implements TopicNameLookup {
    /** The most names that are kept beside those in the images. */
    static final int MAX_NAMES = 1_000_000;

    /** The index of the first entry of any log. */
    private static final long FIRST_OFFSET = 1;

    /** The result of replaying an entry. */
    public sealed interface ReplayResult {
        /** It was replayed, or is one of raft's own. */
        record Replayed() implements ReplayResult {}

        /** It does not follow the batch before it, so every node ignores it. */
        record Ignored() implements ReplayResult {}

        /** There is no image before it, or the entry is unreadable. */
        record Unknown() implements ReplayResult {}

        /**
         * It contradicts the image before it.
         *
         * @param why one sentence
         */
        record Contradicts(String why) implements ReplayResult {}
    }

    private final @Nullable ClusterImage snapshot;
    private final Map<Uuid, String> names = new HashMap<>();
    private @Nullable ClusterImage image;

    /** @param snapshot the newest snapshot; null if there is none */
    public MetadataLogReplay(@Nullable ClusterImage snapshot) {
        this.snapshot = snapshot;
    }

    /** Returns the image to which the entry at {@code offset} applies; null where there is none. */
    public @Nullable ClusterImage before(long offset) {
        ClusterImage at = image;
        if (at != null && at.endOffset() == offset)
            return at;
        if (snapshot != null && snapshot.endOffset() == offset)
            image = snapshot;
        else
            image = offset == FIRST_OFFSET ? atFirstOffset() : null;
        return image;
    }

    /** Returns the image before the first entry. */
    static ClusterImage atFirstOffset() {
        return ClusterImage.EMPTY.replay(List.of(), FIRST_OFFSET).after();
    }

    /** Replays the entry at {@code offset}. */
    public ReplayResult step(long offset, LoggedEntry entry) {
        ClusterImage before = before(offset);
        if (entry instanceof LoggedEntry.Events(MetadataBatch batch))
            remember(batch);
        if (before == null)
            return new ReplayResult.Unknown();
        return switch (entry) {
            case LoggedEntry.Events(MetadataBatch batch) -> replay(before, batch, offset + 1);
            case LoggedEntry.NoOp _ -> skip(before, offset + 1);
            case LoggedEntry.Configuration _ -> skip(before, offset + 1);
            case LoggedEntry.Unreadable _ -> drop(new ReplayResult.Unknown());
        };
    }

    private ReplayResult drop(ReplayResult replayResult) {
        image = null;
        return replayResult;
    }

    private ReplayResult skip(ClusterImage before, long end) {
        image = before.replay(List.of(), end).after();
        return new ReplayResult.Replayed();
    }

    private ReplayResult replay(ClusterImage before, MetadataBatch batch, long end) {
        try {
            ReplayedBatch replayed = before.replay(batch, end);
            image = replayed.after();
            return replayed.followed() ? new ReplayResult.Replayed() : new ReplayResult.Ignored();
        } catch (ContradictingRecord e) {
            return drop(new ReplayResult.Contradicts(String.valueOf(e.getMessage())));
        }
    }

    private void remember(MetadataBatch batch) {
        for (MetadataRecord record : batch.getRecordsList()) {
            if (record.hasTopicCreated() && names.size() < MAX_NAMES)
                names.put(UuidValues.toUuid(record.getTopicCreated().getTopicId()),
                        record.getTopicCreated().getName());
        }
    }

    /** Ids are never reused, so a later name is as good as an earlier one. */
    @Override
    public @Nullable String name(Uuid topicId) {
        TopicImage topic = snapshot == null ? null : snapshot.topics().topic(topicId);
        return topic == null ? names.get(topicId) : topic.name();
    }
}
