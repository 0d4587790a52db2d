package io.tidemark.broker.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Where the listener binds, and whose security it shares. */
class HttpEndpointTest {
    @TempDir
    Path directory;

    private HttpEndpoint endpoint(String protocols, String url, String more) throws Exception {
        return HttpEndpoint
                .of(TestHttpNode.config(directory, protocols, "http.listener=" + url + "\n" + more));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            BROKERS:PLAINTEXT                                        | BROKERS | 127.0.0.1 | ''
            BROKERS:SASL_SSL                                         | BROKERS | 0.0.0.0   | ''
            BROKERS:SSL                                              | BROKERS | 127.0.0.1 | ssl.client.auth=requested
            BROKERS:SSL                                              | BROKERS | 0.0.0.0   | ssl.client.auth=required
            BROKERS:SASL_SSL,A:SASL_PLAINTEXT                        | A       | 0.0.0.0   | ''
            BROKERS:PLAINTEXT,A:PLAINTEXT,B:SSL,C:SASL_PLAINTEXT     | C       | 0.0.0.0   | ''
            BROKERS:SSL,A:SSL,B:SASL_SSL,C:SASL_SSL                  | B       | 0.0.0.0   | listener.name.a.ssl.client.auth=required
            BROKERS:SASL_SSL,A:PLAINTEXT                             | A       | 127.0.0.1 | http.security.listener.name=a
            """)
    void itFollowsTheMostSecureClientListenerAndLeavesLoopbackOnlyWithLogins(String protocols,
            String listener,
            String host, String more) throws Exception {
        HttpEndpoint endpoint = endpoint(protocols, "https://:8081", more);
        assertThat(endpoint.securedAs().name()).isEqualTo(listener);
        assertThat(endpoint.host()).isEqualTo(host);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            BROKERS:SASL_SSL,A:PLAINTEXT | ''                                             | name to BROKERS or A.
            BROKERS:SASL_SSL             | http.security.listener.name=CONTROLLER         | not a listener for clients
            BROKERS:SSL                  | ssl.client.auth=required                       | begin it with https://
            BROKERS:SASL_SSL             | listener.name.brokers.ssl.client.auth=required | begin it with https://
            """)
    void settingsThatCouldAdmitMoreClientsStopTheStart(String protocols, String more, String remedy) {
        assertThatThrownBy(() -> endpoint(protocols, "http://:8081", more)).hasMessageContaining(remedy);
    }

    @ParameterizedTest
    @ValueSource(strings = {"BROKERS:SASL_SSL", "BROKERS:SASL_PLAINTEXT"})
    void withoutAHostPasswordsInTheClearStayOnLoopback(String protocols) throws Exception {
        assertThat(endpoint(protocols, "http://:8081", "").host()).isEqualTo("127.0.0.1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"http://0.0.0.0:8081", "https://kafka-1:443", "http://[::1]:8081"})
    void aGivenHostIsKept(String url) throws Exception {
        assertThat(endpoint("BROKERS:PLAINTEXT", url, "")).hasToString(url);
    }

    @ParameterizedTest
    @ValueSource(strings = {"localhost:8081", "http://localhost", "ftp://:21", "http://:65536",
        "http://:1,http://:2"})
    void aMalformedUrlIsRefusedWithTheRightForm(String url) {
        assertThatThrownBy(() -> endpoint("BROKERS:PLAINTEXT", url, ""))
                .hasMessageContaining("https://HOST:PORT");
    }
}
