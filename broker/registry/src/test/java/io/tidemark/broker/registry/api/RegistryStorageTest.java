package io.tidemark.broker.registry.api;

import static io.tidemark.broker.registry.api.SimulatedRegistry.body;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.port.Randomness;
import io.tidemark.sim.QuietLogging;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.Seeds;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(QuietLogging.class)
class RegistryStorageTest {

    private final SimulatedRegistry registry = new SimulatedRegistry();

    @Test
    void recordsHaveConfluentsFormat() {
        registry.register("s", "'int'");
        String guid = registry.field("guid");
        registry.call("PUT /config", "{'compatibility':'FULL'}");
        registry.call("DELETE /subjects/s");
        registry.call("PUT /mode/s", "{'mode':'READONLY'}");

        assertThat(registry.topic.records()).map(each -> each.replace('"', '\'')).containsExactly(
                "{'keytype':'CONTEXT','tenant':'default','context':'.','magic':0} {'tenant':'default','context':'.','maxId':1}",
                "{'keytype':'SCHEMA','subject':'s','version':1,'magic':1} {'subject':'s','version':1,'id':1,'guid':'"
                        + guid + "','schema':'\\'int\\'','deleted':false}",
                "{'keytype':'CONFIG','subject':null,'magic':0} {'subject':null,'compatibilityLevel':'FULL'}",
                "{'keytype':'DELETE_SUBJECT','subject':'s','magic':0} {'subject':'s','version':1}",
                "{'keytype':'MODE','subject':'s','magic':0} {'subject':'s','mode':'READONLY'}");
    }

    @Test
    void anotherRegistrysTopicKeepsItsIdsAndIsFoundByAnySpelling() {
        registry.store("{'keytype':'NOOP','magic':0}", null);
        registry.storeVersion("s", 3, body("{'type': 'int'}", "'id':41"));
        registry.storeVersion("gone", 1, body("'bytes'", "'id':61"));
        registry.store("{'keytype':'DELETE_SUBJECT','subject':'gone','magic':0}", "{'version':1}");
        registry.store("{'keytype':'CLEAR_SUBJECT','subject':'gone','magic':0}", "{}");

        assertThat(registry.call("GET /subjects?deleted=true")).isEqualTo("['s']");
        assertThat(registry.register("s", "'int'")).isEqualTo("41 v3");
        assertThat(registry.register("s", "'long'")).isEqualTo("62 v4");
    }

    @Test
    void aRecordThatCannotBeReadIsSkippedButNeitherItsIdNorItsKeyIsUsedAgain() {
        registry.store("hello", "world");
        registry.storeVersion("s", 1, body("<xml/>", "'id':9", "'schemaType':'XML'"));

        assertThat(registry.register("s", "'int'")).isEqualTo("10 v2");
    }

    @Test
    void aRecordThatIsCopiedInTooLateDoesNotTakeAnAcknowledgedId() {
        registry.register("b", "'int'");

        registry.storeVersion("a", 1, body("'string'", "'id':1"));

        registry.restart(Long.MAX_VALUE);
        assertThat(registry.call("GET /schemas/ids/1/schema")).isEqualTo("'int'");
    }

    @Test
    void aStoredCycleOfReferencesEnds() {
        String toA = "'references':[{'name':'A','subject':'a','version':1}]";
        registry.storeVersion("a", 1,
                body("'B'", "'id':1", "'references':[{'name':'B','subject':'b','version':1}]"));
        registry.storeVersion("b", 1, body("'A'", "'id':2", toA));

        assertThat(registry.register("c", "['null','A']", toA)).isEqualTo("42201");
        assertThat(registry.field("message")).contains("circular");
    }

    @Test
    void anIdIsNotUsedAgainAfterItsRecordsAreCompactedAway() {
        registry.register("s", "'int'");
        registry.call("DELETE /subjects/s");
        registry.call("DELETE /subjects/s?permanent=true");

        registry.restart(Long.MAX_VALUE);

        assertThat(registry.topic.records()).hasSize(1);
        assertThat(registry.register("s", "'string'")).isEqualTo("2 v1");
    }

