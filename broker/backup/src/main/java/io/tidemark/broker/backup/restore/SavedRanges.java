package io.tidemark.broker.backup.restore;

import io.tidemark.broker.backup.store.BlockAddress;
import io.tidemark.broker.backup.store.BlockReader;
import io.tidemark.broker.backup.store.PartitionId;
import io.tidemark.broker.backup.store.RestorePoint;
import io.tidemark.broker.backup.store.SavedRange;
import io.tidemark.broker.backup.store.SavedTopic;
import io.tidemark.replication.objectstore.DamagedObjectException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.Uuid;

/** The offsets and sizes of a point's logs, as far as the lists of their extents can be read. */
final class SavedRanges {
    /** Stands for a log whose list is lost. */
    static final SavedRange LOST = new SavedRange(0, 0, 0, -1, 0);
    /** Each log in a list has at least the id of its topic. */
    private static final int MIN_LOG_BYTES = 22;

    private final Map<PartitionId, SavedRange> byPartition = new HashMap<>();
    private final Set<String> damage;
    /** The most logs that the lists have room for, the lost ones included. */
    private final long maxLogs;

    SavedRanges(BlockReader blocks, RestorePoint point) throws IOException {
        maxLogs = point.getLogsList().stream().mapToLong(BlockAddress::getLength).sum() / MIN_LOG_BYTES;
        damage = new IntactBlocks(blocks).forEachLog(point, log -> {
            if (SavedRange.isWhole(log))
                byPartition.put(PartitionId.of(log), SavedRange.of(log));
        });
    }

    Optional<SavedRange> find(PartitionId id) {
        return Optional.ofNullable(byPartition.get(id));
    }

    /**
     * Whether a partition that the point lacks was certainly added later. A whole topic may have been excluded from the
     * point, or deleted and then undeleted.
     */
    boolean precedes(PartitionId absent) {
        return damage.isEmpty() && byPartition.containsKey(new PartitionId(absent.topicId(), 0));
    }

    /** Returns the ranges of a topic by partition number. */
    List<SavedRange> of(SavedTopic topic, boolean skipsDamage) throws DamagedObjectException {
        if (!damage.isEmpty() && topic.getPartitionCount() > maxLogs)
            throw new DamagedObjectException(
                    "The restore point lists fewer logs than the " + topic.getPartitionCount()
                            + " partitions of " + topic.getName() + ": choose another point.");
        List<SavedRange> ranges = new ArrayList<>();
        for (int number = 0; number < topic.getPartitionCount(); number++) {
            Optional<SavedRange> range = find(new PartitionId(Uuid.fromString(topic.getId()), number));
            if (range.isEmpty() && (damage.isEmpty() || !skipsDamage))
                throw new DamagedObjectException("The restore point lacks records of " + topic.getName() + "-"
                        + number + "." + (damage.isEmpty() ? ""
                                : " " + cause() + " To restore the other partitions, use --skip-damaged."));
            ranges.add(range.orElse(LOST));
        }
        return ranges;
    }

    /** Returns why logs are lost, if any are. */
    String cause() {
        return damage.stream().findFirst()
                .map(each -> each
                        + " It lists the objects of partitions; another point has a list of its own.")
                .orElse("");
    }
}
