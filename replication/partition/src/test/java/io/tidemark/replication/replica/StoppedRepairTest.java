package io.tidemark.replication.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.port.IoAction;
import io.tidemark.replication.log.LogOfflineException;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.record.Damage;
import io.tidemark.replication.repair.RepairPorts;
import io.tidemark.replication.repair.RepairedReplica;
import io.tidemark.replication.repair.ReplicaRepair;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicIdPartition;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A repair is paused and then stopped while it has work on an I/O thread. */
class StoppedRepairTest implements RepairedReplica {
    private final DamagedReplica replica = new DamagedReplica().with(40);
    private final Path segment = replica.segments().getFirst();
    private final RepairPorts ports = new RepairPorts(replica.it.shard, replica.it.scheduler.clock());
    private final Queue<IoAction> io = new ArrayDeque<>();
    private int callbacks;

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void waitsForTheThreadAndReleasesItsSlotOnce(int completedTasks) throws IOException {
        replica.it.disk.flipBit(segment, 8 * 100);
        ReplicaRepair repair = beginRepair();
        runTasks(completedTasks);
        repair.pause(this::onStopped);
        repair.stop(this::onStopped);
        runTasks(Integer.MAX_VALUE);
        assertThat(callbacks).isEqualTo(2);

        for (int i = 0; i < 10; i++)
            beginRepair();
        assertThat(io).as("one task for each slot").hasSize(4);
    }

    private ReplicaRepair beginRepair() {
        ReplicaRepair repair = new ReplicaRepair(ports);
        repair.begin(this);
        replica.it.run(() -> repair.repair(new Damage(segment, 0, 0, "a flipped bit"), _ -> {}));
        return repair;
    }

    private void runTasks(int max) throws IOException {
        for (int i = 0; i < max && !io.isEmpty(); i++)
            io.remove().run();
    }

    private void onStopped() {
        assertThat(io).isEmpty();
        callbacks++;
    }

    @Override
    public TopicIdPartition partition() {
        return replica.it.partition.id();
    }

    @Override
    public PartitionLog log() {
        return replica.it.log;
    }

    @Override
    public void onIo(IoAction work, Consumer<@Nullable IOException> then) {
        io.add(() -> {
            work.run();
            replica.it.run(() -> then.accept(null));
        });
    }

    @Override
    public void checkpoint() {}

    @Override
    public void flushIfDue() {}

    @Override
    public void whenFree(Runnable task) {
        task.run();
    }

    @Override
    public boolean mayRepair() {
        return true;
    }

    @Override
    public void repaired() {}

    @Override
    public void failed(LogOfflineException cause) {
        throw cause;
    }
}
