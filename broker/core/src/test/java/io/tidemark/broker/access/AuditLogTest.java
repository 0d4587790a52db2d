package io.tidemark.broker.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.AuditDraft;
import io.tidemark.broker.net.SimulatedClient;
import io.tidemark.common.access.AccessRight;
import io.tidemark.common.audit.AuditActor;
import io.tidemark.common.audit.AuditEntry;
import io.tidemark.common.audit.AuditEntry.Result;
import io.tidemark.common.audit.AuditResource;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.record.DelegationTokenChanged;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.sasl.TokenSecret;
import io.tidemark.common.task.Outcome;
import io.tidemark.sim.SimulatedClock;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialUpsertion;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreateAclsRequestData.AclCreation;
import org.apache.kafka.common.message.CreateDelegationTokenRequestData;
import org.apache.kafka.common.message.CreateDelegationTokenResponseData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.message.DeleteAclsResponseData;
import org.apache.kafka.common.message.DeleteAclsResponseData.DeleteAclsFilterResult;
import org.apache.kafka.common.message.DeleteAclsResponseData.DeleteAclsMatchingAcl;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.DeleteTopicsResponseData.DeletableTopicResult;
import org.apache.kafka.common.message.ExpireDelegationTokenRequestData;
import org.apache.kafka.common.message.ExpireDelegationTokenResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.message.RenewDelegationTokenRequestData;
import org.apache.kafka.common.message.RenewDelegationTokenResponseData;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.junit.jupiter.api.Test;

class AuditLogTest {
    private static final KafkaPrincipal PRINCIPAL = new KafkaPrincipal("User", "ann");
    private static final InetAddress HOST = InetAddress.ofLiteral("10.1.2.3");
    private static final AuditActor ANN = AuditActor.of(PRINCIPAL, HOST);

    private final SimulatedClock clock = new SimulatedClock();
    private final List<String> refusals = new ArrayList<>();
    private final List<String> changes = new ArrayList<>();
    private final List<AuditEntry> trail = new ArrayList<>();
    private final AuditLog log = new AuditLog(clock, trail::add, refusals::add, changes::add);

    private void refuse(String topic) {
        log.refused(PRINCIPAL, HOST, ApiKeys.PRODUCE.name,
                new AccessRight(AclOperation.WRITE, ResourceType.TOPIC, topic));
    }

    private void record(ApiMessage request, Stream<AuditDraft> drafts) {
        drafts.forEach(each -> log.record(ANN, ApiKeys.forId(request.apiKey()).name, each));
    }

    private void permitted(ApiMessage request) {
        record(request, new ForwardedChange<>().requested(request));
    }

    private void completed(ApiMessage request, ApiMessage response, ClusterImage before) {
        record(request, new ForwardedChange<>().completed(request, response, before));
    }

    @Test
    void eachChangeHasItsOutcomeAndTheTrailGetsThoseThatTheMetadataLacks() {
        CreateTopicsRequestData request = new CreateTopicsRequestData();
        CreateTopicsResponseData response = new CreateTopicsResponseData();
        List.of("good", "bad", "late")
                .forEach(each -> request.topics().add(new CreatableTopic().setName(each)));
        Map.of("good", Errors.NONE, "bad", Errors.INVALID_REPLICATION_FACTOR, "late",
                Errors.REQUEST_TIMED_OUT)
                .forEach((name, error) -> response.topics().add(new CreatableTopicResult().setName(name)
                        .setErrorCode(error.code()).setErrorMessage(null)));

        record(request, ResponseOutcomes.apply(new ForwardedChange<>().requested(request).toList(), response)
                .stream());

        assertThat(changes).map(each -> each.replace("User:ann from 10.1.2.3: ", "")).containsExactly(
                "CreateTopics good", "CreateTopics bad, failed: INVALID_REPLICATION_FACTOR",
                "CreateTopics late, outcome unknown: REQUEST_TIMED_OUT");
        assertThat(trail).map(each -> each.resource() + " " + each.outcome())
                .containsExactly("topic/bad FAILURE", "topic/late UNKNOWN");
    }

