package io.tidemark.broker.telemetry;

import io.tidemark.broker.telemetry.MetricsSubscriptions.Wanted;
import java.util.Comparator;
import org.apache.kafka.common.protocol.Errors;

/**
 * One running client: what it shall push, and whether its requests come as agreed. The rules are those of Kafka's
 * brokers. Owned by the thread of the telemetry.
 *
 * <pre>
 *   asks for subscriptions -> pushes at once, or after a part of the interval that it chooses -> pushes every interval
 *        ^                                                                                         |
 *        +----- at once, when the subscription or the compression was refused ---------------------+
 * </pre>
 */
final class TelemetryClient {
    /** How long a client is remembered at least after its last request, in milliseconds. */
    static final int MIN_REMEMBERED_MS = 60_000;

    /** After how many intervals without a request a client is forgotten. */
    private static final int MISSED_INTERVALS = 3;

    static final Comparator<TelemetryClient> BY_LAST_REQUEST = Comparator
            .comparingLong(each -> each.lastRequestMs);

    private static final long NEVER = Long.MIN_VALUE / 2;

    private final ClientDescription description;
    private final ClientSeries series = new ClientSeries();
    private Wanted wanted;
    private long subscriptionsVersion;
    private long askedMs = NEVER;
    private long pushedMs = NEVER;
    private long lastRequestMs = NEVER;

    /** Whether it has asked since its last push, and so may push at once. */
    private boolean hasAsked;
    private Errors lastError = Errors.NONE;
    private boolean hasEnded;

    TelemetryClient(ClientDescription description, MetricsSubscriptions subscriptions) {
        this.description = description;
        wanted = subscriptions.of(description);
        subscriptionsVersion = subscriptions.version();
    }

    ClientDescription description() {
        return description;
    }

    ClientSeries series() {
        return series;
    }

    Wanted wanted() {
        return wanted;
    }

    /** Applies changed subscriptions. The client gets them after its next push, which is refused. */
    void resubscribe(MetricsSubscriptions subscriptions) {
        if (subscriptions.version() == subscriptionsVersion)
            return;
        subscriptionsVersion = subscriptions.version();
        Wanted newest = subscriptions.of(description);
        if (newest.equals(wanted))
            return;
        wanted = newest;
        askedMs = NEVER;
        pushedMs = NEVER;
        lastError = Errors.NONE;
        hasEnded = false;
    }

    /** Returns whether the client may ask for its subscription now, or the error. */
    Errors ask(long nowMs) {
        lastRequestMs = nowMs;
        boolean isInTime = nowMs - Math.max(askedMs, pushedMs) >= wanted.intervalMs();
        boolean mustAsk = lastError == Errors.UNKNOWN_SUBSCRIPTION_ID
                || lastError == Errors.UNSUPPORTED_COMPRESSION_TYPE;
        if (!isInTime && !mustAsk)
            return Errors.THROTTLING_QUOTA_EXCEEDED;
        askedMs = nowMs;
        hasAsked = true;
        lastError = Errors.NONE;
        return Errors.NONE;
    }

    /**
     * Returns whether the client may push now, or the error.
     *
     * @param isLast whether it ends after this push, which therefore may come early
     */
    Errors push(int subscriptionId, boolean isLast, long nowMs) {
        lastRequestMs = nowMs;
        Errors error = check(subscriptionId, isLast, nowMs);
        hasEnded = isLast;
        return error;
    }

    private Errors check(int subscriptionId, boolean isLast, long nowMs) {
        if (hasEnded)
            return Errors.INVALID_REQUEST;
        if (!hasAsked && !isLast && nowMs - pushedMs < wanted.intervalMs())
            return Errors.THROTTLING_QUOTA_EXCEEDED;
        pushedMs = nowMs;
        hasAsked = false;
        return subscriptionId == wanted.id() ? Errors.NONE : Errors.UNKNOWN_SUBSCRIPTION_ID;
    }

    /** Sets the response to a push, which decides whether the client may ask again at once. */
    void responded(Errors error) {
        lastError = error;
    }

    /** Returns whether it has been silent for so long that it is forgotten, with its metrics. */
    boolean isGone(long nowMs) {
        long rememberedMs = hasEnded ? MIN_REMEMBERED_MS
                : Math.max(MIN_REMEMBERED_MS, (long) MISSED_INTERVALS * wanted.intervalMs());
        return nowMs - lastRequestMs >= rememberedMs;
    }
}
