package io.tidemark.testing.faults.steady;

import io.tidemark.testing.faults.machine.Machines;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;

/** What a node uses. Each has a script that measures it, given the node's pid, its log directory and {@code jcmd}. */
enum NodeResource {
    /** The histogram follows a full collection. */
    LIVE_HEAP_KB("\"$3\" $1 GC.class_histogram | awk '/^Total/ { print int($3 / 1024) }'"),
    RESIDENT_KB("awk '/^RssAnon/ { print $2 }' /proc/$1/status"),
    DESCRIPTORS("ls -U /proc/$1/fd | wc -l"),
    THREADS("awk '/^Threads/ { print $2 }' /proc/$1/status"),
    /** Files disappear while they are counted. */
    DISK_KB("{ du -sk \"$2\" 2> /dev/null || true; } | cut -f 1");

    private static final Path JCMD = Path.of(System.getProperty("java.home"), "bin", "jcmd");

    private final String script;

    NodeResource(String script) {
        this.script = script;
    }

    String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Measures a node that runs on this machine. */
    long measure(Machines machines, int node) throws IOException {
        return Long.parseLong(
                machines.shell(node, script, machines.process(node).pid(), machines.logDirectory(node), JCMD)
                        .strip());
    }
}
