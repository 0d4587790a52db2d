package io.tidemark.cli.produce;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.admin.text.ShellWord;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartitionInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class ScheduleEnvelopeTest {
    private static final byte[] VALUE = {1};

    private static ScheduleEnvelope envelope(String... arguments) {
        DelayOptions options = CommandLine.populateCommand(new DelayOptions(), arguments);
        return options.envelope(new TopicDescription("timers", false,
                List.of(new TopicPartitionInfo(0, null, List.of(), List.of()))));
    }

    private static List<String> headers(ProducerRecord<byte[], byte[]> record) {
        return Stream.of(record.headers().toArray()).map(
                each -> each.key() + "=" + (each.value() == null ? null : new String(each.value(), UTF_8)))
                .toList();
    }

    @Test
    void keyPartitionAndHeadersAreThoseAtTheTarget() throws Exception {
        ProducerRecord<byte[], byte[]> schedule = envelope("--at", "2100-01-01T01:00:00.250+01:00",
                "--schedule-id", "mine")
                .wrap(new ProducerRecord<>("mail", 3, 5L, "ann".getBytes(UTF_8), VALUE,
                        List.of(ScheduleEnvelope.header("trace", "7"))));

        assertThat(schedule.topic()).isEqualTo("timers");
        assertThat(schedule.key()).asString(UTF_8).isEqualTo("mine");
        assertThat(schedule.timestamp()).isNull();
        assertThat(headers(schedule)).containsExactly("trace=7", "scheduler-epoch=4102444800.250",
                "scheduler-target-topic=mail",
                "scheduler-target-key=ann", "scheduler-target-partition=3");
    }

    @Test
    void eachRecordGetsAnIdOfItsOwnAndOneCommandCancelsAll() throws Exception {
        ScheduleEnvelope envelope = envelope("--delay", "10m");
        ProducerRecord<byte[], byte[]> first = envelope.wrap(new ProducerRecord<>("mail", VALUE));
        String id = new String(first.key(), UTF_8);

        assertThat(headers(first)).contains("scheduler-delay-ms=600000", "scheduler-target-key=null");
        assertThat(envelope.howToCancel()).endsWith("tidemark schedules cancel timers " + id);
        assertThat(envelope.wrap(new ProducerRecord<>("mail", VALUE)).key()).asString(UTF_8)
                .isEqualTo(id.replace("-1", "-2"));
        assertThat(envelope.howToCancel()).endsWith(id.replace("-1", "-{1..2}"));
        assertThat(envelope("--delay", "10m").wrap(new ProducerRecord<>("mail", VALUE)).key())
                .isNotEqualTo(first.key());
    }

    @Test
    void noRecordCancelsOrReplacesAnother() throws Exception {
        ScheduleEnvelope envelope = envelope("--delay", "1s", "--schedule-id", "it's; mine");
        assertThatThrownBy(() -> envelope.wrap(new ProducerRecord<>("mail", VALUE, null)))
                .hasMessageContaining("tombstone");
        envelope.wrap(new ProducerRecord<>("mail", VALUE));
        assertThatThrownBy(() -> envelope.wrap(new ProducerRecord<>("mail", VALUE)))
                .hasMessageContaining("would replace");
        assertThat(envelope.howToCancel()).endsWith(ShellWord.of("it's; mine"));
    }

    @ParameterizedTest
    @CsvSource({"10m,use --delay", "2020-01-01T12:00,has passed", "latest,is no time",
        "4102444800,is no time"})
    void aTimeThatIsProbablyNotMeantIsRefused(String time, String message) {
        assertThatThrownBy(() -> envelope("--at", time)).hasMessageContaining(message);
    }
}
