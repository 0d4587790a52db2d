package io.tidemark.broker.catalog;

import java.util.List;

/** The committed offsets of the groups of one coordinator, in the topics that use the store. */
public record CatalogOffsets(int format, List<Commit> offsets) {
    /**
     * The position of a group in a partition.
     *
     * @param metadata the text that the client has committed with it
     */
    public record Commit(String group, String topicId, int partition, long offset, String metadata,
            long commitTimestampMs) {}

    public CatalogOffsets {
        offsets = List.copyOf(offsets);
    }
}
