package io.tidemark.broker.mirror.copy;

import io.tidemark.broker.mirror.port.MirrorController;
import io.tidemark.broker.mirror.port.SourceConnector;
import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.MirrorsImage;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.common.mirror.CopyProgress;
import io.tidemark.common.port.Clock;
import io.tidemark.common.task.Countdown;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Copies the records of all read-only partitions that this broker leads. Safe on any thread, unless noted. */
public final class MirrorCopies {
    private final Clock clock;
    private final List<ShardCopies> shards;
    private final Map<String, MirrorTraffic> traffic = new ConcurrentHashMap<>();

    public MirrorCopies(ReplicaHost replicas, Supplier<ClusterImage> images, int brokerId, Clock clock,
            SourceConnector connector,
            MirrorController controller) {
        this.clock = clock;
        shards = replicas.shards().stream()
                .map(each -> new ShardCopies(new CopyContext(each, clock, connector, controller), replicas,
                        brokerId, traffic))
                .toList();
    }

    /** Applies a change of the metadata. Called on the shard that applies it, after the replicas have got it. */
    public void onDelta(ClusterDelta delta) {
        MirrorsImage mirrors = delta.after().mirrors();
        if (delta.mirrorsChanged()) {
            traffic.keySet().removeIf(name -> mirrors.mirror(name) == null);
            mirrors.all()
                    .forEach(each -> traffic.computeIfAbsent(each.getName(), _ -> new MirrorTraffic(clock)));
        }
        if (delta.mirrorsChanged()
                || (!traffic.isEmpty() && delta.topics().keySet().stream().anyMatch(mirrors::isReadOnly))
                || (!traffic.isEmpty() && changesProtection(delta)))
            shards.forEach(each -> each.onImage(delta.after()));
    }

    private static boolean changesProtection(ClusterDelta delta) {
        return delta.configs().stream().anyMatch(each -> each.type() == ConfigResourceType.TOPIC
                && delta.before().configs().isProtected(each.name()) != delta.after().configs()
                        .isProtected(each.name()));
    }

    /**
     * Describes the partitions of a mirror that this broker leads.
     *
     * @param done called once, on any thread
     */
    public void progress(String mirror, Consumer<List<CopyProgress>> done) {
        Queue<CopyProgress> all = new ConcurrentLinkedQueue<>();
        Countdown pending = new Countdown(shards.size(), () -> done.accept(List.copyOf(all)));
        for (ShardCopies each : shards) {
            each.shard().dispatch(() -> {
                all.addAll(each.progress(mirror));
                pending.countDown();
            }, pending::countDown);
        }
    }

    /** Returns how many bytes of records this process has fetched for a mirror. */
    public long copiedBytes(String mirror) {
        MirrorTraffic found = traffic.get(mirror);
        return found == null ? 0 : found.bytes();
    }

    /** Counts what a verification has read against the mirror's throttle, and returns how many milliseconds it must wait. */
    public long throttle(String mirror, int bytes) {
        MirrorTraffic found = traffic.get(mirror);
        if (found == null)
            return 0;
        found.verified(bytes);
        return found.waitMs();
    }

    /** Closes all connections, without waiting for that. */
    public void close() {
        shards.forEach(each -> each.shard().dispatch(each::close, () -> {}));
    }
}
