package io.tidemark.broker.replica;

import io.tidemark.broker.api.FanOut;
import io.tidemark.broker.placement.ShardPlacement;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.TopicConfig;
import io.tidemark.common.config.key.LogKeys;
import io.tidemark.common.config.key.ThrottleKeys;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ConfigResource;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicDelta;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.image.TopicsImage;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.common.metadata.record.MirroredTopicChanged;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.FaultHandler;
import io.tidemark.common.port.Shard;
import io.tidemark.common.task.Countdown;
import io.tidemark.replication.directory.LogStore;
import io.tidemark.replication.isr.FollowerLinks;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.metadata.Mirroring;
import io.tidemark.replication.metadata.PartitionRegistration;
import io.tidemark.replication.partition.FetchSchedule;
import io.tidemark.replication.partition.ReplicaContext;
import io.tidemark.replication.repair.DamageListener;
import io.tidemark.replication.repair.RepairSource;
import io.tidemark.replication.shard.ShardPartitions;
import io.tidemark.replication.throttle.BackgroundCopyThrottle;
import io.tidemark.replication.throttle.BalanceThrottle;
import io.tidemark.replication.throttle.CleanerConfig;
import io.tidemark.replication.throttle.ReplicationThrottle;
import io.tidemark.replication.throttle.ReplicationThrottles;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages all partitions of this broker, across its shards. {@link #onDelta} and {@link #onRegistered} are called on
 * the shard that replays the metadata; the changes of a partition reach its shard in the order of the deltas. The
 * other methods are safe on any thread.
 */
public final class ReplicaHost {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaHost.class);

    /**
     * The dependencies of the host.
     *
     * @param shards the shards that own the partitions
     * @param placement which of them owns a partition; the store gives each log the environment of that shard
     * @param store the open log store
     * @param io threads that may block
     * @param cache the newest metadata
     * @param fetches schedules the fetches for the followers of a shard, by its index in {@code shards}
     * @param proposals sends requests to change ISRs
     * @param repairs gets intact batches from other brokers for the replicas of a shard, by its index
     * @param damages receives which replicas are damaged
     * @param extension adds to the context of a shard, by its index
     */
    public record Dependencies(NodeConfig node, List<? extends Shard> shards, ShardPlacement placement,
            LogStore store, Executor io,
            Clock clock,
            FaultHandler faults, MetadataCache cache, IntFunction<FetchSchedule> fetches,
            AlterPartitionSender.ControllerChannel proposals, IntFunction<RepairSource> repairs,
            DamageListener damages, ContextExtension extension) {}

    /** Adds to the context of the replicas of a shard. */
    public interface ContextExtension {
        ReplicaContext extend(ReplicaContext context, int shard);
    }

    private final Dependencies dependencies;
    private final int brokerId;
    private final BrokerLimits limits;
    private final LogQueues queues;
    private final BackgroundCopyThrottle moves;
    private final @Nullable CleanerConfig cleanings;
    private final BackgroundCopyThrottle scrubs;
    private final List<ShardReplicas> shards = new ArrayList<>();
    private final PreferredDirectories preferred;
    private final ReplicationThrottles throttles;
    private final FollowerLinks followerLinks;
    private final AtomicBoolean isCheckpointing = new AtomicBoolean();
    /** Most topics have equal configs, and share one object. */
    private LogConfig lastLogConfig = LogConfig.DEFAULT;

    private @Nullable KeptReplicas kept;
    private long ownEpoch = -1;
    private boolean isAssigned;
    private boolean hasAppliedImage;

    public ReplicaHost(Dependencies dependencies) {
        this.dependencies = dependencies;
        brokerId = dependencies.node().nodeId();
        queues = new LogQueues(dependencies.store(), dependencies.clock());
        preferred = new PreferredDirectories(dependencies.shards().size());
        limits = new BrokerLimits(dependencies.node(), dependencies.cache(), dependencies.clock(),
                dependencies.shards().size());
        moves = limits.newMoveThrottle();
        cleanings = limits.newCleanerConfig();
        scrubs = limits.newScrubThrottle();
        followerLinks = new FollowerLinks(limits.replication());
        throttles = limits.newReplicationThrottles();
        for (int i = 0; i < dependencies.shards().size(); i++)
            shards.add(onShard(i));
    }

    private ShardReplicas onShard(int index) {
        Shard shard = dependencies.shards().get(index);
        ReplicaContext context = dependencies.extension().extend(
                new ReplicaContext(brokerId, shard, dependencies.clock(), dependencies.io(),
                        dependencies.faults(),
                        new AlterPartitionSender(shard, brokerId, dependencies.cache()::ownBrokerEpoch,
                                dependencies.proposals()),
                        dependencies.cache(), dependencies.fetches().apply(index), limits.replication(),
                        throttles)
                        .with(followerLinks)
                        .with(dependencies.repairs().apply(index), dependencies.damages()),
                index);
        return new ShardReplicas(dependencies.store(), queues, context,
                new ShardPartitions(context, dependencies.node().get(LogKeys.LOG_RETENTION_CHECK_INTERVAL_MS),
                        cleanings, scrubs),
                moves, preferred);
    }

    /** Returns the replicas of the shard that owns a partition. */
    public ShardReplicas of(TopicPartition partition) {
        return shards.get(indexOf(partition));
    }

    /**
     * Runs a task on the shard that owns a partition.
     *
     * @param rejected as for {@link Shard#dispatch}
     */
    public void dispatch(TopicPartition partition, Consumer<ShardReplicas> task, Runnable rejected) {
        ShardReplicas on = of(partition);
        on.shard().dispatch(() -> task.accept(on), rejected);
    }

    /** As {@link #of}, but returns the index in {@link #shards}. */
    public int indexOf(TopicPartition partition) {
        return dependencies.placement().shardOf(partition);
    }

    /** Returns the newest metadata. */
    public ClusterImage image() {
        return dependencies.cache().get();
    }

    public LogStore store() {
        return dependencies.store();
    }

    /** As {@link MetadataCache#isHandedOver}. */
    public boolean isHandedOver(TopicIdPartition partition) {
        return dependencies.cache().isHandedOver(partition);
    }

    public PendingOpenings pendingOpenings() {
        return queues.pendingOpenings();
    }

    /** The replicas of each shard. */
    public List<ShardReplicas> shards() {
        return shards;
    }

    /** Calls {@code read} on each shard, and joins the results on any thread. An overloaded shard adds nothing. */
    public <T> void collect(Function<ShardReplicas, List<T>> read, Consumer<List<T>> done) {
        FanOut.<ShardReplicas, List<T>>run(shards,
                (shard, found) -> shard.shard().dispatch(() -> found.accept(read.apply(shard)),
                        () -> found.accept(List.of())),
                all -> done.accept(all.stream().flatMap(List::stream).toList()));
    }

    /** Returns the limit of what the automatic balance copies to this broker. Thread-safe. */
    public BalanceThrottle balanceThrottle() {
        return throttles.balance();
    }

    // ---- metadata

    /**
     * Keeps the logs of deleted topics from now on; without this they are removed at once. Called before the first delta.
     * The caller runs the {@code DelayedRemovals} of the store's directories.
     */
    public void keepDeletedTopics(Shard metadataShard) {
        kept = new KeptReplicas(dependencies, metadataShard, shards, name -> {
            if (isAssigned)
                onConfig(dependencies.cache().get().topics().topic(name));
        });
    }

    /**
     * Called when the broker has registered with a new broker epoch. Assignments for earlier epochs no longer apply.
     */
    public void onRegistered(long brokerEpoch) {
        inBackground(() -> dependencies.store().recordBrokerEpoch(brokerEpoch));
        ownEpoch = brokerEpoch;
        isAssigned = false;
        applyImage();
    }

    /** Applies a metadata delta. */
    public void onDelta(ClusterDelta delta) {
        updatePlacement(delta);
        dependencies.cache().set(delta.after());
        if (isAssigned && isImageCurrent())
            onChanges(delta);
        else
            applyImage();
    }

    /** Returns whether the machine may have lost power before this process started. */
    boolean mayHaveLostPower() {
        return !dependencies.store().hasAllWrites();
    }

    /** Returns whether the image has the registration of this process. */
    boolean isImageCurrent() {
        return ownEpoch >= 0 && dependencies.cache().ownBrokerEpoch() == ownEpoch;
    }

    /** Applies the complete image once it contains the current broker epoch. */
    private void applyImage() {
        isAssigned = isImageCurrent();
        if (!isAssigned)
            return;
        if (!hasAppliedImage)
            AbsentLogs.addToLost(dependencies.store(), dependencies.cache().get(), brokerId);
        hasAppliedImage = true;
        if (kept != null)
            kept.onImage(dependencies.cache().get());
        applyBrokerConfig();
        TopicsImage topics = dependencies.cache().get().topics();
        shards.forEach(
                each -> each.shard().execute(() -> each.traffic().forget(id -> topics.topic(id) == null)));
        topics.all().forEach(dependencies.placement()::add);
        topics.all().forEach(this::onConfig);
        reportStrays(dependencies.cache().get());
    }

    private void onChanges(ClusterDelta delta) {
        IsrChangeReport.of(delta, brokerId).forEach(sentence -> LOG.info("{}", sentence));
        if (kept != null)
            kept.onDelta(delta);
        // Deletions come first: a log that is still there when a new topic takes its name is kept as a stray.
        delta.topics().values().stream().filter(each -> each.after() == null).forEach(this::unassignAll);
        delta.topics().values().forEach(this::onTopic);
        boolean defaultsChanged = false;
        for (ConfigResource resource : delta.configs()) {
            if (resource.type() == ConfigResourceType.TOPIC)
                onConfig(delta.after().topics().topic(resource.name()));
            defaultsChanged |= resource.equals(ConfigResource.CLUSTER_DEFAULT)
                    || resource.equals(ConfigResource.broker(brokerId));
        }
        if (defaultsChanged) {
            applyBrokerConfig();
            delta.after().topics().all().forEach(this::onConfig);
        }
    }

    private void applyBrokerConfig() {
        shards.forEach(each -> each.shard().execute(each::reconfigured));
        TopicSettings settings = dependencies.cache().settings();
        throttles.leader().setLimit(settings.setForBroker(ThrottleKeys.LEADER_REPLICATION_THROTTLED_RATE)
                .orElse(ReplicationThrottle.UNLIMITED));
        throttles.follower().setLimit(settings.setForBroker(ThrottleKeys.FOLLOWER_REPLICATION_THROTTLED_RATE)
                .orElse(ReplicationThrottle.UNLIMITED));
    }

    private void onTopic(TopicDelta topic) {
        TopicImage after = topic.after();
        if (after == null)
            return;
        SharedSettings settings = settingsOf(after);
        topic.changedPartitions().forEach(number -> {
            if (isOurs(topic.after(number)))
                assign(after, number, settings);
            else if (isOurs(topic.before(number)))
                unassign(id(after, number));
        });
    }

    private void unassignAll(TopicDelta deleted) {
        TopicImage before = deleted.before();
        if (before == null)
            return;
        for (int number = 0; number < before.partitions().size(); number++) {
            TopicIdPartition gone = id(before, number);
            ShardReplicas on = of(gone.topicPartition());
            if (isOurs(before.partitions().get(number)) && (kept == null || !kept.isChanging(before.id())))
                on.assignments().addRemoval(gone, () -> on.topicDeleted(gone, kept != null));
        }
        shards.forEach(each -> each.shard().execute(() -> each.traffic().forget(before.id())));
    }

    private void onConfig(@Nullable TopicImage topic) {
        if (topic == null)
            return;
        SharedSettings settings = settingsOf(topic);
        for (int number = 0; number < topic.partitions().size(); number++) {
            if (isOurs(topic.partitions().get(number)))
                assign(topic, number, settings);
        }
    }

    private boolean isOurs(@Nullable PartitionImage partition) {
        return partition != null && partition.replicas().contains(brokerId);
    }

    private static TopicIdPartition id(TopicImage topic, int number) {
        return new TopicIdPartition(topic.id(), number, topic.name());
    }

    /** The settings that all partitions of a topic share. */
    private record SharedSettings(TopicConfig topic, LogConfig log, TopicThrottle throttle,
            @Nullable MirroredTopicChanged mirrored) {
        @Nullable
        Mirroring mirroring(int partition) {
            return mirrored == null ? null : Mirroring.of(mirrored, partition);
        }
    }

    private SharedSettings settingsOf(TopicImage topic) {
        TopicSettings settings = dependencies.cache().settings();
        TopicConfig config = settings.of(topic.name());
        LogConfig log = settings.logConfig(config);
        if (kept != null)
            log = kept.grace().extend(topic, log);
        if (!log.equals(lastLogConfig))
            lastLogConfig = log;
        return new SharedSettings(config, lastLogConfig, TopicThrottle.of(config, brokerId),
                dependencies.cache().get().mirrors().topic(topic.id()));
    }

    private void assign(TopicImage topic, int number, SharedSettings settings) {
        if (kept != null && kept.withholds(id(topic, number)))
            return;
        PartitionImage partition = topic.partitions().get(number);
        AssignedPartition assignedPartition = new AssignedPartition(id(topic, number), topic.originalName(),
                PartitionRegistration.of(partition, settings.mirroring(number)), settings.log(),
                TopicSettings.minInsyncReplicas(settings.topic(), partition), settings.throttle().of(number));
        of(assignedPartition.partition().topicPartition()).assignments().add(assignedPartition);
    }

    private void unassign(TopicIdPartition gone) {
        ShardReplicas on = of(gone.topicPartition());
        on.assignments().addRemoval(gone, () -> on.unassign(gone));
    }

    /** Logs a warning for each log that belongs to no partition of this broker. They are not deleted. */
    private void reportStrays(ClusterImage image) {
        long strays = dependencies.store().partitions().stream().filter(each -> {
            if (kept != null && kept.isVacating(each.topic()))
                return false;
            TopicImage topic = image.topics().topic(each.topic());
            return topic == null || each.partition() >= topic.partitions().size()
                    || !isOurs(topic.partitions().get(each.partition()));
        }).peek(each -> LOG.warn("The log of {} belongs to no partition assigned to this broker", each))
                .count();
        if (strays > 0)
            LOG.warn(
                    "{} logs belong to no partition assigned to this broker; they are kept, and renamed to"
                            + " *-stray if a new topic needs the name",
                    strays);
    }

    // ---- placement on the shards

    /** Called before the new image is published, so that a request which finds a replica there finds its shard too. */
    private void updatePlacement(ClusterDelta delta) {
        if (shards.size() == 1)
            return;
        // Removals come first, since a new topic may take the name of a deleted one.
        delta.topics().values().forEach(this::removeLostPlacements);
        delta.topics().values().forEach(this::addGainedPlacements);
    }

    private void removeLostPlacements(TopicDelta topic) {
        TopicImage before = topic.before();
        if (before == null)
            return;
        IntStream changed = topic.isDeleted() ? IntStream.range(0, before.partitions().size())
                : topic.changedPartitions();
        changed.filter(number -> isOurs(topic.before(number)) && !isOurs(topic.after(number)))
                .forEach(number -> removePlacement(new TopicPartition(topic.name(), number)));
    }

    private void removePlacement(TopicPartition partition) {
        ShardReplicas owner = of(partition);
        Runnable free = dependencies.placement().remove(partition);
        owner.shard().execute(() -> owner.whenReleased(partition, free));
    }

    private void addGainedPlacements(TopicDelta topic) {
        TopicImage after = topic.after();
        if (after != null && topic.changedPartitions()
                .anyMatch(number -> isOurs(topic.after(number)) && !isOurs(topic.before(number))))
            dependencies.placement().add(after);
    }

    // ---- periodic tasks

    /** Starts the periodic tasks on each shard; they end with the shards. */
    public void begin() {
        for (ShardReplicas each : shards)
            each.shard().execute(each::begin);
        every(shards.getFirst(), limits.checkpointMs(), this::checkpoint);
    }

    private static void every(ShardReplicas replicas, long ms, Runnable what) {
        replicas.shard().schedule(ms, () -> {
            what.run();
            every(replicas, ms, what);
        });
    }

    /** Removes expired segments now, without waiting for {@code log.retention.check.interval.ms}. On any thread. */
    public void applyRetention() {
        for (ShardReplicas each : shards)
            each.shard().execute(each::applyRetention);
    }

    /**
     * Stops all partitions.
     *
     * @param whenReleased runs, on any thread, once nothing uses their logs any more
     */
    public void stop(Runnable whenReleased) {
        Countdown running = new Countdown(shards.size() + (kept == null ? 0 : 1), whenReleased);
        if (kept != null)
            kept.stop(running::countDown);
        for (ShardReplicas each : shards)
            each.shard().execute(() -> each.stop(running::countDown));
    }

    private void checkpoint() {
        if (!dependencies.store().isCheckpointed())
            inBackground(this::writeCheckpoints);
    }

    /** One at a time, or a directory that hangs would take another I/O thread with each interval. */
    private void writeCheckpoints() {
        if (!isCheckpointing.compareAndSet(false, true))
            return;
        try {
            dependencies.store().checkpoint();
        } finally {
            isCheckpointing.set(false);
        }
    }

    /** Runs a write that may be delayed or dropped. */
    private void inBackground(Runnable writing) {
        try {
            dependencies.io().execute(writing);
        } catch (RejectedExecutionException full) {
            LOG.debug("Failed to write the checkpoints or the broker epoch: {}", full.getMessage());
        }
    }
}
