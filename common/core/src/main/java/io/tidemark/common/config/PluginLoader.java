package io.tidemark.common.config;

import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.ThreadKeys;
import io.tidemark.common.plugin.PluginException;
import io.tidemark.common.plugin.PluginPool;
import io.tidemark.common.plugin.Plugins;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.FaultHandler;
import io.tidemark.common.task.StopRequest;
import java.io.IOException;
import java.util.concurrent.Callable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates the plug-ins that a node's file names. Blocks; for the thread that starts the node. */
public record PluginLoader(NodeConfig config, Clock clock, FaultHandler faults, StopRequest stop) {
    /** The threads of a plug-in that requests of many clients call at once. */
    public static final int REQUEST_THREADS = 64;

    private static final Logger LOG = LoggerFactory.getLogger(PluginLoader.class);

    /** Creates the threads for a kind of plug-in. */
    public PluginPool newPool(String name, int threads) {
        return new PluginPool(name, threads, config.get(ThreadKeys.PLUGIN_TIMEOUT_MS), clock, faults);
    }

    /** Creates a plug-in and configures it with the node's file. */
    public <T> T create(PluginPool pool, ConfigKey<?> key, String className, Class<T> type)
            throws IOException {
        LOG.info("Starting the plug-in {} of {}", className, key);
        return setUp(pool, key, className,
                () -> Plugins.create(key.name(), className, type, config.originals()));
    }

    /** Runs a step of a plug-in's start; the exception has a sentence for the operator. */
    public <T> T setUp(PluginPool pool, ConfigKey<?> key, String className, Callable<T> step)
            throws IOException {
        try {
            return pool.setUp(key.name(), className, stop, step);
        } catch (PluginException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
