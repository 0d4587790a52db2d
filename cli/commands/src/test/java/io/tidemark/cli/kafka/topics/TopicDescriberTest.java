package io.tidemark.cli.kafka.topics;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.cli.kafka.topics.TopicDescriber.PartitionFilter;
import io.tidemark.cli.kafka.topics.TopicDescriber.PartitionState;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests the lines of partitions, and the conditions that select them, without a cluster. */
class TopicDescriberTest {
    private static final PartitionReassignment MOVE = new PartitionReassignment(List.of(1, 2, 3), List.of(3),
            List.of(1));

    @Test
    void aPartitionWithoutALeaderSaysNone() {
        assertThat(TopicDescriber.partitionLine("orders", state(null, List.of(1, 2), List.of(2), null)))
                .isEqualTo(
                        "\tTopic: orders\tPartition: 0\tLeader: none\tReplicas: 1,2\tIsr: 2\tElr: N/A\tLastKnownElr: N/A");
    }

    @Test
    void aReassignmentShowsWhatItAddsAndRemoves() {
        assertThat(TopicDescriber.partitionLine("orders", state(1, List.of(1, 2, 3), List.of(1, 2), MOVE)))
                .contains("\tIsr: 1,2\tAdding Replicas: 3\tRemoving Replicas: 1\tElr: ");
    }

    @Test
    void controlCharactersOfATopicDoNotReachTheTerminal() {
        assertThat(TopicDescriber.partitionLine("a\u001b[2J", state(1, List.of(1), List.of(1), null)))
                .startsWith("\tTopic: a?[2J\t");
    }

    @Test
    void aReplicaThatIsBeingAddedIsNotMissing() {
        assertThat(matching(state(1, List.of(1, 2, 3), List.of(1, 2), MOVE))).doesNotContain(
                PartitionFilter.UNDER_REPLICATED);
        assertThat(matching(state(1, List.of(1, 2, 3), List.of(1, 2), null))).contains(
                PartitionFilter.UNDER_REPLICATED);
    }

    @Test
    void aPartitionIsUnavailableWithoutALiveLeader() {
        assertThat(matching(state(null, List.of(1, 2), List.of(1, 2), null)))
                .containsExactly(PartitionFilter.UNAVAILABLE, PartitionFilter.UNDER_MIN_ISR,
                        PartitionFilter.AT_MIN_ISR);
        assertThat(matching(state(9, List.of(9, 2), List.of(9, 2), null)))
                .contains(PartitionFilter.UNAVAILABLE);
        assertThat(matching(state(1, List.of(1, 2), List.of(1, 2), null)))
                .containsExactly(PartitionFilter.AT_MIN_ISR);
    }

    private static Set<PartitionFilter> matching(PartitionState state) {
        EnumSet<PartitionFilter> matching = EnumSet.allOf(PartitionFilter.class);
        matching.removeIf(filter -> !filter.matches(state));
        return matching;
    }

    private static PartitionState state(@Nullable Integer leader, List<Integer> replicas, List<Integer> isr,
            @Nullable PartitionReassignment reassignment) {
        return new PartitionState(
                new TopicPartitionInfo(0, leader == null ? null : node(leader), nodes(replicas),
                        nodes(isr)),
                reassignment, 2, Set.of(1, 2, 3));
    }

    private static List<Node> nodes(List<Integer> ids) {
        return ids.stream().map(TopicDescriberTest::node).toList();
    }

    private static Node node(int id) {
        return new Node(id, "host", 9092);
    }
}
