package io.tidemark.controller.raft;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Arrays;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** A local port that passes its connections on to another one, and delays the bytes in both directions. */
final class DelayingRelay implements AutoCloseable {
    private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private volatile int delayMs;

    DelayingRelay() throws IOException {}

    int port() {
        return listener.getLocalPort();
    }

    void delay(int oneWayMs) {
        delayMs = oneWayMs;
    }

    void forwardTo(int port) {
        Thread.startVirtualThread(() -> {
            try (listener) {
                while (true) {
                    Socket client = listener.accept();
                    Thread.startVirtualThread(() -> relay(client, port));
                }
            } catch (IOException closed) {
                // The relay has ended.
            }
        });
    }

    private void relay(Socket client, int port) {
        try (client; Socket server = new Socket(InetAddress.getLoopbackAddress(), port)) {
            Thread.startVirtualThread(() -> copy(client, server));
            copy(server, client);
        } catch (IOException refused) {
            // The client sees its connection close.
        }
    }

    private void copy(Socket from, Socket to) {
        try (to; var later = Executors.newSingleThreadScheduledExecutor(Thread.ofVirtual().factory())) {
            to.setTcpNoDelay(true);
            byte[] buffer = new byte[8192];
            for (int read; (read = from.getInputStream().read(buffer)) > 0;) {
                byte[] bytes = Arrays.copyOf(buffer, read);
                var _ = later.schedule(() -> {
                    to.getOutputStream().write(bytes);
                    return bytes.length;
                }, delayMs, TimeUnit.MILLISECONDS);
            }
        } catch (IOException closed) {
            // The other side sees its connection close.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
