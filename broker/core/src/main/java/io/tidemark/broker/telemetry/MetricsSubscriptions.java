package io.tidemark.broker.telemetry;

import io.tidemark.common.metadata.image.ConfigImage;
import io.tidemark.common.metadata.image.ConfigResource;
import io.tidemark.common.metadata.image.ConfigsImage;
import io.tidemark.common.metadata.record.ConfigResourceType;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.common.Uuid;

/**
 * All subscriptions to metrics of clients. Immutable.
 *
 * @param version rises with each change
 * @param configs those of type CLIENT_METRICS, from which the subscriptions were read
 */
record MetricsSubscriptions(long version, Map<ConfigResource, ConfigImage> configs,
        List<MetricsSubscription> all) {
    static final MetricsSubscriptions NONE = new MetricsSubscriptions(0, Map.of(), List.of());

    private static final String ALL_METRICS = "*";

    /** How often a client without a subscription asks whether there is one; a longer interval counts as this. */
    static final int MAX_INTERVAL_MS = 300_000;

    /**
     * What one client shall push.
     *
     * @param id changes with the other fields, and differs between clients
     * @param metrics prefixes of names, or only {@code *} for all; none if it shall push nothing
     */
    record Wanted(int id, int intervalMs, List<String> metrics) {}

    /** Returns the subscriptions of an image; these if it has the same. */
    MetricsSubscriptions newest(ConfigsImage image) {
        Map<ConfigResource, ConfigImage> newest = new TreeMap<>();
        image.byResource().forEach((resource, config) -> {
            if (resource.type() == ConfigResourceType.CLIENT_METRICS)
                newest.put(resource, config);
        });
        return newest.equals(configs) ? this
                : new MetricsSubscriptions(version + 1, newest,
                        newest.values().stream().map(MetricsSubscription::of).toList());
    }

    /** Combines the subscriptions that select a client: all their metrics, at the shortest interval. */
    Wanted of(ClientDescription client) {
        Map<String, String> properties = client.properties();
        TreeSet<String> metrics = new TreeSet<>();
        int intervalMs = MAX_INTERVAL_MS;
        for (MetricsSubscription each : all) {
            if (!each.selects(properties))
                continue;
            metrics.addAll(each.metrics());
            intervalMs = Math.min(intervalMs, each.intervalMs());
        }
        List<String> wanted = metrics.contains(ALL_METRICS) ? List.of(ALL_METRICS) : List.copyOf(metrics);
        return new Wanted(id(client.instanceId(), intervalMs, wanted), intervalMs, wanted);
    }

    private static int id(Uuid client, int intervalMs, List<String> metrics) {
        return Objects.hash(client, intervalMs, metrics);
    }
}
