package io.tidemark.testing.cluster.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DisruptionTallyTest {
    private static final DisruptionTally.Key KEY = new DisruptionTally.Key(new Uuid(1, 2), 0);

    private final DisruptionTally tally = new DisruptionTally(KEY.topic()::equals);

    @BeforeEach
    void startCluster() {
        tally.term(2);
        tally.setFenced(1, false);
        tally.created(KEY, List.of(1, 2, 3), List.of(1, 2, 3), 1);
    }

    @Test
    void aStartIsNoDisruption() {
        assertThat(tally.total(true)).isEqualTo(Disruptions.NONE);
    }

    @Test
    void eachExitCountsAlthoughTheReplicasReturn() {
        for (List<Integer> isr : List.of(List.of(1), List.of(1, 2), List.of(1, 3), List.of(1, 2, 3)))
            tally.changed(KEY, new DisruptionTally.Fields(null, isr, null));

        assertThat(tally.total(true)).isEqualTo(new Disruptions(3, 0, 0, 0, true));
    }

    @Test
    void aReassignmentThatKeepsTheLeaderIsNoDisruption() {
        tally.changed(KEY, new DisruptionTally.Fields(List.of(1, 2, 4), List.of(1, 2, 4), 1));

        assertThat(tally.total(true)).isEqualTo(Disruptions.NONE);
    }

    @Test
    void aReassignmentThatRemovesTheLeaderIsNoDisruption() {
        tally.changed(KEY, new DisruptionTally.Fields(List.of(3, 2), List.of(3, 2), 3));

        assertThat(tally.total(true)).isEqualTo(Disruptions.NONE);
    }

    @Test
    void aReassignmentExplainsOneElectionOfItsPreferredLeader() {
        tally.changed(KEY, new DisruptionTally.Fields(List.of(2, 1, 3), List.of(2, 1, 3), null));
        tally.changed(KEY, new DisruptionTally.Fields(null, null, 2));
        assertThat(tally.total(true)).isEqualTo(Disruptions.NONE);

        tally.changed(KEY, new DisruptionTally.Fields(null, null, 3));
        tally.changed(KEY, new DisruptionTally.Fields(null, null, 2));
        assertThat(tally.total(true).elections()).isEqualTo(2);
    }

    @Test
    void aLeaderThatFailsAfterAReassignmentIsAnElection() {
        tally.changed(KEY, new DisruptionTally.Fields(List.of(2, 1, 3), List.of(2, 1, 3), null));
        tally.changed(KEY, new DisruptionTally.Fields(null, List.of(2, 3), 2));

        assertThat(tally.total(true)).isEqualTo(new Disruptions(1, 0, 1, 0, true));
    }

    @Test
    void aLeaderThatReturnsAfterNoneIsOneElection() {
        tally.changed(KEY, new DisruptionTally.Fields(null, null, -1));
        tally.changed(KEY, new DisruptionTally.Fields(null, null, 1));

        assertThat(tally.total(true)).isEqualTo(new Disruptions(0, 0, 1, 0, true));
    }

    @Test
    void onlyEventsAfterAnEarlierCountAreNew() {
        tally.setFenced(1, true);
        Disruptions earlier = tally.total(true);
        for (boolean isFenced : List.of(true, false, true))
            tally.setFenced(1, isFenced);
        tally.term(5);
        tally.term(5);

        assertThat(tally.total(true).since(earlier)).isEqualTo(new Disruptions(0, 1, 0, 1, true));
    }

    @Test
    void aTopicThatIsNotSelectedDoesNotCount() {
        DisruptionTally.Key other = new DisruptionTally.Key(new Uuid(3, 4), 0);
        tally.created(other, List.of(1, 2), List.of(1, 2), 1);
        tally.changed(other, new DisruptionTally.Fields(null, List.of(2), 2));

        assertThat(tally.total(true)).isEqualTo(Disruptions.NONE);
    }
}
