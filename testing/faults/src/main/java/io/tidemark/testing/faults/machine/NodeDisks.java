package io.tidemark.testing.faults.machine;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** A file system for each node, which can become full, stall or fail. */
public abstract sealed class NodeDisks permits LoopDisks, MemoryDisks {
    static final int MEGABYTES = 1_024;
    /** Allocates in steps, since a node writes meanwhile, and a tmpfs frees all pages of an allocation that fails. */
    private static final String FILL = """
            size=$((32 << 20)) file=0
            while ((size >= 4096)); do
              if fallocate -l $size "$1/ballast-$file"; then file=$((file + 1)); else size=$((size / 2)); fi
            done
            """;

    final Hosts hosts;

    NodeDisks(Hosts hosts) {
        this.hosts = hosts;
    }

    /** Where a node's machine has mounted it. */
    abstract Path directory(int node);

    /** Leaves no free space at all. */
    public void fill(int node) throws IOException {
        hosts.shell(node, FILL, directory(node));
    }

    /** Frees the space that {@link #fill} has taken. */
    public void clear(int node) throws IOException {
        hosts.shell(node, "rm -f \"$1\"/ballast-*", directory(node));
    }

    /**
     * Lets a disk fail; nothing written before is lost.
     *
     * @param pids the processes that have files open on it
     */
    public abstract void fail(int node, List<Long> pids) throws IOException;

    /**
     * Lets disks lose power at the same moment, and what was not synced is lost; suspends the nodes' processes. Needs
     * {@link Equipment#POWER_SWITCH}.
     */
    public abstract void cutPower(List<Integer> nodes, List<Long> pids);

    /**
     * Blocks all writes to some disks until {@link #resume} is called as often. A failure of a disk or its power ends
     * the stall early. Needs {@link Equipment#DISK_FREEZE}.
     */
    public abstract void stall(List<Integer> nodes) throws IOException;

    /** Ends one {@link #stall}. */
    public abstract void resume(List<Integer> nodes);

    /** Repairs a disk after {@link #fail} or {@link #cutPower}; the node must have ended. */
    public abstract void restart(int node) throws IOException;
}
