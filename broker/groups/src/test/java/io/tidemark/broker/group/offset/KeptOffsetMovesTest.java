package io.tidemark.broker.group.offset;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.MetadataRecord;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KeptOffsetMovesTest {
    private static final Uuid FIRST = new Uuid(1, 1);
    private static final Uuid SECOND = new Uuid(1, 2);

    private final OffsetsFixture fixture = new OffsetsFixture();

    KeptOffsetMovesTest() {
        fixture.commitAtOnce();
        replay(Events.topic(FIRST, "orders"));
        fixture.commit(commitOf(FIRST, 100));
    }

    private static OffsetCommitRequestData commitOf(Uuid id, long offset) {
        OffsetCommitRequestData request = OffsetsFixture.commitOf("g", "orders", 0, offset);
        request.topics().getFirst().setTopicId(id);
        return request;
    }

    private void replay(MetadataRecord... records) {
        fixture.image = fixture.image.replay(List.of(records), 0).after();
    }

    private void runPass(Map<String, Uuid> deleted) {
        fixture.runtime.step(step -> fixture.offsets.moves().onChange(deleted, step));
        fixture.runtime.passMs(KeptOffsetMoves.RETRY_MS);
    }

    private Map<String, Long> stored() {
        return fixture.runtime.committed().offsets("g").entrySet().stream()
                .collect(Collectors.toMap(each -> each.getKey().topic(), each -> each.getValue().offset()));
    }

    /** The bits select the steps after which the coordinator has time to move the offsets. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7})
    void eachTopicHasItsOwnOffsetHoweverLateTheyAreMoved(int passes) {
        List<Runnable> steps = List
                .of(() -> replay(Events.topicKept(FIRST, 1), Events.topic(SECOND, "orders")), () -> {
                    assertThat(fixture.fetch(new OffsetFetchRequestGroup().setGroupId("g").setTopics(null))
                            .topics()).isEmpty();
                    assertThat(fixture.offset("g", "~" + FIRST, 0)).isEqualTo(-1);
                    fixture.commit(commitOf(SECOND, 5));
                    replay(Events.topicKept(SECOND, 2));
                }, () -> replay(Events.topicUndeleted(FIRST, "orders", 3),
                        Events.topicUndeleted(SECOND, "interim", 3)));
        for (int i = 0; i < steps.size(); i++) {
            steps.get(i).run();
            if (((passes >> i) & 1) == 1)
                runPass(Map.of());
        }

        assertThat(fixture.offset("g", "orders", 0)).isEqualTo(100);
        assertThat(fixture.offset("g", "interim", 0)).isEqualTo(5);
        fixture.commit(commitOf(FIRST, 101));
        fixture.crash(0);
        fixture.commitAtOnce();
        fixture.runtime.passMs(1);
        assertThat(stored()).isEqualTo(Map.of("orders", 101L, "interim", 5L));
    }

    @ParameterizedTest
    @CsvSource({"true, 200", "false, 100"})
    void anOffsetInATransactionThatWasOpenAtTheDeletionFollowsItsOutcome(boolean isCommit, long expected) {
        fixture.commit(commitOf(FIRST, 200), 7);
        replay(Events.topicKept(FIRST, 1));
        runPass(Map.of());
        replay(Events.topicUndeleted(FIRST, "old", 2));
        runPass(Map.of());
        assertThat(fixture.stable("g", "old", 0)).startsWith("UNSTABLE");

        fixture.runtime.endTransaction(7, isCommit);
        fixture.runtime.commit();
        assertThat(fixture.stable("g", "old", 0)).isEqualTo("" + expected);
        fixture.runtime.passMs(KeptOffsetMoves.RETRY_MS);
        assertThat(stored()).isEqualTo(Map.of("old", expected));
    }

    @Test
    void offsetsStayUntilThePurgeEvenIfTheyHadNoTopicId() {
        fixture.commit(commitOf(Uuid.ZERO_UUID, 150));
        replay(Events.topicKept(FIRST, 1));
        runPass(Map.of("orders", FIRST));
        fixture.runtime.passMs(2 * OffsetsFixture.RETENTION_MS);
        assertThat(stored()).isEqualTo(Map.of("~" + FIRST, 150L));

        replay(Events.topicPurged(FIRST, 2));
        runPass(Map.of());
        assertThat(stored()).isEmpty();
    }
}
