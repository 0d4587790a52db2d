package io.tidemark.broker.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.record.AsyncTopics;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.controller.call.AsyncTopicsField;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class RecentAsyncWritesTest {
    private static final long RETENTION_MS = RecentAsyncWrites.RETENTION_MS;

    private final RecentAsyncWrites writes = new RecentAsyncWrites();

    @Test
    void topicsAreListedInOrderUntilTheirLastWriteHasExpired() {
        writes.record(topic(2), 0);
        writes.record(topic(-1), 0);
        writes.record(topic(2), 1);
        assertThat(writes.topics(RETENTION_MS - 1).getIdsList()).map(UuidValues::toUuid)
                .containsExactly(topic(-1), topic(2));
        assertThat(writes.topics(RETENTION_MS).getIdsList()).map(UuidValues::toUuid)
                .containsExactly(topic(2));
    }

    @Test
    void onlyARecentBacklogOfOneOfTheTopicsCounts() {
        writes.record(topic(1), 0);
        writes.recordBacklog(topic(2), 0);
        assertThat(writes.hasBacklog(0)).isFalse();
        writes.recordBacklog(topic(1), 0);
        assertThat(writes.hasBacklog(RecentAsyncWrites.BACKLOG_RETENTION_MS - 1)).isTrue();
        assertThat(writes.hasBacklog(RecentAsyncWrites.BACKLOG_RETENTION_MS)).isFalse();
    }

    @Test
    void beyondTheBoundEveryTopicCounts() {
        for (int i = 0; i < AsyncTopicsField.MAX_TOPICS; i++)
            writes.record(topic(i), 0);
        writes.record(topic(0), 0);
        assertThat(writes.topics(0).getIdsCount()).isEqualTo(AsyncTopicsField.MAX_TOPICS);
        writes.record(topic(-1), 1);
        assertThat(writes.topics(RETENTION_MS).getAll()).isTrue();
        assertThat(writes.topics(RETENTION_MS + 1)).isEqualTo(AsyncTopics.getDefaultInstance());
    }

    private static Uuid topic(int number) {
        return new Uuid(number, 7);
    }
}
