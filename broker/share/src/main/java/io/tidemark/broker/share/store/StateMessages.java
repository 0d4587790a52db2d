package io.tidemark.broker.share.store;

import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.state.StateRequest;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/**
 * Translates the requests of one kind to the messages of Kafka's protocol, and the response to results.
 *
 * @param <T> the result for one share partition
 */
interface StateMessages<T> {
    /** The version of the messages. */
    short version();

    /**
     * Returns a message with some requests.
     *
     * @param requests for share partitions of one group
     */
    ApiMessage request(String groupId, List<StateRequest<T>> requests);

    /** Returns the results by share partition. */
    Map<SharePartitionId, T> results(String groupId, ApiMessage response);

    /** Returns the error of a result. */
    Errors error(T result);

    /**
     * Groups the partitions of a request by their topics.
     *
     * @param partition creates the part of one partition
     * @param topic creates the part of one topic
     */
    static <T, P, M> List<M> byTopic(List<StateRequest<T>> requests, Function<StateRequest<T>, P> partition,
            BiFunction<Uuid, List<P>, M> topic) {
        Map<Uuid, List<P>> partitions = new LinkedHashMap<>();
        for (StateRequest<T> each : requests)
            partitions.computeIfAbsent(each.partition().topicId(), _ -> new ArrayList<>())
                    .add(partition.apply(each));
        List<M> topics = new ArrayList<>(partitions.size());
        partitions.forEach((id, ofTopic) -> topics.add(topic.apply(id, ofTopic)));
        return topics;
    }
}
