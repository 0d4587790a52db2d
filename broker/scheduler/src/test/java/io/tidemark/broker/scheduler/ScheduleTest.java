package io.tidemark.broker.scheduler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.tidemark.broker.scheduler.Schedule.MalformedSchedule;
import io.tidemark.common.wire.ScheduleNote;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.clients.producer.internals.BuiltInPartitioner;
import org.apache.kafka.common.header.Header;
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
        "scheduler-delay-ms=0, 1700000000000", "scheduler-delay-ms=600000, 1700000600000"})
    void timeIsNeverRoundedDown(String header, long dueMs) throws Exception {
        assertThat(schedule(header + TO_ORDERS).dueMs()).isEqualTo(dueMs);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            scheduler-epoch=1800000000000                          | not milliseconds
            scheduler-epoch=2027-01-04T12:00:00Z                   | seconds since 1970
            scheduler-epoch                                        | seconds since 1970
            scheduler-delay-ms=-1                                  | whole number
            scheduler-delay-ms=10m                                 | whole number
            scheduler-delay-ms=99999999999999999999                | whole number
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
