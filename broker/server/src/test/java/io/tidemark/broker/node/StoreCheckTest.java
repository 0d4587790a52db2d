package io.tidemark.broker.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.config.DynamicBrokerConfig;
import io.tidemark.common.config.NodeConfigs;
import io.tidemark.common.config.key.SecurityKeys;
import io.tidemark.common.task.Outcome;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class StoreCheckTest {
    private static final String LOCATION = "listener.name.x.ssl.keystore.location";
    private static final String MECHANISMS = "sasl.enabled.mechanisms";

    private final List<ApiMessage> forwarded = new ArrayList<>();
    private final List<Outcome<ApiMessage>> outcomes = new ArrayList<>();
    private final DynamicBrokerConfig inForce = new DynamicBrokerConfig(NodeConfigs.of(),
            Map.of(LOCATION, "/old"),
            Map.of());
    private final StoreCheck check = new StoreCheck(1, (_, _, body, _, _, _) -> forwarded.add(body),
            () -> inForce,
            StoreCheckTest::requireGoodStore, Runnable::run);

    private static void requireGoodStore(DynamicBrokerConfig changed) throws IOException {
        String location = changed.listenerOverride("x", SecurityKeys.SSL_KEYSTORE_LOCATION).orElseThrow()
                .orElseThrow();
        if (!location.equals("/good"))
            throw new IOException("no keys in " + location);
    }

    private void alter(String broker, String key, String value) {
        alter(check, broker, key, OpType.SET, value);
    }

    private void alter(StoreCheck by, String broker, String key, OpType operation, String value) {
        AlterConfigsResource resource = new AlterConfigsResource()
                .setResourceType(ConfigResource.Type.BROKER.id())
                .setResourceName(broker);
        resource.configs().add(new AlterableConfig().setName(key).setValue(value)
                .setConfigOperation(operation.id()));
        IncrementalAlterConfigsRequestData request = new IncrementalAlterConfigsRequestData();
        request.resources().add(resource);
        by.forward(ApiKeys.INCREMENTAL_ALTER_CONFIGS, (short) 1, request, "User:ann", 100, outcomes::add);
    }

    @Test
    void aStoreThatCannotBeUsedIsRefusedWithTheReason() {
        alter("1", LOCATION, "/bad");
        assertThat(forwarded).isEmpty();
        assertThat(outcomes).singleElement().isInstanceOfSatisfying(Outcome.Answered.class, answer -> {
            IncrementalAlterConfigsResponseData response = (IncrementalAlterConfigsResponseData) answer
                    .response();
            assertThat(response.responses()).singleElement().satisfies(each -> {
                assertThat(each.errorCode()).isEqualTo(Errors.INVALID_REQUEST.code());
                assertThat(each.errorMessage()).isEqualTo("no keys in /bad");
            });
        });
    }

    @Test
    void everythingElseIsForwarded() {
        alter("1", LOCATION, "/good");
        alter(check, "2", LOCATION, OpType.DELETE, "");
        alter("1", "max.connections", "5");
        assertThat(forwarded).hasSize(3);
        assertThat(outcomes).isEmpty();
    }

    @Test
    void anotherSpellingOrAnotherBrokerDoesNotAvoidTheCheck() {
        alter("01", LOCATION, "/bad");
        alter("2", LOCATION, "/good");
        assertThat(forwarded).isEmpty();
        assertThat(outcomes).map(Object::toString).satisfiesExactly(
                first -> assertThat(first).contains("no keys in /bad"),
                second -> assertThat(second).contains("send the request to that broker"));
    }

    private List<Map<String, String>> validated(Consumer<StoreCheck> change) {
        List<Map<String, String>> seen = new ArrayList<>();
        change.accept(new StoreCheck(1, (_, _, _, _, _, _) -> {},
                () -> inForce.with(Map.of(MECHANISMS, Optional.of("PLAIN,SCRAM-SHA-512"))),
                changed -> seen.add(changed.ownValues()), Runnable::run));
        return seen;
    }

    @Test
    void theOlderAlterConfigsIsCheckedWithTheKeysThatItDeletes() {
        AlterConfigsRequestData.AlterConfigsResource resource = new AlterConfigsRequestData.AlterConfigsResource()
                .setResourceType(ConfigResource.Type.BROKER.id()).setResourceName("1");
        resource.configs()
                .add(new AlterConfigsRequestData.AlterableConfig().setName("max.connections").setValue("5"));
        AlterConfigsRequestData request = new AlterConfigsRequestData();
        request.resources().add(resource);
        assertThat(validated(
                by -> by.forward(ApiKeys.ALTER_CONFIGS, (short) 2, request, "User:ann", 100, _ -> {})))
                .containsExactly(Map.of("max.connections", "5"));
    }

    @Test
    void aListIsCheckedAsItWillBe() {
        assertThat(validated(by -> {
            alter(by, "1", MECHANISMS, OpType.SUBTRACT, "PLAIN");
            alter(by, "1", MECHANISMS, OpType.APPEND, "OAUTHBEARER");
        })).map(each -> each.get(MECHANISMS)).containsExactly("SCRAM-SHA-512",
                "PLAIN,SCRAM-SHA-512,OAUTHBEARER");
    }

    @Test
    void aConnectionLimitMustNameAListener() {
        alter("1", "listener.name.typo.max.connections", "5");
        alter("1", "listener.name.ssl.max.connection.creation.rate", "5");
        assertThat(forwarded).isEmpty();
        assertThat(outcomes).hasSize(2).allMatch(each -> each.toString().contains("has no listener"));

        alter("1", "listener.name.plaintext.max.connections", "5");
        alter(check, "1", "listener.name.typo.max.connections", OpType.DELETE, "");
        assertThat(forwarded).hasSize(2);
    }

    @Test
    void aRestrictionOrASecretThatWouldHaveNoEffectIsRefused() {
        alter("1", "listener.name.typo.ssl.client.auth", "required");
        alter("1", "listener.name.plaintext.ssl.key.password", "${env:MISSING}");
        assertThat(forwarded).isEmpty();
        assertThat(outcomes.toString()).contains("has no listener", "Failed to resolve");
    }
}
