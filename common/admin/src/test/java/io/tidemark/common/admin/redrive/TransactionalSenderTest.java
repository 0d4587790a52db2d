package io.tidemark.common.admin.redrive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.clients.producer.RoundRobinPartitioner;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TransactionalSenderTest {
    private static final Map<TopicPartition, OffsetAndMetadata> PROGRESS = Map.of(LetterFixture.LETTERS,
            new OffsetAndMetadata(8, "redriven:x"));

    /** The value of a record that its topic refuses. */
    private byte @Nullable [] tooLarge;

    private final MockProducer<byte[], byte[]> producer = new MockProducer<>(true,
            new RoundRobinPartitioner(),
            new ByteArraySerializer(), new ByteArraySerializer()) {
        @Override
        public synchronized Future<RecordMetadata> send(ProducerRecord<byte[], byte[]> record) {
            return Arrays.equals(tooLarge, record.value())
                    ? CompletableFuture.failedFuture(new RecordTooLargeException("larger than 5 bytes"))
                    : super.send(record);
        }
    };
    private final TransactionalSender sender = new TransactionalSender(producer,
            new MockConsumer<byte[], byte[]>("earliest").groupMetadata());

    @BeforeEach
    void begin() {
        producer.initTransactions();
    }

    private static RestoredRecord restored(long offset, String value) throws MalformedLetter {
        return RestoredRecord.of(DeadLetter.parse(LetterFixture.letter(offset, offset, "poison")),
                Optional.of(LetterFixture.record(LetterFixture.ORDERS, offset, 0, "k", value, Map.of())));
    }

    @Test
    void recordsAndProgressAreOneTransaction() throws Exception {
        assertThat(sender.send(List.of(restored(6, "v"), restored(7, "w")), PROGRESS))
                .isEmpty();
        assertThat(producer.commitCount()).isEqualTo(1);
        assertThat(producer.history()).hasSize(2);
        assertThat(producer.consumerGroupOffsetsHistory()).singleElement()
                .satisfies(groups -> assertThat(groups.values()).singleElement()
                        .isEqualTo(PROGRESS));
    }

    @Test
    void onlyABatchWithARecordThatGzipLeavesTooLargeIsSentWithZstd() throws Exception {
        List<String> committedWith = new ArrayList<>();
        CompressingSender compressing = new CompressingSender(settings -> {
            String codec = String.valueOf(settings.get("compression.type"));
            return new MockProducer<>(true, new RoundRobinPartitioner(), new ByteArraySerializer(),
                    new ByteArraySerializer()) {
                @Override
                public synchronized Future<RecordMetadata> send(ProducerRecord<byte[], byte[]> record) {
                    return codec.equals("gzip") && record.value().length > 1
                            ? CompletableFuture.failedFuture(new RecordTooLargeException())
                            : super.send(record);
                }

                @Override
                public void commitTransaction() {
                    super.commitTransaction();
                    committedWith.add(codec);
                }
            };
        }, new MockConsumer<byte[], byte[]>("earliest").groupMetadata());
        compressing.begin();

        for (String value : List.of("v", "large", "w"))
            assertThat(compressing.commit(List.of(restored(6, value)), PROGRESS))
                    .isEmpty();

        assertThat(committedWith).containsExactly("gzip", "zstd", "gzip");
    }

    @Test
    void withARefusedRecordNothingIsCommitted() throws Exception {
        tooLarge = LetterFixture.bytes("large");
        RestoredRecord refused = restored(7, "large");
        assertThat(sender.send(List.of(restored(6, "v"), refused, restored(8, "w")), PROGRESS))
                .isEqualTo(Map.of(refused, "larger than 5 bytes"));
        assertThat(producer.transactionAborted()).isTrue();
        assertThat(producer.history()).isEmpty();
        assertThat(producer.consumerGroupOffsetsHistory()).isEmpty();
        assertThat(sender.send(List.of(restored(6, "v"), restored(8, "w")), PROGRESS))
                .isEmpty();
        assertThat(producer.history()).hasSize(2);
    }

    @Test
    void anyOtherFailureEndsTheCommand() throws Exception {
        List<RestoredRecord> records = List.of(restored(6, "v"));
        producer.sendException = new TimeoutException("no leader");
        assertThatThrownBy(() -> sender.send(records, PROGRESS))
                .isInstanceOf(TimeoutException.class);
        assertThat(producer.commitCount()).isZero();
    }
}
