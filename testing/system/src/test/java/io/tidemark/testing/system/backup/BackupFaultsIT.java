package io.tidemark.testing.system.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.Campaign;
import io.tidemark.testing.cluster.Command;
import io.tidemark.testing.cluster.CreatedTopics;
import io.tidemark.testing.cluster.InProcessCommand;
import io.tidemark.testing.cluster.Pause;
import io.tidemark.testing.cluster.SeaweedBucket;
import io.tidemark.testing.cluster.TidemarkCluster;
import io.tidemark.testing.cluster.TieredCluster;
import io.tidemark.testing.faults.FaultCluster;
import io.tidemark.testing.faults.injection.Choices;
import io.tidemark.testing.faults.injection.FaultKind;
import io.tidemark.testing.faults.machine.FaultWorkload;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.state.Stores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes restore points in SeaweedFS while nodes fail under transfers, which a Streams application counts. Then it
 * restores each point into a new cluster. {@code -Dpoints} and {@code -Dseed} change the run.
 */
@Tag(Campaign.PROCESSES)
@Campaign.Only
@Timeout(value = 60, unit = TimeUnit.MINUTES)
class BackupFaultsIT {
    private static final Logger LOG = LoggerFactory.getLogger(BackupFaultsIT.class);
    private static final Path LAUNCHER = Path.of(System.getProperty("tidemark.home", ""), "bin", "tidemark");
    private static final int POINTS = Integer.getInteger("points", 20);
    private static final long SEED = Long.getLong("seed", System.nanoTime());
    private static final List<FaultKind> FAULTS = List.of(FaultKind.KILL, FaultKind.CUT, FaultKind.PAUSE,
            FaultKind.STOP,
            FaultKind.CUT_ONE_WAY, FaultKind.KILL_MAJORITY, FaultKind.CUT_BRIDGE);
    private static final int FAULT_MS = 5_000;
    private static final String COUNTS = "counts";

    @TempDir
    private Path home;

    @Test
    void eachPointHasWholeTransfersAndLetsAnApplicationContinueWithExactCounts() throws Exception {
        try (FaultCluster cluster = FaultCluster.createInNamespaces(List.of(FaultWorkload.IDEMPOTENT), SEED);
                SeaweedBucket bucket = new SeaweedBucket(home.resolve("weed"), cluster.outsideAddress())) {
            // With a point each second, faults hit all phases.
            cluster.startWith(bucket.backupSettings("bank") + "backup.interval.ms=500\n",
                    SeaweedBucket.CREDENTIALS);
            List<String> points = makePoints(cluster, bucket);
            long transfers = 0;
            for (int i = 1; i <= POINTS; i++) {
                long restored = checkRestore(bucket, points.get(i * points.size() / POINTS - 1));
                assertThat(restored).as("seed %d", SEED).isGreaterThanOrEqualTo(transfers);
                transfers = restored;
            }
            assertThat(transfers).isPositive();
            cluster.assertNoAnomaly();
        }
    }

    /** Injects one fault for each wanted point, and returns all points that the cluster has made meanwhile. */
    private List<String> makePoints(FaultCluster cluster, SeaweedBucket bucket) throws Exception {
        String servers = cluster.bootstrapServers();
        CreatedTopics.create(servers, List.of(Tellers.TOPIC, COUNTS), Tellers.PARTITIONS, 3);
        Choices choices = new Choices(3, 0, new Random(SEED));
        try (Tellers tellers = new Tellers(servers); KafkaStreams _ = counter(servers, "original")) {
            TieredCluster.await("the application counts", () -> !StableRecords.of(servers, COUNTS).isEmpty());
            bucket.process().hang();
            tellers.awaitMoreCommits();
            bucket.process().goOn();
            createPoint(servers);
            int earlier = points(servers).size();
            for (int round = 0; round < POINTS; round++) {
                cluster.during(FAULTS.get(round % FAULTS.size()).choose(choices), () -> Pause.ms(FAULT_MS));
                tellers.awaitMoreCommits();
                createPoint(servers);
            }
            return points(servers).stream().skip(earlier).toList();
        }
    }