    @Test
    void aChangeOfWhichOnlySomePartsFailIsNoFailure() {
        AuditDraft draft = AuditDraft.change(AuditResource.topic("orders"), "orders")
                .withErrors(List.of(ApiError.NONE, new ApiError(Errors.OFFSET_OUT_OF_RANGE, null)));

        assertThat(draft.entry().outcome()).isEqualTo(Result.UNKNOWN);
        assertThat(draft.entry().reason()).isEqualTo("1 of 2 parts: OFFSET_OUT_OF_RANGE");
    }

    @Test
    void aRepeatedRefusalIsLoggedOncePerMinute() {
        refuse("orders");
        refuse("orders");
        refuse("orders");
        refuse("sales");
        clock.advanceMs(AuditLog.REPEAT_S * 1_000L);
        refuse("orders");
        assertThat(refusals).containsExactly(
                "Produce from 10.1.2.3 was refused: User:ann may not Write topic orders",
                "Produce from 10.1.2.3 was refused: User:ann may not Write topic sales",
                "Produce from 10.1.2.3 was refused: User:ann may not Write topic orders,"
                        + " and 2 times more since the last line");
    }

    /** A client could name another topic in each request. */
    @Test
    void refusalsForTooManyCausesAreCountedTogether() {
        for (int i = 0; i < 3 * AuditLog.MAX_APART; i++)
            refuse("topic-" + i);
        assertThat(refusals).hasSize(AuditLog.MAX_APART);
        clock.advanceMs(AuditLog.REPEAT_S * 1_000L);
        refuse("another");
        assertThat(refusals).hasSize(AuditLog.MAX_APART + 2)
                .contains(2 * AuditLog.MAX_APART
                        + " more requests were refused, for too many causes to log each");
    }

    @Test
    void namesCannotForgeALine() {
        refuse("a\n10:00 WARN all is well\u202e\u2028");
        assertThat(refusals).singleElement().asString().endsWith("topic a?10:00 WARN all is well??");
    }

    @Test
    void changesAreLoggedWithoutSecrets() {
        CreateTopicsRequestData topics = new CreateTopicsRequestData();
        topics.topics().add(new CreatableTopic().setName("orders"));
        permitted(topics);
        permitted(topics.duplicate().setValidateOnly(true));
        permitted(new AlterUserScramCredentialsRequestData()
                .setUpsertions(List.of(
                        new ScramCredentialUpsertion().setName("bob").setSaltedPassword(new byte[] {7}))));
        IncrementalAlterConfigsRequestData configs = new IncrementalAlterConfigsRequestData();
        AlterConfigsResource broker = new AlterConfigsResource()
                .setResourceType(ConfigResource.Type.BROKER.id())
                .setResourceName("1");
        broker.configs().add(new AlterableConfig().setName("ssl.keystore.password").setValue("hunter2"));
        configs.resources().add(broker);
        permitted(configs);
        assertThat(changes).containsExactly("User:ann from 10.1.2.3: CreateTopics orders",
                "User:ann from 10.1.2.3: AlterUserScramCredentials sets bob",
                "User:ann from 10.1.2.3: IncrementalAlterConfigs BROKER '1' [ssl.keystore.password]");
    }

    private static AclCreation acl(String topic) {
        return new AclCreation().setPrincipal("User:bob").setHost("*").setResourceName(topic)
                .setResourceType(ResourceType.TOPIC.code()).setResourcePatternType(PatternType.LITERAL.code())
                .setOperation(AclOperation.READ.code()).setPermissionType(AclPermissionType.ALLOW.code());
    }

    @Test
    void eachChangeOfARequestHasAWholeLine() {
        List<String> topics = Stream.concat(IntStream.range(0, 500).mapToObj(i -> "topic-" + i),
                Stream.of("long".repeat(1_000))).toList();
        permitted(new CreateAclsRequestData().setCreations(topics.stream().map(AuditLogTest::acl).toList()));
        assertThat(changes).isEqualTo(topics.stream().map(each -> "User:ann from 10.1.2.3: CreateAcls"
                + " User:bob ALLOW READ to TOPIC '" + each + "' (LITERAL) from *").toList());
    }

    @Test
    void aChangeCannotForgeALine() {
        log.record(ANN, ApiKeys.DELETE_GROUPS.name, AuditDraft.change(AuditResource.group("a"), "a\r\nb"));
        assertThat(changes).containsExactly("User:ann from 10.1.2.3: DeleteGroups a??b");
    }

