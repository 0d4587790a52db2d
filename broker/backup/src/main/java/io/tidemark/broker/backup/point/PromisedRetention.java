package io.tidemark.broker.backup.point;

import io.tidemark.broker.backup.store.PointCatalog;
import io.tidemark.broker.backup.store.PointName;
import io.tidemark.broker.backup.store.PointTerms;
import io.tidemark.broker.backup.store.RetentionChanges;
import io.tidemark.broker.backup.store.RetentionChanges.RetentionChange;
import io.tidemark.common.metadata.record.PointIdentity;
import java.io.IOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps each point for the retention time with which it was made. A snapshot of a cluster's volumes looks like that cluster
 * after a restart, so a shorter time in the configuration may be a copy's. It applies to an earlier point only if a broker
 * still has the very mounts with which it made that point, or if an operator has said so. Used once, by one thread.
 */
final class PromisedRetention {
    /** The next expiry reads further points. */
    static final int MAX_READS = 10_000;

    /**
     * Where expiry must stop.
     *
     * @param base the number of the last point before which none is needed
     * @param notice why that is earlier than the configuration allows, as sentences; empty if it is not
     */
    record ExpiryLimit(long base, String notice) {}

    private final PointCatalog catalog;
    private final PointAges ages;
    private final PointIdentity newest;
    private final PointTerms own;
    private final Map<Long, Long> lastExpiredByRetention = new HashMap<>();

    /** @param own the terms with which this cluster makes points now */
    PromisedRetention(PointCatalog catalog, PointAges ages, PointIdentity newest, PointTerms own) {
        this.catalog = catalog;
        this.ages = ages;
        this.newest = newest;
        this.own = own;
    }

    /** @param base what the configured retention time allows */
    ExpiryLimit limit(long base) throws IOException {
        long first = oldestBefore(base);
        if (first == base)
            return new ExpiryLimit(base, "");
        List<RetentionChange> changes = new RetentionChanges(catalog.store(), newest.getHistory()).read();
        long end = Math.min(base, first + MAX_READS);
        PointTerms terms = own;
        long termsNumber = 0;
        for (long number = first; number < end; number++) {
            if (number > termsNumber) {
                termsNumber = number;
                // A point of a release up to 1.1.0, or a damaged one, gets the terms of the next that has any.
                Optional<PointTerms> found = catalog.termsOf(nameOf(number));
                while (found.isEmpty() && termsNumber < Math.min(newest.getNumber(), number + MAX_READS))
                    found = catalog.termsOf(nameOf(++termsNumber));
                terms = found.orElse(own);
            }
            long retentionMs = retentionOf(number, terms, changes);
            if (retentionMs > own.getRetentionMs() && number >= lastAsOldAs(retentionMs))
                return new ExpiryLimit(number, describe(nameOf(number), retentionMs));
        }
        return new ExpiryLimit(end, "");
    }

    /** A point that the listing lacks would lose its objects too. Kept points may be far before all others. */
    private long oldestBefore(long base) throws IOException {
        long oldest = catalog.list().getOrDefault(newest.getHistory(), List.of()).stream()
                .mapToLong(PointName::number).filter(each -> !own.getKeptPointsList().contains(each))
                .reduce(base, Math::min);
        for (int reads = 0; oldest > 1 && catalog.has(nameOf(oldest - 1)); reads++, oldest--) {
            if (reads == MAX_READS)
                throw new IOException(
                        "The store's listing lacks many restore points before " + nameOf(base) + ".");
        }
        return oldest;
    }

    /** Returns {@link Long#MAX_VALUE} for a point that never expires. */
    private long retentionOf(long number, PointTerms terms, List<RetentionChange> changes) {
        if (!Collections.disjoint(terms.getMountsList(), own.getMountsList()))
            return own.getRetentionMs();
        return changes.stream().filter(each -> number <= each.lastNumber())
                .mapToLong(RetentionChange::retentionMs)
                .reduce(terms.getRetentionMs() < 0 ? Long.MAX_VALUE : terms.getRetentionMs(), Math::min);
    }

    private long lastAsOldAs(long retentionMs) throws IOException {
        Long last = lastExpiredByRetention.get(retentionMs);
        if (last == null) {
            last = retentionMs == Long.MAX_VALUE ? 0 : ages.lastAsOldAs(retentionMs, newest, catalog);
            lastExpiredByRetention.put(retentionMs, last);
        }
        return last;
    }

    private PointName nameOf(long number) {
        return new PointName(newest.getHistory(), number);
    }

    private static String describe(PointName point, long retentionMs) {
        return "The points from " + point + " on stay, since that one was made with backup.retention.ms="
                + (retentionMs == Long.MAX_VALUE ? -1 : retentionMs)
                + ", perhaps by a cluster of which this one is a copy. Give a copy a backup.url of its own. "
                + "On the original, 'tidemark backup expire' applies the shorter time.";
    }
}
