package io.tidemark.broker.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.common.task.Outcome;
import io.tidemark.replication.metadata.CommittedIsr;
import io.tidemark.replication.metadata.IsrMember;
import io.tidemark.replication.metadata.IsrProposal;
import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AlterPartitionResponseData;
import org.apache.kafka.common.message.AlterPartitionResponseData.PartitionData;
import org.apache.kafka.common.message.AlterPartitionResponseData.TopicData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class AlterPartitionSenderTest {
    private static final Uuid TOPIC_ID = new Uuid(1, 1);

    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private final SimulatedShard shard = scheduler.process("broker").shard("shard");
    private final List<Outcome<CommittedIsr>> outcomes = new ArrayList<>();

    /** Proposes an ISR for partition 0, to a controller with this outcome for the whole request. */
    private void propose(Outcome<AlterPartitionResponseData> outcome) {
        AlterPartitionSender sender = new AlterPartitionSender(shard, 1, () -> 10,
                (_, callback) -> callback.accept(outcome));
        shard.run(() -> sender.propose(new IsrProposal(new TopicIdPartition(TOPIC_ID, 0, "t"), 3, 4,
                List.of(new IsrMember(1, 10))), outcomes::add));
        scheduler.runForMs(1, 100);
    }

    private static Outcome<AlterPartitionResponseData> answer(PartitionData partition) {
        return new Outcome.Answered<>(new AlterPartitionResponseData()
                .setTopics(List.of(new TopicData().setTopicId(TOPIC_ID).setPartitions(List.of(partition)))));
    }

    @Test
    void proposalThatReachedNoControllerWasNotDone() {
        propose(new Outcome.NotDone<>("no controller"));
        assertThat(outcomes).containsExactly(new Outcome.NotDone<>("no controller"));
    }

    @Test
    void proposalWithoutAResponseIsUnknown() {
        propose(new Outcome.Unknown<>("no response"));
        assertThat(outcomes).containsExactly(new Outcome.Unknown<>("no response"));
    }

    @Test
    void committedIsrIsThatOfTheResponse() {
        propose(answer(new PartitionData().setLeaderEpoch(3).setPartitionEpoch(5).setIsr(List.of(1))));
        assertThat(outcomes).containsExactly(new Outcome.Answered<>(new CommittedIsr(3, BrokerIds.of(1), 5)));
    }

    @Test
    void errorOfThePartitionOrOfTheWholeResponseMeansThatNothingWasDone() {
        propose(answer(new PartitionData().setErrorCode(Errors.INELIGIBLE_REPLICA.code())));
        propose(new Outcome.Answered<>(
                new AlterPartitionResponseData().setErrorCode(Errors.STALE_BROKER_EPOCH.code())));
        assertThat(outcomes).extracting(each -> ((Outcome.NotDone<CommittedIsr>) each).error())
                .containsExactly(Errors.INELIGIBLE_REPLICA, Errors.STALE_BROKER_EPOCH);
    }

    @Test
    void proposalThatTheResponseLacksIsUnknown() {
        propose(answer(new PartitionData().setPartitionIndex(1)));
        assertThat(outcomes).singleElement().isInstanceOf(Outcome.Unknown.class);
    }
}
