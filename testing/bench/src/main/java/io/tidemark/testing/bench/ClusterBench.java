package io.tidemark.testing.bench;

import static io.tidemark.testing.bench.Targets.atLeast;
import static io.tidemark.testing.bench.Targets.atMost;

import io.tidemark.testing.bench.balance.JoiningBrokerPart;
import io.tidemark.testing.bench.partitions.FiveThousandPart;
import io.tidemark.testing.bench.partitions.ManyInOneTopicPart;
import io.tidemark.testing.bench.partitions.ThirtyThousandPart;
import io.tidemark.testing.bench.scrape.ScrapePart;
import io.tidemark.testing.bench.scrape.ScrapedWritesPart;
import io.tidemark.testing.bench.speed.ColdProducerPart;
import io.tidemark.testing.bench.speed.FanOutPart;
import io.tidemark.testing.bench.speed.FlushPart;
import io.tidemark.testing.bench.speed.HotPartitionPart;
import io.tidemark.testing.bench.speed.ProductionPart;
import io.tidemark.testing.bench.speed.ServerBoundPart;
import io.tidemark.testing.bench.speed.ShardsPart;
import io.tidemark.testing.bench.speed.SingleRecordsPart;
import io.tidemark.testing.bench.tier.RemoteReadPart;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Measures three combined nodes beside three of Apache Kafka, in turns: throughput and processor time, also with TLS,
 * latency, idle cost, startup, a topic of 2,000 partitions. Both run with the flags that they ship with. The clients
 * are Kafka's own, or a load generator where these would be the limit. The parts {@code metrics} and {@code scraped}
 * measure what scrapes of Tidemark's metrics cost, {@code joined} how evenly {@code tidemark balance} uses a new
 * broker. {@code -Drounds=N} sets the number of measurements. The arguments select parts by name, and {@code --dir DIR}
 * sets the directory.
 */
final class ClusterBench {
    private static final List<String> HEAP = List.of("-Xmx512m");
    private static final Map<String, Part> PARTS = new LinkedHashMap<>();

    static {
        PARTS.put("production", new ProductionPart());
        PARTS.put("throughput", new ThroughputPart(false));
        PARTS.put("tls", new ThroughputPart(true));
        PARTS.put("latency", new LatencyPart());
        PARTS.put("server-bound", new ServerBoundPart());
        PARTS.put("cold", new ColdProducerPart());
        PARTS.put("single-records", new SingleRecordsPart());
        PARTS.put("flush", new FlushPart());
        PARTS.put("shards", new ShardsPart());
        PARTS.put("hot-partition", new HotPartitionPart());
        PARTS.put("fan-out", new FanOutPart());
        PARTS.put("transactions", new TransactionsPart());
        PARTS.put("resting", new RestingPart());
        PARTS.put("ready", new ReadyPart());
        PARTS.put("partitions", new ManyInOneTopicPart());
        PARTS.put("partitions-5000", new FiveThousandPart());
        PARTS.put("partitions-30000", new ThirtyThousandPart());
        PARTS.put("joined", new JoiningBrokerPart());
        PARTS.put("tier", new RemoteReadPart("tier", false));
        PARTS.put("tier-s3", new RemoteReadPart("tier_s3", true));
        PARTS.put("metrics", new ScrapePart());
        PARTS.put("scraped", new ScrapedWritesPart());
    }

    private static final Targets TARGETS = new Targets(List.of(atLeast("produce_100b_mb_per_s_ratio", 2.5),
            atLeast("produce_1k_mb_per_s_ratio", 2.5), atMost("produce_100b_cpu_s_per_gb_ratio", 0.25),
            atMost("produce_1k_cpu_s_per_gb_ratio", 0.25), atMost("produce_1k_lz4_cpu_s_per_gb_ratio", 0.25),
            atMost("consume_100b_cpu_s_per_gb_ratio", 0.5), atMost("consume_1k_cpu_s_per_gb_ratio", 0.5),
            atLeast("tls_produce_1k_mb_per_s_ratio", 2), atMost("tls_produce_1k_cpu_s_per_gb_ratio", 0.5),
            atMost("ack_p99_ms_ratio", 0.4), atLeast("transactions_1_per_s_ratio", 1),
            atLeast("transactions_4_per_s_ratio", 1), atMost("resting_rss_mb_ratio", 0.4),
            atMost("resting_threads_ratio", 0.25), atMost("resting_cpu_pct_ratio", 0.3),
            atMost("ready_s_ratio", 0.3), atMost("partitions_5000_wrong", 0),
            atMost("partitions_5000_written_s", 5), atMost("partitions_30000_written_s", 60),
            atMost("partitions_30000_kill_pause_ms", 3_000), atMost("partitions_30000_wrong", 0),
            atMost("partitions_30000_fenced", 0),
            atMost("partitions_5000_restart_s", 10), atMost("partitions_5000_restart_wrong", 0),
            atMost("partitions_5000_wrong_after_restart", 0), atMost("scrape_median_ms", 200),
            atMost("joined_leaders_off_pct", 10), atMost("joined_replicas_off_pct", 10),
            atMost("joined_bytes_off_pct", 10), atMost("joined_ack_p99_ratio", 2),
            atLeast("tier_read_ratio", 0.5), atMost("tier_remote_read_p99_ratio", 1.5),
            atLeast("tier_s3_read_ratio", 0.5), atMost("tier_s3_remote_read_p99_ratio", 1.5),
            atLeast("server_100b_mb_per_s_ratio", 5), atLeast("server_1k_mb_per_s_ratio", 5),
            atMost("server_1k_floor_ratio", 1.15), atMost("server_100b_floor_ratio", 1.5),
            atMost("cold_100b_cpu_s_per_gb_ratio", 0.22),
            atMost("cold_1k_cpu_s_per_gb_ratio", 0.22), atMost("single_first_cpu_us_ratio", 0.35),
            atMost("single_warm_cpu_us_ratio", 0.35), atMost("single_first_ack_p99_ms_ratio", 0.5),
            atMost("single_warm_ack_p99_ms_ratio", 0.5), atLeast("flush_records_per_s_ratio", 5),
            atMost("shards_100b_cpu_s_per_gb_ratio", 1.1), atMost("shards_1k_cpu_s_per_gb_ratio", 1.1),
            atMost("shards_24_partitions_busiest_to_mean", 1.25),
            atMost("shards_100_partitions_busiest_to_mean", 1.25),
            atMost("production_cpu_s_per_gb_ratio", 0.25),
            atMost("production_backlog_cpu_s_per_gb_ratio", 0.5)));

    private ClusterBench() {}

    public static void main(String[] arguments) throws Exception {
        new BenchmarkRunner("cluster", ClusterBench.class, HEAP, PARTS, TARGETS).run(arguments);
    }
}
