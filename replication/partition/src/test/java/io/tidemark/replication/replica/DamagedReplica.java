package io.tidemark.replication.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.port.Disk;
import io.tidemark.replication.compaction.LogCleaning;
import io.tidemark.replication.log.Batches;
import io.tidemark.replication.log.DirtyPart;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.LogConfig.Retention;
import io.tidemark.replication.log.LogConfig.Rolling;
import io.tidemark.replication.partition.History;
import io.tidemark.replication.partition.OneReplica;
import io.tidemark.replication.partition.RepairReads;
import io.tidemark.replication.record.LogRead;
import io.tidemark.replication.record.LogRegion;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.repair.FetchedBatches;
import io.tidemark.replication.repair.RepairRequest;
import io.tidemark.replication.repair.RepairResponse;
import io.tidemark.replication.request.FetchReader;
import io.tidemark.replication.request.FetchedPartition;
import io.tidemark.replication.request.PartitionFetch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** A leader with damaged files, and a follower from which it is repaired. */
final class DamagedReplica {
    static final int OTHER = 2;
    static final LogConfig CONFIG = LogConfig.DEFAULT
            .with(new Rolling(2_000, Long.MAX_VALUE, 0, 10 << 20, 200)).with(Retention.FOR_EVER);

    private final Path directory;

    final OneReplica it;
    final OneReplica other;

    /** The requests for batches so far. */
    final List<RepairRequest> requests = new ArrayList<>();

    /** Whether the other replica can be reached. */
    boolean isReachable = true;

    /** What is sent instead of the other replica's batches, by a third replica. */
    Consumer<ByteBuffer> spoil = _ -> {};
    /** The newest value of each key. */
    final Map<String, Integer> newest = new TreeMap<>();
    private int written;

    DamagedReplica(LogConfig config) {
        this(config, Path.of("/data"));
    }

    /** @param paths the log directories of the leader */
    DamagedReplica(LogConfig config, Path... paths) {
        directory = paths[0].resolve("t-0");
        it = new OneReplica(config, 1, List.of(paths));
        other = new OneReplica(config, 1);
        connect();
        it.lead(1, OneReplica.SELF);
        other.follow(3, 1);
    }

    DamagedReplica() {
        this(CONFIG);
    }

    /** Lets the replica request batches from the others. */
    void connect() {
        it.repairs = this::fetch;
    }

    private void fetch(RepairRequest request, Consumer<RepairResponse> response) {
        requests.add(request);
        it.scheduler.runForMs(0, 0);
        it.shard.execute(() -> response.accept(respond(request)));
    }

    private RepairResponse respond(RepairRequest request) {
        if (!isReachable)
            return new RepairResponse.Unavailable();
        if (request.excluded().contains(OTHER))
            return new RepairResponse.NoCopy();
        FetchedBatches copy = other.call(() -> RepairReads.read(other.partition, request));
        if (copy == null)
            return new RepairResponse.NoCopy();
        ByteBuffer bytes = copy.records();
        boolean isThird = !request.excluded().contains(3);
        ByteBuffer before = ByteBuffer.allocate(bytes.limit()).put(bytes.duplicate()).flip();
        if (isThird)
            spoil.accept(bytes);
        return new RepairResponse.Batches(bytes.equals(before) ? OTHER : 3, bytes, copy.endOffset());
    }

    /** Writes records with a few keys, each in a batch of its own, and flushes them. */
    DamagedReplica withKeys(int records) {
        for (int i = 0; i < records; i++) {
            String key = "key " + written * 7 % 11;
            byte[] value = new byte[100 + written * 13 % 150];
            ByteBuffer.wrap(value).putInt(++written);
            it.produce(1, Batches.keyed(Compression.NONE, RecordBatch.NO_PRODUCER_ID, 0, false,
                    new SimpleRecord(it.scheduler.clock().wallMs(), key.getBytes(StandardCharsets.UTF_8),
                            value)));
            newest.put(key, written);
        }
        copyToOther();
        flush();
        return this;
    }

    /** Compacts one of the two logs. */
    static void compact(OneReplica replica) throws IOException {
        DirtyPart part = replica.call(replica.log::dirtyPart);
        if (part == null)
            throw new AssertionError("nothing to compact");
        LogCleaning cleaning = replica.call(() -> new LogCleaning(replica.log, part, 1 << 20));
        while (cleaning.stage() != LogCleaning.Stage.DONE) {
            if (cleaning.stage().isOnShard())
                replica.run(cleaning::onShard);
            else
                cleaning.onIo();
        }
        cleaning.close();
        replica.run(() -> cleaning.end(null));
        replica.store.checkpoint();
    }

