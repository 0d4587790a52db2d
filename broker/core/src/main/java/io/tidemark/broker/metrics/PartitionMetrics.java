package io.tidemark.broker.metrics;

import io.tidemark.broker.replica.ShardReplicas;
import io.tidemark.common.metrics.MetricFamily;
import io.tidemark.common.metrics.MetricPage;
import io.tidemark.common.metrics.MetricSource;
import io.tidemark.common.metrics.ShardSlices;
import java.util.List;

/** The metrics of each replica of this broker, and their sums. */
public final class PartitionMetrics implements MetricSource {
    private final List<ShardReplicas> shards;
    private final ReplicaReadings readings;
    private final BackpressureMetrics backpressure = new BackpressureMetrics();

    public PartitionMetrics(List<ShardReplicas> shards, ReplicaReadings readings) {
        this.shards = shards;
        this.readings = readings;
    }

    /** What a shard counts besides its replicas. */
    private record ShardCounts(long isrShrinks, long isrExpansions, int failed) {
        static ShardCounts of(ShardReplicas shard) {
            return new ShardCounts(shard.traffic().isrShrinks(), shard.traffic().isrExpansions(),
                    shard.failedCount());
        }
    }

    @Override
    public void addTo(MetricPage page) throws InterruptedException {
        Sums sums = new Sums();
        Families families = new Families(page);
        List<ReplicaReading> replicas = readings.read();
        for (ReplicaReading each : replicas) {
            families.add(each);
            sums.add(each);
        }
        for (ShardReplicas shard : shards)
            ShardSlices.read(shard.shard(), () -> List.of(shard),
                    (ShardReplicas each, List<ShardCounts> rows) -> rows.add(ShardCounts.of(each)))
                    .forEach(sums::add);
        sums.addTo(page);
        backpressure.addTo(page, replicas);
    }

    /** The families with a value for each partition. */
    private static final class Families {
        private static final String[] LABELS = {"topic", "partition"};

        private final MetricFamily replicas;
        private final MetricFamily isr;
        private final MetricFamily underReplicated;
        private final MetricFamily underMinIsr;
        private final MetricFamily atMinIsr;
        private final MetricFamily stableLag;
        private final MetricFamily bytes;
        private final MetricFamily segments;
        private final MetricFamily startOffset;
        private final MetricFamily endOffset;

        Families(MetricPage page) {
            replicas = ofLeader(page, "replicascount",
                    "Replicas of a partition, without those that a reassignment adds.");
            isr = ofLeader(page, "insyncreplicascount", "Replicas of a partition that are in sync.");
            underReplicated = ofLeader(page, "underreplicated", "1 if replicas are out of sync.");
            underMinIsr = ofLeader(page, "underminisr", "1 if fewer than min.insync.replicas are in sync.");
            atMinIsr = ofLeader(page, "atminisr", "1 if just min.insync.replicas are in sync.");
            stableLag = ofLeader(page, "laststableoffsetlag",
                    "Offsets between the last stable offset and the high watermark.");
            bytes = ofLog(page, "size", "Bytes of a replica's log.");
            segments = ofLog(page, "numlogsegments", "Segments of a replica's log.");
            startOffset = ofLog(page, "logstartoffset", "The first offset of a replica's log.");
            endOffset = ofLog(page, "logendoffset", "The next offset of a replica's log.");
        }

        private static MetricFamily ofLeader(MetricPage page, String name, String help) {
            return page.gauge("kafka_cluster_partition_" + name, help + " From its leader.", LABELS);
        }

        private static MetricFamily ofLog(MetricPage page, String name, String help) {
            return page.gauge("kafka_log_log_" + name, help, LABELS);
        }

        void add(ReplicaReading replica) {
            String[] labels = {replica.id().topic(), String.valueOf(replica.id().partition())};
            bytes.add(replica.bytes(), labels);
            segments.add(replica.segments(), labels);
            startOffset.add(replica.startOffset(), labels);
            endOffset.add(replica.endOffset(), labels);
            if (!replica.isLeader())
                return;
            replicas.add(replica.replicas(), labels);
            isr.add(replica.isr(), labels);
            underReplicated.add(replica.isUnderReplicated() ? 1 : 0, labels);
            underMinIsr.add(replica.isUnderMinIsr() ? 1 : 0, labels);
            atMinIsr.add(replica.isAtMinIsr() ? 1 : 0, labels);
            stableLag.add(replica.highWatermark() - replica.lastStableOffset(), labels);
        }
    }

    /** The sums over all replicas. */
    private static final class Sums {
        private int count;
        private int leaders;
        private int offline;
        private int underReplicated;
        private int underMinIsr;
        private int atMinIsr;
        private long isrShrinks;
        private long isrExpansions;

        void add(ReplicaReading replica) {
            count++;
            leaders += replica.isLeader() ? 1 : 0;
            offline += replica.isOffline() ? 1 : 0;
            underReplicated += replica.isUnderReplicated() ? 1 : 0;
            underMinIsr += replica.isUnderMinIsr() ? 1 : 0;
            atMinIsr += replica.isAtMinIsr() ? 1 : 0;
        }

        void add(ShardCounts counts) {
            isrShrinks += counts.isrShrinks;
            isrExpansions += counts.isrExpansions;
            offline += counts.failed;
            count += counts.failed;
        }

        void addTo(MetricPage page) {
            gauge(page, "partitioncount", "Replicas of this broker.", count);
            gauge(page, "leadercount", "Partitions that this broker leads.", leaders);
            gauge(page, "offlinereplicacount", "Replicas whose disk has failed.", offline);
            gauge(page, "underreplicatedpartitions",
                    "Partitions of this leader with replicas that are out of sync.",
                    underReplicated);
            gauge(page, "underminisrpartitioncount",
                    "Partitions of this leader that refuse writes with acks=all, since too few replicas are in sync.",
                    underMinIsr);
            gauge(page, "atminisrpartitioncount",
                    "Partitions of this leader that would refuse them with one replica less.", atMinIsr);
            page.counter("kafka_server_replicamanager_isrshrinks_total", "Replicas that fell out of sync.")
                    .add(isrShrinks);
            page.counter("kafka_server_replicamanager_isrexpands_total", "Replicas that came back in sync.")
                    .add(isrExpansions);
        }

        private static void gauge(MetricPage page, String name, String help, int value) {
            page.gauge("kafka_server_replicamanager_" + name, help).add(value);
        }
    }
}
