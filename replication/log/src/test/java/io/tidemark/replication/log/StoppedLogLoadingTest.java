package io.tidemark.replication.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.port.Disk;
import io.tidemark.common.system.OsDisk;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.system.SystemRandomness;
import io.tidemark.common.task.StopRequest;
import io.tidemark.replication.directory.LogDirectoryRefusedException;
import io.tidemark.replication.directory.LogStore;
import io.tidemark.replication.log.segment.LogEnvironment;
import io.tidemark.replication.log.segment.SegmentFiles;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.sim.FailingFaultHandler;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that is stopped while it opens its logs, or before it has registered. */
class StoppedLogLoadingTest {
    private static final int PARTITIONS = 6;
    private static final int BATCHES = 4;
    private static final Uuid TOPIC_ID = new Uuid(1, 2);

    @TempDir
    Path root;

    private final Disk disk = OsDisk.INSTANCE;
    private final FailingFaultHandler faults = new FailingFaultHandler();
    private final LogEnvironment owner = new LogEnvironment(disk, SystemClock.INSTANCE,
            SystemRandomness.INSTANCE, faults, 100);

    @Test
    void aStoppedOpeningLosesNothing() throws Exception {
        write().close(); // As after a crash, all logs must be recovered.
        for (int stopAt = 1; stopAt <= PARTITIONS; stopAt++) {
            StopRequest stop = new StopRequest();
            int last = stopAt;
            assertThatThrownBy(() -> open(stop, last)).isInstanceOf(CancellationException.class);
        }
        try (LogStore store = open(new StopRequest(), 0)) {
            for (int i = 0; i < PARTITIONS; i++) {
                PartitionLog log = Objects.requireNonNull(store.log(new TopicPartition("t", i)));
                assertThat(log.logEndOffset()).isEqualTo(BATCHES);
                assertThat(log.highWatermark()).isEqualTo(BATCHES - 1);
            }
            assertThat(store.lostLogs()).isEmpty();
        }
    }

    @Test
    void theRecoveryOfALogEndsBetweenTwoBatches() throws Exception {
        write().close();
        StopRequest stop = new StopRequest();
        stop.trigger();
        SegmentFiles files = new SegmentFiles(root.resolve("t-0"), owner, (_, _) -> {});
        assertThatThrownBy(
                () -> new LogRecovery(files, LogConfig.DEFAULT, LogRecovery.CheckpointedOffsets.NOTHING, stop)
                        .open())
                .isInstanceOf(CancellationException.class);
    }

    @Test
    void aShutdownBeforeTheRegistrationKeepsThePreviousEpoch() throws Exception {
        write().closeCleanly(42);
        for (int stopAt = 0; stopAt <= 2; stopAt++) {
            LogStore store = open(new StopRequest(), stopAt);
            assertThat(store.partitions()).hasSize(PARTITIONS);
            assertThat(store.directories().getFirst().wasCleanlyStopped()).isTrue();
            assertThat(store.directories().getFirst().previousBrokerEpoch()).isEqualTo(42);
            store.closeCleanlyWithoutEpoch();
        }
        try (LogStore store = open(new StopRequest(), 0)) {
            assertThat(store.directories().getFirst().wasCleanlyStopped()).isTrue();
        }
    }

    private LogStore write() throws Exception {
        LogStore store = open(new StopRequest(), 0);
        for (int i = 0; i < PARTITIONS; i++) {
            PartitionLog log = store.create(new TopicPartition("t", i), TOPIC_ID);
            for (int batch = 0; batch < BATCHES; batch++)
                log.append(Batches.of(1, "a record".getBytes(StandardCharsets.UTF_8)), 0,
                        AppendOrigin.CLIENT);
            log.write();
            log.advanceHighWatermark(BATCHES - 1);
        }
        store.checkpoint();
        return store;
    }

    /** @param stopAt the number of the log at whose opening the node is stopped; 0 for none */
    private LogStore open(StopRequest stop, int stopAt) throws LogDirectoryRefusedException {
        AtomicInteger opened = new AtomicInteger();
        LogStore.Setup setup = new LogStore.Setup(disk, SystemClock.INSTANCE, SystemRandomness.INSTANCE,
                faults, _ -> owner, _ -> {
                    if (opened.incrementAndGet() == stopAt)
                        stop.trigger();
                    return LogConfig.DEFAULT;
                }, 1, stop);
        return LogStore.open(setup, List.of(root), 1, "a-cluster");
    }
}
