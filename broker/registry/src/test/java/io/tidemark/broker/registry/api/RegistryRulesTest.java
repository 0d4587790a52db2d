package io.tidemark.broker.registry.api;

import static io.tidemark.broker.registry.api.SimulatedRegistry.avro;
import static io.tidemark.broker.registry.api.SimulatedRegistry.body;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.schema.SchemaLimits;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RegistryRulesTest {

    private static final String LIST_OF_R = "{'type':'array','items':'R'}";
    private static final String TO_BASE = "'references':[{'name':'R','subject':'base','version':-1}]";

    private final SimulatedRegistry registry = new SimulatedRegistry();

    @Test
    void equalSchemasShareAnIdWithinTheirContext() {
        assertThat(registry.register("a", "'int'")).isEqualTo("1 v1");
        assertThat(registry.register("a", "'long'")).isEqualTo("2 v2");
        assertThat(registry.register("a", "{ 'type': 'int' }")).isEqualTo("1 v1");
        assertThat(registry.register("b", "'long'")).isEqualTo("2 v1");
        assertThat(registry.register(":.lab:c", "'long'")).isEqualTo("1 v1");

        assertThat(registry.call("GET /schemas/ids/2/subjects")).isEqualTo("['a','b']");
        assertThat(registry.call("GET /schemas/ids/1/schema")).isEqualTo("'int'");
        assertThat(registry.call("GET /schemas/ids/1/schema?subject=c")).isEqualTo("'long'");
        assertThat(registry.call("GET /contexts/.lab/schemas/ids/2")).isEqualTo("40403");
        assertThat(registry.call("GET /subjects?offset=0&limit=2")).isEqualTo("[':.lab:c','a']");
        assertThat(registry.call("GET /contexts/lab/subjects")).isEqualTo("[':.lab:c']");
    }

    @ParameterizedTest
    @CsvSource({"NONE,true,true", "BACKWARD,true,true", "BACKWARD_TRANSITIVE,false,true",
        "FORWARD,true,false",
        "FORWARD_TRANSITIVE,true,false", "FULL,true,false", "FULL_TRANSITIVE,false,false"})
    void theLevelSelectsDirectionAndVersions(String level, boolean mayDropDefault, boolean mayDropField) {
        registry.register("s", avro("a"));
        registry.register("s", avro("a", "b?"));
        registry.call("PUT /config", "{'compatibility':'" + level + "'}");

        assertThat(registry.call("POST /compatibility/subjects/s/versions", body(avro("a", "b"))))
                .isEqualTo("{'is_compatible':" + mayDropDefault + "}");
        assertThat(registry.register("s", avro("b?"))).isEqualTo(mayDropField ? "3 v3" : "40901");
    }

    @Test
    void aRefusalNamesTheField() {
        registry.register("s", avro("a"));

        assertThat(registry.register("s", avro("a", "price"))).isEqualTo("40901");
        assertThat(registry.field("message")).contains("price", "version 1", "BACKWARD");
    }

    @Test
    void onlyWhatIsSoftDeletedCanBeDeletedPermanently() {
        registry.register("s", "'int'");
        registry.register("s", "'long'");

        assertThat(registry.call("DELETE /subjects/s/versions/latest?permanent=true")).isEqualTo("40407");
        assertThat(registry.call("DELETE /subjects/s/versions/latest")).isEqualTo("2");
        assertThat(registry.call("DELETE /subjects/s?permanent=true")).isEqualTo("40405");
        assertThat(registry.call("GET /subjects/s/versions?deletedOnly=true")).isEqualTo("[2]");
        assertThat(registry.call("GET /schemas/ids/2/schema")).isEqualTo("'long'");
        assertThat(registry.register("s", "'long'")).isEqualTo("2 v3");
        assertThat(registry.call("DELETE /subjects/s")).isEqualTo("[1,3]");
        assertThat(registry.call("GET /subjects/s/versions/latest")).isEqualTo("40401");
        assertThat(registry.call("DELETE /subjects/s?permanent=true")).isEqualTo("[1,3]");
        assertThat(registry.call("GET /subjects?deleted=true")).isEqualTo("[]");
    }

    @Test
    void aReferencedVersionStaysAsLongAsItsReferrerCanBeRead() {
        assertThat(registry.register("list", LIST_OF_R, TO_BASE)).isEqualTo("42201");
        registry.register("base", avro("a"));
        assertThat(registry.register("list", LIST_OF_R, TO_BASE)).isEqualTo("2 v1");
        assertThat(registry.register("list", "{'type':'array','items':" + avro("a") + "}")).isEqualTo("2 v1");

        assertThat(registry.call("GET /subjects/base/versions/1/referencedby")).isEqualTo("[2]");
        assertThat(registry.call("DELETE /subjects/base")).isEqualTo("42206");
        registry.call("DELETE /subjects/list");
        assertThat(registry.call("DELETE /subjects/base")).isEqualTo("[1]");
        assertThat(registry.call("DELETE /subjects/base?permanent=true")).isEqualTo("42206");
        registry.register("base", avro("a"));
        assertThat(registry.call("GET /schemas/ids/2/schema?format=resolved")).contains(avro("a"));
    }

    @Test
    void anImportKeepsIdsAndReplacesNothing() {
        registry.register("old", "'int'");
        assertThat(registry.register("s", "'long'", "'id':50")).isEqualTo("42205");
        assertThat(registry.call("PUT /mode", "{'mode':'IMPORT'}")).isEqualTo("42205");
        registry.call("PUT /mode?force=true", "{'mode':'import'}");

        assertThat(registry.register("s", "'long'", "'id':50", "'version':7")).isEqualTo("50 v7");
        assertThat(registry.register("s", "'long'", "'id':50", "'version':7")).isEqualTo("50 v7");
        assertThat(registry.register("s", "'bytes'", "'id':1")).isEqualTo("42205");
        assertThat(registry.register("s", "'bytes'", "'id':51", "'version':7")).isEqualTo("42205");
        assertThat(registry.register("s", "'bytes'")).isEqualTo("42205");
        registry.call("DELETE /mode");
        assertThat(registry.register("s", "'double'")).isEqualTo("51 v8");
    }

    @Test
    void anImportKeepsAGuidUnlessAnotherSchemaHasIt() {
        String guid = "00000000-0000-0000-0000-000000000007";
        registry.call("PUT /mode", "{'mode':'IMPORT'}");

        registry.register("s", "{'type':'int'}", "'id':1", "'guid':'" + guid + "'");

        assertThat(registry.register("t", "'long'", "'id':2", "'guid':'" + guid + "'")).isEqualTo("42205");
        assertThat(registry.call("GET /schemas/guids/" + guid + "/ids"))
                .isEqualTo("[{'context':'.','id':1}]");
    }

    @Test
    void anImportIsNotNormalized() {
        String schema = "{'type':'int','z':1,'a':2}";
        registry.call("PUT /config", "{'normalize':true}");
        registry.call("PUT /mode", "{'mode':'IMPORT'}");

        registry.register("s", schema, "'id':1");

        assertThat(registry.call("GET /schemas/ids/1/schema")).isEqualTo(schema);
    }

    @Test
    void aReadOnlyRegistryStillAnswersKnownSchemas() {
        registry.register("s", "'int'");
        registry.call("PUT /mode/s", "{'mode':'READWRITE'}");
        registry.call("PUT /mode", "{'mode':'READONLY_OVERRIDE'}");

        assertThat(registry.register("s", "'int'")).isEqualTo("1 v1");
        assertThat(List.of(registry.register("s", "'long'"), registry.call("DELETE /subjects/s"),
                registry.call("DELETE /subjects/s/versions/1"),
                registry.call("PUT /config/s", "{'normalize':true}")))
                .containsOnly("42205");
    }

    @Test
    void anAliasIsFollowedExceptByDeletions() {
        registry.call("PUT /config/short", "{'alias':'long'}");

        registry.register("short", "'int'");

        assertThat(registry.call("DELETE /subjects/short")).isEqualTo("40401");
        assertThat(registry.call("GET /subjects")).isEqualTo("['long']");
    }

    @Test
    void aNewVersionKeepsTheRulesOfItsPredecessorAndGetsThoseOfTheConfig() {
        registry.register("s", "'int'", "'ruleSet':{'domainRules':[{'name':'encrypt'}]}");
        assertThat(registry.register("s", "'int'")).isEqualTo("1 v1");
        registry.call("PUT /config", "{'overrideRuleSet':{'domainRules':[{'name':'check'}]}}");

        assertThat(registry.register("s", "'int'")).isEqualTo("2 v2");
        assertThat(registry.register("s", "'int'")).isEqualTo("2 v2");
        assertThat(registry.call("GET /schemas/ids/2")).contains("[{'name':'encrypt'},{'name':'check'}]");
    }

    @Test
    void versionsAreComparedWithinTheirCompatibilityGroup() {
        registry.call("PUT /config/s", "{'compatibilityGroup':'major'}");
        registry.register("s", "'int'", "'metadata':{'properties':{'major':'1','team':'a'}}");

        assertThat(registry.register("s", "'string'")).isEqualTo("40901");
        assertThat(registry.register("s", "'string'", "'metadata':{'properties':{'major':'2','team':'a'}}"))
                .isEqualTo("2 v2");
        assertThat(registry.call("GET /subjects/s/metadata?key=team&value=a&key=major&value=1"))
                .contains("'version':1");
    }

    @Test
    void badInputIsRefusedAndNothingIsWritten() {
        assertThat(registry.call("GET /unknown")).isEqualTo("404");
        assertThat(registry.call("GET /schemas/ids/first")).isEqualTo("404");
        assertThat(registry.call("PATCH /subjects")).isEqualTo("405");
        assertThat(registry.call("GET /subjects?limit=many")).isEqualTo("400");
        assertThat(registry.call("GET /subjects/s/versions/first")).isEqualTo("42202");
        assertThat(registry.call("PUT /config", "{'compatibilty':'NONE'}")).isEqualTo("42203");
        assertThat(registry.call("PUT /mode", "{}")).isEqualTo("42204");
        assertThat(registry.call("POST /subjects/s/versions", "{'schema':{'type':'int'}}")).isEqualTo("400");
        assertThat(registry.call("POST /subjects/s/versions", "{}")).isEqualTo("42201");
        assertThat(registry.register("s", "'int'", "'schemaType':'XML'")).isEqualTo("42201");
        assertThat(registry.register("s", "[".repeat(100_000))).isEqualTo("42201");
        assertThat(registry.register("s", "'int'" + " ".repeat(SchemaLimits.MAX_TEXT_CHARS)))
                .isEqualTo("42209");
        assertThat(registry.register("s", "'int'", "'x':[" + "{},".repeat(100_000) + "{}]"))
                .isEqualTo("42209");
        assertThat(Stream.of("a%0Ab", "__GLOBAL", ":.lab:", ":.::.lab:s", "s".repeat(1_001)))
                .allMatch(each -> registry.register(each, "'int'").equals("42208"));
        registry.headers.put("content-type", "text/plain");
        assertThat(registry.register("s", "'int'")).isEqualTo("415");
        assertThat(registry.topic.records()).isEmpty();
    }
}
