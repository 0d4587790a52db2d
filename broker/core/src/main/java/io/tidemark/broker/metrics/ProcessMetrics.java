package io.tidemark.broker.metrics;

import com.sun.management.UnixOperatingSystemMXBean;
import io.tidemark.common.metrics.MetricFamily;
import io.tidemark.common.metrics.MetricPage;
import io.tidemark.common.metrics.MetricSource;
import io.tidemark.common.system.ProcessFiles;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryUsage;
import java.lang.management.ThreadMXBean;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The JVM and its process, under the names of Prometheus' own client for Java. The JDK loads the classes for it with
 * the first page.
 */
public final class ProcessMetrics implements MetricSource {
    private static final long KIBI = 1_024;

    @Override
    public void addTo(MetricPage page) {
        addMemory(page);
        addCollections(page);
        addThreads(page);
        addProcess(page);
        addDisk(page);
    }

    private static void addMemory(MetricPage page) {
        addUsage(page, "heap", ManagementFactory.getMemoryMXBean().getHeapMemoryUsage());
        addUsage(page, "nonheap", ManagementFactory.getMemoryMXBean().getNonHeapMemoryUsage());
        for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans())
            page.gauge("jvm_memory_pool_used_bytes", "Used bytes of a memory pool of the JVM.", "pool")
                    .add(pool.getUsage().getUsed(), pool.getName());
        for (BufferPoolMXBean pool : ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class))
            page.gauge("jvm_buffer_pool_used_bytes", "Used bytes outside of the heap.", "pool")
                    .add(pool.getMemoryUsed(), pool.getName());
    }

    private static void addUsage(MetricPage page, String area, MemoryUsage usage) {
        page.gauge("jvm_memory_used_bytes", "Used bytes of memory.", "area").add(usage.getUsed(), area);
        page.gauge("jvm_memory_committed_bytes", "Bytes that the JVM has from the system.", "area")
                .add(usage.getCommitted(), area);
        page.gauge("jvm_memory_max_bytes", "The maximum bytes that it may use; -1 if there is no limit.",
                "area")
                .add(usage.getMax(), area);
    }

    private static void addCollections(MetricPage page) {
        MetricFamily count = page.counter("jvm_gc_collection_seconds_count", "Garbage collections.", "gc");
        MetricFamily sum = page.counter("jvm_gc_collection_seconds_sum", "Seconds in garbage collections.",
                "gc");
        for (GarbageCollectorMXBean each : ManagementFactory.getGarbageCollectorMXBeans()) {
            count.add(each.getCollectionCount(), each.getName());
            sum.add(each.getCollectionTime() / 1e3, each.getName());
        }
    }

    private static void addThreads(MetricPage page) {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        page.gauge("jvm_threads_current", "Threads of the JVM.").add(threads.getThreadCount());
        page.gauge("jvm_threads_daemon", "Daemon threads of the JVM.").add(threads.getDaemonThreadCount());
        page.gauge("jvm_threads_peak", "The peak number of threads since the start.")
                .add(threads.getPeakThreadCount());
    }

    private static void addProcess(MetricPage page) {
        page.gauge("process_start_time_seconds", "When the process started, in seconds since 1970.")
                .add(ManagementFactory.getRuntimeMXBean().getStartTime() / 1e3);
        if (!(ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system))
            return;
        page.counter("process_cpu_seconds_total", "CPU time of the process in seconds.")
                .add(system.getProcessCpuTime() / (double) TimeUnit.SECONDS.toNanos(1));
        page.gauge("process_open_fds", "Open file descriptors.").add(system.getOpenFileDescriptorCount());
        page.gauge("process_max_fds", "The most file descriptors that the process may open.")
                .add(system.getMaxFileDescriptorCount());
        Long residentKib = ProcessFiles.numbers("status").get("VmRSS");
        if (residentKib != null)
            page.gauge("process_resident_memory_bytes", "Memory of the process that is in RAM.")
                    .add(KIBI * residentKib);
    }

    private static void addDisk(MetricPage page) {
        Map<String, Long> values = ProcessFiles.numbers("io");
        Long read = values.get("read_bytes");
        Long written = values.get("write_bytes");
        if (read == null || written == null)
            return;
        page.gauge("kafka_server_kafkaserver_linux_disk_read_bytes", "Bytes that were read from disks.")
                .add(read);
        page.gauge("kafka_server_kafkaserver_linux_disk_write_bytes", "Bytes that were written to disks.")
                .add(written);
    }
}
