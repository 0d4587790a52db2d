package io.tidemark.broker.share.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.net.RawClient;
import io.tidemark.broker.net.Waits;
import io.tidemark.common.budget.StateKind;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData.AcknowledgePartition;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData.AcknowledgeTopic;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData.AcknowledgementBatch;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests a consumer that uses its session from two connections, which belong to different shards. */
class ShareConnectionsTest extends ShareFetchFixture {
    private RawClient second;

    @Override
    String settings() {
        return """
                num.shards=3
                listeners=PLAINTEXT://127.0.0.1:0,SASL_PLAINTEXT://127.0.0.1:0
                listener.security.protocol.map=PLAINTEXT:PLAINTEXT,SASL_PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT
                sasl.enabled.mechanisms=PLAIN
                listener.name.sasl_plaintext.plain.sasl.jaas.config=\
                org.apache.kafka.common.security.plain.PlainLoginModule required user_bob="secret";
                """;
    }

    @BeforeEach
    void connect() throws IOException {
        second = broker.connect();
    }

    @AfterEach
    void disconnect() throws IOException {
        second.close();
    }

    @Test
    void bothConnectionsShareTheRecordsAndTheEpochs() throws Exception {
        acquireFourRecords();
        assertThat(accept(second, 1, 0, 1)).isEqualTo(Errors.NONE);
        assertThat(accept(client, 1, 2, 3)).isEqualTo(Errors.INVALID_SHARE_SESSION_EPOCH);
        assertThat(acquired(fetch(second, request("one", 2, said(2, 3, RELEASE)))))
                .containsExactly("2-3 x 2");
        assertThat(accept(client, 3, 2, 3)).isEqualTo(Errors.NONE);
    }

    @Test
    void aConsumerCanAcknowledgeAfterItHasCancelledAFetch() throws Exception {
        acquireFourRecords();
        cancel(client, request("one", 1));
        produce(1);

        assertThat(accept(second, -1, 0, 1)).isEqualTo(Errors.NONE);
        assertThat(acquired(fetch(second, request("two", 0)))).containsExactly("2-3 x 2", "4-5 x 1");
    }

    @Test
    void theRecordsOfAConsumerThatDiesInAFetchGoToOthers() throws Exception {
        acquireFourRecords();
        send(client, request("one", 1).setMaxWaitMs(SHORT_WAIT_MS));
        client.close();

        assertThat(acquired(fetch(second, request("two", 0)))).containsExactly("0-3 x 2");
        assertThat(accept(second, -1, 0, 1)).isEqualTo(Errors.SHARE_SESSION_NOT_FOUND);
    }

    @Test
    void theSessionOutlivesTheSecondConnection() throws Exception {
        acquireFourRecords();
        cancel(second, request("one", 1));

        assertThat(accept(client, -1, 0, 3)).isEqualTo(Errors.NONE);
    }

    @Test
    void aNewSessionReplacesTheOldOneAndOutlivesItsConnection() throws Exception {
        acquireFourRecords();
        beginFetch(client, request("one", 1));

        assertThat(acquired(fetch(second, request("one", 0)))).containsExactly("0-3 x 2");
        assertThat(acquired(broker.receive(client, ApiKeys.SHARE_FETCH, VERSION))).isEmpty();
        cancel(client, request("two", 0));
        assertThat(accept(second, 1, 0, 3)).isEqualTo(Errors.NONE);
    }

    @Test
    void sessionsThatReplaceEachOtherReturnTheirSlotsAndMemory() throws Exception {
        for (int round = 0; round < 20 * TestShares.MAX_SESSIONS; round++) {
            send(client, request("one", 0).setMaxWaitMs(0));
            assertThat(error(fetch(second, request("one", 0).setMaxWaitMs(0)))).isEqualTo(Errors.NONE);
            client.receive();
        }
        client.close();
        fetch(second, request("one", -1));
        Waits.until("all is returned", () -> broker.budget(StateKind.SESSIONS).usedBytes() == 0);

        for (int i = 0; i < TestShares.MAX_SESSIONS; i++)
            assertThat(error(fetch(second, request("m" + i, 0).setMaxWaitMs(0)))).isEqualTo(Errors.NONE);
        assertThat(error(fetch(second, request("one", 0)))).isEqualTo(Errors.SHARE_SESSION_LIMIT_REACHED);
    }

