package io.tidemark.testing.bench.container;

import io.tidemark.testing.cluster.BuiltImage;
import io.tidemark.testing.cluster.ChosenServers;
import io.tidemark.testing.cluster.Command;
import io.tidemark.testing.cluster.FreePorts;
import io.tidemark.testing.cluster.SystemCommand;
import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** The time from {@code docker run} to the first acknowledged record, for a client that is already running. */
public final class ContainerStart implements AutoCloseable {
    /** As apache/kafka: it formats in a JVM of its own, and both JVMs have an archive of their classes. */
    private static final String KAFKA_SCRIPT = """
            env | sed -n 's/^KAFKA_//p' | awk -F= '{gsub(/_/, ".", $1); print tolower($1) "=" $2}' > /tmp/file
            java="java -cp /kafka/* -XX:+UseG1GC"
            set -f
            $java -XX:+AutoCreateSharedArchive -XX:SharedArchiveFile=/archives/format.jsa \
              kafka.tools.StorageTool format -t $CLUSTER_ID -c /tmp/file
            exec $java -XX:+AutoCreateSharedArchive -XX:SharedArchiveFile=/archives/server.jsa \
              -Xms1G -Xmx1G kafka.Kafka /tmp/file
            """;
    private static final int RETRY_MS = 20;

    private final Command docker;
    private final String archives = "tidemark-bench-" + UUID.randomUUID();

    public ContainerStart(Path directory) {
        docker = Command.in(directory, "docker");
    }

    public double ours() throws Exception {
        return seconds(BuiltImage.name());
    }

    /** Starts Kafka. The first start that uses archives creates them. */
    public double kafkas(boolean usesArchives) throws Exception {
        return seconds("-v", ChosenServers.KAFKA_JARS.toAbsolutePath() + ":/kafka:ro", "-v",
                archives + ":/archives",
                "eclipse-temurin:25-jre", "bash", "-c",
                usesArchives ? KAFKA_SCRIPT : KAFKA_SCRIPT.replaceAll(" -XX:\\S*SharedArchive\\S*", ""));
    }

    private double seconds(String... image) throws Exception {
        String address = "127.0.0.1:" + FreePorts.take(1).getFirst();
        Command run = docker.with("run", "--detach", "-p", address + ":9092").with(Stream.of(
                "CLUSTER_ID=5L6g3nShT-eMCtK--X86sw", "KAFKA_NODE_ID=1",
                "KAFKA_PROCESS_ROLES=broker,controller",
                "KAFKA_LISTENERS=PLAINTEXT://:9092,CONTROLLER://localhost:9093",
                "KAFKA_CONTROLLER_LISTENER_NAMES=CONTROLLER",
                "KAFKA_CONTROLLER_QUORUM_VOTERS=1@localhost:9093",
                "KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://" + address)
                .map(each -> "--env=" + each).toList()).with(image);
        Map<String, Object> client = Map.of("bootstrap.servers", address, "reconnect.backoff.ms", RETRY_MS,
                "reconnect.backoff.max.ms", RETRY_MS, "retry.backoff.ms", RETRY_MS, "retry.backoff.max.ms",
                RETRY_MS);
        long begin = System.nanoTime();
        String container = run.output().strip();
        try (var producer = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("orders", "first")).get();
            return (System.nanoTime() - begin) / 1e9;
        } finally {
            docker.with("stop", "-t", "60", container).output();
            docker.with("rm", "--volumes", container).output();
        }
    }

    @Override
    public void close() {
        SystemCommand.run("docker volume rm --force " + archives);
    }
}
