package io.tidemark.broker.group.consumer;

import static io.tidemark.broker.group.SteppedGroups.CHECK_INTERVAL_MS;
import static io.tidemark.broker.group.SteppedGroups.RETENTION_MS;
import static io.tidemark.broker.group.consumer.ConsumerGroupsFixture.GROUP;
import static io.tidemark.broker.group.consumer.ConsumerGroupsFixture.joining;
import static io.tidemark.broker.group.consumer.ConsumerGroupsFixture.staying;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.group.SteppedGroups;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A member has committed once, stayed for longer than the retention time, and has just left. */
class ConsumerOffsetsRetentionTest {
    private ConsumerGroupsFixture fixture = new ConsumerGroupsFixture();

    @BeforeEach
    void commitStayAndLeave() {
        fixture.topic("a", 1);
        fixture.send(joining("one", "a"));
        new SteppedGroups(fixture.groups, fixture.machine).commit(GROUP, "one", 2);
        while (fixture.machine.nowMs() < 2 * RETENTION_MS) {
            fixture.machine.passMs(30_000);
            fixture.send(staying("one", 2));
        }
        fixture.send(staying("one", -1));
    }

    private void assertTheNextCoordinatorKeepsTheOffsetForTheRetentionTime() {
        fixture = new ConsumerGroupsFixture(fixture.metadata, fixture.machine.committed(),
                fixture.machine.nowMs());
        fixture.machine.passMs(RETENTION_MS - 1);
        assertThat(fixture.machine.committed().offsets(GROUP)).hasSize(1);
        fixture.machine.passMs(CHECK_INTERVAL_MS);
        assertThat(fixture.machine.committed().groupIds()).isEmpty();
    }

    @Test
    void theRetentionBeginsWhenTheLastMemberLeaves() {
        assertTheNextCoordinatorKeepsTheOffsetForTheRetentionTime();
    }

    @Test
    void aRefusedClassicMemberLeavesTheGroupAsItIs() {
        assertThat(new ClassicClient(fixture, null).join()).isEqualTo(Errors.INCONSISTENT_GROUP_PROTOCOL);

        assertThat(fixture.describe().groupState()).isEqualTo("Empty");
        assertTheNextCoordinatorKeepsTheOffsetForTheRetentionTime();
    }

    @Test
    void aClassicMemberThatIsLostWithTheCoordinatorDoesNotShortenIt() {
        assertThat(new ClassicClient(fixture, null, "range").join()).isEqualTo(Errors.NONE);

        assertTheNextCoordinatorKeepsTheOffsetForTheRetentionTime();
    }
}
