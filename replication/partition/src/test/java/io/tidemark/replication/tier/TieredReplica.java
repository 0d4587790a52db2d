package io.tidemark.replication.tier;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.checkpoint.LeaderEpochs;
import io.tidemark.replication.log.Batches;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.LogConfig.Retention;
import io.tidemark.replication.log.LogConfig.Rolling;
import io.tidemark.replication.log.LogConfig.Tiering;
import io.tidemark.replication.objectstore.Contents;
import io.tidemark.replication.objectstore.DirectoryStore;
import io.tidemark.replication.objectstore.FakeWriter;
import io.tidemark.replication.objectstore.ObjectStore;
import io.tidemark.replication.objectstore.StoreHealth;
import io.tidemark.replication.objectstore.Transfers;
import io.tidemark.replication.partition.History;
import io.tidemark.replication.partition.OneReplica;
import io.tidemark.replication.partition.ReplicaContext;
import io.tidemark.replication.producer.AbortedTransaction;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.replication.request.FetchReader;
import io.tidemark.replication.request.FetchedPartition;
import io.tidemark.replication.request.OffsetQuery;
import io.tidemark.replication.request.PartitionFetch;
import io.tidemark.replication.request.ProduceRequest;
import io.tidemark.replication.throttle.BackgroundCopyThrottle;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedDisk;
import io.tidemark.sim.SimulatedScheduler;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.stream.LongStream;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;

/** A replica with 1,000-byte segments, of which only the newest stay on its disk once they are in a store that may fail. */
final class TieredReplica {
    static final int INTERVAL_MS = 1_000;
    static final Retention LOCAL = new Retention(-1, 2_000);
    static final LogConfig CONFIG = LogConfig.DEFAULT
            .with(new Rolling(1_000, Long.MAX_VALUE, 0, 10 << 20, 4_096))
            .with(Retention.FOR_EVER)
            .with(new Tiering(true, LOCAL, true, false, LogConfig.CopyLag.NONE, LogConfig.BacklogLimit.NONE));
    static final List<Path> DIRECTORIES = List.of(Path.of("/data"), Path.of("/other"));
    static final Path CACHE = Path.of("/cache");
    static final RemoteLocation LOCATION = new RemoteLocation(OneReplica.id(), OneReplica.ORIGINAL_NAME);
    static final String FOLDER = LOCATION.folder();

    private static final Path REMOTE = Path.of("/remote");
    private static final int MAX_FETCHES = 20_000;

    /** The store without faults, and as the replica has it. */
    final ObjectStore store;
    final FaultyStore faulty;
    final FakeWriter writer;
    final OneReplica it;
    long keyTableBytes = 1 << 20;
    long cacheBytes = 1 << 20;

    /** Whether the next process has the settings of the store. */
    boolean hasStore = true;
    private int lives;

    TieredReplica(LogConfig config) {
        this(config, newStore(), 1);
    }

    /** Creates a replica with an empty disk, and a store that another one may have used. */
    TieredReplica(LogConfig config, ObjectStore store, long seed) {
        this(config, store, seed, new FakeWriter("cluster", "broker"));
    }

    TieredReplica(LogConfig config, ObjectStore store, long seed, FakeWriter writer) {
        this.store = store;
        this.writer = writer;
        faulty = new FaultyStore(store, seed);
        it = new OneReplica(config, 1, DIRECTORIES, this::withStore);
    }

