package io.tidemark.replication.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.common.port.ForwardingDisk;
import io.tidemark.common.port.ForwardingDiskFile;
import io.tidemark.sim.QuietLogging;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedDisk;
import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The journal of a disk that could sync ten times in a millisecond. */
@ExtendWith(QuietLogging.class)
class JournalPaceTest {
    private static final long SYNC_NANOS = 100_000;
    private static final int RUN_MS = 50;

    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private final SimulatedShard device = scheduler.shard("device");
    private boolean isTimed;
    private final JournaledNode node = new JournaledNode(scheduler, new TimedSyncs(new SimulatedDisk(1)),
            new SeededRandomness(1), LogConfig.DEFAULT.with(LogConfig.Flushing.ALWAYS), SimulatedTails.USUAL,
            0,
            scheduler.process("node").withBlockingTasks());
    private Runnable onStored = () -> {};
    private final JournaledNode.OpenLog log = node.open(0, () -> onStored.run());

    private final class TimedSyncs extends ForwardingDisk {
        TimedSyncs(Disk disk) {
            super(disk);
        }

        @Override
        public @Nullable DiskFile openDirect(Path path) throws IOException {
            return new ForwardingDiskFile(disk.open(path, Mode.APPEND)) {
                @Override
                public void force() throws IOException {
                    CompletableFuture<Void> end = new CompletableFuture<>();
                    device.scheduleNanos(SYNC_NANOS, () -> end.complete(null));
                    if (isTimed)
                        scheduler.await(end);
                    file.force();
                }
            };
        }
    }

    /** Returns the syncs of the journal while a writer runs. */
    private long syncsOf(Runnable writer) {
        node.store.recordBrokerEpoch(1);
        for (int i = 0; i < 3; i++) {
            node.shard.run(() -> log.append(10));
            scheduler.runForMs(1, 10_000);
        }
        isTimed = true;
        long before = node.writer().counts().journalSyncs().count();
        node.shard.run(writer);
        scheduler.runForMs(RUN_MS, 1_000_000);
        return node.writer().counts().journalSyncs().count() - before;
    }

    private void appendWithoutWaiting() {
        log.append(10);
        node.shard.scheduleNanos(SYNC_NANOS / 4, this::appendWithoutWaiting);
    }

    @Test
    void commitsThatQueueUpShareTwoSyncsInAMillisecond() {
        assertThat(syncsOf(this::appendWithoutWaiting)).isBetween(2L * RUN_MS - 10, 2L * RUN_MS + 1);
    }

    @Test
    void writerThatWaitsForEachCommitIsNotDelayed() {
        assertThat(syncsOf(() -> {
            onStored = () -> log.append(10);
            log.append(10);
        })).isGreaterThan(5L * RUN_MS);
    }
}
