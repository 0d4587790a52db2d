package io.tidemark.broker.share.deadletter;

import static io.tidemark.broker.share.deadletter.DeadLetterFixture.LETTERS;
import static io.tidemark.broker.share.deadletter.DeadLetterFixture.OPEN;
import static io.tidemark.broker.share.deadletter.DeadLetterFixture.OTHER;
import static io.tidemark.broker.share.deadletter.DeadLetterFixture.SELF;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.replication.request.ProduceRequest;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.Test;

/** Writes letters to a partition that this broker leads, and whose follower does not fetch. */
class LetterGateTest {
    private static final int BACKLOG_BATCHES = 40;

    private final DeadLetterFixture fixture = new DeadLetterFixture();

    @Test
    void aLetterForThisBrokerWaitsAtTheGateUntilThePartitionHasRoom() {
        fixture.topic(LETTERS, 1, OPEN, SELF, OTHER);
        fixture.group();
        for (int i = 0; i < BACKLOG_BATCHES; i++) {
            MemoryRecords batch = MemoryRecords.withRecords(Compression.NONE,
                    fixture.record("k", "v".repeat(900_000)));
            fixture.on(LETTERS, 0, partition -> partition.append(new ProduceRequest(batch.buffer(),
                    AppendOrigin.CLIENT, ProduceRequest.ALL, 30_000, ProduceRequest.ANY_EPOCH, _ -> {})));
            fixture.passMs(10);
        }

        fixture.reject(0, 0, 0);
        fixture.passMs(100);
        fixture.on(LETTERS, 0,
                partition -> assertThat(partition.log().logEndOffset()).isEqualTo(BACKLOG_BATCHES));

        fixture.lead(SELF, LETTERS, 0);
        fixture.passMs(1_000);
        fixture.on(LETTERS, 0,
                partition -> assertThat(partition.log().logEndOffset()).isEqualTo(BACKLOG_BATCHES + 1));
        assertThat(fixture.done()).isOne();
    }
}