    static ObjectStore newStore() {
        try {
            SimulatedDisk disk = new SimulatedDisk(1);
            disk.createDirectories(REMOTE);
            return DirectoryStore.open(disk, REMOTE, new SimulatedScheduler(1).clock(),
                    new SeededRandomness(3));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private ReplicaContext withStore(OneReplica replica, ReplicaContext context) {
        if (!hasStore)
            return context;
        try {
            replica.disk.createDirectories(CACHE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Executor io = replica.process.pool("remote", 2, 100, 5);
        StoreHealth health = new StoreHealth(context.clock());
        RemoteReads.Settings reads = new RemoteReads.Settings(faulty, health, io,
                new CacheFiles(replica.disk, CACHE),
                () -> cacheBytes, unlimited());
        return context.with(new ShardTier(context.clock(), new SeededRandomness(++lives), faulty, writer,
                new Transfers(context.shard(), io, health), unlimited(), unlimited(), () -> keyTableBytes,
                new RemoteReads(context.shard(), context.clock(), reads), INTERVAL_MS));
    }

    static BackgroundCopyThrottle unlimited() {
        return new BackgroundCopyThrottle(1, () -> Long.MAX_VALUE, 0);
    }

    long nowMs() {
        return it.scheduler.clock().wallMs();
    }

    /** Makes it the leader and the only replica in sync; with an empty log it asks the store first. */
    void lead(int leaderEpoch) {
        it.lead(leaderEpoch, 1);
        it.passMs(20);
    }

    void write(int records) {
        for (int i = 0; i < records; i++)
            it.produce(1, Batches.of(nowMs(), new byte[100]));
    }

    /** Ends a producer's transaction. */
    void end(long producerId, boolean commits) {
        ByteBuffer marker = Batches.marker(producerId, (short) 0, nowMs(), commits);
        it.run(() -> it.partition.append(new ProduceRequest(marker, AppendOrigin.MARKER, 1, 1_000,
                ProduceRequest.ANY_EPOCH, new OneReplica.ProduceResults())));
    }

    /** Lets it do all that is due. */
    void settle() {
        it.passMs(10 * INTERVAL_MS);
    }

    void reconfigure(LogConfig config) {
        it.run(() -> it.partition.reconfigure(config));
    }

    TierStatus status() {
        return it.call(() -> Objects.requireNonNull(Objects.requireNonNull(it.partition.tiering()).status()));
    }

    // ---- reading

    /** Reads the committed records from an offset on, as a consumer does. */
    List<Record> records(long offset) {
        List<Record> found = new ArrayList<>();
        long next = offset;
        for (int i = 0; next < it.partition.log().lastStableOffset(); i++) {
            assertThat(i).as("fetches, the last one at %d", next).isLessThan(MAX_FETCHES);
            next = fetch(next, found);
            it.passMs(10);
        }
        return found;
    }

    /** Fetches once, and returns the next offset. */
    long fetch(long offset, List<Record> into) {
        FetchedPartition found = it
                .call(() -> it.partition.fetch(new PartitionFetch(new FetchReader.Consumer(true, false),
                        offset, PartitionFetch.NO_EPOCH, PartitionFetch.NO_EPOCH, 500), true));
        assertThat(found.error()).isEqualTo(Errors.NONE);
        if (found.records() == null)
            return offset;
        List<AbortedTransaction> upcoming = new ArrayList<>(found.aborted());
        Set<Long> aborting = new HashSet<>();
        long next = offset;
        for (RecordBatch batch : MemoryRecords.readableRecords(History.bytes(found.records())).batches()) {
            assertThat(next > offset || batch.countOrNull() > 0).as("the first batch has records").isTrue();
            upcoming.stream().filter(each -> each.firstOffset() <= batch.lastOffset())
                    .forEach(each -> aborting.add(each.producerId()));
            upcoming.removeIf(each -> each.firstOffset() <= batch.lastOffset());
            if (batch.isControlBatch())
                aborting.remove(batch.producerId());
            else if (!batch.isTransactional() || !aborting.contains(batch.producerId()))
                batch.forEach(each -> {
                    if (each.offset() >= offset)
                        into.add(each);
                });
            next = batch.nextOffset();
        }
        return next;
    }

    List<Long> offsetsFrom(long offset) {
        return records(offset).stream().map(Record::offset).toList();
    }

    static List<Long> range(long from, long to) {
        return LongStream.range(from, to).boxed().toList();
    }

    /** Looks up an offset, again and again as a client does while the leader downloads something. */
    long find(long timestampMs) {
        OffsetQuery query = new OffsetQuery(timestampMs, PartitionFetch.NO_EPOCH, false, false);
        for (int attempt = 0; attempt < 10
                && it.call(() -> it.partition.findOffset(query)).error() != Errors.NONE; attempt++)
            it.passMs(20);
        return it.call(() -> it.partition.findOffset(query)).offset();
    }

    long earliest() {
        return find(OffsetQuery.EARLIEST);
    }

    // ---- the store

    PartitionFolder folder() throws IOException {
        return PartitionFolder.list(store, FOLDER, "");
    }

    RemoteLog remote() throws IOException {
        return folder().log();
    }

    /** Checks that the store has one manifest, its segments, and nothing else. */
    void assertNothingIsLeftOver() throws IOException {
        PartitionFolder folder = folder();
        List<String> expected = new ArrayList<>(
                List.of(ObjectNames.OWNER, ObjectNames.leader(folder.leaderEpoch()),
                        folder.last(ObjectNames.MANIFEST).orElseThrow()));
        for (RemoteSegment each : folder.log().segments())
            expected.addAll(ObjectNames.objectsOf(each));
        assertThat(folder.names()).containsExactlyInAnyOrderElementsOf(expected);
    }

    /** Begins a leader epoch in the store as another leader of this cluster does. */
    RemotePartition claim(int leaderEpoch) throws IOException {
        RemotePartition objects = new RemotePartition(store, writer, it.scheduler.clock(), LOCATION,
                leaderEpoch);
        objects.load(new RemotePartition.LocalLog(0, 0, new LeaderEpochs()), found -> found);
        return objects;
    }

    /** The names of all objects of segments. */
    List<String> segmentObjects() throws IOException {
        return folder().names().stream().filter(ObjectNames::isOfSegment).toList();
    }

    void delete(List<String> names) throws IOException {
        store.delete(names.stream().map(each -> FOLDER + each).toList());
    }

    /** Lets it try again after the longest pause. */
    void retry() {
        it.passMs(70_000);
    }

    void put(String name) throws IOException {
        store.put(FOLDER + name, Contents.of(ByteBuffer.allocate(1)));
    }
}
