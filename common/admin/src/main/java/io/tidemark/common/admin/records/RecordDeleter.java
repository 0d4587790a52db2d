package io.tidemark.common.admin.records;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.LogOffsets;
import io.tidemark.common.admin.cluster.ResourceSettings;
import io.tidemark.common.config.key.TopicKeys;
import io.tidemark.common.id.RegistryTopic;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.DeletedRecords;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.TimeoutException;

/** Deletes the first records of a topic's partitions, for the command and the console. */
public final class RecordDeleter {
    private RecordDeleter() {}

    /** Checks the topic's policy, as the cluster does, which refuses without a reason. */
    public static void checkPolicy(ClusterClient clusterClient, String topic) throws CommandException {
        if (clusterClient.topic(topic, AclOperation.DELETE).isInternal())
            throw new CommandException(
                    "'" + topic + "' is an internal topic, whose records the cluster deletes itself");
        Map<String, String> settings = settings(clusterClient, topic);
        if (Boolean.parseBoolean(settings.get("deletion.protection.enable")))
            throw new CommandException(
                    "'" + topic + "' is protected against deletion; 'tidemark topics alter " + topic
                            + " --config deletion.protection.enable=false' allows it");
        String policy = settings.get(TopicConfig.CLEANUP_POLICY_CONFIG);
        if (policy == null || policy.contains(TopicConfig.CLEANUP_POLICY_DELETE))
            return;
        if (Boolean.parseBoolean(settings.get(TopicKeys.SCHEDULER_ENABLE.name())))
            throw new CommandException(
                    "'" + topic + "' is a topic of schedules; 'tidemark schedules cancel' removes them");
        if (topic.equals(RegistryTopic.NAME))
            throw new CommandException(
                    "'" + topic + "' is the registry's topic; 'tidemark schemas delete' deletes schemas");
        throw new CommandException("'" + topic + "' is compacted, and no record may go before a newer one of "
                + "its key; 'tidemark topics alter " + topic
                + " --config cleanup.policy=compact,delete' allows it");
    }

    /** Returns none if the user may not read them, since deleting records does not need that right. */
    private static Map<String, String> settings(ClusterClient clusterClient, String topic)
            throws CommandException {
        try {
            return ResourceSettings.read(clusterClient, ConfigResource.Type.TOPIC, topic).values();
        } catch (CommandException e) {
            if (e.getCause() instanceof AuthorizationException)
                return Map.of();
            throw e;
        }
    }

    /**
     * Deletes in all partitions at once. A leader deletes first and then waits for its followers, so a failure does not mean
     * that the records are still there. Its message therefore says where the logs begin now.
     */
    public static void delete(ClusterClient clusterClient, String topic, List<Deletion> deletions)
            throws CommandException {
        Map<TopicPartition, KafkaFuture<DeletedRecords>> results = clusterClient.admin()
                .deleteRecords(Deletion.request(topic, deletions)).lowWatermarks();
        SortedMap<Integer, Throwable> failures = new TreeMap<>();
        results.forEach((partition, result) -> {
            Throwable failure = result.toCompletionStage().handle((_, cause) -> cause).toCompletableFuture()
                    .join();
            if (failure != null)
                failures.put(partition.partition(), failure);
        });
        if (failures.isEmpty())
            return;
        Throwable refusal = failures.values().stream().filter(each -> !(each instanceof TimeoutException))
                .findFirst().orElse(null);
        String reason = refusal == null ? "" : reason(clusterClient, refusal);
        DeletionReport report = DeletionReport.of(deletions, failures,
                starts(clusterClient, topic, failures.keySet()));
        throw new CommandException(report.text(topic, reason), refusal);
    }

    private static String reason(ClusterClient clusterClient, Throwable refusal) {
        return refusal instanceof PolicyViolationException
                ? "the topic's cleanup.policy does not include 'delete', or it has deletion.protection.enable"
                : String.valueOf(clusterClient.failure(refusal).getMessage());
    }

    /** Returns the log start offsets of those partitions whose leaders respond. */
    private static Map<Integer, Long> starts(ClusterClient clusterClient, String topic,
            Set<Integer> partitions) {
        try {
            return new LogOffsets(clusterClient)
                    .available(partitions.stream().map(each -> new TopicPartition(topic, each)).toList(),
                            OffsetSpec.earliest())
                    .offsets().entrySet().stream()
                    .collect(Collectors.toMap(each -> each.getKey().partition(), Map.Entry::getValue));
        } catch (CommandException unknown) {
            return Map.of();
        }
    }
}
