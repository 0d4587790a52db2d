package io.tidemark.broker.node;

import io.tidemark.broker.replica.ControllerContact;
import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.controller.call.LeaseTerms;
import io.tidemark.controller.client.SessionListener;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The state of the broker's registration with the controllers, as futures for the thread that runs the node. Safe on
 * any thread.
 */
final class BrokerRegistrationState implements SessionListener {
    private static final Logger LOG = LoggerFactory.getLogger(BrokerRegistrationState.class);

    private final CompletableFuture<Long> registered = new CompletableFuture<>();
    private final CompletableFuture<Long> unfenced = new CompletableFuture<>();
    private final CompletableFuture<Boolean> mayStop = new CompletableFuture<>();
    private final CompletableFuture<String> fatal = new CompletableFuture<>();
    private final AtomicLong epoch = new AtomicLong(-1);
    private final LongConsumer onEpoch;
    private final ControllerContact contact;

    /**
     * Creates the state of a broker that has not registered yet.
     *
     * @param onEpoch is called with each new broker epoch, on the shard that applies the metadata
     * @param contact records when the controllers last received a heartbeat
     */
    BrokerRegistrationState(LongConsumer onEpoch, ControllerContact contact) {
        this.onEpoch = onEpoch;
        this.contact = contact;
    }

    /** Returns a future that completes with the first broker epoch, or fails when the broker cannot continue. */
    CompletableFuture<Long> registered() {
        return registered;
    }

    /**
     * Returns a future that completes when the broker's own metadata image first shows it unfenced, or fails when the
     * broker cannot continue.
     */
    CompletableFuture<Long> unfenced() {
        return unfenced;
    }

    /** Returns a future that completes when the broker may stop: with false if the controllers have not agreed. */
    CompletableFuture<Boolean> shutdownAllowed() {
        return mayStop;
    }

    /** Returns a future that completes when the broker cannot continue, with a sentence that says why. */
    CompletableFuture<String> fatal() {
        return fatal;
    }

    /** Returns the newest broker epoch; -1 before the first. */
    long epoch() {
        return epoch.get();
    }

    /**
     * Checks a new image. One that shows the broker unfenced with its current epoch contains everything that was
     * committed before that.
     *
     * @param self this broker in the image
     */
    void onImage(@Nullable BrokerImage self) {
        if (self != null && self.epoch() == epoch() && !self.isFenced())
            unfenced.complete(self.epoch());
    }

    /** Does nothing: the id was written to disk before the broker registered. */
    @Override
    public void onClusterId(String clusterId, Runnable stored) {
        stored.run();
    }

    @Override
    public void onRegistered(long brokerEpoch) {
        epoch.set(brokerEpoch);
        onEpoch.accept(brokerEpoch);
        registered.complete(brokerEpoch);
    }

    @Override
    public void onUnfenced(long brokerEpoch) {
        LOG.info("The broker is unfenced and serving, with epoch {}", brokerEpoch);
    }

    @Override
    public void onHeartbeatConfirmed(long askedNanos, LeaseTerms terms) {
        contact.onResponse(askedNanos, terms);
    }

    @Override
    public void onFenced(long brokerEpoch) {
        LOG.warn(
                "The broker was fenced, with epoch {}: its heartbeats were late, or a shard was stuck",
                brokerEpoch);
    }

    @Override
    public void onShutdownAllowed(boolean agreed) {
        if (!agreed)
            LOG.warn(
                    "Timed out waiting for the controllers; stopping the broker without a controlled shutdown");
        mayStop.complete(agreed);
    }

    @Override
    public void onFatal(String sentence) {
        LOG.error("Fatal error, stopping the broker: {}", sentence);
        IllegalStateException cause = new IllegalStateException(sentence);
        fatal.complete(sentence);
        registered.completeExceptionally(cause);
        unfenced.completeExceptionally(cause);
        mayStop.complete(false);
    }
}
