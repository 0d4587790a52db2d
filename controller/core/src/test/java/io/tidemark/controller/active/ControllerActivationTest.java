package io.tidemark.controller.active;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.image.QuorumImage;
import io.tidemark.common.metadata.record.MetadataBatch;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.ScramCredentialChanged;
import io.tidemark.common.task.Outcome;
import io.tidemark.controller.active.QuorumController.Leader;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The activation of a controller. */
class ControllerActivationTest {
    private final ControllerFixture fixture = new ControllerFixture();

    private static MetadataBatch barrierOf(int epoch) {
        return MetadataBatch.newBuilder().setEpoch(epoch).addRecords(Events.barrier(epoch)).build();
    }

    @Test
    void theFirstBatchOfATermIsItsBarrier() {
        fixture.quorum.commitForeign(barrierOf(3));
        fixture.quorum.leaderStarts(7);
        fixture.settle();

        MetadataBatch barrier = fixture.inFlight().getFirst();
        assertThat(fixture.inFlight()).hasSize(1);
        assertThat(barrier.getEpoch()).isEqualTo(7);
        assertThat(barrier.getSequence()).isZero();
        assertThat(barrier.getRecords(0).getEpochBarrier().getEpoch()).isEqualTo(7);
        assertThat(barrier.getRecords(0).getEpochBarrier().getControllerId())
                .isEqualTo(ControllerFixture.NODE_ID);
    }

    @Test
    void theFirstControllerOfAClusterFormsItTogetherWithItsBarrier() {
        fixture.activate(1);

        assertThat(fixture.committed().clusterId()).isEqualTo(ControllerFixture.CLUSTER_ID);
        assertThat(fixture.committed().features().level("metadata.version")).isEqualTo(1);
        assertThat(fixture.quorum.log()).hasSize(1);
    }

    @Test
    void theFirstUsersExistAsSoonAsTheClusterDoes() {
        ScramCredentialChanged user = ScramCredentialChanged.newBuilder().setUser("admin").build();
        ClusterFormation formation = new ClusterFormation(ControllerFixture.CLUSTER_ID, new TreeMap<>(),
                List.of(user));

        assertThat(formation.records()).extracting(MetadataRecord::getScramCredentialChanged).contains(user);
    }

    @Test
    void aClusterIsFormedOnce() {
        fixture.activate(1);
        fixture.quorum.leaderStops();
        fixture.activate(4);

        assertThat(fixture.quorum.log().getLast().batch().getRecordsList())
                .extracting(MetadataRecord::getEventCase)
                .containsExactly(MetadataRecord.EventCase.EPOCH_BARRIER);
    }

    @Test
    void nothingIsDecidedBeforeTheBarrierIsCommitted() {
        fixture.quorum.leaderStarts(2);
        fixture.settle();
        List<Outcome<String>> outcomes = fixture.submit("done", _ -> Events.registered(1, 5));

        assertThat(fixture.isActive()).isFalse();
        assertThat(fixture.inFlight()).hasSize(1);
        assertThat(outcomes).isEmpty();

        fixture.quorum.commitAll();
        fixture.settle();
        assertThat(fixture.isActive()).isTrue();
        assertThat(fixture.inFlight()).hasSize(1);
    }

    @Test
    void aRepeatedStartOfTheSameTermProposesNoSecondBarrier() {
        fixture.quorum.leaderStarts(2);
        fixture.quorum.leaderStarts(2);
        fixture.settle();
        assertThat(fixture.inFlight()).hasSize(1);

        fixture.quorum.commitAll();
        fixture.quorum.leaderStarts(2);
        fixture.settle();
        assertThat(fixture.inFlight()).isEmpty();
        assertThat(fixture.isActive()).isTrue();
        assertThat(fixture.quorum.resigned()).isEmpty();
    }

    @Test
    void aResignedTermIsNotClaimedAgain() {
        fixture.activate(2);
        fixture.submit("done", _ -> Events.registered(1, 5));
        fixture.quorum.fail(0);
        fixture.quorum.lose(0);
        fixture.quorum.leaderStarts(2);
        fixture.settle();

        assertThat(fixture.isActive()).isFalse();
        assertThat(fixture.inFlight()).isEmpty();
        assertThat(fixture.quorum.resigned()).containsExactly(2, 2);
    }

