package io.tidemark.broker.group.lag;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.record.NextRecordTime;
import io.tidemark.replication.record.RecordBatch;
import java.util.List;
import java.util.TreeSet;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class PartitionEndsTest {
    private static final TopicIdPartition PARTITION = new TopicIdPartition(new Uuid(1, 1), 0, "t");
    private static final long NOW_MS = 100_000;

    /** Offsets 10 to 99, of which those from 90 on belong to an open transaction. */
    private final PartitionEnds lag = new PartitionEnds(PARTITION, 10, 100, 90);

    private static NextRecordTime time(long from, long to, long timestampMs) {
        return new NextRecordTime(from, to, timestampMs);
    }

    @Test
    void recordsAreCountedUpToTheHighWatermark() {
        assertThat(lag.records(100)).isZero();
        assertThat(lag.records(90)).isEqualTo(10);
        assertThat(lag.records(0)).isEqualTo(100);
        assertThat(lag.records(105)).as("committed after the end was read").isZero();
    }

    @Test
    void anOpenTransactionDoesNotAge() {
        assertThat(lag.searchFrom(90)).isEmpty();
        assertThat(lag.seconds(90, NOW_MS)).hasValue(0);
        assertThat(lag.seconds(95, NOW_MS)).hasValue(0);
    }

    @Test
    void theLagInSecondsIsTheAgeOfTheNextRecord() {
        assertThat(lag.searchFrom(50)).hasValue(50);
        assertThat(lag.seconds(50, NOW_MS)).isEmpty();

        PartitionEnds found = lag.with(List.of(time(50, 60, NOW_MS - 2_500)));
        assertThat(found.searchFrom(55)).isEmpty();
        assertThat(found.seconds(55, NOW_MS)).hasValue(2.5);
        assertThat(found.seconds(55, NOW_MS - 10_000)).as("a producer's clock is ahead").hasValue(0);
    }

    @Test
    void deletedRecordsAreNotSearched() {
        assertThat(lag.searchFrom(3)).hasValue(10);
        assertThat(lag.with(List.of(time(10, 11, NOW_MS - 1_000))).seconds(3, NOW_MS)).hasValue(1);
    }

    @Test
    void aGroupBeforeTheLastTransactionMarkerHasReadEverything() {
        PartitionEnds found = lag.with(List.of(time(89, 90, NextRecordTime.NO_RECORD)));
        assertThat(found.searchFrom(89)).isEmpty();
        assertThat(found.seconds(89, NOW_MS)).hasValue(0);
        assertThat(found.records(89)).isEqualTo(11);
    }

    @Test
    void aSearchContinuesWhereItEndedWithoutARecord() {
        TreeSet<Long> committed = new TreeSet<>(List.of(89L));
        PartitionEnds later = new PartitionEnds(PARTITION, 10, 200, 200)
                .withTimesOf(lag.with(List.of(time(89, 90, NextRecordTime.NO_RECORD))), committed);
        assertThat(later.searchFrom(89)).hasValue(90);
        assertThat(later.seconds(89, NOW_MS)).isEmpty();

        PartitionEnds found = later.with(List.of(time(90, 95, NOW_MS - 1_000)));
        assertThat(found.searchFrom(89)).isEmpty();
        assertThat(found.seconds(89, NOW_MS)).hasValue(1);
    }

    @Test
    void untilTheNextRecordIsFoundTheLagIsThatOfAnEarlierOne() {
        TreeSet<Long> committed = new TreeSet<>(List.of(70L));
        PartitionEnds moved = lag.withTimesOf(
                lag.with(List.of(time(20, 21, 1), time(50, 60, NOW_MS - 5_000), time(80, 81, NOW_MS))),
                committed);
        assertThat(moved.times()).containsOnlyKeys(50L);
        assertThat(moved.searchFrom(70)).hasValue(70);
        assertThat(moved.seconds(70, NOW_MS)).hasValue(5);
    }

    @Test
    void aRecordWithoutTimeHasNoAge() {
        PartitionEnds found = lag.with(List.of(time(50, 51, RecordBatch.NO_TIMESTAMP)));
        assertThat(found.searchFrom(50)).isEmpty();
        assertThat(found.seconds(50, NOW_MS)).isEmpty();
    }

    @Test
    void aNewTopicOfTheSameNameHasNoOldTimes() {
        PartitionEnds recreated = new PartitionEnds(new TopicIdPartition(new Uuid(1, 2), 0, "t"), 0, 100,
                100);
        PartitionEnds before = lag.with(List.of(time(50, 51, 1)));
        assertThat(recreated.withTimesOf(before, new TreeSet<>(List.of(50L))).times()).isEmpty();
    }
}
