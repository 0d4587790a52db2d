package io.tidemark.broker.access.share;

import io.tidemark.broker.access.AccessDecision;
import io.tidemark.broker.access.AccessRule;
import io.tidemark.broker.access.ClientAccess;
import io.tidemark.broker.access.RequiredRights;
import io.tidemark.broker.access.TopicNames;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.net.ClientConnection;
import io.tidemark.common.access.AccessRight;
import io.tidemark.common.access.Authorizer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.message.ShareFetchResponseData.ShareFetchableTopicResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.ShareRequestMetadata;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/**
 * ShareFetch: needs Read on the group, and on the topics. A client names each partition once in a session, so the rule
 * remembers them: a topic whose right is revoked leaves the session of the handler, and comes back with the right,
 * while the client gets an error for it in each response. A client decides how long its fetch waits for records, so the
 * response is checked once more, by the ACLs of that moment.
 */
public final class ShareFetchRule implements AccessRule<ShareFetchRequestData, ShareFetchResponseData> {
    private final TopicNames names;
    private final Supplier<Authorizer> newest;

    /** The topics of the latest session of each connection. */
    private final Map<ClientConnection, NamedTopics> sessions = new ConcurrentHashMap<>();

    /** @param newest returns the authorizer of the newest metadata */
    public ShareFetchRule(TopicNames names, Supplier<Authorizer> newest) {
        this.names = names;
        this.newest = newest;
    }

    @Override
    public ApiKeys key() {
        return ApiKeys.SHARE_FETCH;
    }

    /** Called when a connection has closed, on its shard. */
    public void onClosed(ClientConnection connection) {
        sessions.remove(connection);
    }

    @Override
    public AccessDecision<ShareFetchRequestData, ShareFetchResponseData> admit(
            ApiRequest<ShareFetchRequestData> request, ClientAccess access) {
        ShareFetchRequestData body = request.body();
        String groupId = body.groupId();
        // The handler refuses these.
        if (groupId == null || body.memberId() == null)
            return new AccessDecision.Granted<>();
        AccessRight ofGroup = new AccessRight(AclOperation.READ, ResourceType.GROUP, groupId);
        if (!access.has(ofGroup))
            return RequiredRights.refusal(request, access, ofGroup);
        if (body.shareSessionEpoch() == ShareRequestMetadata.INITIAL_EPOCH)
            sessions.put(request.connection(), new NamedTopics(groupId, body.memberId()));
        NamedTopics topics = sessions.get(request.connection());
        if (topics == null || !topics.isOf(groupId, body.memberId()))
            return new AccessDecision.Refused<>(new ShareFetchResponseData()
                    .setErrorCode(Errors.SHARE_SESSION_NOT_FOUND.code()));
        topics.update(body);
        return topics.decide(body, errors(topics, access)).changing(body, response -> {
            // The handler's session is as before, and may have topics that are no longer listed here.
            if (response.errorCode() != Errors.NONE.code())
                sessions.remove(request.connection(), topics);
            return withholdRevoked(response, ofGroup, access.by(newest.get()));
        });
    }

    /** Withheld records stay acquired until their locks expire. */
    private ShareFetchResponseData withholdRevoked(ShareFetchResponseData response, AccessRight ofGroup,
            ClientAccess access) {
        for (ShareFetchableTopicResponse topic : response.responses()) {
            Errors error = access.has(ofGroup) ? check(names.of(null, topic.topicId()), access)
                    : ofGroup.error();
            if (error != Errors.NONE)
                topic.partitions()
                        .forEach(each -> each.setErrorCode(error.code()).setRecords(MemoryRecords.EMPTY)
                                .setAcquiredRecords(List.of()));
        }
        return response;
    }

    private Map<Uuid, Errors> errors(NamedTopics topics, ClientAccess access) {
        Map<Uuid, Errors> errors = new HashMap<>();
        for (Uuid each : topics.ids()) {
            Errors error = check(names.of(null, each), access);
            if (error != Errors.NONE)
                errors.put(each, error);
        }
        return errors;
    }

    private static Errors check(@Nullable String topic, ClientAccess access) {
        if (topic == null)
            return Errors.UNKNOWN_TOPIC_ID;
        return access.may(AclOperation.READ, ResourceType.TOPIC, topic) ? Errors.NONE
                : Errors.TOPIC_AUTHORIZATION_FAILED;
    }
}
