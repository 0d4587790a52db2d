package io.tidemark.broker.sim;

import io.tidemark.replication.objectstore.CrashingStore;
import io.tidemark.replication.objectstore.DirectoryStore;
import io.tidemark.replication.objectstore.FakeWriter;
import io.tidemark.replication.objectstore.ObjectStore;
import io.tidemark.replication.objectstore.StoreHealth;
import io.tidemark.replication.objectstore.Transfers;
import io.tidemark.replication.partition.ReplicaContext;
import io.tidemark.replication.throttle.BackgroundCopyThrottle;
import io.tidemark.replication.tier.CacheFiles;
import io.tidemark.replication.tier.FaultyStore;
import io.tidemark.replication.tier.PartitionFolder;
import io.tidemark.replication.tier.RemoteLocation;
import io.tidemark.replication.tier.RemoteLog;
import io.tidemark.replication.tier.RemoteReads;
import io.tidemark.replication.tier.ShardTier;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedDisk;
import io.tidemark.sim.SimulatedShard;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.Executor;
import org.apache.kafka.common.TopicIdPartition;

/**
 * The remote storage of a simulated cluster, on a disk of its own that outlives the brokers. Its requests fail before or
 * after they were carried out, it is away for a while, its listings lack objects, and brokers crash while they use it.
 */
final class SharedStore {
    private static final Path ROOT = Path.of("/remote");
    private static final Path CACHE = Path.of("/cache");
    private static final int THREADS = 2;
    private static final int MAX_WAITING = 20;
    private static final int CACHE_BYTES = 4_000;
    private static final int KEY_TABLE_BYTES = 1_000;
    private static final int MAX_DELAY_MS = 60;
    private static final int MAX_TIDYING_MS = 30_000;
    private static final int MAX_CALM_MS = 1_500;
    private static final int MAX_REQUESTS_UNTIL_CRASH = 12;

    private final ClusterWorld world;
    private final SeededRandomness random;
    private final DirectoryStore objects;
    private final FaultyStore faulty;
    private final SimulatedShard shard;
    private final long crashesUntilMs;
    private int requestsUntilCrash;
    private boolean isHealed;

    SharedStore(ClusterWorld world) {
        this.world = world;
        random = world.random.fork("remote storage");
        objects = open(world);
        faulty = new FaultyStore(objects, world.seed.seed());
        shard = world.scheduler.shard("remote storage");
        crashesUntilMs = world.nowMs() + world.seed.chaosMs();
        shard.execute(this::next);
    }

    private static DirectoryStore open(ClusterWorld world) {
        SimulatedDisk disk = new SimulatedDisk(world.seed.seed()).withClock(world.scheduler.clock());
        try {
            disk.createDirectories(ROOT);
            return DirectoryStore.open(disk, ROOT, world.scheduler.clock(), world.random.fork("uploads"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Adds the remote storage to the context of the replicas of a broker's shard. */
    ReplicaContext extend(ReplicaContext context, ClusterBroker.Incarnation incarnation, int number) {
        SimulatedDisk disk = incarnation.disk();
        try {
            disk.createDirectories(CACHE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        String name = incarnation.process + " remote " + number;
        Executor uploads = incarnation.process.pool(name + " uploads", THREADS, MAX_WAITING, MAX_DELAY_MS);
        Executor downloads = incarnation.process.pool(name + " downloads", THREADS, MAX_WAITING,
                MAX_DELAY_MS);
        ObjectStore store = new CrashingStore(faulty, disk, () -> isCrashDue(incarnation));
        StoreHealth health = new StoreHealth(context.clock());
        RemoteReads.Settings settings = new RemoteReads.Settings(store, health, downloads,
                new CacheFiles(disk, CACHE),
                () -> CACHE_BYTES, unlimited(context));
        return context.with(new ShardTier(context.clock(), random.fork(name), store,
                new FakeWriter("cluster", "broker " + incarnation.broker().id),
                new Transfers(context.shard(), uploads, health), unlimited(context), unlimited(context),
                () -> KEY_TABLE_BYTES, new RemoteReads(context.shard(), context.clock(), settings),
                50 + random.nextInt(300)));
    }

    /** Returns what is stored of a partition, without faults. */
    RemoteLog contentOf(TopicIdPartition partition) {
        try {
            return PartitionFolder
                    .manifests(objects, new RemoteLocation(partition, partition.topic()).folder()).log();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Deletes the orphans of a partition, as {@code tidemark tier sweep} does, and returns what is left. */
    PartitionFolder sweep(TopicIdPartition partition) {
        String folder = new RemoteLocation(partition, partition.topic()).folder();
        try {
            // No election is unclean, but compaction on a leader's disk may have moved the border between two epochs.
            boolean withDiverged = world.clients.isCompacted();
            objects.delete(PartitionFolder.list(objects, folder, "").orphans(withDiverged).stream()
                    .map(each -> folder + each).toList());
            return PartitionFolder.list(objects, folder, "");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Checks that after a sweep each partition has one claim, one manifest, its segments, and nothing else, except
     * what stays for a day after a power failure.
     */
    void requireNoOrphans() {
        for (SimulatedPartition partition : world.partitions) {
            for (long untilMs = world.nowMs() + MAX_TIDYING_MS; hasOrphans(partition.id()); world
                    .runFor(100)) {
                if (world.nowMs() > untilMs)
                    throw new AssertionError(
                            partition + " is " + contentOf(partition.id()) + ", and the store has "
                                    + sweep(partition.id()).names());
            }
        }
    }

    private boolean hasOrphans(TopicIdPartition partition) {
        PartitionFolder left = sweep(partition);
        try {
            Set<String> former = left.formerObjects();
            long objects = left.names().stream()
                    .filter(each -> !each.endsWith(".snapshot") && !former.contains(each)).count();
            return objects != 3 + 2L * contentOf(partition).segmentCount();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns how many requests have failed. */
    long failures() {
        return faulty.failures();
    }

    // ---- faults

    private void next() {
        if (isHealed)
            return;
        switch (random.nextInt(11)) {
            case 0 -> faulty.failOneIn(3);
            case 1 -> faulty.failOneIn(4 + random.nextInt(30));
            case 2 -> faulty.beginOutageOneIn(20, 10);
            case 3 -> faulty.takeDown();
            case 4, 5 -> requestsUntilCrash = 1 + random.nextInt(MAX_REQUESTS_UNTIL_CRASH);
            case 6 -> world.partitions.forEach(each -> sweep(each.id()));
            case 7 -> faulty.shortenListings(1, FaultyStore::withoutNewestManifest);
            case 8 -> faulty.shortenListings(1 + random.nextInt(5),
                    listing -> listing.subList(0, random.nextInt(listing.size() + 1)));
            default -> faulty.heal();
        }
        shard.schedule(random.nextInt(MAX_CALM_MS), this::next);
    }

    private boolean isCrashDue(ClusterBroker.Incarnation incarnation) {
        return requestsUntilCrash > 0 && --requestsUntilCrash == 0 && world.nowMs() < crashesUntilMs
                && world.mayCrash(incarnation.broker());
    }

    /** Makes all requests fail, until {@link #heal}. */
    void takeDown() {
        isHealed = true;
        faulty.takeDown();
    }

    /** Ends all faults. */
    void heal() {
        isHealed = true;
        requestsUntilCrash = 0;
        faulty.heal();
    }

    private static BackgroundCopyThrottle unlimited(ReplicaContext context) {
        return new BackgroundCopyThrottle(1, () -> Long.MAX_VALUE, context.clock().monotonicNanos());
    }
}
