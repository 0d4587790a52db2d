package io.tidemark.common.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.config.key.NodeKeys;
import io.tidemark.common.config.key.UnsupportedKeyReasons;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IgnoredRestrictionsTest {
    private static final String KAFKA = "org.apache.kafka.common.security.";
    private static final String LISTENERS = """
            listeners=OUTER_TLS://:9092,INNER://:9094,CONTROLLER://:9093
            inter.broker.listener.name=INNER
            listener.security.protocol.map=OUTER_TLS:SSL,INNER:SASL_PLAINTEXT,CONTROLLER:SSL,SSL:SSL,ELSEWHERE:SSL
            """;

    private static void assertRefused(String line) {
        assertThatThrownBy(() -> NodeConfigs.of(LISTENERS, line)).as(line).cause()
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining(line.substring(0, line.indexOf('=')));
    }

    @ParameterizedTest
    @ValueSource(strings = {"sasl.oauthbearer.jwt.validator.class", "sasl.oauthbearer.jwt.retriever.class",
        "ssl.engine.factory.class",
        "security.providers", "create.topic.policy.class.name", "alter.config.policy.class.name",
        "client.quota.callback.class", "authorizer.class.name"})
    void aSecurityClassThatIsNotLoadedStopsTheStart(String key) {
        for (String prefix : new String[] {"", "listener.name.inner.", "listener.name.inner.plain."}) {
            assertRefused(prefix + key + "=com.example.Strict");
            assertThatCode(() -> NodeConfigs.of(LISTENERS, prefix + key + "=")).doesNotThrowAnyException();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"listener.name.outer.ssl.client.auth=required",
        "listener.name.outer.tls.ssl.client.auth=required", "listener.name.ssl.ssl.client.auth=required",
        "listener.name.outer_tls.plain.ssl.client.auth=required",
        "listener.name.inner.ssl.client.auth=required",
        "listener.name.controler.ssl.truststore.location=/ca.pem",
        "listener.name.iner.sasl.enabled.mechanisms=PLAIN",
        "listener.name.inner.plian.connections.max.reauth.ms=60000",
        "listeners.name.outer_tls.ssl.client.auth=required",
        "listener.outer_tls.ssl.client.auth=required", "listener.name.outer_tls.ssl.client.auht=required",
        "ssl.client.authentication=required", "SSL_CLIENT_AUTH=required", "cfg.ssl.client.auth=required",
        "cfg.listener.name.outer_tls.ssl.client.auth=required", "kafka.cfg.authorizer.class.name=x",
        "cfg.listener.security.protocol.map=INNER:PLAINTEXT,OUTER:SSL",
        "plain.sasl.server.callback.handler.class=x",
        "scram-sha-512.connections.max.reauth.ms=60000", "listener=SSL://:9092",
        "cfg.listeners=SASL_PLAINTEXT://:9092", "listener.name.iner.sasl.enabled.mechanisms=GSSAPI",
        "listener.name.iner.max.connections=5", "listener.name.iner.max.connection.creation.rate=5",
        "listener.name.inner.plain.max.connections=5", "listener.name.controller.max.connections=5",
        "max.conections=5", "listener.name.inner.max.connections.per.ip=5",
        "listener.name.inner.max.connections.per.ip.overrides=10.0.0.1:5",
        "authoriser.class.name=x", "authorizer.class=x", "sasl.oauthbearer.expected.audiences=us"})
    void aRestrictionUnderAWrongNameStopsTheStart(String line) {
        assertRefused(line);
    }

    @ParameterizedTest
    @ValueSource(strings = {"principal.builder.class=" + KAFKA + "authenticator.DefaultKafkaPrincipalBuilder",
        "ssl.engine.factory.class=" + KAFKA + "ssl.DefaultSslEngineFactory",
        "listener.name.inner.plain.sasl.server.callback.handler.class=" + KAFKA
                + "plain.internals.PlainServerCallbackHandler",
        "listener.name.elsewhere.ssl.client.auth=required", "listener.name.gone.ssl.client.auth=none",
        "listener.name.gone.ssl.keystore.location=/keys",
        "listener.name.inner.scram-sha-512.connections.max.reauth.ms=9",
        "zookeeper.ssl.truststore.location=/ca",
        "rlmm.config.remote.log.metadata.common.client.ssl.truststore.location=/ca",
        "confluent.metrics.reporter.ssl.truststore.location=/ca", "super.user=User:ann",
        "kafka.rest.client.ssl.truststore.location=/ca", "cfg.zookeeper.ssl.truststore.location=/ca",
        "cfg.listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT",
        "cfg.listeners=PLAINTEXT://:9092",
        "listener.name.gone.connections.max.reauth.ms=0", "listener.name.elsewhere.max.connections=5",
        "listener.name.gone.max.connections=2147483647",
        "listener.name.gone.ssl.principal.mapping.rules=DEFAULT"})
    void whatOpensNothingDoesNot(String line) {
        assertThatCode(() -> NodeConfigs.of(LISTENERS, line)).doesNotThrowAnyException();
    }

    @Test
    void leftoversThatNoListenerOfTheNodeCouldUseOnlyWarn() {
        assertThatCode(() -> NodeConfigs.of("listener.name.gone.ssl.truststore.location=/ca",
                "listener.name.gone.sasl.enabled.mechanisms=PLAIN")).doesNotThrowAnyException();
        assertThatThrownBy(() -> NodeConfigs.of("listener.name.plaintxt.ssl.client.auth=required"))
                .hasMessageContaining("no listener \"plaintxt\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"super.users=User:root", "allow.everyone.if.no.acl.found=false",
        "ssl.client.auth=required", "sasl.enabled.mechanisms=PLAIN",
        "listener.name.plaintext.sasl.enabled.mechanisms=PLAIN"})
    void aRestrictionThatNothingOnTheNodeAppliesStopsTheStart(String line) {
        assertThatThrownBy(() -> NodeConfigs.of(line))
                .hasMessageContainingAll(line.substring(0, line.indexOf('=')), "would have no effect");
    }

    @Test
    void certificatesThatAreRequiredWithoutAPrefixNeedADecisionForEachListenerWithSasl() {
        String withSasl = LISTENERS.replace("OUTER_TLS:SSL", "OUTER_TLS:SASL_SSL");
        String own = "listener.name.outer_tls.ssl.client.auth";

        assertThatThrownBy(() -> NodeConfigs.of(withSasl, "ssl.client.auth=required"))
                .hasMessageContaining(own);
        assertThatCode(() -> NodeConfigs.of(withSasl, "ssl.client.auth=required", own + "=none"))
                .doesNotThrowAnyException();
        assertThat(new DynamicBrokerConfig(NodeConfigs.of(withSasl), Map.of(), Map.of())
                .ignoredRestriction("ssl.client.auth", "required")).isPresent();
    }

    @Test
    void aControllerMayHaveTheLinesOfTheBrokersListeners() {
        String controller = """
                process.roles=controller
                listeners=CONTROLLER://:9093
                listener.security.protocol.map=CONTROLLER:SSL,SSL:SSL
                """;
        assertThatCode(() -> NodeConfigs.of(controller, "listener.name.ssl.ssl.client.auth=required",
                "listener.name.outer.sasl.enabled.mechanisms=PLAIN", "listener.name.outer.max.connections=5",
                "listener.name.outer.max.connection.creation.rate=5")).doesNotThrowAnyException();
        assertThatThrownBy(
                () -> NodeConfigs.of(controller, "listener.name.controler.ssl.truststore.location=/ca"))
                .hasMessageContaining("no listener \"controler\"");
    }

    @Test
    void anIgnoredRestrictionIsReportedWithOtherProblems() {
        assertThatThrownBy(() -> NodeConfigs.of(LISTENERS, "num.partitions=many", "authoriser.class.name=x"))
                .hasMessageContainingAll("num.partitions", "authoriser.class.name");
    }

    @Test
    void aDynamicRestrictionMustReachAListenerOfTheBroker() {
        DynamicBrokerConfig broker = new DynamicBrokerConfig(NodeConfigs.of(LISTENERS), Map.of(), Map.of());
        for (String ignored : new String[] {"sasl.jaas.config", "listener.name.inner.sasl.jaas.config",
            "listener.name.iner.plain.sasl.jaas.config", "listener.name.controller.plain.sasl.jaas.config",
            "listener.name.elsewhere.ssl.client.auth"})
            assertThat(broker.ignoredRestriction(ignored, "required")).as(ignored).isPresent();
        assertThat(broker.ignoredRestriction("listener.name.INNER.plain.sasl.jaas.config", "x")).isEmpty();
        assertThat(broker.ignoredRestriction("listener.name.outer_tls.ssl.client.auth", "required"))
                .isEmpty();
    }

    @Test
    void theListedNamesAreKeys() {
        assertThat(NodeKeys.names()).containsAll(IgnoredRestrictions.RESTRICTING);
        assertThat(UnsupportedKeyReasons.all().keySet())
                .containsAll(IgnoredRestrictions.BUILT_IN_CLASSES.keySet());
    }
}
