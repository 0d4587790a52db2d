package io.tidemark.broker.group.api;

import io.tidemark.broker.api.AccessDecision;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.ClientAccess;
import io.tidemark.broker.api.FanOut;
import io.tidemark.broker.group.GroupCoordinators;
import io.tidemark.broker.group.lag.EndOffsets;
import io.tidemark.broker.group.share.PartitionCalls;
import io.tidemark.broker.group.state.PartitionSet;
import io.tidemark.broker.net.Responder;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.ShareStateStore;
import io.tidemark.broker.share.ShareStateStore.SummaryResult;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponseGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponsePartition;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * DescribeShareGroupOffsets (key 90), versions 0 and 1: how far share groups have read. From version 1 on it tells how
 * many records they still have to read.
 */
record DescribeShareGroupOffsetsApi(GroupCoordinators groups, MetadataCache images, ShareStateStore states,
        EndOffsets ends)
        implements
            ApiHandler<DescribeShareGroupOffsetsRequestData, DescribeShareGroupOffsetsResponseData> {
    private static final short FIRST_WITH_LAG = 1;

    /** The group's partitions that have a state, or why they are not known. */
    private record Known(Errors error, PartitionSet partitions) {}

    @Override
    public ApiKeys key() {
        return ApiKeys.DESCRIBE_SHARE_GROUP_OFFSETS;
    }

    @Override
    public AccessRule<DescribeShareGroupOffsetsRequestData, DescribeShareGroupOffsetsResponseData> accessRule() {
        return DescribeShareGroupOffsetsApi::admit;
    }

    @Override
    public void handle(ApiRequest<DescribeShareGroupOffsetsRequestData> request,
            Responder<DescribeShareGroupOffsetsResponseData> responder) {
        boolean withLag = request.version() >= FIRST_WITH_LAG;
        FanOut.<DescribeShareGroupOffsetsRequestGroup, DescribeShareGroupOffsetsResponseGroup>run(
                request.body().groups(), (group, callback) -> describe(group, withLag, callback),
                described -> responder
                        .respond(new DescribeShareGroupOffsetsResponseData().setGroups(described)));
    }

    private void describe(DescribeShareGroupOffsetsRequestGroup group, boolean withLag,
            Consumer<DescribeShareGroupOffsetsResponseGroup> callback) {
        if (group.groupId().isEmpty()) {
            callback.accept(refusal(group, Errors.INVALID_GROUP_ID));
            return;
        }
        groups.<Known>submit(group.groupId(),
                (machine, step, done) -> done.accept(
                        new Known(Errors.NONE, machine.shares().readPartitions(group.groupId(), step))),
                error -> new Known(error, PartitionSet.EMPTY), known -> {
                    if (known.error() == Errors.NONE)
                        describe(new ShareGroupProgress(group, known.partitions(), images.get().topics()),
                                withLag, callback);
                    else
                        callback.accept(refusal(group, known.error()));
                });
    }

    private void describe(ShareGroupProgress progress, boolean withLag,
            Consumer<DescribeShareGroupOffsetsResponseGroup> callback) {
        List<SharePartitionId> stored = new ArrayList<>(progress.stored());
        new PartitionCalls<SummaryResult>(stored, states::summarize, summaries -> {
            if (withLag)
                ends.find(progress.begun(summaries),
                        found -> callback.accept(progress.response(summaries, found)));
            else
                callback.accept(progress.response(summaries, Map.of()));
        }).run();
    }

    private static DescribeShareGroupOffsetsResponseGroup refusal(DescribeShareGroupOffsetsRequestGroup group,
            Errors error) {
        return new DescribeShareGroupOffsetsResponseGroup().setGroupId(group.groupId())
                .setErrorCode(error.code()).setErrorMessage(error.message());
    }

    // ---- access

    /**
     * Needs Describe on the groups and on the topics. If a request is for all topics of a group, those that the client
     * may not describe are left out.
     */
    private static AccessDecision<DescribeShareGroupOffsetsRequestData, DescribeShareGroupOffsetsResponseData> admit(
            ApiRequest<DescribeShareGroupOffsetsRequestData> request, ClientAccess access) {
        List<DescribeShareGroupOffsetsRequestGroup> permitted = new ArrayList<>();
        List<DescribeShareGroupOffsetsResponseGroup> refused = new ArrayList<>();
        Map<String, List<DescribeShareGroupOffsetsResponseTopic>> refusedTopics = new HashMap<>();
        for (DescribeShareGroupOffsetsRequestGroup each : request.body().groups()) {
            if (access.has(GroupRights.of(ApiKeys.DESCRIBE_SHARE_GROUP_OFFSETS, each.groupId())))
                permitted.add(each.topics() == null ? each
                        : withPermittedTopics(each, access,
                                refusedTopics.computeIfAbsent(each.groupId(), _ -> new ArrayList<>())));
            else
                refused.add(refusal(each, Errors.GROUP_AUTHORIZATION_FAILED));
        }
        return permitted.isEmpty()
                ? new AccessDecision.Refused<>(new DescribeShareGroupOffsetsResponseData().setGroups(refused))
                : new AccessDecision.Restricted<>(request.body().duplicate().setGroups(permitted),
                        response -> completed(response, refused, refusedTopics, access.quietly()));
    }

    private static DescribeShareGroupOffsetsRequestGroup withPermittedTopics(
            DescribeShareGroupOffsetsRequestGroup group, ClientAccess access,
            List<DescribeShareGroupOffsetsResponseTopic> refused) {
        List<DescribeShareGroupOffsetsRequestTopic> permitted = new ArrayList<>();
        for (DescribeShareGroupOffsetsRequestTopic each : group.topics()) {
            if (OffsetFetchRule.mayDescribe(access, each.topicName()))
                permitted.add(each);
            else
                refused.add(refused(each));
        }
        return group.duplicate().setTopics(permitted);
    }

    private static DescribeShareGroupOffsetsResponseTopic refused(
            DescribeShareGroupOffsetsRequestTopic topic) {
        Errors error = Errors.TOPIC_AUTHORIZATION_FAILED;
        return new DescribeShareGroupOffsetsResponseTopic().setTopicName(topic.topicName())
                .setPartitions(topic.partitions().stream()
                        .map(each -> new DescribeShareGroupOffsetsResponsePartition().setPartitionIndex(each)
                                .setStartOffset(-1).setErrorCode(error.code())
                                .setErrorMessage(error.message()))
                        .toList());
    }

    private static DescribeShareGroupOffsetsResponseData completed(
            DescribeShareGroupOffsetsResponseData response,
            List<DescribeShareGroupOffsetsResponseGroup> refused,
            Map<String, List<DescribeShareGroupOffsetsResponseTopic>> refusedTopics, ClientAccess quietly) {
        List<DescribeShareGroupOffsetsResponseGroup> groups = new ArrayList<>(response.groups());
        for (DescribeShareGroupOffsetsResponseGroup each : groups) {
            List<DescribeShareGroupOffsetsResponseTopic> topics = new ArrayList<>(each.topics());
            topics.removeIf(topic -> !OffsetFetchRule.mayDescribe(quietly, topic.topicName()));
            topics.addAll(refusedTopics.getOrDefault(each.groupId(), List.of()));
            each.setTopics(topics);
        }
        groups.addAll(refused);
        return response.setGroups(groups);
    }
}
