package io.tidemark.controller.inspect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.image.RandomHistory;
import io.tidemark.common.metadata.record.MetadataBatch;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.controller.storage.ImageFile;
import io.tidemark.controller.storage.LoggedEntry;
import io.tidemark.replication.inspect.Finding;
import io.tidemark.replication.inspect.LogTree;
import io.tidemark.replication.inspect.PartitionFiles;
import io.tidemark.sim.SeededRandomness;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LoadedMetadataTest {
    private static final Path DIRECTORY = MetadataDirectoryWriter.DIRECTORY;

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void theImageIsRightAtEveryPointOfAHistory(long seed) throws Exception {
        SeededRandomness random = new SeededRandomness(seed);
        RandomHistory history = new RandomHistory(random);
        try (MetadataDirectoryWriter node = new MetadataDirectoryWriter()) {
            int epoch = 1;
            long snapshotEnd = 1;
            node.beginEpoch(epoch);
            for (int i = 0; i < 150; i++) {
                List<MetadataRecord> events = withoutBarriers(history.next(node.image()));
                switch (random.nextInt(12)) {
                    case 0 -> node.noOp();
                    case 1 -> node.configuration("a:1", "b:2");
                    case 2 -> node.beginEpoch(++epoch);
                    case 3 -> node.batch(epoch, 999, events);
                    case 4 -> {
                        node.cutPrefix(1 + random.nextInt((int) snapshotEnd));
                        node.snapshot();
                        snapshotEnd = node.end();
                    }
                    default -> node.events(events);
                }
                LoadedMetadata loadedMetadata = LoadedMetadata.ofDirectory(node.disk, DIRECTORY);
                assertThat(loadedMetadata.image()).isEqualTo(node.image());
                assertThat(loadedMetadata.problem()).isEmpty();
                assertThat(loadedMetadata.snapshotEnd() + loadedMetadata.entries()).isEqualTo(node.end());
            }
        }
    }

    /** The test itself begins the epochs. */
    private static List<MetadataRecord> withoutBarriers(List<MetadataRecord> events) {
        return events.stream().filter(each -> !each.hasEpochBarrier()).toList();
    }

    @Test
    void aDirectoryIsFoundByAnyOfItsNamesAndNothingInItChanges() throws Exception {
        try (MetadataDirectoryWriter node = someHistory()) {
            Path snapshot = node.snapshot();
            node.events(List.of(Events.topic(new Uuid(1, 9), "later")));
            long writes = node.disk.operationCount();
            for (Path each : List.of(MetadataDirectoryWriter.LOGS, DIRECTORY)) {
                LoadedMetadata loadedMetadata = LoadedMetadata.ofDirectory(node.disk, each);
                assertThat(loadedMetadata.image()).isEqualTo(node.image());
                assertThat(loadedMetadata.snapshot()).hasValue(snapshot.resolve(ImageFile.NAME));
                assertThat(loadedMetadata.entries()).isEqualTo(1);
            }
            LoadedMetadata alone = LoadedMetadata.ofDirectory(node.disk, snapshot);
            assertThat(alone).isEqualTo(
                    LoadedMetadata.ofFile(node.disk, snapshot.resolve(ImageFile.NAME)));
            assertThat(alone.image().endOffset()).isEqualTo(node.end() - 1);
            assertThat(node.disk.operationCount()).isEqualTo(writes);
        }
    }

    private static MetadataDirectoryWriter someHistory() {
        MetadataDirectoryWriter node = new MetadataDirectoryWriter();
        node.configuration("a:1");
        node.noOp();
        node.beginEpoch(1);
        for (int i = 0; i < 40; i++) node.events(List.of(Events.topic(new Uuid(1, i + 100), "topic-" + i)));
        return node;
    }

    @Test
    void batchesThatDoNotFollowAreCounted() throws Exception {
        try (MetadataDirectoryWriter node = someHistory()) {
            node.batch(1, 77, List.of(Events.topic(new Uuid(1, 1), "lost")));
            LoadedMetadata loadedMetadata = LoadedMetadata.ofDirectory(node.disk, DIRECTORY);
            assertThat(loadedMetadata.ignored()).isEqualTo(1);
            assertThat(loadedMetadata.image().topics().topic("lost")).isNull();
        }
    }

    @Test
    void aTornEndIsANoteAndNoProblem() throws Exception {
        try (MetadataDirectoryWriter node = someHistory()) {
            Path last = lastSegment(node);
            node.disk.truncateExternally(last, node.disk.size(last) - 3);
            LoadedMetadata loadedMetadata = LoadedMetadata.ofDirectory(node.disk, DIRECTORY);
            assertThat(loadedMetadata.problem()).isEmpty();
            assertThat(loadedMetadata.image().endOffset()).isEqualTo(node.end() - 1);
            assertThat(loadedMetadata.notes()).singleElement().extracting(Finding::description).asString()
                    .contains("tail being written, or torn by a crash");
        }
    }

    @Test
    void damageEndsTheReadingAndIsNamed() throws Exception {
        try (MetadataDirectoryWriter node = someHistory()) {
            node.disk.flipBit(DIRECTORY.resolve("00000000000000000001.log"), 8 * 600);
            LoadedMetadata loadedMetadata = LoadedMetadata.ofDirectory(node.disk, DIRECTORY);
            assertThat(loadedMetadata.problem()).get().asString()
                    .contains("00000000000000000001.log is damaged at ");
            assertThat(loadedMetadata.image().endOffset()).isBetween(2L, 12L);
            assertThat(loadedMetadata.entries()).isEqualTo(loadedMetadata.image().endOffset() - 1);
        }
    }

    @Test
    void anEntryThatCannotBeReplayedEndsTheReadingAndIsNamed() throws Exception {
        try (MetadataDirectoryWriter node = someHistory()) {
            long end = node.end();
            node.bytes(new byte[] {1, 2, 3});
            assertThat(LoadedMetadata.ofDirectory(node.disk, DIRECTORY).problem()).get().asString()
                    .startsWith("entry " + end + " cannot be read: bytes that are no metadata batch");
            node.cutSuffix(end - 1);
            node.bytes(MetadataBatch.newBuilder().setEpoch(1)
                    .setSequence(node.image().quorum().nextSequence()).addRecords(Events.fenced(5, 5)).build()
                    .toByteArray());
            LoadedMetadata loadedMetadata = LoadedMetadata.ofDirectory(node.disk, DIRECTORY);
            assertThat(loadedMetadata.problem())
                    .hasValue("entry " + end + " cannot have happened to what was before "
                            + "it: broker 5 was fenced, but it is not registered");
            assertThat(loadedMetadata.image()).isEqualTo(node.image());
        }
    }

    @Test
    void aLogThatBeginsBehindTheNewestSnapshotIsRefused() throws Exception {
        try (MetadataDirectoryWriter node = someHistory()) {
            node.cutPrefix(20);
            assertThatThrownBy(() -> LoadedMetadata.ofDirectory(node.disk, DIRECTORY))
                    .isInstanceOf(UnreadableMetadata.class)
                    .hasMessageContaining("begins at offset 20, and there is no snapshot of what was before");
        }
    }

    @Test
    void aDamagedSnapshotIsRefusedAndNamed() throws Exception {
        try (MetadataDirectoryWriter node = someHistory()) {
            Path image = node.snapshot().resolve(ImageFile.NAME);
            node.disk.flipBit(image, 300);
            assertThatThrownBy(() -> LoadedMetadata.ofDirectory(node.disk, DIRECTORY))
                    .isInstanceOf(UnreadableMetadata.class)
                    .hasMessage(image + " is damaged: its checksum is wrong");
        }
    }

    @Test
    void aLogThatWasBeingEmptiedIsVoid() throws Exception {
        try (MetadataDirectoryWriter node = someHistory()) {
            node.snapshot();
            long end = node.end();
            node.noOp();
            put(node.disk, DIRECTORY.resolve("log-checkpoint"),
                    "0\n3\nlog-start-offset " + end + "\nrecovery-point 0\nrestarting 1\n");
            LoadedMetadata loadedMetadata = LoadedMetadata.ofDirectory(node.disk, DIRECTORY);
            assertThat(loadedMetadata.image().endOffset()).isEqualTo(end);
            assertThat(loadedMetadata.notes()).singleElement().extracting(Finding::description).asString()
                    .contains("was being emptied");
        }
    }

    @Test
    void aDirectoryWithoutMetadataIsRefused() throws Exception {
        try (MetadataDirectoryWriter node = new MetadataDirectoryWriter()) {
            node.disk.createDirectories(Path.of("/other"));
            assertThatThrownBy(() -> LoadedMetadata.ofDirectory(node.disk, Path.of("/other")))
                    .isInstanceOf(UnreadableMetadata.class)
                    .hasMessageStartingWith("/other holds no metadata");
            assertThat(LoadedMetadata.ofDirectory(node.disk, DIRECTORY).image()).isEqualTo(node.image());
        }
    }

    /** The trail has no image before the end of the snapshot, and one for each entry after it. */
    @Test
    void beforeTheSnapshotEndsOnlyNamesAreKnown() throws Exception {
        try (MetadataDirectoryWriter node = someHistory()) {
            node.snapshot();
            long end = node.end();
            node.events(List.of(Events.topicDeleted(new Uuid(1, 100))));
            node.cutPrefix(10);
            MetadataDirectory directory = new MetadataDirectory(node.disk, DIRECTORY);
            MetadataLogReplay replay = new MetadataLogReplay(
                    directory.read(directory.newestSnapshot().orElseThrow()));
            List<Long> known = new ArrayList<>();
            new MetadataLogReader(node.disk, 10, new Entries() {
                @Override
                public void entry(EntryPosition entryPosition, LoggedEntry entry) {
                    if (replay.before(entryPosition.offset()) != null)
                        known.add(entryPosition.offset());
                    replay.step(entryPosition.offset(), entry);
                }
            }).run(new PartitionFiles(node.disk, DIRECTORY,
                    new LogTree.CheckpointedState(10L, 0L, null, false, false)));
            assertThat(known).containsExactly(end);
            assertThat(replay.before(end + 1)).isEqualTo(node.image());
            assertThat(replay.name(new Uuid(1, 100))).isEqualTo("topic-0");
            assertThat(replay.name(new Uuid(1, 1))).isNull();
        }
    }

    /** Expects entries only. */
    private abstract static class Entries implements MetadataEntrySink {
        @Override
        public void damage(Finding finding) {
            throw new AssertionError(finding.toString());
        }

        @Override
        public void note(Finding finding) {
            throw new AssertionError(finding.toString());
        }

        @Override
        public boolean wantsMore() {
            return true;
        }
    }

    private static Path lastSegment(MetadataDirectoryWriter node) throws IOException {
        return DIRECTORY.resolve(node.disk.list(DIRECTORY).stream().map(Disk.Entry::name)
                .filter(name -> name.endsWith(".log")).max(String::compareTo).orElseThrow());
    }

    private static void put(Disk disk, Path file, String text) throws IOException {
        try (DiskFile open = disk.open(file, Disk.Mode.APPEND)) {
            open.truncate(0);
            open.append(ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)));
        }
    }
}
