package io.tidemark.common.admin.schedules;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.ResourceSettings;
import io.tidemark.common.admin.cluster.TopicFlagFilter;
import io.tidemark.common.admin.text.ConsoleText;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.utils.Utils;

/** Recognizes the topics with {@code scheduler.enable}, which needs the right to describe their configs. */
public final class ScheduleTopics {
    private static final String ENABLE = "scheduler.enable";
    static final String PAUSE = "scheduler.pause";
    private static final int TOPICS_PER_REQUEST = 500;
    private static final int MAX_NAMED = 10;

    private ScheduleTopics() {}

    /** Returns those of the topics that are known to have schedules, and for each whether it is paused. */
    public static SortedMap<String, Boolean> among(ClusterClient cluster, Collection<String> topics)
            throws CommandException {
        // The filter takes a connection of its own, which a few topics would not repay.
        Collection<String> candidates = topics.size() <= TOPICS_PER_REQUEST ? topics
                : TopicFlagFilter.candidates(cluster, topics, ENABLE);
        List<ConfigResource> all = candidates.stream()
                .map(each -> new ConfigResource(ConfigResource.Type.TOPIC, each)).toList();
        SortedMap<String, Boolean> found = new TreeMap<>();
        for (int from = 0; from < all.size(); from += TOPICS_PER_REQUEST) {
            List<ConfigResource> some = all.subList(from, Math.min(all.size(), from + TOPICS_PER_REQUEST));
            for (var each : cluster.admin().describeConfigs(some).values().entrySet()) {
                Config config = configIfVisible(cluster, each.getValue());
                if (isSet(config, ENABLE))
                    found.put(each.getKey().name(), isSet(config, PAUSE));
            }
        }
        return found;
    }

    private static Config configIfVisible(ClusterClient cluster, KafkaFuture<Config> config)
            throws CommandException {
        try {
            return cluster.await(config);
        } catch (CommandException e) {
            if (e.getCause() instanceof AuthorizationException
                    || e.getCause() instanceof UnknownTopicOrPartitionException)
                return new Config(List.of());
            throw e;
        }
    }

    private static boolean isSet(Config config, String key) {
        ConfigEntry entry = config.get(key);
        return entry != null && Boolean.parseBoolean(entry.value());
    }

    /**
     * Returns the only visible topic with schedules, and fails if there are more or none.
     *
     * @param howToName how the user selects one, such as "with --schedules"
     */
    public static String only(ClusterClient cluster, String howToName) throws CommandException {
        List<String> found = List.copyOf(among(cluster, cluster.topicNames(false)).keySet());
        if (found.isEmpty())
            throw new CommandException(
                    "No topic with " + ENABLE + " is visible. If you may not describe its configs, name it "
                            + howToName + "; otherwise create one: " + createCommand());
        if (found.size() > 1)
            throw new CommandException("%s have schedules; name one %s: %s%s".formatted(
                    ConsoleText.count(found.size(), "topic"), howToName,
                    String.join(", ", found.subList(0, Math.min(MAX_NAMED, found.size()))),
                    found.size() > MAX_NAMED ? ", ..." : ""));
        return found.getFirst();
    }

    /** Fails if the settings show that a topic has no schedules. They are empty if the user may not describe them. */
    public static void refuseOrdinary(String topic, ResourceSettings settings) throws CommandException {
        if (!settings.values().isEmpty() && !settings.isTrue(ENABLE))
            throw new CommandException("Topic '" + topic + "' has no " + ENABLE
                    + ", which only a new topic can get: " + createCommand());
    }

    private static String createCommand() {
        return "tidemark topics create schedules --config " + ENABLE
                + "=true --config cleanup.policy=compact";
    }

    public static String pauseCommand(String topic) {
        return "tidemark configs set --topic " + topic + " " + PAUSE + "=true";
    }

    public static String resumeCommand(String topic) {
        return "tidemark schedules resume " + topic;
    }

    /** Returns the only partition that accepts a schedule with this id: the one that Kafka's Java producer selects. */
    public static int partitionOf(byte[] id, int partitions) {
        return Utils.toPositive(Utils.murmur2(id)) % partitions;
    }
}
