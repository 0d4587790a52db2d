package io.tidemark.testing.system.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testing.cluster.Command;
import io.tidemark.testing.cluster.DirectoryTree;
import io.tidemark.testing.cluster.NodeHosts;
import io.tidemark.testing.system.migration.TopicContents.Row;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Starts this build on the files that earlier releases have written. An archive has a node's log directory, its remote
 * store, its backup, and a list of what that release served from them. {@code -Dregenerate=true} writes the missing archives, with a
 * build of their commit or with the distribution in {@code -Dupgrade.from}.
 */
class StoredFormatsIT {
    /** Matches what a node logs about files that it cannot use as they are. */
    static final Pattern DAMAGE = Pattern
            .compile("(?i) (damaged|corrupt|are missing|rebuilding|stray|has changed since)");

    private static final Path ARCHIVES = Path.of("src/test/resources/stored").toAbsolutePath();
    private static final String CONTENTS = "contents.txt";

    /** The releases that store no schedules, no ordered queues, and no owner of a backup. */
    private static final Set<String> BEFORE_1_2 = Set.of("6143bf9", "8c3dbce4", "09756db1", "3d0ece19");

    /** The writer's address stays in the metadata, so it is one at which no other test listens. */
    private static final String WRITER_ADDRESS = "127.0.0.2";

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({"6143bf9, 1, stopped", "8c3dbce4, 2, stopped", "8c3dbce4, 2, killed", "09756db1, 3, stopped",
        "09756db1, 3, killed", "3d0ece19, 4, stopped", "3d0ece19, 4, killed", "4e899b5ec, 4, stopped",
        "4e899b5ec, 4, killed"})
    void theFilesOfAnEarlierReleaseOpenWhole(String commit, int level, String end) throws Exception {
        Path archive = ARCHIVES.resolve(commit + "-" + end + ".tar.gz");
        if (Boolean.getBoolean("regenerate") && !Files.exists(archive))
            write(archive, commit, level, end.equals("killed"));
        Command.in(directory, "tar", "-xzmf", archive.toString(), "--no-same-owner").output();

        try (ShopCluster cluster = ShopCluster.create(directory.toAbsolutePath(), 1, level > 1,
                NodeHosts.LOOPBACK)) {
            Optional<DeletionsAndBackup> backup = addBackup(cluster, level);
            if (backup.isPresent())
                backup.get().requireCopyOfMetadata();
            Optional<SchemasAndMirror> features = start(cluster, level);
            assertThat(contents(cluster, features)).contains("feature metadata.version " + level)
                    .containsExactlyElementsOf(Files.readAllLines(directory.resolve(CONTENTS)));
            try (KafkaProducer<String, String> producer = beginTransaction(cluster, "committed")) {
                producer.commitTransaction();
            }
            assertThat(TopicContents.read(cluster.user("shop"), MigrationWorkload.PAYMENTS,
                    rows -> rows.stream().anyMatch(row -> row.value().equals("committed"))))
                    .extracting(Row::value).doesNotContain("left open");
            if (features.isPresent())
                features.get().requireStateOfMirror();
            if (!BEFORE_1_2.contains(commit)) {
                SchedulesAndQueue stored = new SchedulesAndQueue(cluster);
                stored.requireStateOfSchedules();
                stored.requireStateOfQueue();
            }
            if (backup.isPresent()) {
                backup.get().requireStateOfTopics();
                requireRestore(backup.get().continueBackup(!BEFORE_1_2.contains(commit)));
            }
            assertThat(Files.readAllLines(cluster.nodes().output(1))).noneMatch(DAMAGE.asPredicate());
        }
    }

    /** Restores a point into a new cluster, which must then serve what the writer has served. */
    private void requireRestore(String point) throws Exception {
        try (ShopCluster restored = ShopCluster.create(directory.resolve("restored").toAbsolutePath(), 1,
                true,
                NodeHosts.LOOPBACK)) {
            DeletionsAndBackup.of(restored, directory);
            Optional<SchemasAndMirror> features = start(restored, DeletionsAndBackup.LEVEL);
            restored.run("backup restore --point " + point);
            assertThat(inBackups(contents(restored, features)))
                    .containsExactlyElementsOf(inBackups(Files.readAllLines(directory.resolve(CONTENTS))));
        }
    }

