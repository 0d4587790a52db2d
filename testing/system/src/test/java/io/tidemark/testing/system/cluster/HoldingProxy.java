package io.tidemark.testing.system.cluster;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.RequestHeader;

/**
 * A proxy that forwards all traffic until {@link #hold} is called. Then the server still receives the Produce requests
 * of one client, but the client receives neither their responses nor, since responses keep the order of the requests,
 * those of later requests on the connection. Responses to earlier requests are still forwarded.
 */
final class HoldingProxy implements AutoCloseable {
    private static final int NONE = Integer.MAX_VALUE;

    private final int serverPort;
    private final String client;
    private final ServerSocket accepting;
    private final Queue<Socket> sockets = new ConcurrentLinkedQueue<>();
    private volatile boolean isHolding;

    /** @param client the {@code client.id} of the client whose responses are held */
    HoldingProxy(int port, int serverPort, String client) throws IOException {
        this.serverPort = serverPort;
        this.client = client;
        accepting = new ServerSocket(port, 0, InetAddress.getLoopbackAddress());
        Thread.ofVirtual().start(this::accept);
    }

    /** Holds the responses to this client's next Produce request and all later ones. */
    void hold() {
        isHolding = true;
    }

    private void accept() {
        try {
            while (true) {
                Socket from = open(accepting.accept());
                Thread.ofVirtual().start(() -> connect(from));
            }
        } catch (IOException closed) {
            // Thrown after close().
        }
    }

    private Socket open(Socket socket) {
        sockets.add(socket);
        return socket;
    }

    private void connect(Socket from) {
        try (from; Socket to = open(new Socket(InetAddress.getLoopbackAddress(), serverPort))) {
            new Connection(from, to).forwardRequests();
        } catch (IOException ended) {
            // One side has closed its connection, so the other one is closed too.
        }
    }

    /** Closes all connections. */
    void cut() throws IOException {
        for (Socket each : sockets)
            each.close();
    }

    @Override
    public void close() throws IOException {
        accepting.close();
        cut();
    }

    private final class Connection {
        private final Socket from;
        private final Socket to;
        /** The correlation id of the first request whose response is held; a client increments its correlation ids. */
        private volatile int firstHeld = NONE;

        Connection(Socket from, Socket to) {
            this.from = from;
            this.to = to;
        }

        void forwardRequests() throws IOException {
            Thread.ofVirtual().start(this::forwardResponses);
            DataInputStream in = new DataInputStream(from.getInputStream());
            DataOutputStream out = new DataOutputStream(to.getOutputStream());
            while (true) {
                byte[] request = in.readNBytes(in.readInt());
                RequestHeader header = RequestHeader.parse(ByteBuffer.wrap(request));
                if (isHolding && firstHeld == NONE && header.apiKey() == ApiKeys.PRODUCE
                        && header.clientId().equals(client))
                    firstHeld = header.correlationId();
                send(request, out);
            }
        }

        private void forwardResponses() {
            try (from; to) {
                DataInputStream in = new DataInputStream(to.getInputStream());
                DataOutputStream out = new DataOutputStream(from.getOutputStream());
                while (true) {
                    byte[] response = in.readNBytes(in.readInt());
                    if (ByteBuffer.wrap(response).getInt() < firstHeld)
                        send(response, out);
                }
            } catch (IOException ended) {
                // One side has closed its connection, so the other one is closed too.
            }
        }

        private static void send(byte[] message, DataOutputStream out) throws IOException {
            out.write(ByteBuffer.allocate(Integer.BYTES + message.length).putInt(message.length).put(message)
                    .array());
        }
    }
}
