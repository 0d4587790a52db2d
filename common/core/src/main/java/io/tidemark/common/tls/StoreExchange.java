package io.tidemark.common.tls;

import io.tidemark.common.config.DynamicBrokerConfig;
import io.tidemark.common.port.Shard;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Exchanges key and trust stores while a node runs: every {@value #EVERY_MS} ms if their files or the configuration
 * have changed, and at once by {@link #check}. Owned by its shard.
 */
public final class StoreExchange {
    static final int EVERY_MS = 5_000;

    private final Shard shard;
    private final Executor io;
    private final Supplier<DynamicBrokerConfig> newest;
    private final Consumer<DynamicBrokerConfig> stores;

    /** Written by the shard. A task on the pool uses the newest one, whatever the order of the tasks. */
    private volatile DynamicBrokerConfig wanted;

    private StoreExchange(Shard shard, Executor io, Supplier<DynamicBrokerConfig> newest,
            Consumer<DynamicBrokerConfig> stores) {
        this.shard = shard;
        this.io = io;
        this.newest = newest;
        this.stores = stores;
        wanted = newest.get();
    }

    /**
     * Starts the periodic checks, which end with the shard.
     *
     * @param shard the calling shard
     * @param io runs {@code stores}, which blocks
     * @param newest returns the configuration that is in force; called on the shard
     * @param stores uses a configuration, and the newest files; called by one thread at a time
     */
    public static StoreExchange start(Shard shard, Executor io, Supplier<DynamicBrokerConfig> newest,
            Consumer<DynamicBrokerConfig> stores) {
        shard.requireOwner(stores);
        StoreExchange exchange = new StoreExchange(shard, io, newest, stores);
        exchange.scheduleCheck();
        return exchange;
    }

    private void scheduleCheck() {
        shard.schedule(EVERY_MS, () -> {
            check();
            scheduleCheck();
        });
    }

    /** Checks now. If the pool is full, the next periodic check finds the change. */
    public void check() {
        shard.requireOwner(this);
        wanted = newest.get();
        try {
            io.execute(this::exchange);
        } catch (RejectedExecutionException full) {
            return;
        }
    }

    private synchronized void exchange() {
        stores.accept(wanted);
    }
}
