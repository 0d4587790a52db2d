package io.tidemark.testing.system.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.pkitesting.X509Bundle;
import io.tidemark.common.tls.TestAuthority;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests three nodes of the distribution that speak TLS on all paths, with Kafka's clients, while certificates are
 * exchanged. The listener for clients and brokers has the name PLAINTEXT, and speaks SSL nevertheless.
 */
class TlsClusterIT {
    private static final int PATIENCE_S = 30;
    private static final int RECORDS = 2_000;
    private static final Path LAUNCHER = Path.of(System.getProperty("tidemark.home", ""), "bin", "tidemark");
    private static final String LOCATION = "listener.name.plaintext.ssl.keystore.location";

    private final TestAuthority authority = new TestAuthority("authority");
    private final X509Bundle client = authority.issue("CN=client");

    @TempDir
    Path directory;

    @Test
    void clientsWriteAndReadOverTlsWhileCertificatesAreExchanged() throws Exception {
        Map<String, Object> properties = clientProperties();
        try (TidemarkCluster cluster = TidemarkCluster.create(directory,
                node -> directory.resolve("node-" + node).resolve("data"), LAUNCHER, 3, this::settings)) {
            cluster.startAll();
            properties.put("bootstrap.servers", cluster.bootstrapServers());
            try (Admin admin = Admin.create(properties);
                    KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(properties,
                            new ByteArraySerializer(),
                            new ByteArraySerializer())) {
                admin.createTopics(List.of(new NewTopic("t", 3, (short) 3))).all().get(PATIENCE_S,
                        TimeUnit.SECONDS);
                List<Future<RecordMetadata>> sent = send(producer);
                replaceFile(cluster);
                replaceByConfig(cluster, admin);
                sent.addAll(send(producer));
                for (Future<RecordMetadata> each : sent)
                    each.get(PATIENCE_S, TimeUnit.SECONDS);
            }
            requireAll(properties, 2 * RECORDS);
        }
    }

    private String settings(int node) {
        try {
            return TidemarkCluster.PATIENT + """
                    listener.security.protocol.map=PLAINTEXT:SSL,CONTROLLER:SSL
                    ssl.client.auth=required
                    """ + authority.settings(Files.createDirectories(keys(node).getParent()), issue(node));
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private X509Bundle issue(int node) {
        return authority.issue("CN=node-" + node);
    }

    private Path keys(int node) {
        return directory.resolve("tls-" + node).resolve("keys.pem");
    }

    private Map<String, Object> clientProperties() {
        return new HashMap<>(Map.of("security.protocol", "SSL", "acks", "all", "ssl.truststore.type", "PEM",
                "ssl.truststore.certificates", authority.pem(), "ssl.keystore.type", "PEM",
                "ssl.keystore.key", client.getPrivateKeyPEM(), "ssl.keystore.certificate.chain",
                client.getCertificatePathPEM()));
    }

    private static List<Future<RecordMetadata>> send(KafkaProducer<byte[], byte[]> producer) {
        List<Future<RecordMetadata>> sent = new ArrayList<>();
        for (int i = 0; i < RECORDS; i++)
            sent.add(producer
                    .send(new ProducerRecord<>("t", ("record " + i).getBytes(StandardCharsets.UTF_8))));
        return sent;
    }

    private static void requireAll(Map<String, Object> properties, int expected) {
        try (KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(properties,
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer())) {
            List<TopicPartition> partitions = List.of(new TopicPartition("t", 0), new TopicPartition("t", 1),
                    new TopicPartition("t", 2));
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            int read = 0;
            long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_S);
            while (read < expected && System.nanoTime() < end)
                read += consumer.poll(Duration.ofSeconds(1)).count();
            assertThat(read).isEqualTo(expected);
        }
    }

    // ---- exchanging certificates

    private void replaceFile(TidemarkCluster cluster) throws Exception {
        X509Bundle next = issue(1);
        Files.writeString(keys(1), TestAuthority.pem(next));
        cluster.process(1).await("node 1 uses the new file",
                () -> serial(cluster.clientPort(1)).equals(next.getCertificate().getSerialNumber()));
    }

    private void replaceByConfig(TidemarkCluster cluster, Admin admin) throws Exception {
        X509Bundle next = issue(2);
        Path file = Files.writeString(directory.resolve("next.pem"), TestAuthority.pem(next));
        assertThatThrownBy(() -> alter(admin, directory.resolve("missing.pem")))
                .hasCauseInstanceOf(InvalidRequestException.class).hasMessageContaining("missing.pem");
        alter(admin, file);
        cluster.process(2).await("node 2 uses the new store",
                () -> serial(cluster.clientPort(2)).equals(next.getCertificate().getSerialNumber()));
    }

    private static void alter(Admin admin, Path keys) throws Exception {
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.BROKER, "2"),
                List.of(new AlterConfigOp(new ConfigEntry(LOCATION, keys.toString()), OpType.SET)))).all()
                .get(PATIENCE_S, TimeUnit.SECONDS);
    }

    /** Returns the serial number of the certificate that a node shows. */
    private BigInteger serial(int port) {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(client.toKeyManagerFactory().getKeyManagers(),
                    new TrustManager[] {authority.trustManager()}, null);
            try (SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", port)) {
                socket.startHandshake();
                return ((X509Certificate) socket.getSession().getPeerCertificates()[0]).getSerialNumber();
            }
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }
}
