package io.tidemark.broker.telemetry;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ConfigsImage;
import io.tidemark.common.metrics.MetricPage;
import io.tidemark.common.metrics.MetricSource;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Randomness;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.GetTelemetrySubscriptionsResponseData;
import org.apache.kafka.common.message.PushTelemetryRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.shaded.com.google.protobuf.InvalidProtocolBufferException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The clients that push their metrics to this broker. The public methods are safe on any thread; the work is done by one
 * thread of its own, task after task.
 */
public final class ClientTelemetry implements MetricSource {
    /** The maximum number of clients; the one that has been silent for longest makes room for another. */
    static final int MAX_CLIENTS = 16_384;

    /** The maximum number of series of all clients. */
    static final int MAX_SERIES = 50_000;

    /** How often to look for clients that are gone, in milliseconds. */
    private static final int SWEEP_MS = 10_000;

    private static final int PAGE_TIMEOUT_MS = 5_000;

    /** The codecs that a client may use, the best first. */
    private static final List<Byte> COMPRESSION_TYPES = List.of(CompressionType.ZSTD.id,
            CompressionType.LZ4.id, CompressionType.GZIP.id, CompressionType.SNAPPY.id);

    private static final Logger LOG = LoggerFactory.getLogger(ClientTelemetry.class);

    private final Executor thread;
    private final Supplier<ClusterImage> images;
    private final int maxBytes;
    private final Clock clock;
    private final Randomness randomness;
    private final Map<Uuid, TelemetryClient> clients = new HashMap<>();
    private ConfigsImage configs = ClusterImage.EMPTY.configs();
    /** Each client is matched against these at its next request: matching all at once would hold up the others. */
    private MetricsSubscriptions subscriptions = MetricsSubscriptions.NONE;
    private long sweptMs;
    private long droppedValues;

    /**
     * Creates an instance without clients.
     *
     * @param thread runs one task after the other; may reject them
     * @param maxBytes the maximum size of a push, before and after unpacking
     */
    public ClientTelemetry(Executor thread, Supplier<ClusterImage> images, int maxBytes, Clock clock,
            Randomness randomness) {
        this.thread = thread;
        this.images = images;
        this.maxBytes = maxBytes;
        this.clock = clock;
        this.randomness = randomness;
    }

    /**
     * Tells a client what to push.
     *
     * @param client with the zero id if it has none yet
     * @param callback called once, on any thread
     */
    public void subscriptionsOf(ClientDescription client,
            Consumer<GetTelemetrySubscriptionsResponseData> callback) {
        execute(() -> callback.accept(ask(client)),
                () -> callback.accept(new GetTelemetrySubscriptionsResponseData()
                        .setErrorCode(Errors.THROTTLING_QUOTA_EXCEEDED.code())));
    }

    /**
     * Takes the metrics of a client.
     *
     * @param callback called once, on any thread; the request is not used afterwards
     */
    public void push(ClientDescription client, PushTelemetryRequestData request, Consumer<Errors> callback) {
        execute(() -> callback.accept(push(client, request)),
                () -> callback.accept(Errors.THROTTLING_QUOTA_EXCEEDED));
    }

    private void execute(Runnable task, Runnable rejected) {
        try {
            thread.execute(task);
        } catch (RejectedExecutionException full) {
            rejected.run();
        }
    }

    // ---- on the thread of the telemetry

    private GetTelemetrySubscriptionsResponseData ask(ClientDescription description) {
        Uuid id = description.instanceId().equals(Uuid.ZERO_UUID) ? newId() : description.instanceId();
        TelemetryClient client = client(description.withInstanceId(id));
        Errors error = client.ask(clock.monotonicMs());
        if (error != Errors.NONE)
            return new GetTelemetrySubscriptionsResponseData().setErrorCode(error.code());
        return new GetTelemetrySubscriptionsResponseData().setClientInstanceId(id)
                .setSubscriptionId(client.wanted().id())
                .setAcceptedCompressionTypes(COMPRESSION_TYPES)
                .setPushIntervalMs(client.wanted().intervalMs())
                .setTelemetryMaxBytes(maxBytes)
                .setDeltaTemporality(true)
                .setRequestedMetrics(client.wanted().metrics());
    }

