package io.tidemark.controller.model;

import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.UuidValues;
import java.util.HashSet;
import java.util.Set;
import org.apache.kafka.common.Uuid;

/** A new topic never has the id of an earlier one, not even of one with the same name. */
final class TopicIdsAreNeverReused implements Invariant {
    private final Set<Uuid> used = new HashSet<>();

    @Override
    public void check(ReplayedEntry replayedEntry) {
        for (MetadataRecord record : replayedEntry.records()) {
            if (record.hasTopicCreated()) {
                Uuid id = UuidValues.toUuid(record.getTopicCreated().getTopicId());
                ReplayedEntry.require(used.add(id), "topic '%s' has an id that was used before: %s",
                        record.getTopicCreated().getName(), id);
            }
        }
    }
}
