package io.tidemark.testing.faults;

import io.tidemark.testing.faults.client.HttpRecordsClient;
import io.tidemark.testing.faults.machine.Machines;
import io.tidemark.testing.faults.saturation.SaturatingLoad;
import io.tidemark.testing.faults.steady.UsageWatch;

/** The lines of each node's properties file that a run needs. Syncs and acks keep their defaults, which are under test. */
final class RunSettings {
    /**
     * Segments close soon, so that there are some to damage. Only the clients' own requests create topics: a broker
     * that was cut off would create a deleted one again, for a producer that has asked it before.
     */
    private static final String SETTINGS = """
            auto.create.topics.enable=false
            default.replication.factor=3
            min.insync.replicas=2
            offsets.topic.num.partitions=8
            transaction.state.log.num.partitions=8
            log.segment.bytes=1048576
            log.roll.ms=15000
            """;

    /** Groups notice a killed member within a round of faults, and compaction and pruning happen in each. */
    private static final String WORKLOAD_SETTINGS = """
            group.consumer.min.session.timeout.ms=10000
            group.consumer.session.timeout.ms=10000
            group.consumer.min.heartbeat.interval.ms=1000
            group.consumer.heartbeat.interval.ms=1000
            group.share.min.heartbeat.interval.ms=1000
            group.share.heartbeat.interval.ms=1000
            group.share.min.record.lock.duration.ms=5000
            group.share.record.lock.duration.ms=5000
            group.share.delivery.count.limit=10
            share.coordinator.state.topic.num.partitions=8
            share.coordinator.snapshot.update.records.per.snapshot=50
            share.coordinator.state.topic.prune.interval.ms=10000
            log.cleaner.backoff.ms=2000
            """;

    private RunSettings() {}

    static String of(RunOptions options) {
        boolean needsHttpRecords = options.has(ExtraWorkload.SCHEDULES)
                || options.has(ExtraWorkload.ORDERED_QUEUE);
        boolean needsHttp = needsHttpRecords || options.has(ExtraWorkload.REGISTRY) || options.isCombined();
        return SETTINGS + WORKLOAD_SETTINGS
                + (needsHttp ? Machines.HTTP_SETTINGS : "")
                + (needsHttpRecords ? HttpRecordsClient.SETTINGS : "")
                + (options.isSteady() ? UsageWatch.SETTINGS : "")
                + (options.has(ExtraWorkload.SATURATION) ? SaturatingLoad.SETTINGS : "");
    }
}
