package io.tidemark.cli.verify.workload;

import io.tidemark.cli.StopSignal;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.system.BoundedPool;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** The threads of a process's clients. Owned by the main thread. */
public final class ClientThreads implements AutoCloseable {
    /** How long {@code close} of a Kafka consumer waits for a coordinator that does not answer. */
    private static final Duration CONSUMER_CLOSE_TIMEOUT = Duration.ofSeconds(30);

    /** How long clients may take to end: each may be blocked in a call, and then closes its Kafka clients. */
    public static final Duration END_TIMEOUT = SessionContext.MAX_BLOCK.plus(CONSUMER_CLOSE_TIMEOUT)
            .plus(SessionContext.CLOSE_TIMEOUT);

    private final StopSignal stop;
    private final BoundedPool pool;
    private final AtomicReference<@Nullable Throwable> defect = new AtomicReference<>();

    /** @param maxClients the most loops that run at once */
    public ClientThreads(int maxClients, StopSignal stop) {
        this.stop = stop;
        pool = new BoundedPool("client", maxClients, maxClients, (message, cause) -> {
            defect.compareAndSet(null, cause);
            stop.request();
            return new IllegalStateException(message, cause);
        });
    }

    public void start(ClientLoop loop) {
        pool.execute(loop);
    }

    /**
     * Asks the clients to end, and waits until they have.
     *
     * @throws CommandException if something else had ended one of them before
     */
    public void end() throws CommandException {
        close();
        Throwable cause = defect.get();
        if (cause != null)
            throw new CommandException("A client has failed: " + cause, cause);
    }

    /** Ends the clients, whatever has happened to them. */
    @Override
    public void close() {
        stop.request();
        try {
            var _ = pool.close(END_TIMEOUT.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
