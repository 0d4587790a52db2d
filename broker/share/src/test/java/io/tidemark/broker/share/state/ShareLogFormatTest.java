package io.tidemark.broker.share.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.broker.coordinator.FieldReader;
import io.tidemark.broker.share.DeliveryState;
import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.StateBatch;
import io.tidemark.broker.share.StateUpdate;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class ShareLogFormatTest {
    private static final SharePartitionId ID = new SharePartitionId("crew", new Uuid(0x1234, 0x5678), 3);
    private static final String PARTITION = "0004637265770000000000001234000000000000567800000003";

    private static final ShareRecord SNAPSHOT = new ShareRecord.Snapshot(ID,
            new ShareSnapshot(4, 5, 6, -1, 100, 7, 1_000, 2_000,
                    List.of(new StateBatch(100, 101, DeliveryState.AVAILABLE, 1),
                            new StateBatch(102, 108, DeliveryState.ACKNOWLEDGED, 2),
                            new StateBatch(110, 110, DeliveryState.ARCHIVING, 5)),
                    -1));
    private static final ShareRecord NEW = new ShareRecord.Snapshot(ID,
            new ShareSnapshot(0, 1, 0, -1, -1, -1, 1_000, 1_000, List.of(), -1));
    private static final ShareRecord UPDATE = new ShareRecord.Update(ID, 4,
            new StateUpdate(-1, 6, 103, 6, List.of(new StateBatch(110, 110, DeliveryState.ARCHIVED, 5))));
    private static final ShareRecord NO_CHANGE = new ShareRecord.Update(ID, 4,
            new StateUpdate(-1, 7, -1, -1, List.of()));

    /** What ShareCoordinatorRecordSerde of Kafka 4.4.0 writes for these records. */
    private static final Map<ShareRecord, List<String>> BYTES_OF_KAFKA = Map.of(
            SNAPSHOT, List.of("0000" + PARTITION,
                    "0000000000040000000500000006000000000000006400000000000003e800000000000007d004"
                            + "00000000000000640000000000000065000001000000000000000066000000000000006c020002"
                            + "00000000000000006e000000000000006e0300050001000400000007"),
            NEW, List.of("0000" + PARTITION,
                    "0000000000000000000100000000ffffffffffffffff00000000000003e800000000000003e80100"),
            UPDATE, List.of("0001" + PARTITION,
                    "00000000000400000006000000000000006702000000000000006e000000000000006e0400050001000400000006"),
            NO_CHANGE, List.of("0001" + PARTITION, "00000000000400000007ffffffffffffffff0100"));

    private final ShareLogFormat format = new ShareLogFormat();

    @Test
    void recordsHaveTheBytesOfKafka() {
        BYTES_OF_KAFKA.forEach((record, bytes) -> {
            assertThat(hex(format.key(record))).isEqualTo(bytes.getFirst());
            assertThat(hex(value(record))).isEqualTo(bytes.getLast());
        });
        ShareRecord deleted = new ShareRecord.Snapshot(ID, null);
        assertThat(hex(format.key(deleted))).isEqualTo("0000" + PARTITION);
        assertThat(format.value(deleted)).isNull();
    }

    @Test
    void recordsAreReadAsTheyWereWritten() {
        for (ShareRecord record : BYTES_OF_KAFKA.keySet())
            assertThat(format.read(format.key(record), value(record))).isEqualTo(record);
        ShareRecord deleted = new ShareRecord.Snapshot(ID, null);
        assertThat(format.read(format.key(deleted), null)).isEqualTo(deleted);
    }

    @Test
    void theEndOfAPauseIsATaggedFieldThatEarlierReleasesSkip() {
        StateBatch paused = new StateBatch(110, 111, DeliveryState.AVAILABLE, 2, 1_800_000_000_000L, "");
        ShareRecord update = new ShareRecord.Update(ID, 4, new StateUpdate(-1, 6, 103, 6, List.of(paused)));
        assertThat(format.read(format.key(update), value(update))).isEqualTo(update);

        FieldReader earlier = new FieldReader(value(update));
        earlier.skip(Short.BYTES + 2 * Integer.BYTES + Long.BYTES);
        assertThat(earlier.structures(
                () -> new StateBatch(earlier.int64(), earlier.int64(), DeliveryState.of(earlier.int8()),
                        earlier.int16())))
                .containsExactly(new StateBatch(110, 111, DeliveryState.AVAILABLE, 2));
        assertThat(earlier.tagged(0, earlier::int32, -1)).isEqualTo(6);
    }

    @Test
    void theEpochOfTheLastWriteIsATaggedFieldThatEarlierReleasesSkip() {
        ShareRecord snapshot = new ShareRecord.Snapshot(ID,
                new ShareSnapshot(4, 5, 6, 3, 100, 7, 1, 2, List.of(), -1));
        assertThat(format.read(format.key(snapshot), value(snapshot))).isEqualTo(snapshot);

        FieldReader earlier = new FieldReader(value(snapshot));
        earlier.skip(Short.BYTES + 3 * Integer.BYTES + 3 * Long.BYTES);
        assertThat(earlier.compactCount()).isZero();
        assertThat(earlier.tagged(0, earlier::int32, -1)).isEqualTo(7);
    }

    @Test
    void aReasonAChosenPauseAndTheStepOfARedriveAreReadAsTheyWereWritten() {
        ShareRecord snapshot = new ShareRecord.Snapshot(ID, new ShareSnapshot(4, 5, 6, 3, 100, 7, 1, 2,
                List.of(new StateBatch(100, 100, DeliveryState.ARCHIVING, 1, 0, "Kein Empfänger"),
                        new StateBatch(101, 101, DeliveryState.AVAILABLE, 1, -1_800_000_000_000L, "")),
                9));
        assertThat(format.read(format.key(snapshot), value(snapshot))).isEqualTo(snapshot);
    }

    @Test
    void recordsThatAreCutShortAreDamaged() {
        for (ShareRecord record : BYTES_OF_KAFKA.keySet()) {
            ByteBuffer key = format.key(record);
            ByteBuffer value = value(record);
            for (int cut = 0; cut < value.remaining(); cut++) {
                ByteBuffer damaged = value.slice(0, cut);
                assertThatThrownBy(() -> format.read(key, damaged)).as("value cut at %d", cut)
                        .isInstanceOf(RuntimeException.class);
            }
            for (int cut = 0; cut < key.remaining(); cut++) {
                ByteBuffer damaged = key.slice(0, cut);
                assertThatThrownBy(() -> format.read(damaged, value)).as("key cut at %d", cut)
                        .isInstanceOf(RuntimeException.class);
            }
        }
    }

    @Test
    void laterTypesAreSkippedAndLaterVersionsRefused() {
        ByteBuffer later = format.key(SNAPSHOT).putShort(0, (short) 2);
        assertThat(format.read(later, value(SNAPSHOT))).isNull();
        assertThatThrownBy(
                () -> format.read(format.key(SNAPSHOT), ByteBuffer.allocate(99).putShort(0, (short) 1)))
                .isInstanceOf(IllegalArgumentException.class).hasMessageContaining("version 1");
    }

    @Test
    void theLargestSnapshotFitsIntoABatchOfRecords() {
        int mostPauses = 18_000;
        StateBatch[] batches = new StateBatch[StateView.MAX_BATCHES];
        for (int i = 0; i < batches.length; i++)
            batches[i] = new StateBatch(2L * i, 2L * i, DeliveryState.AVAILABLE, 1,
                    i < mostPauses ? 1 : StateBatch.NO_PAUSE, "");
        ShareSnapshot largest = new ShareSnapshot(0, 0, 0, 0, 0, 0, 0, 0, List.of(batches), -1);
        int largestKey = Short.MAX_VALUE + 100;
        assertThat(value(new ShareRecord.Snapshot(ID, largest)).remaining() + largestKey)
                .isLessThan(1_048_588);
    }

    private ByteBuffer value(ShareRecord record) {
        return Objects.requireNonNull(format.value(record));
    }

    private static String hex(ByteBuffer bytes) {
        byte[] all = new byte[bytes.remaining()];
        bytes.duplicate().get(all);
        return HexFormat.of().formatHex(all);
    }
}
