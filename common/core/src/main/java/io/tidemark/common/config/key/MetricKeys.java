package io.tidemark.common.config.key;

import java.util.List;
import java.util.Optional;

/** The keys for metrics, and for how quotas measure rates. */
public final class MetricKeys {
    static final KeyTable TABLE = KeyTable.ofNode("Quotas, metrics and telemetry");

    public static final ConfigKey<Optional<String>> CLIENT_QUOTA_CALLBACK_CLASS = TABLE
            .optional("client.quota.callback.class", ValueType.CLASS_NAME)
            .served().doc("A [plug-in](../operations/plugins.md#quota-callback) that decides on quotas.");
    public static final ConfigKey<Integer> QUOTA_WINDOW_NUM = TABLE.count("quota.window.num", 11).atLeast(1)
            .served()
            .doc("The number of windows over which a client's rate is measured.");
    public static final ConfigKey<Integer> QUOTA_WINDOW_SIZE_SECONDS = TABLE
            .key("quota.window.size.seconds", ValueType.integers(Unit.SECONDS)).defaultsTo(1)
            .atLeast(1).served().doc("The length of such a window.");
    public static final ConfigKey<Integer> CONTROLLER_QUOTA_WINDOW_NUM = TABLE
            .count("controller.quota.window.num", 11)
            .atLeast(1).served()
            .doc("How many windows of controller_mutation_rate a client may use at once.");
    public static final ConfigKey<Integer> CONTROLLER_QUOTA_WINDOW_SIZE_SECONDS = TABLE
            .key("controller.quota.window.size.seconds", ValueType.integers(Unit.SECONDS)).defaultsTo(1)
            .atLeast(1).served().doc("The length of such a window.");
    public static final ConfigKey<Integer> TELEMETRY_MAX_BYTES = TABLE.bytes("telemetry.max.bytes", 1_048_576)
            .atLeast(1).served().doc("The largest report of its metrics that a client may send (KIP-714).");
    public static final ConfigKey<List<String>> METRIC_REPORTERS = TABLE
            .list("metric.reporters", "org.apache.kafka.common.metrics.JmxReporter")
            .dynamic()
            .doc("Java classes that report metrics. Here metrics are read over HTTP, without a class to load.");
    public static final ConfigKey<String> METRICS_RECORDING_LEVEL = TABLE
            .text("metrics.recording.level", "INFO")
            .oneOfAnyCase("INFO", "DEBUG", "TRACE").doc("The recording level of metrics.");
    public static final ConfigKey<Integer> METRICS_NUM_SAMPLES = TABLE.count("metrics.num.samples", 2)
            .atLeast(1)
            .doc("The number of windows over which Kafka measures rates. Here counters are exact, and the"
                    + " reader computes rates.");
    public static final ConfigKey<Long> METRICS_SAMPLE_WINDOW_MS = TABLE
            .ms("metrics.sample.window.ms", 30_000L)
            .atLeast(1).doc("The length of such a window.");

    private MetricKeys() {}
}
