package io.tidemark.common.admin.cluster;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Map;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.Selectable;

/** How Kafka's clients reach the brokers: by sockets of their own in a command, by the node's links in the console. */
public interface ClientTransport {
    /** Connections that their user polls. */
    interface Connections extends Selectable, AutoCloseable {
        @Override
        void close();
    }

    Producer<byte[], byte[]> producer(Map<String, Object> settings);

    Consumer<byte[], byte[]> consumer(Map<String, Object> settings);

    ShareConsumer<byte[], byte[]> shareConsumer(Map<String, Object> settings);

    Connections connections(AdminClientConfig config, Metrics metrics);

    InetAddress resolve(String host) throws UnknownHostException;

    /** Returns how messages name the user, such as "User:ann". */
    String principal(Map<String, Object> settings);
}
