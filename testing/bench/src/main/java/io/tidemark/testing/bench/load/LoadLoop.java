package io.tidemark.testing.bench.load;

import io.tidemark.testing.cluster.ServerCluster;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Runs streams of requests on the calling thread until all are done, and measures what that costs. */
final class LoadLoop implements AutoCloseable {
    private static final long STALL_TIMEOUT_S = 60;
    private static final long PACED_POLL_MS = 1;
    private static final long POLL_MS = 100;
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private final Selector selector = Selector.open();
    private final List<RequestStream> streams = new ArrayList<>();
    private final List<LoadConnection> connections = new ArrayList<>();
    private final List<LoadConnection> paced = new ArrayList<>();

    /** Is told of each response; its number counts from 0 on its connection. */
    private interface ResponseListener {
        void onResponse(LoadConnection connection, int number, long elapsedNanos);
    }

    private LoadLoop() throws IOException {}

    /**
     * Connects all streams, and then runs them.
     *
     * @param measured the streams whose work the report counts
     * @param background streams that run beside them
     */
    static LoadReport run(ServerCluster cluster, LoadSecurity security,
            List<? extends RequestStream> measured, List<? extends RequestStream> background)
            throws IOException {
        try (LoadLoop loop = new LoadLoop()) {
            loop.connect(measured, security);
            loop.connect(background, security);
            NodeCpu nodesBefore = NodeCpu.of(cluster);
            long cpuBefore = THREADS.getCurrentThreadCpuTime();
            double seconds = loop.runUntilDone((_, _, _) -> {}) / 1e9;
            double generatorCpuS = (THREADS.getCurrentThreadCpuTime() - cpuBefore) / 1e9;
            NodeCpu nodes = NodeCpu.of(cluster);
            return new LoadReport(measured.stream().mapToLong(RequestStream::completed).sum(),
                    loop.connections.stream().mapToLong(LoadConnection::responses).sum(), seconds,
                    nodes.secondsSince(nodesBefore), nodes.steadySecondsSince(nodesBefore), generatorCpuS);
        }
    }

    /** Runs streams that send in turns, at that rate together. A timer wakes the loop, which could only sleep for 1 ms. */
    static ResponseTimes time(LoadSecurity security, List<ProduceStream> streams, double requestsPerS)
            throws IOException {
        try (LoadLoop loop = new LoadLoop();
                ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor()) {
            loop.connect(streams, security);
            double intervalNanos = 1e9 / requestsPerS;
            ResponseTimes times = new ResponseTimes(Instant.now());
            var waking = timer.scheduleAtFixedRate(loop.selector::wakeup, 0, (long) intervalNanos,
                    TimeUnit.NANOSECONDS);
            loop.runUntilDone((connection, number, elapsedNanos) -> {
                long turn = (long) number * streams.size() + loop.connections.indexOf(connection);
                times.add((long) (turn * intervalNanos), elapsedNanos);
            });
            waking.cancel(false);
            return times;
        }
    }

    private void connect(List<? extends RequestStream> more, LoadSecurity security) throws IOException {
        for (RequestStream stream : more) {
            LoadConnection connection = new LoadConnection(stream, security, selector);
            streams.add(stream);
            connections.add(connection);
            if (stream.isPaced())
                paced.add(connection);
        }
    }

    /** Returns the duration in nanoseconds. */
    private long runUntilDone(ResponseListener listener) throws IOException {
        long begin = System.nanoTime();
        for (LoadConnection connection : connections)
            connection.send(0);
        StallCheck stall = new StallCheck();
        while (!streams.stream().allMatch(RequestStream::isDone)) {
            selector.select(paced.isEmpty() ? POLL_MS : PACED_POLL_MS);
            for (SelectionKey key : selector.selectedKeys()) {
                LoadConnection connection = (LoadConnection) key.attachment();
                int answered = connection.responses();
                if (key.isReadable())
                    connection.receive();
                while (answered < connection.responses())
                    listener.onResponse(connection, answered++, System.nanoTime() - begin);
                connection.send(System.nanoTime() - begin);
            }
            selector.selectedKeys().clear();
            long elapsedNanos = System.nanoTime() - begin;
            for (LoadConnection connection : paced)
                connection.send(elapsedNanos);
            stall.check(elapsedNanos);
        }
        return System.nanoTime() - begin;
    }

    /** Fails a run that makes no progress. Responses alone are none: a fetch is also answered without records. */
    private final class StallCheck {
        private long checkedAtNanos;
        private long completed;

        void check(long elapsedNanos) throws IOException {
            if (elapsedNanos - checkedAtNanos < TimeUnit.SECONDS.toNanos(STALL_TIMEOUT_S))
                return;
            long now = streams.stream().mapToLong(RequestStream::completed).sum();
            if (now == completed)
                throw new IOException("No progress for " + STALL_TIMEOUT_S + " s: "
                        + streams.stream().filter(stream -> !stream.isDone()).toList());
            completed = now;
            checkedAtNanos = elapsedNanos;
        }
    }

    @Override
    public void close() throws IOException {
        for (LoadConnection connection : connections)
            connection.close();
        selector.close();
    }
}
