package io.tidemark.broker.share.api;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.coordinator.CoordinatorTopic;
import io.tidemark.broker.operation.NodeOperation;
import io.tidemark.broker.service.BrokerContext;
import io.tidemark.broker.service.BrokerService;
import io.tidemark.broker.share.ShareKeys;
import io.tidemark.broker.share.ShareStateStore;
import io.tidemark.broker.share.deadletter.DeadLetterWriter;
import io.tidemark.broker.share.order.Decoders;
import io.tidemark.broker.share.partition.SharePartitions;
import io.tidemark.broker.share.session.ShareSessions;
import io.tidemark.broker.share.state.ShareCoordinatorKeys;
import io.tidemark.broker.share.state.ShareCoordinators;
import io.tidemark.broker.share.store.CoordinatedStateStore;
import io.tidemark.common.budget.MemoryBudget;
import io.tidemark.common.budget.StateKind;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.InternalTopicKeys;
import io.tidemark.common.config.key.ReplicationKeys;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metrics.MetricSource;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.internals.Topic;

/**
 * Delivers the records of this broker's partitions to share groups, stores the state of that delivery, and writes what
 * a group gives up to its dead-letter topic.
 */
public final class ShareService implements BrokerService {
    private final BrokerContext context;
    private final ShareCoordinators coordinators;
    private final ShareStateStore states;
    private final DeadLetterWriter deadLetters;
    private final Decoders decoders;
    private final SharePartitions partitions;
    private final ShareSessions sessions;

    public ShareService(BrokerContext context) {
        this.context = context;
        NodeConfig config = context.config();
        // Not compacted: the coordinators delete obsolete records themselves.
        context.topics().defineInternal(Topic.SHARE_GROUP_STATE_TOPIC_NAME, context.config(),
                new CoordinatorTopic(config, ShareCoordinatorKeys.SHARE_COORDINATOR_STATE_TOPIC_SEGMENT_BYTES)
                        .withMinIsr(InternalTopicKeys.SHARE_COORDINATOR_STATE_TOPIC_MIN_ISR)
                        .with(TopicConfig.CLEANUP_POLICY_CONFIG, TopicConfig.CLEANUP_POLICY_DELETE)
                        .with(TopicConfig.RETENTION_MS_CONFIG, "-1").configs());
        coordinators = new ShareCoordinators(config, context.replicas(), context.images(), context.clock(),
                context.io(), context.budgets().of(StateKind.SHARES));
        states = new CoordinatedStateStore(config, context.metadataShard(), context.clock(), context.images(),
                coordinators, context.peers().get(),
                () -> context.topics().createMissing(Topic.SHARE_GROUP_STATE_TOPIC_NAME, null));
        deadLetters = new DeadLetterWriter(context.metadataShard(), context.images(), context.replicas(),
                context.topics(), context.peers().get(), context.clock(), context.io());
        MemoryBudget ofSessions = context.budgets().of(StateKind.SESSIONS);
        decoders = Decoders.of(config, context.io());
        partitions = new SharePartitions(context.replicas(), context.images(), context.clock(),
                context.randomness(), states, deadLetters, ofSessions, decoders);
        sessions = new ShareSessions(partitions, config.get(ShareKeys.GROUP_SHARE_MAX_SHARE_SESSIONS),
                ofSessions);
    }

    public ShareCoordinators coordinators() {
        return coordinators;
    }

    /** Returns the access to the states of all share partitions in the cluster. */
    public ShareStateStore states() {
        return states;
    }

    @Override
    public List<ApiHandler<?, ?>> handlers() {
        List<ApiHandler<?, ?>> handlers = new ArrayList<>(stateHandlers(coordinators));
        handlers.add(new ShareFetchApi(context.images(), sessions, partitions,
                context.authorization().readableTopics(),
                context.config().get(ReplicationKeys.FETCH_MAX_BYTES)));
        handlers.add(new ShareAcknowledgeApi(context.images(), sessions, partitions));
        return handlers;
    }

    /** Returns the handlers by which brokers reach share coordinators. */
    public static List<ApiHandler<?, ?>> stateHandlers(ShareCoordinators coordinators) {
        return List.of(new InitializeShareGroupStateApi(coordinators),
                new ReadShareGroupStateApi(coordinators),
                new WriteShareGroupStateApi(coordinators), new DeleteShareGroupStateApi(coordinators),
                new ReadShareGroupStateSummaryApi(coordinators));
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // The metadata that did not change is the same object.
    public void onDelta(ClusterDelta delta) {
        if (delta.before().access() != delta.after().access())
            sessions.onAccessChanged();
    }

    @Override
    public List<MetricSource> metrics() {
        return List.of(deadLetters.metrics(), sessions, partitions.metrics(), decoders);
    }

    @Override
    public List<NodeOperation<?>> operations() {
        return List.of(new ShareGroupStatuses(partitions, deadLetters).operation(),
                new SettleOperation(partitions).operation(),
                new RedriveOperation(partitions, context.images()).operation());
    }
}
