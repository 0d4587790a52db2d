package io.tidemark.broker.group.consumer;

import static io.tidemark.broker.group.consumer.ClassicClient.assignment;
import static io.tidemark.broker.group.consumer.ConsumerGroupsFixture.GROUP;
import static io.tidemark.broker.group.consumer.ConsumerGroupsFixture.assigned;
import static io.tidemark.broker.group.consumer.ConsumerGroupsFixture.id;
import static io.tidemark.broker.group.consumer.ConsumerGroupsFixture.joining;
import static io.tidemark.broker.group.consumer.ConsumerGroupsFixture.staying;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.group.state.GroupKind;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which groups are converted between the classic and the consumer protocol; the expected results are Kafka 4.4's. */
class MigrationTest {
    private ConsumerGroupsFixture fixture = start();

    private static ConsumerGroupsFixture start(String... config) {
        ConsumerGroupsFixture started = new ConsumerGroupsFixture(config);
        started.topic("a", 4);
        return started;
    }

    private @Nullable GroupKind kind() {
        return fixture.machine.committed().kind(GROUP);
    }

    /** Forms a stable classic group of the static members {@code x}, with partitions 0 and 2, and {@code y}. */
    private List<ClassicClient> classicPair(String userData, int... partitionsOfY) {
        ClassicClient x = new ClassicClient(fixture, "x", "range", "sticky");
        ClassicClient y = new ClassicClient(fixture, "y", "range", "sticky");
        x.join();
        y.join();
        x.join();
        x.sync(assignment(x, userData, 0, 2), assignment(y, userData, partitionsOfY));
        assertThat(y.partitions()).hasSameSizeAs(partitionsOfY);
        return List.of(x, y);
    }

    @ParameterizedTest
    @CsvSource({"bidirectional, NONE, CONSUMER", "upgrade, NONE, CONSUMER",
        "downgrade, GROUP_ID_NOT_FOUND, CLASSIC", "disabled, GROUP_ID_NOT_FOUND, CLASSIC"})
    void thePolicyDecidesOnAnUpgrade(String policy, Errors error, GroupKind kind) {
        fixture = start("group.consumer.migration.policy=" + policy);
        classicPair("", 1, 3);

        assertThat(fixture.error(joining("new", "a"))).isEqualTo(error);
        assertThat(kind()).isEqualTo(kind);
    }

    @ParameterizedTest
    @CsvSource({"bidirectional, NONE, CLASSIC", "upgrade, NONE, CONSUMER", "downgrade, NONE, CLASSIC",
        "disabled, INCONSISTENT_GROUP_PROTOCOL, CONSUMER"})
    void thePolicyDecidesOnClassicMembersAndADowngrade(String policy, Errors error, GroupKind kind) {
        fixture = start("group.consumer.migration.policy=" + policy);
        fixture.send(joining("new", "a"));

        assertThat(new ClassicClient(fixture, null, "range").join()).isEqualTo(error);
        fixture.send(staying("new", -1));
        assertThat(kind()).isEqualTo(kind);
    }

    @ParameterizedTest
    @CsvSource({"bidirectional, NONE, CLASSIC", "upgrade, NONE, CONSUMER", "downgrade, NONE, CLASSIC",
        "disabled, INCONSISTENT_GROUP_PROTOCOL, CONSUMER"})
    void thePolicyDecidesOnAStaticMemberThatReturnsWithTheClassicProtocol(String policy, Errors error,
            GroupKind kind) {
        fixture = start("group.consumer.migration.policy=" + policy);
        fixture.send(joining("new", "a").setInstanceId("x"));
        fixture.send(staying("new", -2).setInstanceId("x"));

        assertThat(new ClassicClient(fixture, "x", "range").join()).isEqualTo(error);
        assertThat(kind()).isEqualTo(kind);
    }

    @Test
    void anEmptyGroupChangesItsProtocolUnderAnyPolicy() {
        fixture = start("group.consumer.migration.policy=disabled");
        fixture.send(joining("new", "a"));
        fixture.send(staying("new", -1));

        assertThat(new ClassicClient(fixture, null, "range").join()).isEqualTo(Errors.NONE);
        assertThat(kind()).isEqualTo(GroupKind.CLASSIC);
        fixture.machine.passMs(ClassicClient.SESSION_MS);
        assertThat(fixture.error(joining("new", "a"))).isEqualTo(Errors.NONE);
    }

