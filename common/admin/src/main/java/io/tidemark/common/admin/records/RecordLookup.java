package io.tidemark.common.admin.records;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.status.ScanRange;
import io.tidemark.common.status.ScanRequest;
import io.tidemark.common.status.ScanResponse;
import io.tidemark.common.status.ScannedRange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.acl.AclOperation;
import org.jspecify.annotations.Nullable;

/** Reads single records by their offsets, many in one request. It asks no leader again that has made no progress. */
public final class RecordLookup {
    private RecordLookup() {}

    /**
     * Returns those that can be read now.
     *
     * @param query has the topic and the size of previews
     * @param offsets by partition
     */
    public static List<ConsumerRecord<byte[], byte[]>> read(ClusterClient cluster, ScanRequest query,
            Map<Integer, List<Long>> offsets) throws CommandException {
        TopicDescription topic = cluster.topic(query.getTopic(), AclOperation.READ);
        Map<Node, ScanRequest> unread = new HashMap<>();
        ClusterLeaders.of(topic).forEach((partition, leader) -> {
            ScanRequest.Builder request = unread.getOrDefault(leader, query).toBuilder()
                    .setTopicId(topic.topicId().toString());
            offsets.getOrDefault(partition, List.of()).forEach(
                    each -> request.addRangesBuilder().setPartition(partition).setFrom(each).setTo(each + 1));
            if (request.getRangesCount() > 0)
                unread.put(leader, request.build());
        });
        List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();
        while (!unread.isEmpty()) {
            new ClusterLeaders(cluster).scan(unread).forEach((leader, response) -> {
                for (ScannedRange range : response.getRangesList())
                    range.getMatchesList().forEach(
                            each -> records
                                    .add(PartitionSearch.toRecord(topic.name(), range.getPartition(), each)));
                unread.computeIfPresent(leader, (_, request) -> restOf(request, response));
            });
        }
        return records;
    }

    private static @Nullable ScanRequest restOf(ScanRequest request, ScanResponse response) {
        List<ScanRange> rest = request.getRangesList().subList(response.getRangesCount(),
                request.getRangesCount());
        boolean isStuck = response.getRangesList().stream().noneMatch(each -> each.getObstacle().isEmpty());
        return rest.isEmpty() || isStuck ? null
                : request.toBuilder().clearRanges().addAllRanges(rest).build();
    }
}
