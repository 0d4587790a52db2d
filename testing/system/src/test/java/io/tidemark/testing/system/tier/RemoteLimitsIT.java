package io.tidemark.testing.system.tier;

import static io.tidemark.testing.cluster.TieredCluster.await;
import static io.tidemark.testing.cluster.TieredCluster.get;
import static org.apache.kafka.common.config.ConfigResource.Type.BROKER;
import static org.apache.kafka.common.config.ConfigResource.Type.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tidemark.sim.Campaign;
import io.tidemark.testing.cluster.LoopImages;
import io.tidemark.testing.cluster.Pause;
import io.tidemark.testing.cluster.PreferredLeaders;
import io.tidemark.testing.cluster.S3Bucket;
import io.tidemark.testing.cluster.TidemarkCluster;
import io.tidemark.testing.cluster.TieredCluster;
import io.tidemark.testing.system.tier.NumberedRecords.Numbered;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What limits uploads and downloads: lags, quotas, the backlog's share of the disk, and stores that do not serve. */
@Tag(Campaign.PROCESSES)
@Campaign.Only
class RemoteLimitsIT {
    private static final Path LAUNCHER = Path.of(System.getProperty("tidemark.home", ""), "bin", "tidemark");
    private static final TopicPartition PARTITION = new TopicPartition("events", 0);
    private static final NumberedRecords EVENTS = new NumberedRecords(PARTITION, 1);
    private static final int MEGABYTE = 1_000_000;
    private static final int RECORDS_PER_MEGABYTE = 100;
    private static final int INTERVAL_MS = 300;

    @TempDir
    Path directory;

    private S3Bucket bucket;
    private int written;

    @BeforeEach
    void startStore() throws Exception {
        bucket = new S3Bucket(directory.resolve("s3"));
    }

    @AfterEach
    void stopStore() throws Exception {
        bucket.close();
    }

    private TieredCluster start(Path home, String settings, int segmentMegabytes) throws Exception {
        TieredCluster cluster = new TieredCluster(home, LAUNCHER, bucket.settings() + settings + """
                remote.log.manager.task.interval.ms=%d
                log.retention.check.interval.ms=500
                """.formatted(INTERVAL_MS));
        get(cluster.admin()
                .createTopics(List.of(new NewTopic("events", Map.of(0, List.of(1, 2))).configs(Map.of(
                        "remote.storage.enable", "true", "segment.bytes", "" + (segmentMegabytes << 20),
                        "segment.ms", "3000",
                        "local.retention.ms", "1", "file.delete.delay.ms", "100", "min.insync.replicas",
                        "1"))))
                .all());
        return cluster;
    }

    private TieredCluster start() throws Exception {
        return start(directory, TidemarkCluster.PATIENT, 2);
    }

    private void write(TieredCluster cluster, int megabytes) throws Exception {
        EVENTS.write(cluster, written, written + megabytes * RECORDS_PER_MEGABYTE);
        written += megabytes * RECORDS_PER_MEGABYTE;
    }

    private static void awaitOnlyRemote(TieredCluster cluster) throws Exception {
        await("all is only in the store", () -> cluster.isAllStored(PARTITION)
                && cluster.offset(PARTITION, OffsetSpec.earliestLocal()) == cluster.offset(PARTITION,
                        OffsetSpec.latest()));
    }

    private static long storedRecords(TieredCluster cluster) throws Exception {
        return cluster.offset(PARTITION, OffsetSpec.latestTiered()) + 1;
    }

    @Test
    void aSegmentWaitsForItsLag() throws Exception {
        try (TieredCluster cluster = start()) {
            write(cluster, 1);
            awaitOnlyRemote(cluster);
            cluster.set(TOPIC, "events", "local.retention.ms", 86_400_000);
            cluster.set(TOPIC, "events", "remote.copy.lag.ms", 3_600_000);
            cluster.set(TOPIC, "events", "remote.copy.lag.bytes", 10 * MEGABYTE);
            write(cluster, 19);
            await("the older segments are stored", () -> storedRecords(cluster) >= 7 * RECORDS_PER_MEGABYTE);
            Pause.ms(20 * INTERVAL_MS);
            long stored = storedRecords(cluster);
            assertThat(stored).isLessThanOrEqualTo(written - 10 * RECORDS_PER_MEGABYTE);
            assertThat(cluster.offset(PARTITION, OffsetSpec.earliestPendingUpload())).isEqualTo(stored);

            cluster.set(TOPIC, "events", "remote.copy.lag.ms", 20_000);
            await("all is stored", () -> cluster.isAllStored(PARTITION));
            assertThat(System.currentTimeMillis() - EVENTS.readAll(cluster, written).getLast().timestampMs())
                    .isGreaterThanOrEqualTo(20_000);
        }
    }

    @Test
    void uploadsAndDownloadsKeepToTheirQuotas() throws Exception {
        int quota = 4 * MEGABYTE;
        int megabytes = 100;
        try (TieredCluster cluster = start()) {
            cluster.set(BROKER, "", "remote.log.manager.copy.max.bytes.per.second", quota);
            cluster.set(BROKER, "", "remote.log.manager.fetch.max.bytes.per.second", quota);
            long begin = System.nanoTime();
            write(cluster, megabytes);
            awaitOnlyRemote(cluster);
            long stored = System.nanoTime();
            EVENTS.readAll(cluster, written);
            double copied = 1e9 * megabytes * MEGABYTE / (double) (stored - begin) / quota;
            double fetched = 1e9 * megabytes * MEGABYTE / (double) (System.nanoTime() - stored) / quota;
            System.out.println("copied at %.2f and fetched at %.2f of the quota".formatted(copied, fetched));
            // A second's bytes and a segment may come at once. A busy machine only lowers these.
            assertThat(List.of(copied, fetched)).allMatch(each -> each < 1.15);
        }
    }

