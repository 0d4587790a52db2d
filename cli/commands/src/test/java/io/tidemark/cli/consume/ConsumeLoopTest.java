package io.tidemark.cli.consume;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.admin.CommandException;
import io.tidemark.sim.SimulatedClock;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ConsumeLoopTest {
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);

    /** A pipe that its reader closed. */
    private static final Writer CLOSED = new Writer() {
        @Override
        public void write(char[] text, int from, int length) throws IOException {
            throw new IOException("Broken pipe");
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    };

    private final SimulatedClock clock = new SimulatedClock();
    private final MockConsumer<byte[], byte[]> consumer = new MockConsumer<>("earliest");
    private final StringWriter printed = new StringWriter();
    private final Map<TopicPartition, Long> reported = new HashMap<>();

    @BeforeEach
    void fiveRecords() {
        consumer.assign(List.of(PARTITION));
        consumer.updateBeginningOffsets(Map.of(PARTITION, 0L));
        consumer.seek(PARTITION, 0);
        for (int offset = 0; offset < 5; offset++)
            consumer.addRecord(new ConsumerRecord<>("t", 0, offset, new byte[0],
                    ("v" + offset).getBytes(StandardCharsets.UTF_8)));
    }

    private void read(Writer to, long max, Map<TopicPartition, Long> ends) {
        PrintWriter out = new PrintWriter(to);
        ConsumeLoop loop = new ConsumeLoop(consumer, RecordPrinter.text(out, false, false), out,
                new ConsumeLimits(max, Duration.ofSeconds(1), ends), clock);
        loop.run(next -> {
            next.forEach((partition, offset) -> reported.put(partition, offset.offset()));
            // The next poll finds nothing, and a second passes in it.
            consumer.schedulePollTask(() -> clock.advanceMs(1_000));
        });
    }

    @Test
    void whatWasPrintedIsHandedOnAndSilenceEndsIt() {
        read(printed, Long.MAX_VALUE, Map.of());
        assertThat(printed.toString()).isEqualTo("v0\nv1\nv2\nv3\nv4\n");
        assertThat(reported).containsExactly(Map.entry(PARTITION, 5L));
    }

    @Test
    void ofMoreThanWasWantedOnlyWhatWasPrintedIsHandedOn() {
        read(printed, 2, Map.of());
        assertThat(printed.toString()).isEqualTo("v0\nv1\n");
        assertThat(reported).containsExactly(Map.entry(PARTITION, 2L));
    }

    @Test
    void whatWasWrittenAfterTheStartIsNotPrintedWhereTheEndIsTheLimit() {
        read(printed, Long.MAX_VALUE, Map.of(PARTITION, 3L));
        assertThat(printed.toString()).isEqualTo("v0\nv1\nv2\n");
        assertThat(reported).containsExactly(Map.entry(PARTITION, 3L));
        assertThat(consumer.paused()).containsExactly(PARTITION);
    }

    @Test
    void theRecordsBeforeOneThatCannotBePrintedAreHandedOn() {
        RecordPrinter failing = record -> {
            if (record.offset() == 3)
                throw new CommandException("undecodable");
        };
        new ConsumeLoop(consumer, failing, new PrintWriter(printed),
                new ConsumeLimits(Long.MAX_VALUE, Duration.ofSeconds(1), Map.of()), clock)
                .run(next -> next.forEach((partition, offset) -> reported.put(partition, offset.offset())));
        assertThat(reported).containsExactly(Map.entry(PARTITION, 3L));
    }

    @Test
    void anEmptyLogIsAtItsEndAtOnce() {
        read(printed, Long.MAX_VALUE, Map.of(PARTITION, 0L));
        assertThat(printed.toString()).isEmpty();
    }

    @Test
    void ofWhatAClosedPipeDidNotTakeNothingIsHandedOn() {
        read(CLOSED, Long.MAX_VALUE, Map.of());
        assertThat(reported).isEmpty();
    }
}
