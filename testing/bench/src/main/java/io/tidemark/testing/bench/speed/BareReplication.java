package io.tidemark.testing.bench.speed;

import java.io.EOFException;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * The system calls without which no log keeps three copies. A leader reads from a socket, writes to a file, and sends
 * the new part of the file to two followers by {@code sendfile}; they read it and write it to their files. Nothing is
 * parsed, checked, acknowledged or flushed. Each replica is a thread; the calling thread is the producer.
 */
final class BareReplication implements AutoCloseable {
    /** The most that one system call moves: large enough to make calls rare, small enough for the CPU's cache. */
    private static final int CHUNK_BYTES = 256 << 10;
    private static final int REPLICAS = 3;

    private final ExecutorService threads = Executors.newFixedThreadPool(REPLICAS);
    private final ServerSocketChannel listener = ServerSocketChannel.open();
    private final List<Future<Long>> cpuNanos = new ArrayList<>();
    private final Path directory;
    private final long bytes;

    private BareReplication(Path directory, long bytes) throws IOException {
        this.directory = directory;
        this.bytes = bytes;
        listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    }

    /** Replicates that many bytes, and returns the CPU time of the three replicas, in seconds per 10^9 bytes. */
    static double cpuSPerGb(Path directory, long bytes) throws Exception {
        try (BareReplication replication = new BareReplication(directory, bytes)) {
            return (double) replication.run() / bytes;
        }
    }

    private long run() throws Exception {
        try (SocketChannel first = startReplica(List.of());
                SocketChannel second = startReplica(List.of());
                SocketChannel leader = startReplica(List.of(first, second))) {
            ByteBuffer chunk = ByteBuffer.allocateDirect(CHUNK_BYTES);
            for (long left = bytes; left > 0;)
                left -= leader.write(chunk.clear().limit((int) Math.min(CHUNK_BYTES, left)));
            long sum = 0;
            for (Future<Long> each : cpuNanos)
                sum += each.get();
            return sum;
        }
    }

    /** Returns the connection to the new replica. */
    private SocketChannel startReplica(List<SocketChannel> followers) throws IOException {
        Path file = directory.resolve("bare-replica-" + cpuNanos.size());
        SocketChannel sender = SocketChannel.open(listener.getLocalAddress());
        SocketChannel receiver = listener.accept();
        cpuNanos.add(threads.submit(() -> replicate(receiver, file, followers)));
        return sender;
    }

    /** Returns the CPU time in nanoseconds, without that of deleting the file. */
    private long replicate(SocketChannel source, Path file, List<SocketChannel> followers)
            throws IOException {
        ByteBuffer chunk = ByteBuffer.allocateDirect(CHUNK_BYTES);
        try (source;
                FileChannel log = FileChannel.open(file, StandardOpenOption.CREATE_NEW,
                        StandardOpenOption.READ,
                        StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE)) {
            long before = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
            for (long end = 0; end < bytes;) {
                if (source.read(chunk.clear()) < 0)
                    throw new EOFException(
                            "The connection was closed after " + end + " of " + bytes + " bytes");
                long start = end;
                chunk.flip();
                while (chunk.hasRemaining())
                    end += log.write(chunk, end);
                for (SocketChannel follower : followers) {
                    for (long sent = start; sent < end;)
                        sent += log.transferTo(sent, end - sent, follower);
                }
            }
            return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - before;
        }
    }

    @Override
    public void close() throws IOException {
        threads.shutdownNow();
        listener.close();
    }
}
