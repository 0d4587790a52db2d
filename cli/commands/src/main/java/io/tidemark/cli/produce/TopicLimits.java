package io.tidemark.cli.produce;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.ResourceSettings;
import java.util.Map;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.network.Selectable;

/**
 * The limits of a topic for a producer.
 *
 * @param partitions the number of partitions
 * @param messageBytes {@code max.message.bytes}, the bound on a batch and so on a record
 */
public record TopicLimits(int partitions, int messageBytes) {
    /** The limits of a topic that does not exist yet. */
    public static final TopicLimits UNKNOWN = new TopicLimits(Integer.MAX_VALUE, 1 << 20);

    private static final int DEFAULT_MESSAGE_BYTES = 1 << 20;
    private static final int BATCH_BYTES = 256 << 10;
    private static final long MEMORY_BYTES = 64L << 20;

    public static TopicLimits read(ClusterClient clusterClient, String topic) throws CommandException {
        return of(clusterClient.topic(topic, AclOperation.WRITE),
                ResourceSettings.ofTopicIfPermitted(clusterClient, topic));
    }

    static TopicLimits of(TopicDescription topic, ResourceSettings settings) {
        String messageBytes = settings.get(TopicConfig.MAX_MESSAGE_BYTES_CONFIG);
        return new TopicLimits(topic.partitions().size(),
                messageBytes == null ? DEFAULT_MESSAGE_BYTES : Integer.parseInt(messageBytes));
    }

    /**
     * The producer's settings: large batches for large inputs, but none that the topic rejects. The producer would
     * split such a batch, and if it has a small record and one that is too large, build the same batch again forever.
     * The kernel sizes the socket's buffer, since Kafka's 128 KiB would hold only half of a batch.
     */
    public Map<String, Object> producerConfig() {
        return Map.of(ProducerConfig.BATCH_SIZE_CONFIG, Math.min(BATCH_BYTES, messageBytes),
                ProducerConfig.MAX_REQUEST_SIZE_CONFIG, messageBytes,
                ProducerConfig.SEND_BUFFER_CONFIG, Selectable.USE_DEFAULT_BUFFER_SIZE,
                ProducerConfig.BUFFER_MEMORY_CONFIG, Math.max(MEMORY_BYTES, messageBytes));
    }
}
