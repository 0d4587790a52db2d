package io.tidemark.replication.journal;

import io.tidemark.common.disk.DiskThreads;
import io.tidemark.common.port.IoAction;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Lets threads that may block take turns in the order of their arrival, also in a simulation. Not reentrant. */
final class Mutex {
    private final DiskThreads threads;
    private final AtomicReference<@Nullable CompletableFuture<Void>> lastTurn = new AtomicReference<>();

    Mutex(DiskThreads threads) {
        this.threads = threads;
    }

    void run(IoAction work) throws IOException {
        CompletableFuture<Void> turn = new CompletableFuture<>();
        CompletableFuture<Void> before = lastTurn.getAndSet(turn);
        try {
            if (before != null && !before.isDone())
                threads.await(before);
            work.run();
        } finally {
            turn.complete(null);
        }
    }
}
