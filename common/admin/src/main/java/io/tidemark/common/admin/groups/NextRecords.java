package io.tidemark.common.admin.groups;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.BrokerAnswers;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.status.NodeStatusApi;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.NodeStatusResponse;
import io.tidemark.common.status.UnreadRange;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Gatherers;

/** Asks the brokers for the next record of each range. Kafka's do not answer that. */
final class NextRecords {
    /** What a range takes in a request beside its own size. */
    private static final int FRAMING_BYTES = 4;
    private static final int MAX_REQUESTS = 50;

    private NextRecords() {}

    /** Returns the ranges with their results, by those without. */
    static Map<UnreadRange, UnreadRange> read(ClusterClient cluster, List<UnreadRange> ranges)
            throws CommandException {
        int largest = ranges.stream().mapToInt(UnreadRange::getSerializedSize).max().orElse(0)
                + FRAMING_BYTES;
        Map<UnreadRange, UnreadRange> results = new HashMap<>();
        for (List<UnreadRange> part : ranges.stream()
                .gather(Gatherers.windowFixed(NodeStatusApi.MAX_STATUS_REQUEST_BYTES / largest))
                .limit(MAX_REQUESTS).toList()) {
            NodeStatusRequest.Builder request = NodeStatusRequest.newBuilder();
            request.getGroupsBuilder().getUnreadBuilder().addAllRanges(part);
            BrokerAnswers answers = BrokerAnswers.ask(cluster, request, NodeStatusResponse::hasGroups);
            answers.byBroker().values().forEach(status -> status.getGroups().getUnreadList()
                    .forEach(each -> results.put(each.toBuilder().clearResult().build(), each)));
            if (!answers.missing().isEmpty())
                break;
        }
        return results;
    }
}
