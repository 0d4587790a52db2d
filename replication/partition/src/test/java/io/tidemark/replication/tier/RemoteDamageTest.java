package io.tidemark.replication.tier;

import static io.tidemark.replication.tier.TieredReplica.CONFIG;
import static io.tidemark.replication.tier.TieredReplica.FOLDER;
import static io.tidemark.replication.tier.TieredReplica.INTERVAL_MS;
import static io.tidemark.replication.tier.TieredReplica.range;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.LogConfig.Retention;
import io.tidemark.replication.log.LogConfig.Tiering;
import io.tidemark.replication.objectstore.Contents;
import io.tidemark.replication.objectstore.DamagedObjectException;
import io.tidemark.replication.objectstore.StoreHealth;
import io.tidemark.replication.partition.OneReplica;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.request.FetchedPartition;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Objects of segments are missing or damaged: readers get an error, and the leader reports it while it lasts. */
class RemoteDamageTest {
    private static final int MAX_RECHECK_MS = 70_000;

    private final TieredReplica replica = new TieredReplica(CONFIG);
    private final OneReplica it = replica.it;

    @BeforeEach
    void fillStore() {
        replica.lead(1);
        replica.write(100);
        replica.settle();
    }

    private RemoteSegment segment() throws IOException {
        return replica.remote().segments().get(3);
    }

    private String name(String suffix) throws IOException {
        return FOLDER + segment().name() + suffix;
    }

    private ByteBuffer content(String suffix) throws IOException {
        return replica.store.read(name(suffix), 0, 1 << 20);
    }

    private void replace(String suffix, ByteBuffer content) throws IOException {
        replica.store.put(name(suffix), Contents.of(content));
    }

    private static ByteBuffer flipped(ByteBuffer bytes, int bit) {
        ByteBuffer copy = ByteBuffer.allocate(bytes.remaining()).put(bytes.duplicate()).flip();
        return copy.put(bit / 8, (byte) (copy.get(bit / 8) ^ (1 << (bit % 8))));
    }

    /** Rewrites the indexes as releases without checksums wrote them. */
    private void removeChecksums() throws IOException {
        for (RemoteSegment each : replica.remote().segments()) {
            String name = FOLDER + each.name() + ObjectNames.INDEX;
            String json = StandardCharsets.UTF_8.decode(replica.store.read(name, 0, 1 << 20)).toString();
            replica.store.put(name, Contents
                    .of(StandardCharsets.UTF_8
                            .encode(json.substring(0, json.indexOf(",\"checksums\"")) + "}")));
        }
    }

    /** Fetches for a second, and returns the last error; no fetch may return records. */
    private Errors errorAt(long offset) {
        Errors last = Errors.NONE;
        for (int i = 0; i < 10; i++, it.passMs(100)) {
            FetchedPartition fetched = it.consumerFetches(offset, false);
            assertThat(fetched.bytes()).isZero();
            last = fetched.error();
        }
        return last;
    }

    private DamagedSegments.@Nullable Summary damage() {
        return it.call(() -> Objects.requireNonNull(it.partition.tiering()).damage());
    }

    private StoreHealth health() {
        return Objects.requireNonNull(it.context().tier()).health();
    }

    private void assertReported(String cause) throws IOException {
        DamagedSegments.Summary summary = Objects.requireNonNull(damage());
        assertThat(summary.segments()).isEqualTo(1);
        assertThat(summary.first()).contains(
                "offsets " + segment().baseOffset() + " to " + (segment().endOffset() - 1), segment().name(),
                cause);
        assertThat(health().damagedSegments()).isEqualTo(1);
        assertThat(health().outage()).isNull();
    }

    private void assertNothingIsReported() {
        assertThat(damage()).isNull();
        assertThat(health().damagedSegments()).isZero();
    }

    // ---- what is detected

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void everyFlippedBitInAHeaderIsDetected(boolean hasChecksums) throws IOException {
        if (!hasChecksums)
            removeChecksums();
        ByteBuffer sound = content(ObjectNames.LOG);
        int batchBytes = new RecordBatch().wrap(sound, 0).sizeInBytes();
        SegmentVerifier verifier = new SegmentVerifier(replica.store, FOLDER, 1);
        SegmentPart part = new SegmentPart(segment(), 0);
        assertThat(verifier.findDamage(part, 0)).isEmpty();
        for (int position : List.of(0, batchBytes, sound.limit() - batchBytes)) {
            for (int bit = 0; bit < 8 * RecordBatch.HEADER_BYTES; bit++) {
                replace(ObjectNames.LOG, flipped(sound, 8 * position + bit));
                assertThat(verifier.findDamage(part, 0)).as("bit %d of the batch at %d", bit, position)
                        .isPresent();
            }
        }
    }

