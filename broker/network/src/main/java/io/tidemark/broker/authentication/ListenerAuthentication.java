package io.tidemark.broker.authentication;

import io.tidemark.common.config.ConfigException;
import io.tidemark.common.config.DynamicBrokerConfig;
import io.tidemark.common.config.key.ListenerKeys;
import io.tidemark.common.config.key.SecurityKeys;
import io.tidemark.common.metadata.image.AccessImage;
import io.tidemark.common.port.Clock;
import io.tidemark.common.sasl.LoginAccount;
import io.tidemark.common.sasl.ServerMechanisms;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/** How clients log in on one listener. Safe on any thread. */
public final class ListenerAuthentication implements AutoCloseable {
    private final String listener;
    private final Supplier<AccessImage> access;
    private final Clock clock;
    private final int maxReceiveBytes;
    private final int failureDelayMs;
    private final AtomicReference<ServerMechanisms> mechanisms;

    /**
     * Reads the settings of a listener. May block, since it fetches the keys for access tokens.
     *
     * @param access returns the newest metadata, with the SCRAM credentials
     * @throws ConfigException if the settings do not suffice, with sentences for the operator
     */
    public ListenerAuthentication(DynamicBrokerConfig config, String listener, Supplier<AccessImage> access,
            Clock clock) throws ConfigException {
        this.listener = listener;
        this.access = access;
        this.clock = clock;
        maxReceiveBytes = config.file().get(SecurityKeys.SASL_SERVER_MAX_RECEIVE_SIZE);
        failureDelayMs = config.file().get(ListenerKeys.CONNECTION_FAILED_AUTHENTICATION_DELAY_MS);
        mechanisms = new AtomicReference<>(ServerMechanisms.of(config, listener, access));
    }

    /**
     * Uses the newest mechanisms and users for all further logins. May block.
     *
     * @throws ConfigException if the settings do not suffice; those before them stay in use
     */
    void reconfigure(Supplier<DynamicBrokerConfig> newest) throws ConfigException {
        // Repeated, since another thread may have applied an older configuration meanwhile.
        DynamicBrokerConfig config = resolved(newest.get());
        while (!mechanisms.get().hasSettings(config)) {
            mechanisms.getAndSet(ServerMechanisms.of(config, listener, access)).close();
            config = resolved(newest.get());
        }
    }

    private static DynamicBrokerConfig resolved(DynamicBrokerConfig config) throws ConfigException {
        return config.withResolvedSecrets("sasl.");
    }

    /** Checks whether {@link #reconfigure} could use the settings. */
    void validate(DynamicBrokerConfig changed) throws ConfigException {
        DynamicBrokerConfig config = resolved(changed);
        if (!mechanisms.get().hasSettings(config))
            ServerMechanisms.of(config, listener, access).close();
    }

    public ServerMechanisms mechanisms() {
        return mechanisms.get();
    }

    /** Returns whether an account that a client has logged in with has been removed since. */
    public boolean isRevoked(LoginAccount account) {
        return !account.exists(access.get(), mechanisms.get());
    }

    /** The bytes of one request before the client is authenticated ({@code sasl.server.max.receive.size}). */
    public int maxReceiveBytes() {
        return maxReceiveBytes;
    }

    /** How late a failure is answered ({@code connection.failed.authentication.delay.ms}). */
    public int failureDelayMs() {
        return failureDelayMs;
    }

    Clock clock() {
        return clock;
    }

    @Override
    public void close() {
        mechanisms.get().close();
    }
}
