package io.tidemark.common.admin.cluster;

import io.tidemark.common.status.NodeStatusApi;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Map;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.Selector;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;

/** Connects to brokers as any application does, with the security settings of the operator. */
final class SocketTransport implements ClientTransport {
    private static final class Sockets extends Selector implements Connections {
        Sockets(AdminClientConfig config, Metrics metrics, LogContext log) {
            super(NodeStatusApi.MAX_RESPONSE_BYTES, NO_IDLE_TIMEOUT_MS, metrics, Time.SYSTEM, "status",
                    Map.of(), false, ClientUtils.createChannelBuilder(config, Time.SYSTEM, log), log);
        }
    }

    @Override
    public Producer<byte[], byte[]> producer(Map<String, Object> settings) {
        return new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
    }

    @Override
    public Consumer<byte[], byte[]> consumer(Map<String, Object> settings) {
        return new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    @Override
    public ShareConsumer<byte[], byte[]> shareConsumer(Map<String, Object> settings) {
        return new KafkaShareConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    @Override
    public Connections connections(AdminClientConfig config, Metrics metrics) {
        return new Sockets(config, metrics, new LogContext());
    }

    @Override
    public InetAddress resolve(String host) throws UnknownHostException {
        return InetAddress.getByName(host);
    }

    @Override
    public String principal(Map<String, Object> settings) {
        return ClientPrincipal.of(settings);
    }
}
