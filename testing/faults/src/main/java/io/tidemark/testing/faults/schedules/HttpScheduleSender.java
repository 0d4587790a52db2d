package io.tidemark.testing.faults.schedules;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.testing.faults.client.HttpRecordsClient;
import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpConnectTimeoutException;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Writes each record with a request to the next broker, as behind a load balancer. */
final class HttpScheduleSender implements ScheduleSender {
    private static final int THREADS = 24;
    private static final String TEXT = "application/vnd.kafka.text.v2+json";
    private static final int UNAVAILABLE = 503;

    private final HttpRecordsClient http;
    private final AtomicInteger turn = new AtomicInteger();

    HttpScheduleSender(HttpRecordsClient http) {
        this.http = http;
    }

    @Override
    public String name() {
        return "http";
    }

    @Override
    public int threads() {
        return THREADS;
    }

    @Override
    public WriteOutcome send(String topic, String key, @Nullable String value, Map<String, String> headers)
            throws InterruptedException {
        Map<String, Object> record = new HashMap<>(Map.of("key", key, "headers", headers.entrySet().stream()
                .map(each -> Map.of("name", each.getKey(), "value", base64(each.getValue()))).toList()));
        if (value != null)
            record.put("value", value);
        try {
            return outcomeOf(http.post(http.broker(turn.getAndIncrement()), "/topics/" + topic, TEXT,
                    Map.of("records", List.of(record))).status());
        } catch (ConnectException | HttpConnectTimeoutException notSent) {
            return WriteOutcome.REFUSED;
        } catch (IOException noResponse) {
            return WriteOutcome.UNKNOWN;
        }
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    /** The OpenAPI file promises that 503 has had no effect. */
    private static WriteOutcome outcomeOf(int status) {
        if (status == HttpRecordsClient.OK)
            return WriteOutcome.ACKNOWLEDGED;
        return status / 100 == 4 || status == UNAVAILABLE ? WriteOutcome.REFUSED : WriteOutcome.UNKNOWN;
    }
}
