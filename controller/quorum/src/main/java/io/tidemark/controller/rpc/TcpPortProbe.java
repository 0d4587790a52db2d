package io.tidemark.controller.rpc;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.ConnectTimeoutException;
import io.tidemark.common.port.Shard;
import io.tidemark.controller.call.PortProbe;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;

/** Probes ports over the network. Safe on any thread. */
public final class TcpPortProbe implements PortProbe {
    /** How long a probe may take, the name lookup included, in milliseconds. */
    static final int TIMEOUT_MS = 500;

    private final RpcTransport transport;
    private final Shard shard;

    /**
     * Creates the probe of a controller.
     *
     * @param transport looks names up, which blocks
     * @param shard the controller's shard
     */
    public TcpPortProbe(RpcTransport transport, Shard shard) {
        this.transport = transport;
        this.shard = shard;
    }

    /** One probe; the first result is passed on, on the shard. */
    private final class Attempt {
        private final Consumer<ProbeResult> callback;
        private Shard.Timer timer = () -> {};
        private boolean completed;

        Attempt(Consumer<ProbeResult> callback) {
            this.callback = callback;
        }

        void startTimer() {
            timer = shard.schedule(TIMEOUT_MS, () -> completeNow(ProbeResult.UNKNOWN));
        }

        /** Completes the probe from any thread. */
        void complete(ProbeResult result) {
            try {
                shard.execute(() -> completeNow(result));
            } catch (RejectedExecutionException closing) {
                // The node is stopping and needs no result.
            }
        }

        private void completeNow(ProbeResult result) {
            if (completed)
                return;
            completed = true;
            timer.cancel();
            callback.accept(result);
        }
    }

    @Override
    public void probe(String host, int port, Consumer<ProbeResult> callback) {
        Attempt attempt = new Attempt(callback);
        attempt.startTimer();
        try {
            Future<?> _ = transport.peers().addresses()
                    .resolve(host, port, transport.lookups(), transport.eventLoop())
                    .thenAccept(address -> connect(address, attempt));
        } catch (RejectedExecutionException full) {
            attempt.complete(ProbeResult.UNKNOWN);
        }
    }

    private void connect(InetSocketAddress address, Attempt attempt) {
        // The name server may have failed while the process runs.
        if (address.isUnresolved()) {
            attempt.complete(ProbeResult.UNKNOWN);
            return;
        }
        new Bootstrap().group(transport.eventLoop())
                .channel(transport.clientChannel())
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, TIMEOUT_MS)
                .handler(new ChannelHandlerAdapter() {})
                .connect(address)
                .addListener((ChannelFuture connected) -> {
                    Future<?> _ = connected.channel().close();
                    attempt.complete(
                            connected.isSuccess() ? ProbeResult.ACCEPTED : resultOf(connected.cause()));
                });
    }

    /** Returns what a failure to connect says about the process that should listen. */
    static ProbeResult resultOf(Throwable failure) {
        return switch (failure) {
            case ConnectTimeoutException _ -> ProbeResult.UNKNOWN;
            case ConnectException _ -> ProbeResult.REFUSED;
            case NoRouteToHostException _ -> ProbeResult.REFUSED;
            default -> ProbeResult.UNKNOWN;
        };
    }
}
