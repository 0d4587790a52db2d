package io.tidemark.broker.node;

import io.tidemark.broker.net.ClientEviction;
import io.tidemark.broker.net.ClientNetwork;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.replica.PendingOpenings;
import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicDelta;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.image.TopicsImage;
import io.tidemark.common.peer.DelayAllowance;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import io.tidemark.common.system.BoundedPool;
import io.tidemark.controller.call.StallReport;
import io.tidemark.controller.call.StalledDirectory;
import io.tidemark.controller.call.StalledTopic;
import io.tidemark.controller.client.StallSource;
import io.tidemark.replication.directory.LogDirectory;
import io.tidemark.replication.directory.LogStore;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports the broker's stuck shards and stalled disks to the controllers, which decide whether another broker would do
 * better. While a shard is stuck, the standby gets the new connections. If the broker is replaced meanwhile, it evicts
 * its clients. Owned by the shard that applies the metadata.
 */
final class StallMonitor implements StallSource {
    /** The most partitions of one directory in a report. Those that get another leader make room for the rest. */
    static final int MAX_REPORTED_PARTITIONS = 20_000;

    /** Creating many logs at once may show no progress for seconds, even on a healthy disk. */
    static final long MIN_OPENING_STALL_MS = 5_000;

    private static final int CHECK_INTERVAL_MS = 250;
    private static final int MAX_DELAY_MS = 60_000;
    private static final int DELAY_HALF_LIFE_MS = 5_000;
    private static final Logger LOG = LoggerFactory.getLogger(StallMonitor.class);

    private final Clock clock;
    private final StuckShardDetector shards;
    private final LogStore store;
    private final PendingOpenings openings;
    private final MetadataCache images;
    private final Consumer<Boolean> onAnyShardStuck;
    private final Consumer<ClientEviction> evict;
    private final DelayAllowance delays;
    private final DiskProbe probe;
    private final AtomicInteger undrained = new AtomicInteger();
    /** The evictions whose changes of leaders some shard has yet to apply. */
    private final AtomicInteger evictions = new AtomicInteger();

    StallMonitor(NodeEnvironment environment, StuckShardDetector shards, LogStore store,
            PendingOpenings openings, MetadataCache images, ClientNetwork network) {
        this(environment.clock(), shards, store, openings, images,
                onDelay -> new DiskProbe(environment.disk(), store.directories(), environment.clock(),
                        new BoundedPool("disk-probe", 1, 1, environment.faults()), onDelay),
                network::setAnyShardStuck, network::evict);
    }

    /** @param newProbe creates the probe, given the listener for its delays */
    StallMonitor(Clock clock, StuckShardDetector shards, LogStore store, PendingOpenings openings,
            MetadataCache images, Function<LongConsumer, DiskProbe> newProbe,
            Consumer<Boolean> onAnyShardStuck,
            Consumer<ClientEviction> evict) {
        this.clock = clock;
        this.shards = shards;
        this.store = store;
        this.openings = openings;
        this.images = images;
        this.onAnyShardStuck = onAnyShardStuck;
        this.evict = evict;
        delays = new DelayAllowance(clock, MAX_DELAY_MS, DELAY_HALF_LIFE_MS);
        probe = newProbe.apply(delays::observe);
    }

    /** Checks the shards from now on. Heartbeats would not do, since they pause while no controller responds. */
    void watchShards(Shard own) {
        onAnyShardStuck.accept(shards.check() > 0);
        images.setReplacedWhileStuck(evictions.get() > 0);
        own.schedule(CHECK_INTERVAL_MS, () -> watchShards(own));
    }

    @Override
    public @Nullable StallReport report() {
        StallReport.Builder report = StallReport.newBuilder().setStuckMs(shards.check());
        delays.observe(report.getStuckMs());
        images.reportStuckShard(report.getStuckMs());
        if (undrained.get() > 0)
            return null;
        addStalls(report);
        probe.lastBegunMs().ifPresent(ms -> report.setProbeAgeMs(clock.monotonicMs() - ms));
        return report.setRecentDelayMs(delays.recentDelayMs()).build();
    }

