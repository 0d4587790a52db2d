package io.tidemark.controller.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.config.Voter;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.port.Shard;
import io.tidemark.common.task.Outcome;
import io.tidemark.sim.SimulatedScheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DescribeQuorumRequestData;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.ReplicaState;
import org.apache.kafka.common.message.RemoveRaftVoterRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.junit.jupiter.api.Test;

class OwnMembershipTest implements ActiveControllerCalls {
    private static final Uuid OWN = new Uuid(3, 3);
    private static final Uuid FORMER = new Uuid(2, 2);
    private static final int SILENCE_MS = 3_000;
    private static final int MAX_TASKS = 1_000;

    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private final Shard shard = scheduler.shard("controller");
    private final ReplicaState voter = new ReplicaState().setReplicaId(3).setReplicaDirectoryId(FORMER);
    private final DescribeQuorumResponseData.PartitionData quorum = new DescribeQuorumResponseData.PartitionData()
            .setCurrentVoters(List.of(voter));
    private final List<ApiMessage> changes = new ArrayList<>();
    private ClusterImage image = ClusterImage.EMPTY;

    @Test
    void aVoterThatRespondsIsNotRemoved() {
        CompletableFuture<Void> vacated = membership(true).vacate();
        scheduler.runForMs(SILENCE_MS, MAX_TASKS);
        voter.setLastFetchTimestamp(1);
        scheduler.runForMs(10 * SILENCE_MS, MAX_TASKS);

        assertThat(vacated.exceptionNow()).hasMessageContaining("That controller is running");
        assertThat(changes).isEmpty();
    }

    @Test
    void silenceCountsWithinOneEpoch() {
        CompletableFuture<Void> vacated = membership(true).vacate();
        scheduler.runForMs(SILENCE_MS, MAX_TASKS);
        quorum.setLeaderEpoch(2);
        scheduler.runForMs(SILENCE_MS, MAX_TASKS);
        assertThat(changes).isEmpty();

        scheduler.runForMs(SILENCE_MS, MAX_TASKS);
        assertThat(changes).containsExactly(
                new RemoveRaftVoterRequestData().setClusterId("ours").setVoterId(3)
                        .setVoterDirectoryId(FORMER));
        assertThat(vacated).isNotDone();
        quorum.setCurrentVoters(List.of());
        scheduler.runForMs(SILENCE_MS, MAX_TASKS);
        assertThat(vacated).isCompleted();
    }

    @Test
    void withoutAutoJoinNothingIsChanged() {
        OwnMembership membership = membership(false);
        membership.begin();
        scheduler.runForMs(10 * SILENCE_MS, MAX_TASKS);
        assertThat(membership.notReadyBecause()).isPresent();
        quorum.setCurrentVoters(List.of());
        scheduler.runForMs(SILENCE_MS, MAX_TASKS);

        assertThat(membership.notReadyBecause()).isEmpty();
        assertThat(changes).isEmpty();
    }

    @Test
    void aVoterIsReadyWithTheMetadataThatThereWasAtItsStart() {
        voter.setReplicaDirectoryId(OWN);
        quorum.setHighWatermark(10);
        image = image.replay(List.of(Events.voterAdded(3, OWN)), 9).after();
        OwnMembership membership = membership(true);
        membership.begin();
        scheduler.runForMs(SILENCE_MS, MAX_TASKS);
        assertThat(membership.notReadyBecause())
                .hasValue("The controller is catching up with the metadata log.");

        quorum.setHighWatermark(20);
        image = image.replay(List.of(), 10).after();
        scheduler.runForMs(2 * OwnMembership.STEP_MS, MAX_TASKS);
        assertThat(membership.notReadyBecause()).isEmpty();

        quorum.setCurrentVoters(List.of());
        scheduler.runForMs(SILENCE_MS, MAX_TASKS);
        assertThat(changes).as("after an operator has removed it").isEmpty();
    }

    private OwnMembership membership(boolean autoJoins) {
        return new OwnMembership(shard, this,
                new OwnMembership.Applicant(new Voter(3, "third", 9093), "CONTROLLER", OWN,
                        "ours", autoJoins, SILENCE_MS),
                () -> image);
    }

    /** Describes the quorum, and loses the responses to changes. */
    @Override
    public <R extends ApiMessage> void send(ApiMessage request, Class<R> type,
            Consumer<Outcome<R>> callback) {
        if (request instanceof DescribeQuorumRequestData) {
            R response = type.cast(new DescribeQuorumResponseData()
                    .setTopics(List
                            .of(new DescribeQuorumResponseData.TopicData().setPartitions(List.of(quorum)))));
            shard.execute(() -> callback.accept(new Outcome.Answered<>(response)));
        } else {
            changes.add(request);
            shard.execute(() -> callback.accept(new Outcome.Unknown<>("lost")));
        }
    }

    @Override
    public void close() {}
}
