package io.tidemark.testing.bench.cloud;

import io.tidemark.testing.cluster.Command;
import io.tidemark.testing.cluster.SystemCommand;
import io.tidemark.testing.cluster.flood.Flood;
import io.tidemark.testing.cluster.flood.FloodClient;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.TopicConfig;

/** Consumers read a backlog that is not in the page cache. It has one replica, since only leaders would be read. */
record BackfillCase(int megabytes, int readers) implements CloudCase {
    private static final String TOPIC = "backlog";
    private static final int PARTITIONS = 150;
    private static final int RECORD_BYTES = 50_000;
    private static final int WINDOW = 500;
    private static final int MIN_SEGMENT_BYTES = 1 << 20;
    private static final String EVICT = """
            sync -f "$1"
            for file in "$1/$2"-*/*.log; do dd if="$file" iflag=nocache count=0; done
            """;

    @Override
    public String name() {
        return "backfill";
    }

    @Override
    public void run(CloudCluster cluster, CloudTrial trial) throws Exception {
        cluster.start();
        // One volume alone could take all of it in this time.
        Duration limit = CloudCluster.PATIENCE
                .plusSeconds(megabytes / cluster.machines().profile().mibPerS());
        Flood backlog = new Flood(TOPIC, 0, 1, RECORD_BYTES, megabytes * (1_000_000 / RECORD_BYTES), WINDOW,
                limit);
        cluster.create(topic());
        int written = trial.write(backlog).ledger().acknowledged();
        for (int node : cluster.servers().nodes())
            SystemCommand.require(
                    List.of("bash", "-euc", EVICT, "bash", cluster.logDirectory(node, 0).toString(), TOPIC));
        Command reader = FloodClient.librdkafka("cloud.py").with("read", cluster.servers().bootstrapServers(),
                TOPIC);
        trial.startWriters();
        trial.begin();
        long read = readAll(reader, limit);
        trial.put("mb_per_s", backlog.megabytes(read) / trial.secondsSinceBegin());
        trial.end();
        if (read != written)
            trial.fail(read + " records of the backlog were read instead of " + written);
    }

    /** Most of a real backlog is in closed segments. */
    private NewTopic topic() {
        int segmentBytes = Math.clamp(megabytes * 1_000_000L / PARTITIONS * 3 / 4, MIN_SEGMENT_BYTES,
                Integer.MAX_VALUE);
        return CloudCluster.spread(TOPIC, PARTITIONS, 1).configs(
                Map.of(TopicConfig.SEGMENT_BYTES_CONFIG, Integer.toString(segmentBytes),
                        TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG, "1"));
    }

    /** Divides the partitions among the readers, and returns the number of records that they have read. */
    private long readAll(Command reader, Duration limit) throws Exception {
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            List<Future<Command.Ended>> runs = IntStream.range(0, readers)
                    .mapToObj(each -> reader.with(partitionsOf(each)))
                    .map(each -> threads.submit(() -> each.run(limit))).toList();
            long records = 0;
            for (Future<Command.Ended> each : runs) {
                if (!each.get().isGood())
                    throw new IOException("A reader did not reach the end: " + each.get().complaint());
                records += Long.parseLong(each.get().out().strip());
            }
            return records;
        }
    }

    private List<String> partitionsOf(int reader) {
        return IntStream.range(reader * PARTITIONS / readers, (reader + 1) * PARTITIONS / readers)
                .mapToObj(Integer::toString).toList();
    }
}
