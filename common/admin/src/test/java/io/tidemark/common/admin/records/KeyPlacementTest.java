package io.tidemark.common.admin.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.admin.records.KeyLocations.Doubt;
import io.tidemark.common.admin.records.KeyLocations.KeyPartitions;
import io.tidemark.common.admin.records.KeyPlacement.Compaction;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.internals.BuiltInPartitioner;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class KeyPlacementTest {
    private static final int PARTITIONS = 100;
    private static final byte[] KEY = "ann".getBytes(StandardCharsets.UTF_8);
    private static final int BY_HASH = BuiltInPartitioner.partitionForKey(KEY, PARTITIONS);

    private final KeyPartitions stored = new KeyPartitions();
    private @Nullable Doubt doubt;
    private final List<Long> ignorable = new ArrayList<>();
    private final Set<Integer> leaderless = new HashSet<>();
    private final KeyPlacement placement = placement(PARTITIONS, Compaction.ON);

    private KeyPlacement placement(int partitions, Compaction compaction) {
        return new KeyPlacement(partitions, leaderless, compaction, (keys, count) -> {
            ignorable.add(count);
            boolean isFound = stored.newest().isPresent()
                    && keys.stream().anyMatch(each -> Arrays.equals(each, KEY));
            return new KeyLocations(isFound ? Map.of(ByteBuffer.wrap(KEY), stored) : Map.of(), doubt);
        });
    }

    private static ProducerRecord<byte[], byte[]> update(@Nullable Integer partition) {
        return new ProducerRecord<>("t", partition, KEY, new byte[0]);
    }

    private static ProducerRecord<byte[], byte[]> tombstone(@Nullable Integer partition) {
        return new ProducerRecord<>("t", partition, KEY, null);
    }

    private List<List<Integer>> place(List<ProducerRecord<byte[], byte[]>> records) {
        return placement.place(records).stream()
                .map(copies -> copies.stream().map(ProducerRecord::partition).toList()).toList();
    }

    @Test
    void recordsGoToEachPartitionWhereTheirKeyHasAValue() {
        stored.onFound(2, 10, false);
        stored.onFound(5, 20, false);
        stored.onFound(7, 30, true);
        stored.onFound(7, 25, false);

        assertThat(place(List.of(update(null), tombstone(null), update(null))))
                .containsExactly(List.of(2, 5), List.of(2, 5), List.of(5));
        assertThat(placement.report().notes())
                .contains("Sent the tombstone for 'ann' to where the key had a value: partitions 2 and 5");
        assertThat(placement.report().warnings()).isEmpty();
    }

    @Test
    void aTombstoneFollowsEarlierRecordsOfTheSameCall() {
        assertThat(place(List.of(update(null), update(100), tombstone(null))))
                .containsExactly(List.of(BY_HASH), List.of(100), List.of(BY_HASH, 100));
    }

    @Test
    void anUpdateOfANewKeyFollowsAnEarlierRecordThatNamesItsPartition() {
        assertThat(place(List.of(update(BY_HASH + 1), update(null))))
                .containsExactly(List.of(BY_HASH + 1), List.of(BY_HASH + 1));
    }

    @Test
    void anUpdateWhoseKeyAnIncompleteSearchHasNotFoundGoesByItsHashWithAWarning() {
        doubt = KeySearch.OUT_OF_TIME;

        assertThat(place(List.of(update(null)))).containsExactly(List.of(BY_HASH));
        assertThat(placement.report().warnings()).singleElement().asString()
                .startsWith("An older value may remain");
    }

    @Test
    void aTombstoneForAnUnknownKeyIsSaidToDeleteNothing() {
        assertThat(place(List.of(tombstone(null)))).containsExactly(List.of(BY_HASH));
        assertThat(placement.report().warnings()).singleElement().asString()
                .startsWith("Nothing was deleted");
    }

    @Test
    void aNamedPartitionIsKeptAndAMissIsReported() {
        stored.onFound(2, 10, false);

        assertThat(place(List.of(tombstone(3)))).containsExactly(List.of(3));
        assertThat(placement.report().warnings()).singleElement().asString()
                .startsWith("The key is not deleted").endsWith("partition 2");
    }

    @Test
    void anIncompleteSearchClaimsNoDeletion() {
        stored.onFound(2, 10, false);
        doubt = KeySearch.OUT_OF_TIME;

        assertThat(place(List.of(tombstone(null))).getFirst()).containsExactlyInAnyOrder(2, BY_HASH);
        assertThat(placement.report().notes()).isEmpty();
        assertThat(placement.report().warnings()).singleElement().asString().contains("may not be deleted",
                "out of time");
        assertThat(placement.report().isWorthRepeating()).isTrue();
    }

    @Test
    void aPartitionThatIsKnownToHaveTheKeyComesBeforeThatOfTheHash() {
        stored.onFound(BY_HASH + 1, 10, false);
        doubt = KeySearch.OUT_OF_TIME;

        assertThat(place(List.of(tombstone(null)))).containsExactly(List.of(BY_HASH + 1, BY_HASH));
    }

    @Test
    void aTombstoneThatHasFoundItsKeyDoesNotWaitForAPartitionWithoutALeader() {
        stored.onFound(2, 10, false);
        leaderless.add(BY_HASH);
        doubt = KeySearch.OUT_OF_TIME;

        assertThat(place(List.of(tombstone(null)))).containsExactly(List.of(2));
        assertThat(placement.report().warnings()).singleElement().asString().contains("may not be deleted");
        assertThat(placement.report().isWorthRepeating()).isTrue();
    }

    @Test
    void onlyRecordsThatCanMissTheirKeyTakeASearch() {
        assertThat(placement(1, Compaction.ON).needsSearch(tombstone(null))).isFalse();
        assertThat(placement(2, Compaction.OFF).needsSearch(tombstone(null))).isFalse();
        assertThat(placement(2, Compaction.UNKNOWN).needsSearch(tombstone(null))).isTrue();
        assertThat(placement(2, Compaction.UNKNOWN).needsSearch(update(null))).isFalse();
        assertThat(placement.needsSearch(update(1))).isFalse();
    }

    @Test
    void onlyUpdatesMayIgnoreWhatWasPlacedByHash() {
        place(List.of(update(null), update(null)));
        place(List.of(update(null)));
        place(List.of(tombstone(null)));

        assertThat(ignorable).containsExactly(0L, 2L, 0L);
    }

    @Test
    void manyTombstonesTakeOneSearchAndOneSentence() {
        placement.place(IntStream.range(0, KeyPlacement.MAX_RECORDS)
                .mapToObj(each -> new ProducerRecord<byte[], byte[]>("t",
                        ("k" + each).getBytes(StandardCharsets.UTF_8), null))
                .toList());

        assertThat(ignorable).hasSize(1);
        assertThat(placement.report().warnings()).singleElement().asString()
                .contains("50,000 tombstones (the first for 'k0')");
    }
}
