package io.tidemark.broker.group.api;

import io.tidemark.broker.access.NamedResourcesRule;
import io.tidemark.broker.access.NamedResourcesRule.Answered;
import io.tidemark.broker.access.NamedResourcesRule.Requested;
import io.tidemark.broker.access.RequiredRights;
import io.tidemark.broker.access.TopicNames;
import io.tidemark.broker.api.AccessDecision;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.ClientAccess;
import io.tidemark.common.access.AccessRight;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartition;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartitions;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopic;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopics;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.OffsetFetchRequest;
import org.apache.kafka.common.requests.OffsetFetchResponse;
import org.apache.kafka.common.resource.ResourceType;

/**
 * OffsetFetch: needs Describe on the groups and on the topics. If a request is for all offsets of a group, those of
 * topics that the client may not describe are left out.
 */
final class OffsetFetchRule implements AccessRule<OffsetFetchRequestData, OffsetFetchResponseData> {
    private final TopicNames names;

    /** The topics of a request that is about one group, before version 8. */
    private final AccessRule<OffsetFetchRequestData, OffsetFetchResponseData> topicsOfOne = NamedResourcesRule
            .topics(AclOperation.DESCRIBE,
                    new Requested<>(OffsetFetchRequestData::topics, OffsetFetchRequestTopic::name),
                    Answered.list(OffsetFetchResponseData::new, OffsetFetchResponseData::topics,
                            OffsetFetchResponseData::setTopics),
                    OffsetFetchRule::refused);

    OffsetFetchRule(TopicNames names) {
        this.names = names;
    }

    @Override
    public AccessDecision<OffsetFetchRequestData, OffsetFetchResponseData> admit(
            ApiRequest<OffsetFetchRequestData> request, ClientAccess access) {
        if (request.version() >= OffsetFetchRequest.BATCH_MIN_VERSION)
            return new Groups(access).admit(request.body());
        AccessRight needed = describe(request.body().groupId());
        if (!access.has(needed))
            return RequiredRights.refusal(request, access, needed);
        if (request.body().topics() != null)
            return topicsOfOne.admit(request, access);
        ClientAccess quietly = access.quietly();
        return new AccessDecision.Restricted<>(request.body(), response -> {
            response.topics().removeIf(each -> !mayDescribe(quietly, each.name()));
            return response;
        });
    }

    private static AccessRight describe(String group) {
        return GroupRights.of(ApiKeys.OFFSET_FETCH, group);
    }

    static boolean mayDescribe(ClientAccess access, String topic) {
        return access.may(AclOperation.DESCRIBE, ResourceType.TOPIC, topic);
    }

    private static OffsetFetchResponseTopic refused(OffsetFetchRequestTopic topic, Errors error) {
        return new OffsetFetchResponseTopic().setName(topic.name())
                .setPartitions(topic.partitionIndexes().stream()
                        .map(each -> new OffsetFetchResponsePartition().setPartitionIndex(each)
                                .setErrorCode(error.code())
                                .setCommittedOffset(OffsetFetchResponse.INVALID_OFFSET)
                                .setMetadata(OffsetFetchResponse.NO_METADATA))
                        .toList());
    }

    static OffsetFetchResponseTopics refused(OffsetFetchRequestTopics topic, Errors error) {
        return new OffsetFetchResponseTopics().setName(topic.name()).setTopicId(topic.topicId())
                .setPartitions(topic.partitionIndexes().stream()
                        .map(each -> new OffsetFetchResponsePartitions().setPartitionIndex(each)
                                .setErrorCode(error.code())
                                .setCommittedOffset(OffsetFetchResponse.INVALID_OFFSET)
                                .setMetadata(OffsetFetchResponse.NO_METADATA))
                        .toList());
    }

    /** Decides about the groups of one request. */
    private final class Groups {
        private final ClientAccess access;
        private final List<OffsetFetchRequestGroup> permitted = new ArrayList<>();
        private final List<OffsetFetchResponseGroup> refused = new ArrayList<>();
        private final Map<String, List<OffsetFetchResponseTopics>> refusedTopics = new HashMap<>();

        Groups(ClientAccess access) {
            this.access = access;
        }

        AccessDecision<OffsetFetchRequestData, OffsetFetchResponseData> admit(OffsetFetchRequestData body) {
            for (OffsetFetchRequestGroup each : body.groups()) {
                if (access.has(describe(each.groupId())))
                    permitted.add(each.topics() == null ? each : withPermittedTopics(each));
                else
                    refused.add(OffsetFetchResponse.groupError(each, Errors.GROUP_AUTHORIZATION_FAILED,
                            OffsetFetchRequest.BATCH_MIN_VERSION));
            }
            return permitted.isEmpty()
                    ? new AccessDecision.Refused<>(new OffsetFetchResponseData().setGroups(refused))
                    : new AccessDecision.Restricted<>(body.duplicate().setGroups(permitted), this::complete);
        }

        private OffsetFetchRequestGroup withPermittedTopics(OffsetFetchRequestGroup group) {
            List<OffsetFetchRequestTopics> topics = new ArrayList<>();
            for (OffsetFetchRequestTopics each : group.topics()) {
                String name = names.of(each.name(), each.topicId());
                if (name != null && mayDescribe(access, name))
                    topics.add(each);
                else
                    refusedTopics.computeIfAbsent(group.groupId(), _ -> new ArrayList<>()).add(refused(each,
                            name == null ? Errors.UNKNOWN_TOPIC_ID : Errors.TOPIC_AUTHORIZATION_FAILED));
            }
            return group.duplicate().setTopics(topics);
        }

        private OffsetFetchResponseData complete(OffsetFetchResponseData response) {
            List<OffsetFetchResponseGroup> groups = new ArrayList<>(response.groups());
            for (OffsetFetchResponseGroup each : groups) {
                if (each.errorCode() == Errors.NONE.code())
                    each.setTopics(completed(each));
            }
            groups.addAll(refused);
            return response.setGroups(groups);
        }

        /** Returns the visible topics, and those that were refused. */
        private List<OffsetFetchResponseTopics> completed(OffsetFetchResponseGroup group) {
            List<OffsetFetchResponseTopics> topics = new ArrayList<>(group.topics());
            ClientAccess quietly = access.quietly();
            topics.removeIf(each -> !mayDescribe(quietly, each.name()));
            topics.addAll(refusedTopics.getOrDefault(group.groupId(), List.of()));
            return topics;
        }
    }
}
