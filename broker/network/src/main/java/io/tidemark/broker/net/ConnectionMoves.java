package io.tidemark.broker.net;

import io.tidemark.broker.net.affinity.ConnectionShard;
import io.tidemark.broker.net.affinity.ShardAffinity;
import io.tidemark.common.port.Shard;
import io.tidemark.common.system.EventLoopShard;
import java.util.function.Supplier;

/**
 * Moves a connection between threads: from its login loop or the standby to a shard, and later to the shard that has most
 * of its partitions. Owned by the connection's shard.
 */
final class ConnectionMoves implements ConnectionShard.MoveListener {
    private final ClientConnection connection;
    private final ShardAffinity affinity;
    private final NetCounters counters;
    private Runnable onFirstAuthentication = () -> {};

    ConnectionMoves(ClientConnection connection, ShardAffinity affinity, NetCounters counters) {
        this.connection = connection;
        this.affinity = affinity;
        this.counters = counters;
    }

    /** As {@link ClientConnection#uses}. */
    void uses(Shard ofPartitions) {
        EventLoopShard target = affinity.vote(ofPartitions, connection.isBroker());
        if (target != null)
            tryMoveTo(target);
    }

    void tryMoveTo(EventLoopShard target) {
        if (!connection.isDisconnected())
            connection.shard().tryMoveTo(target, this);
    }

    /**
     * Tries to move once the client is authenticated, before its next request.
     *
     * @param afterwards runs on the new host, or on the old one if the connection could not move
     */
    void moveWhenAuthenticated(Supplier<EventLoopShard> target, Runnable afterwards) {
        onFirstAuthentication = () -> {
            Runnable release = connection.holdForMove();
            tryMoveTo(target.get());
            connection.shard().execute(() -> {
                afterwards.run();
                release.run();
            });
        };
    }

    /** Called when the handshake and the login that the listener requires have succeeded, and after each repeated login. */
    void onAuthenticated() {
        onFirstAuthentication.run();
        onFirstAuthentication = () -> {};
    }

    @Override
    public void onLeaving() {
        connection.activity().onLeaving();
        connection.pauseForMove();
    }

    @Override
    public void onArrived() {
        if (connection.isClosed())
            return;
        Shard host = connection.shard().host();
        affinity.onMoved((EventLoopShard) host);
        connection.activity().onOpened(counters.clientsOf(host));
        connection.resumeAfterMove();
    }
}
