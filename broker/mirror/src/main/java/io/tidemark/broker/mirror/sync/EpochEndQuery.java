package io.tidemark.broker.mirror.sync;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderPartition;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchRequest;

/** The question where a leader epoch ends in a partition. */
record EpochEndQuery(TopicIdPartition partition, int leaderEpoch) {
    /** Sends a request to a broker, and waits for the response. */
    interface Exchange {
        OffsetForLeaderEpochResponseData call(int brokerId, OffsetForLeaderEpochRequestData request);
    }

    /**
     * Asks the leaders, and returns the end offsets that they have reported without an error; -1 for an unknown epoch.
     *
     * @param replicaId a consumer's id, or {@link FetchRequest#FUTURE_LOCAL_REPLICA_ID} for the earliest possible ends
     */
    static Map<EpochEndQuery, Long> ask(Collection<EpochEndQuery> queries, int replicaId,
            Function<TopicIdPartition, Integer> leaders, Exchange exchange) {
        Map<EpochEndQuery, Long> ends = new HashMap<>();
        queries.stream().distinct().collect(Collectors.groupingBy(each -> leaders.apply(each.partition())))
                .forEach((leader, led) -> {
                    if (leader >= 0)
                        askLeader(led, replicaId, request -> exchange.call(leader, request), ends);
                });
        return ends;
    }

    /** A response does not repeat the epochs that were asked for, but has the request's order. */
    private static void askLeader(List<EpochEndQuery> queries, int replicaId,
            Function<OffsetForLeaderEpochRequestData, OffsetForLeaderEpochResponseData> call,
            Map<EpochEndQuery, Long> ends) {
        Map<String, List<EpochEndQuery>> byTopic = new LinkedHashMap<>();
        queries.forEach(
                each -> byTopic.computeIfAbsent(each.partition().topic(), _ -> new ArrayList<>()).add(each));
        OffsetForLeaderEpochRequestData request = new OffsetForLeaderEpochRequestData()
                .setReplicaId(replicaId);
        byTopic.forEach((topic, asked) -> request.topics().add(new OffsetForLeaderTopic().setTopic(topic)
                .setPartitions(asked.stream().map(each -> new OffsetForLeaderPartition()
                        .setPartition(each.partition().partition()).setLeaderEpoch(each.leaderEpoch()))
                        .toList())));
        for (var topic : call.apply(request).topics()) {
            List<EpochEndQuery> asked = byTopic.getOrDefault(topic.topic(), List.of());
            for (int i = 0; i < asked.size() && asked.size() == topic.partitions().size(); i++) {
                var found = topic.partitions().get(i);
                if (found.errorCode() == Errors.NONE.code()
                        && found.partition() == asked.get(i).partition().partition())
                    ends.put(asked.get(i), found.endOffset());
            }
        }
    }
}