    @Test
    void aReaderOfOldRecordsLeavesThePageCacheToOthers() throws Exception {
        assumeTrue(CacheResidency.isSupported(), "needs fincore, as in Debian's package util-linux-extra");
        try (TieredCluster cluster = start(directory, TidemarkCluster.PATIENT, 32)) {
            write(cluster, 800);
            awaitOnlyRemote(cluster);
            CacheResidency cache = new CacheResidency(cluster.nodes().process(1).pid(), directory);
            long most = cache.mostBytesWhile(() -> EVENTS.readAll(cluster, written));
            System.out.println("at most " + most + " bytes in the page cache");
            assertThat(most).isBetween(1L, 64L * MEGABYTE);
            await("only a page of each chunk is left", () -> cache.bytes() < 2 * MEGABYTE);
            bucket.goAway();
            EVENTS.readAll(cluster, written);
        }
    }

    @Test
    void wrongCredentialsAndASlowStoreStopOnlyTheUploads() throws Exception {
        try (TieredCluster cluster = start()) {
            write(cluster, 1);
            awaitOnlyRemote(cluster);
            bucket.changePassword();
            write(cluster, 10);
            await("it is explained",
                    () -> cluster.run("explain", "topic", "events").out().contains("credentials"));
            Pause.ms(10_000);
            assertThat(cluster.nodes().process(1).output()).containsOnlyOnce("The remote storage is failing");
            assertThat(cluster.metrics(1)).contains("tidemark_remote_storage_up 0");
            assertThat(cluster.offset(PARTITION, OffsetSpec.earliestLocal())).isEqualTo(RECORDS_PER_MEGABYTE);

            bucket.delay(2_000);
            bucket.comeBack();
            write(cluster, 10);
            assertThat(storedRecords(cluster)).isLessThan(written);
            await("the slow store gets segments", () -> storedRecords(cluster) > 3 * RECORDS_PER_MEGABYTE);
            EVENTS.readAll(cluster, written);
            assertThat(cluster.nodes().process(1).output())
                    .containsOnlyOnce("The remote storage has recovered");
        }
    }

    @Test
    void thePolicyDecidesWhenTheBacklogHasItsShareOfTheDisk() throws Exception {
        List<String> whyNot = new ArrayList<>();
        try (LoopImages images = LoopImages.make(directory, 1, 1_000, whyNot)) {
            assumeTrue(whyNot.isEmpty(), () -> "needs root, loop devices and ext4: " + whyNot);
            try (TieredCluster cluster = start(images.directory(0),
                    TidemarkCluster.PATIENT + "remote.log.backlog.max.disk.percent=3\n", 2)) {
                fillTheBacklog(cluster);
                assertThat(cluster.run("explain", "topic", "events").out()).contains("refuses new records");
                bucket.comeBack();
                write(cluster, 1);
                awaitOnlyRemote(cluster);
                EVENTS.readAll(cluster, written);

                fillTheBacklog(cluster);
                cluster.set(BROKER, "", "remote.log.backlog.policy", "delete");
                write(cluster, 1);
                await("the backlog is deleted",
                        () -> cluster.nodes().process(1).output()
                                .contains("remote.log.backlog.policy is delete"));
                bucket.comeBack();
                awaitOnlyRemote(cluster);
                List<Numbered> left = EVENTS.read(cluster);
                assertThat(left).hasSizeLessThan(written).allMatch(each -> each.offset() == each.number());
                assertThat(left.getFirst().number()).isZero();
                assertThat(left.getLast().number()).isEqualTo(written - 1);
            }
        }
    }

    /** Takes the store away, and writes until the leader refuses, which it may not do below 3 % of its disk. */
    private void fillTheBacklog(TieredCluster cluster) throws Exception {
        write(cluster, 1);
        awaitOnlyRemote(cluster);
        bucket.goAway();
        int before = written;
        written = EVENTS.writeUntilRefused(cluster, before, before + 100 * RECORDS_PER_MEGABYTE);
        assertThat((written - before) / RECORDS_PER_MEGABYTE).isBetween(25, 60);
    }

    @Test
    void anUncleanElectionDoesNotMixTwoHistories() throws Exception {
        try (TieredCluster cluster = start(directory, "", 2)) {
            write(cluster, 5);
            awaitOnlyRemote(cluster);
            int common = written;
            assertThat(cluster.nodes().process(2).terminate()).isZero();
            write(cluster, 10);
            awaitOnlyRemote(cluster);
            cluster.nodes().process(1).kill();
            cluster.nodes().start(2);
            cluster.set(TOPIC, "events", "unclean.leader.election.enable", true);
            write(cluster, 15);
            cluster.nodes().start(1);
            PreferredLeaders.restore(cluster.admin());
            awaitOnlyRemote(cluster);
            List<Numbered> read = EVENTS.read(cluster);
            assertThat(read).extracting(Numbered::number)
                    .containsExactlyElementsOf(IntStream.range(0, written)
                            .filter(each -> each < common || each >= common + 10 * RECORDS_PER_MEGABYTE)
                            .boxed().toList());
            assertThat(cluster.output("tier", "sweep", "--diverged", "--yes")).contains("Deleted");
            assertThat(EVENTS.read(cluster)).isEqualTo(read);
        }
    }
}
