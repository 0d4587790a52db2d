package io.tidemark.broker.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.api.ApiRouter;
import io.tidemark.broker.net.NetCounters.CloseReason;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.status.NodeStatusRequest;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData.SyncGroupRequestAssignment;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Test;

/** Requests and responses that wait may take a quarter of {@link TestNetwork#HEAP_BYTES}: 16 MiB. */
class ConnectionHeapTest {
    private static final NetLimits LIMITS = new NetLimits(32 << 20, 128 << 20, 0, 60_000, 30_000);
    private static final int PARTITIONS_PER_MIB = 8 << 10;

    @Test
    void aRequestWithoutRoomClosesItsConnectionWhileSmallOnesPass() throws Exception {
        try (TestNetwork network = network();
                RawClient first = network.client();
                RawClient second = network.client();
                RawClient small = network.client()) {
            first.send(fetch(16 * PARTITIONS_PER_MIB));
            network.request(0);
            second.send(fetch(PARTITIONS_PER_MIB));
            assertThat(second.isClosed()).isTrue();

            small.send(fetch(20));
            network.request(1).responder().respond(new FetchResponseData());
            assertThat(small.receiveCorrelationId()).isEqualTo(20);
            network.request(0).responder().respondNothing();
            awaitRelease(network);
        }
    }

    @Test
    void followersHaveRoomWhenClientsHaveNone() throws Exception {
        try (TestNetwork network = network();
                RawClient client = network.client();
                RawClient follower = network.client()) {
            client.send(fetch(16 * PARTITIONS_PER_MIB));
            network.request(0);
            follower.send(fetch(PARTITIONS_PER_MIB, 2));
            network.request(1).responder().respondNothing();
            network.request(0).responder().respondNothing();
            awaitRelease(network);
        }
    }

    @Test
    void requestsForTheNodesStatusCount() throws Exception {
        try (TestNetwork network = network();
                RawClient first = network.client();
                RawClient second = network.client()) {
            first.send(fetch(16 * PARTITIONS_PER_MIB));
            network.request(0);
            second.send(ClientConnectionTest.nodeStatus(1, NodeStatusRequest.newBuilder()
                    .addAllTopics(Collections.nCopies(1_000, "t")).build().toByteArray()));
            assertThat(second.isClosed()).isTrue();
            network.request(0).responder().respondNothing();
            awaitRelease(network);
        }
    }

    @Test
    void aClientThatPipelinesIsPausedLongBeforeTheLimit() throws Exception {
        try (TestNetwork network = network(); RawClient client = network.client()) {
            client.send(fetch(5 * PARTITIONS_PER_MIB));
            client.send(fetch(1));
            network.request(0);
            assertThat(client.staysSilentFor(200)).isTrue();
            assertThat(network.requests).hasSize(1);

            network.request(0).responder().respondNothing();
            network.request(1).responder().respond(new FetchResponseData());
            assertThat(client.receiveCorrelationId()).isOne();
        }
    }

    @Test
    void aboveHalfOfTheLimitAConnectionThatOnlyWaitsIsClosed() throws Exception {
        try (TestNetwork network = network(); RawClient client = network.client()) {
            client.send(fetch(9 * PARTITIONS_PER_MIB));
            assertThat(client.isClosed()).isTrue();
            assertThat(network.counters.count(CloseReason.NO_MEMORY)).isOne();
            network.request(0).responder().respondNothing();
            awaitRelease(network);
        }
    }

    @Test
    void answeredRequestsDoNotCount() throws Exception {
        try (TestNetwork network = network(); RawClient client = network.client()) {
            for (int i = 0; i < 4; i++) {
                client.send(fetch(7 * PARTITIONS_PER_MIB));
                network.request(i).responder().respond(new FetchResponseData());
                assertThat(client.receiveCorrelationId()).isEqualTo(7 * PARTITIONS_PER_MIB);
            }
            awaitRelease(network);
        }
    }

    @Test
    void byteArraysCountByTheirLength() throws Exception {
        try (TestNetwork network = network(); RawClient client = network.client()) {
            client.send(sync(17 << 20));
            assertThat(client.isClosed()).isTrue();
            assertThat(network.requests).isEmpty();
            awaitRelease(network);
        }
    }

    @Test
    void responsesCountWhileTheyWaitForAnEarlierOne() throws Exception {
        try (TestNetwork network = network(); RawClient client = network.client()) {
            for (int i = 0; i < 20; i++)
                client.send(sync(0));
            network.request(19);
            for (int i = 1; i < 20; i++)
                network.request(i).responder()
                        .respond(new SyncGroupResponseData().setAssignment(new byte[1 << 20]));
            assertThat(client.isClosed()).isTrue();
            network.request(0).responder().respondNothing();
            awaitRelease(network);
        }
    }

    @Test
    void noHandlerRunsOnceTheConnectionIsClosed() throws Exception {
        AtomicBoolean isHandled = new AtomicBoolean();
        ApiRouter router = new ApiRouter(1, List.of(), List.of(), (_, _, _) -> {}, () -> {
            isHandled.set(true);
            return ClusterImage.EMPTY;
        });
        try (TestNetwork network = network(); RawClient client = network.client()) {
            network.work = request -> {
                TestNetwork.ReceivedRequest received = network.requests.getFirst();
                received.connection().close(CloseReason.NO_MEMORY, "an earlier response");
                router.onRequest(received.connection(), request, received.responder());
            };
            client.send(RawClient.frame(ApiKeys.API_VERSIONS, (short) 2, 0, new ApiVersionsRequestData()));
            assertThat(client.isClosed()).isTrue();
            awaitRelease(network);
            assertThat(isHandled).isFalse();
        }
    }

    private static TestNetwork network() throws IOException {
        return new TestNetwork(LIMITS, Integer.MAX_VALUE);
    }

    private static void awaitRelease(TestNetwork network) throws InterruptedException {
        Waits.until("all memory is released",
                () -> network.memory.used() == 0 && network.memory.decoded().total() == 0);
    }

    private static byte[] fetch(int partitions) {
        return fetch(partitions, -1);
    }

    /** The number of partitions is also the correlation id. */
    private static byte[] fetch(int partitions, int replicaId) {
        return RawClient.frame(ApiKeys.FETCH, (short) 4, partitions,
                new FetchRequestData().setReplicaId(replicaId)
                        .setTopics(List.of(new FetchTopic().setTopic("t")
                                .setPartitions(Collections.nCopies(partitions, new FetchPartition())))));
    }

    private static byte[] sync(int bytes) {
        return RawClient.frame(ApiKeys.SYNC_GROUP, (short) 3, 0, new SyncGroupRequestData()
                .setAssignments(List.of(new SyncGroupRequestAssignment().setAssignment(new byte[bytes]))));
    }
}
