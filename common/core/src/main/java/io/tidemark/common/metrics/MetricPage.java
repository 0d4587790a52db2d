package io.tidemark.common.metrics;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The values of all metrics at one time, in the text format of Prometheus (version 0.0.4). Several sources may add to
 * the same family. One thread adds all values; after that, any number of threads may read the page.
 */
public final class MetricPage {
    /** The size of all labels from which on values with new ones are dropped. */
    private static final int MAX_LABEL_BYTES = 1 << 25;

    /** A piece ends with the line that reaches this size, so it seldom exceeds 64 KiB. */
    private static final int PIECE_BYTES = 63 << 10;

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

    /** Returns the text in pieces, sorted by family. Each is valid until the next; at the end they are empty. */
    public Supplier<ByteBuffer> pieces() {
        return new Supplier<>() {
            private final Queue<MetricFamily> left = new ArrayDeque<>(families.values());
            private final TextBuffer piece = new TextBuffer();
            private int line;

            @Override
            public ByteBuffer get() {
                piece.clear();
                while (piece.size() < PIECE_BYTES && !left.isEmpty()) {
                    if (line < left.element().size())
                        left.element().appendLine(line++, piece);
                    else {
                        left.remove();
                        line = 0;
                    }
                }
                return ByteBuffer.wrap(piece.bytes(), 0, piece.size());
            }
        };
    }

    /** Returns the text of the page. */
    @Override
    public String toString() {
        return Stream.generate(pieces()).takeWhile(ByteBuffer::hasRemaining)
                .map(StandardCharsets.UTF_8::decode)
                .collect(Collectors.joining());
    }
}
