package io.tidemark.broker.share.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.share.partition.Succession.Predecessors;
import io.tidemark.replication.partition.OneReplica;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a new leader can tell of the ones before it. */
class LeaderLogTest {
    private final OneReplica it = new OneReplica();

    private LeaderLog lead(int leaderEpoch) {
        it.lead(leaderEpoch, 1, 2, 3);
        return new LeaderLog(it.partition, leaderEpoch, it);
    }

    private Predecessors predecessors(LeaderLog log) {
        List<Predecessors> found = new ArrayList<>();
        it.run(() -> found.add(log.predecessors()));
        return found.getFirst();
    }

    @Test
    void earlierLeadersHaveStoppedOnceAllReplicasFollow() {
        LeaderLog log = lead(5);
        it.followerFetches(2, 0, 5);
        assertThat(predecessors(log)).isEqualTo(Predecessors.MAY_DELIVER);
        it.followerFetches(3, 0, 5);
        assertThat(predecessors(log)).isEqualTo(Predecessors.STOPPED);
        LeaderLog later = lead(6);
        assertThat(predecessors(later)).isEqualTo(Predecessors.MAY_DELIVER);
    }

    @Test
    void anEarlierEpochEndsWhereThisLeaderHasBegun() {
        lead(5);
        it.produce(1);
        long electedAt = it.log.logEndOffset();
        LeaderLog log = lead(7);
        it.produce(1);
        assertThat(it.log.logEndOffset()).isGreaterThan(electedAt);
        assertThat(it.call(() -> log.endOfEpoch(5))).hasValue(electedAt);
    }

    @Test
    void aFencedReplicaHasToProveThatItLeads() {
        LeaderLog log = lead(5);
        it.followerFetches(2, 0, 5);
        it.alive.remove(3);
        assertThat(predecessors(log)).isEqualTo(Predecessors.MUST_PROVE);
    }

    @Test
    void aLiveReplicaThatDoesNotFollowDelaysConfirmationsForALimitedTime() {
        LeaderLog log = lead(5);
        it.passMs(1_400);
        assertThat(predecessors(log)).isEqualTo(Predecessors.MAY_DELIVER);
        it.passMs(200);
        assertThat(predecessors(log)).isEqualTo(Predecessors.MUST_PROVE);
    }
}