    /**
     * Leaves out what a point lacks. A new cluster has the highest level, restored topics have new ids, and groups get
     * their protocol from their next members.
     */
    private static List<String> inBackups(List<String> contents) {
        return contents.stream()
                .filter(line -> !line.matches("(cluster|token|transactional|feature metadata.version) .*"))
                .map(line -> line.replaceFirst("^(topic \\S+) \\S+", "$1"))
                .map(line -> line.replaceFirst("^offset (CONSUMER|STREAMS)", "offset CLASSIC")).sorted()
                .toList();
    }

    private static Optional<DeletionsAndBackup> addBackup(ShopCluster cluster, int level) throws IOException {
        return level < DeletionsAndBackup.LEVEL ? Optional.empty()
                : Optional.of(DeletionsAndBackup.of(cluster, cluster.directory()));
    }

    private static Optional<SchemasAndMirror> start(ShopCluster cluster, int level) throws Exception {
        Optional<SchemasAndMirror> features = level < SchemasAndMirror.LEVEL ? Optional.empty()
                : Optional.of(SchemasAndMirror.of(cluster));
        cluster.nodes().startAll();
        return features;
    }

    private static List<String> contents(ShopCluster cluster, Optional<SchemasAndMirror> features)
            throws Exception {
        List<String> lines = new ArrayList<>(ClusterContents.of(cluster));
        if (features.isPresent())
            lines.addAll(features.get().contents());
        return lines;
    }

    private static KafkaProducer<String, String> beginTransaction(ShopCluster cluster, String value)
            throws Exception {
        Map<String, Object> settings = new HashMap<>(cluster.user("shop"));
        settings.put("transactional.id", MigrationWorkload.PREFIX + "open");
        KafkaProducer<String, String> producer = new KafkaProducer<>(settings, new StringSerializer(),
                new StringSerializer());
        producer.initTransactions();
        producer.beginTransaction();
        producer.send(new ProducerRecord<>(MigrationWorkload.PAYMENTS, "key", value)).get();
        return producer;
    }

    private void write(Path archive, String commit, int level, boolean isKilled) throws Exception {
        String release = System.getProperty("upgrade.from", commit);
        // The file remote-storage.origin records this path, so it is not one in the checkout.
        Path home = Files.createTempDirectory(Path.of("/tmp"), "writer");
        try (ShopCluster cluster = ShopCluster.create(home, 1, level > 1,
                new Releases(release, WRITER_ADDRESS))) {
            Optional<DeletionsAndBackup> backup = addBackup(cluster, level);
            Optional<SchemasAndMirror> features = start(cluster, level);
            cluster.provision();
            if (features.isPresent())
                features.get().write(new Releases(release, WRITER_ADDRESS));
            if (!isKilled)
                cluster.run("topics create wide --partitions 200"); // so that the stop writes .tidemark_closed_logs
            load(cluster);
            if (!BEFORE_1_2.contains(commit))
                new SchedulesAndQueue(cluster).write();
            if (backup.isPresent()) {
                backup.get().createPoint();
                backup.get().writeTopics();
            }
            beginTransaction(cluster, "left open").close(Duration.ZERO);
            if (backup.isPresent())
                backup.get().createPoint();
            Files.write(home.resolve(CONTENTS), contents(cluster, features));
            if (isKilled)
                cluster.nodes().process(1).kill();
            else
                assertThat(cluster.nodes().process(1).terminate()).isZero();
        }
        Command.in(home, "tar", "-czf", archive.toString(), "--exclude=.tidemark_ballast*", "data-1", "store",
                CONTENTS)
                .with(level < DeletionsAndBackup.LEVEL ? List.of() : List.of(DeletionsAndBackup.FOLDER))
                .output();
        DirectoryTree.delete(home);
    }

    private static void load(ShopCluster cluster) throws Exception {
        try (MigrationWorkload workload = new MigrationWorkload(cluster.directory(),
                cluster.isFull() ? "streams" : "classic");
                GroupReaders readers = new GroupReaders(cluster.user("shop"))) {
            workload.start(cluster.user("shop"));
            workload.keepWriting();
            if (cluster.isFull()) {
                readers.start();
                cluster.awaitUploads();
                readers.awaitCaughtUp();
                readers.stop();
            }
            workload.keepWriting();
            workload.stop();
        }
    }
}
