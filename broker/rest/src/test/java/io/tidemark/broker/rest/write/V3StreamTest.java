package io.tidemark.broker.rest.write;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.http.BodyParts.PartAnswer;
import io.tidemark.broker.http.HttpReply;
import io.tidemark.broker.http.RequestHead;
import io.tidemark.broker.rest.call.JsonReplies;
import io.tidemark.broker.rest.call.RestError;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class V3StreamTest {
    private static String record(String json) {
        return "{\"value\":{\"type\":\"JSON\",\"data\":" + json + "}}";
    }

    /** Returns the lines of the reply to a body that arrives so many bytes at a time. A written record's is its value. */
    private static List<String> serve(String body, int step) {
        V3Stream stream = new V3Stream();
        ByteBuffer input = ByteBuffer.wrap(body.getBytes(UTF_8)).limit(0);
        List<String> lines = new ArrayList<>();
        while (true) {
            boolean isLast = input.limit() == input.capacity();
            int length = stream.next(input, isLast);
            if (length == 0 && isLast)
                return lines;
            if (length == 0) {
                input.limit(Math.min(input.capacity(), input.limit() + step));
                continue;
            }
            Optional<PartAnswer> answer = stream.answer(write(Utils.toArray(input, length)));
            if (answer.isEmpty())
                continue;
            input.position(input.position() + length);
            lines.addAll(List.of(Utils.utf8(answer.get().bytes()).split("\r\n")));
            if (answer.get().isFatal())
                return lines;
        }
    }

    private static HttpReply write(byte[] part) {
        try {
            return JsonReplies.of(null, UTF_8.encode(new V3Body("t").read(part).stream()
                    .map(each -> Utils.utf8(each.encode(0, Map.of(), 0).value))
                    .collect(Collectors.joining("\n"))));
        } catch (RestError e) {
            return JsonReplies.failure(e);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 7, 100_000})
    void eachRecordGetsItsLineHoweverTheBodyIsCut(int step) {
        List<String> values = List.of("\"}}\"", "\"\\\"{ä\"", "\"\\\\\"", "{\"a\":[{}]}");
        String valid = values.stream().map(V3StreamTest::record).collect(Collectors.joining(" \r\n"));

        List<String> lines = serve("\uFEFF" + valid + "{\"vaule\":1}" + valid + "\n", step);

        assertThat(lines).hasSize(9).startsWith(values.toArray(String[]::new))
                .endsWith(values.toArray(String[]::new));
        assertThat(lines.get(4)).contains("422", "/vaule is unknown");
    }

    @ParameterizedTest
    @ValueSource(strings = {"x", "[", "{\"a\" 1}", "{\"value\":\"cut\n", "{\"value\":{\"data\":"})
    void malformedJsonEndsTheStreamAfterTheRecordsBeforeIt(String malformed) {
        for (int step : List.of(1, 1_000))
            assertThat(serve(record("1") + malformed + record("2"), step)).satisfiesExactly(
                    first -> assertThat(first).isEqualTo("1"),
                    second -> assertThat(second).contains(":400,"));
    }

    @Test
    void aWriteInDoubtIsNotRepeatedAndFailsEachOfItsRecords() {
        V3Stream stream = new V3Stream();
        stream.next(UTF_8.encode("{}{}{}"), false);

        PartAnswer answer = stream.answer(JsonReplies.failure(RestError.inDoubt("Late."))).orElseThrow();

        assertThat(Utils.utf8(answer.bytes()).lines()).hasSize(3).allMatch(each -> each.contains("504"));
    }

    @Test
    void aRequestWithAnIdempotencyKeyIsNotCutSinceItsPartsWouldShareTheKey() {
        List<String> path = List.of("v3", "clusters", "c", "topics", "t", "records");

        assertThat(V3Stream.of(new RequestHead("POST", path, Map.of(), Map.of()))).isPresent();
        assertThat(V3Stream.of(new RequestHead("POST", path, Map.of(), Map.of("idempotency-key", "k"))))
                .isEmpty();
    }
}
