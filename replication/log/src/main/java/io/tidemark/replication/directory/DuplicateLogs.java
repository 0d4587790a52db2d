package io.tidemark.replication.directory;

import io.tidemark.common.port.Disk;
import io.tidemark.common.port.Randomness;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import io.tidemark.replication.log.PartitionLog;
import java.io.IOException;
import java.util.Comparator;
import java.util.Objects;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Determines which of two logs of one partition, found in two log directories, is the replica: the one with the marker
 * of a move ({@link LogMoveMarker}), otherwise the one whose last record has the later leader epoch, otherwise the
 * longer one. The other log is left over from a move that a crash has interrupted, and is deleted, unless it has
 * records that the replica lacks, or another topic id: then it is kept. Blocks.
 */
final class DuplicateLogs {
    private static final Logger LOG = LoggerFactory.getLogger(DuplicateLogs.class);

    /** By leader epoch of the last record and log end offset. */
    private static final Comparator<DuplicateLog> BY_END = Comparator
            .<DuplicateLog>comparingInt(each -> each.log().epochOfLastRecord())
            .thenComparingLong(each -> each.log().logEndOffset());

    /** One of the two logs. */
    record DuplicateLog(TopicPartition partition, PartitionLog log, LogDirectory directory) {}

    private record Marked(DuplicateLog duplicateLog, long number) {}

    private static final Comparator<Marked> BY_MARK = Comparator.comparingLong(Marked::number)
            .thenComparing(Marked::duplicateLog, BY_END);

    private final Disk disk;
    private final Randomness randomness;

    DuplicateLogs(Disk disk, Randomness randomness) {
        this.disk = disk;
        this.randomness = randomness;
    }

    /**
     * Chooses the replica, and deletes the other log if that loses nothing.
     *
     * @param allWork whether all log directories are online, so that there cannot be a third log
     * @return the replica
     */
    DuplicateLog resolve(DuplicateLog a, DuplicateLog b, boolean allWork) {
        Marked first = marked(a);
        Marked second = marked(b);
        Marked winner = BY_MARK.compare(first, second) >= 0 ? first : second;
        DuplicateLog used = winner.duplicateLog();
        DuplicateLog other = used.equals(a) ? b : a;
        if (winner.number() == LogMoveMarker.NONE || BY_END.compare(other, used) > 0 || !isSameTopic(a, b)) {
            LOG.error("{} exists in two log directories; using the one in {}, and ignoring the one in {}",
                    used.partition(), used.log().directory(), other.log().directory());
            return used;
        }
        LOG.info("The move of {} to {} is complete; deleting its remainder in {}", used.partition(),
                used.log().directory(), other.log().directory());
        finish(used, other, allWork);
        return used;
    }

    private Marked marked(DuplicateLog duplicateLog) {
        try {
            return new Marked(duplicateLog, LogMoveMarker.read(disk, duplicateLog.log().directory()));
        } catch (IOException e) {
            duplicateLog.directory().fail(e);
            return new Marked(duplicateLog, LogMoveMarker.NONE);
        }
    }

    /** A marker may be left from a topic that was deleted while its directory was offline. */
    private boolean isSameTopic(DuplicateLog a, DuplicateLog b) {
        try {
            return Objects.equals(PartitionMetadata.read(disk, a.log().directory()),
                    PartitionMetadata.read(disk, b.log().directory()));
        } catch (IOException | CorruptStateFileException e) {
            LOG.warn("Failed to read a topic id of {}: {}", a.partition(), e.getMessage());
            return false;
        }
    }

    private void finish(DuplicateLog used, DuplicateLog other, boolean allWork) {
        other.log().retire();
        try {
            other.directory().removeLog(other.partition());
            LogRemoval.mark(disk, other.log().directory(), other.partition(), randomness).remove();
        } catch (IOException e) {
            other.directory().fail(e);
            return;
        }
        try {
            if (allWork)
                LogMoveMarker.delete(disk, used.log().directory());
        } catch (IOException e) {
            used.directory().fail(e);
        }
    }
}
