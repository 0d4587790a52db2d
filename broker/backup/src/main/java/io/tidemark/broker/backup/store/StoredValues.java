package io.tidemark.broker.backup.store;

import java.util.List;
import org.apache.kafka.common.Uuid;

/** Checks the values that readers use without further checks. A checksum shows only that a block is as it was written. */
final class StoredValues {
    private StoredValues() {}

    static boolean areValid(Object message) {
        return switch (message) {
            case RestorePoint point -> BlockReader.listsOf(point).stream().allMatch(StoredValues::isAddress);
            case SavedTopic topic -> isId(topic.getId()) && topic.getPartitionCount() > 0;
            case SavedLog log ->
                isId(log.getTopicId()) && log.getPartition() >= 0 && log.getStartOffset() >= 0
                        && log.getStartOffset() <= log.getEndOffset()
                        && log.getExtentsList().stream().allMatch(StoredValues::areValid);
            case LogExtent extent -> isAddress(extent.getBlock()) && extent.getBaseOffset() >= 0;
            case SavedOffsets offsets -> isId(offsets.getTopicId());
            case SealedSecret secret -> !secret.getSalt().isEmpty();
            default -> true;
        };
    }

    static boolean areDistinct(List<SavedTopic> topics) {
        return topics.stream().map(SavedTopic::getId).distinct().count() == topics.size()
                && topics.stream().map(SavedTopic::getName).distinct().count() == topics.size();
    }

    private static boolean isAddress(BlockAddress block) {
        return block.getPosition() >= 0 && block.getLength() >= 0
                && block.getLength() <= Integer.MAX_VALUE - BlockKind.HEADER_BYTES;
    }

    /** Ids are also compared as texts, so only one form of each is valid. */
    private static boolean isId(String text) {
        try {
            return Uuid.fromString(text).toString().equals(text);
        } catch (IllegalArgumentException _) {
            return false;
        }
    }
}
