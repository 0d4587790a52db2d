package io.tidemark.common.admin.redrive;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.InvalidTimestampException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.jspecify.annotations.Nullable;

/**
 * Sends each batch in a transaction, which commits the progress as an offset of a group of its own. Throws the
 * exceptions of Kafka's producer. Owned by one thread.
 */
final class TransactionalSender {
    private final Producer<byte[], byte[]> producer;
    private final ConsumerGroupMetadata group;
    private boolean wasTooLarge;

    /**
     * Creates it for a producer with a transactional id.
     *
     * @param group the group whose offsets are the progress
     */
    TransactionalSender(Producer<byte[], byte[]> producer, ConsumerGroupMetadata group) {
        this.producer = producer;
        this.group = group;
    }

    /** As {@link RedriveTransactions#commit}. */
    Map<RestoredRecord, String> send(List<RestoredRecord> records,
            Map<TopicPartition, OffsetAndMetadata> progress) {
        producer.beginTransaction();
        Map<RestoredRecord, String> refused = send(records);
        if (refused.isEmpty()) {
            producer.sendOffsetsToTransaction(progress, group);
            producer.commitTransaction();
        } else {
            producer.abortTransaction();
        }
        return refused;
    }

    /** Returns whether a record was refused for its size. */
    boolean wasTooLarge() {
        return wasTooLarge;
    }

    /** Sends the records, and waits until all are in their logs or one is refused, with which the others fail. */
    private Map<RestoredRecord, String> send(List<RestoredRecord> records) {
        Map<RestoredRecord, Future<RecordMetadata>> sent = new LinkedHashMap<>();
        KafkaException failure = null;
        try {
            for (RestoredRecord each : records)
                sent.put(each, producer.send(each.record()));
            producer.flush();
        } catch (KafkaException e) {
            failure = e;
        }
        Map<RestoredRecord, String> refused = new HashMap<>();
        for (Map.Entry<RestoredRecord, Future<RecordMetadata>> each : sent.entrySet()) {
            Throwable cause = failure(each.getValue());
            if (cause == null)
                continue;
            wasTooLarge |= cause instanceof RecordTooLargeException;
            if (isRefusal(cause))
                refused.put(each.getKey(), String.valueOf(cause.getMessage()));
            else if (failure == null)
                failure = cause instanceof KafkaException known ? known : new KafkaException(cause);
        }
        if (refused.isEmpty() && failure != null)
            throw failure;
        return refused;
    }

    private static @Nullable Throwable failure(Future<RecordMetadata> sent) {
        try {
            sent.get();
            return null;
        } catch (ExecutionException e) {
            return e.getCause();
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        }
    }

    private static boolean isRefusal(Throwable failure) {
        return failure instanceof RecordTooLargeException || failure instanceof InvalidRecordException
                || failure instanceof InvalidTimestampException;
    }
}
