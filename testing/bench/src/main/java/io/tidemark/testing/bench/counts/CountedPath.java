package io.tidemark.testing.bench.counts;

import io.tidemark.testing.bench.load.LoadTopic;
import io.tidemark.testing.bench.load.ProduceLoad;
import io.tidemark.testing.cluster.ServerCluster;
import java.util.Locale;
import java.util.Map;

/** The way of one record of 100 bytes, which is sent when the last one has been acknowledged. */
public enum CountedPath {
    /** It is written to a partition with one replica. */
    PRODUCE,

    /** It is written to a partition with three replicas. */
    REPLICATION,

    /** It is written to a partition with one replica, and sent to a waiting consumer. */
    FETCH;

    private static final int VALUE_BYTES = 100;

    /** So slow that the nodes are idle between two records. */
    private static final int RECORDS_PER_S = 1_000;

    /** The name in figures. */
    public String key() {
        return name().toLowerCase(Locale.ROOT);
    }

    LoadTopic createTopic(ServerCluster cluster, Map<String, String> configs) throws Exception {
        return this == REPLICATION ? LoadTopic.create(cluster, 1, configs)
                : LoadTopic.withOneReplica(cluster, configs);
    }

    void run(LoadTopic topic, int records) throws Exception {
        ProduceLoad load = ProduceLoad.singleRecords(VALUE_BYTES, 1).atRequestsPerS(RECORDS_PER_S)
                .upToMegabytes(records * VALUE_BYTES / 1e6);
        if (this == FETCH)
            topic.tail(1, load);
        else
            topic.produce(load);
    }
}
