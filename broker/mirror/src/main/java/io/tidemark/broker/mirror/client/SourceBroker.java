package io.tidemark.broker.mirror.client;

import io.tidemark.broker.mirror.port.SourceConnector;
import io.tidemark.broker.net.link.LinkFailure;
import io.tidemark.broker.net.link.RequestLink;
import io.tidemark.broker.net.link.RequestQueue;
import io.tidemark.common.metadata.image.KnownFeatures;
import io.tidemark.common.metadata.record.MirrorChanged;
import io.tidemark.common.port.Shard;
import java.util.function.Consumer;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * A broker of a mirror's source, on one connection. The source may be Tidemark or any release of Kafka, so the connection
 * begins by finding out which software it is and which versions it serves. It never reconnects. Owned by the shard; what
 * it has found out, and whether it is open, may be read on any thread.
 */
public final class SourceBroker {
    /** The first version of ApiVersions whose response has features. */
    private static final SourceApi FEATURES = new SourceApi(ApiKeys.API_VERSIONS, 3, 3);

    /** Kafka's 3.3-IV3. Tidemark's levels are below it. */
    private static final int FIRST_KRAFT_LEVEL = 7;

    private final Shard shard;
    private final SourceAddress address;
    private final int timeoutMs;
    private final RequestQueue requests;

    private volatile ApiVersionsResponseData versions = new ApiVersionsResponseData();
    private volatile boolean isKafka;
    private volatile boolean isOpen = true;

    /** @param timeoutMs how long the broker may be silent while a request is waiting */
    public SourceBroker(Shard shard, SourceAddress address, int timeoutMs) {
        this.shard = shard;
        this.address = address;
        this.timeoutMs = timeoutMs;
        requests = RequestQueue.toOtherCluster(shard, address.toString());
    }

    /**
     * Starts to connect.
     *
     * @param onReady called when the versions are known
     * @param onFailure gets a sentence for the operator when the connection ends, unless {@link #close} has ended it
     */
    public void connect(SourceConnector connector, MirrorChanged mirror, Runnable onReady,
            Consumer<String> onFailure) {
        requests.watch(failure -> {
            isOpen = false;
            onFailure.accept(describe(failure));
        });
        requests.send((short) 0, new ApiVersionsRequestData(), timeoutMs, response -> {
            versions = (ApiVersionsResponseData) response;
            if (supports(FEATURES))
                askForSoftware(onReady);
            else
                onReady.run();
        }, _ -> {});
        requests.open(listener -> connector.open(shard, mirror, address.host(), address.port(), listener));
    }

    private void askForSoftware(Runnable onReady) {
        send(FEATURES,
                new ApiVersionsRequestData().setClientSoftwareName("tidemark-mirror")
                        .setClientSoftwareVersion("1"),
                ApiVersionsResponseData.class, features -> {
                    isKafka = isKafka(features);
                    onReady.run();
                });
    }

    /** Only Kafka has its levels of {@code metadata.version}, or with ZooKeeper the request LeaderAndIsr. */
    static boolean isKafka(ApiVersionsResponseData response) {
        var levels = response.supportedFeatures().find(KnownFeatures.METADATA_VERSION);
        return response.apiKeys().find(ApiKeys.LEADER_AND_ISR.id) != null
                || (levels != null && levels.maxVersion() >= FIRST_KRAFT_LEVEL);
    }

    public boolean isKafka() {
        return isKafka;
    }

    public boolean isOpen() {
        return isOpen;
    }

    /** Returns whether the versions are known, and no request is waiting for its response. */
    public boolean isIdle() {
        return requests.isIdle();
    }

    /** Returns the newest version of a request that both sides have; -1 if there is none. */
    public short version(SourceApi api) {
        ApiVersionsResponseData.ApiVersion served = versions.apiKeys().find(api.key().id);
        return served == null || served.maxVersion() < api.oldest() || served.minVersion() > api.newest() ? -1
                : (short) Math.min(api.newest(), served.maxVersion());
    }

    public boolean supports(SourceApi api) {
        return version(api) >= 0;
    }

    /** Sends a request whose failure is reported only as the end of the connection. */
    public <R extends ApiMessage> void send(SourceApi api, ApiMessage request, Class<R> type,
            Consumer<R> onResponse) {
        send(api, request, response -> onResponse.accept(type.cast(response)), _ -> {});
    }

    /** Sends a request. The records of its response are valid as long as {@link RequestLink#send} says. */
    public void send(SourceApi api, ApiMessage request, Consumer<ApiMessage> onResponse,
            Consumer<String> onFailure) {
        if (!supports(api))
            requests.end("it does not support " + api);
        requests.send(version(api), request, timeoutMs, onResponse,
                failure -> onFailure.accept(describe(failure)));
    }

    private String describe(LinkFailure failure) {
        return "Failed to reach the source at " + address + ": " + failure.why();
    }

    /** Ends the connection as a failure would. */
    public void abort(String why) {
        requests.end(why);
    }

    /** Ends the connection without reporting that. */
    public void close() {
        requests.watch(_ -> isOpen = false);
        requests.end("this node has closed it");
    }
}
