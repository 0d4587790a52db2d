package io.tidemark.testing.bench.host;

import io.tidemark.testing.cluster.NodeHosts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Measures the heap of another JVM. */
public final class NodeHeap {
    private static final Pattern HISTOGRAM_TOTAL = Pattern.compile("^Total +\\d+ +(\\d+)", Pattern.MULTILINE);

    private NodeHeap() {}

    /** Returns hosts whose nodes have a size for {@code -Xmx}, or their own choice if it is empty. */
    public static NodeHosts limitedTo(String heap) {
        if (heap.isEmpty())
            return NodeHosts.LOOPBACK;
        return new NodeHosts() {
            @Override
            public String address(int node) {
                return LOOPBACK.address(node);
            }

            @Override
            public List<String> inside(int node, List<String> command) {
                return Stream.concat(Stream.of("env", "TIDEMARK_OPTS=-Xmx" + heap), command.stream())
                        .toList();
            }
        };
    }

    /** Returns the size of its live objects. The process stops while they are counted. */
    public static long liveBytes(long pid) throws IOException {
        Process jcmd = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(),
                Long.toString(pid), "GC.class_histogram").redirectErrorStream(true)
                .start();
        String output = new String(jcmd.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        Matcher total = HISTOGRAM_TOTAL.matcher(output);
        if (!total.find())
            throw new IOException("Failed to read the node's heap: " + output);
        return Long.parseLong(total.group(1));
    }
}
