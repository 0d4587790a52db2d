package io.tidemark.replication.directory;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.port.Shard;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.partition.OneReplica;
import io.tidemark.replication.partition.ReplicaContext;
import io.tidemark.replication.throttle.ReplicationThrottles;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

/** Work on an I/O thread outlasts the shard of a node that stops. */
class ClosedShardTest {
    private boolean isClosed;

    private final class ClosingShard implements Shard {
        private final Shard open;

        ClosingShard(Shard open) {
            this.open = open;
        }

        @Override
        public void execute(Runnable task) {
            if (isClosed && !inShard())
                throw new RejectedExecutionException("closed");
            open.execute(task);
        }

        @Override
        public Timer schedule(long delayMs, Runnable task) {
            return open.schedule(delayMs, task);
        }

        @Override
        public boolean inShard() {
            return open.inShard();
        }
    }

    @Test
    void aCheckpointOfTheLogStartOffsetEndsWithoutAFault() {
        OneReplica it = new OneReplica(LogConfig.DEFAULT, 1, List.of(Path.of("/data")),
                (_, of) -> new ReplicaContext(of.brokerId(), new ClosingShard(of.shard()), of.clock(),
                        of.io(), of.faults(), of.proposer(), of.cluster(), of.fetches(), of.limits(),
                        new ReplicationThrottles(of.clock(), 1, 1)));
        it.lead(1, 1);
        it.produce(1);
        it.produce(1);
        it.passMs(1_000);
        isClosed = true;
        it.run(() -> it.partition.deleteRecords(1, 10_000, (_, _) -> {}));
        it.passMs(100);
        assertThat(it.log.durableLogStartOffset()).isEqualTo(1);
    }
}
