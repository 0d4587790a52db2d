package io.tidemark.broker.rest.read;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.http.HttpReply;
import io.tidemark.broker.http.RequestHead;
import io.tidemark.broker.rest.call.RestError;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ReadRoutesTest {
    private static HttpReply refusal(String accepted, int status) {
        return ReadRoutes.refusal(
                new RequestHead("GET", List.of("topics", "news", "records"), Map.of(),
                        Map.of("accept", accepted)),
                new RestError(status, status, "No room."));
    }

    @Test
    void onlyATemporaryRefusalOfAStreamIsAnEvent() {
        for (int status : List.of(429, 503)) {
            HttpReply reply = refusal("text/event-stream", status);
            assertThat(reply.status()).isEqualTo(200);
            assertThat(UTF_8.decode(reply.body()).toString()).isEqualTo(
                    "retry: 3000\nevent: problem\ndata: {\"error_code\":" + status
                            + ",\"message\":\"No room.\"}\n\n");
        }
        assertThat(refusal("text/event-stream", 401).status()).isEqualTo(401);
        assertThat(refusal("application/json", 503).status()).isEqualTo(503);
    }
}
