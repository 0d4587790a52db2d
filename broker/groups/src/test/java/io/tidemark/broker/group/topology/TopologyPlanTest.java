package io.tidemark.broker.group.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.group.member.TestTopics;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.common.config.NodeConfigs;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.requests.StreamsGroupHeartbeatResponse.Status;
import org.junit.jupiter.api.Test;

class TopologyPlanTest {
    private final MetadataCache metadata = new MetadataCache(NodeConfigs.of(), null);

    private static InternalTopic topic(String name, int partitions) {
        return new InternalTopic(name, partitions, (short) 0, new TreeMap<>());
    }

    /** A subtopology that reads {@code sources} and {@code repartitions}, and writes {@code sink}. */
    private static Subtopology part(String id, List<String> sources, List<InternalTopic> repartitions,
            String... sink) {
        return new Subtopology(id, sources, repartitions, Arrays.asList(sink),
                List.of(topic(id + "-changelog", 0)), List.of());
    }

    private static Subtopology joined(String id, List<String> sources, List<InternalTopic> repartitions,
            String... together) {
        return new Subtopology(id, sources, repartitions, List.of(), List.of(), List.of(Set.of(together)));
    }

    private TopologyPlan plan(Subtopology... subtopologies) {
        return TopologyPlan.of(new StreamsTopology(0, Arrays.asList(subtopologies)), metadata.get().topics());
    }

    private void create(String name, int partitions) {
        TestTopics.createPartitions(metadata, name, 0, partitions);
    }

    private static Status status(TopologyPlan plan) {
        return Objects.requireNonNull(plan.problem()).status();
    }

    @Test
    void internalTopicsGetAsManyPartitionsAsTheLargestTopicBeforeThem() {
        create("a", 3);
        create("b", 5);
        TopologyPlan plan = plan(part("0", List.of("a", "b"), List.of(), "r"),
                part("1", List.of(), List.of(topic("r", 0)), "s"),
                part("2", List.of("a"), List.of(topic("s", 0))));

        assertThat(status(plan)).isEqualTo(Status.MISSING_INTERNAL_TOPICS);
        assertThat(plan.missing()).extracting(InternalTopic::name).containsExactly("0-changelog",
                "1-changelog", "2-changelog", "r", "s");
        assertThat(plan.missing()).extracting(InternalTopic::partitions).containsOnly(5);

        plan.missing().forEach(each -> create(each.name(), each.partitions()));
        TopologyPlan ready = TopologyPlan.of(plan.topology(), metadata.get().topics());
        assertThat(ready.isReady()).isTrue();
        assertThat(ready.topology().subtopologies()).extracting(ready::tasks).containsExactly(5, 5, 5);
    }

    @Test
    void aNumberThatTheApplicationFixesStays() {
        create("a", 3);
        TopologyPlan plan = plan(part("0", List.of("a"), List.of(), "r"),
                part("1", List.of(), List.of(topic("r", 7))));
        assertThat(plan.partitions()).containsEntry("r", 7).containsEntry("1-changelog", 7);
    }

    @Test
    void withoutItsInputAnApplicationHasNoTasks() {
        create("a", 3);
        TopologyPlan plan = plan(part("0", List.of("a", "x"), List.of()), part("1", List.of("y"), List.of()));
        assertThat(status(plan)).isEqualTo(Status.MISSING_SOURCE_TOPICS);
        assertThat(Objects.requireNonNull(plan.problem()).detail()).contains("x, y");
        assertThat(plan.missing()).isEmpty();
    }

    @Test
    void topicsThatAreJoinedGetTheSameNumber() {
        create("a", 4);
        create("b", 6);
        Subtopology writer = part("0", List.of("b"), List.of(), "r");

        TopologyPlan withInput = plan(writer,
                joined("1", List.of("a"), List.of(topic("r", 0)), "a", "r"));
        assertThat(withInput.partitions()).containsEntry("r", 4);

        TopologyPlan amongThemselves = plan(part("0", List.of("a"), List.of(), "q"),
                part("2", List.of("b"), List.of(), "r"),
                joined("1", List.of(), List.of(topic("q", 0), topic("r", 0)), "q", "r"));
        assertThat(amongThemselves.partitions()).containsEntry("q", 6).containsEntry("r", 6);

        assertThat(status(plan(joined("1", List.of("a", "b"), List.of(), "a", "b"))))
                .isEqualTo(Status.INCORRECTLY_PARTITIONED_TOPICS);
        assertThat(status(plan(writer, joined("1", List.of("a"), List.of(topic("r", 5)), "a", "r"))))
                .isEqualTo(Status.INCORRECTLY_PARTITIONED_TOPICS);
    }

    @Test
    void anInternalTopicWithAnotherNumberIsRefused() {
        create("a", 3);
        create("0-changelog", 2);
        assertThat(status(plan(part("0", List.of("a"), List.of()))))
                .isEqualTo(Status.INCORRECTLY_PARTITIONED_TOPICS);
    }

    @Test
    void aTopologyWhoseNumbersFollowFromNothingIsDefective() {
        StreamsTopology circle = new StreamsTopology(0,
                List.of(part("0", List.of(), List.of(topic("r", 0)), "s"),
                        part("1", List.of(), List.of(topic("s", 0)), "r")));
        assertThat(circle.defect()).contains("repartition topic r");
        assertThat(new StreamsTopology(0, List.of(part("0", List.of("a"), List.of(topic("r", 0)))))
                .defect()).contains("repartition topic r");
        assertThat(new StreamsTopology(0, List.of(part("0", List.of(), List.of()))).defect())
                .contains("reads no topics");
        assertThat(new StreamsTopology(0,
                List.of(part("0", List.of("a"), List.of()), part("0", List.of("a"), List.of()))).defect())
                .contains("Duplicate subtopology 0");
        assertThat(new StreamsTopology(0, List.of(part("0", List.of("a"), List.of(), "r"),
                part("1", List.of(), List.of(topic("r", 0))))).defect()).isNull();
    }
}
