package io.tidemark.broker.telemetry;

import io.tidemark.broker.telemetry.PushedValue.SeriesKey;
import io.tidemark.replication.record.CompressionHeaderCheck;
import io.tidemark.replication.record.SnappyLibrary;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.telemetry.internals.ClientTelemetryUtils;
import org.apache.kafka.shaded.com.google.protobuf.InvalidProtocolBufferException;
import org.apache.kafka.shaded.io.opentelemetry.proto.common.v1.AnyValue;
import org.apache.kafka.shaded.io.opentelemetry.proto.common.v1.KeyValue;
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.AggregationTemporality;
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.Metric;
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.MetricsData;
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.Sum;

/**
 * Reads what a client pushes: the message MetricsData of OpenTelemetry. Gauges and sums are read; Kafka's clients send
 * no other kinds. Texts are shortened, and names changed to what Prometheus permits.
 */
final class PushedMetrics {
    /** The maximum number of characters of a name or a label's value. */
    static final int MAX_TEXT = 200;

    /** The maximum number of a series' labels; one with more is left out. */
    static final int MAX_LABELS = 8;

    /** The beginning of the names of Kafka's own metrics, which the page's prefix replaces. */
    private static final String KAFKA = "org.apache.kafka.";

    private static final char LAST_ASCII = 127;
    private static final String PREFIX = "kafka_client_";

    private final List<PushedValue> values = new ArrayList<>();
    private final int maxValues;

    private PushedMetrics(int maxValues) {
        this.maxValues = maxValues;
    }

    /**
     * Reads a payload.
     *
     * @param maxBytes the maximum size after unpacking
     * @param maxValues the maximum number of values; further ones are ignored
     * @throws InvalidProtocolBufferException if it is no such message
     * @throws KafkaException if it cannot be unpacked, or would be too large
     */
    static List<PushedValue> read(ByteBuffer payload, CompressionType compression, int maxBytes,
            int maxValues)
            throws InvalidProtocolBufferException {
        if (!CompressionHeaderCheck.isPlausible(compression, payload))
            throw new KafkaException("The metrics are not compressed with " + compression);
        SnappyLibrary.requireFor(compression.id);
        ByteBuffer unpacked = compression == CompressionType.NONE ? payload.duplicate()
                : ClientTelemetryUtils.decompress(payload.duplicate(), compression, maxBytes);
        PushedMetrics metrics = new PushedMetrics(maxValues);
        MetricsData.parseFrom(unpacked).getResourceMetricsList()
                .forEach(resource -> resource.getScopeMetricsList()
                        .forEach(scope -> scope.getMetricsList().forEach(metrics::add)));
        return metrics.values;
    }

    private void add(Metric metric) {
        if (metric.hasGauge())
            metric.getGauge().getDataPointsList()
                    .forEach(point -> add(metric.getName(), point, false, false));
        if (!metric.hasSum())
            return;
        Sum sum = metric.getSum();
        boolean isDelta = sum
                .getAggregationTemporality() == AggregationTemporality.AGGREGATION_TEMPORALITY_DELTA;
        sum.getDataPointsList().forEach(point -> add(metric.getName(), point, sum.getIsMonotonic(), isDelta));
    }

    private void add(String name, NumberDataPoint point, boolean isCounter, boolean isDelta) {
        if (values.size() >= maxValues || point.getAttributesCount() > MAX_LABELS)
            return;
        SortedMap<String, String> labels = new TreeMap<>();
        for (KeyValue each : point.getAttributesList())
            labels.put(labelName(each.getKey()), shorten(text(each.getValue())));
        double value = point.hasAsInt() ? point.getAsInt() : point.getAsDouble();
        values.add(new PushedValue(new SeriesKey(metricName(name), labels), isCounter, isDelta, value));
    }

    private static String text(AnyValue value) {
        return switch (value.getValueCase()) {
            case STRING_VALUE -> value.getStringValue();
            case INT_VALUE -> Long.toString(value.getIntValue());
            case BOOL_VALUE -> Boolean.toString(value.getBoolValue());
            case DOUBLE_VALUE -> Double.toString(value.getDoubleValue());
            case ARRAY_VALUE, KVLIST_VALUE, BYTES_VALUE, VALUE_NOT_SET -> "";
        };
    }

    private static String metricName(String name) {
        return PREFIX + permitted(name.startsWith(KAFKA) ? name.substring(KAFKA.length()) : name);
    }

    /** Returns the name of a label, which differs from those of the client's own labels. */
    private static String labelName(String name) {
        String permitted = permitted(name);
        boolean isTaken = permitted.isEmpty() || Character.isDigit(permitted.charAt(0))
                || permitted.startsWith("_") || SeriesPage.CLIENT_LABELS.contains(permitted);
        return isTaken ? "label_" + permitted : permitted;
    }

    private static String permitted(String name) {
        StringBuilder text = new StringBuilder(shorten(name));
        for (int i = 0; i < text.length(); i++) {
            char next = text.charAt(i);
            boolean isPermitted = next <= LAST_ASCII && Character.isLetterOrDigit(next);
            if (!isPermitted)
                text.setCharAt(i, '_');
        }
        return text.toString();
    }

    /** Returns at most the first {@link #MAX_TEXT} characters. */
    static String shorten(String text) {
        if (text.length() <= MAX_TEXT)
            return text;
        return text.substring(0,
                Character.isHighSurrogate(text.charAt(MAX_TEXT - 1)) ? MAX_TEXT - 1 : MAX_TEXT);
    }
}
