package io.tidemark.testing.system.healing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tidemark.common.disk.BallastDisk;
import io.tidemark.common.system.OsDisk;
import io.tidemark.testing.cluster.LoopImages;
import io.tidemark.testing.cluster.LoopImages.VolumeType;
import io.tidemark.testing.cluster.Pause;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A producer fills the disk of a node, and another program takes the rest of it. The node refuses records, serves
 * readers, stops, and starts again without a byte left. Deleting records makes room, and it accepts new ones.
 */
class FullDiskIT {
    private static final Path LAUNCHER = Path.of(System.getProperty("tidemark.home", ""), "bin", "tidemark");
    private static final TopicPartition PARTITION = new TopicPartition("full", 0);
    private static final int MEGABYTES = 96;
    private static final int RECORD_BYTES = 500_000;
    private static final int PATIENCE_S = 60;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    private @Nullable KafkaProducer<byte[], byte[]> producer;
    private int acknowledged;

    @AfterEach
    void close() {
        if (producer != null)
            producer.close(Duration.ZERO);
    }

    @ParameterizedTest
    @EnumSource
    void aNodeSurvivesAFullDiskAndGoesOnWhenThereIsRoom(VolumeType type) throws Exception {
        List<String> whyNot = new ArrayList<>();
        try (LoopImages images = LoopImages.make(directory, type, 1, MEGABYTES, whyNot)) {
            assumeTrue(whyNot.isEmpty(), () -> "needs root, loop devices and " + type + ": " + whyNot);
            Path data = images.directory(0).resolve("data");
            Path other = images.directory(0).resolve("other");
            try (TidemarkCluster cluster = TidemarkCluster.create(directory, _ -> data, LAUNCHER, 1,
                    _ -> TidemarkCluster.PATIENT)) {
                cluster.start(1);
                createTopic(cluster);
                await(() -> Files.exists(data.resolve(BallastDisk.FILE_NAME)));
                await(() -> !isAccepted(cluster));
                OtherProgram.fill(other, data);
                assertThat(isAccepted(cluster)).isFalse();
                assertThat(cluster.process(1).terminate()).isZero();
                OtherProgram.fill(other, data);

                cluster.start(1);
                assertThat(read(cluster)).isEqualTo(acknowledged).isPositive();
                assertThat(isAccepted(cluster)).isFalse();
                deleteRecords(cluster);
                await(() -> isAccepted(cluster));
                assertThat(read(cluster)).isEqualTo(1);
                assertThat(cluster.process(1).terminate()).isZero();
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void theBallastMakesRoomForNewFiles(VolumeType type) throws Exception {
        List<String> whyNot = new ArrayList<>();
        try (LoopImages images = LoopImages.make(directory, type, 1, MEGABYTES, whyNot)) {
            assumeTrue(whyNot.isEmpty(), () -> "needs root, loop devices and " + type + ": " + whyNot);
            Path volume = images.directory(0);
            BallastDisk disk = new BallastDisk(OsDisk.INSTANCE);
            disk.load(volume, 4 << 20);
            OtherProgram.fillWithSmallFiles(volume.resolve("other"));

            for (int i = 0; i < 100; i++)
                disk.createDirectories(volume.resolve("orders-" + i));

            assertThat(volume.resolve(BallastDisk.FILE_NAME)).doesNotExist();
        }
    }

    private static void createTopic(TidemarkCluster cluster) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
            admin.createTopics(List.of(new NewTopic(PARTITION.topic(), 1, (short) 1)
                    .configs(Map.of("segment.bytes", "4194304")))).all().get();
        }
    }

    private void deleteRecords(TidemarkCluster cluster) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
            admin.deleteRecords(Map.of(PARTITION, RecordsToDelete.beforeOffset(acknowledged))).all().get();
        }
    }

    /** A condition that another process brings about. */
    private interface Condition {
        boolean holds() throws Exception;
    }

    private static void await(Condition condition) throws Exception {
        long deadline = System.nanoTime() + Duration.ofSeconds(PATIENCE_S).toNanos();
        while (!condition.holds()) {
            assertThat(System.nanoTime()).isLessThan(deadline);
            Pause.ms(10);
        }
    }

    /** Writes a record without retries; returns whether it was acknowledged, or refused because the disk is full. */
    private boolean isAccepted(TidemarkCluster cluster) throws Exception {
        if (producer == null)
            producer = new KafkaProducer<>(
                    Map.of("bootstrap.servers", cluster.bootstrapServers(), "retries", 0,
                            "enable.idempotence", false),
                    new ByteArraySerializer(), new ByteArraySerializer());
        try {
            producer.send(new ProducerRecord<>(PARTITION.topic(), new byte[RECORD_BYTES])).get();
            acknowledged++;
            return true;
        } catch (ExecutionException e) {
            assertThat(e).as("the node's log:%n%s", Files.readString(cluster.output(1)))
                    .hasCauseInstanceOf(KafkaStorageException.class)
                    .hasMessageContaining("The disk of broker 1 is full");
            return false;
        }
    }

    private static int read(TidemarkCluster cluster) {
        try (KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", cluster.bootstrapServers()), new ByteArrayDeserializer(),
                new ByteArrayDeserializer())) {
            consumer.assign(List.of(PARTITION));
            consumer.seekToBeginning(List.of(PARTITION));
            long end = consumer.endOffsets(List.of(PARTITION)).values().iterator().next();
            int records = 0;
            while (consumer.position(PARTITION) < end)
                records += consumer.poll(Duration.ofSeconds(1)).count();
            return records;
        }
    }
}
