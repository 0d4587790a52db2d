package io.tidemark.cli.produce;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.admin.records.MalformedLine;
import java.time.Duration;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;

class RecordSenderTest {
    private final MockProducer<byte[], byte[]> producer = new MockProducer<>(false, null,
            new ByteArraySerializer(), new ByteArraySerializer());
    private final RecordSender sender = new RecordSender(producer, 3);

    private static ProducerRecord<byte[], byte[]> record(int partition) {
        return new ProducerRecord<>("t", partition, null, new byte[1]);
    }

    @Test
    void theFirstFailureEndsItAndIsKnownByItsLine() throws Exception {
        sender.send(1, record(0));
        sender.send(2, record(0));
        sender.send(3, record(0));
        producer.completeNext();
        assertThat(sender.isAccepting()).isTrue();
        producer.errorNext(new RecordTooLargeException("too large"));
        producer.errorNext(new RecordTooLargeException("another"));
        assertThat(sender.isAccepting()).isFalse();
        assertThat(sender.acknowledged()).isEqualTo(1);
        assertThat(sender.failure()).extracting(RecordSender.Failure::line).isEqualTo(2L);
    }

    @Test
    void theRecordThatReachesTheBoundWaitsForAllAcknowledgements() throws Exception {
        ProducerRecord<byte[], byte[]> record = record(0);
        for (int line = 1; line < RecordSender.MAX_UNACKNOWLEDGED; line++)
            sender.send(line, record);
        assertThat(sender.acknowledged()).isZero();
        sender.send(RecordSender.MAX_UNACKNOWLEDGED, record);
        assertThat(sender.acknowledged()).isEqualTo(RecordSender.MAX_UNACKNOWLEDGED);
    }

    @Test
    void aPartitionThatDoesNotExistIsRefusedAtOnce() {
        assertThatThrownBy(() -> sender.send(1, record(3))).isInstanceOf(MalformedLine.class)
                .hasMessage("is for partition 3, and the last one is 2");
    }

    @Test
    void afterASignalNothingMoreIsTaken() throws Exception {
        sender.stop(Duration.ZERO);
        sender.send(1, record(0));
        assertThat(sender.isAccepting()).isFalse();
        assertThat(producer.history()).isEmpty();
    }
}
