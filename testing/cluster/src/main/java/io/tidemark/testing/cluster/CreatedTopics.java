package io.tidemark.testing.cluster;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.CreateTopicsResult;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TopicExistsException;

/** Creates the topics of a test, even if the quorum's leader changes meanwhile. */
public final class CreatedTopics {
    private static final int PATIENCE_S = 90;
    private static final int POLL_MS = 5;

    private CreatedTopics() {}

    /** Creates topics of one partition with three replicas, and retries if the outcome is unknown. */
    public static void create(String bootstrapServers, List<String> names) throws Exception {
        create(bootstrapServers, names, 1, 3);
    }

    /** Creates one topic on a cluster of one broker. */
    public static void createUnreplicated(String bootstrapServers, String name) throws Exception {
        create(bootstrapServers, List.of(name), 1, 1);
    }

    /** Creates topics, and retries if the outcome is unknown, as during a change of the active controller. */
    public static void create(String bootstrapServers, List<String> names, int partitions, int replicas)
            throws Exception {
        create(bootstrapServers, names, partitions, replicas, Map.of());
    }

    /** The same, with what clients need to connect beside the address. */
    public static void create(String bootstrapServers, List<String> names, int partitions, int replicas,
            Map<String, Object> clientSettings) throws Exception {
        createAll(bootstrapServers,
                names.stream().map(name -> new NewTopic(name, partitions, (short) replicas)).toList(),
                clientSettings);
    }

    /** The same for topics that differ from each other. */
    public static void createAll(String bootstrapServers, List<NewTopic> topics,
            Map<String, Object> clientSettings) throws Exception {
        Map<String, Object> settings = new HashMap<>(clientSettings);
        settings.put(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers);
        settings.put(AdminClientConfig.RECONNECT_BACKOFF_MAX_MS_CONFIG, 200);
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_S);
        try (Admin admin = Admin.create(settings)) {
            for (NewTopic topic : topics) {
                while (!isThere(admin.createTopics(List.of(topic)))) {
                    if (System.nanoTime() > end)
                        throw new AssertionError(topic.name() + " cannot be created");
                    Pause.ms(POLL_MS);
                }
            }
        }
    }

    private static boolean isThere(CreateTopicsResult created) throws Exception {
        KafkaFuture<Void> all = created.all();
        try {
            all.get(PATIENCE_S, TimeUnit.SECONDS);
            return true;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof TopicExistsException)
                return true;
            if (e.getCause() instanceof RetriableException)
                return false;
            throw e;
        }
    }
}
