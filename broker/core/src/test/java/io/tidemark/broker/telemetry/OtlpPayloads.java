package io.tidemark.broker.telemetry;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Map;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.telemetry.internals.ClientTelemetryUtils;
import org.apache.kafka.shaded.io.opentelemetry.proto.common.v1.AnyValue;
import org.apache.kafka.shaded.io.opentelemetry.proto.common.v1.KeyValue;
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.AggregationTemporality;
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.Gauge;
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.Metric;
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.MetricsData;
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.ScopeMetrics;
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.Sum;

/** Creates payloads as Kafka's client does. */
final class OtlpPayloads {
    private OtlpPayloads() {}

    static Metric gauge(String name, double value, Map<String, String> labels) {
        return Metric.newBuilder().setName(name)
                .setGauge(Gauge.newBuilder().addDataPoints(point(labels).setAsDouble(value))).build();
    }

    static Metric sum(String name, long value, boolean isDelta) {
        return Metric.newBuilder().setName(name).setSum(Sum.newBuilder().setIsMonotonic(true)
                .setAggregationTemporality(isDelta ? AggregationTemporality.AGGREGATION_TEMPORALITY_DELTA
                        : AggregationTemporality.AGGREGATION_TEMPORALITY_CUMULATIVE)
                .addDataPoints(point(Map.of()).setAsInt(value))).build();
    }

    private static NumberDataPoint.Builder point(Map<String, String> labels) {
        NumberDataPoint.Builder point = NumberDataPoint.newBuilder();
        labels.forEach((name, value) -> point.addAttributes(KeyValue.newBuilder().setKey(name)
                .setValue(AnyValue.newBuilder().setStringValue(value))));
        return point;
    }

    static ByteBuffer packed(CompressionType compression, Metric... metrics) {
        ScopeMetrics.Builder scope = ScopeMetrics.newBuilder();
        for (Metric each : metrics)
            scope.addMetrics(each);
        try {
            return ClientTelemetryUtils.compress(MetricsData.newBuilder()
                    .addResourceMetrics(ResourceMetrics.newBuilder().addScopeMetrics(scope)).build(),
                    compression);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
