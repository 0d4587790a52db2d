package io.tidemark.common.admin.redrive;

import io.tidemark.common.admin.CommandException;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.TopicPartition;

/**
 * Sends records compressed, since their topic may have accepted them only so. A consumer does not see how a record was
 * compressed. So this uses gzip, which every client can read, and zstd only for a batch with a record that is too large
 * otherwise. Owned by one thread.
 */
final class CompressingSender implements RedriveTransactions, AutoCloseable {
    private static final Map<String, Object> USUAL = Map.of(ProducerConfig.COMPRESSION_TYPE_CONFIG, "gzip");
    private static final Map<String, Object> STRONG = Map.of(ProducerConfig.COMPRESSION_TYPE_CONFIG, "zstd",
            ProducerConfig.COMPRESSION_ZSTD_LEVEL_CONFIG, 15);

    /** Creates a producer with the run's transactional id and these settings. */
    interface ProducerSource {
        Producer<byte[], byte[]> create(Map<String, Object> compression) throws CommandException;
    }

    private final ProducerSource producers;
    private final ConsumerGroupMetadata group;
    private Producer<byte[], byte[]> producer;

    CompressingSender(ProducerSource producers, ConsumerGroupMetadata group) throws CommandException {
        this.producers = producers;
        this.group = group;
        producer = producers.create(USUAL);
    }

    /** Ends another run, and the transaction of one that was killed. Called before the progress is read. */
    void begin() {
        producer.initTransactions();
    }

    @Override
    public Map<RestoredRecord, String> commit(List<RestoredRecord> records,
            Map<TopicPartition, OffsetAndMetadata> progress) throws CommandException {
        TransactionalSender usual = new TransactionalSender(producer, group);
        Map<RestoredRecord, String> refused = usual.send(records, progress);
        if (!usual.wasTooLarge())
            return refused;
        // Each change directly follows the end of a transaction, which has shown that no other run has taken over.
        changeTo(STRONG);
        refused = new TransactionalSender(producer, group).send(records, progress);
        changeTo(USUAL);
        return refused;
    }

    private void changeTo(Map<String, Object> compression) throws CommandException {
        producer.close();
        producer = producers.create(compression);
        begin();
    }

    @Override
    public void close() {
        producer.close();
    }
}
