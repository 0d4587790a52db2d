package io.tidemark.testing.conformance.plugin;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.server.policy.AlterConfigPolicy;
import org.apache.kafka.server.policy.CreateTopicPolicy;

/**
 * Both policies. They refuse what has a 7 in it, with their input as the message. The topic "slow" takes as long as the
 * file that {@code sample.gate} names exists, and "faulty" throws.
 */
public final class SamplePolicy implements CreateTopicPolicy, AlterConfigPolicy {
    private Path gate = Path.of("");

    @Override
    public void configure(Map<String, ?> configs) {
        gate = Path.of(String.valueOf(configs.get("sample.gate")));
    }

    @Override
    public void validate(CreateTopicPolicy.RequestMetadata topic) {
        while (topic.topic().equals("slow") && Files.exists(gate))
            LockSupport.parkNanos(10_000_000);
        if (topic.topic().equals("faulty"))
            throw new IllegalStateException("of the sample");
        if (!topic.topic().startsWith("_"))
            check("%s %s %s %s %s".formatted(topic.topic(), topic.numPartitions(), topic.replicationFactor(),
                    topic.replicasAssignments(), new TreeMap<>(topic.configs())));
    }

    @Override
    public void validate(AlterConfigPolicy.RequestMetadata change) {
        check(change.resource().type() + " " + change.resource().name() + " "
                + new TreeMap<>(change.configs()));
    }

    private static void check(String input) {
        if (input.contains("7"))
            throw new PolicyViolationException(input);
    }

    @Override
    public void close() {}
}
