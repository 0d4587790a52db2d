package io.tidemark.broker.scheduler;

import io.tidemark.broker.peer.Peers;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponse;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * Sends the writes of a transaction to each leader in one request, so that the leader adds all their partitions to the
 * transaction at once. Each write gets the response that it would have got alone, and is repeated alone. Owned by the
 * shard.
 */
final class MergedWrites implements Peers {
    /** The writes that can share a request. */
    private record RequestTerms(int brokerId, short version, int timeoutMs) {}

    private record WrittenPartition(Uuid topicId, int index) {}

    /** A request with the batch of one partition. */
    private record SingleWrite(ProduceRequestData request, Consumer<@Nullable ApiMessage> callback) {
        Uuid topicId() {
            return request.topicData().iterator().next().topicId();
        }

        PartitionProduceData batch() {
            return request.topicData().iterator().next().partitionData().getFirst();
        }
    }

    private final Peers peers;
    private @Nullable Map<RequestTerms, List<SingleWrite>> collected;

    MergedWrites(Peers peers) {
        this.peers = peers;
    }

    /** Merges the writes that an action begins. They must belong to one transaction, and to different partitions. */
    void merge(Runnable action) {
        Map<RequestTerms, List<SingleWrite>> writes = new LinkedHashMap<>();
        collected = writes;
        try {
            action.run();
        } finally {
            collected = null;
        }
        writes.forEach(this::sendMerged);
    }

    @Override
    public void send(int brokerId, short version, ApiMessage request, int timeoutMs,
            Consumer<@Nullable ApiMessage> callback) {
        if (collected != null && request instanceof ProduceRequestData write)
            collected.computeIfAbsent(new RequestTerms(brokerId, version, timeoutMs), _ -> new ArrayList<>())
                    .add(new SingleWrite(write, callback));
        else
            peers.send(brokerId, version, request, timeoutMs, callback);
    }

    private void sendMerged(RequestTerms terms, List<SingleWrite> writes) {
        Map<Uuid, TopicProduceData> topics = new LinkedHashMap<>();
        for (SingleWrite each : writes)
            topics.computeIfAbsent(each.topicId(), id -> new TopicProduceData().setTopicId(id))
                    .partitionData().add(each.batch());
        ProduceRequestData first = writes.getFirst().request();
        ProduceRequestData merged = new ProduceRequestData().setTransactionalId(first.transactionalId())
                .setAcks(first.acks()).setTimeoutMs(first.timeoutMs());
        merged.topicData().addAll(topics.values());
        peers.send(terms.brokerId(), terms.version(), merged, terms.timeoutMs(), response -> {
            Map<WrittenPartition, ApiMessage> parts = split(response);
            for (SingleWrite each : writes)
                each.callback().accept(parts.get(new WrittenPartition(each.topicId(), each.batch().index())));
        });
    }

    private static Map<WrittenPartition, ApiMessage> split(@Nullable ApiMessage response) {
        Map<WrittenPartition, ApiMessage> parts = new HashMap<>();
        if (response instanceof ProduceResponseData merged)
            merged.responses().forEach(topic -> topic.partitionResponses().forEach(result -> {
                ProduceResponseData part = new ProduceResponseData();
                part.responses().add(new TopicProduceResponse().setTopicId(topic.topicId())
                        .setPartitionResponses(List.of(result)));
                parts.put(new WrittenPartition(topic.topicId(), result.index()), part);
            }));
        return parts;
    }
}