    @Test
    void aStopWithoutAStartChangesNothing() {
        fixture.quorum.leaderStops();
        fixture.quorum.leaderStops();
        fixture.settle();

        fixture.activate(1);
    }

    @Test
    void aRepeatedStopIsIgnored() {
        List<Integer> ended = new ArrayList<>();
        fixture.shard.run(() -> fixture.controller.addActivationListener(observer(new ArrayList<>(), ended)));
        fixture.activate(1);
        fixture.quorum.leaderStops();
        fixture.quorum.leaderStops();
        fixture.settle();

        assertThat(ended).containsExactly(1);
        assertThat(fixture.quorum.resigned()).isEmpty();
    }

    @Test
    void aCommandThatWaitsForALostBarrierIsNotActive() {
        fixture.quorum.leaderStarts(2);
        fixture.settle();
        List<Outcome<String>> outcomes = fixture.submit("done", _ -> Events.registered(1, 5));
        fixture.quorum.leaderStops();
        fixture.settle();

        assertThat(outcomes).containsExactly(QuorumController.notActive());
    }

    @Test
    void aLaterTermEndsAnEarlierOneThatWasNotStopped() {
        fixture.activate(1);
        List<Outcome<String>> outcomes = fixture.submit("done", _ -> Events.registered(1, 5));
        fixture.quorum.leaderStarts(2);
        fixture.settle();

        assertThat(outcomes).containsExactly(QuorumController.deposed());
        assertThat(fixture.inFlight()).extracting(MetadataBatch::getEpoch).containsExactly(1, 2);
        fixture.quorum.lose(0);
        fixture.quorum.commitAll();
        fixture.settle();
        assertThat(fixture.isActive()).isTrue();
    }

    @Test
    void theBarrierOfALaterEpochEndsAnEarlierOneThatWasNotStopped() {
        fixture.activate(1);
        fixture.quorum.commitForeign(barrierOf(2));
        fixture.settle();

        assertThat(fixture.isActive()).isFalse();
        assertThat(fixture.quorum.resigned()).isEmpty();
    }

    @Test
    void observersGetTheImageOfTheCommittedBarrier() {
        fixture.quorum.commitForeign(barrierOf(1).toBuilder().addRecords(Events.registered(9, 4)).build());
        List<Integer> began = new ArrayList<>();
        fixture.shard.run(() -> fixture.controller.addActivationListener(new ControllerActivationListener() {
            @Override
            public void onActive(int epoch, ClusterImage image) {
                assertThat(image.epoch()).isEqualTo(epoch);
                assertThat(image.brokers().broker(9)).isNotNull();
                began.add(epoch);
            }

            @Override
            public void onInactive(int epoch) {
                // Not used.
            }
        }));
        fixture.activate(2);

        assertThat(began).containsExactly(2);
    }

    @Test
    void aStandbyFindsTheActiveControllerInTheLastBarrierUnlessItIsItsOwn() {
        assertThat(leader()).isEqualTo(new Leader(QuorumImage.NO_CONTROLLER, 0));
        fixture.quorum.commitForeign(barrierOf(1));
        fixture.settle();
        assertThat(leader()).isEqualTo(new Leader(1, 1));

        fixture.activate(2);
        assertThat(leader()).isEqualTo(new Leader(ControllerFixture.NODE_ID, 2));

        fixture.quorum.leaderStops();
        fixture.settle();
        assertThat(leader()).isEqualTo(new Leader(QuorumImage.NO_CONTROLLER, 2));
    }

    private Leader leader() {
        return fixture.shard.call(fixture.controller::leader);
    }

    private static ControllerActivationListener observer(List<Integer> began, List<Integer> ended) {
        return new ControllerActivationListener() {
            @Override
            public void onActive(int epoch, ClusterImage image) {
                began.add(epoch);
            }

            @Override
            public void onInactive(int epoch) {
                ended.add(epoch);
            }
        };
    }
}
