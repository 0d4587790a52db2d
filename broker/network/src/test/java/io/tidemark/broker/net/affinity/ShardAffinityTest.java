package io.tidemark.broker.net.affinity;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.system.EventLoopShard;
import io.tidemark.common.system.ShardGroup;
import io.tidemark.sim.FailingFaultHandler;
import io.tidemark.sim.SimulatedScheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ShardAffinityTest {

    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private final ShardGroup shards = ShardGroup.start(3, new FailingFaultHandler());
    private final double[] utilization = new double[3];
    private final MovePolicy policy = new MovePolicy(shard -> utilization[shards.all().indexOf(shard)]);

    /** A connection that was accepted by shard 0. */
    private final class VotingConnection {

        private final ShardAffinity affinity = new ShardAffinity(shards.shard(0), policy, scheduler.clock());
        private final List<Integer> moves = new ArrayList<>();
        private boolean isBroker;

        VotingConnection use(int... indexes) {
            for (int vote = 0; vote < 10 * ShardAffinity.DECIDING_VOTES; vote++) {
                EventLoopShard target = affinity.vote(shards.shard(indexes[vote % indexes.length]), isBroker);
                if (target != null) {
                    moves.add(shards.all().indexOf(target));
                    affinity.onMoved(target);
                }
            }
            return this;
        }
    }

    @AfterEach
    void stop() throws InterruptedException {
        shards.close(10_000);
    }

    @Test
    void aConnectionMovesOnlyToAShardWithMostOfItsRequests() {
        assertThat(new VotingConnection().use(1, 1, 1, 1, 2).moves).containsExactly(1);
        assertThat(new VotingConnection().use(1, 2).moves).isEmpty();
        assertThat(new VotingConnection().use(0).moves).isEmpty();
    }

    @Test
    void itFollowsItsTrafficAfterAStay() {
        VotingConnection client = new VotingConnection().use(1).use(2);
        assertThat(client.moves).containsExactly(1);

        scheduler.runForMs(ShardAffinity.MIN_STAY_MS, 1);
        assertThat(client.use(2).moves).containsExactly(1, 2);
    }

    @Test
    void aMuchBusierShardTakesOnlyFollowers() {
        utilization[1] = 0.7;
        VotingConnection follower = new VotingConnection();
        follower.isBroker = true;

        assertThat(follower.use(1).moves).containsExactly(1);
        assertThat(new VotingConnection().use(1).moves).isEmpty();
        utilization[0] = 0.7;
        assertThat(new VotingConnection().use(1).moves).containsExactly(1);
    }

    @Test
    void theReadersOfAPopularPartitionDoNotAllMoveAtOnce() {
        utilization[0] = 0.2;
        utilization[1] = 0.1;

        assertThat(
                Stream.generate(VotingConnection::new).limit(50).filter(each -> !each.use(1).moves.isEmpty()))
                .hasSize(2);
    }

    @Test
    void aConnectionLeavesAnOverloadedShardAndStaysAwayEverLonger() {
        VotingConnection client = new VotingConnection().use(1);
        for (long awayMs : List.of(ShardAffinity.FIRST_RETREAT_MS, 15_000, 30_000, 60_000,
                ShardAffinity.MAX_RETREAT_MS)) {
            client.moves.clear();
            utilization[1] = 0.95;
            scheduler.runForMs(ShardAffinity.MIN_STAY_MS, 1);
            assertThat(client.use(1).moves).containsExactly(0);

            utilization[1] = 0.3;
            scheduler.runForMs(awayMs - 1, 1);
            assertThat(client.use(1).moves).containsExactly(0);
            scheduler.runForMs(1, 1);
            assertThat(client.use(1).moves).containsExactly(0, 1);
        }
    }
}