    /** Returns the newest value of each key that consumers read. */
    Map<String, Integer> readNewest() {
        Map<String, Integer> found = new TreeMap<>();
        for (ByteBuffer batch : readAll())
            for (Record each : MemoryRecords.readableRecords(batch.slice()).records())
                found.put(StandardCharsets.UTF_8.decode(each.key()).toString(), each.value().getInt());
        return found;
    }

    /** Writes batches of different sizes, which the other replica copies, and flushes them. */
    DamagedReplica with(int batches) {
        for (int i = 0; i < batches; i++) {
            byte[][] values = new byte[1 + written % 3][60 + written * 7 % 200];
            ByteBuffer.wrap(values[0]).putInt(written++);
            it.produce(1, Batches.of(it.scheduler.clock().wallMs(), values));
        }
        copyToOther();
        flush();
        return this;
    }

    void copyToOther() {
        while (other.log.logEndOffset() < it.log.logEndOffset()) {
            LogRead read = it
                    .call(() -> it.log.read(other.log.logEndOffset(), Long.MAX_VALUE, 1 << 20, true));
            ByteBuffer bytes = History.bytes(((LogRead.Records) read).region());
            other.run(() -> {
                other.log.appendAsFollower(bytes);
                other.log.write();
            });
        }
    }

    void flush() {
        for (OneReplica each : List.of(it, other)) {
            each.run(() -> {
                each.log.flush();
                each.log.advanceHighWatermark(each.log.logEndOffset());
            });
            each.store.checkpoint();
        }
    }

    // ---- files

    /** The segments' files, oldest first. */
    List<Path> segments() {
        return files().keySet().stream().map(directory::resolve).toList();
    }

    /** The content of the segments' files. */
    Map<String, ByteBuffer> files() {
        Map<String, ByteBuffer> found = new TreeMap<>();
        try {
            for (Disk.Entry entry : it.disk.list(directory)) {
                if (!entry.name().endsWith(".log"))
                    continue;
                Path path = directory.resolve(entry.name());
                ByteBuffer bytes = ByteBuffer.allocate((int) it.disk.size(path));
                try (var file = it.disk.open(path, Disk.Mode.READ)) {
                    file.read(bytes, 0);
                }
                found.put(entry.name(), bytes.flip());
            }
        } catch (IOException e) {
            throw new AssertionError(e);
        }
        return found;
    }

    /** Overwrites bytes of a file durably, like another program. */
    void overwrite(Path file, int position, byte[] bytes) {
        try (var open = it.disk.open(file, Disk.Mode.APPEND)) {
            open.overwrite(ByteBuffer.wrap(bytes), position);
            open.force();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    // ---- readers

    static PartitionFetch fetchFrom(long offset) {
        return new PartitionFetch(new FetchReader.Consumer(false, false), offset, PartitionFetch.NO_EPOCH,
                PartitionFetch.NO_EPOCH, 1 << 20);
    }

    /** Reads the whole log as a consumer that fetches again while it gets nothing; fails at an error. */
    List<ByteBuffer> readAll() {
        List<ByteBuffer> found = new ArrayList<>();
        long offset = it.log.logStartOffset();
        int inVain = 0;
        while (offset < it.log.highWatermark()) {
            long from = offset;
            FetchedPartition fetched = it.call(() -> it.partition.fetch(
                    fetchFrom(from),
                    true));
            assertThat(fetched.error()).isEqualTo(Errors.NONE);
            LogRegion records = fetched.records();
            if (records == null) {
                assertThat(++inVain).as("reads without records at offset " + from).isLessThan(50);
                it.passMs(50);
                continue;
            }
            ByteBuffer bytes = History.bytes(records);
            RecordBatch batch = new RecordBatch();
            for (int at = 0; at < bytes.limit(); at += batch.sizeInBytes()) {
                batch.wrap(bytes, at);
                assertThat(batch.isIntact()).isTrue();
                found.add(bytes.slice(at, batch.sizeInBytes()));
                offset = batch.nextOffset();
            }
        }
        return found;
    }
}
