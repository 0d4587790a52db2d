package io.tidemark.broker.group.api;

import io.tidemark.broker.access.TopicNames;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.FanOut;
import io.tidemark.broker.group.GroupCoordinators;
import io.tidemark.broker.net.Responder;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.TopicImage;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopics;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.OffsetFetchResponse;

/**
 * OffsetFetch (key 9), versions 1 to 10: the committed offsets of groups. Before version 8 a request is about one
 * group; from version 10 on topics are identified by id. From version 7 on a client can request stable offsets, and
 * gets UNSTABLE_OFFSET_COMMIT for a partition with an offset in an open transaction.
 */
public record OffsetFetchApi(GroupCoordinators groups, MetadataCache images)
        implements
            ApiHandler<OffsetFetchRequestData, OffsetFetchResponseData> {
    private static final short FIRST_WITH_GROUPS = 8;
    private static final short FIRST_WITH_IDS = 10;

    @Override
    public ApiKeys key() {
        return ApiKeys.OFFSET_FETCH;
    }

    @Override
    public AccessRule<OffsetFetchRequestData, OffsetFetchResponseData> accessRule() {
        return new OffsetFetchRule(new TopicNames(images));
    }

    @Override
    public boolean isListing(ApiRequest<OffsetFetchRequestData> request) {
        return request.body().groups().size() > 1;
    }

    @Override
    public void handle(ApiRequest<OffsetFetchRequestData> request,
            Responder<OffsetFetchResponseData> responder) {
        ClusterImage image = images.get();
        boolean byId = request.version() >= FIRST_WITH_IDS;
        List<OffsetFetchRequestGroup> requested = request.version() >= FIRST_WITH_GROUPS
                ? request.body().groups()
                : List.of(onlyGroup(request.body()));
        boolean isStable = request.body().requireStable();
        FanOut.<OffsetFetchRequestGroup, OffsetFetchResponseGroup>run(requested,
                (group, callback) -> {
                    OffsetFetchRequestGroup completed = withNamesAndIds(group, byId, image);
                    groups.submit(group.groupId(),
                            (machine, step, done) -> done
                                    .accept(machine.offsets().fetch(completed, isStable, step)),
                            error -> refusal(group, error, request.version()),
                            callback);
                },
                results -> {
                    List<OffsetFetchResponseGroup> responses = new ArrayList<>(results.size());
                    for (int i = 0; i < results.size(); i++)
                        responses.add(
                                byId ? withIds(results.get(i), requested.get(i), image) : results.get(i));
                    responder.respond(
                            new OffsetFetchResponse.Builder(responses).build(request.version()).data());
                });
    }

    /**
     * Version 1 has no error for the group, so each requested partition gets it. Java consumers before 3.9 treat
     * COORDINATOR_NOT_AVAILABLE as fatal in this response; after NOT_COORDINATOR they find the coordinator and retry.
     */
    private static OffsetFetchResponseGroup refusal(OffsetFetchRequestGroup group, Errors error,
            short version) {
        return OffsetFetchResponse.groupError(group,
                error == Errors.COORDINATOR_NOT_AVAILABLE ? Errors.NOT_COORDINATOR : error, version);
    }

    private static OffsetFetchRequestGroup onlyGroup(OffsetFetchRequestData body) {
        OffsetFetchRequestGroup group = new OffsetFetchRequestGroup().setGroupId(body.groupId())
                .setTopics(null);
        if (body.topics() != null)
            group.setTopics(body.topics().stream().map(each -> new OffsetFetchRequestTopics()
                    .setName(each.name()).setPartitionIndexes(each.partitionIndexes())).toList());
        return group;
    }

    // ---- topics identified by id

    /**
     * Returns the request with both names and ids of its topics, since a deleted topic may have had the same name.
     * Topics that do not exist are kept only if they are requested by name.
     */
    private static OffsetFetchRequestGroup withNamesAndIds(OffsetFetchRequestGroup group, boolean byId,
            ClusterImage image) {
        if (group.topics() == null)
            return group;
        OffsetFetchRequestGroup completed = group.duplicate().setTopics(new ArrayList<>());
        for (OffsetFetchRequestTopics topic : group.topics()) {
            TopicImage existing = byId ? image.topics().topic(topic.topicId())
                    : image.topics().topic(topic.name());
            if (existing != null)
                completed.topics()
                        .add(new OffsetFetchRequestTopics().setName(existing.name()).setTopicId(existing.id())
                                .setPartitionIndexes(topic.partitionIndexes()));
            else if (!byId)
                completed.topics().add(topic);
        }
        return completed;
    }

    /** Returns the response with topic ids, and with errors for topics that do not exist. */
    private static OffsetFetchResponseGroup withIds(OffsetFetchResponseGroup response,
            OffsetFetchRequestGroup requested, ClusterImage image) {
        List<OffsetFetchResponseTopics> topics = new ArrayList<>();
        for (OffsetFetchResponseTopics topic : response.topics()) {
            TopicImage existing = image.topics().topic(topic.name());
            if (existing != null)
                topics.add(topic.setTopicId(existing.id()));
        }
        if (requested.topics() != null && response.errorCode() == Errors.NONE.code()) {
            for (OffsetFetchRequestTopics topic : requested.topics()) {
                if (image.topics().topic(topic.topicId()) == null)
                    topics.add(OffsetFetchRule.refused(topic, Errors.UNKNOWN_TOPIC_ID));
            }
        }
        return response.setTopics(topics);
    }
}
