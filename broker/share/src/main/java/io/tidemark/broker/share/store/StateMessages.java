package io.tidemark.broker.share.store;

import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.ShareState;
import io.tidemark.broker.share.ShareStateStore.ReadResult;
import io.tidemark.broker.share.ShareStateStore.SummaryResult;
import io.tidemark.broker.share.StateUpdate;
import io.tidemark.broker.share.state.BatchFields;
import io.tidemark.broker.share.state.EpochField;
import io.tidemark.broker.share.state.StartRewind;
import io.tidemark.broker.share.state.StateRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DeleteShareGroupStateRequestData;
import org.apache.kafka.common.message.DeleteShareGroupStateRequestData.DeleteStateData;
import org.apache.kafka.common.message.DeleteShareGroupStateResponseData;
import org.apache.kafka.common.message.InitializeShareGroupStateRequestData;
import org.apache.kafka.common.message.InitializeShareGroupStateRequestData.InitializeStateData;
import org.apache.kafka.common.message.InitializeShareGroupStateResponseData;
import org.apache.kafka.common.message.ReadShareGroupStateRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateRequestData.ReadStateData;
import org.apache.kafka.common.message.ReadShareGroupStateResponseData;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryRequestData.ReadStateSummaryData;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryResponseData;
import org.apache.kafka.common.message.WriteShareGroupStateRequestData;
import org.apache.kafka.common.message.WriteShareGroupStateRequestData.WriteStateData;
import org.apache.kafka.common.message.WriteShareGroupStateResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/**
 * Translates the requests of one kind to the messages of Kafka's protocol, and the response to results.
 *
 * @param <T> the result for one share partition
 */
