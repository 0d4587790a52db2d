package io.tidemark.sim;

import java.lang.management.ManagementFactory;
import java.util.regex.Pattern;
import javax.management.JMException;
import javax.management.ObjectName;

/**
 * Measures the reachable objects of this JVM by a histogram. The heap's use after a collection will not do: it includes
 * the threads' allocation buffers, whose sizes change by megabytes.
 */
public final class LiveHeap {
    private static final Pattern HISTOGRAM_ROW = Pattern.compile("\\d+: +\\d+ +(\\d+) +(\\S+)");

    private LiveHeap() {}

    /** Leaves out the fillers, with which a collector covers dead space that it has not compacted. */
    public static long bytes() {
        return HISTOGRAM_ROW.matcher(histogram()).results().filter(row -> !row.group(2).contains("Filler"))
                .mapToLong(row -> Long.parseLong(row.group(1))).sum();
    }

    private static String histogram() {
        try {
            return (String) ManagementFactory.getPlatformMBeanServer().invoke(
                    new ObjectName("com.sun.management:type=DiagnosticCommand"), "gcClassHistogram",
                    new Object[] {new String[0]}, new String[] {String[].class.getName()});
        } catch (JMException e) {
            throw new IllegalStateException("Failed to get a histogram of the heap", e);
        }
    }
}
