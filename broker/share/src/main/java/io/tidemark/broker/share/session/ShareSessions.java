package io.tidemark.broker.share.session;

import io.tidemark.broker.net.ClientConnection;
import io.tidemark.broker.share.partition.SharePartitions;
import io.tidemark.common.budget.MemoryBudget;
import io.tidemark.common.metrics.MetricPage;
import io.tidemark.common.metrics.MetricSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ShareRequestMetadata;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The share sessions of this broker. Safe on any thread; a request is served on the shard of its session. */
public final class ShareSessions implements MetricSource {
    private static final Logger LOG = LoggerFactory.getLogger(ShareSessions.class);

    /** Each entry has a slot, which is released by the thread that removes it. */
    private final Map<ShareSessionKey, ShareSession> byKey = new ConcurrentHashMap<>();
    private final Map<ClientConnection, ConnectionShareSessions> byConnection = new ConcurrentHashMap<>();
    private final SharePartitions partitions;
    private final Semaphore slots;
    private final MemoryBudget budget;
    private final AtomicLong lastId = new AtomicLong();
    private final AtomicLong evictions = new AtomicLong();

    /** @param max {@code group.share.max.share.sessions} */
    public ShareSessions(SharePartitions partitions, int max, MemoryBudget budget) {
        this.partitions = partitions;
        this.budget = budget;
        slots = new Semaphore(max);
    }

    /** Returns the sessions of an open connection. Called on its shard. */
    public ConnectionShareSessions of(ClientConnection connection) {
        return byConnection.computeIfAbsent(connection, _ -> new ConnectionShareSessions());
    }

    /** Passes the topics of the session that a request continues to a callback, on any shard, with repetitions. */
    public void readTopicIds(ShareSessionKey key, int epoch, Consumer<Stream<Uuid>> callback,
            Runnable rejected) {
        ShareSession session = epoch == ShareRequestMetadata.INITIAL_EPOCH ? null : find(key);
        if (session == null)
            callback.accept(Stream.empty());
        else
            session.shard().dispatch(() -> callback.accept(session.topicIds()), rejected);
    }

    /**
     * Begins or continues the session of a request. Called on the connection's shard.
     *
     * @param handler runs on the session's shard
     * @param refused runs instead, on any shard
     */
    public void serve(ClientConnection connection, ShareSessionKey key, int epoch,
            Consumer<ShareSession> handler, Consumer<Errors> refused) {
        ShareSession session = find(key);
        if (epoch == ShareRequestMetadata.INITIAL_EPOCH)
            begin(connection, key).ifPresentOrElse(handler,
                    () -> refused.accept(Errors.SHARE_SESSION_LIMIT_REACHED));
        else if (epoch < ShareRequestMetadata.FINAL_EPOCH)
            refused.accept(Errors.INVALID_SHARE_SESSION_EPOCH);
        else if (session != null)
            session.shard().dispatch(() -> resume(session, epoch, handler, refused),
                    () -> refused.accept(Errors.SHARE_SESSION_NOT_FOUND));
        else
            refused.accept(Errors.SHARE_SESSION_NOT_FOUND);
    }

    /** A client of a stuck broker must not wait for another shard, which may be the stuck one. */
    private @Nullable ShareSession find(ShareSessionKey key) {
        ShareSession session = byKey.get(key);
        return session != null && (session.shard().inShard() || !partitions.isReplacedWhileStuck()) ? session
                : null;
    }

    private static void resume(ShareSession session, int epoch, Consumer<ShareSession> handler,
            Consumer<Errors> refused) {
        try {
            if (session.isEnded())
                refused.accept(Errors.SHARE_SESSION_NOT_FOUND);
            else if (epoch == ShareRequestMetadata.FINAL_EPOCH || session.acceptEpoch(epoch))
                handler.accept(session);
            else
                refused.accept(Errors.INVALID_SHARE_SESSION_EPOCH);
        } catch (RuntimeException e) {
            // In a task, the failure of one request would halt the node.
            LOG.error("Unexpected error handling a request of share group {}", session.groupId(), e);
            refused.accept(Errors.UNKNOWN_SERVER_ERROR);
        }
    }

    private Optional<ShareSession> begin(ClientConnection connection, ShareSessionKey key) {
        ConnectionShareSessions owner = of(connection);
        endReplaced(byKey.remove(key));
        if (connection.isClosed() || !slots.tryAcquire())
            return Optional.empty();
        ShareSession session = new ShareSession(lastId.incrementAndGet(), key, connection.shard(), budget,
                ended -> {
                    owner.remove(ended);
                    release(key, ended);
                });
        owner.add(session);
        // Another connection may have begun one meanwhile.
        endReplaced(byKey.put(key, session));
        return Optional.of(session);
    }

    private void endReplaced(@Nullable ShareSession replaced) {
        if (replaced == null)
            return;
        slots.release();
        replaced.shard().dispatch(replaced::end, () -> {
            // The shard is overloaded or closed: the locks expire, and the session ends with its connection.
        });
    }

    private void release(ShareSessionKey key, ShareSession ended) {
        if (byKey.remove(key, ended))
            slots.release();
        if (ended.isEvicted())
            evictions.incrementAndGet();
        partitions.leave(ended.id(), ended.everRead());
    }

    @Override
    public void addTo(MetricPage page) {
        page.gauge("kafka_server_sharesessioncache_sharesessionscount", "Sessions of share consumers.")
                .add(byKey.size());
        page.counter("kafka_server_sharesessioncache_sharesessionevictions_total",
                "Share sessions that ended because their connections had closed.").add(evictions.get());
    }

    /** Ends the wait of all fetches, so that none acquires later records which a revoked right keeps from its client. */
    public void onAccessChanged() {
        byConnection
                .forEach((connection, sessions) -> connection.shard().dispatch(sessions::answerNow, () -> {
                    // The shard is closed or overloaded; the timers end the waits.
                }));
    }

    /**
     * Called on the connection's shard when a request other than Fetch has arrived, whose response would wait for those
     * of the fetches.
     */
    public void onRequest(ClientConnection connection) {
        ConnectionShareSessions sessions = byConnection.get(connection);
        if (sessions != null)
            sessions.answerNow();
    }

    /** Called when a connection has closed, on its shard. */
    public void onClosed(ClientConnection connection) {
        ConnectionShareSessions sessions = byConnection.remove(connection);
        if (sessions != null)
            sessions.close();
    }
}
