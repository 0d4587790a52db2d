package io.tidemark.broker.telemetry;

import io.tidemark.broker.telemetry.PushedValue.SeriesKey;
import io.tidemark.common.metrics.MetricFamily;
import io.tidemark.common.metrics.MetricPage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The series of all clients at one time. Clients may push a metric with different labels, and a family has the same for
 * all its values: those that any of them has, which are empty for the others. Used by one thread after the other.
 */
final class SeriesPage {
    /** The labels that say which client a series is from. */
    static final List<String> CLIENT_LABELS = List.of("client_id", "client_instance_id");

    private record Row(ClientDescription client, Map<String, String> labels, double value) {}

    /** The series of one name. */
    private static final class Family {
        private final boolean isCounter;
        private final SortedSet<String> labels = new TreeSet<>();
        private final List<Row> rows = new ArrayList<>();

        Family(boolean isCounter) {
            this.isCounter = isCounter;
        }
    }

    private final Map<String, Family> families = new TreeMap<>();
    private final List<ClientDescription> clients = new ArrayList<>();
    private final long droppedValues;

    /** @param droppedValues how many values were dropped because there were too many series */
    SeriesPage(long droppedValues) {
        this.droppedValues = droppedValues;
    }

    void add(TelemetryClient client) {
        if (client.series().size() == 0)
            return;
        clients.add(client.description());
        client.series().forEach((key, value) -> add(client.description(), key, value));
    }

    private void add(ClientDescription client, SeriesKey key, ClientSeries.Value value) {
        Family family = families.computeIfAbsent(key.name(), _ -> new Family(value.isCounter));
        family.labels.addAll(key.labels().keySet());
        family.rows.add(new Row(client, key.labels(), value.get()));
    }

    void addTo(MetricPage page) {
        MetricFamily info = page.gauge("tidemark_client_info", "1 for each client that pushes metrics.",
                "client_id", "client_instance_id", "software", "version", "address");
        for (ClientDescription each : clients)
            info.add(1, each.clientId(), each.instanceId().toString(), each.software().name(),
                    each.software().version(), each.address());
        page.counter("tidemark_client_metrics_dropped_total",
                "Values that clients have pushed and that were dropped because there were too many series.")
                .add(droppedValues);
        families.forEach((name, family) -> addTo(page, name, family));
    }

    private static void addTo(MetricPage page, String name, Family family) {
        List<String> labels = new ArrayList<>(CLIENT_LABELS);
        labels.addAll(family.labels);
        String[] names = labels.toArray(String[]::new);
        String help = "Pushed by clients.";
        MetricFamily metric = family.isCounter ? page.counter(name, help, names)
                : page.gauge(name, help, names);
        for (Row row : family.rows) {
            String[] texts = new String[names.length];
            texts[0] = row.client().clientId();
            texts[1] = row.client().instanceId().toString();
            for (int i = CLIENT_LABELS.size(); i < names.length; i++)
                texts[i] = row.labels().getOrDefault(names[i], "");
            metric.add(row.value(), texts);
        }
    }
}
