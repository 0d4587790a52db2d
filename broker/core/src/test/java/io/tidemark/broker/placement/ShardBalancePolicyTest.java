package io.tidemark.broker.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.placement.ShardBalancePolicy.PlannedMigration;
import io.tidemark.broker.placement.ShardBalancePolicy.ReplicaShare;
import java.util.List;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class ShardBalancePolicyTest {
    private final ShardBalancePolicy policy = new ShardBalancePolicy();

    @Test
    void theReplicaThatEvensTheLoadBestGoesToTheIdlestShard() {
        assertThat(policy.choose(new double[] {1, 0.4, 0.2},
                List.of(replica(0, 0, 0.6), replica(1, 0, 0.3), replica(2, 0, 0.1)), 0))
                .contains(new PlannedMigration(id(1), 2));
    }

    @Test
    void aSingleHotReplicaStaysAndAnotherShardIsRelieved() {
        double[] utilization = {1, 0.8, 0};
        assertThat(policy.choose(utilization, List.of(replica(0, 0, 1)), 0)).isEmpty();
        assertThat(policy.choose(utilization, List.of(replica(0, 0, 1), replica(1, 1, 0.5)), 0))
                .contains(new PlannedMigration(id(1), 2));
    }

    @Test
    void nothingMigratesWhileAllShardsAreBusy() {
        assertThat(policy.choose(new double[] {1, 0.7}, List.of(replica(0, 0, 0.1)), 0)).isEmpty();
    }

    @Test
    void aReplicaIsNotChosenAgainSoon() {
        double[] utilization = {1, 0};
        List<ReplicaShare> replicas = List.of(replica(0, 0, 0.5));
        assertThat(policy.choose(utilization, replicas, 0)).isPresent();
        assertThat(policy.choose(utilization, replicas, ShardBalancePolicy.MIN_STAY_MS - 1)).isEmpty();
        assertThat(policy.choose(utilization, replicas, ShardBalancePolicy.MIN_STAY_MS)).isPresent();
    }

    private static ReplicaShare replica(int partition, int shard, double share) {
        return new ReplicaShare(id(partition), shard, share);
    }

    private static TopicIdPartition id(int partition) {
        return new TopicIdPartition(new Uuid(1, 2), partition, "orders");
    }
}
