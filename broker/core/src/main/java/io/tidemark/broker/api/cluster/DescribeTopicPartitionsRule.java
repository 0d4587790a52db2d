package io.tidemark.broker.api.cluster;

import io.tidemark.broker.api.AccessDecision;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.AuthorizedOperations;
import io.tidemark.broker.api.ClientAccess;
import io.tidemark.common.access.AccessRight;
import io.tidemark.common.access.ApiOperations;
import io.tidemark.common.metadata.image.ClusterImage;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData.Cursor;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData.TopicRequest;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData.DescribeTopicPartitionsResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.resource.ResourceType;

/**
 * DescribeTopicPartitions: needs Describe on the topics. If a request is for all topics, those that the client may not
 * describe are left out.
 */
record DescribeTopicPartitionsRule(Supplier<ClusterImage> images)
        implements
            AccessRule<DescribeTopicPartitionsRequestData, DescribeTopicPartitionsResponseData> {
    private static final AclOperation OPERATION = ApiOperations.of(ApiKeys.DESCRIBE_TOPIC_PARTITIONS);

    @Override
    public AccessDecision<DescribeTopicPartitionsRequestData, DescribeTopicPartitionsResponseData> admit(
            ApiRequest<DescribeTopicPartitionsRequestData> request, ClientAccess access) {
        DescribeTopicPartitionsRequestData body = request.body();
        List<TopicRequest> permitted = new ArrayList<>();
        List<DescribeTopicPartitionsResponseTopic> refused = new ArrayList<>();
        if (body.topics().isEmpty())
            visible(body, access.quietly()).forEach(name -> permitted.add(new TopicRequest().setName(name)));
        for (TopicRequest each : body.topics()) {
            if (mayDescribe(access, each.name()))
                permitted.add(each);
            else
                refused.add(refusal(each.name()));
        }
        if (permitted.isEmpty())
            return new AccessDecision.Refused<>(
                    with(new DescribeTopicPartitionsResponseData(), refused));
        return new AccessDecision.Restricted<>(restrict(body, permitted),
                response -> with(withOperations(response, access), refused));
    }

    /**
     * Returns the topics from the cursor on that the client may describe, as many as fit into one page, and the one
     * that the next page begins with: each has a partition.
     */
    private List<String> visible(DescribeTopicPartitionsRequestData body, ClientAccess access) {
        NavigableSet<String> all = new TreeSet<>(images.get().topics().names());
        Cursor from = body.cursor();
        return (from == null ? all : all.tailSet(from.topicName())).stream()
                .filter(name -> mayDescribe(access, name))
                .limit(Math.max(1, body.responsePartitionLimit()) + 1L).toList();
    }

    private static boolean mayDescribe(ClientAccess access, String topic) {
        return access.may(OPERATION, ResourceType.TOPIC, topic);
    }

    /**
     * Returns the request for the permitted topics. In a request for all topics, the cursor may be at one that is gone,
     * or that the client may no longer describe: then the page begins with the next topic.
     */
    private static DescribeTopicPartitionsRequestData restrict(DescribeTopicPartitionsRequestData body,
            List<TopicRequest> permitted) {
        DescribeTopicPartitionsRequestData restricted = body.duplicate().setTopics(permitted);
        Cursor from = body.cursor();
        return from != null && body.topics().isEmpty()
                && !permitted.getFirst().name().equals(from.topicName()) ? restricted.setCursor(null)
                        : restricted;
    }

    private static DescribeTopicPartitionsResponseTopic refusal(String name) {
        AccessRight missing = new AccessRight(OPERATION, ResourceType.TOPIC, name);
        return new DescribeTopicPartitionsResponseTopic().setName(name).setErrorCode(missing.error().code())
                .setTopicAuthorizedOperations(AuthorizedOperations.NOT_REQUESTED);
    }

    private static DescribeTopicPartitionsResponseData with(DescribeTopicPartitionsResponseData response,
            List<DescribeTopicPartitionsResponseTopic> refused) {
        response.topics().addAll(refused);
        return response;
    }

    private static DescribeTopicPartitionsResponseData withOperations(
            DescribeTopicPartitionsResponseData response, ClientAccess access) {
        for (DescribeTopicPartitionsResponseTopic each : response.topics())
            each.setTopicAuthorizedOperations(access.permitted(each.topicAuthorizedOperations(),
                    ResourceType.TOPIC, each.name()));
        return response;
    }
}
