package io.tidemark.broker.backup.store;

import io.tidemark.replication.objectstore.DamagedObjectException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;

/**
 * A saved log without its extents.
 *
 * @param baseOffset where its batches begin; the first ones may have records below the start offset
 */
public record SavedRange(long baseOffset, long startOffset, long endOffset, int leaderEpoch, long bytes) {
    public static SavedRange of(SavedLog log) {
        return new SavedRange(
                log.getExtentsCount() == 0 ? log.getEndOffset() : log.getExtents(0).getBaseOffset(),
                log.getStartOffset(), log.getEndOffset(), log.getLeaderEpoch(),
                log.getExtentsList().stream().mapToLong(LogExtent::getBytes).sum());
    }

    /** Returns the ranges of some topics by partition number, and throws unless the point has all their offsets. */
    public static Map<Uuid, List<SavedRange>> ofTopics(BlockReader blocks, RestorePointOrBuilder point,
            List<SavedTopic> topics) throws IOException {
        Map<PartitionId, SavedRange> found = new HashMap<>();
        blocks.forEachLog(point, log -> {
            if (isWhole(log))
                found.put(PartitionId.of(log), of(log));
        });
        Map<Uuid, List<SavedRange>> byTopic = new HashMap<>();
        for (SavedTopic topic : topics) {
            Uuid id = Uuid.fromString(topic.getId());
            List<SavedRange> ranges = new ArrayList<>();
            for (int number = 0; number < topic.getPartitionCount(); number++) {
                SavedRange range = found.get(new PartitionId(id, number));
                if (range == null)
                    throw new DamagedObjectException(
                            "The restore point lacks records of " + topic.getName() + "-" + number + ".");
                ranges.add(range);
            }
            byTopic.put(id, ranges);
        }
        return byTopic;
    }

    public static boolean isWhole(SavedLog log) {
        return covers(log.getExtentsList(), Math.min(of(log).baseOffset(), log.getStartOffset()),
                log.getEndOffset());
    }

    /** Whether extents have each offset of a range once, in order. */
    static boolean covers(List<LogExtent> extents, long baseOffset, long endOffset) {
        long next = baseOffset;
        for (LogExtent each : extents) {
            if (each.getBaseOffset() != next)
                return false;
            next = each.getEndOffset();
        }
        return next == endOffset;
    }
}
