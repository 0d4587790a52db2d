package io.tidemark.broker.net.affinity;

import io.netty.channel.EventLoop;
import io.tidemark.common.config.Listener;
import io.tidemark.common.port.FaultHandler;
import io.tidemark.common.port.Shard;
import io.tidemark.common.system.DirectMemory;
import io.tidemark.common.system.EventLoopShard;
import io.tidemark.common.system.ShardGroup;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.jspecify.annotations.Nullable;

/**
 * The threads that serve connections: the shards, and two kinds without partitions, which no disk can block. A standby
 * takes the new connections while a shard is stuck. The login loops of a listener keep its connections until they are
 * authenticated, so that TLS handshakes and logins delay neither a shard nor another listener. Safe on any thread.
 */
public final class ConnectionHosts {
    private final ShardGroup shards;
    private final @Nullable EventLoopShard standby;
    private final Map<String, ShardGroup> loginLoops;
    private final List<EventLoopShard> all = new ArrayList<>();
    private volatile boolean isAnyShardStuck;

    /** Creates hosts without a standby or login loops. */
    public ConnectionHosts(ShardGroup shards) {
        this(shards, null, Map.of());
    }

    /** @param loginLoops by the names of the listeners with TLS or SASL */
    public ConnectionHosts(ShardGroup shards, @Nullable EventLoopShard standby,
            Map<String, ShardGroup> loginLoops) {
        this.shards = shards;
        this.standby = standby;
        this.loginLoops = Map.copyOf(loginLoops);
        all.addAll(shards.all());
        if (standby != null)
            all.add(standby);
        loginLoops.values().forEach(each -> all.addAll(each.all()));
    }

    /** Creates as many login loops as there are shards for each listener with TLS or SASL. The caller closes them. */
    public static Map<String, ShardGroup> startLoginLoops(List<Listener> listeners, ShardGroup shards,
            FaultHandler faults) {
        Map<String, ShardGroup> loops = listeners.stream()
                .filter(each -> each.protocol() != SecurityProtocol.PLAINTEXT).map(Listener::name)
                .collect(Collectors.toMap(name -> name,
                        name -> ShardGroup.start("handshake-" + name, shards.size(), faults)));
        if (!loops.isEmpty())
            shards.all().forEach(each -> each.execute(DirectMemory::claimArena));
        return loops;
    }

    public ShardGroup shards() {
        return shards;
    }

    public @Nullable EventLoopShard standby() {
        return standby;
    }

    public List<EventLoopShard> all() {
        return Collections.unmodifiableList(all);
    }

    /** Returns the standby and the login loops. */
    public List<EventLoopShard> withoutPartitions() {
        return all().subList(shards.size(), all.size());
    }

    public boolean isAnyShardStuck() {
        return isAnyShardStuck;
    }

    public void setAnyShardStuck(boolean isStuck) {
        isAnyShardStuck = isStuck;
    }

    /** Returns the host of a listener's new connection. */
    public EventLoopShard next(String listener) {
        ShardGroup loops = loginLoops.get(listener);
        if (loops != null)
            return loops.shardOf(loops.eventLoops().next());
        return standbyIfStuck().orElseGet(this::nextShard);
    }

    /** One hung disk soon blocks the other shards too, so all are avoided while any is stuck. */
    public Optional<EventLoopShard> standbyIfStuck() {
        return isAnyShardStuck ? Optional.ofNullable(standby) : Optional.empty();
    }

    public boolean hasLoginLoops(String listener) {
        return loginLoops.containsKey(listener);
    }

    /** Returns the shards in turn. */
    public EventLoopShard nextShard() {
        return shards.shardOf(shards.eventLoops().next());
    }

    /** Returns the host that runs on an event loop. */
    public EventLoopShard of(EventLoop loop) {
        return all.stream().filter(each -> each.eventLoop().equals(loop)).findFirst().orElseThrow();
    }

    public boolean isShard(Shard host) {
        return shards.all().contains(host);
    }
}