    @Test
    void anIdIsNotUsedAgainAfterAProducerHasRemovedItsRecord() {
        registry.register("s", "'int'");
        registry.store("{'keytype':'SCHEMA','subject':'s','version':1,'magic':1}", null);
        registry.restart(Long.MAX_VALUE);

        assertThat(registry.register("s", "'string'")).isEqualTo("2 v1");
    }

    @Test
    void recordsThatWereMeantForAnotherTopicTakeNeitherIdsNorMemory() {
        for (int i = 0; i < 20; i++)
            registry.store("{'order':" + i + "}", "{'id':2147483647}");
        registry.restart(2_000);

        assertThat(registry.register("s", "'int'")).isEqualTo("1 v1");
    }

    @Test
    void aRecordThatIsLargerThanAnySchemaIsSkipped() {
        registry.storeVersion("huge", 1, body("x".repeat(9 << 20), "'id':1"));
        registry.storeVersion("s", 1, body("'int'", "'id':2"));

        assertThat(registry.call("GET /subjects")).isEqualTo("['s']");
    }

    @Test
    void compactionChangesNothingThatClientsSee() {
        Seeds.forEach(20, seed -> {
            Randomness random = new SeededRandomness(seed);
            SimulatedRegistry changed = new SimulatedRegistry();
            for (int i = 0; i < 60; i++) {
                String subject = "s" + random.nextInt(2);
                String version = random.nextInt(2) == 0 ? "" : "/versions/" + (1 + random.nextInt(4));
                if (random.nextInt(2) == 0)
                    changed.register(subject, SimulatedRegistry.avro("f" + random.nextInt(6) + "?"));
                else
                    changed.call("DELETE /subjects/" + subject + version + "?permanent="
                            + (random.nextInt(2) == 0));
            }
            String before = changed.call("GET /schemas?deleted=true");

            changed.restart(Long.MAX_VALUE);

            assertThat(changed.call("GET /schemas?deleted=true")).isEqualTo(before);
        });
    }

    @Test
    void aFullBudgetRefusesNewSchemasUntilSomeAreDeleted() {
        registry.register("a", "'int'");
        registry.register("b", "'int'");
        registry.call("PUT /mode", "{'mode':'READONLY'}");
        registry.restart(800);

        assertThat(registry.call("PUT /mode", "{'mode':'READWRITE'}")).contains("READWRITE");
        assertThat(registry.register("a", "'int'")).isEqualTo("1 v1");
        assertThat(registry.register("a", "'long'")).isEqualTo("42209");
        for (String each : List.of("a", "b", "a?permanent=true", "b?permanent=true"))
            registry.call("DELETE /subjects/" + each);
        assertThat(registry.register("a", "'long'")).isEqualTo("2 v1");
    }

    @Test
    void withoutALeaderKnownSchemasAreServedAndNoneIsCalledMissing() {
        registry.register("s", "'int'");
        registry.call("GET /subjects");
        registry.topic.isReachable = false;

        assertThat(registry.call("GET /schemas/ids/1/schema")).isEqualTo("'int'");
        assertThat(registry.register("s", "'int'")).isEqualTo("1 v1");
        assertThat(registry.call("GET /subjects/s/versions/latest/schema")).isEqualTo("'int'");
        assertThat(registry.lastReply.headers()).containsKey("Tidemark-Stale");
        assertThat(List.of(registry.call("GET /schemas/ids/2"), registry.call("GET /subjects/t/versions"),
                registry.register("s", "'long'"), registry.call("DELETE /subjects/s"),
                registry.call("POST /compatibility/subjects/s/versions", body("'long'"))))
                .containsOnly("50004");
    }

    @Test
    void aTopicBeyondTheHeapIsNotLoaded() {
        registry.restart(2_000);
        registry.register("s", "'int'");
        registry.call("GET /subjects");
        registry.storeVersion("copied", 1, body("x".repeat(20_000), "'id':2"));
        registry.storeVersion("later", 1, body("'string'", "'id':3"));

        assertThat(registry.register("s", "'long'")).isEqualTo("50004");
        assertThat(registry.call("GET /schemas/ids/1/schema")).isEqualTo("'int'");
        registry.restart(2_000);
        assertThat(registry.call("GET /subjects")).isEqualTo("50004");
        assertThat(registry.field("message")).contains("does not fit", "larger heap");
        registry.restart(30_000);
        assertThat(registry.register("s", "'long'")).isEqualTo("4 v2");
    }
}
