package io.tidemark.broker.http;

import io.netty.channel.Channel;
import io.netty.util.AttributeKey;
import io.tidemark.broker.net.OpenConnection;
import java.net.InetAddress;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/**
 * The user of a connection's latest request. A stream or a waiting read outlasts the check of its credentials, so a
 * revocation has to close the connection. Safe on any thread.
 */
record HttpUser(Channel channel, InetAddress remoteAddress, KafkaPrincipal principal,
        BooleanSupplier revocation) implements OpenConnection {
    private static final AttributeKey<HttpUser> LATEST = AttributeKey.valueOf(HttpUser.class.getName());

    /** Returns a user whose login, if it has one, this cluster cannot revoke. */
    static HttpUser withoutAccount(Channel channel, InetAddress address, KafkaPrincipal principal) {
        return new HttpUser(channel, address, principal, () -> false);
    }

    /** Returns nothing before the first request has been authenticated. */
    static Optional<OpenConnection> of(Channel channel) {
        return Optional.ofNullable(channel.attr(LATEST).get());
    }

    /** Makes this the connection's user, and then checks for a revocation, which may have missed it until now. */
    boolean tryAttach() {
        channel.attr(LATEST).set(this);
        return !isRevoked();
    }

    @Override
    public String clientId() {
        return "";
    }

    @Override
    public boolean isOpenedByBroker() {
        return false;
    }

    @Override
    public boolean isRevoked() {
        return revocation.getAsBoolean();
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // Closing a channel does not fail.
    public void disconnect() {
        channel.close();
    }
}