    @Test
    void noFlippedBitChangesAnIndexUnnoticed() throws IOException {
        RemoteSegment segment = segment();
        SegmentIndex sound = SegmentIndex.read(replica.store, FOLDER, segment);
        ByteBuffer bytes = content(ObjectNames.INDEX);
        for (int bit = 0; bit < 8 * bytes.limit(); bit++) {
            replace(ObjectNames.INDEX, flipped(bytes, bit));
            try {
                assertThat(SegmentIndex.read(replica.store, FOLDER, segment)).as("bit %d", bit)
                        .isEqualTo(sound);
            } catch (DamagedObjectException detected) {
                assertThat(detected).hasMessageContaining(segment.name());
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "null", "{\"format\":1}", "{\"format\":1,\"chunks\":[null],\"aborted\":[]}",
        "{\"format\":1,\"chunks\":[],\"aborted\":[],\"checksums\":[1]}"})
    void anIncompleteIndexIsDamaged(String json) throws IOException {
        replace(ObjectNames.INDEX, StandardCharsets.UTF_8.encode(json));
        assertThatThrownBy(() -> SegmentIndex.read(replica.store, FOLDER, segment()))
                .isInstanceOf(DamagedObjectException.class);
    }

    @Test
    void indexesWithoutChecksumsStayReadable() throws IOException {
        removeChecksums();
        assertThat(replica.offsetsFrom(0)).isEqualTo(range(0, 100));
    }

    // ---- what readers and operators get

    @ParameterizedTest
    @CsvSource({".log, 7, damaged batch header", ".log, 300, damaged batch at", ".index, 40, is damaged"})
    void aDamagedObjectIsNotServed(String suffix, int position, String cause) throws IOException {
        replace(suffix, flipped(content(suffix), 8 * position));
        assertThat(errorAt(segment().baseOffset())).isEqualTo(Errors.CORRUPT_MESSAGE);
        assertReported(cause);
    }

    @ParameterizedTest
    @ValueSource(strings = {ObjectNames.LOG, ObjectNames.INDEX})
    void aMissingObjectIsReportedUntilItIsBack(String suffix) throws IOException {
        ByteBuffer lost = content(suffix);
        replica.store.delete(List.of(name(suffix)));
        assertThat(errorAt(segment().baseOffset())).isEqualTo(Errors.CORRUPT_MESSAGE);
        replica.write(20);
        assertThat(replica.offsetsFrom(segment().endOffset())).isEqualTo(range(segment().endOffset(), 120));
        it.passMs(10 * MAX_RECHECK_MS);
        assertReported("missing object");
        replace(suffix, lost);
        it.passMs(MAX_RECHECK_MS);
        assertNothingIsReported();
        assertThat(replica.offsetsFrom(0)).isEqualTo(range(0, 120));
    }

    @Test
    void theIndexOfAnEarlierSegmentDoesNotHideRecords() throws IOException {
        String earlier = FOLDER + replica.remote().segments().get(2).name() + ObjectNames.INDEX;
        replace(ObjectNames.INDEX, replica.store.read(earlier, 0, 1 << 20));
        assertThat(errorAt(segment().baseOffset())).isEqualTo(Errors.CORRUPT_MESSAGE);
        assertReported("an earlier segment");
    }

    @Test
    void anAuditFindsAShortenedObjectWithoutAReader() throws IOException {
        replace(ObjectNames.LOG, content(ObjectNames.LOG).limit(100));
        it.passMs((long) DamagedSegments.AUDIT_INTERVALS * INTERVAL_MS);
        assertReported("fewer than");
    }

    @Test
    void theNextLeaderReportsAMissingObjectAtOnce() throws IOException {
        replica.store.delete(List.of(name(ObjectNames.LOG)));
        errorAt(segment().baseOffset());
        it.follow(2, 2);
        assertThat(health().damagedSegments()).isZero();
        it.lead(3, 1);
        it.passMs(INTERVAL_MS);
        assertReported("missing object");
    }

    @Test
    void theReportEndsWhenTheRecordsAreDeleted() throws IOException {
        long end = segment().endOffset();
        replica.store.delete(List.of(name(ObjectNames.LOG)));
        assertThat(errorAt(end - 1)).isEqualTo(Errors.CORRUPT_MESSAGE);
        it.run(() -> it.partition.deleteRecords(end, 10_000, (_, _) -> {}));
        it.passMs(INTERVAL_MS);
        assertNothingIsReported();
    }

    // ---- the last good copy

    /** Uploads further segments that also stay on the disk, and deletes one of them from the store. */
    private RemoteSegment loseASegmentWithALocalCopy() throws IOException {
        replica.reconfigure(CONFIG.with(new Tiering(true, Retention.FOR_EVER, true, false,
                LogConfig.CopyLag.NONE, LogConfig.BacklogLimit.NONE)));
        replica.write(50);
        replica.settle();
        RemoteSegment lost = replica.remote().segmentsFrom(110).getFirst();
        replica.delete(List.of(lost.name() + ObjectNames.LOG));
        return lost;
    }

    @Test
    void aDamagedSegmentIsUploadedAgainFromTheDisk() throws IOException {
        RemoteSegment lost = loseASegmentWithALocalCopy();
        it.passMs((long) DamagedSegments.AUDIT_INTERVALS * INTERVAL_MS);
        replica.reconfigure(CONFIG);
        replica.settle();
        assertThat(it.partition.log().logStartOffset()).isGreaterThan(lost.endOffset());
        assertThat(replica.offsetsFrom(0)).isEqualTo(range(0, 150));
        assertNothingIsReported();
        replica.assertNothingIsLeftOver();
    }

    @Test
    void theLocalCopyOfADamagedSegmentStaysUntilItIsUploadedAgain() throws IOException {
        RemoteSegment lost = loseASegmentWithALocalCopy();
        replica.reconfigure(CONFIG.with(new Tiering(true, Retention.FOR_EVER, false, false,
                LogConfig.CopyLag.NONE, LogConfig.BacklogLimit.NONE)));
        it.passMs((long) DamagedSegments.AUDIT_INTERVALS * INTERVAL_MS);
        replica.reconfigure(CONFIG.with(new Tiering(true, TieredReplica.LOCAL, false, false,
                LogConfig.CopyLag.NONE, LogConfig.BacklogLimit.NONE)));
        replica.settle();
        assertThat(it.partition.log().logStartOffset()).isEqualTo(lost.baseOffset());
        assertThat(replica.offsetsFrom(0)).isEqualTo(range(0, 150));
    }

    @Test
    void aDamagedSegmentWithOtherBoundariesIsReplacedByLocalOnes() throws IOException {
        RemoteSegment lost = loseASegmentWithALocalCopy();
        it.follow(2, 2);
        RemoteLog stored = replica.remote();
        RemoteSegment next = stored.segmentsFrom(lost.endOffset()).getFirst();
        RemoteSegment wider = new RemoteSegment(lost.baseOffset(), next.baseOffset() + 2, lost.name(),
                lost.size(),
                lost.maxTimestampMs(), lost.arrivalMs(), lost.leaderEpochs(), false);
        replica.claim(2).save(stored.before(lost.baseOffset()).with(wider, 0));
        replica.lead(3);
        replica.settle();
        replica.reconfigure(CONFIG);
        replica.settle();
        assertThat(it.partition.log().logStartOffset()).isGreaterThan(next.endOffset());
        assertThat(replica.offsetsFrom(0)).isEqualTo(range(0, 150));
        assertNothingIsReported();
    }

    // ---- what is no damage

    @Test
    void anObjectThatALaterLeaderMayHaveDeletedIsNotReported() throws IOException {
        replica.claim(2);
        replica.store.delete(List.of(name(ObjectNames.LOG)));
        assertThat(errorAt(segment().baseOffset())).isEqualTo(Errors.NONE);
        assertNothingIsReported();
    }

    @Test
    void readersWaitForAStoreThatIsAway() {
        replica.faulty.takeDown();
        it.passMs((long) DamagedSegments.AUDIT_INTERVALS * INTERVAL_MS);
        assertThat(errorAt(0)).isEqualTo(Errors.NONE);
        assertNothingIsReported();
    }
}
