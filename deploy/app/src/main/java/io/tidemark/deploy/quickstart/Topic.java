package io.tidemark.deploy.quickstart;

import io.tidemark.cli.users.ClientConfig;
import io.tidemark.common.admin.CommandException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** The quickstart's topic, created and described with Kafka's Admin client. */
final class Topic implements AutoCloseable {
    static final String NAME = "packages";
    static final int PARTITIONS = 6;
    static final short REPLICATION_FACTOR = 3;
    static final int MIN_IN_SYNC_REPLICAS = 2;

    private static final Duration IN_SYNC_WITHIN = Duration.ofSeconds(20);

    private final Admin admin;
    private final TimeLimit timeLimit;

    Topic(ClientConfig clientConfig, TimeLimit timeLimit) {
        this.admin = Admin.create(clientConfig.and(Map.of()));
        this.timeLimit = timeLimit;
    }

    void create() throws CommandException, InterruptedException {
        NewTopic topic = new NewTopic(NAME, PARTITIONS, REPLICATION_FACTOR).configs(
                Map.of(TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG, Integer.toString(MIN_IN_SYNC_REPLICAS)));
        try {
            timeLimit.get("Timed out waiting for the answer to CreateTopics",
                    admin.createTopics(List.of(topic)).all());
        } catch (ExecutionException e) {
            throw new CommandException("Failed to create the topic: " + reason(e));
        }
    }

    /** Waits until each partition has a leader and all its replicas are in sync. */
    Leaders awaitAllInSync() throws CommandException, InterruptedException {
        timeLimit.await("all %d partitions have a leader and %d replicas in sync".formatted(PARTITIONS,
                REPLICATION_FACTOR), IN_SYNC_WITHIN,
                () -> leaders().areComplete(PARTITIONS, REPLICATION_FACTOR));
        return leaders();
    }

    /** The current leaders according to one broker, whose metadata may not include a new topic yet. */
    Leaders leaders() throws CommandException, InterruptedException {
        try {
            Map<String, TopicDescription> described = timeLimit.get(
                    "Timed out waiting for the answer to DescribeTopicPartitions",
                    admin.describeTopics(List.of(NAME)).allTopicNames());
            return Leaders.of(Objects.requireNonNull(described.get(NAME)));
        } catch (ExecutionException e) {
            if (e.getCause() instanceof UnknownTopicOrPartitionException)
                return new Leaders(List.of(), List.of());
            throw new CommandException("Failed to describe the topic: " + reason(e));
        }
    }

    private static String reason(ExecutionException e) {
        return String.valueOf(e.getCause() == null ? e.getMessage() : e.getCause().getMessage());
    }

    @Override
    public void close() {
        admin.close(Duration.ofSeconds(1));
    }
}
