package io.tidemark.broker.node;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.TopicCreationRights;
import io.tidemark.broker.api.TopicVisibility;
import io.tidemark.broker.group.GroupCoordinators;
import io.tidemark.broker.group.api.GroupApis;
import io.tidemark.broker.group.api.ShareGroupApis;
import io.tidemark.broker.group.lag.EndOffsets;
import io.tidemark.broker.group.lag.GroupLag;
import io.tidemark.broker.group.lag.RemotePartitions;
import io.tidemark.broker.metrics.ReplicaReadings;
import io.tidemark.broker.peer.BrokerAddresses;
import io.tidemark.broker.peer.BrokerCalls;
import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.broker.share.ShareStateStore;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metrics.MetricSource;
import io.tidemark.common.port.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The groups that this broker coordinates. */
final class GroupService implements BrokerService {
    private final BrokerContext context;
    private final TopicVisibility visibility;
    private final InternalTopicCreator topics;
    private final GroupCoordinators coordinators;

    /** Separate connections for the lag of groups, since a response may have a large batch. */
    private final BrokerCalls lagCalls;
    private final GroupLag lag;

    private final ShareStateStore shareStates;

    /**
     * Creates coordinators that start when this broker begins to lead their partitions.
     *
     * @param readings of the replicas, for the lag of groups
     * @param visibility which topics a regular expression may find
     * @param rights which topics may be created for a Kafka Streams application
     * @param shareStates stores what share groups have read
     */
    GroupService(BrokerContext context, ReplicaHost host, ReplicaReadings readings,
            TopicVisibility visibility,
            TopicCreationRights rights, ShareStateStore shareStates) {
        this.context = context;
        this.visibility = visibility;
        this.shareStates = shareStates;
        topics = new InternalTopicCreator(context.forwarding(), rights, context.environment().clock());
        coordinators = new GroupCoordinators(context.config(), host, context.images(),
                context.environment().clock(), context.io(), context.environment().randomness(),
                shareStates);
        Clock clock = context.environment().clock();
        BrokerAddresses live = broker -> context.images().isAlive(broker) ? context.address(broker)
                : Optional.empty();
        lagCalls = new BrokerCalls(context.firstShard(), live, context.lookups(), context.linkSecurity());
        lag = new GroupLag(coordinators, context.images(), host, readings,
                new RemotePartitions(context.firstShard(), lagCalls, context.images(), clock), clock);
    }

    GroupCoordinators coordinators() {
        return coordinators;
    }

    @Override
    public List<ApiHandler<?, ?>> handlers() {
        List<ApiHandler<?, ?>> handlers = new ArrayList<>(
                GroupApis.all(coordinators, context.images(), visibility, topics));
        handlers.addAll(ShareGroupApis.all(coordinators, context.images(), shareStates,
                new EndOffsets(context.firstShard(), lagCalls, context.images())));
        return handlers;
    }

    @Override
    public void onDelta(ClusterDelta delta) {
        coordinators.onDelta(delta);
    }

    @Override
    public List<MetricSource> metrics() {
        return List.of(lag);
    }

    @Override
    public void close() {
        context.firstShard().execute(lagCalls::close);
    }
}
