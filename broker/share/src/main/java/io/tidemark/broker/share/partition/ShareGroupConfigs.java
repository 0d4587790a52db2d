package io.tidemark.broker.share.partition;

import io.tidemark.broker.coordinator.config.GroupConfigValues;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.share.DeadLetters;
import io.tidemark.broker.share.ShareKeys;
import io.tidemark.replication.request.OffsetQuery;
import io.tidemark.replication.request.PartitionFetch;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Reads the configs of share groups from the metadata. Thread-safe. */
final class ShareGroupConfigs implements ShareGroupRules {
    private static final String BY_DURATION = "by_duration:";

    private final MetadataCache metadata;
    private final GroupConfigValues values;
    private final DeadLetters deadLetters;

    ShareGroupConfigs(MetadataCache metadata, DeadLetters deadLetters) {
        this.metadata = metadata;
        values = new GroupConfigValues(metadata);
        this.deadLetters = deadLetters;
    }

    @Override
    public DeliveryRules of(String groupId) {
        return new DeliveryRules(
                values.bounded(groupId, ShareKeys.SHARE_RECORD_LOCK_DURATION_MS),
                values.bounded(groupId, ShareKeys.SHARE_DELIVERY_COUNT_LIMIT),
                values.bounded(groupId, ShareKeys.SHARE_PARTITION_MAX_RECORD_LOCKS),
                values.get(groupId, ShareKeys.SHARE_RENEW_ACKNOWLEDGE_ENABLE),
                deadLetters.hasTopic(groupId), backoff(groupId),
                values.get(groupId, ShareKeys.SHARE_PARTITION_MAX_BACKOFF_RECORDS),
                values.get(groupId, ShareKeys.SHARE_ORDERING).equals("key"));
    }

    private ReleaseBackoff backoff(String groupId) {
        ReleaseBackoff.Mode mode = switch (values.get(groupId, ShareKeys.SHARE_RELEASE_BACKOFF_MODE)) {
            case "fixed" -> ReleaseBackoff.Mode.FIXED;
            case "exponential" -> ReleaseBackoff.Mode.EXPONENTIAL;
            default -> ReleaseBackoff.Mode.OFF;
        };
        int longestMs = metadata.settings().broker()
                .currentValue(ShareKeys.GROUP_SHARE_MAX_RELEASE_BACKOFF_MS);
        int delayMs = values.get(groupId, ShareKeys.SHARE_RELEASE_BACKOFF_MS);
        int maxDelayMs = values.get(groupId, ShareKeys.SHARE_RELEASE_BACKOFF_MAX_MS);
        // A group may set a long pause and no maximum. The default maximum must not shorten that pause.
        if (maxDelayMs < delayMs && !values.isSet(groupId, ShareKeys.SHARE_RELEASE_BACKOFF_MAX_MS))
            maxDelayMs = delayMs;
        return new ReleaseBackoff(mode, delayMs, Math.min(longestMs, maxDelayMs), longestMs);
    }

    @Override
    public boolean isReadCommitted(String groupId) {
        return values.get(groupId, ShareKeys.SHARE_ISOLATION_LEVEL).equals("read_committed");
    }

    @Override
    public OffsetQuery begin(String groupId, long wallMs) {
        String reset = values.get(groupId, ShareKeys.SHARE_AUTO_OFFSET_RESET);
        if (reset.startsWith(BY_DURATION)) {
            Duration age = Duration.parse(reset.substring(BY_DURATION.length()));
            // Unlike toMillis(), this conversion does not throw on overflow.
            return at(Math.max(0, wallMs - TimeUnit.MILLISECONDS.convert(age)));
        }
        return reset.equals("earliest") ? at(OffsetQuery.EARLIEST) : LATEST;
    }

    private static OffsetQuery at(long timestampMs) {
        return new OffsetQuery(timestampMs, PartitionFetch.NO_EPOCH, false, false);
    }
}
