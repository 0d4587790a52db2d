package io.tidemark.broker.replica;

import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.common.port.Shard;
import io.tidemark.common.task.Outcome;
import io.tidemark.replication.metadata.CommittedIsr;
import io.tidemark.replication.metadata.IsrMember;
import io.tidemark.replication.metadata.IsrProposal;
import io.tidemark.replication.metadata.IsrProposer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AlterPartitionRequestData;
import org.apache.kafka.common.message.AlterPartitionRequestData.BrokerState;
import org.apache.kafka.common.message.AlterPartitionResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Sends the ISR proposals of one shard's partitions to the active controller (Kafka's AlterPartition). One request
 * carries all proposals of a turn, or all that were made while the previous request was in flight. Owned by the
 * shard.
 */
public final class AlterPartitionSender implements IsrProposer {
    /** The maximum number of partitions in one request; further ones are sent with the next. */
    static final int MAX_PARTITIONS = 1_000;

    /** Sends requests to the active controller. Called on any shard. */
    public interface ControllerChannel {
        /**
         * Sends it.
         *
         * @param callback called once, on any thread, with the outcome, in a bounded time
         */
        void send(AlterPartitionRequestData request, Consumer<Outcome<AlterPartitionResponseData>> callback);
    }

    /**
     * A proposal that is waiting to be sent or answered.
     *
     * @param outcome called once with the outcome
     */
    private record Waiting(IsrProposal proposal, Consumer<Outcome<CommittedIsr>> outcome) {}

    /** A partition as requests identify it. */
    private record Key(Uuid topicId, int partition) {}

    private final Shard shard;
    private final int brokerId;
    private final LongSupplier brokerEpoch;
    private final ControllerChannel controllerChannel;

    /** At most one per partition, since a leader has only one proposal in flight. */
    private final List<Waiting> waiting = new ArrayList<>();
    private boolean scheduled;
    private boolean inFlight;

    AlterPartitionSender(Shard shard, int brokerId, LongSupplier brokerEpoch,
            ControllerChannel controllerChannel) {
        this.shard = shard;
        this.brokerId = brokerId;
        this.brokerEpoch = brokerEpoch;
        this.controllerChannel = controllerChannel;
    }

    @Override
    public void propose(IsrProposal proposal, Consumer<Outcome<CommittedIsr>> outcome) {
        shard.requireOwner(this);
        waiting.add(new Waiting(proposal, outcome));
        sendSoon();
    }

    private void sendSoon() {
        if (scheduled || inFlight || waiting.isEmpty())
            return;
        scheduled = true;
        shard.execute(() -> {
            scheduled = false;
            send();
        });
    }

    private void send() {
        Map<Key, Waiting> sent = new HashMap<>();
        List<Waiting> later = new ArrayList<>();
        for (Waiting each : waiting) {
            Key key = new Key(each.proposal().partition().topicId(), each.proposal().partition().partition());
            if (sent.size() >= MAX_PARTITIONS || sent.putIfAbsent(key, each) != null)
                later.add(each);
        }
        waiting.clear();
        waiting.addAll(later);
        inFlight = true;
        controllerChannel.send(request(sent), outcome -> shard.execute(() -> {
            inFlight = false;
            complete(sent, outcome);
            sendSoon();
        }));
    }

    private AlterPartitionRequestData request(Map<Key, Waiting> sent) {
        AlterPartitionRequestData request = new AlterPartitionRequestData().setBrokerId(brokerId)
                .setBrokerEpoch(brokerEpoch.getAsLong());
        Map<Uuid, AlterPartitionRequestData.TopicData> topics = new HashMap<>();
        sent.forEach((key, each) -> topics
                .computeIfAbsent(key.topicId(),
                        id -> new AlterPartitionRequestData.TopicData().setTopicId(id))
                .partitions()
                .add(partition(key, each.proposal())));
        request.topics().addAll(topics.values());
        return request;
    }

    private static AlterPartitionRequestData.PartitionData partition(Key key, IsrProposal proposal) {
        AlterPartitionRequestData.PartitionData data = new AlterPartitionRequestData.PartitionData()
                .setPartitionIndex(key.partition())
                .setLeaderEpoch(proposal.leaderEpoch())
                .setPartitionEpoch(proposal.partitionEpoch());
        for (IsrMember member : proposal.newIsr())
            data.newIsrWithEpochs()
                    .add(new BrokerState().setBrokerId(member.brokerId())
                            .setBrokerEpoch(member.brokerEpoch()));
        return data;
    }

    private static void complete(Map<Key, Waiting> sent, Outcome<AlterPartitionResponseData> outcome) {
        Outcome<Map<Key, AlterPartitionResponseData.PartitionData>> partitions = outcome
                .flatMap(AlterPartitionSender::partitions);
        sent.forEach((key, each) -> each.outcome()
                .accept(partitions.flatMap(answers -> committedIsr(answers.get(key)))));
    }

    private static Outcome<Map<Key, AlterPartitionResponseData.PartitionData>> partitions(
            AlterPartitionResponseData response) {
        if (response.errorCode() != Errors.NONE.code())
            return refused(response.errorCode());
        Map<Key, AlterPartitionResponseData.PartitionData> answers = new HashMap<>();
        response.topics().forEach(topic -> topic.partitions()
                .forEach(each -> answers.put(new Key(topic.topicId(), each.partitionIndex()), each)));
        return new Outcome.Answered<>(answers);
    }

    private static Outcome<CommittedIsr> committedIsr(
            AlterPartitionResponseData.@Nullable PartitionData answer) {
        if (answer == null)
            return new Outcome.Unknown<>("The response lacks the partition.");
        return answer.errorCode() == Errors.NONE.code()
                ? new Outcome.Answered<>(new CommittedIsr(answer.leaderEpoch(),
                        BrokerIds.copyOf(answer.isr()), answer.partitionEpoch()))
                : refused(answer.errorCode());
    }

    private static <R> Outcome<R> refused(short errorCode) {
        Errors error = Errors.forCode(errorCode);
        return new Outcome.NotDone<>(error, error.message());
    }

    @Override
    public String toString() {
        return "the ISR proposals of " + shard;
    }
}
