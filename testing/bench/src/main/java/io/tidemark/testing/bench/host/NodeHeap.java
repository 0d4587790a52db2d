package io.tidemark.testing.bench.host;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Measures the heap of another JVM. */
public final class NodeHeap {
    private static final Pattern HISTOGRAM_TOTAL = Pattern.compile("^Total +\\d+ +(\\d+)", Pattern.MULTILINE);

    private NodeHeap() {}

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