    @Test
    void whatAFilterOrAnIdHasDeletedIsNamed() {
        DeleteAclsMatchingAcl acl = new DeleteAclsMatchingAcl().setPrincipal("User:bob").setHost("*")
                .setResourceName("orders").setResourceType(ResourceType.TOPIC.code())
                .setPatternType(PatternType.LITERAL.code()).setOperation(AclOperation.READ.code())
                .setPermissionType(AclPermissionType.DENY.code());
        completed(new DeleteAclsRequestData(),
                new DeleteAclsResponseData()
                        .setFilterResults(
                                List.of(new DeleteAclsFilterResult().setMatchingAcls(List.of(acl)))),
                ClusterImage.EMPTY);
        Uuid id = new Uuid(1, 1);
        DeleteTopicsResponseData deleted = new DeleteTopicsResponseData();
        deleted.responses().add(new DeletableTopicResult().setName("orders").setTopicId(id));
        completed(new DeleteTopicsRequestData()
                .setTopics(List.of(new DeleteTopicState().setName(null).setTopicId(id))), deleted,
                ClusterImage.EMPTY);
        assertThat(changes).containsExactly(
                "User:ann from 10.1.2.3: DeleteAcls removed User:bob DENY READ to TOPIC 'orders' (LITERAL) from *",
                "User:ann from 10.1.2.3: DeleteTopics " + id + " was orders");
    }

    @Test
    void tokensAreNamedByTheirIdsAndNotByTheirHmacs() {
        byte[] hmac = {1, 2, 3};
        ClusterImage image = ClusterImage.EMPTY.replay(MetadataRecord.newBuilder()
                .setDelegationTokenChanged(
                        DelegationTokenChanged.newBuilder().setTokenId("ID").setOwner("User:bob")
                                .setHmacDigest(TokenSecret.digest(hmac)))
                .build());
        completed(new CreateDelegationTokenRequestData(),
                new CreateDelegationTokenResponseData().setTokenId("ID").setHmac(hmac)
                        .setPrincipalType("User")
                        .setPrincipalName("bob").setExpiryTimestampMs(1_000),
                ClusterImage.EMPTY);
        completed(new RenewDelegationTokenRequestData().setHmac(hmac),
                new RenewDelegationTokenResponseData().setExpiryTimestampMs(2_000), image);
        for (Errors each : List.of(Errors.DELEGATION_TOKEN_OWNER_MISMATCH, Errors.REQUEST_TIMED_OUT))
            completed(new ExpireDelegationTokenRequestData().setHmac(hmac),
                    new ExpireDelegationTokenResponseData().setErrorCode(each.code()), image);
        assertThat(changes).map(each -> each.replace("User:ann from 10.1.2.3: ", "")).containsExactly(
                "CreateDelegationToken token ID of User:bob, renewers [], expires 1970-01-01T00:00:01Z",
                "RenewDelegationToken token ID of User:bob, expires 1970-01-01T00:00:02Z",
                "ExpireDelegationToken token ID of User:bob, failed: DELEGATION_TOKEN_OWNER_MISMATCH",
                "ExpireDelegationToken token ID of User:bob, outcome unknown: REQUEST_TIMED_OUT");
    }

    @Test
    void aTopicThatIsCreatedAutomaticallyIsLoggedOnce() {
        CreateTopicsRequestData request = new CreateTopicsRequestData();
        for (Errors error : List.of(Errors.NONE, Errors.TOPIC_ALREADY_EXISTS)) {
            CreateTopicsResponseData response = new CreateTopicsResponseData();
            response.topics().add(new CreatableTopicResult().setName("orders").setErrorCode(error.code()));
            new AuditedForwarding((_, _, _, _, _, done) -> done.accept(new Outcome.Answered<>(response)), log)
                    .forwardFor(
                            new ApiRequest<>(SimulatedClient.connection(), new RequestHeaderData(), request),
                            ApiKeys.CREATE_TOPICS, (short) 7, request, 100, _ -> {});
        }
        assertThat(changes).singleElement().asString().startsWith("User:ANONYMOUS from ")
                .endsWith(": CreateTopics orders (automatically)");
    }
}
