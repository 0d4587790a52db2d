package io.tidemark.replication.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.log.Batches;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.LogConfig.Compaction;
import io.tidemark.replication.partition.OneReplica;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.replication.repair.RepairResponse;
import io.tidemark.replication.repair.RepairSource;
import io.tidemark.replication.request.FetchedPartition;
import io.tidemark.replication.request.ProduceRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Repairs of a compacted log from a replica whose cleaner is elsewhere. */
class CompactedRepairTest {
    private static final long PRODUCER = 7;
    private static final long NO_PRODUCER = -1;
    private static final int RETENTION_MS = 1_000;
    private static final LogConfig COMPACTED = DamagedReplica.CONFIG
            .with(new Compaction(true, 0, 0, Long.MAX_VALUE, RETENTION_MS));

    private final DamagedReplica replica = new DamagedReplica(COMPACTED);
    private int fillers;
    private int sequence;

    @ParameterizedTest
    @ValueSource(longs = {NO_PRODUCER, PRODUCER})
    void aValueWhoseTombstoneThisLogHasRemovedIsNotRestored(long producer) throws IOException {
        write(NO_PRODUCER, record("deleted", "value"), record("kept", "value"));
        fill();
        write(producer, record("deleted", null));
        if (producer == PRODUCER)
            end(true);
        removeTombstones(replica.it);
        List<String> before = keys();
        assertThat(before).contains("kept").doesNotContain("deleted");

        destroy(0);

        assertThat(keys()).isEqualTo(before);
    }

    @Test
    void norIsItWithAMissingFirstSegment() throws IOException {
        write(NO_PRODUCER, record("deleted", "value"));
        fill();
        write(NO_PRODUCER, record("deleted", null));
        removeTombstones(replica.it);
        List<String> before = keys();

        restartAfter(() -> replica.it.disk.delete(replica.segments().getFirst()));

        assertThat(keys()).isEqualTo(before);
    }

    @Test
    void anAbortedRecordWhoseMarkerThisLogHasRemovedIsNotRestored() throws IOException {
        write(PRODUCER, record("aborted", "value"));
        fill();
        end(false);
        write(PRODUCER, record("committed", "value"));
        end(true);
        removeTombstones(replica.it);
        List<String> before = keys();

        destroy(0);

        assertThat(keys()).isEqualTo(before).doesNotContain("aborted");
    }

    @Test
    void anAbortedTombstoneDeletesNothing() throws IOException {
        write(NO_PRODUCER, record("kept", "value"));
        fill();
        write(PRODUCER, record("kept", null));
        end(false);
        removeTombstones(replica.it);

        destroy(0);

        assertThat(keys()).contains("kept");
    }

