package io.tidemark.controller.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.NodeConfigs;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.sasl.TokenSecret;
import io.tidemark.common.task.Outcome;
import io.tidemark.controller.active.ControllerFixture;
import io.tidemark.controller.call.CallStatus;
import io.tidemark.controller.call.ForwardRequest;
import io.tidemark.controller.call.ForwardResponse;
import io.tidemark.controller.decision.ControllerResult;
import java.util.List;
import org.apache.kafka.common.message.CreateDelegationTokenResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DeduplicatedCommandTest {
    private static final ForwardRequest FIRST = ForwardRequest.newBuilder()
            .setApiKey(ApiKeys.DELETE_TOPICS.id)
            .setApiVersion(ApiKeys.DELETE_TOPICS.latestVersion()).setClientId("app").addAttempts(1).build();
    private static final ForwardRequest REPEAT = FIRST.toBuilder().addAttempts(2).build();

    private final ControllerFixture fixture = new ControllerFixture();
    private List<MetadataRecord> records = List.of(Events.registered(7, 0));
    private ByteString body = ByteString.copyFromUtf8("deleted");
    private int decisions;

    private List<Outcome<ForwardResponse>> submit(ForwardRequest request) {
        return fixture.submit(DeduplicatedCommand.of(request, (_, _) -> {
            decisions++;
            return new ControllerResult<>(records,
                    ForwardResponse.newBuilder().setStatus(CallStatus.ANSWERED).setBody(body).build());
        }, fixture.controller));
    }

    private ForwardResponse commit(List<Outcome<ForwardResponse>> outcomes) {
        fixture.quorum.commitAll();
        fixture.settle();
        return ((Outcome.Answered<ForwardResponse>) outcomes.getFirst()).response();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aRepeatIsDecidedOnlyIfTheFirstAttemptWasLost(int committed) {
        fixture.activate(1);
        submit(FIRST);
        fixture.quorum.termEnds(committed);
        fixture.activate(2);

        assertThat(commit(submit(REPEAT)).getBody()).isEqualTo(body);
        assertThat(decisions).isEqualTo(2 - committed);
    }

    @Test
    void aRepeatWaitsForTheSlowCommitOfTheFirstAttempt() {
        fixture.activate(1);
        submit(FIRST);
        List<Outcome<ForwardResponse>> outcomes = submit(REPEAT);

        assertThat(outcomes).isEmpty();
        assertThat(commit(outcomes).getBody()).isEqualTo(body);
        assertThat(decisions).isOne();
    }

    @Test
    void aLateFirstAttemptHasNoEffectAfterARepeatWithoutRecords() {
        fixture.activate(1);
        records = List.of();

        assertThat(commit(submit(REPEAT))).isEqualTo(commit(submit(FIRST)));
        assertThat(decisions).isOne();
    }

    @Test
    void aRepeatIsRefusedIfASnapshotMayContainIt() {
        fixture.activate(1);
        fixture.quorum.leaderStops();
        fixture.shard.execute(() -> fixture.controller.onSnapshot(fixture.quorum.image()));
        fixture.activate(2);

        assertThat(commit(submit(REPEAT)).getStatus()).isEqualTo(CallStatus.REFUSED);
    }

    @Test
    void aRequestWithAHugeResponseIsNotDecidedAgain() {
        fixture.activate(1);
        body = ByteString.copyFrom(new byte[DeduplicatedCommand.MAX_RESPONSE_BYTES + 1]);

        assertThat(commit(submit(FIRST)).getBody()).isEqualTo(body);
        assertThat(commit(submit(REPEAT)).getStatus()).isEqualTo(CallStatus.REFUSED);
    }

    @Test
    void theReceiptOfATokenLacksItsHmac() {
        NodeConfig config = NodeConfigs.of("delegation.token.secret.key=s3cret");
        byte[] hmac = TokenSecret.of(config).orElseThrow().hmac("id");
        ForwardRequest request = FIRST.toBuilder().setApiKey(ApiKeys.CREATE_DELEGATION_TOKEN.id)
                .setApiVersion(3).build();
        body = ForwardedRequest.of(request)
                .serialize(new CreateDelegationTokenResponseData().setTokenId("id").setHmac(hmac));
        fixture.activate(1);
        submit(request);

        ByteString logged = fixture.inFlight().getFirst().getReceipt().getResponse();
        assertThat(logged.size()).isEqualTo(body.size() - hmac.length);
        assertThat(ResponseSecrets.restore(request, logged, config)).contains(body);
    }
}
