package io.tidemark.broker.share.api;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.TestBroker;
import io.tidemark.broker.service.BrokerContext;
import io.tidemark.broker.share.MemoryShareStates;
import io.tidemark.broker.share.order.Decoders;
import io.tidemark.broker.share.partition.SharePartitions;
import io.tidemark.broker.share.session.ShareSessions;
import io.tidemark.broker.share.state.ShareCoordinators;
import io.tidemark.common.budget.StateKind;
import io.tidemark.common.config.key.ReplicationKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Adds share coordinators to a {@link TestBroker}, and share partitions whose states are kept in memory. */
public final class TestShares implements TestBroker.Feature {
    static final int MAX_SESSIONS = 10;

    final MemoryShareStates states = new MemoryShareStates();

    /** The topics that share consumers may not read. */
    final Set<String> unreadableTopics = ConcurrentHashMap.newKeySet();
    private @Nullable ShareCoordinators coordinators;
    private @Nullable ShareSessions sessions;

    @Override
    public List<ApiHandler<?, ?>> join(BrokerContext context) {
        coordinators = new ShareCoordinators(context.config(), context.replicas(), context.images(),
                context.clock(), context.io(), context.budgets().of(StateKind.SHARES));
        SharePartitions partitions = new SharePartitions(context.replicas(), context.images(),
                context.clock(),
                context.randomness(), states, (_, done) -> done.run(),
                context.budgets().of(StateKind.SESSIONS), Decoders.of(context.config(), context.io()));
        sessions = new ShareSessions(partitions, MAX_SESSIONS, context.budgets().of(StateKind.SESSIONS));
        List<ApiHandler<?, ?>> handlers = new ArrayList<>(ShareService.stateHandlers(coordinators));
        handlers.add(new ShareFetchApi(context.images(), sessions, partitions,
                _ -> topic -> !unreadableTopics.contains(topic),
                context.config().get(ReplicationKeys.FETCH_MAX_BYTES)));
        handlers.add(new ShareAcknowledgeApi(context.images(), sessions, partitions));
        return handlers;
    }

    public ShareCoordinators coordinators() {
        return Objects.requireNonNull(coordinators);
    }

    ShareSessions sessions() {
        return Objects.requireNonNull(sessions);
    }
}
