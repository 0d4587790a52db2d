package io.tidemark.replication.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.directory.LogDirectoryRefusedException;
import io.tidemark.replication.record.AppendOutcome.Appended;
import io.tidemark.replication.record.LogRead;
import io.tidemark.replication.record.LogRegion;
import io.tidemark.sim.SeededRandomness;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * A follower copies a leader's compacted log and crashes, controlled by a seed. Like a broker, it recovers before it
 * knows the topic's settings. It must keep all that it has written, or flushed if the power fails.
 */
final class CompactedFollowerWorld {
    private static final int STEPS = 120;

    private final SeededRandomness random;
    private final CompactedLog leader = new CompactedLog();
    private final CompactedLog follower = new CompactedLog();
    private final int keys;

    CompactedFollowerWorld(long seed) throws LogDirectoryRefusedException {
        random = new SeededRandomness(seed).fork("compacted follower");
        keys = 1 + random.nextInt(4);
    }

    void run() throws IOException, LogDirectoryRefusedException {
        for (int i = 0; i < STEPS; i++) {
            switch (random.nextInt(12)) {
                case 0, 1, 2 -> leader.put("key " + random.nextInt(keys) + "=" + i);
                case 3, 4 -> leader.roll().compact();
                case 5, 6, 7 -> fetch();
                case 8 -> follower.log.flush();
                case 9 -> follower.store.checkpoint();
                default -> crash(random.oneIn(3));
            }
        }
    }

    private void fetch() throws IOException {
        int maxBytes = random.oneIn(2) ? 1 : random.nextInt(4_000);
        if (!(leader.log.read(follower.log.logEndOffset(), leader.log.logEndOffset(), maxBytes,
                true) instanceof LogRead.Records(LogRegion region)))
            return;
        ByteBuffer batches = ByteBuffer.allocateDirect(region.bytes());
        region.read(batches);
        region.release();
        assertThat(follower.log.appendAsFollower(batches.flip())).isInstanceOf(Appended.class);
        follower.log.write();
        follower.log.advanceHighWatermark(leader.log.highWatermark());
    }

    private void crash(boolean isPowerFailure) throws LogDirectoryRefusedException {
        long written = follower.log.logEndOffset();
        long least = isPowerFailure ? follower.log.recoveryPoint() : written;
        if (isPowerFailure) {
            follower.disk.powerFailure(random);
            follower.disk.restart();
        }
        follower.restart(LogConfig.DEFAULT);
        follower.store.recordBrokerEpoch(1);
        assertThat(follower.log.logEndOffset()).as("the follower's log end offset").isBetween(least, written);
        assertThat(follower.store.lostLogs()).isEmpty();
    }
}
