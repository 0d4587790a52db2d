package io.tidemark.broker.audit;

import io.tidemark.broker.peer.BrokerClient;
import io.tidemark.broker.peer.Peers;
import io.tidemark.controller.call.AuditReport;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/** The writers of one broker, and the timers that drive them. Owned by the metadata's shard. */
final class TrailWriters {
    /** How long an event of this node waits in memory at most, while the audit topic takes writes. */
    static final int POLL_MS = 100;
    static final int SUMMARY_MS = 60_000;
    private static final int WRITE_TIMEOUT_MS = 5_000;
    private static final int FLUSH_POLL_MS = 10;

    private final TrailContext context;
    private final Supplier<Peers> peers;
    private final List<BrokerClient> clients = new ArrayList<>();
    private final List<Runnable> polls = new ArrayList<>();
    private boolean isClosed;

    /** @param peers returns new connections. Each partition has its own, so that a stalled one delays no other */
    TrailWriters(TrailContext context, Supplier<Peers> peers, BiConsumer<AuditReport, Runnable> controller) {
        this.context = context;
        this.peers = peers;
        polls.add(new MetadataTrail(context, new TrailEndReader(context, peers.get()), newClient(),
                controller)::poll);
        every(POLL_MS, this::poll);
    }

    private BrokerClient newClient() {
        clients.add(
                new BrokerClient(context.shard(), context.clock(), context::image, peers.get(),
                        WRITE_TIMEOUT_MS));
        return clients.getLast();
    }

    /** Writes the events of this node too. */
    void add(AuditRecorder recorder, long intervalMs, Consumer<LongConsumer> producerIds) {
        polls.add(recorder::reportLosses);
        recorder.queues()
                .forEach(each -> polls.add(new QueueWriter(each, newClient(), context, producerIds)::poll));
        every(SUMMARY_MS, recorder::endSummaries);
        every(intervalMs, recorder::endInterval);
    }

    void every(long ms, Runnable task) {
        context.shard().schedule(ms, () -> {
            if (!isClosed) {
                task.run();
                every(ms, task);
            }
        });
    }

    /** Writes the events of this node at once, with the counts of repeats, and runs a task when none is queued. */
    void flush(AuditRecorder recorder, Runnable done) {
        recorder.endSummaries();
        whenWritten(recorder, done);
    }

    private void whenWritten(AuditRecorder recorder, Runnable done) {
        poll();
        if (recorder.unwritten() == 0)
            done.run();
        else if (!isClosed)
            context.shard().schedule(FLUSH_POLL_MS, () -> whenWritten(recorder, done));
    }

    private void poll() {
        polls.forEach(Runnable::run);
    }

    void close() {
        isClosed = true;
        clients.forEach(BrokerClient::close);
    }
}
