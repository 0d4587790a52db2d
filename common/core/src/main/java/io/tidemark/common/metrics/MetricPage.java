package io.tidemark.common.metrics;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The values of all metrics at one time, in the text format of Prometheus (version 0.0.4). Several sources may add to
 * the same family. One thread adds all values; after that, any number of threads may write the page.
 */
public final class MetricPage {
    /** The size of all labels from which on values with new ones are dropped. */
    private static final int MAX_LABEL_BYTES = 1 << 25;

    private final Map<String, MetricFamily> families = new TreeMap<>();

    /** Where families have their values; after {@link #next}, also that of the families of the page before. */
    private final Map<String, SeriesTexts> memory = new HashMap<>();
    private final int maxSeries;
    private final LabelTexts labels;

    /** Creates an empty page whose families have at most {@link MetricFamily#MAX_SERIES} values each. */
    public MetricPage() {
        this(MetricFamily.MAX_SERIES, MAX_LABEL_BYTES);
    }

    /** @param maxSeries the maximum number of values of each family */
    MetricPage(int maxSeries, int maxLabelBytes) {
        this(maxSeries, new LabelTexts(maxLabelBytes));
    }

    private MetricPage(int maxSeries, LabelTexts labels) {
        this.maxSeries = maxSeries;
        this.labels = labels;
    }

    /**
     * Returns an empty page that takes the memory of this one, which nobody may use any more. A page may have some
     * megabytes; each garbage collection that finds it in use would copy them, while clients wait.
     */
    public MetricPage next() {
        MetricPage next = new MetricPage(maxSeries, labels);
        labels.clear();
        for (String name : families.keySet()) {
            SeriesTexts texts = Objects.requireNonNull(memory.get(name));
            texts.clear();
            next.memory.put(name, texts);
        }
        return next;
    }

    /**
     * Returns the family of a value that can rise and fall.
     *
     * @param help one sentence that says what the value is
     * @param labels the names of the labels, in an array that does not change; {@link MetricFamily#add} takes their
     *     values in this order
     */
    public MetricFamily gauge(String name, String help, String... labels) {
        return family("gauge", name, help, labels);
    }

    /** Returns the family of a value that only rises while the node runs; its name ends with {@code _total}. */
    public MetricFamily counter(String name, String help, String... labels) {
        return family("counter", name, help, labels);
    }

    private MetricFamily family(String type, String name, String help, String... labelNames) {
        return families.computeIfAbsent(name,
                _ -> new MetricFamily(labels, memory.computeIfAbsent(name, _ -> new SeriesTexts()), maxSeries,
                        type, name, help, labelNames));
    }

    /** Returns how many values are not on the page, since their families or the labels are full. */
    public long dropped() {
        return families.values().stream().mapToLong(MetricFamily::dropped).sum();
    }

    /** Returns the size of the page in bytes. */
    public long length() {
        return families.values().stream().mapToLong(MetricFamily::length).sum();
    }

    /** Writes all families, sorted by name. */
    public void writeTo(OutputStream out) throws IOException {
        PageOutput pieces = new PageOutput(out);
        for (MetricFamily each : families.values())
            each.writeTo(pieces);
        pieces.flush();
    }

    /** Returns the text of the page. */
    @Override
    public String toString() {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try {
            writeTo(out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return out.toString(StandardCharsets.UTF_8);
    }
}
