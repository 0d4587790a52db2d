package io.tidemark.broker.net;

import io.netty.channel.Channel;
import io.tidemark.broker.net.activity.ConnectionActivity;
import io.tidemark.broker.net.usage.ConnectionUsage;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.jspecify.annotations.Nullable;

/** Who uses a connection, and with which software. Changed on the connection's shard; can be read on any thread. */
public final class ClientIdentity implements ConnectionActivity.ClientFacts, ConnectionUsage.Sender {
    private static final String BROKERS = "brokers";

    private final Channel channel;
    private final String listenerName;
    private volatile KafkaPrincipal principal = KafkaPrincipal.ANONYMOUS;
    private volatile ClientSoftware software = ClientSoftware.UNKNOWN;
    private volatile @Nullable DelegatedUser delegate;
    private volatile String user = "";
    private volatile boolean isBroker;

    ClientIdentity(Channel channel, String listenerName) {
        this.channel = channel;
        this.listenerName = listenerName;
    }

    /** Called when the client's address is known. */
    void onConnected() {
        setPrincipal(principal);
    }

    @Override
    public String listenerName() {
        return listenerName;
    }

    @Override
    public InetAddress remoteAddress() {
        DelegatedUser user = delegate;
        if (user != null)
            return user.address();
        return channel.remoteAddress() instanceof InetSocketAddress remote ? remote.getAddress()
                : InetAddress.getLoopbackAddress();
    }

    /** Returns the client's port, or 0 after the connection has closed. */
    @Override
    public int remotePort() {
        return channel.remoteAddress() instanceof InetSocketAddress remote ? remote.getPort() : 0;
    }

    @Override
    public KafkaPrincipal principal() {
        return principal;
    }

    @Override
    public boolean isBroker() {
        return isBroker;
    }

    /** Whether a broker uses the connection for itself. A super user can pose as one only on their listener. */
    @Override
    public boolean isBrokerOn(String interBrokerListener) {
        return isBroker && !isDelegated() && listenerName.equals(interBrokerListener);
    }

    /** Whether a broker's console uses the connection. Then principal and address are those of its user. */
    @Override
    public boolean isDelegated() {
        return delegate != null;
    }

    /** Sets the principal of all further requests. A broker that logs in again does not end a delegation. */
    void authenticated(KafkaPrincipal client) {
        if (!isDelegated())
            setPrincipal(client);
    }

    /** Serves all further requests as those of a user of the console. On the shard. */
    public void delegateTo(DelegatedUser user) {
        delegate = user;
        setPrincipal(user.principal());
    }

    private void setPrincipal(KafkaPrincipal client) {
        principal = client;
        if (!isBroker)
            user = client.equals(KafkaPrincipal.ANONYMOUS) ? remoteAddress().getHostAddress()
                    : client.toString();
    }

    /** Returns whose share of the memory the connection uses: its principal's, or without one its address's. */
    String user() {
        return user;
    }

    /** Exempts the connection from waiting for the memory of clients. On the shard. */
    public void markAsBroker() {
        isBroker = true;
        user = BROKERS;
    }

    /** Returns the name of the listener by whose rules the client has logged in. */
    public String loginListenerName() {
        DelegatedUser user = delegate;
        return user == null ? listenerName : user.listener();
    }

    public ClientSoftware software() {
        return software;
    }

    /** Sets the software that the client names in ApiVersions. */
    public void announced(ClientSoftware announced) {
        software = announced;
    }

    @Override
    public String library() {
        return software.equals(ClientSoftware.UNKNOWN) ? "" : software.name() + " " + software.version();
    }
}
