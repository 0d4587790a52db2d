package io.tidemark.testing.cluster;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * Writes metadata through one node, one command after the other without pauses: a different retention of its own topic
 * each time. Records when each command was sent and acknowledged. Runs on a thread of its own.
 */
public final class MetadataWriter implements AutoCloseable {
    /** An acknowledged command. */
    public record Acknowledged(long value, long sentNanos, long doneNanos) {}

    private static final int TIMEOUT_MS = 5_000;
    private static final int PAUSE_MS = 2;

    private final int port;
    private final String topic;
    private final Thread thread;
    private final List<Acknowledged> acknowledged = new ArrayList<>();
    private final Map<String, AtomicInteger> failures = new ConcurrentHashMap<>();
    private volatile boolean stopping;

    /** Starts to write through the node with that client port. */
    public MetadataWriter(int port, String topic) {
        this.port = port;
        this.topic = topic;
        thread = Thread.ofPlatform().name("writer-" + topic).daemon().start(this::run);
    }

    private void run() {
        long value = 1_000_000;
        while (!stopping) {
            try (RawKafkaClient client = new RawKafkaClient(port, TIMEOUT_MS)) {
                while (!stopping)
                    write(client, ++value);
            } catch (IOException gone) {
                failed("" + gone.getClass().getSimpleName());
            }
        }
    }

    private void write(RawKafkaClient client, long value) throws IOException {
        AlterableConfig config = new AlterableConfig().setName("retention.ms").setValue(Long.toString(value))
                .setConfigOperation((byte) 0);
        AlterConfigsResource resource = new AlterConfigsResource().setResourceName(topic)
                .setResourceType(ConfigResource.Type.TOPIC.id());
        resource.configs().add(config);
        IncrementalAlterConfigsRequestData request = new IncrementalAlterConfigsRequestData();
        request.resources().add(resource);
        long sent = System.nanoTime();
        IncrementalAlterConfigsResponseData response = client.call(ApiKeys.INCREMENTAL_ALTER_CONFIGS,
                (short) 1,
                request);
        Errors error = Errors.forCode(response.responses().getFirst().errorCode());
        if (error != Errors.NONE) {
            failed(error.toString());
            return;
        }
        synchronized (acknowledged) {
            acknowledged.add(new Acknowledged(value, sent, System.nanoTime()));
        }
    }

    private void failed(String why) {
        failures.computeIfAbsent(why, _ -> new AtomicInteger()).incrementAndGet();
        try {
            Pause.ms(PAUSE_MS);
        } catch (InterruptedException e) {
            stopping = true;
        }
    }

    public String topic() {
        return topic;
    }

    /** Returns the commands that have been acknowledged so far. */
    public List<Acknowledged> acknowledged() {
        synchronized (acknowledged) {
            return List.copyOf(acknowledged);
        }
    }

    /**
     * Returns the time of the first acknowledgement among the commands sent at {@code sentNanos} or later; empty if
     * there is none yet.
     */
    public OptionalLong firstAcknowledged(long sentNanos) {
        synchronized (acknowledged) {
            OptionalLong first = OptionalLong.empty();
            for (int i = acknowledged.size() - 1; i >= 0 && acknowledged.get(i).sentNanos() >= sentNanos; i--)
                first = OptionalLong.of(acknowledged.get(i).doneNanos());
            return first;
        }
    }

    /** Returns the times of the acknowledgements since {@code doneNanos}, latest first. */
    public List<Long> acknowledgedSince(long doneNanos) {
        synchronized (acknowledged) {
            List<Long> moments = new ArrayList<>();
            for (int i = acknowledged.size() - 1; i >= 0 && acknowledged.get(i).doneNanos() >= doneNanos; i--)
                moments.add(acknowledged.get(i).doneNanos());
            return moments;
        }
    }

    /** Returns the errors, and how often each occurred. */
    public Map<String, AtomicInteger> failures() {
        return failures;
    }

    @Override
    public void close() {
        stopping = true;
        try {
            thread.join(2L * TIMEOUT_MS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
