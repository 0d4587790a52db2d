package io.tidemark.replication.partition;

import io.tidemark.common.id.Era;
import io.tidemark.common.metadata.record.MirrorBounds;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.producer.TransactionMarker;
import io.tidemark.replication.replica.LocalReplica;
import io.tidemark.replication.replica.LogJobs;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings the log of a mirrored partition into the state that its registration demands. Every leader does so when it
 * begins, since its predecessor may have failed halfway. Called on the shard.
 */
final class MirrorTransitions {
    private static final Logger LOG = LoggerFactory.getLogger(MirrorTransitions.class);

    private MirrorTransitions() {}

    /** Returns whether the log is within its bounds. Otherwise it starts to cut the log, and then runs the task. */
    static boolean ensureBounds(LocalReplica local, LogJobs jobs, MirrorBounds bounds, Runnable whenCut) {
        long end = local.log().logEndOffset();
        if (bounds.hasTruncationOffset() && end > bounds.getTruncationOffset()) {
            LOG.warn("Truncating {} from offset {} to {}, where it diverges from its source", local.id(), end,
                    bounds.getTruncationOffset());
            jobs.truncateTo(bounds.getTruncationOffset(), whenCut);
            return false;
        }
        if (end < bounds.getBaseOffset()) {
            LOG.info("Restarting {} at offset {}, where its source begins; it ended at {}", local.id(),
                    bounds.getBaseOffset(), end);
            jobs.restartAt(bounds.getBaseOffset(), null, whenCut);
            return false;
        }
        return true;
    }

    /** Aborts the transactions that the source has left open, and forgets its producers. */
    static void takeOver(LocalReplica local, int leaderEpoch, long nowMs) {
        PartitionLog log = local.log();
        if (log.producerEra() == Era.of(leaderEpoch))
            return;
        EndTransactionMarker abort = new EndTransactionMarker(ControlRecordType.ABORT,
                TransactionMarker.NO_COORDINATOR);
        List<ByteBuffer> markers = new ArrayList<>();
        log.forEachProducer(producer -> {
            if (producer.hasOpenTransaction())
                markers.add(MemoryRecords.withEndTransactionMarker(log.nextOffset() + markers.size(), nowMs,
                        leaderEpoch, producer.producerId(), producer.producerEpoch(), abort).buffer());
        });
        if (!markers.isEmpty())
            LOG.warn("Aborting {} open transactions of the source in {}", markers.size(), local.id());
        markers.forEach(log::appendAsFollower);
        log.write();
        log.enterEraOf(leaderEpoch);
    }
}
