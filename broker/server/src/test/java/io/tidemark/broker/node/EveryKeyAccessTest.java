package io.tidemark.broker.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.access.ClusterRight;
import io.tidemark.broker.access.GrantedRights;
import io.tidemark.broker.api.AccessDecision;
import io.tidemark.broker.api.ApiRouter;
import io.tidemark.broker.net.Responder;
import io.tidemark.broker.net.SimulatedClient;
import io.tidemark.common.access.AccessRight;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.wire.DecodedRequest;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.requests.AbstractResponse;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sends a request of every served key and version as a client that may nothing. */
class EveryKeyAccessTest {
    private static final Set<Errors> REFUSALS = Set.of(Errors.TOPIC_AUTHORIZATION_FAILED,
            Errors.GROUP_AUTHORIZATION_FAILED, Errors.CLUSTER_AUTHORIZATION_FAILED,
            Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED, Errors.DELEGATION_TOKEN_AUTHORIZATION_FAILED,
            Errors.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED);

    /** The keys that need no right, each with the reason. */
    private static final Map<ApiKeys, String> FOR_EVERYBODY = Map.of(
            ApiKeys.API_VERSIONS, "a client has to know what it can send",
            ApiKeys.SASL_HANDSHAKE, "it comes before the client has a name",
            ApiKeys.SASL_AUTHENTICATE, "it comes before the client has a name",
            ApiKeys.DESCRIBE_CLUSTER, "a client has to find the brokers",
            ApiKeys.LIST_GROUPS, "it lists only what the client may describe",
            ApiKeys.LIST_TRANSACTIONS, "it lists only what the client may describe",
            ApiKeys.GET_TELEMETRY_SUBSCRIPTIONS, "it is about the client itself",
            ApiKeys.PUSH_TELEMETRY, "it is about the client itself");

    private static final Uuid TOPIC = new Uuid(5, 5);

    @TempDir
    Path root;

    private UnstartedServices services;
    private ApiRouter router;

    @BeforeEach
    void createServices() throws Exception {
        services = new UnstartedServices(root, ClusterImage.EMPTY.replay(Events.topic(TOPIC, "secret")));
        router = services.get().router();
    }

    @AfterEach
    void close() throws InterruptedException {
        services.close();
    }

    @Test
    void whoMayNothingIsRefusedEverything() throws Exception {
        SoftAssertions all = new SoftAssertions();
        for (ApiKeys key : ApiKeys.values()) {
            for (short version = 0; version <= key.latestVersion(false); version++) {
                if (router.serves(key, version) && !FOR_EVERYBODY.containsKey(key))
                    all.assertThat(errors(router, key, version)).as("%s version %s", key, version)
                            .containsAnyElementsOf(REFUSALS);
            }
        }
        all.assertAll();
        assertThat(FOR_EVERYBODY.keySet()).allMatch(key -> router.serves(key, key.oldestVersion()));
    }

    @Test
    @SuppressWarnings("unchecked") // Such a rule reads nothing of a request.
    void aRightToTheClusterCountsForTheWholeRequestInEachVersion() {
        assertThat(router.handlers().filter(each -> each.accessRule() instanceof ClusterRight)).isNotEmpty()
                .allSatisfy(each -> {
                    var rule = (ClusterRight<ApiMessage, ApiMessage>) each.accessRule();
                    ApiMessage request = each.key().messageType.newRequest();
                    for (short version : each.key().allVersions()) {
                        assertThat(GrantedRights.decide(rule, version, request,
                                GrantedRights.of(AccessRight.onCluster(rule.operation()))))
                                .isInstanceOf(AccessDecision.Granted.class);
                        assertThat(GrantedRights.decide(rule, version, request, GrantedRights.of()))
                                .as("%s %d", each.key(), version).isInstanceOf(AccessDecision.Refused.class);
                    }
                });
    }

    /** The excepted key is sent by brokers alone. */
    @Test
    void everyKeyThatAltersCreatesOrDeletesIsAudited() {
        assertThat(router.handlers().filter(each -> each.auditRule().isEmpty()).map(each -> each.key().name)
                .filter(each -> each
                        .matches(".*(Alter|Create|Delete|Renew|Expire|Elect|Unregister|Marker).*")))
                .containsExactly("DeleteShareGroupState");
    }

    private static Set<Errors> errors(ApiRouter router, ApiKeys key, short version) throws Exception {
        CompletableFuture<ApiMessage> response = new CompletableFuture<>();
        RequestHeaderData header = new RequestHeaderData().setRequestApiKey(key.id)
                .setRequestApiVersion(version);
        router.onRequest(SimulatedClient.connection(),
                new DecodedRequest.Request(key, header, request(key, version), 0, false),
                new Responder<>() {
                    @Override
                    public void respond(ApiMessage message) {
                        response.complete(message);
                    }

                    @Override
                    public void respondNothing() {
                        response.completeExceptionally(new AssertionError(key + " has no response"));
                    }

                    @Override
                    public void closeConnection() {
                        response.completeExceptionally(new AssertionError(key + " closes the connection"));
                    }
                });
        ApiMessage received = response.get(5, TimeUnit.SECONDS);
        // Old versions of DescribeLogDirs have no field for the error, and list nothing.
        if (received instanceof DescribeLogDirsResponseData directories && directories.results().isEmpty())
            return Set.of(Errors.forCode(directories.errorCode()));
        ByteBufferAccessor bytes = MessageUtil.toByteBufferAccessor(received, version);
        return AbstractResponse.parseResponse(key, bytes, version).errorCounts().keySet();
    }

    /** Metadata has topic ids from version 10 on, but can be requested by them only from version 12 on. */
    private static ApiMessage request(ApiKeys key, short version) {
        boolean isInvalidWithId = key == ApiKeys.METADATA && version < 12;
        return new FilledRequest("secret", isInvalidWithId ? Uuid.ZERO_UUID : TOPIC).of(key, version);
    }
}
