package io.tidemark.testing.bench;

import io.tidemark.testing.bench.ClusterComparison.Pair;
import io.tidemark.testing.cluster.liveness.Disruptions;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/** The measured figures by name, in the order in which they were added. Owned by the main thread. */
public final class Figures {
    private static final MathContext FOUR_DIGITS = new MathContext(4);

    private final Map<String, String> values = new LinkedHashMap<>();

    /** Adds a figure, rounded to four significant digits. */
    public void put(String key, double value) {
        BigDecimal rounded = new BigDecimal(value).round(FOUR_DIGITS);
        BigDecimal shown = value == Math.rint(value) ? new BigDecimal(value) : rounded;
        values.put(key, shown.stripTrailingZeros().toPlainString());
    }

    /**
     * Adds the figures of a comparison: {@code KEY} for Tidemark and {@code KEY_kafka} are the medians of the rounds,
     * and {@code KEY_ratio} is the median of the rounds' ratios, Tidemark divided by Kafka.
     */
    public <T> void put(String key, List<Pair<T>> rounds, ToDoubleFunction<T> figure) {
        put(key, "kafka", rounds, figure);
    }

    /** The same for a comparison with something other than Kafka, whose name ends the key of its median. */
    public <T> void put(String key, String baseline, List<Pair<T>> rounds, ToDoubleFunction<T> figure) {
        put(key, median(rounds, each -> figure.applyAsDouble(each.subject())));
        put(key + "_" + baseline, median(rounds, each -> figure.applyAsDouble(each.baseline())));
        put(key + "_ratio", median(rounds,
                each -> figure.applyAsDouble(each.subject()) / figure.applyAsDouble(each.baseline())));
    }

    /** Adds {@code PREFIX_isr_exits}, {@code PREFIX_fencings} and the elections, each with a suffix. */
    public void put(String prefix, String suffix, Disruptions disruptions) {
        put(prefix + "_isr_exits" + suffix, disruptions.isrExits());
        put(prefix + "_fencings" + suffix, disruptions.fencings());
        put(prefix + "_elections" + suffix, disruptions.elections());
        put(prefix + "_controller_elections" + suffix, disruptions.controllerElections());
        if (!disruptions.isComplete())
            put(prefix + "_counts_incomplete" + suffix, 1);
    }

    /** Adds {@code KEY_median_ms} and {@code KEY_max_ms}. */
    public void putMedianAndMax(String key, List<Double> timesMs) {
        double[] values = timesMs.stream().mapToDouble(each -> each).toArray();
        put(key + "_median_ms", median(values));
        put(key + "_max_ms", Arrays.stream(values).max().orElseThrow());
    }

    public void put(String key, String text) {
        values.put(key, '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"');
    }

    /** Adds the figures that {@link #lines} has formatted; ignores other lines. */
    public void putLines(String lines) {
        for (String line : lines.lines().toList()) {
            int separator = line.indexOf('=');
            if (separator > 0)
                values.put(line.substring(0, separator), line.substring(separator + 1));
        }
    }

    /** Returns a figure's value, or NaN if there is none. */
    public double number(String key) {
        String value = values.get(key);
        return value == null ? Double.NaN : Double.parseDouble(value);
    }

    /** Formats the figures as {@code key=value}, one per line, for a parent process. */
    public String lines() {
        StringBuilder text = new StringBuilder();
        values.forEach((key, value) -> text.append(key).append('=').append(value).append('\n'));
        return text.toString();
    }

    /** Formats the figures as one JSON object, one per line. */
    String json() {
        StringBuilder text = new StringBuilder("{");
        values.forEach((key, value) -> text.append(text.length() > 1 ? "," : "").append("\n  \"").append(key)
                .append("\": ").append(value));
        return text.append("\n}").toString();
    }

    public static <T> double median(List<T> rounds, ToDoubleFunction<T> figure) {
        return median(rounds.stream().mapToDouble(figure).toArray());
    }

    public static double median(double... values) {
        double[] sorted = values.clone();
        Arrays.sort(sorted);
        int middle = sorted.length / 2;
        return sorted.length % 2 == 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
    }

    public static double percentileMs(long[] nanos, int percentile) {
        long[] sorted = nanos.clone();
        Arrays.sort(sorted);
        return sorted[(int) ((long) sorted.length * percentile / 100)] / 1e6;
    }
}
