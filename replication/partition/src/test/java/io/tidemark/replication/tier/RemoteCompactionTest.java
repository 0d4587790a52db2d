package io.tidemark.replication.tier;

import static io.tidemark.replication.tier.TieredReplica.CONFIG;
import static io.tidemark.replication.tier.TieredReplica.INTERVAL_MS;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.compaction.KeyOffsets;
import io.tidemark.replication.log.Batches;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.LogConfig.Compaction;
import io.tidemark.replication.throttle.CleanerConfig;
import io.tidemark.sim.Campaign;
import io.tidemark.sim.QuietLogging;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.Seeds;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A compacted log of which only the newest segments are on the disk. */
@Tag(Campaign.SIMULATIONS)
@ExtendWith(QuietLogging.class)
class RemoteCompactionTest {
    private static final long DELETE_RETENTION_MS = 600_000;
    private static final LogConfig COMPACTED = CONFIG
            .with(new Compaction(true, 0, 0, Long.MAX_VALUE, DELETE_RETENTION_MS));

    private TieredReplica replica = new TieredReplica(COMPACTED);

    /** What a consumer must find: the newest value of each key that was not deleted. */
    private final Map<String, String> expected = new HashMap<>();
    private int values;

    private SimpleRecord record(String key, boolean isTombstone) {
        return new SimpleRecord(replica.nowMs(), Utils.utf8(key),
                isTombstone ? null : Utils.utf8("%050d".formatted(values++)));
    }

    private void write(Compression compression, SimpleRecord... records) {
        assertThat(replica.it.produce(1, Batches.keyed(compression, -1, 0, false, records)).error())
                .isEqualTo(Errors.NONE);
        Arrays.stream(records).forEach(each -> apply(expected, each.key(), each.value()));
    }

    private void write(String key, boolean isTombstone) {
        write(Compression.NONE, record(key, isTombstone));
    }

    private void writeKeys(String prefix, int keys, int records) {
        for (int i = 0; i < records; i++)
            write(prefix + i % keys, false);
    }

    private static void apply(Map<String, String> state, ByteBuffer key, @Nullable ByteBuffer value) {
        if (value == null)
            state.remove(Utils.utf8(key.duplicate()));
        else
            state.put(Utils.utf8(key.duplicate()), Utils.utf8(value.duplicate()));
    }

    private static Map<String, String> stateOf(List<Record> records) {
        Map<String, String> state = new HashMap<>();
        records.forEach(each -> apply(state, each.key(), each.value()));
        return state;
    }

    private List<String> keysInTheLog() {
        return replica.records(0).stream().map(each -> Utils.utf8(each.key())).toList();
    }

    private void compactLocally() {
        replica.it.run(() -> replica.it.partition.cleaning()
                .begin(new CleanerConfig(TieredReplica.unlimited(), () -> 1 << 20, () -> 0), () -> {}));
    }

    @Test
    void theStoreKeepsOneRecordOfEachKey() throws IOException {
        replica.lead(1);
        for (int round = 0; round < 5; round++) {
            writeKeys("k", 10, 200);
            replica.settle();
        }
        assertThat(replica.remote().sizeInBytes()).isLessThan(1_500);
        assertThat(stateOf(replica.records(0))).isEqualTo(expected);
        assertThat(replica.earliest()).isZero();
        replica.assertNothingIsLeftOver();
    }

    @Test
    void aBackfillIsLeftAloneForTheLagFromItsArrival() {
        long lagMs = 600_000;
        replica = new TieredReplica(
                CONFIG.with(new Compaction(true, 0, lagMs, Long.MAX_VALUE, DELETE_RETENTION_MS, true)));
        replica.lead(1);
        for (int i = 0; i < 200; i++)
            write(Compression.NONE,
                    new SimpleRecord(replica.nowMs() - 2 * lagMs, Utils.utf8("k"), new byte[50]));
        replica.settle();
        assertThat(keysInTheLog()).hasSize(200);
        replica.it.passMs(2 * lagMs);
        assertThat(keysInTheLog()).hasSizeLessThan(100);
    }

    @Test
    void aTombstoneStaysForItsRetentionAfterTheValueHasLeftStoreAndDisk() throws IOException {
        replica.lead(1);
        write("deleted", false);
        writeKeys("k", 50, 50);
        replica.settle();
        write("deleted", true);
        writeKeys("k", 50, 50);
        replica.it.passMs(DELETE_RETENTION_MS - 1_000);
        assertThat(keysInTheLog()).containsOnlyOnce("deleted");
        replica.it.passMs(20_000);
        assertThat(keysInTheLog()).doesNotContain("deleted");
        String manifest = replica.folder().last(ObjectNames.MANIFEST).orElseThrow();
        replica.it.passMs(3 * DELETE_RETENTION_MS);
        assertThat(replica.folder().names()).as("it comes to rest").contains(manifest);
    }

    @Test
    void aTombstoneStaysOnTheDiskWhileTheStoreMayHaveItsValue() {
        replica.lead(1);
        write("deleted", false);
        writeKeys("k", 50, 50);
        replica.settle();
        replica.faulty.takeDown();
        write("deleted", true);
        for (int round = 0; round < 3; round++) {
            writeKeys("k", 5, 50);
            replica.it.passMs(DELETE_RETENTION_MS);
            compactLocally();
        }
        replica.faulty.heal();
        replica.it.passMs(70_000);
        assertThat(stateOf(replica.records(0))).isEqualTo(expected);
    }

