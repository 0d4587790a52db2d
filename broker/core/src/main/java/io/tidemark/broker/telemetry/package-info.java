/**
 * The metrics that clients push (KIP-714), for the node's page of metrics.
 *
 * <pre>
 *   GetTelemetrySubscriptions -> {@code MetricsSubscriptions}: the metrics that the operator wants from this client, and how often
 *   PushTelemetry -> {@code TelemetryClient}: is it too early, for the current subscription?
 *                        -> {@code PushedMetrics}: unpacks and reads them -> {@code ClientSeries} -> {@code SeriesPage}
 * </pre>
 *
 * <p><b>Clients are not trusted.</b> The number of clients, series, labels and the length of their texts are bounded, and
 * all names begin with {@code kafka_client_}.
 *
 * <p><b>Threads.</b> Unpacking takes milliseconds, and a subscription's regular expressions may take long. So
 * {@code ClientTelemetry} runs all work, one task after the other, on one thread of its own, which owns all state here.
 */
@NullMarked
package io.tidemark.broker.telemetry;

import org.jspecify.annotations.NullMarked;
