package io.tidemark.controller.balance;

import io.tidemark.common.balance.CopyRateControl;
import io.tidemark.controller.call.LoadReport;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Decides how fast replicas are copied, from what the brokers report meanwhile. */
final class BalancePace {
    /** For how long a rate is observed before it changes: a broker reports, and gets a new rate, every two seconds. */
    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(4);

    /** Older reports do not count, since their brokers are gone. */
    private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final double NANOS_PER_SECOND = 1e9;

    private Map<Integer, LoadReport> before = new HashMap<>();
    private CopyRateControl control;
    private long max;
    private long changedNanos;

    /** Takes how long the brokers' shards need now as normal. */
    BalancePace(Observation now) {
        max = now.settings().maxBytesPerSecond();
        control = new CopyRateControl(max, delayNanos(now));
        remember(now);
    }

    /** How much each broker may receive, in bytes per second. */
    long bytesPerSecond() {
        return control.bytesPerSecond();
    }

    void observe(Observation now) {
        if (now.settings().maxBytesPerSecond() != max) {
            max = now.settings().maxBytesPerSecond();
            control = new CopyRateControl(max, delayNanos(now));
        }
        long nanos = now.nowNanos() - changedNanos;
        if (nanos < INTERVAL_NANOS)
            return;
        boolean hasLostSync = false;
        long copied = 0;
        for (Map.Entry<Integer, BrokerLoad> each : now.loads().entrySet()) {
            LoadReport report = each.getValue().report();
            LoadReport last = before.getOrDefault(each.getKey(), report);
            hasLostSync |= report.getIsrShrinks() > last.getIsrShrinks();
            copied = Math.max(copied, report.getCopiedBytes() - last.getCopiedBytes());
        }
        control.observe(delayNanos(now), hasLostSync, Math.round(copied * NANOS_PER_SECOND / nanos));
        remember(now);
    }

    private void remember(Observation now) {
        changedNanos = now.nowNanos();
        before = new HashMap<>();
        now.loads().forEach((id, load) -> before.put(id, load.report()));
    }

    /** The slowest broker counts. */
    private static long delayNanos(Observation now) {
        return now.loads().values().stream().filter(each -> now.nowNanos() - each.nanos() < FRESH_NANOS)
                .mapToLong(each -> each.report().getShardDelayNanos()).max()
                .orElse(0);
    }
}
