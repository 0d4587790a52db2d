package io.tidemark.broker.node;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.peer.BrokerAddresses;
import io.tidemark.broker.peer.BrokerCalls;
import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.broker.share.ShareStateStore;
import io.tidemark.broker.share.api.ShareStateApis;
import io.tidemark.broker.share.state.ShareCoordinators;
import io.tidemark.broker.share.store.CoordinatedStateStore;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.internals.Topic;

/** The state of share partitions: what this broker coordinates, and its access to all coordinators. */
final class ShareStateService implements BrokerService {
    private final BrokerContext context;
    private final ShareCoordinators coordinators;

    /** Separate connections, since the responses wait for replication. */
    private final BrokerCalls calls;
    private final ShareStateStore store;

    ShareStateService(BrokerContext context, ReplicaHost host, AutoTopicCreator topicCreator) {
        this.context = context;
        coordinators = new ShareCoordinators(context.config(), host, context.images(),
                context.environment().clock(), context.io());
        BrokerAddresses live = broker -> context.images().isAlive(broker) ? context.address(broker)
                : Optional.empty();
        calls = new BrokerCalls(context.firstShard(), live, context.lookups(), context.linkSecurity());
        store = new CoordinatedStateStore(context.config(), context.firstShard(),
                context.environment().clock(), context.images(), coordinators, calls,
                () -> topicCreator.createForBroker(Topic.SHARE_GROUP_STATE_TOPIC_NAME));
    }

    /** Returns the access to the states of all share partitions in the cluster. */
    ShareStateStore store() {
        return store;
    }

    @Override
    public List<ApiHandler<?, ?>> handlers() {
        return ShareStateApis.all(coordinators);
    }

    @Override
    public void close() {
        context.firstShard().execute(calls::close);
    }
}
