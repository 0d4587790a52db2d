package io.tidemark.broker.node;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRouter;
import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.broker.share.DeadLetters;
import io.tidemark.broker.share.ShareStateStore;
import io.tidemark.broker.share.api.ShareAcknowledgeApi;
import io.tidemark.broker.share.api.ShareFetchApi;
import io.tidemark.broker.share.api.TopicReadRights;
import io.tidemark.broker.share.partition.SharePartitions;
import io.tidemark.broker.share.session.ShareSessions;
import io.tidemark.common.config.key.ReplicationKeys;
import io.tidemark.common.config.key.ShareGroupKeys;
import io.tidemark.common.metadata.image.ClusterDelta;
import java.util.List;
import java.util.Optional;

/** Serves the consumers of share groups from the partitions that this broker leads. */
final class ShareConsumerService implements BrokerService {
    private final BrokerContext context;
    private final SharePartitions partitions;
    private final ShareSessions sessions;
    private final TopicReadRights rights;

    ShareConsumerService(BrokerContext context, ReplicaHost host, ShareStateStore store,
            DeadLetters deadLetters, Optional<AccessService> access) {
        rights = access.<TopicReadRights>map(each -> each::readableTopics).orElse(TopicReadRights.ALL);
        this.context = context;
        partitions = new SharePartitions(host, context.images(), context.environment().clock(),
                context.environment().randomness(), store, deadLetters);
        sessions = new ShareSessions(partitions,
                context.config().get(ShareGroupKeys.GROUP_SHARE_MAX_SHARE_SESSIONS));
    }

    SharePartitions partitions() {
        return partitions;
    }

    /** Tells the sessions of requests and of connections that have closed. */
    void follow(ApiRouter router) {
        router.onNonFetchRequest(sessions::onRequest);
        router.onConnectionClosed(sessions::onClosed);
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // The metadata that did not change is the same object.
    public void onDelta(ClusterDelta delta) {
        if (delta.before().access() != delta.after().access())
            sessions.onAccessChanged();
    }

    @Override
    public List<ApiHandler<?, ?>> handlers() {
        return List.of(
                new ShareFetchApi(context.images(), sessions, partitions, rights,
                        context.config().get(ReplicationKeys.FETCH_MAX_BYTES)),
                new ShareAcknowledgeApi(context.images(), sessions, partitions));
    }
}
