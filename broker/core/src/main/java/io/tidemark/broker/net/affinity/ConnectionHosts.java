package io.tidemark.broker.net.affinity;

import io.netty.channel.EventLoop;
import io.tidemark.common.port.EventLoopShard;
import io.tidemark.common.port.Shard;
import io.tidemark.common.port.ShardGroup;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The threads that serve connections: the shards, and a standby that takes the new connections while a shard is stuck.
 * The standby has no partitions, so no disk can block it. Safe on any thread.
 */
public final class ConnectionHosts {
    private final ShardGroup shards;
    private final @Nullable EventLoopShard standby;
    private volatile boolean isAnyShardStuck;

    /** Creates hosts without a standby. */
    public ConnectionHosts(ShardGroup shards) {
        this(shards, null);
    }

    public ConnectionHosts(ShardGroup shards, @Nullable EventLoopShard standby) {
        this.shards = shards;
        this.standby = standby;
    }

    public ShardGroup shards() {
        return shards;
    }

    public @Nullable EventLoopShard standby() {
        return standby;
    }

    /** Returns the shards and the standby. */
    public List<EventLoopShard> all() {
        return Stream.concat(shards.all().stream(), Stream.ofNullable(standby)).toList();
    }

    public boolean isAnyShardStuck() {
        return isAnyShardStuck;
    }

    public void setAnyShardStuck(boolean isStuck) {
        isAnyShardStuck = isStuck;
    }

    /** Returns the host of a new connection. One hung disk soon blocks the other shards too, so all are avoided. */
    public EventLoopShard next() {
        return standby != null && isAnyShardStuck ? standby : nextShard();
    }

    /** Returns the shards in turn. */
    public EventLoopShard nextShard() {
        return shards.shardOf(shards.eventLoops().next());
    }

    /** Returns the host that runs on an event loop. */
    public EventLoopShard of(EventLoop loop) {
        return standby != null && standby.eventLoop().equals(loop) ? standby : shards.shardOf(loop);
    }

    public boolean isStandby(Shard host) {
        return host.equals(standby);
    }
}