    private Uuid newId() {
        Uuid id = new Uuid(randomness.nextLong(), randomness.nextLong());
        return Uuid.RESERVED.contains(id) ? newId() : id;
    }

    private Errors push(ClientDescription description, PushTelemetryRequestData request) {
        if (Uuid.RESERVED.contains(description.instanceId()))
            return Errors.INVALID_REQUEST;
        TelemetryClient client = client(description);
        Errors error = client.push(request.subscriptionId(), request.terminating(), clock.monotonicMs());
        if (error == Errors.NONE)
            error = take(client, request);
        client.responded(error);
        return error;
    }

    private Errors take(TelemetryClient client, PushTelemetryRequestData request) {
        if (request.compressionType() < 0 || request.compressionType() > CompressionType.ZSTD.id)
            return Errors.UNSUPPORTED_COMPRESSION_TYPE;
        if (request.metrics() == null || !request.metrics().hasRemaining())
            return Errors.NONE;
        if (request.metrics().remaining() > maxBytes)
            return Errors.TELEMETRY_TOO_LARGE;
        try {
            List<PushedValue> values = PushedMetrics.read(request.metrics(),
                    CompressionType.forId(request.compressionType()), maxBytes, 2 * ClientSeries.MAX_SERIES);
            int others = clients.values().stream().mapToInt(each -> each.series().size()).sum()
                    - client.series().size();
            droppedValues += client.series().apply(values, MAX_SERIES - others);
            return Errors.NONE;
        } catch (InvalidProtocolBufferException | RuntimeException unreadable) {
            // Decompressors throw any exception.
            LOG.debug("Failed to parse the metrics of client {}: {}", client.description().instanceId(),
                    unreadable.getMessage());
            return Errors.INVALID_RECORD;
        }
    }

    /** Returns the client with this id, with the newest subscriptions. */
    private TelemetryClient client(ClientDescription description) {
        refresh();
        TelemetryClient known = clients.get(description.instanceId());
        if (known != null) {
            known.resubscribe(subscriptions);
            return known;
        }
        if (clients.size() >= MAX_CLIENTS)
            clients.values().stream().min(TelemetryClient.BY_LAST_REQUEST)
                    .ifPresent(each -> clients.remove(each.description().instanceId()));
        TelemetryClient created = new TelemetryClient(description, subscriptions);
        clients.put(description.instanceId(), created);
        return created;
    }

    /** Reads changed subscriptions, and forgets clients that are gone. */
    @SuppressWarnings("ReferenceEquality") // An unchanged image is the same object.
    private void refresh() {
        ConfigsImage newest = images.get().configs();
        if (newest != configs) {
            configs = newest;
            subscriptions = subscriptions.newest(newest);
        }
        long nowMs = clock.monotonicMs();
        if (nowMs - sweptMs >= SWEEP_MS) {
            sweptMs = nowMs;
            clients.values().removeIf(each -> each.isGone(nowMs));
        }
    }

    // ---- metrics

    @Override
    public void addTo(MetricPage page) throws InterruptedException {
        CompletableFuture<SeriesPage> series = new CompletableFuture<>();
        thread.execute(() -> {
            refresh();
            SeriesPage all = new SeriesPage(droppedValues);
            clients.values().forEach(all::add);
            series.complete(all);
        });
        try {
            series.get(PAGE_TIMEOUT_MS, TimeUnit.MILLISECONDS).addTo(page);
        } catch (TimeoutException | ExecutionException e) {
            throw new IllegalStateException(
                    "Timed out collecting client metrics after " + PAGE_TIMEOUT_MS + " ms", e);
        }
    }
}