    @Test
    void aCopyThatHasLostTheTombstoneOfAnEarlierValueIsRefused() throws IOException {
        write(NO_PRODUCER, record("deleted", "value"));
        fill();
        int index = replica.segments().size() - 1;
        write(NO_PRODUCER, record("deleted", null));
        removeTombstones(replica.other);

        assertStaysDamaged(destroy(index));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCopyThatHasLostTheMarkerOfAnEarlierTransactionIsRefused(boolean isCommit) throws IOException {
        write(PRODUCER, record("key", "1"));
        fill();
        int index = replica.segments().size() - 1;
        end(isCommit);
        overwriteInLaterTransaction();
        removeTombstones(replica.other);

        assertStaysDamaged(destroy(index));
    }

    @Test
    void oneThatStillHasThatTransactionIsUsed() throws IOException {
        write(PRODUCER, record("kept", "value"));
        fill();
        int index = replica.segments().size() - 1;
        write(NO_PRODUCER, record("key", "1"));
        end(true);
        overwriteInLaterTransaction();
        removeTombstones(replica.other);

        destroy(index);

        assertThat(keys()).containsOnlyOnce("kept", "key");
    }

    /** Its entry in the transaction index would abort the producer's later records too. */
    @Test
    void aCopyThatHasLostAWholeAbortedTransactionIsRefused() throws IOException {
        write(PRODUCER, record("key", "1"));
        end(false);
        overwriteInLaterTransaction();
        removeTombstones(replica.other);

        assertStaysDamaged(destroy(0));
    }

    @Test
    void aCopyWithATransactionWhoseCommitMarkerThisLogHasRemovedIsRefused() throws IOException {
        write(PRODUCER, record("key", "1"));
        fill();
        end(true);
        overwriteInLaterTransaction();
        removeTombstones(replica.it);

        assertStaysDamaged(destroy(0));
    }

    /** Its marker would come back too, but not its entry in the transaction index. */
    @Test
    void anAbortedTransactionThatThisLogHasRemovedIsNotRestored() throws IOException {
        write(PRODUCER, record("aborted", "value"));
        end(false);
        overwriteInLaterTransaction();
        removeTombstones(replica.it);
        List<String> before = keys();

        destroy(0);

        assertThat(keys()).isEqualTo(before).doesNotContain("aborted");
    }

    @Test
    void theCopiesOfTwoReplicasAreNotJoined() throws IOException {
        write(NO_PRODUCER, record("first", "value"));
        fill();
        fill();
        fill();
        List<String> before = keys();
        RepairSource other = replica.it.repairs;
        long second = Long.parseLong(replica.segments().get(1).getFileName().toString().substring(0, 20));
        boolean[] isThird = {false};
        // The review reads the second segment first. A third replica answers when its copy is requested.
        replica.it.repairs = (request, then) -> other.fetch(request, response -> {
            isThird[0] |= replica.requests.stream().filter(each -> each.firstOffset() == second).count() > 1;
            then.accept(response instanceof RepairResponse.Batches copy && isThird[0]
                    ? new RepairResponse.Batches(3, copy.records(), copy.endOffset()) : response);
        });
        List<Path> lost = replica.segments().subList(0, 2);

        restartAfter(() -> {
            for (Path each : lost) replica.it.disk.delete(each);
        });

        assertThat(keys()).isEqualTo(before);
        assertThat(replica.requests).filteredOn(each -> each.firstOffset() == 0)
                .as("for a patch, a review and a rebuild, with each replica").hasSize(6);
    }

    @Test
    void aCopyThatHasLostOtherRecordsIsUsed() throws IOException {
        write(NO_PRODUCER, record("deleted", "value"), record("updated", "1"));
        write(PRODUCER, record("aborted", "value"));
        end(false);
        fill();
        int index = replica.segments().size() - 1;
        write(NO_PRODUCER, record("updated", "2"));
        fill();
        write(NO_PRODUCER, record("deleted", null), record("updated", "3"));
        removeTombstones(replica.other);

        destroy(index);

        assertThat(keys()).filteredOn("updated"::equals).as("without the second value").hasSize(2);
    }

    @Test
    void aFlippedBitInABatchThatBothHaveNeedsNoReview() throws IOException {
        write(NO_PRODUCER, record("kept", "value"));
        fill();
        write(NO_PRODUCER, record("deleted", null));
        removeTombstones(replica.it);

        replica.it.disk.flipBit(replica.segments().getFirst(), 8 * 65);
        replica.it.run(replica.it.log::closeFiles);

        assertThat(keys()).contains("kept");
        assertThat(replica.requests).hasSize(1);
    }

    @Test
    void anEmptyFirstSegmentOfKafkasCleanerIsAGap() throws IOException {
        fill();
        fill();
        Path first = replica.segments().getFirst();
        replica.isReachable = false;

        restartAfter(() -> {
            replica.it.disk.truncateExternally(first, 0);
            for (String index : List.of(".index", ".timeindex"))
                replica.it.disk.delete(Path.of(first.toString().replace(".log", index)));
        });

        assertThat(keys()).isNotEmpty();
        assertThat(replica.requests).isEmpty();
        assertThat(replica.it.call(replica.it.log::dirtyPart)).as("compaction goes on").isNotNull();
    }

    @Test
    void oneThatAnotherProgramHasEmptiedIsRestored() throws IOException {
        fill();
        fill();
        List<String> before = keys();

        restartAfter(() -> replica.it.disk.truncateExternally(replica.segments().getFirst(), 0));

        assertThat(keys()).isEqualTo(before);
    }

    private SimpleRecord record(String key, @Nullable String value) {
        return new SimpleRecord(replica.it.scheduler.clock().wallMs(), key.getBytes(StandardCharsets.UTF_8),
                value == null ? null : value.getBytes(StandardCharsets.UTF_8));
    }

    private void write(long producer, SimpleRecord... records) {
        append(Batches.keyed(Compression.NONE, producer, sequence, producer == PRODUCER, records),
                AppendOrigin.CLIENT);
        if (producer == PRODUCER)
            sequence += records.length;
    }

    private void end(boolean isCommit) {
        append(Batches.marker(PRODUCER, (short) 0, replica.it.scheduler.clock().wallMs(), isCommit),
                AppendOrigin.COORDINATOR);
    }

    private void append(ByteBuffer batch, AppendOrigin origin) {
        long before = replica.it.log.logEndOffset();
        replica.it.run(() -> replica.it.partition
                .append(new ProduceRequest(batch, origin, 1, 1000, 1, new OneReplica.ProduceResults())));
        assertThat(replica.it.log.logEndOffset()).isGreaterThan(before);
        replica.copyToOther();
        replica.flush();
    }

    /** Leaves no reason to keep the producer's earlier transaction. */
    private void overwriteInLaterTransaction() {
        fill();
        write(PRODUCER, record("key", "2"));
        end(true);
    }

    /** Writes keys of their own until a segment has been rolled. */
    private void fill() {
        int count = replica.segments().size();
        while (replica.segments().size() == count)
            write(NO_PRODUCER, record("filler " + fillers++, "x".repeat(500)));
    }

    /** Compacts one replica until its tombstones and obsolete markers have expired. */
    private void removeTombstones(OneReplica one) throws IOException {
        for (int i = 0; i < 4; i++) {
            fill();
            DamagedReplica.compact(one);
            one.passMs(RETENTION_MS + 1);
        }
    }

    /** Overwrites a segment with zeros, and returns its base offset. */
    private long destroy(int index) throws IOException {
        Path segment = replica.segments().get(index);
        replica.overwrite(segment, 0, new byte[(int) replica.it.disk.size(segment)]);
        replica.it.run(replica.it.log::closeFiles);
        return Long.parseLong(segment.getFileName().toString().substring(0, 20));
    }

    private interface Change {
        void apply() throws IOException;
    }

    private void restartAfter(Change change) {
        replica.it.process.kill();
        replica.it.store.closeCleanly(1);
        replica.it.restart(() -> {
            try {
                change.apply();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        replica.it.lead(2, OneReplica.SELF);
    }

    private void assertStaysDamaged(long offset) {
        errorAt(offset);
        replica.it.passMs(2_000);
        assertThat(errorAt(offset)).isEqualTo(Errors.CORRUPT_MESSAGE);
    }

    private Errors errorAt(long offset) {
        FetchedPartition found = replica.it
                .call(() -> replica.it.partition.fetch(DamagedReplica.fetchFrom(offset), true));
        found.release();
        return found.error();
    }

    /** The keys of all records, committed or not. */
    private List<String> keys() {
        List<String> keys = new ArrayList<>();
        for (ByteBuffer bytes : replica.readAll()) {
            var batch = MemoryRecords.readableRecords(bytes.slice()).batches().iterator().next();
            if (!batch.isControlBatch())
                batch.forEach(each -> keys.add(StandardCharsets.UTF_8.decode(each.key()).toString()));
        }
        return keys;
    }
}
