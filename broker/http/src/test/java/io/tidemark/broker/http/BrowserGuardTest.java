package io.tidemark.broker.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.tidemark.common.config.NodeConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which headers show that a request may come from a foreign web page. */
class BrowserGuardTest {

    @Test
    void theHostIsCheckedWhateverTheClientClaimsToBe(@TempDir Path directory) throws Exception {
        NodeConfig config = TestHttpNode.config(directory, "BROKERS:PLAINTEXT",
                "http.listener=http://0.0.0.0:8081");
        RequestHead request = new RequestHead("GET", List.of(), Map.of(),
                Map.of("host", "other.example", "user-agent", "Java/25"));

        assertThatThrownBy(() -> new BrowserGuard(config, HttpEndpoint.of(config)).check(request.headers()))
                .hasMessageContaining("Host");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | http://127.0.0.1 | host=localhost:8081 origin=http://localhost:8081
            true  | http://127.0.0.1 | host=[::1]:8081
            false | http://127.0.0.1 | host=other.example:8081
            false | http://127.0.0.1 | host=127.0.0.1.other.example
            false | http://127.0.0.1 | host=other.example x-forwarded-for=127.0.0.1
            false | http://127.0.0.1 | host=other.example via=proxy
            true  | http://127.0.0.1 | host=Proxy.example origin=https://proxy.example
            true  | http://127.0.0.1 | host=127.0.0.1:8081 origin=https://proxy.example
            true  | http://127.0.0.1 | host=127.0.0.1:8081 origin=https://other.example sec-fetch-site=same-origin
            false | http://127.0.0.1 | host=localhost:8081 origin=http://localhost:3000
            false | http://127.0.0.1 | host=localhost:8081 origin=null
            true  | http://0.0.0.0   | host=tidemark-1:8081 user-agent=Mozilla/5.0
            true  | http://0.0.0.0   | host=tidemark.prod.svc.cluster.local.:8081
            false | http://0.0.0.0   | host=other.example.:8081
            false | http://0.0.0.0   | host=other.example user-agent=Java/25
            false | http://0.0.0.0   | host=other.example user-agent=Mozilla/5.0
            false | http://0.0.0.0   | host=other.example origin=http://other.example
            true  | https://0.0.0.0  | host=other.example origin=https://other.example
            false | https://0.0.0.0  | host=kafka.example origin=https://other.example
            """)
    void foreignPagesAreRefusedAndOtherClientsPass(boolean passes, String url, String headers,
            @TempDir Path directory)
            throws Exception {
        NodeConfig config = TestHttpNode.config(directory, "BROKERS:PLAINTEXT",
                "http.allowed.hosts=proxy.example\nhttp.listener=" + url + ":8081");
        BrowserGuard guard = new BrowserGuard(config, HttpEndpoint.of(config));
        Throwable thrown = catchThrowable(() -> guard.check(Stream.of(headers.split(" "))
                .map(each -> each.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]))));
        if (passes)
            assertThat(thrown).isNull();
        else
            assertThat(thrown).hasMessageContaining("http.allowed.hosts");
    }
}
