package io.tidemark.cli.elect;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.HiddenTopics;
import io.tidemark.common.admin.cluster.TopicPartitions;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The options that choose partitions. */
final class PartitionOptions {
    @Option(names = {"-t", "--topic"}, paramLabel = "TOPIC", description = "Only this topic.")
    @Nullable
    String topic;

    @Option(names = {"-p",
        "--partition"}, paramLabel = "N", split = ",", description = "Only this partition of the topic; may be repeated.")
    private List<Integer> partitions = List.of();

    private HiddenTopics hidden = HiddenTopics.NONE;

    /** Returns the words that limit a statement about all partitions to those that {@link #read} could see. */
    String limitation() {
        return hidden.isEmpty() ? "" : " that you may describe";
    }

    /** Returns how many of the partitions that {@link #read} could not see have no leader. */
    int hiddenLeaderless() {
        return hidden.counts().getLeaderless();
    }

    /** Reads the chosen partitions; those of all topics if none is named. */
    List<Candidate> read(ClusterClient clusterClient, CommandLine command) throws CommandException {
        if (topic == null && !partitions.isEmpty())
            throw new ParameterException(command, "--partition needs a --topic");
        if (topic == null) {
            hidden = HiddenTopics.read(clusterClient, true);
            hidden.notice().ifPresent(each -> command.getErr().println(each + " They are left out."));
            return Candidate.of(clusterClient.topics(clusterClient.topicNames(true)));
        }
        List<TopicPartition> chosen = TopicPartitions.read(clusterClient, topic, partitions,
                AclOperation.DESCRIBE);
        return Candidate.of(List.of(clusterClient.topic(topic))).stream()
                .filter(each -> chosen.contains(each.partition())).toList();
    }
}
