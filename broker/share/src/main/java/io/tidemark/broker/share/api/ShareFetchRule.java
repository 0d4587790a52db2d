package io.tidemark.broker.share.api;

import io.tidemark.broker.access.RequiredRights;
import io.tidemark.broker.access.TopicNames;
import io.tidemark.broker.api.AccessDecision;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.ClientAccess;
import io.tidemark.common.access.AccessRight;
import io.tidemark.common.wire.RecordsRegion;
import java.util.List;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.message.ShareFetchResponseData.ShareFetchableTopicResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/**
 * ShareFetch: needs Read on the group, and on the topics. A client names each partition only once in a session, so the
 * handler, which has the session, checks the topics by {@code TopicRights}. A client decides how long its fetch waits
 * for records, so the response is checked once more, by the ACLs of that moment.
 */
final class ShareFetchRule implements AccessRule<ShareFetchRequestData, ShareFetchResponseData> {
    private final TopicNames names;

    ShareFetchRule(TopicNames names) {
        this.names = names;
    }

    @Override
    public AccessDecision<ShareFetchRequestData, ShareFetchResponseData> admit(
            ApiRequest<ShareFetchRequestData> request, ClientAccess access) {
        ShareFetchRequestData body = request.body();
        String groupId = body.groupId();
        // The handler refuses it.
        if (groupId == null)
            return new AccessDecision.Granted<>();
        AccessRight ofGroup = new AccessRight(AclOperation.READ, ResourceType.GROUP, groupId);
        if (!access.has(ofGroup))
            return RequiredRights.refusal(request, access, ofGroup);
        return new AccessDecision.Restricted<>(body,
                response -> withholdRevoked(response, ofGroup, access.now()));
    }

    /** Withheld records stay acquired until their locks expire. */
    private ShareFetchResponseData withholdRevoked(ShareFetchResponseData response, AccessRight ofGroup,
            ClientAccess access) {
        for (ShareFetchableTopicResponse topic : response.responses()) {
            Errors error = access.has(ofGroup) ? check(names.of(null, topic.topicId()), access)
                    : ofGroup.error();
            if (error != Errors.NONE)
                topic.partitions().forEach(each -> withhold(each, error));
        }
        return response;
    }

    private static void withhold(ShareFetchResponseData.PartitionData partition, Errors error) {
        if (partition.records() instanceof RecordsRegion region)
            region.release();
        partition.setErrorCode(error.code()).setRecords(MemoryRecords.EMPTY).setAcquiredRecords(List.of());
    }

    private static Errors check(@Nullable String topic, ClientAccess access) {
        if (topic == null)
            return Errors.UNKNOWN_TOPIC_ID;
        return access.may(AclOperation.READ, ResourceType.TOPIC, topic) ? Errors.NONE
                : Errors.TOPIC_AUTHORIZATION_FAILED;
    }
}
