package io.tidemark.common.audit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.audit.AuditEntry.Kind;
import io.tidemark.common.audit.AuditEntry.Result;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AuditJsonTest {
    private static final AuditActor ANN = new AuditActor("User:ann", "10.1.0.7");
    private static final String CHANGE = """
            {"specversion":"1.0","id":"3-41","source":"/tidemark/c1","type":"io.tidemark.audit.change",\
            "time":"2027-01-09T10:15:30.120Z","subject":"topic/orders","datacontenttype":"application/json",\
            "data":{"user":"User:ann","address":"10.1.0.7","node":2,"action":"IncrementalAlterConfigs",\
            "resource":{"type":"topic","name":"orders"},"outcome":"success","old":{"retention.ms":"7"},\
            "new":{"retention.ms":"1"},"count":1}}""";

    private static AuditEvent event(AuditEntry entry) {
        return new AuditEvent("3-41", "c1", 2, Instant.parse("2027-01-09T10:15:30.120Z"), entry);
    }

    @Test
    void anEventHasThePublishedFormat() {
        AuditEvent event = event(
                AuditEntry.of(Kind.CHANGE, ANN, "IncrementalAlterConfigs", AuditResource.topic("orders"))
                        .withValues(Map.of("retention.ms", "7"), Map.of("retention.ms", "1")));

        assertThat(new String(AuditJson.write(event), UTF_8)).isEqualTo(CHANGE);
        assertThat(AuditJson.read(CHANGE.getBytes(UTF_8))).contains(event);
    }

    @Test
    void aWholeSecondHasItsMillisecondsToo() {
        AuditEvent event = new AuditEvent("3-41", "c1", 2, Instant.parse("2027-01-09T10:15:30Z"),
                AuditEntry.of(Kind.READ, ANN, "Fetch", AuditResource.topic("orders")));

        assertThat(new String(AuditJson.write(event), UTF_8)).contains("10:15:30.000Z");
    }

    @Test
    void namesStayTextOnOneLine() {
        String name = "a\"},\n\u0000\ud83d \u00e9";
        AuditEvent event = event(AuditEntry.of(Kind.REFUSAL, new AuditActor(name, ""), "JoinGroup",
                AuditResource.group(name)).withOutcome(Result.DENIED, name).withDetails(Map.of("a\"", name))
                .withCount(7));

        byte[] json = AuditJson.write(event);

        assertThat(json).doesNotContain('\n');
        assertThat(AuditJson.read(json)).contains(event);
    }

    @Test
    void otherBytesAreNoEvent() {
        for (String each : List.of("", "null", "[1]", "{", "{}",
                CHANGE.replace("audit.change", "audit.other"),
                CHANGE.replace("2027-", "")))
            assertThat(AuditJson.read(each.getBytes(UTF_8))).as(each).isEmpty();
    }
}