    @Test
    void anAcknowledgementWakesTheFetchThatALastDeliveryHoldsUp() throws Exception {
        produce(1);
        for (int delivery = 1; delivery < 5; delivery++)
            fetch(request("one", 0));
        assertThat(acquired(fetch(request("one", 0)))).containsExactly("0-0 x 5");
        beginFetch(client, request("one", 1));

        assertThat(accept(second, 2, 0, 0)).isEqualTo(Errors.NONE);
        assertThat(acquired(broker.receive(client, ApiKeys.SHARE_FETCH, VERSION))).hasSize(1);
    }

    @Test
    void anotherPrincipalCanNeitherUseNorEndTheSession() throws Exception {
        acquireFourRecords();
        try (RawClient bob = logInAsBob()) {
            assertThat(accept(bob, 1, 0, 3)).isEqualTo(Errors.SHARE_SESSION_NOT_FOUND);
            assertThat(error(fetch(bob, request("one", -1)))).isEqualTo(Errors.SHARE_SESSION_NOT_FOUND);
            assertThat(acquired(fetch(bob, request("one", 0).setMaxWaitMs(0)))).isEmpty();
            assertThat(accept(bob, -1, 0, 3)).isEqualTo(Errors.INVALID_RECORD_STATE);
        }
        assertThat(accept(second, 1, 0, 3)).isEqualTo(Errors.NONE);
    }

    @Test
    void aRequestDoesNotWaitForASessionOnAStuckShard() throws Exception {
        acquireFourRecords();
        broker.blockShard();
        try (RawClient later = broker.connect()) {
            assertThat(accept(later, 1, 0, 3)).isEqualTo(Errors.SHARE_SESSION_NOT_FOUND);
            assertThat(error(fetch(later, request("one", 1)))).isEqualTo(Errors.SHARE_SESSION_NOT_FOUND);
        }
    }

    private void acquireFourRecords() throws Exception {
        produce(2);
        assertThat(acquired(fetch(request("one", 0)))).containsExactly("0-3 x 1");
    }

    private ShareFetchResponseData fetch(RawClient on, ShareFetchRequestData request) throws IOException {
        send(on, request);
        return broker.receive(on, ApiKeys.SHARE_FETCH, VERSION);
    }

    private void beginFetch(RawClient on, ShareFetchRequestData request) throws Exception {
        Waits.until("earlier requests are complete", () -> broker.requests.count() == 0);
        send(on, request);
        Waits.until("the fetch has arrived", () -> broker.requests.count() == 1);
    }

    private void cancel(RawClient on, ShareFetchRequestData request) throws Exception {
        beginFetch(on, request);
        on.close();
        Waits.until("the fetch has ended", () -> broker.requests.count() == 0);
    }

    private Errors accept(RawClient on, int epoch, long first, long last) throws IOException {
        AcknowledgeTopic topic = new AcknowledgeTopic().setTopicId(id);
        topic.partitions().add(new AcknowledgePartition().setAcknowledgementBatches(List.of(
                new AcknowledgementBatch().setFirstOffset(first).setLastOffset(last)
                        .setAcknowledgeTypes(List.of(ACCEPT)))));
        ShareAcknowledgeRequestData request = new ShareAcknowledgeRequestData().setGroupId("group")
                .setMemberId("one").setShareSessionEpoch(epoch);
        request.topics().add(topic);
        on.send(broker.frame(ApiKeys.SHARE_ACKNOWLEDGE, VERSION, request));
        ShareAcknowledgeResponseData response = broker.receive(on, ApiKeys.SHARE_ACKNOWLEDGE, VERSION);
        return Errors.forCode(response.responses().isEmpty() ? response.errorCode()
                : response.responses().find(id).partitions().getFirst().errorCode());
    }

    private RawClient logInAsBob() throws IOException {
        RawClient bob = new RawClient(broker.port(1));
        bob.send(broker.frame(ApiKeys.SASL_HANDSHAKE, 1,
                new SaslHandshakeRequestData().setMechanism("PLAIN")));
        bob.receive();
        bob.send(broker.frame(ApiKeys.SASL_AUTHENTICATE, 1,
                new SaslAuthenticateRequestData()
                        .setAuthBytes("\0bob\0secret".getBytes(StandardCharsets.UTF_8))));
        bob.receive();
        return bob;
    }
}
