package io.tidemark.broker.sim;

import io.tidemark.replication.log.Batches;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.partition.History;
import io.tidemark.sim.SeededRandomness;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.SimpleRecord;

/**
 * Producers that overwrite a few keys in partitions that are compacted on each disk and in remote storage. In the end a
 * reader must find the newest committed record of each key, and no other one in what only the store has.
 */
final class CompactedTieredClients implements Workload {
    private static final int KEYS = 40;
    private static final int VALUE_BYTES = 60;

    private final List<CarelessProducer> producers = new ArrayList<>();
    private final List<WholeLogReader> readers = new ArrayList<>();
    private long storedMs = Long.MAX_VALUE;

    @Override
    public List<String> topics() {
        return List.of("t");
    }

    @Override
    public boolean losesRecords() {
        return false;
    }

    @Override
    public boolean hasRemoteStorage() {
        return true;
    }

    @Override
    public boolean isCompacted() {
        return true;
    }

    @Override
    public Map<String, String> settings(ClusterSeed seed) {
        SeededRandomness random = new SeededRandomness(seed.seed()).fork("compacted remote storage");
        return Map.of("remote.storage.enable", "true", "cleanup.policy", "compact",
                "min.cleanable.dirty.ratio", "0",
                "segment.ms", "" + (100 + random.nextInt(400)), "local.retention.bytes",
                "" + random.nextInt(3_000));
    }

    @Override
    public void begin(ClusterWorld world) {
        for (SimulatedPartition each : world.partitions) {
            producers.add(new CarelessProducer(world, each, (values, _) -> batchOf(values, world)));
            readers.add(new WholeLogReader(world, each));
        }
    }

    /** Some keys are written often, and others seldom. */
    private static int keyOf(int value) {
        return value % KEYS * (value % 7) / 3;
    }

    private static ByteBuffer batchOf(int[] values, ClusterWorld world) {
        return Batches.keyed(Compression.NONE, -1, 0, false, Arrays.stream(values)
                .mapToObj(value -> new SimpleRecord(world.scheduler.clock().wallMs(),
                        ByteBuffer.allocate(Integer.BYTES).putInt(keyOf(value)).array(),
                        ByteBuffer.allocate(VALUE_BYTES).putInt(value).array()))
                .toArray(SimpleRecord[]::new));
    }

    long remoteReads() {
        return readers.stream().mapToLong(WholeLogReader::remoteReads).sum();
    }

    @Override
    public void stop() {
        producers.forEach(CarelessProducer::stop);
    }

    @Override
    public boolean isIdle(ClusterWorld world) {
        if (!world.partitions.stream().allMatch(each -> TieredClients.isAllStored(world, each)))
            return false;
        storedMs = Math.min(storedMs, world.nowMs());
        return readers.stream().allMatch(each -> hasReadCompactedLog(world, each));
    }

    private boolean hasReadCompactedLog(ClusterWorld world, WholeLogReader reader) {
        PartitionLog log = TieredClients.leaderLog(world, reader.partition());
        if (log == null || !reader.hasReadAll(storedMs, log.logEndOffset()))
            return false;
        List<Integer> storedKeys = reader.records().stream()
                .filter(each -> each.offset() < log.logStartOffset())
                .map(each -> keyOf(each.value())).toList();
        return storedKeys.size() == storedKeys.stream().distinct().count();
    }

    @Override
    public void compare(SimulatedPartition partition, List<History.ObservedRecord> log) {
        throw new AssertionError(
                "the logs of the replicas of " + partition + " differ, and are not compared");
    }

    @Override
    public void checkFinalState(ClusterWorld world) {
        for (WholeLogReader each : readers) {
            Map<Integer, History.ObservedRecord> expected = newest(
                    each.partition().history().committed().values());
            if (!newest(each.records()).equals(expected))
                throw new AssertionError(
                        "a reader of " + each.partition() + " has found " + newest(each.records())
                                + ", and not " + expected);
        }
        world.remoteStorage().requireNoOrphans();
    }

    private static Map<Integer, History.ObservedRecord> newest(Collection<History.ObservedRecord> records) {
        Map<Integer, History.ObservedRecord> newest = new TreeMap<>();
        records.forEach(each -> newest.merge(keyOf(each.value()), each,
                (one, other) -> one.offset() > other.offset() ? one : other));
        return newest;
    }
}