record StateMessages<T>(short version, BiFunction<String, List<StateRequest<T>>, ApiMessage> encoder,
        BiConsumer<ApiMessage, Results<T>> decoder, Function<T, Errors> errorOf) {
    static final StateMessages<Errors> INITIALIZE = new StateMessages<>((short) 0, StateMessages::initialize,
            (response, results) -> ((InitializeShareGroupStateResponseData) response).results()
                    .forEach(topic -> topic.partitions().forEach(each -> results.add(topic.topicId(),
                            each.partition(), Errors.forCode(each.errorCode())))),
            error -> error);
    static final StateMessages<ReadResult> READ = new StateMessages<>((short) 0, StateMessages::read,
            (response, results) -> ((ReadShareGroupStateResponseData) response).results()
                    .forEach(topic -> topic.partitions().forEach(each -> results.add(topic.topicId(),
                            each.partition(), result(each)))),
            result -> result instanceof ReadResult.Failed(Errors error) ? error : Errors.NONE);
    static final StateMessages<Errors> WRITE = new StateMessages<>((short) 1, StateMessages::write,
            (response, results) -> ((WriteShareGroupStateResponseData) response).results()
                    .forEach(topic -> topic.partitions().forEach(each -> results.add(topic.topicId(),
                            each.partition(), Errors.forCode(each.errorCode())))),
            error -> error);
    static final StateMessages<SummaryResult> SUMMARIZE = new StateMessages<>((short) 1,
            StateMessages::summarize,
            (response, results) -> ((ReadShareGroupStateSummaryResponseData) response).results()
                    .forEach(topic -> topic.partitions().forEach(each -> results.add(topic.topicId(),
                            each.partition(), result(each)))),
            result -> result instanceof SummaryResult.Failed(Errors error) ? error : Errors.NONE);
    static final StateMessages<Errors> DELETE = new StateMessages<>((short) 0, StateMessages::delete,
            (response, results) -> ((DeleteShareGroupStateResponseData) response).results()
                    .forEach(topic -> topic.partitions().forEach(each -> results.add(topic.topicId(),
                            each.partition(), Errors.forCode(each.errorCode())))),
            error -> error);

    /** Collects the results in a response. */
    interface Results<T> {
        void add(Uuid topicId, int partition, T result);
    }

    /** Returns a message with requests for share partitions of one group. */
    ApiMessage request(String groupId, List<StateRequest<T>> requests) {
        return encoder.apply(groupId, requests);
    }

    /** Returns the results by share partition. */
    Map<SharePartitionId, T> results(String groupId, ApiMessage response) {
        Map<SharePartitionId, T> results = new HashMap<>();
        decoder.accept(response, (topicId, partition, result) -> results
                .put(new SharePartitionId(groupId, topicId, partition), result));
        return results;
    }

    /** Returns the error of a result. */
    Errors error(T result) {
        return errorOf.apply(result);
    }

    // ---- requests

    private static ApiMessage initialize(String groupId, List<StateRequest<Errors>> requests) {
        return new InitializeShareGroupStateRequestData().setGroupId(groupId).setTopics(byTopic(requests,
                each -> partition((StateRequest.Initialize) each),
                (id, partitions) -> new InitializeStateData().setTopicId(id).setPartitions(partitions)));
    }

    private static ApiMessage read(String groupId, List<StateRequest<ReadResult>> requests) {
        return new ReadShareGroupStateRequestData().setGroupId(groupId).setTopics(byTopic(requests,
                each -> new ReadShareGroupStateRequestData.PartitionData()
                        .setPartition(each.partition().partition())
                        .setLeaderEpoch(((StateRequest.Read) each).leaderEpoch()),
                (id, partitions) -> new ReadStateData().setTopicId(id).setPartitions(partitions)));
    }

    private static ApiMessage write(String groupId, List<StateRequest<Errors>> requests) {
        return new WriteShareGroupStateRequestData().setGroupId(groupId).setTopics(byTopic(requests,
                each -> partition((StateRequest.Write) each),
                (id, partitions) -> new WriteStateData().setTopicId(id).setPartitions(partitions)));
    }

    private static ApiMessage summarize(String groupId, List<StateRequest<SummaryResult>> requests) {
        return new ReadShareGroupStateSummaryRequestData().setGroupId(groupId).setTopics(byTopic(requests,
                each -> new ReadShareGroupStateSummaryRequestData.PartitionData()
                        .setPartition(each.partition().partition()),
                (id, partitions) -> new ReadStateSummaryData().setTopicId(id).setPartitions(partitions)));
    }

    private static ApiMessage delete(String groupId, List<StateRequest<Errors>> requests) {
        return new DeleteShareGroupStateRequestData().setGroupId(groupId).setTopics(byTopic(requests,
                each -> EpochField.GROUP_COORDINATOR.add(((StateRequest.Delete) each).groupEpoch(),
                        new DeleteShareGroupStateRequestData.PartitionData()
                                .setPartition(each.partition().partition())),
                (id, partitions) -> new DeleteStateData().setTopicId(id).setPartitions(partitions)));
    }

    private static InitializeShareGroupStateRequestData.PartitionData partition(
            StateRequest.Initialize request) {
        return EpochField.GROUP_COORDINATOR.add(request.groupEpoch(),
                new InitializeShareGroupStateRequestData.PartitionData()
                        .setPartition(request.partition().partition()).setStateEpoch(request.stateEpoch())
                        .setStartOffset(request.startOffset()));
    }

    private static WriteShareGroupStateRequestData.PartitionData partition(StateRequest.Write request) {
        StateUpdate update = request.update();
        var part = StartRewind.add(update.isRewind(), new WriteShareGroupStateRequestData.PartitionData());
        return EpochField.REDRIVE_STEP.add(update.redriveStep(), part)
                .setPartition(request.partition().partition()).setStateEpoch(update.stateEpoch())
                .setLeaderEpoch(update.leaderEpoch()).setStartOffset(update.startOffset())
                .setDeliveryCompleteCount(update.deliveryCompleteCount())
                .setStateBatches(update.batches().stream()
                        .map(each -> BatchFields.add(each,
                                new WriteShareGroupStateRequestData.StateBatch()
                                        .setFirstOffset(each.firstOffset()).setLastOffset(each.lastOffset())
                                        .setDeliveryState(each.state().id())
                                        .setDeliveryCount((short) each.deliveryCount())))
                        .toList());
    }

    /**
     * Groups the partitions of a request by their topics.
     *
     * @param partition creates the part of one partition
     * @param topic creates the part of one topic
     */
    private static <T, P, M> List<M> byTopic(List<StateRequest<T>> requests,
            Function<StateRequest<T>, P> partition,
            BiFunction<Uuid, List<P>, M> topic) {
        Map<Uuid, List<P>> partitions = new LinkedHashMap<>();
        for (StateRequest<T> each : requests)
            partitions.computeIfAbsent(each.partition().topicId(), _ -> new ArrayList<>())
                    .add(partition.apply(each));
        List<M> topics = new ArrayList<>(partitions.size());
        partitions.forEach((id, ofTopic) -> topics.add(topic.apply(id, ofTopic)));
        return topics;
    }

    // ---- responses

    private static ReadResult result(ReadShareGroupStateResponseData.PartitionResult result) {
        if (result.errorCode() != Errors.NONE.code())
            return new ReadResult.Failed(Errors.forCode(result.errorCode()));
        return new ReadResult.Found(new ShareState(result.stateEpoch(), result.startOffset(),
                result.stateBatches().stream()
                        .map(each -> BatchFields.read(each.firstOffset(), each.lastOffset(),
                                each.deliveryState(), each.deliveryCount(), each.unknownTaggedFields()))
                        .toList(),
                EpochField.WRITER.read(result), EpochField.REDRIVE_STEP.read(result)));
    }

    private static SummaryResult result(ReadShareGroupStateSummaryResponseData.PartitionResult result) {
        Errors error = Errors.forCode(result.errorCode());
        return error == Errors.NONE
                ? new SummaryResult.Summary(result.stateEpoch(), result.leaderEpoch(), result.startOffset(),
                        result.deliveryCompleteCount())
                : new SummaryResult.Failed(error);
    }
}