    private static void createPoint(String servers) throws Exception {
        TieredCluster.await("a point is made",
                () -> InProcessCommand.execute(new String[] {"backup", "create", "-b", servers}).isGood());
    }

    private static List<String> points(String servers) {
        Command.Ended listed = InProcessCommand
                .execute(new String[] {"backup", "list", "--limit", "2000", "-b", servers});
        assertThat(listed.exitCode()).as("%s", listed).isZero();
        List<String> names = listed.out().lines().skip(1).map(line -> line.substring(0, line.indexOf(' ')))
                .toList();
        assertThat(names.stream().map(each -> each.substring(0, each.indexOf('-'))).distinct())
                .as("histories").hasSize(1);
        return names;
    }

    /** Returns the number of transfers in the point. */
    private long checkRestore(SeaweedBucket bucket, String point) throws Exception {
        try (TidemarkCluster target = SeaweedBucket.cluster(home.resolve(point), LAUNCHER, 1,
                bucket.backupSettings("bank")
                        + TidemarkCluster.FEW_PARTITIONS
                        + "backup.interval.ms=0\ngroup.initial.rebalance.delay.ms=0\n")) {
            target.startAll();
            InProcessCommand.run(target, "backup", "restore", "--point", point);
            String servers = target.bootstrapServers();
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", servers))) {
                long transfers = Tellers.assertWhole(servers, admin, Tellers.TOPIC);
                int counted = StableRecords.of(servers, COUNTS).size();
                assertCountsContinue(servers, point);
                LOG.warn("Point {} of seed {}: {} whole transfers; exact counts after the first {}", point,
                        SEED, transfers, counted);
                return transfers;
            }
        }
    }

    /** Each account's counts must be 1, 2, 3 and so on up to its number of entries, across the restore. */
    private void assertCountsContinue(String servers, String point) throws Exception {
        try (KafkaStreams _ = counter(servers, point)) {
            try (Tellers tellers = new Tellers(servers)) {
                tellers.awaitMoreCommits();
            }
            TieredCluster.await("the counts after " + point + " are exact",
                    () -> StableRecords.lastValues(servers, COUNTS).equals(
                            StableRecords.of(servers, Tellers.TOPIC).stream().collect(
                                    Collectors.groupingBy(ConsumerRecord::key, Collectors.counting()))));
        }
        Map<String, Long> seen = new HashMap<>();
        for (ConsumerRecord<String, String> each : StableRecords.of(servers, COUNTS))
            assertThat(Long.parseLong(each.value())).as("%s after %s", each.key(), point)
                    .isEqualTo(seen.merge(each.key(), 1L, Long::sum));
    }

    /** It has a repartition topic that it purges after each commit, and a changelog that is compacted all the time. */
    private KafkaStreams counter(String servers, String instance) {
        StreamsBuilder topology = new StreamsBuilder();
        topology.stream(Tellers.TOPIC, Consumed.with(Serdes.String(), Serdes.String()))
                .groupBy((account, _) -> account, Grouped.with(Serdes.String(), Serdes.String()))
                .count(Materialized.as(Stores.inMemoryKeyValueStore("entries"))).toStream()
                .mapValues(count -> count.toString())
                .to(COUNTS, Produced.with(Serdes.String(), Serdes.String()));
        KafkaStreams streams = new KafkaStreams(topology.build(),
                new StreamsConfig(Map.of("bootstrap.servers", servers,
                        "application.id", "counter", "processing.guarantee", "exactly_once_v2",
                        "statestore.cache.max.bytes", 0,
                        "repartition.purge.interval.ms", 100, "topic.segment.ms", "2000",
                        "request.timeout.ms", 5_000,
                        "consumer.session.timeout.ms", 10_000, "state.dir",
                        home.resolve("state-" + instance).toString())));
        streams.setUncaughtExceptionHandler(_ -> StreamThreadExceptionResponse.REPLACE_THREAD);
        streams.start();
        return streams;
    }
}
