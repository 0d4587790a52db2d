package io.tidemark.testing.bench.against;

import io.tidemark.testing.bench.load.LoadReport;
import io.tidemark.testing.bench.load.LoadTopic;
import io.tidemark.testing.bench.load.ProduceLoad;
import java.util.Locale;

/** A load on warm nodes whose cost must not grow from one build to the next. */
enum HotPath {
    /** Records of 1 KiB in batches of 128 KiB: the cost of a byte. */
    LARGE_BATCHES,

    /** Records of 100 bytes in batches of Kafka's default size: the cost of a record. */
    SMALL_RECORDS,

    /** Records of 100 bytes in batches of 1 KiB: the cost of a batch. */
    SMALL_BATCHES,

    /** 2,000 requests a second of one record each, which a consumer reads: the cost of a request. */
    SINGLE_RECORDS,

    /** Consumers that read a backlog of records of 1 KiB. */
    CONSUMING,

    /** Groups that commit the offsets of six partitions. */
    OFFSET_COMMITS;

    static final int PARTITIONS = Integer.getInteger("partitions", 6);

    private static final int PRODUCERS = 4;
    private static final int GROUPS = 4;
    private static final int CONSUMERS = 10;
    private static final int SINGLE_RECORDS_PER_S = 2_000;

    /** Keeps the slices of a round within the page cache on a fast machine. */
    private static final int MAX_MB_PER_S = 200;

    /** With this backlog for each second of a slice, the consumers need about that long. */
    private static final int BACKLOG_MB_PER_S = 150;

    /** The name in arguments and figures. */
    String key() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Runs the load for at most about that long. */
    LoadReport run(LoadTopic topic, double seconds) throws Exception {
        return switch (this) {
            case LARGE_BATCHES -> topic.produce(batches(1_024, 128 << 10, seconds));
            case SMALL_RECORDS -> topic.produce(batches(100, ProduceLoad.DEFAULT_BATCH_BYTES, seconds));
            case SMALL_BATCHES -> topic.produce(batches(100, 1 << 10, seconds));
            case SINGLE_RECORDS -> topic.tail(1, ProduceLoad.singleRecords(100, PARTITIONS)
                    .atRequestsPerS(SINGLE_RECORDS_PER_S).upToSeconds(seconds));
            case CONSUMING -> consume(topic, seconds);
            case OFFSET_COMMITS -> topic.commit(GROUPS, seconds);
        };
    }

    private static ProduceLoad batches(int valueBytes, int batchBytes, double seconds) {
        return ProduceLoad.batches(valueBytes, batchBytes, PRODUCERS).upToSeconds(seconds)
                .upToMegabytes(MAX_MB_PER_S * seconds);
    }

    private static LoadReport consume(LoadTopic topic, double seconds) throws Exception {
        if (topic.endOffsets()[0] == 0)
            topic.produce(ProduceLoad.batches(1_024, ProduceLoad.DEFAULT_BATCH_BYTES, PRODUCERS)
                    .upToMegabytes(BACKLOG_MB_PER_S * seconds));
        return topic.consume(CONSUMERS);
    }
}
