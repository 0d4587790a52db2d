package io.tidemark.common.admin.groups;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ClassicGroupDescription;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.DescribeClassicGroupsOptions;
import org.apache.kafka.clients.admin.DescribeConsumerGroupsOptions;
import org.apache.kafka.clients.admin.DescribeShareGroupsOptions;
import org.apache.kafka.clients.admin.DescribeStreamsGroupsOptions;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.admin.ShareGroupDescription;
import org.apache.kafka.clients.admin.StreamsGroupDescription;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.jspecify.annotations.Nullable;

/** A group as its coordinator describes it, by its kind. */
public sealed interface KnownGroup {
    /** The number of its members. */
    int members();

    /** A group of either protocol for consumers, or another one of the classic protocol, such as of Kafka Connect. */
    record Consumers(ConsumerGroupDescription description) implements KnownGroup {
        @Override
        public int members() {
            return description.members().size();
        }
    }

    /** A share group. */
    record Share(ShareGroupDescription description) implements KnownGroup {
        @Override
        public int members() {
            return description.members().size();
        }
    }

    /** A group of Kafka Streams with its own protocol. */
    record Streams(StreamsGroupDescription description) implements KnownGroup {
        @Override
        public int members() {
            return description.members().size();
        }
    }

    /** Describes a group that must exist. */
    static KnownGroup read(ClusterClient clusterClient, String name) throws CommandException {
        return find(clusterClient, name, null).orElseThrow(() -> missing(name));
    }

    /** The error for a group that does not exist. */
    static CommandException missing(String name) {
        return new CommandException(
                "There is no group '" + name + "'; 'tidemark groups list' lists them");
    }

    /**
     * Describes a group; empty if there is none. Brokers before Kafka 4.0 describe a missing group as a dead one.
     *
     * @param timeoutMs for each response; null for the client's default
     */
    static Optional<KnownGroup> find(ClusterClient clusterClient, String name, @Nullable Integer timeoutMs)
            throws CommandException {
        try {
            return Optional.of(new Consumers(only(clusterClient.await(clusterClient.admin()
                    .describeConsumerGroups(List.of(name),
                            new DescribeConsumerGroupsOptions().timeoutMs(timeoutMs))
                    .all()))));
        } catch (CommandException e) {
            if (e.getCause() instanceof GroupIdNotFoundException)
                return ofNewerKind(clusterClient, name, timeoutMs);
            // The admin client reports a group of the classic protocol whose members are not consumers like this.
            if (e.getCause() instanceof IllegalArgumentException)
                return Optional.of(new Consumers(withoutConsumers(clusterClient, name, timeoutMs)));
            throw e;
        }
    }

    private static <T> T only(Map<String, T> described) {
        return Objects.requireNonNull(described.values().iterator().next());
    }

    private static Optional<KnownGroup> ofNewerKind(ClusterClient clusterClient, String name,
            @Nullable Integer timeoutMs) throws CommandException {
        Admin admin = clusterClient.admin();
        KafkaFuture<Map<String, ShareGroupDescription>> share = admin
                .describeShareGroups(List.of(name), new DescribeShareGroupsOptions().timeoutMs(timeoutMs))
                .all();
        KafkaFuture<Map<String, StreamsGroupDescription>> streams = admin
                .describeStreamsGroups(List.of(name), new DescribeStreamsGroupsOptions().timeoutMs(timeoutMs))
                .all();
        Optional<KnownGroup> found = ifOfThisKind(clusterClient, share).map(Share::new);
        return found.isPresent() ? found : ifOfThisKind(clusterClient, streams).map(Streams::new);
    }

    private static <T> Optional<T> ifOfThisKind(ClusterClient clusterClient,
            KafkaFuture<Map<String, T>> described) throws CommandException {
        try {
            return Optional.of(only(clusterClient.await(described)));
        } catch (CommandException e) {
            if (e.getCause() instanceof GroupIdNotFoundException
                    || e.getCause() instanceof UnsupportedVersionException)
                return Optional.empty();
            throw e;
        }
    }

    private static ConsumerGroupDescription withoutConsumers(ClusterClient clusterClient, String name,
            @Nullable Integer timeoutMs) throws CommandException {
        ClassicGroupDescription group = only(clusterClient.await(clusterClient.admin()
                .describeClassicGroups(List.of(name), new DescribeClassicGroupsOptions().timeoutMs(timeoutMs))
                .all()));
        return new ConsumerGroupDescription(name, false, group.members(), group.protocolData(),
                GroupType.CLASSIC, GroupState.parse(group.state().toString()), group.coordinator(),
                group.authorizedOperations(), Optional.empty(), Optional.empty());
    }

    /** Returns the member to which each assigned partition belongs. */
    static Map<TopicPartition, MemberDescription> assignees(ConsumerGroupDescription group) {
        Map<TopicPartition, MemberDescription> assignees = new HashMap<>();
        for (MemberDescription member : group.members())
            member.assignment().topicPartitions().forEach(partition -> assignees.put(partition, member));
        return assignees;
    }
}
