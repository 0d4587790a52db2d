package io.tidemark.broker.share.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.net.RawClient;
import io.tidemark.broker.net.Waits;
import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.common.port.Shard;
import io.tidemark.sim.SeededRandomness;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.ShareRequestMetadata;
import org.junit.jupiter.api.Test;

/** A partition that a share group reads keeps changing its shard, on real threads. */
class ShareMigrationTest extends ShareFetchFixture {
    private static final int ROUNDS = 100;

    private final SeededRandomness random = new SeededRandomness(1);

    @Override
    String settings() {
        return "num.shards=3";
    }

    @Test
    void eachRecordIsDeliveredOnceAndItsAcceptanceIsStored() throws Exception {
        for (int round = 0; round < ROUNDS; round++) {
            long first = 2L * round;
            migrateSometimes();
            send(client, round == 0 ? request("one", 0)
                    : request("one", round, said(first - 2, first - 1, ACCEPT)));
            migrateSometimes();
            produce(1);
            migrateSometimes();
            ShareFetchResponseData response = broker.receive(client, ApiKeys.SHARE_FETCH, VERSION);
            assertThat(acquired(response)).containsExactly(first + "-" + (first + 1) + " x 1");
            assertThat(only(response).errorCode()).isZero();
            assertThat(only(response).acknowledgeErrorCode()).isZero();
        }
        assertThat(shares.states.state(new SharePartitionId("group", id, 0)).startOffset())
                .isEqualTo(2L * (ROUNDS - 1));
        assertThat(broker.host.migrations().count()).isGreaterThan(1);
    }

    @Test
    void recordsStayLockedUntilTheirSessionEnds() throws Exception {
        produce(1);
        assertThat(acquired(fetch(request("one", 0)))).containsExactly("0-1 x 1");
        awaitMigration();
        try (RawClient other = broker.connect()) {
            send(other, request("two", 0).setMaxWaitMs(SHORT_WAIT_MS));
            assertThat(acquired(broker.receive(other, ApiKeys.SHARE_FETCH, VERSION))).isEmpty();

            send(other, request("two", 1));
            awaitMigration();
            fetch(request("one", ShareRequestMetadata.FINAL_EPOCH));
            assertThat(acquired(broker.receive(other, ApiKeys.SHARE_FETCH, VERSION)))
                    .containsExactly("0-1 x 2");
        }
    }

    /** A session that holds a last delivery gets nothing until its acknowledgement has been applied. */
    @Test
    void aFetchContinuesAfterTheAcknowledgementThatAMigrationHasDeferred() throws Exception {
        beginWithTwoPartitions(4, 4);
        ShareFetchResponseData first = fetch(request("one", 1));
        assertThat(acquired(first)).containsExactly("0-0 x 5");
        int held = only(first).partitionIndex();
        ShareFetchRequestData next = request("one", 2, said(0, 0, ACCEPT));
        next.topics().find(id).partitions().iterator().next().setPartitionIndex(held);
        broker.host.migrations().addRouter(new HungRouter());

        broker.migrate(new TopicIdPartition(id, held, "t"));

        assertThat(acquired(fetch(next))).singleElement().asString().endsWith(" x 5");
    }

    private static final class HungRouter implements Shard {
        @Override
        public void execute(Runnable task) {}

        @Override
        public Timer schedule(long delayMs, Runnable task) {
            return () -> {};
        }

        @Override
        public boolean inShard() {
            return false;
        }
    }

    private void migrateSometimes() {
        if (random.oneIn(2))
            broker.migrate(new TopicIdPartition(id, 0, "t"));
    }

    private void awaitMigration() throws InterruptedException {
        long before = broker.host.migrations().count();
        Waits.until("the partition migrates", () -> {
            migrateSometimes();
            return broker.host.migrations().count() > before;
        });
    }
}
