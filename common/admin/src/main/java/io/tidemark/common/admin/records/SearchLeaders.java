package io.tidemark.common.admin.records;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.status.ScanRequest;
import io.tidemark.common.status.ScanResponse;
import java.util.Map;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.Uuid;

/** How a search reaches the leaders of a topic. All methods block. */
public interface SearchLeaders {
    /** Returns the leaders by partition, without the partitions that have none. Fails if the name has another id. */
    Map<Integer, Node> find(String topic, Uuid topicId) throws CommandException;

    /** Runs a step on each leader, all at once. The response of one that does not answer has only a delay. */
    Map<Node, ScanResponse> scan(Map<Node, ScanRequest> requests) throws CommandException;

    void pause(long millis) throws CommandException;

    long monotonicMs();
}
