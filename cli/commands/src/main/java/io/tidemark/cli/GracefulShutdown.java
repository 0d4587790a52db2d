package io.tidemark.cli;

import java.time.Duration;

/**
 * Lets a command finish its work when Ctrl-C or SIGTERM ends its process. A shutdown hook asks the command to stop and
 * delays the process's end until the command closes this object or a timeout passes.
 */
public final class GracefulShutdown implements AutoCloseable {
    private final StopSignal done = new StopSignal();
    private final Thread hook;

    /**
     * Registers the hook.
     *
     * @param stop called by the hook's thread to stop the command
     * @param timeout how long the process then waits for {@link #close}
     */
    public GracefulShutdown(Runnable stop, Duration timeout) {
        this.hook = new Thread(() -> {
            stop.run();
            done.await(timeout);
        }, "orderly end");
        Runtime.getRuntime().addShutdownHook(hook);
    }

    @Override
    public void close() {
        done.request();
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException shuttingDown) {
            // The hook is running already, and has been released by the signal.
        }
    }
}