    @Test
    void aStaticMemberChangesItsProtocolAndBackWithoutARebalance() {
        ClassicClient y = classicPair("", 1, 3).getLast();

        assertThat(assigned(fixture.send(joining("new", "a").setInstanceId("x"))))
                .isEqualTo(Map.of(id("a"), List.of(0, 2)));
        assertThat(y.heartbeat()).isEqualTo(Errors.NONE);

        fixture.send(staying("new", -2).setInstanceId("x"));
        ClassicClient back = new ClassicClient(fixture, "x", "sticky");
        assertThat(back.join()).isEqualTo(Errors.NONE);
        assertThat(kind()).isEqualTo(GroupKind.CLASSIC);
        assertThat(back.partitions()).containsExactly(0, 2);
        assertThat(back.joined().leader()).isEqualTo(back.id());
        assertThat(back.joined().skipAssignment()).isTrue();
        assertThat(y.heartbeat()).isEqualTo(Errors.NONE);
    }

    @Test
    void anUpgradeAssignsPartitionsThatHadNoMember() {
        classicPair("", 1);

        fixture.send(joining("new", "a").setInstanceId("x"));

        assertThat(fixture.describe().members().stream()
                .flatMap(each -> each.targetAssignment().topicPartitions().stream())
                .flatMap(each -> each.partitions().stream())).containsExactlyInAnyOrder(0, 1, 2, 3);
    }

    @Test
    void aStaticDowngradeRebalancesAGroupThatIsNotStable() {
        fixture.send(joining("new", "a").setInstanceId("x"));
        ClassicClient waiting = new ClassicClient(fixture, null, "range");
        waiting.join();

        new ClassicClient(fixture, "x", "range").join();

        assertThat(kind()).isEqualTo(GroupKind.CLASSIC);
        assertThat(waiting.heartbeat()).isEqualTo(Errors.REBALANCE_IN_PROGRESS);
    }

    @Test
    void aGroupWhoseAssignmentsHaveUserDataIsNotUpgraded() {
        ClassicClient x = classicPair("tasks", 1, 3).getFirst();

        assertThat(fixture.send(joining("new", "a")).errorMessage()).contains("custom assignor");
        assertThat(x.heartbeat()).isEqualTo(Errors.NONE);
    }

    @Test
    void kafkaStreamsIsNotMixedWithConsumersEvenBeforeItsFirstAssignment() {
        new ClassicClient(fixture, null, "stream").join();
        assertThat(fixture.error(joining("new", "a"))).isEqualTo(Errors.GROUP_ID_NOT_FOUND);

        fixture = start();
        fixture.send(joining("new", "a"));
        assertThat(new ClassicClient(fixture, null, "stream").join())
                .isEqualTo(Errors.INCONSISTENT_GROUP_PROTOCOL);
    }

    @ParameterizedTest
    @CsvSource({"1, GROUP_ID_NOT_FOUND", "2, GROUP_MAX_SIZE_REACHED"})
    void aMemberWithoutAPlaceLeavesTheGroupAsItIs(int maxSize, Errors error) {
        fixture = start("group.consumer.max.size=" + maxSize);
        ClassicClient x = classicPair("", 1, 3).getFirst();

        assertThat(fixture.error(joining("new", "a"))).isEqualTo(error);
        assertThat(kind()).isEqualTo(GroupKind.CLASSIC);
        assertThat(x.heartbeat()).isEqualTo(Errors.NONE);
    }

    @Test
    void aGroupThatIsTooLargeForTheClassicProtocolIsNotDowngraded() {
        fixture = start("group.max.size=1");
        fixture.send(joining("new", "a"));
        new ClassicClient(fixture, null, "range").join();
        new ClassicClient(fixture, null, "range").join();

        fixture.send(staying("new", -1));

        assertThat(fixture.describe().members()).hasSize(2);
    }

    @Test
    void aDowngradeSelectsAnAssignorThatAllMembersSupport() {
        fixture.send(joining("new", "a"));
        new ClassicClient(fixture, null, "range", "sticky").join();
        new ClassicClient(fixture, null, "roundrobin", "sticky").join();

        fixture.send(staying("new", -1));

        assertThat(Objects.requireNonNull(fixture.machine.committed().group(GROUP)).protocol())
                .isEqualTo("sticky");
    }
}
