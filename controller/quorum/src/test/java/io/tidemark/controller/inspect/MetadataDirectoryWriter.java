package io.tidemark.controller.inspect;

import com.alipay.sofa.jraft.conf.ConfigurationManager;
import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.option.LogStorageOptions;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.MetadataBatch;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.controller.storage.ImageFile;
import io.tidemark.controller.storage.SegmentLogStorage;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.segment.LogEnvironment;
import io.tidemark.sim.FailingFaultHandler;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedClock;
import io.tidemark.sim.SimulatedDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;

/** Writes the metadata directory of a controller, and keeps the image that it contains. */
final class MetadataDirectoryWriter implements AutoCloseable {
    static final Path LOGS = Path.of("/logs");
    static final Path DIRECTORY = LOGS.resolve(SegmentLogStorage.DIRECTORY_NAME);

    /** Segments so small that a few entries fill one. */
    private static final LogConfig CONFIG = SegmentLogStorage.DEFAULT_CONFIG
            .with(new LogConfig.Rolling(2000, Long.MAX_VALUE, 0, 1 << 20, 200));

    final SimulatedDisk disk = new SimulatedDisk(1);
    private final SegmentLogStorage storage = new SegmentLogStorage(DIRECTORY, new LogEnvironment(disk,
            new SimulatedClock(), new SeededRandomness(1), new FailingFaultHandler(), 16), CONFIG);
    private ClusterImage image = ClusterImage.EMPTY;

    MetadataDirectoryWriter() {
        LogStorageOptions options = new LogStorageOptions();
        options.setConfigurationManager(new ConfigurationManager());
        if (!storage.init(options))
            throw new IllegalStateException("the log was refused");
        image = ClusterImage.EMPTY.replay(List.of(), 1).after();
    }

    ClusterImage image() {
        return image;
    }

    /** Returns the offset of the next entry. */
    long end() {
        return image.endOffset();
    }

    void noOp() {
        append(entry(EntryType.ENTRY_TYPE_NO_OP));
        image = image.replay(List.of(), end() + 1).after();
    }

    void configuration(String... peers) {
        LogEntry entry = entry(EntryType.ENTRY_TYPE_CONFIGURATION);
        entry.setPeers(List.of(peers).stream().map(PeerId::parsePeer).toList());
        append(entry);
        image = image.replay(List.of(), end() + 1).after();
    }

    void beginEpoch(int epoch) {
        batch(epoch, 0, List.of(Events.barrier(epoch)));
    }

    /** Appends a batch that follows the previous one. */
    void events(List<MetadataRecord> records) {
        batch(image.epoch(), image.quorum().nextSequence(), records);
    }

    void batch(int epoch, long sequence, List<MetadataRecord> records) {
        MetadataBatch batch = MetadataBatch.newBuilder().setEpoch(epoch).setSequence(sequence)
                .addAllRecords(records).build();
        bytes(batch.toByteArray());
        image = image.replay(batch, end() + 1).after();
    }

    /** Appends an entry that is not replayed into the image. */
    void bytes(byte[] bytes) {
        LogEntry entry = entry(EntryType.ENTRY_TYPE_DATA);
        entry.setData(ByteBuffer.wrap(bytes));
        append(entry);
    }

    private LogEntry entry(EntryType type) {
        LogEntry entry = new LogEntry(type);
        entry.setId(new LogId(storage.getLastLogIndex() + 1, Math.max(1, image.epoch())));
        return entry;
    }

    private void append(LogEntry entry) {
        if (storage.appendEntries(List.of(entry)) != 1)
            throw new IllegalStateException("not appended");
    }

    /** Writes a snapshot of the whole image; the log may then start anywhere up to there. */
    Path snapshot() throws IOException {
        Path directory = DIRECTORY.resolve("snapshots").resolve("snapshot_" + (end() - 1));
        disk.createDirectories(directory);
        ImageFile.write(disk, directory.resolve(ImageFile.NAME), image);
        return directory;
    }

    void cutPrefix(long firstOffset) {
        storage.truncatePrefix(firstOffset);
    }

    void cutSuffix(long lastOffset) {
        storage.truncateSuffix(lastOffset);
    }

    @Override
    public void close() {
        storage.shutdown();
    }
}
