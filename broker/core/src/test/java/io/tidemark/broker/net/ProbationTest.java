package io.tidemark.broker.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.api.TestBroker;
import io.tidemark.broker.net.admission.ConnectionReserve;
import io.tidemark.broker.net.link.BrokerLink;
import io.tidemark.common.status.NodeStatusRequest;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the connections that a broker accepts after a client has taken the only regular one. */
class ProbationTest {
    private static final String ADMIN = "adminclient-1";
    private static final String ONE = "max.connections=1";

    @TempDir
    private Path root;

    private static boolean isServed(RawClient client, String clientId, ApiMessage request)
            throws IOException {
        ApiKeys key = ApiKeys.forId(request.apiKey());
        try {
            client.send(RawClient.frame(clientId, key, key.oldestVersion(), 1, request));
            return client.receiveCorrelationId() == 1;
        } catch (EOFException | SocketException closed) {
            return false;
        }
    }

    private static boolean isServed(TestBroker broker, String clientId, ApiMessage request)
            throws IOException {
        try (RawClient client = broker.connect()) {
            return isServed(client, clientId, request);
        }
    }

    private static RawClient occupy(TestBroker broker) throws IOException {
        RawClient client = broker.connect();
        assertThat(isServed(client, "shop", new ApiVersionsRequestData())).isTrue();
        return client;
    }

    private static ApiMessage listOffsets() {
        return new ListOffsetsRequestData().setReplicaId(-1);
    }

    @ParameterizedTest
    @ValueSource(strings = {ONE, "listener.name.plaintext.max.connections=1",
        "memory.budget.connections.bytes=2500"})
    void brokersAndClusterStatusAreServedAndClientsAreNot(String limit) throws Exception {
        try (TestBroker broker = new TestBroker(root, limit); RawClient _ = occupy(broker)) {
            assertThat(isServed(broker, BrokerLink.CLIENT_ID, listOffsets())).isTrue();
            assertThat(isServed(broker, ADMIN, new ApiVersionsRequestData())).isTrue();

            assertThat(isServed(broker, "shop", new ApiVersionsRequestData())).isFalse();
            assertThat(isServed(broker, ADMIN, listOffsets())).isFalse();
            assertThat(isServed(broker, "", listOffsets())).isFalse();
        }
    }

    @Test
    void clusterStatusMayAskForTheStateOfTheBackupButStartsNoJob() {
        NodeStatusRequest.Builder request = NodeStatusRequest.newBuilder().setIncludeCluster(true);
        request.getBackupBuilder().setStatus(true);
        assertThat(Probation.isOfClusterStatus(request.build())).isTrue();
        request.getBackupBuilder().getCreateBuilder().setFull(true);
        assertThat(Probation.isOfClusterStatus(request.build())).isFalse();
    }

    @Test
    void aBrokersClientIdIsUselessWithoutItsRights() throws Exception {
        try (TestBroker broker = new TestBroker(root, ONE); RawClient _ = occupy(broker)) {
            broker.areClientsBrokers = false;

            assertThat(isServed(broker, BrokerLink.CLIENT_ID, listOffsets())).isFalse();
        }
    }

    @Test
    void onlyABrokersConnectionOutlastsTheProbation() throws Exception {
        try (TestBroker broker = new TestBroker(root, ONE);
                RawClient _ = occupy(broker);
                RawClient peer = broker.connect();
                RawClient silent = broker.connect()) {
            assertThat(isServed(peer, BrokerLink.CLIENT_ID, listOffsets())).isTrue();

            assertThat(silent.isClosed()).isTrue();
            assertThat(isServed(peer, BrokerLink.CLIENT_ID, listOffsets())).isTrue();
        }
    }

    @Test
    void theLimitOfAnAddressIncludesTheReserve() throws Exception {
        try (TestBroker broker = new TestBroker(root, ONE, "max.connections.per.ip=2");
                RawClient _ = occupy(broker)) {
            assertThat(isServed(broker, "shop", listOffsets())).isFalse();
            try (RawClient peer = broker.connect()) {
                assertThat(isServed(peer, BrokerLink.CLIENT_ID, listOffsets())).isTrue();
                assertThat(isServed(broker, BrokerLink.CLIENT_ID, listOffsets())).isFalse();
            }
        }
    }

    @Test
    void aLimitOfZeroLeavesNoReserve() throws Exception {
        try (TestBroker broker = new TestBroker(root, "max.connections=0")) {
            assertThat(isServed(broker, ADMIN, new ApiVersionsRequestData())).isFalse();
        }
    }

    @Test
    void theReserveEvictsTheOldestAndKeepsBrokersWithinItsBound() {
        ConnectionReserve reserve = new ConnectionReserve(3, 1, 1);
        List<Integer> evicted = new ArrayList<>();
        List<ConnectionReserve.Occupant> all = IntStream
                .range(0, 4).<ConnectionReserve.Occupant>mapToObj(each -> () -> evicted.add(each)).toList();
        all.forEach(reserve::enter);

        assertThat(evicted).containsExactly(0);
        assertThat(reserve.tryKeep(all.get(0))).isFalse();
        assertThat(reserve.tryKeep(all.get(1))).isTrue();
        assertThat(reserve.tryKeep(all.get(2))).isFalse();
        reserve.leave(all.get(1), true);
        assertThat(reserve.tryKeep(all.get(3))).isTrue();
    }
}
