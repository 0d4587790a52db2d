package io.tidemark.broker.sim.mirror;

import io.tidemark.broker.mirror.copy.MirrorCopies;
import io.tidemark.broker.replica.ShardReplicas;
import io.tidemark.broker.sim.ClusterBroker;
import io.tidemark.broker.sim.ClusterSeed;
import io.tidemark.broker.sim.ClusterWorld;
import io.tidemark.broker.sim.SimulatedPartition;
import io.tidemark.broker.sim.Workload;
import io.tidemark.broker.sim.link.SimulatedLink;
import io.tidemark.common.id.Era;
import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.image.KnownFeatures;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.mirror.CopyProgress;
import io.tidemark.common.mirror.MirrorChange;
import io.tidemark.common.mirror.MirrorResponse;
import io.tidemark.controller.decision.mirror.ChangeMirror;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.partition.History;
import io.tidemark.replication.partition.Partition;
import io.tidemark.sim.SimulatedHost;
import io.tidemark.sim.SimulatedShard;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** One of the two clusters. Each of its brokers copies from the other cluster, and serves that as a source. */
final class MirrorSite implements Workload {
    static final String TOPIC = "t";

    /** One is idempotent, and the others are transactional. */
    private static final int WRITERS = 3;
    private static final int COMMAND_MS = 20;
    private static final int LATE_COMMAND_MS = 1_500;

    final String name;
    final ClusterWorld cluster;

    private final MirrorWorld world;
    private final Map<Integer, MirrorCopies> copies = new TreeMap<>();
    private final List<SiteWriter> writers = new ArrayList<>();

    MirrorSite(MirrorWorld world, String name, ClusterSeed seed) {
        this.world = world;
        this.name = name;
        cluster = new ClusterWorld(seed, world.scheduler, this, world::check);
        cluster.controller.commit(
                List.of(Events.featureLevel(KnownFeatures.METADATA_VERSION, KnownFeatures.WITH_MIRRORS)));
    }

    // ---- brokers

    /** Returns a broker's address in the network between the clusters. */
    SimulatedHost host(int broker) {
        return world.link.host(name + "-" + broker);
    }

    @Override
    public void onProcessCreated(ClusterBroker.Incarnation incarnation, Executor io) {
        int id = incarnation.broker().id;
        copies.put(id, new MirrorCopies(incarnation.replicas, id, world.scheduler.clock(),
                (shard, _, to, port, listener) -> new SimulatedLink(host(id), (SimulatedShard) shard,
                        world.link.host(to), port, listener),
                (_, change, done) -> submit(change, done)));
        host(id).listen(SimulatedLink.PORT, incarnation.first(),
                connection -> new SourceEndpoint(world, this, incarnation, connection));
    }

    @Override
    public void onDelta(ClusterBroker.Incarnation incarnation, ClusterDelta delta) {
        Objects.requireNonNull(copies.get(incarnation.broker().id)).onDelta(delta);
    }

    /** Some changes time out, and are decided afterwards. */
    private void submit(MirrorChange change, Consumer<MirrorResponse> done) {
        SimulatedShard controller = cluster.controller.shard();
        if (world.random.oneIn(6)) {
            done.accept(ChangeMirror.refused(Errors.REQUEST_TIMED_OUT, "no response"));
            controller.schedule(world.random.nextInt(LATE_COMMAND_MS), () -> decide(change));
        } else {
            controller.schedule(world.random.nextInt(COMMAND_MS), () -> done.accept(decide(change)));
        }
    }

    MirrorResponse decide(MirrorChange change) {
        return cluster.controller.decide(
                (image, context) -> ChangeMirror.decide(image, MirrorOperator.MIRROR, change, context));
    }

    /** Asks all brokers for the progress of their copies. */
    void progress(Consumer<CopyProgress> listener) {
        copies.values().forEach(each -> each.progress(MirrorOperator.MIRROR, all -> all.forEach(listener)));
    }

    // ---- the topic

    void createTopic(Uuid id) {
        List<MetadataRecord> records = new ArrayList<>(List.of(Events.topic(id, TOPIC)));
        for (int number = 0; number < world.seed.partitions(); number++)
            records.add(Events.created(Events.partition(id, number, number, 1 - number, 2)));
        cluster.controller.commit(records);
        configure(true);
        trackTopic();
    }