    @Test
    void nothingIsDownloadedBeforeEnoughIsDirty() throws IOException {
        replica.reconfigure(CONFIG.with(new Compaction(true, 0.5, 0, Long.MAX_VALUE, DELETE_RETENTION_MS)));
        replica.lead(1);
        writeKeys("k", 200, 200);
        replica.settle();
        long cleaned = replica.remote().cleaned().endOffset();
        writeKeys("k", 200, 100);
        replica.settle();
        assertThat(replica.remote().cleaned().endOffset()).isEqualTo(cleaned);
        writeKeys("k", 200, 110);
        replica.settle();
        assertThat(replica.remote().cleaned().endOffset()).isEqualTo(replica.remote().endOffset());
    }

    @Test
    void youngRecordsAreNotCompacted() {
        replica.reconfigure(
                CONFIG.with(new Compaction(true, 0, 60_000, Long.MAX_VALUE, DELETE_RETENTION_MS)));
        replica.lead(1);
        writeKeys("k", 2, 100);
        replica.settle();
        assertThat(keysInTheLog()).hasSize(100);
        replica.it.passMs(60_000);
        assertThat(keysInTheLog()).hasSizeLessThan(30);
    }

    @Test
    void moreKeysThanTheTableHoldsTakeSeveralCompactions() {
        replica.keyTableBytes = 20 * KeyOffsets.ENTRY_BYTES;
        replica.lead(1);
        writeKeys("k", 100, 300);
        writeKeys("last", 40, 40);
        replica.it.passMs(60_000);
        assertThat(keysInTheLog()).doesNotHaveDuplicates().hasSize(140);
    }

    /**
     * Plain and transactional producers write and delete keys, while the store fails, the disk is compacted, the leader
     * epoch changes and the process crashes. A reader that begins at any time ends with the newest values.
     */
    @Test
    void readersGetTheNewestValuesWhateverHappensMeanwhile() {
        Seeds.forEach(15, 5_000, seed -> {
            SeededRandomness random = new SeededRandomness(seed);
            replica = new TieredReplica(COMPACTED, TieredReplica.newStore(), seed);
            replica.keyTableBytes = (random.oneIn(3) ? 16L : 1_000L) * KeyOffsets.ENTRY_BYTES;
            expected.clear();
            try {
                run(random);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private void run(SeededRandomness random) throws IOException {
        int leaderEpoch = 1;
        replica.lead(leaderEpoch);
        List<Record> read = new ArrayList<>();
        long position = 0;
        for (int step = 0; step < 300; step++) {
            switch (random.nextInt(20)) {
                case 0 -> replica.faulty.failOneIn(random.oneIn(2) ? 0 : 3 + random.nextInt(20));
                case 1 -> compactLocally();
                case 2 -> leaderEpoch = changeLeader(random, leaderEpoch);
                case 3, 4 -> transact(random, step);
                case 5, 6, 7 -> position = replica.fetch(position, read);
                default -> write(random.oneIn(2) ? Compression.NONE : Compression.lz4().build(),
                        randomRecords(random));
            }
            replica.it.passMs(random.nextInt(random.oneIn(4) ? 2 * INTERVAL_MS : 5));
        }
        replica.faulty.heal();
        read.addAll(replica.records(position));
        assertThat(stateOf(read)).as("the reader from the beginning").isEqualTo(expected);
        replica.it.passMs(3 * DELETE_RETENTION_MS);
        assertAtRest();
    }

    private void assertAtRest() throws IOException {
        List<Record> all = replica.records(0);
        assertThat(stateOf(all)).isEqualTo(expected);
        long localStart = replica.it.log.logStartOffset();
        List<Record> stored = all.stream().filter(each -> each.offset() < localStart).toList();
        assertThat(stored.stream().map(Record::key)).doesNotHaveDuplicates();
        assertThat(stored).allMatch(each -> each.hasValue() || each.offset() == localStart - 1);
        replica.assertNothingIsLeftOver();
    }

    private SimpleRecord[] randomRecords(SeededRandomness random) {
        SimpleRecord[] records = new SimpleRecord[1 + random.nextInt(4)];
        Arrays.setAll(records, _ -> record("k" + random.nextInt(1 + random.nextInt(60)), random.oneIn(5)));
        return records;
    }

    private int changeLeader(SeededRandomness random, int leaderEpoch) {
        if (replica.it.log.logEndOffset() == 0)
            return leaderEpoch;
        if (random.oneIn(2))
            replica.it.restart();
        replica.lead(leaderEpoch + 1);
        return leaderEpoch + 1;
    }

    /** Writes a transaction, with a record of another producer in the middle. */
    private void transact(SeededRandomness random, long producerId) {
        SimpleRecord[] records = randomRecords(random);
        boolean commits = random.oneIn(2);
        replica.it.produce(1, Batches.keyed(Compression.NONE, producerId, 0, true, records));
        if (commits)
            Arrays.stream(records).forEach(each -> apply(expected, each.key(), each.value()));
        write(Compression.NONE, randomRecords(random));
        replica.end(producerId, commits);
    }
}