    /** The first stall of a report is the longest one that affects any leaders, or else the longest one. */
    private void addStalls(StallReport.Builder report) {
        List<StalledDirectory> stalls = new ArrayList<>();
        for (LogDirectory directory : store.directories())
            addIfStalled(stalls, directory.failure() == null ? directory.writes().stalledMs() : 0,
                    StuckShardDetector.MIN_STUCK_MS,
                    () -> store.partitions().stream()
                            .filter(each -> directory.equals(store.directoryOf(each))));
        addIfStalled(stalls, openings.stalledMs(), MIN_OPENING_STALL_MS, openings::partitions);
        if (stalls.isEmpty())
            return;
        stalls.sort(Comparator.<StalledDirectory, Boolean>comparing(each -> each.getTopicsCount() > 0)
                .thenComparingLong(StalledDirectory::getStalledMs).reversed());
        StalledDirectory worst = stalls.removeFirst();
        stalls.removeIf(each -> each.getTopicsCount() == 0);
        report.setDiskStalledMs(worst.getStalledMs()).addAllTopics(worst.getTopicsList())
                .addAllOtherDirectories(stalls);
    }

    private void addIfStalled(List<StalledDirectory> stalls, long stalledMs, long minMs,
            Supplier<Stream<TopicPartition>> partitions) {
        delays.observe(stalledMs);
        if (stalledMs >= minMs)
            stalls.add(StalledDirectory.newBuilder().setStalledMs(stalledMs)
                    .addAllTopics(leadersAmong(partitions.get())).build());
    }

    private List<StalledTopic> leadersAmong(Stream<TopicPartition> partitions) {
        Map<String, StalledTopic.Builder> topics = new TreeMap<>();
        partitions.filter(this::couldHandOver)
                .limit(MAX_REPORTED_PARTITIONS)
                .forEach(each -> topics
                        .computeIfAbsent(each.topic(), name -> StalledTopic.newBuilder().setName(name))
                        .addPartitions(each.partition()));
        return topics.values().stream().map(StalledTopic.Builder::build).toList();
    }

    private boolean couldHandOver(TopicPartition partition) {
        TopicsImage topics = images.get().topics();
        TopicImage topic = topics.topic(partition.topic());
        PartitionImage known = topic == null ? null : topics.partition(topic.id(), partition.partition());
        return known != null && leads(known) && known.isr().size() > 1;
    }

    private boolean leads(@Nullable PartitionImage partition) {
        return partition != null && partition.leader() == images.brokerId();
    }

    @Override
    public void probeDisks() {
        probe.start();
    }

    /** Called after the shards were given their tasks for a change of the metadata. */
    void onDelta(ClusterDelta delta) {
        boolean isFencing = isUnfenced(delta.before()) && !isUnfenced(delta.after());
        if (isFencing) {
            // No heartbeat unfences the broker while its shards still act as leaders and coordinators.
            undrained.incrementAndGet();
            shards.whenDrained(undrained::decrementAndGet);
        }
        if ((isFencing || delta.topics().values().stream().anyMatch(this::takesLeadership))
                && shards.check() >= StuckShardDetector.WARN_AFTER_MS)
            evictClients();
    }

    private boolean isUnfenced(ClusterImage image) {
        BrokerImage self = image.brokers().broker(images.brokerId());
        return self != null && !self.isFenced();
    }

    private boolean takesLeadership(TopicDelta topic) {
        return !topic.isDeleted() && topic.changedPartitions()
                .anyMatch(each -> leads(topic.before(each)) && !leads(topic.after(each)));
    }

    private void evictClients() {
        if (!images.isReplacedWhileStuck())
            LOG.warn("Closing all connections, since other brokers have taken over");
        images.setReplacedWhileStuck(true);
        onAnyShardStuck.accept(true);
        evict.accept(new ClientEviction(shards::isStuck));
        evictions.incrementAndGet();
        shards.whenDrained(evictions::decrementAndGet);
    }
}
