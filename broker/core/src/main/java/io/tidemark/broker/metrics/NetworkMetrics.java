package io.tidemark.broker.metrics;

import io.tidemark.broker.metrics.request.RequestMeters;
import io.tidemark.broker.metrics.request.RequestMeters.Requests;
import io.tidemark.broker.net.ClientListener;
import io.tidemark.broker.net.ClientNetwork;
import io.tidemark.broker.net.NetCounters.CloseReason;
import io.tidemark.common.metrics.LatencyHistogram;
import io.tidemark.common.metrics.MetricFamily;
import io.tidemark.common.metrics.MetricPage;
import io.tidemark.common.metrics.MetricSource;
import io.tidemark.common.metrics.RecentValues;
import io.tidemark.common.metrics.ShardSlices;
import io.tidemark.common.port.Clock;
import io.tidemark.common.system.EventLoopShard;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** The metrics of connections and requests, and how busy the shards are. */
public final class NetworkMetrics implements MetricSource {
    /** The quantiles that Kafka has, as Prometheus' exporter names them. */
    private static final Map<String, Double> QUANTILES = new TreeMap<>(
            Map.of("0.50", 0.5, "0.75", 0.75, "0.95",
                    0.95, "0.98", 0.98, "0.99", 0.99, "0.999", 0.999));

    private final List<EventLoopShard> shards;
    private final ClientNetwork network;
    private final Clock clock;
    private final Map<String, RecentValues<LatencyHistogram>> recent = new TreeMap<>();
    private final RecentValues<Long> cpuNanos;

    public NetworkMetrics(List<EventLoopShard> shards, ClientNetwork network, Clock clock) {
        this.shards = shards;
        this.network = network;
        this.clock = clock;
        cpuNanos = new RecentValues<>(clock.monotonicNanos(), 0L);
    }

    @Override
    public void addTo(MetricPage page) throws InterruptedException {
        addConnections(page);
        network.counters().users().addTo(page);
        addShards(page);
        addRequests(page);
    }

    private void addConnections(MetricPage page) {
        for (ClientListener each : network.listeners())
            page.gauge("kafka_server_socket_server_metrics_connection_count",
                    "Open connections of a listener.",
                    "listener").add(each.connectionCount(), each.listener().name());
        for (ClientListener each : network.listeners())
            page.gauge("tidemark_connections_queued", "Accepted connections that wait for a thread.",
                    "listener")
                    .add(each.queuedCount(), each.listener().name());
        page.counter("kafka_server_socket_server_metrics_connection_creation_total", "Accepted connections.")
                .add(network.counters().accepted());
        for (CloseReason each : CloseReason.values())
            page.counter("tidemark_connections_closed_total", "Connections that this broker has closed.",
                    "reason")
                    .add(network.counters().count(each), each.name().toLowerCase(Locale.ROOT));
        page.gauge("tidemark_request_memory_bytes",
                "Bytes reserved for requests that are arriving or not yet written.")
                .add(network.requestBytes());
    }

    private void addShards(MetricPage page) throws InterruptedException {
        long usedNanos = 0;
        for (EventLoopShard shard : shards) {
            long nanos = ShardSlices.<EventLoopShard, Long>read(shard, () -> List.of(shard),
                    (_, rows) -> rows.add(EventLoopShard.cpuNanos(Thread.currentThread()))).getFirst();
            page.counter("tidemark_shard_cpu_seconds_total", "CPU time of a shard's thread.", "shard")
                    .add(nanos / (double) TimeUnit.SECONDS.toNanos(1), shard.toString());
            usedNanos += nanos;
        }
        page.counter("tidemark_shard_handovers_total", "Tasks that the shards have got from other threads.")
                .add(shards.stream().mapToLong(EventLoopShard::handovers).sum());
        addIdle(page, usedNanos);
    }

    /** Adds the part of the time in which the shards have nothing to do. They serve connections and requests alike. */
    private void addIdle(MetricPage page, long used) {
        long nowNanos = clock.monotonicNanos();
        RecentValues.Timed<Long> before = cpuNanos.exchange(nowNanos, used);
        double busySeconds = (used - before.value()) / (double) TimeUnit.SECONDS.toNanos(1);
        double idle = Math.clamp(1 - busySeconds / shards.size() / before.secondsUntil(nowNanos), 0.0, 1.0);
        String help = "The fraction of the last 30 seconds in which the shards were idle, from 0 to 1.";
        page.gauge("kafka_network_socketserver_networkprocessoravgidle_percent", help).add(idle);
        page.gauge("kafka_server_kafkarequesthandlerpool_requesthandleravgidle_percent", help).add(idle);
    }

    private void addRequests(MetricPage page) throws InterruptedException {
        Map<String, LatencyHistogram> times = new TreeMap<>();
        MetricFamily errors = page.counter("kafka_network_requestmetrics_errors_total",
                "Errors in responses; Produce and Fetch have one for each partition.", "request", "error");
        Map<List<String>, Long> errorCounts = new HashMap<>();
        for (EventLoopShard shard : network.hosts().all()) {
            for (Requests each : ShardSlices.<RequestMeters, Requests>read(shard,
                    () -> List.of(network.counters().requestsOf(shard)),
                    (meters, rows) -> rows.addAll(meters.copy()))) {
                times.computeIfAbsent(each.name(), _ -> new LatencyHistogram()).add(each.times());
                each.errors().forEach(
                        (error, count) -> errorCounts.merge(List.of(each.name(), error.name()), count,
                                Long::sum));
            }
        }
        errorCounts.forEach((labels, count) -> errors.add(count, labels.toArray(String[]::new)));
        times.forEach((request, all) -> addTimes(page, request, all));
    }

    private void addTimes(MetricPage page, String request, LatencyHistogram all) {
        page.counter("kafka_network_requestmetrics_requests_total", "Requests with a response.", "request")
                .add(all.count(), request);
        page.counter("kafka_network_requestmetrics_totaltimems_count", "Requests whose time was measured.",
                "request").add(all.count(), request);
        long nowNanos = clock.monotonicNanos();
        LatencyHistogram latest = all.since(recent
                .computeIfAbsent(request, _ -> new RecentValues<>(nowNanos, new LatencyHistogram()))
                .exchange(nowNanos, all).value());
        MetricFamily quantiles = page.gauge("kafka_network_requestmetrics_totaltimems",
                "Milliseconds from the arrival of a request to its response, in the last half minute.",
                "request",
                "quantile");
        QUANTILES.forEach((name, part) -> quantiles.add(latest.quantileMs(part), request, name));
    }
}
