package io.tidemark.deploy.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.admin.CommandException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UnreadVariablesTest {
    private static final Map<String, String> SETTINGS = Map.of("listener.name.in-house.ssl.client.auth",
            "required",
            "listener.name.in-house.ssl.truststore.location", "${env:TIDEMARK_SSL_TRUSTSTORE_LOCATION}");

    @ParameterizedTest
    @ValueSource(strings = {"KAKFA_SSL_CLIENT_AUTH", "kafka_ssl_client_auth",
        "TIDEMARK_AUTHORIZER_CLASS_NAME",
        "KAFKA_CFG_SSL_CLIENT_AUTH", "KAFKA_LISTENER_NAME_OUTER__TLS_SSL_CLIENT_AUTH"})
    void anUnreadRestrictionStopsTheNode(String variable) throws Exception {
        assertThatThrownBy(() -> check(variable, "required"))
                .hasMessageStartingWith(variable + " is a security setting");
        assertThat(check(variable, "")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"KAFKA_CFG_CONTROLLER_QUORUM_VOTERS", "KAFKA_CFG_CONTROLLER_QUORUM_VOTER",
        "KAKFA_CONTROLLER_QUORUM_BOOTSTRAP_SERVERS"})
    void unreadControllersStopANodeThatWouldBeAlone(String variable) throws Exception {
        assertThatThrownBy(() -> check(variable, "1@a:9093")).hasMessageContainingAll(variable,
                "cluster of its own");
        assertThat(check(variable, "")).isEmpty();
        assertThat(new UnreadVariables(Map.of(variable, "1@a:9093"),
                Map.of("controller.quorum.voters", "1@a:9093"))
                .check()).hasSizeLessThan(2);
    }

    @Test
    void anotherUnreadKeyCausesAWarningWithoutItsValue() throws Exception {
        assertThat(check("KAFA_SSL_KEY_PASSWORD", "sesame")).singleElement().asString()
                .startsWith("KAFA_SSL_KEY_PASSWORD has no effect").doesNotContain("sesame");
    }

    @ParameterizedTest
    @ValueSource(strings = {"KAFKA_LISTENER_NAME_IN___HOUSE_SSL_CLIENT_AUTH",
        "TIDEMARK_SSL_TRUSTSTORE_LOCATION",
        "CONNECT_SSL_CLIENT_AUTH", "KAFKA2_SSL_CLIENT_AUTH", "TIDEMARK_LOG_DIR", "KAFKA_PORT",
        "KAFKA_HEAP_OPTS", "_"})
    void variablesThatAreReadOrHaveOtherUsesPass(String variable) throws Exception {
        assertThat(check(variable, "required")).isEmpty();
    }

    private static List<String> check(String variable, String value) throws CommandException {
        return new UnreadVariables(Map.of(variable, value), SETTINGS).check();
    }
}
