package io.tidemark.common.admin.groups;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.StreamsGroupDescription;
import org.apache.kafka.clients.admin.StreamsGroupMemberAssignment;
import org.apache.kafka.clients.admin.StreamsGroupMemberAssignment.TaskIds;
import org.apache.kafka.clients.admin.StreamsGroupMemberDescription;
import org.apache.kafka.clients.admin.StreamsGroupSubtopologyDescription;
import org.apache.kafka.clients.admin.StreamsGroupSubtopologyDescription.TopicInfo;
import org.apache.kafka.clients.admin.StreamsGroupTopologyDescriptionStatus;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class StreamsTopicsTest {
    private static final TopicInfo INTERNAL = new TopicInfo(2, 1, Map.of());

    private static StreamsGroupDescription group(TaskIds... active) {
        StreamsGroupMemberAssignment tasks = new StreamsGroupMemberAssignment(List.of(active),
                List.of(new TaskIds("1", List.of(1))), List.of());
        return new StreamsGroupDescription("counts", 4, 4, 1,
                List.of(new StreamsGroupSubtopologyDescription("0", List.of("orders", "bills"),
                        List.of("by-user"), Map.of(), Map.of()),
                        new StreamsGroupSubtopologyDescription("1", List.of(), List.of(),
                                Map.of("sums-changelog", INTERNAL), Map.of("by-user", INTERNAL))),
                List.of(new StreamsGroupMemberDescription("m", 4, Optional.empty(), Optional.empty(), "c",
                        "/10.0.0.1", 1, "p", Optional.empty(), Map.of(), List.of(), List.of(), tasks, tasks,
                        false)),
                GroupState.STABLE, Node.noNode(), Set.of(), Optional.empty(),
                StreamsGroupTopologyDescriptionStatus.NOT_REQUESTED, Optional.of("sticky"));
    }

    @Test
    void aMemberReadsThePartitionsOfItsActiveTasksThatExist() {
        StreamsTopics topics = new StreamsTopics(Map.of("orders", 3, "bills", 1, "by-user", 2), Set.of());
        ConsumerGroupDescription consumers = topics
                .asConsumers(group(new TaskIds("0", List.of(0, 2)), new TaskIds("1", List.of(0))));
        assertThat(consumers.type()).isEqualTo(GroupType.STREAMS);
        assertThat(consumers.members()).singleElement()
                .satisfies(member -> assertThat(member.assignment().topicPartitions())
                        .containsExactlyInAnyOrder(new TopicPartition("orders", 0),
                                new TopicPartition("orders", 2), new TopicPartition("bills", 0),
                                new TopicPartition("by-user", 0)));
    }

    @Test
    void internalTopicsAreThoseThatStreamsMade() {
        StreamsTopics topics = new StreamsTopics(Map.of("orders", 3, "by-user", 2),
                Set.of("sums-changelog"));
        assertThat(topics.internal(group())).containsExactly("by-user");
    }
}
