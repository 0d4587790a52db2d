package io.tidemark.deploy.node;

import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.ThreadKeys;
import io.tidemark.common.system.DirectMemory;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Completes and logs the sizes of a node's process. The launcher has chosen the heap and the collector. */
final class NodeSizing {
    private static final Logger LOG = LoggerFactory.getLogger(NodeSizing.class);

    private NodeSizing() {}

    /** Must be called before the first buffer is allocated. */
    static void apply(NodeConfig config) {
        boolean isBroker = config.roles().contains(NodeConfig.Role.BROKER);
        int shards = isBroker ? config.get(ThreadKeys.NUM_SHARDS) : 1;
        int arenas = DirectMemory.divideAmong(shards);
        Runtime runtime = Runtime.getRuntime();
        LOG.info("Running with cores={} heap={}MiB collector={} direct={}MiB arenas={}{}",
                runtime.availableProcessors(), runtime.maxMemory() >> 20, collector(),
                DirectMemory.maxBytes() >> 20, arenas,
                isBroker ? " num.shards=" + shards + " num.disk.threads="
                        + config.get(ThreadKeys.NUM_DISK_THREADS)
                        : "");
    }

    /** Returns the collector's name as in its flag; the JVM names only its parts. */
    private static String collector() {
        List<GarbageCollectorMXBean> parts = ManagementFactory.getGarbageCollectorMXBeans();
        String first = parts.isEmpty() ? "none" : parts.getFirst().getName().split(" ", 2)[0];
        return switch (first) {
            case "Copy" -> "Serial";
            case "MarkSweepCompact" -> "Serial";
            case "PS" -> "Parallel";
            default -> first;
        };
    }
}
