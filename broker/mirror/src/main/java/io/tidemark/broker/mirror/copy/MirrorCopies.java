package io.tidemark.broker.mirror.copy;

import com.google.re2j.PatternSyntaxException;
import io.tidemark.broker.mirror.port.MirrorController;
import io.tidemark.broker.mirror.port.SourceConnector;
import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.MirrorsImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.common.metadata.record.MirrorChanged;
import io.tidemark.common.metadata.record.MirroredTopicChanged;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.mirror.CopyProgress;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import io.tidemark.common.task.Countdown;
import io.tidemark.common.text.ClientPattern;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicIdPartition;
import org.jspecify.annotations.Nullable;

/** Copies the records of all read-only partitions that this broker leads. Safe on any thread, unless noted. */
public final class MirrorCopies {
    private final ReplicaHost host;
    private final int brokerId;
    private final Clock clock;
    private final List<ShardCopies> shards;
    private final Map<String, MirrorTraffic> traffic = new ConcurrentHashMap<>();

    public MirrorCopies(ReplicaHost host, int brokerId, Clock clock, SourceConnector connector,
            MirrorController controller) {
        this.host = host;
        this.brokerId = brokerId;
        this.clock = clock;
        shards = host.shards().stream()
                .map(replicas -> new ShardCopies(new CopyContext(replicas, clock, connector, controller)))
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

    /** Gives each mirror the partitions that one shard leads, by the newest image. Owned by the shard. */
    private final class ShardCopies {
        /** Reading an image takes time for each mirrored partition, so those of this period are read as one. */
        private static final int IMAGE_DELAY_MS = 20;

        private final CopyContext context;
        private final Map<String, ShardMirror> mirrors = new TreeMap<>();
        private final AtomicReference<@Nullable ClusterImage> unread = new AtomicReference<>();
        private boolean isClosed;

        ShardCopies(CopyContext context) {
            this.context = context;
        }

        Shard shard() {
            return context.shard();
        }

        /** Called on any thread. */
        void onImage(ClusterImage image) {
            if (unread.getAndSet(image) == null)
                shard().schedule(IMAGE_DELAY_MS, this::readImage);
        }

        private void readImage() {
            ClusterImage image = unread.getAndSet(null);
            if (image == null || isClosed)
                return;
            List.copyOf(mirrors.keySet()).stream().filter(name -> image.mirrors().mirror(name) == null)
                    .forEach(this::remove);
            image.mirrors().all().forEach(each -> update(each, image));
        }

        private void update(MirrorChanged mirror, ClusterImage image) {
            Set<Integer> leaders = new HashSet<>();
            Set<CopyAssignment> assigned = assignments(mirror, image, leaders);
            MirrorTraffic shared = traffic.get(mirror.getName());
            if (assigned.isEmpty() || shared == null) {
                remove(mirror.getName());
                return;
            }
            shared.limit(mirror, leaders.size());
            mirrors.computeIfAbsent(mirror.getName(), _ -> new ShardMirror(context, mirror, shared))
                    .update(mirror, assigned);
        }

        /** Returns this shard's partitions, and adds the leaders of all partitions to {@code leaders}. */
        private Set<CopyAssignment> assignments(MirrorChanged mirror, ClusterImage image,
                Set<Integer> leaders) {
            Set<CopyAssignment> assigned = new LinkedHashSet<>();
            ClientPattern followsDeletes = ClientPattern.compile(mirror.getFollowDeletes());
            for (MirroredTopicChanged state : image.mirrors().topicsOf(mirror.getName())) {
                TopicImage topic = image.topics().topic(UuidValues.toUuid(state.getTopicId()));
                if (topic == null || state.getPromoted())
                    continue;
                for (int number = 0; number < topic.partitions().size(); number++) {
                    PartitionImage partition = topic.partitions().get(number);
                    TopicIdPartition id = new TopicIdPartition(topic.id(), number, topic.name());
                    leaders.add(partition.leader());
                    if (partition.leader() == brokerId
                            && host.of(id.topicPartition()).equals(context.replicas()))
                        assigned.add(new CopyAssignment(id, partition.leaderEpoch(),
                                UuidValues.toUuid(state.getSourceTopicId()),
                                matches(followsDeletes, topic.name())
                                        && !image.configs().isProtected(topic.name()),
                                state.getTombstoneHorizonMs() > 0));
                }
            }
            return assigned;
        }

        private static boolean matches(ClientPattern pattern, String topic) {
            try {
                return pattern.matches(topic);
            } catch (PatternSyntaxException tooComplex) {
                return false;
            }
        }

        private void remove(String name) {
            ShardMirror removed = mirrors.remove(name);
            if (removed != null)
                removed.close();
        }

        List<CopyProgress> progress(String name) {
            readImage();
            ShardMirror mirror = mirrors.get(name);
            return mirror == null ? List.of() : mirror.progress();
        }

        void close() {
            isClosed = true;
            List.copyOf(mirrors.keySet()).forEach(this::remove);
        }
    }
}
