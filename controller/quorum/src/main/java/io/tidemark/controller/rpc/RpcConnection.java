package io.tidemark.controller.rpc;

import com.alipay.sofa.jraft.rpc.Connection;
import io.netty.channel.Channel;
import io.tidemark.controller.call.CallerConnection;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.jspecify.annotations.Nullable;

/**
 * An inbound connection, as JRaft and the {@link io.tidemark.controller.call.CallServer} use it. It holds JRaft's
 * attributes until the listeners for closed connections have run.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write or close also closes the channel.
final class RpcConnection implements Connection, CallerConnection {
    /** The id of a connection from a broker or from an unidentified peer. */
    static final int NO_CONTROLLER = -1;

    private final Channel channel;
    private final ConcurrentMap<String, Object> attributes = new ConcurrentHashMap<>();
    private volatile int controllerId = NO_CONTROLLER;

    RpcConnection(Channel channel) {
        this.channel = channel;
    }

    /** Called when a controller's hello was accepted on this connection. */
    void setControllerId(int nodeId) {
        controllerId = nodeId;
    }

    /** The node id of the controller at the other end, or {@link #NO_CONTROLLER}. */
    int controllerId() {
        return controllerId;
    }

    @Override
    public @Nullable Object getAttribute(String key) {
        return attributes.get(key);
    }

    @Override
    public void setAttribute(String key, Object value) {
        attributes.put(key, value);
    }

    @Override
    public @Nullable Object setAttributeIfAbsent(String key, Object value) {
        return attributes.putIfAbsent(key, value);
    }

    @Override
    public String remote() {
        return String.valueOf(channel.remoteAddress());
    }

    @Override
    public void close() {
        channel.close();
    }
}
