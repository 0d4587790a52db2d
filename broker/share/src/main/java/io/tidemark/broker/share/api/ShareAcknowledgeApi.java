package io.tidemark.broker.share.api;

import io.tidemark.broker.access.NamedResourcesRule;
import io.tidemark.broker.access.NamedResourcesRule.Answered;
import io.tidemark.broker.access.NamedResourcesRule.Requested;
import io.tidemark.broker.access.RequiredRights;
import io.tidemark.broker.access.TopicNames;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.ClusterView;
import io.tidemark.broker.api.LeaderHints;
import io.tidemark.broker.net.Responder;
import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.partition.SharePartitions;
import io.tidemark.broker.share.session.ShareSession;
import io.tidemark.broker.share.session.ShareSessionKey;
import io.tidemark.broker.share.session.ShareSessions;
import io.tidemark.broker.share.state.ShareCoordinators;
import io.tidemark.common.access.AccessRight;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.KnownFeatures;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.task.Countdown;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData.AcknowledgePartition;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData.AcknowledgeTopic;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData.LeaderIdAndEpoch;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData.NodeEndpoint;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData.PartitionData;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData.ShareAcknowledgeTopicResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ShareRequestMetadata;
import org.apache.kafka.common.resource.ResourceType;

/** ShareAcknowledge (key 79), versions 1 to 2: with renewed locks (KIP-1222). */
public record ShareAcknowledgeApi(Supplier<ClusterImage> images, ShareSessions sessions,
        SharePartitions partitions)
        implements
            ApiHandler<ShareAcknowledgeRequestData, ShareAcknowledgeResponseData> {
    @Override
    public ApiKeys key() {
        return ApiKeys.SHARE_ACKNOWLEDGE;
    }

    @Override
    public AccessRule<ShareAcknowledgeRequestData, ShareAcknowledgeResponseData> accessRule() {
        TopicNames names = new TopicNames(images);
        return new RequiredRights<>(ShareAcknowledgeApi::ofGroup,
                NamedResourcesRule.topics(AclOperation.READ,
                        new Requested<>(ShareAcknowledgeRequestData::topics,
                                (AcknowledgeTopic each) -> names.of(null, each.topicId())),
                        Answered.collection(ShareAcknowledgeResponseData::new,
                                ShareAcknowledgeResponseData::responses),
                        ShareAcknowledgeApi::refused)
                        .afterOthers(ShareAcknowledgeResponseData::errorCode));
    }

    /** The handler refuses a request without a group. */
    private static List<AccessRight> ofGroup(ShareAcknowledgeRequestData request) {
        return request.groupId() == null ? List.of()
                : List.of(new AccessRight(AclOperation.READ, ResourceType.GROUP, request.groupId()));
    }

    @Override
    public void handle(ApiRequest<ShareAcknowledgeRequestData> request,
            Responder<ShareAcknowledgeResponseData> responder) {
        ShareAcknowledgeRequestData body = request.body();
        String groupId = body.groupId();
        String memberId = body.memberId();
        if (!KnownFeatures.hasShareGroups(images.get()))
            responder.respond(refusal(Errors.UNSUPPORTED_VERSION));
        else if (groupId == null || !ShareCoordinators.isPossible(groupId) || memberId == null)
            responder.respond(refusal(Errors.INVALID_REQUEST));
        else if (body.shareSessionEpoch() == ShareRequestMetadata.INITIAL_EPOCH)
            responder.respond(refusal(Errors.INVALID_SHARE_SESSION_EPOCH));
        else
            sessions.serve(request.connection(), new ShareSessionKey(request.principal(), groupId, memberId),
                    body.shareSessionEpoch(), session -> handle(request, session, responder),
                    error -> responder.respond(refusal(error)));
    }

    private void handle(ApiRequest<ShareAcknowledgeRequestData> request, ShareSession session,
            Responder<ShareAcknowledgeResponseData> responder) {
        ShareAcknowledgeRequestData body = request.body();
        Map<AcknowledgementBatches, Errors> results = new HashMap<>();
        // A client that has closed its session expects the next fetch to find the records that it has left.
        Countdown pending = new Countdown(2, () -> responder.respond(response(request, results)));
        AcknowledgementBatches.applyAll(partitions, session.id(), requested(session.groupId(), body),
                applied -> {
                    results.putAll(applied);
                    pending.countDown();
                });
        if (body.shareSessionEpoch() == ShareRequestMetadata.FINAL_EPOCH)
            session.end();
        else
            session.onAcknowledged();
        pending.countDown();
    }

    private static ShareAcknowledgeResponseData refusal(Errors error) {
        return new ShareAcknowledgeResponseData().setErrorCode(error.code());
    }

    private static List<AcknowledgementBatches> requested(String groupId, ShareAcknowledgeRequestData body) {
        List<AcknowledgementBatches> requested = new ArrayList<>();
        for (AcknowledgeTopic topic : body.topics()) {
            for (AcknowledgePartition partition : topic.partitions()) {
                AcknowledgementBatches batches = new AcknowledgementBatches(
                        new SharePartitionId(groupId, topic.topicId(), partition.partitionIndex()),
                        body.isRenewAck());
                partition.acknowledgementBatches()
                        .forEach(each -> batches.add(each.firstOffset(), each.lastOffset(),
                                each.acknowledgeTypes()));
                requested.add(batches);
            }
        }
        return requested;
    }

    private ShareAcknowledgeResponseData response(ApiRequest<ShareAcknowledgeRequestData> request,
            Map<AcknowledgementBatches, Errors> results) {
        ShareAcknowledgeResponseData response = new ShareAcknowledgeResponseData()
                .setAcquisitionLockTimeoutMs(partitions.lockMs(String.valueOf(request.body().groupId())));
        LeaderHints hints = new LeaderHints(
                new ClusterView(images.get(), request.connection().listenerName()));
        results.forEach((batches, error) -> {
            SharePartitionId id = batches.partition();
            ShareAcknowledgeTopicResponse topic = response.responses().find(id.topicId());
            if (topic == null) {
                topic = new ShareAcknowledgeTopicResponse().setTopicId(id.topicId());
                response.responses().add(topic);
            }
            PartitionData data = new PartitionData().setPartitionIndex(id.partition())
                    .setErrorCode(error.code());
            PartitionImage leader = error == Errors.NOT_LEADER_OR_FOLLOWER ? partitions.image(id) : null;
            if (leader != null) {
                data.setCurrentLeader(
                        new LeaderIdAndEpoch().setLeaderId(leader.leader())
                                .setLeaderEpoch(leader.leaderEpoch()));
                hints.add(leader);
            }
            topic.partitions().add(data);
        });
        for (LeaderHints.Endpoint each : hints.endpoints())
            response.nodeEndpoints().add(new NodeEndpoint().setNodeId(each.nodeId())
                    .setHost(each.address().getHost()).setPort(each.address().getPort())
                    .setRack(each.rack().isEmpty() ? null : each.rack()));
        return response;
    }

    private static ShareAcknowledgeTopicResponse refused(AcknowledgeTopic topic, Errors error) {
        ShareAcknowledgeTopicResponse refused = new ShareAcknowledgeTopicResponse()
                .setTopicId(topic.topicId());
        topic.partitions().forEach(each -> refused.partitions()
                .add(new PartitionData().setPartitionIndex(each.partitionIndex())
                        .setErrorCode(error.code())));
        return refused;
    }
}
