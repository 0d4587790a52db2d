package io.tidemark.broker.sim.load;

import static io.tidemark.broker.sim.load.OverloadSeed.MIB;

import io.tidemark.broker.sim.load.OverloadSeed.Links;
import io.tidemark.replication.request.ProduceRequest;
import java.util.List;

/**
 * Two connections flood a leader, one a single partition and one all the others, and the disks of all brokers are equally
 * slow. Dirty bytes stay within their limit, both get the same part of the disk, a light writer stays fast, and no follower
 * leaves. Afterwards the leader takes a burst at full speed again.
 */
public final class SlowDisks extends OverloadScenario {
    private static final long DISK_BYTES_PER_SECOND = 2L * MIB;
    private static final long MEASURED_MS = LAG_MS + 2_000;

    @Override
    OverloadSeed adapt(OverloadSeed any) {
        return new OverloadSeed(any.seed(), new Links(64L * MIB, 0, 2),
                new OverloadSeed.Writers(0, any.writers().acks(),
                        Math.min(any.writers().batchBytes(), 100_000), 0),
                1 + Math.max(12, any.partitions()), 1, any.shards(), any.memoryBytes());
    }

    @Override
    String minAcks() {
        return "0";
    }

    /** The dirty bytes of a deleted segment would never be written. */
    @Override
    long retainedBytes() {
        return 4_096L * MIB;
    }

    @Override
    long diskBytesPerSecond(OverloadSeed seed, int broker) {
        return DISK_BYTES_PER_SECOND;
    }

    @Override
    void run(OverloadWorld world) {
        List<StoredBatches> partitions = world.ledBy(0);
        WriterLoad flood = new WriterLoad(world.seed.seed() % 2 == 0 ? 1 : ProduceRequest.ALL,
                world.seed.writers().batchBytes(), 5 * DISK_BYTES_PER_SECOND);
        PipeliningWriter narrow = world.startWriter(partitions.subList(0, 1), flood);
        PipeliningWriter wide = world.startWriter(partitions.subList(1, partitions.size()), flood);
        world.runFor(4_000);
        PipeliningWriter light = world.startLightWriter();
        PipeliningWriter lightInFlood = world.startWriter(partitions, new WriterLoad(1, 200, 4_000));
        long narrowBefore = narrow.acknowledgedBytes();
        long wideBefore = wide.acknowledgedBytes();
        world.requireRate(DISK_BYTES_PER_SECOND * 8 / 10, MEASURED_MS);
        requireEqualParts(narrow.acknowledgedBytes() - narrowBefore, wide.acknowledgedBytes() - wideBefore,
                world.seed.shards());
        requireP99(light, 100);
        requireP99(lightInFlood, 100);

        narrow.stop();
        wide.stop();
        world.runFor(10_000);
        narrow.setRate(4 * DISK_BYTES_PER_SECOND);
        world.requireRate(3 * DISK_BYTES_PER_SECOND, 500);
    }

    /** Each shard keeps its own account of a connection, so one that writes to all shards gets a part on each. */
    private static void requireEqualParts(long narrowBytes, long wideBytes, int shards) {
        if (wideBytes > 1.25 * shards * narrowBytes || narrowBytes > 1.25 * wideBytes)
            throw new AssertionError(
                    "a connection has written " + narrowBytes + " bytes to one partition, and another "
                            + wideBytes + " to many");
    }
}
