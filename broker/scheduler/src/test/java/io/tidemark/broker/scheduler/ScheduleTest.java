package io.tidemark.broker.scheduler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.tidemark.broker.produce.BatchValidation.Valid;
import io.tidemark.broker.scheduler.Schedule.MalformedSchedule;
import io.tidemark.common.wire.ScheduleNote;
import io.tidemark.replication.log.LogConfig;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.clients.producer.internals.BuiltInPartitioner;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScheduleTest {
    private static final String TO_ORDERS = " scheduler-target-topic=orders";

    private static Schedule schedule(String headers) throws MalformedSchedule {
        return Schedule.of(Schedules.stored(headers));
    }

    @ParameterizedTest
    @CsvSource({"scheduler-epoch=1800000000, 1800000000000", "scheduler-epoch=1800000000.25, 1800000000250",
        "scheduler-epoch=1800000000.000001, 1800000000001", "scheduler-epoch=0, 0",
        "scheduler-delay-ms=0, 1700000000000", "scheduler-delay-ms=600000, 1700000600000",
        "scheduler-delay-ms=600000.0, 1700000600000", "scheduler-delay-ms=6e+05, 1700000600000",
        "scheduler-delay-ms=-3, 1700000000000", "scheduler-delay-ms=1.1368683772161603e-13, 1700000000001",
        "scheduler-delay-ms=+.5, 1700000000001", "scheduler-epoch=1.9E9, 1900000000000",
        "scheduler-epoch=-3, 0",
        "scheduler-epoch=1800000000.2500000001, 1800000000251",
        "scheduler-delay-ms=99999999999999, 99999999999999"})
    void timeIsNeverRoundedDown(String header, long dueMs) throws Exception {
        assertThat(schedule(header + TO_ORDERS).dueMs()).isEqualTo(dueMs);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            scheduler-epoch=1800000000000                          | not milliseconds
            scheduler-epoch=2027-01-04T12:00:00Z                   | seconds since 1970
            scheduler-epoch                                        | seconds since 1970
            scheduler-epoch=1.8E12                                 | not milliseconds
            scheduler-delay-ms=NaN                                 | number of milliseconds
            scheduler-delay-ms=600,000                             | number of milliseconds
            scheduler-delay-ms=1e999999999                         | number of milliseconds
            scheduler-delay-ms=10m                                 | number of milliseconds
            scheduler-delay-ms=99999999999999999999                | number of milliseconds
            scheduler-epoch=1 scheduler-target-partition=1.5       | number of a partition
            other=1                                                | either
            scheduler-epoch=1 scheduler-delay-ms=1                 | not both
            scheduler-epoch=1 scheduler-epoch=2                    | more than once
            scheduler-delay=1                                      | unknown
            scheduler-epoch=1 scheduler-target-partition=-1        | number of a partition
            scheduler-epoch=1 scheduler-target-partition=4294967296 | number of a partition
            """)
    void malformedHeadersAreRefusedWithTheirCause(String headers, String cause) {
        assertThatExceptionOfType(MalformedSchedule.class).isThrownBy(() -> schedule(headers + TO_ORDERS))
                .withMessageContaining(cause);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a=1 scheduler-delay-ms=1500.0 b=2                  | a=1 scheduler-epoch=1700000001.5 b=2
            scheduler-epoch=1.9E9 scheduler-target-partition=3.0 | scheduler-epoch=1900000000 scheduler-target-partition=3
            scheduler-epoch=-1                                 | scheduler-epoch=0
            scheduler-delay-ms=99999999999999                  | scheduler-epoch=99999999999.999
            """)
    void logGetsTheDueTimeAndPlainNumbers(String sent, String stored) throws Exception {
        assertThat(schedule(sent + TO_ORDERS).storedHeaders())
                .containsExactly(Schedules.headers(stored + TO_ORDERS));
    }

    @ParameterizedTest
    @CsvSource({"-1, false, 1700000060", "1600000000000, false, 1700000060",
        "1700000005000, false, 1700000065",
        "1700000005000, true, 1700000060"})
    void delayCountsFromTheArrivalOrFromALaterTimestamp(long timestampMs, boolean logAppendTime,
            String epoch) {
        MemoryRecords sent = MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(timestampMs,
                Utils.utf8("id"), new byte[1], Schedules.headers("scheduler-delay-ms=60000" + TO_ORDERS)));

        Valid stored = (Valid) new ScheduleBatch(new TopicIdPartition(Uuid.ONE_UUID, 0, "timers"),
                sent.buffer())
                .toStored(null, Schedules.NOW_MS, new LogConfig.Acceptance(1_000, logAppendTime, 0, 0));

        assertThat(MemoryRecords.readableRecords(stored.batch()).records()).singleElement()
                .satisfies(each -> {
                    assertThat(each.timestamp()).isEqualTo(timestampMs);
                    assertThat(each.headers())
                            .isEqualTo(Schedules.headers("scheduler-epoch=" + epoch + TO_ORDERS));
                });
    }

    @Test
    void messageQuotesOnlyTheStartOfAValueAndNoControlCharacters() {
        assertThatExceptionOfType(MalformedSchedule.class)
                .isThrownBy(
                        () -> schedule("scheduler-epoch=1 scheduler-target-topic=a\nb" + "c".repeat(100_000)))
                .satisfies(e -> assertThat(e.why()).contains("'a?bcc").hasSizeLessThan(200));
    }

    @Test
    void deliveryHasTheOtherHeadersAndSaysWhereItComesFrom() throws Exception {
        SimpleRecord delivery = schedule(
                "trace=1 scheduler-epoch=1 scheduler-key=earlier trace=2" + TO_ORDERS)
                .toDelivery("timers", 5);

        assertThat(delivery)
                .isEqualTo(new SimpleRecord(5, Utils.utf8("id"), Utils.utf8("value"), Schedules.headers(
                        "trace=1 trace=2 scheduler-key=id scheduler-topic=timers scheduler-offset=7 scheduler-timestamp=1700000000")));
    }

    @Test
    void copyIsDueAtTheSameTimeAndIsDeliveredAsItsOriginal() throws Exception {
        Schedule original = schedule("trace=1 scheduler-delay-ms=1500" + TO_ORDERS);
        SimpleRecord stored = original.toCopy();

        Schedule copy = Schedule
                .of(new ScheduleRecord(99, Schedules.NOW_MS + 60_000, stored.key(), stored.value(),
                        List.of(stored.headers()), 100, false));

        assertThat(copy.dueMs()).isEqualTo(original.dueMs());
        assertThat(copy.toDelivery("timers", 5)).isEqualTo(original.toDelivery("timers", 5));
    }

    @Test
    void noteOfTheLeaderReplacesThatOfAProducer() {
        WriterIdentity writer = Schedules.writer("CN=Ann Lee", true);
        List<Header> claimed = ScheduleNote.WRITER.setIn(List.of(),
                Schedules.writer("admin", false).toNote());

        assertThat(WriterIdentity.of(new ScheduleRecord(0, 0, ByteBuffer.allocate(1), null,
                ScheduleNote.WRITER.setIn(claimed, writer.toNote()), 100, false))).isEqualTo(writer);
    }

    @Test
    void targetKeySelectsThePartitionAsKafkasProducerDoes() throws Exception {
        assertThat(schedule("scheduler-epoch=1 scheduler-target-key=ann" + TO_ORDERS).partitionIn(50))
                .isEqualTo(BuiltInPartitioner.partitionForKey(Utils.utf8("ann"), 50));
        assertThat(schedule(
                "scheduler-epoch=1 scheduler-target-key=ann scheduler-target-partition=3" + TO_ORDERS)
                .partitionIn(50)).isEqualTo(3);
        assertThat(schedule("scheduler-epoch=1 scheduler-target-key" + TO_ORDERS).key()).isNull();
    }
}