    void configure(boolean losesRecords) {
        cluster.controller.commit(List.of(Events.config(ConfigResourceType.TOPIC, TOPIC,
                world.seed.topicConfigs(cluster.seed, losesRecords))));
    }

    /** Directs faults and checks at the topic that has the name now. */
    void trackTopic() {
        Uuid id = Objects.requireNonNull(image().topics().topic(TOPIC)).id();
        cluster.partitions.clear();
        for (int number = 0; number < world.seed.partitions(); number++)
            cluster.partitions
                    .add(new SimulatedPartition(new TopicIdPartition(id, number, TOPIC), new History()));
    }

    ClusterImage image() {
        return cluster.controller.image();
    }

    Uuid topicId() {
        return id(0).topicId();
    }

    int era() {
        return Era.of(metadata(0).leaderEpoch());
    }

    boolean isReadOnly() {
        return image().mirrors().isReadOnly(topicId());
    }

    private TopicIdPartition id(int partition) {
        return cluster.partitions.get(partition).id();
    }

    PartitionImage metadata(int partition) {
        return cluster.partitions.get(partition).in(image());
    }

    /** Returns the replica of a registered process, unless its log cannot be read now. */
    @Nullable
    Partition replica(int broker, int partition) {
        ClusterBroker.Incarnation process = cluster.broker(broker).incarnation();
        BrokerImage known = image().brokers().broker(broker);
        return process == null || known == null || known.epoch() != process.epoch()
                || cluster.broker(broker).hasLostItsDisk() ? null : process.readable(id(partition));
    }

    /** Returns the log of the replica that leads in the newest epoch, if one does. */
    @Nullable
    PartitionLog leaderLog(int partition) {
        PartitionImage now = metadata(partition);
        Partition here = now.hasLeader() ? replica(now.leader(), partition) : null;
        return here != null && here.isLeader() && leaderEpoch(here) == now.leaderEpoch() ? here.log() : null;
    }

    static int leaderEpoch(Partition here) {
        return Objects.requireNonNull(here.registration()).leaderEpoch();
    }

    /** Runs a task on the shard of a broker's replica, if that considers itself the leader. */
    void ifLeading(int broker, int partition, Consumer<Partition> task) {
        ClusterBroker.Incarnation process = broker < 0 ? null : cluster.broker(broker).incarnation();
        if (process == null)
            return;
        TopicIdPartition id = id(partition);
        ShardReplicas on = process.replicas.of(id.topicPartition());
        on.shard().execute(() -> {
            if (on.find(id) instanceof ShardReplicas.PartitionLookup.Hosted(Partition here)
                    && here.isLeader())
                task.accept(here);
        });
    }

    // ---- the load

    @Override
    public List<String> topics() {
        return List.of(TOPIC);
    }

    /** {@link MirrorFaults} deletes records, and only at the source. */
    @Override
    public boolean losesRecords() {
        return false;
    }

    /** Replaces the writers with new ones, which have the same producer ids in both clusters. */
    @Override
    public void begin(ClusterWorld own) {
        stop();
        writers.clear();
        for (int i = 0; i < WRITERS * own.partitions.size(); i++)
            writers.add(new SiteWriter(world, this, i / WRITERS, i % WRITERS));
    }

    /** Stops the writers at once; their transactions stay open. */
    @Override
    public void stop() {
        writers.forEach(SiteWriter::stop);
    }

    /** Lets the writers end their transactions, and then stop. */
    void finish() {
        writers.forEach(SiteWriter::finish);
    }

    @Override
    public boolean isIdle(ClusterWorld own) {
        return writers.stream().allMatch(SiteWriter::isStopped);
    }

    /** Checks that each acknowledged record exists once; compaction may have removed it. */
    @Override
    public void compare(SimulatedPartition partition, List<History.ObservedRecord> log) {
        for (History.Acknowledged each : partition.history().acknowledged()) {
            List<Long> offsets = log.stream().filter(found -> found.value() == each.value())
                    .map(History.ObservedRecord::offset).toList();
            if (!offsets.equals(List.of(each.offset())) && !(world.seed.isCompacted() && offsets.isEmpty()))
                throw new AssertionError(each + " of " + partition + " is at the offsets " + offsets);
            world.count(Situation.WRITE_AFTER_PROMOTION);
        }
    }
}
