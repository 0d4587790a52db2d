package io.tidemark.broker.balance;

import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.common.config.InternalTopics;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Disk;
import io.tidemark.common.port.Shard;
import io.tidemark.controller.call.BalanceCopy;
import io.tidemark.controller.call.BalanceDirective;
import io.tidemark.controller.call.LoadReport;
import io.tidemark.controller.call.ReplicaLoads;
import io.tidemark.controller.client.BalanceParticipant;
import io.tidemark.replication.directory.LogStore;
import io.tidemark.replication.throttle.BalanceThrottle;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * Reports this broker's load while the active controller asks for it, and limits what the automatic balance copies here.
 * Owned by the shard that applies the metadata, except {@link #status}.
 */
public final class LoadReporter implements BalanceParticipant {
    /** For how long a directive counts, in milliseconds: an active controller that balances sends others meanwhile. */
    static final int LAPSE_MS = 30_000;

    private final Shard shard;
    private final Clock clock;
    private final int brokerId;
    private final List<String> defaultFactorTopics;
    private final Supplier<ClusterImage> image;
    private final BalanceThrottle limit;
    private final Executor io;
    private final ShardDelays delays;
    private final LongFunction<Optional<ReplicaLoads>> scan;
    private Shard.Timer lapse = () -> {};
    private @Nullable ReplicaLoads replicas;
    private boolean isScanning;
    private long scannedNanos;
    private volatile @Nullable BalanceDirective latest;

    /**
     * Creates a reporter that nobody has asked yet.
     *
     * @param shard the one that applies the metadata
     * @param image returns the newest metadata
     * @param limit of the copies to this broker
     * @param io threads that may block
     * @param scan returns the loads of the replicas since so many milliseconds ago, on an I/O thread
     */
    LoadReporter(Shard shard, Clock clock, NodeConfig config, Supplier<ClusterImage> image,
            BalanceThrottle limit,
            Executor io, ShardDelays delays, LongFunction<Optional<ReplicaLoads>> scan) {
        this.shard = shard;
        this.clock = clock;
        brokerId = config.nodeId();
        defaultFactorTopics = InternalTopics.withDefaultFactor(config);
        this.image = image;
        this.limit = limit;
        this.io = io;
        this.delays = delays;
        this.scan = scan;
        scannedNanos = clock.monotonicNanos();
    }

    /**
     * Creates the reporter of a broker.
     *
     * @param shard the one that applies the metadata
     * @param io threads that may block
     */
    public static LoadReporter of(Shard shard, Clock clock, NodeConfig config, MetadataCache images,
            ReplicaHost host, Executor io, LogStore store, Disk disk) {
        return new LoadReporter(shard, clock, config, images, host.balanceThrottle(), io,
                new ShardDelays(shard, clock,
                        host.shards().stream()
                                .map(each -> new ShardDelays.Measured(each.shard(),
                                        () -> each.traffic().isrShrinks()))
                                .toList()),
                new ReplicaLoadScan(config.nodeId(), host, store, disk)::read);
    }

    @Override
    public @Nullable LoadReport report() {
        BalanceDirective directive = latest;
        if (directive == null)
            return null;
        LoadReport.Builder report = LoadReport.newBuilder().setShardDelayNanos(delays.medianNanos())
                .setIsrShrinks(delays.isrShrinks()).setCopiedBytes(limit.copiedBytes())
                .addAllCopies(directive.getCopiesList()).addAllDefaultFactorTopics(defaultFactorTopics);
        if (replicas != null)
            report.setReplicas(replicas);
        return report.build();
    }

    @Override
    public boolean reportsSoon() {
        BalanceDirective directive = latest;
        return directive != null && (directive.getWantsReplicas() || directive.getCopiesCount() > 0);
    }

    /** Returns what the automatic balance is doing, as a sentence; empty while it is off. Safe on any thread. */
    public String status() {
        BalanceDirective directive = latest;
        return directive == null ? "" : directive.getStatus();
    }

    // ---- directives

    @Override
    public void onDirective(BalanceDirective directive) {
        shard.requireOwner(this);
        lapse.cancel();
        if (directive.equals(BalanceDirective.getDefaultInstance())) {
            lapse();
            return;
        }
        latest = directive;
        lapse = shard.schedule(LAPSE_MS, this::lapse);
        limitCopies(directive);
        if (reportsSoon())
            delays.start();
        else
            delays.stop();
        if (!directive.getWantsReplicas())
            replicas = null;
        else if (replicas == null && !isScanning)
            scan();
    }

    /** Ends all that it does, since the broker stops. */
    public void close() {
        shard.requireOwner(this);
        lapse.cancel();
        lapse();
    }

    private void lapse() {
        latest = null;
        replicas = null;
        delays.stop();
        limitCopies(BalanceDirective.getDefaultInstance());
    }

    /** Applies a change of the metadata: a copy that has joined the ISR is limited no longer. */
    public void onDelta(ClusterDelta delta) {
        BalanceDirective directive = latest;
        if (directive != null && directive.getCopiesCount() > 0 && !delta.topics().isEmpty())
            limitCopies(directive);
    }

    private void limitCopies(BalanceDirective directive) {
        Set<TopicIdPartition> limited = new HashSet<>();
        for (BalanceCopy each : directive.getCopiesList()) {
            TopicImage topic = image.get().topics()
                    .topic(new Uuid(each.getTopicIdHigh(), each.getTopicIdLow()));
            if (topic != null && each.getAddedList().contains(brokerId)
                    && isCopied(image.get().topics().partition(topic.id(), each.getPartition())))
                limited.add(new TopicIdPartition(topic.id(), each.getPartition(), topic.name()));
        }
        limit.limit(limited, directive.getCopyBytesPerSecond());
    }

    /** Whether the copy is not in the ISR yet: produce requests would wait for it otherwise. */
    private boolean isCopied(@Nullable PartitionImage partition) {
        return partition != null && !partition.isr().contains(brokerId);
    }

    // ---- partitions

    private void scan() {
        long nowNanos = clock.monotonicNanos();
        long windowMs = TimeUnit.NANOSECONDS.toMillis(nowNanos - scannedNanos);
        scannedNanos = nowNanos;
        isScanning = true;
        try {
            io.execute(() -> {
                Optional<ReplicaLoads> found = scan.apply(windowMs);
                shard.dispatch(() -> onScanned(found), () -> {
                    // The broker has stopped meanwhile.
                });
            });
        } catch (RejectedExecutionException full) {
            isScanning = false;
        }
    }

    private void onScanned(Optional<ReplicaLoads> found) {
        isScanning = false;
        found.ifPresent(loads -> replicas = loads);
    }
}
