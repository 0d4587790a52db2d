package io.tidemark.broker.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.metadata.PartitionRegistration;
import io.tidemark.replication.throttle.Throttled;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class QueuedAssignmentsTest {
    private static final TopicIdPartition FIRST = new TopicIdPartition(new Uuid(1, 2), 0, "orders");
    private static final TopicIdPartition SECOND = new TopicIdPartition(new Uuid(1, 2), 1, "orders");

    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final List<String> applied = new ArrayList<>();
    private final QueuedAssignments assignments = new QueuedAssignments(tasks::add, each -> applied
            .add(each.partition().topicPartition() + " in epoch " + each.registration().leaderEpoch()));

    @Test
    void aShardThatIsBehindGetsOneTaskForEachReplicaWithItsNewestState() {
        for (int epoch = 0; epoch <= 1_000; epoch++) {
            assign(FIRST, epoch);
            assign(SECOND, epoch);
        }
        assertThat(tasks).hasSize(2);
        runTasks();
        assertThat(applied).containsExactly("orders-0 in epoch 1000", "orders-1 in epoch 1000");
    }

    @Test
    void aShardThatKeepsUpGetsEveryState() {
        assign(FIRST, 0);
        runTasks();
        assign(FIRST, 1);
        runTasks();
        assertThat(applied).containsExactly("orders-0 in epoch 0", "orders-0 in epoch 1");
    }

    @Test
    void aReplicaThatReturnsIsAssignedAfterItsRemoval() {
        assign(FIRST, 0);
        assignments.addRemoval(FIRST, () -> applied.add("removed"));
        assign(FIRST, 1);
        tasks.remove().run();
        assign(FIRST, 2);
        runTasks();
        assertThat(applied).containsExactly("orders-0 in epoch 0", "removed", "orders-0 in epoch 2");
    }

    private void assign(TopicIdPartition partition, int epoch) {
        BrokerIds one = BrokerIds.of(1);
        assignments.add(new AssignedPartition(partition, partition.topic(),
                new PartitionRegistration(1, epoch, epoch, one, one, null),
                LogConfig.DEFAULT, 1, Throttled.NONE));
    }

    private void runTasks() {
        while (!tasks.isEmpty())
            tasks.remove().run();
    }
}
