package io.tidemark.controller.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.quota.QuotaKind;
import io.tidemark.common.wire.BodyCodec;
import io.tidemark.common.wire.WireLimits;
import io.tidemark.controller.active.ControllerFixture;
import io.tidemark.controller.active.FakeConnection;
import io.tidemark.controller.call.ForwardRequest;
import io.tidemark.controller.call.ForwardResponse;
import io.tidemark.controller.decision.ControllerResult;
import io.tidemark.controller.decision.topic.CreatePartitions;
import io.tidemark.controller.decision.topic.CreateTopics;
import io.tidemark.controller.decision.topic.DeleteTopics;
import io.tidemark.sim.LevelCost;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the quota of ann: 2 partitions a second, and so 22 at once. */
class MutationQuotasTest {
    private static final short PERMISSIVE = 5;
    private static final short STRICT = 7;

    private final ControllerFixture fixture = new ControllerFixture();
    private final ForwardService service = new ForwardService(fixture.controller, new CommandRegistry()
            .decide(ApiKeys.CREATE_TOPICS, CreateTopicsRequestData.class, new CreateTopics())
            .decide(ApiKeys.CREATE_PARTITIONS, CreatePartitionsRequestData.class, new CreatePartitions())
            .decide(ApiKeys.DELETE_TOPICS, DeleteTopicsRequestData.class, new DeleteTopics()), null);

    @BeforeEach
    void begin() {
        fixture.activate(1);
        fixture.submit((_, _) -> new ControllerResult<>(List.of(Events.registered(1, 1),
                Events.unfenced(1, 1), Events.quota("user", "ann", QuotaKind.MUTATIONS.key(), 2)), ""));
        fixture.quorum.commitAll();
        fixture.settle();
    }

    private <R extends ApiMessage> R call(String user, ApiMessage request, short version, Class<R> type) {
        ForwardRequest forwarded = ForwardRequest.newBuilder().setApiKey(request.apiKey())
                .setApiVersion(version).setPrincipal("User:" + user).setClientId("app")
                .setBody(ByteString.copyFrom(BodyCodec.write(request, version))).build();
        List<ForwardResponse> replies = new ArrayList<>();
        fixture.shard.execute(() -> service.onForward(new FakeConnection("broker"), forwarded, replies::add));
        fixture.settle();
        fixture.quorum.commitAll();
        fixture.settle();
        return type.cast(new BodyCodec(WireLimits.RESPONSES).readResponse(ApiKeys.forId(request.apiKey()),
                version, replies.getFirst().getBody().asReadOnlyByteBuffer()));
    }

    private static CreateTopicsRequestData create(int partitions, String... names) {
        CreateTopicsRequestData request = new CreateTopicsRequestData();
        for (String name : names)
            request.topics().add(new CreatableTopic().setName(name).setNumPartitions(partitions)
                    .setReplicationFactor((short) 1));
        return request;
    }

    private static List<Errors> errors(CreateTopicsResponseData response) {
        return response.topics().stream().map(each -> Errors.forCode(each.errorCode())).toList();
    }

    @Test
    void theTopicsAboveTheQuotaAreRefused() {
        CreateTopicsResponseData response = call("ann", create(15, "a", "b", "c"), STRICT,
                CreateTopicsResponseData.class);
        assertThat(errors(response)).containsExactly(Errors.NONE, Errors.NONE,
                Errors.THROTTLING_QUOTA_EXCEEDED);
        assertThat(response.throttleTimeMs()).isEqualTo(4_000);
        assertThat(fixture.committed().topics().topic("c")).isNull();
        fixture.runForMs(4_000);
        assertThat(errors(call("ann", create(15, "c"), STRICT, CreateTopicsResponseData.class)))
                .containsExactly(Errors.NONE);
    }

    @Test
    void aRaisedQuotaForgivesTheDebt() {
        call("ann", create(500, "a"), STRICT, CreateTopicsResponseData.class);
        fixture.submit((_, _) -> new ControllerResult<>(
                List.of(Events.quota("user", "ann", QuotaKind.MUTATIONS.key(), 4)), ""));
        fixture.quorum.commitAll();
        fixture.settle();

        assertThat(errors(call("ann", create(15, "b"), STRICT, CreateTopicsResponseData.class)))
                .containsExactly(Errors.NONE);
    }

    @Test
    void anOlderClientIsOnlyDelayed() {
        CreateTopicsResponseData response = call("ann", create(15, "a", "b", "c"), PERMISSIVE,
                CreateTopicsResponseData.class);
        assertThat(errors(response)).containsOnly(Errors.NONE);
        assertThat(response.throttleTimeMs()).isEqualTo(11_500);
    }

    @Test
    void newPartitionsAndDeletedTopicsCount() {
        call("bob", create(10, "a", "b", "c"), STRICT, CreateTopicsResponseData.class);
        CreatePartitionsRequestData more = new CreatePartitionsRequestData();
        more.topics().add(new CreatePartitionsTopic().setName("a").setCount(25).setAssignments(null));
        assertThat(call("ann", more, (short) 3, CreatePartitionsResponseData.class).results().getFirst()
                .errorCode()).isZero();
        DeleteTopicsRequestData deleted = new DeleteTopicsRequestData().setTopics(List.of(
                new DeleteTopicState().setName("b"), new DeleteTopicState().setName("c")));
        DeleteTopicsResponseData response = call("ann", deleted, (short) 6, DeleteTopicsResponseData.class);
        assertThat(response.responses().stream().map(each -> Errors.forCode(each.errorCode())))
                .containsExactly(Errors.NONE, Errors.THROTTLING_QUOTA_EXCEEDED);
        assertThat(response.throttleTimeMs()).isEqualTo(1_500);
    }

    @Test
    void othersAndValidationsAreNotLimited() {
        String[] names = IntStream.range(0, 5).mapToObj(i -> "t" + i).toArray(String[]::new);
        CreateTopicsResponseData validated = call("ann", create(20, names).setValidateOnly(true), STRICT,
                CreateTopicsResponseData.class);
        assertThat(errors(validated)).containsOnly(Errors.NONE);
        assertThat(validated.throttleTimeMs()).isZero();
        assertThat(errors(call("bob", create(20, names), STRICT, CreateTopicsResponseData.class)))
                .containsOnly(Errors.NONE);
    }

    @LevelCost.Check
    void theCostOfANewClientStaysLevel() {
        fixture.submit((_, _) -> new ControllerResult<>(
                List.of(Events.quota("user", null, QuotaKind.MUTATIONS.key(), 2)), ""));
        DeleteTopicsRequestData request = new DeleteTopicsRequestData().setTopicNames(List.of("absent"));
        LevelCost.require(MutationQuotas.MAX_CLIENTS,
                i -> call("user" + i, request, PERMISSIVE, DeleteTopicsResponseData.class));
    }
}
