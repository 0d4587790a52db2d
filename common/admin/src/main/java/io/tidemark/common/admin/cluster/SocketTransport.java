package io.tidemark.common.admin.cluster;

import io.tidemark.common.status.NodeStatusApi;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.Selector;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;

/** Connects to brokers as any application does, with the security settings of the operator. */
final class SocketTransport implements ClientTransport {
    private static final Pattern USER_NAME = Pattern
            .compile("\\busername=(?:\"([^\"]*)\"|'([^']*)'|([^\\s;]+))");

    /** With a delegation token, the client has the principal of the token's owner. */
    private static final Pattern BY_TOKEN = Pattern.compile("\\btokenauth=[\"']?true");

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

    /** Returns the principal, such as "User:ann", or "This client" if only the cluster knows it. */
    @Override
    public String principal(Map<String, Object> settings) {
        Object login = settings.get(SaslConfigs.SASL_JAAS_CONFIG);
        Matcher name = USER_NAME.matcher(login == null ? "" : login.toString());
        if (login != null && BY_TOKEN.matcher(login.toString()).find())
            return "This client";
        if (name.find())
            return KafkaPrincipal.USER_TYPE + ":"
                    + (name.group(1) != null ? name.group(1)
                            : name.group(2) != null ? name.group(2) : name.group(3));
        Object protocol = settings.getOrDefault(CommonClientConfigs.SECURITY_PROTOCOL_CONFIG,
                CommonClientConfigs.DEFAULT_SECURITY_PROTOCOL);
        return SecurityProtocol.PLAINTEXT.name.equals(protocol.toString())
                ? KafkaPrincipal.ANONYMOUS.toString()
                : "This client";
    }
}
