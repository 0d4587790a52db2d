package io.tidemark.broker.mirror.copy;

import io.tidemark.broker.mirror.client.SourceSoftware;
import io.tidemark.broker.net.link.BrokerLink;
import io.tidemark.broker.net.link.RequestLink;
import io.tidemark.common.metadata.record.MirrorChanged;
import io.tidemark.common.port.Shard;
import java.util.function.Consumer;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * A connection to a broker of the source that has one request at a time, in a version that the broker supports. It
 * fails if a response takes too long, and never reconnects. Owned by the shard.
 */
final class SourceConnection implements BrokerLink.Listener {
    /** As {@code request.timeout.ms} of Kafka's consumer. */
    static final int TIMEOUT_MS = 30_000;

    private final Shard shard;
    private final SourceAddress address;
    private final Runnable onReady;
    private final Consumer<String> onFailure;
    private final RequestLink link;
    private ApiVersionsResponseData versions = new ApiVersionsResponseData();

    /** Runs while the connection is being established, and while a request is pending. */
    private Shard.@Nullable Timer deadline;
    private boolean isClosed;
    private boolean isToKafka;

    /** @param onFailure gets a sentence for the operator; not called after {@link #close} */
    SourceConnection(CopyContext context, MirrorChanged mirror, SourceAddress address, Runnable onReady,
            Consumer<String> onFailure) {
        this.shard = context.shard();
        this.address = address;
        this.onReady = onReady;
        this.onFailure = onFailure;
        link = context.connector().open(shard, mirror, address.host(), address.port(), this);
        startDeadline();
    }

    @Override
    public void onConnected() {
        exchange((short) 0, new ApiVersionsRequestData(), response -> {
            versions = (ApiVersionsResponseData) response;
            if (SourceSoftware.canAsk(versions))
                exchange(SourceSoftware.VERSION, SourceSoftware.request(), this::identified);
            else
                onReady.run();
        });
    }

    private void identified(ApiMessage response) {
        isToKafka = SourceSoftware.isKafka((ApiVersionsResponseData) response);
        onReady.run();
    }

    boolean isToKafka() {
        return isToKafka;
    }

    /** Returns whether a request may be sent. */
    boolean isReady() {
        return !isClosed && deadline == null;
    }

    boolean supports(SourceApi api) {
        return api.versionFor(versions) != SourceApi.UNSUPPORTED;
    }

    /** Sends a request. Its response's records are valid as {@link RequestLink#send} says. */
    <R extends ApiMessage> void send(SourceApi api, ApiMessage request, Class<R> type, Consumer<R> response) {
        if (supports(api))
            exchange(api.versionFor(versions), request, body -> response.accept(type.cast(body)));
        else
            onClosed("it does not support " + api);
    }

    private void exchange(short version, ApiMessage request, Consumer<ApiMessage> response) {
        startDeadline();
        link.send(version, request, body -> {
            cancelDeadline();
            if (!isClosed)
                response.accept(body);
        });
    }

    private void startDeadline() {
        cancelDeadline();
        deadline = shard.schedule(TIMEOUT_MS, () -> onClosed("no response within " + TIMEOUT_MS + " ms"));
    }

    private void cancelDeadline() {
        if (deadline != null)
            deadline.cancel();
        deadline = null;
    }

    @Override
    public void onClosed(String why) {
        if (isClosed)
            return;
        close();
        onFailure.accept("Failed to reach the source at " + address + ": " + why);
    }

    void close() {
        isClosed = true;
        cancelDeadline();
        link.close();
    }
}
