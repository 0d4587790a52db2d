package io.tidemark.testing.bench.counts;

import com.sun.management.ThreadMXBean;
import com.sun.tools.attach.AttachNotSupportedException;
import com.sun.tools.attach.VirtualMachine;
import io.tidemark.testing.bench.load.ShardActivity;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.util.stream.Stream;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;

/** Asks the JVM of a node how much its shards have allocated on the heap. */
final class ShardAllocations {
    private ShardAllocations() {}

    /** Returns the bytes since the node's start. The first call starts the JVM's agent for local management. */
    @SuppressWarnings("BanJNDI") // The peer is a local JVM that the benchmark has started.
    static long bytes(long pid) throws IOException, AttachNotSupportedException {
        try (JMXConnector connector = JMXConnectorFactory.connect(addressOf(pid))) {
            ThreadMXBean threads = ManagementFactory.newPlatformMXBeanProxy(
                    connector.getMBeanServerConnection(),
                    ManagementFactory.THREAD_MXBEAN_NAME, ThreadMXBean.class);
            return Stream.of(threads.getThreadInfo(threads.getAllThreadIds()))
                    .filter(thread -> thread != null && ShardActivity.isShard(thread.getThreadName()))
                    .mapToLong(ThreadInfo::getThreadId).map(threads::getThreadAllocatedBytes).sum();
        }
    }

    private static JMXServiceURL addressOf(long pid) throws IOException, AttachNotSupportedException {
        VirtualMachine jvm = VirtualMachine.attach(Long.toString(pid));
        try {
            return new JMXServiceURL(jvm.startLocalManagementAgent());
        } finally {
            jvm.detach();
        }
    }
}
