package io.tidemark.controller.service;

import io.tidemark.controller.decision.PartitionQuota;
import io.tidemark.controller.decision.Refusal;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.metrics.MetricConfig;
import org.apache.kafka.common.metrics.stats.TokenBucket;
import org.apache.kafka.common.protocol.Errors;

/**
 * The quota of a client during one request. A strict one refuses what comes after the quota is used up; the other one
 * allows everything, and only delays the client. In both cases one topic may exceed the quota.
 */
final class ClientPartitionQuota implements PartitionQuota {
    private final TokenBucket bucket;
    private final MetricConfig config;
    private final long nowMs;
    private final boolean isStrict;
    private int delayMs;

    ClientPartitionQuota(TokenBucket bucket, MetricConfig config, long nowMs, boolean isStrict) {
        this.bucket = bucket;
        this.config = config;
        this.nowMs = nowMs;
        this.isStrict = isStrict;
    }

    @Override
    public Optional<Refusal> charge(int partitions) {
        if (isStrict && bucket.measure(config, nowMs) < 0) {
            delayMs = untilRefilledMs();
            return Optional.of(new Refusal(Errors.THROTTLING_QUOTA_EXCEEDED,
                    "The quota controller_mutation_rate of %s partitions per second is used up; retry in %d ms."
                            .formatted(config.quota().bound(), delayMs)));
        }
        bucket.record(config, partitions, nowMs);
        if (!isStrict)
            delayMs = untilRefilledMs();
        return Optional.empty();
    }

    private int untilRefilledMs() {
        double missing = Math.max(0, -bucket.measure(config, nowMs));
        return (int) Math.min(Integer.MAX_VALUE,
                Math.round(missing / config.quota().bound() * TimeUnit.SECONDS.toMillis(1)));
    }

    /** Returns how long to delay the client. */
    int delayMs() {
        return delayMs;
    }
}
