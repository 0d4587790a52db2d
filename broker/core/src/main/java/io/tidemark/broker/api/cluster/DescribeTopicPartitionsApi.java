package io.tidemark.broker.api.cluster;

import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.AuthorizedOperations;
import io.tidemark.broker.api.ClusterView;
import io.tidemark.broker.api.TopicNameChecks;
import io.tidemark.broker.net.Responder;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.ReplicationKeys;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicImage;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData.Cursor;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData.DescribeTopicPartitionsResponsePartition;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData.DescribeTopicPartitionsResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * DescribeTopicPartitions (key 75), version 0 (KIP-966): topics in the order of their names, with up to the requested
 * number of partitions, and a cursor for the next page.
 */
public final class DescribeTopicPartitionsApi
        implements
            ApiHandler<DescribeTopicPartitionsRequestData, DescribeTopicPartitionsResponseData> {
    private final int maxPartitions;
    private final MetadataCache images;

    public DescribeTopicPartitionsApi(NodeConfig config, MetadataCache images) {
        maxPartitions = config.get(ReplicationKeys.MAX_REQUEST_PARTITION_SIZE_LIMIT);
        this.images = images;
    }

    @Override
    public ApiKeys key() {
        return ApiKeys.DESCRIBE_TOPIC_PARTITIONS;
    }

    @Override
    public AccessRule<DescribeTopicPartitionsRequestData, DescribeTopicPartitionsResponseData> accessRule() {
        return new DescribeTopicPartitionsRule(images);
    }

    @Override
    public void handle(ApiRequest<DescribeTopicPartitionsRequestData> request,
            Responder<DescribeTopicPartitionsResponseData> responder) {
        ClusterView view = new ClusterView(images.get(), request.connection().listenerName());
        DescribeTopicPartitionsRequestData body = request.body();
        SortedSet<String> names = new TreeSet<>();
        body.topics().forEach(each -> names.add(each.name()));
        boolean wantsAll = names.isEmpty();
        if (wantsAll)
            names.addAll(view.image().topics().names());
        DescribeTopicPartitionsRequestData.Cursor from = body.cursor();
        SortedSet<String> remainingNames = from == null ? names : names.tailSet(from.topicName());
        if (from != null && isInvalidCursor(from, remainingNames, wantsAll)) {
            responder.respond(refusal(body));
            return;
        }
        int limit = Math.clamp(body.responsePartitionLimit(), 1, maxPartitions);
        responder.respond(new Page(view, limit).fill(remainingNames, from));
    }

    private static boolean isInvalidCursor(DescribeTopicPartitionsRequestData.Cursor from,
            SortedSet<String> left,
            boolean all) {
        boolean isRequested = !left.isEmpty() && left.first().equals(from.topicName());
        return from.partitionIndex() < 0 || (!all && !isRequested);
    }

    private static DescribeTopicPartitionsResponseData refusal(DescribeTopicPartitionsRequestData body) {
        DescribeTopicPartitionsResponseData response = new DescribeTopicPartitionsResponseData();
        body.topics().forEach(each -> response.topics()
                .add(new DescribeTopicPartitionsResponseTopic().setName(each.name())
                        .setErrorCode(Errors.INVALID_REQUEST.code())
                        .setTopicAuthorizedOperations(AuthorizedOperations.NOT_REQUESTED)));
        return response;
    }

    /** One response, filled up to the partition limit. */
    private final class Page {
        private final ClusterView view;
        private final DescribeTopicPartitionsResponseData response = new DescribeTopicPartitionsResponseData();
        private int remaining;

        Page(ClusterView view, int limit) {
            this.view = view;
            this.remaining = limit;
        }

        DescribeTopicPartitionsResponseData fill(SortedSet<String> names,
                DescribeTopicPartitionsRequestData.Cursor from) {
            for (String name : names) {
                int first = from != null && from.topicName().equals(name) ? from.partitionIndex() : 0;
                if (remaining == 0)
                    return response.setNextCursor(new Cursor().setTopicName(name).setPartitionIndex(first));
                TopicImage topic = view.image().topics().topic(name);
                if (topic == null)
                    response.topics().add(missing(name));
                else {
                    int next = add(topic, first);
                    if (next < topic.partitions().size())
                        return response
                                .setNextCursor(new Cursor().setTopicName(name).setPartitionIndex(next));
                }
            }
            return response;
        }

        /**
         * Adds the topic's partitions from {@code first} on, up to the limit.
         *
         * @return the index of the first partition that was not added
         */
        private int add(TopicImage topic, int first) {
            DescribeTopicPartitionsResponseTopic described = new DescribeTopicPartitionsResponseTopic()
                    .setName(topic.name())
                    .setTopicId(topic.id())
                    .setIsInternal(TopicNameChecks.isInternal(topic.name()))
                    .setTopicAuthorizedOperations(AuthorizedOperations.ON_TOPIC);
            response.topics().add(described);
            int next = first;
            for (; next < topic.partitions().size() && remaining > 0; next++, remaining--)
                described.partitions().add(describe(topic, next));
            return next;
        }

        private DescribeTopicPartitionsResponsePartition describe(TopicImage topic, int index) {
            PartitionImage partition = topic.partitions().get(index);
            boolean isStale = images.isLeaderStale(topic, index);
            boolean hasLeader = !isStale && view.endpoint(partition.leader()).isPresent();
            Errors noLeader = !isStale && view.isAlive(partition.leader()) ? Errors.LISTENER_NOT_FOUND
                    : Errors.LEADER_NOT_AVAILABLE;
            boolean isKnown = partition.replicas().contains(partition.lastKnownLeader());
            return new DescribeTopicPartitionsResponsePartition().setPartitionIndex(index)
                    .setErrorCode((hasLeader ? Errors.NONE : noLeader).code())
                    .setLeaderId(hasLeader ? partition.leader() : PartitionImage.NO_LEADER)
                    .setLeaderEpoch(partition.leaderEpoch())
                    .setReplicaNodes(partition.replicas().toList())
                    .setIsrNodes(partition.isr().toList())
                    .setEligibleLeaderReplicas(partition.eligibleLeaderReplicas().toList())
                    .setLastKnownElr(isKnown ? List.of(partition.lastKnownLeader()) : List.of())
                    .setOfflineReplicas(view.offlineReplicas(partition));
        }

        private static DescribeTopicPartitionsResponseTopic missing(String name) {
            Errors error = TopicNameChecks.isInvalid(name) ? Errors.INVALID_TOPIC_EXCEPTION
                    : Errors.UNKNOWN_TOPIC_OR_PARTITION;
            return new DescribeTopicPartitionsResponseTopic().setName(name)
                    .setErrorCode(error.code())
                    .setIsInternal(TopicNameChecks.isInternal(name))
                    .setTopicAuthorizedOperations(AuthorizedOperations.ON_TOPIC);
        }
    }
}
