package io.tidemark.common.admin.records;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.ResourceSettings;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.id.RegistryTopic;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.DeletedRecords;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.PolicyViolationException;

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

    /** Deletes in all partitions at once; after a failure it says in how many the records are gone. */
    public static void delete(ClusterClient clusterClient, String topic, List<Deletion> deletions)
            throws CommandException {
        Map<TopicPartition, KafkaFuture<DeletedRecords>> results = clusterClient.admin()
                .deleteRecords(Deletion.request(topic, deletions)).lowWatermarks();
        int done = 0;
        CommandException failure = null;
        for (Map.Entry<TopicPartition, KafkaFuture<DeletedRecords>> each : results.entrySet()) {
            try {
                clusterClient.await(each.getValue());
                done++;
            } catch (CommandException e) {
                String reason = e.getCause() instanceof PolicyViolationException
                        ? "the topic's cleanup.policy does not include 'delete', or it has deletion.protection.enable"
                        : e.getMessage();
                failure = new CommandException("Partition " + each.getKey().partition() + ": " + reason, e);
            }
        }
        if (failure != null)
            throw new CommandException("Deleted the records in %d of %s; %s".formatted(done,
                    ConsoleText.count(results.size(), "partition"), failure.getMessage()), failure);
    }
}
