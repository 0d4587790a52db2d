package io.tidemark.testing.bench.host;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Deque;
import java.util.Objects;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.locks.LockSupport;

/**
 * Forwards the connections of one loopback port to another, and delays all bytes by a fixed time. Each direction has a
 * thread that reads and one that writes, with up to 32 MiB between them, so the delay does not limit the bandwidth.
 */
final class DelayingProxy implements AutoCloseable {
    private static final int CHUNK_BYTES = 256 << 10;
    private static final int MAX_CHUNKS = 128;

    /** The result of one read; without bytes it is the end of the stream. */
    private record Chunk(ByteBuffer bytes, long dueNanos) {}

    private final ServerSocketChannel listener;
    private final InetSocketAddress target;
    private final long delayNanos;
    private final Deque<ByteBuffer> spare = new ConcurrentLinkedDeque<>();
    private final ExecutorService threads = Executors
            .newCachedThreadPool(Thread.ofPlatform().daemon().factory());

    /** @param delay the delay of each direction */
    DelayingProxy(int port, int targetPort, Duration delay) throws IOException {
        target = new InetSocketAddress(InetAddress.getLoopbackAddress(), targetPort);
        delayNanos = delay.toNanos();
        listener = ServerSocketChannel.open()
                .bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        threads.execute(this::accept);
    }

    private void accept() {
        try {
            while (true) {
                SocketChannel client = listener.accept();
                threads.execute(() -> serve(client));
            }
        } catch (IOException | RejectedExecutionException closed) {
            // Thrown after close().
        }
    }

    private void serve(SocketChannel client) {
        try (client; SocketChannel server = SocketChannel.open(target)) {
            threads.execute(() -> forward(server, client));
            forward(client, server);
        } catch (IOException | RejectedExecutionException refused) {
            // The node does not listen, so the client's connection is closed.
        }
    }

    private void forward(SocketChannel from, SocketChannel to) {
        BlockingQueue<Chunk> chunks = new ArrayBlockingQueue<>(MAX_CHUNKS);
        Thread reader = Thread.ofPlatform().daemon().start(() -> read(from, chunks));
        try (from; to) {
            to.setOption(StandardSocketOptions.TCP_NODELAY, true);
            for (Chunk chunk = chunks.take(); chunk.bytes().hasRemaining(); chunk = chunks.take()) {
                while (System.nanoTime() < chunk.dueNanos())
                    LockSupport.parkNanos(chunk.dueNanos() - System.nanoTime());
                while (chunk.bytes().hasRemaining())
                    to.write(chunk.bytes());
                spare.push(chunk.bytes().clear());
            }
        } catch (IOException | InterruptedException ended) {
            // One side or the proxy was closed, so both sides are.
        } finally {
            reader.interrupt();
        }
    }

    private void read(SocketChannel from, BlockingQueue<Chunk> chunks) {
        try {
            for (boolean isOpen = true; isOpen;) {
                ByteBuffer bytes = Objects.requireNonNullElseGet(spare.poll(),
                        () -> ByteBuffer.allocateDirect(CHUNK_BYTES));
                isOpen = fill(from, bytes);
                chunks.put(new Chunk(bytes.flip(), System.nanoTime() + delayNanos));
            }
        } catch (InterruptedException ended) {
            // The writing thread has ended.
        }
    }

    private static boolean fill(SocketChannel from, ByteBuffer bytes) {
        try {
            return from.read(bytes) > 0;
        } catch (IOException reset) {
            return false;
        }
    }

    @Override
    public void close() throws IOException {
        threads.shutdownNow();
        listener.close();
    }
}
