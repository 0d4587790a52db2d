package io.tidemark.broker.registry.api;

import static io.tidemark.broker.registry.api.SimulatedRegistry.avro;
import static io.tidemark.broker.registry.api.SimulatedRegistry.body;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** New schemas are checked, and stored ones are found, whichever registry has stored them. */
class StoredSchemasTest {
    private static final String INVALID_DEFAULT = avro("a", "b?").replace("0", "null");

    private final SimulatedRegistry registry = new SimulatedRegistry();

    @Test
    void aNewInvalidDefaultOrNameIsRefusedAtAnyLevel() {
        registry.call("PUT /config", "{'compatibility':'NONE'}");
        assertThat(registry.register("s", INVALID_DEFAULT)).isEqualTo("42201");
        assertThat(registry.field("message")).contains("R.b");
        assertThat(registry.call("POST /compatibility/subjects/s/versions", body(INVALID_DEFAULT)))
                .isEqualTo("42201");
        assertThat(registry.register("s", avro("a-b"))).isEqualTo("42201");
    }

    @Test
    void aStoredSchemaWithADefectKeepsItsIdAndCanEvolve() {
        registry.storeVersion("s", 1, body(INVALID_DEFAULT, "'id':7"));
        assertThat(registry.register("s", INVALID_DEFAULT)).isEqualTo("7 v1");
        assertThat(registry.register("other", INVALID_DEFAULT)).isEqualTo("7 v1");
        assertThat(registry.register("s", avro("b?", "c?").replace("0", "null"))).isEqualTo("42201");
        assertThat(registry.register("s", avro("b?", "c?").replaceFirst("0", "null"))).isEqualTo("8 v2");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            AVRO | {'type':'fixed','name':'A','size':1,'doc':'%s'} | ['A'] | ['null','A']
            JSON | {'title':'%s'} | {'$ref':'A'} | {'items':{'$ref':'A'}}
            PROTOBUF | message A { optional bool %s = 1; } | import 'A'; | import 'A'; message M {}
            """)
    void aNameMustStandForOneSchemaUnlessThatIsStored(String type, String leaf, String middle, String root) {
        String typed = "'schemaType':'" + type + "'";
        String references = "'references':[{'name':'B','subject':'b','version':1},{'name':'A','subject':'%s','version':%d}]";
        registry.register("a", leaf.formatted("x"), typed);
        registry.register("a", leaf.formatted("y"), typed);
        registry.register("copy", leaf.formatted("x"), typed);
        registry.register("b", middle, typed, "'references':[{'name':'A','subject':'a','version':1}]");

        assertThat(registry.register("s", root, typed, references.formatted("a", 2))).isEqualTo("42201");
        assertThat(registry.field("message")).contains("same version");
        assertThat(registry.register("s", root, typed, references.formatted("copy", 1))).isEqualTo("4 v1");
        registry.storeVersion("old", 1, body(root, typed, references.formatted("a", 2), "'id':9"));
        assertThat(registry.register("old", root, typed, references.formatted("a", 2))).isEqualTo("9 v1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            AVRO | {'type':'long','z':1,'a':2} | {'type':'long','a':2,'z':1} | false
            AVRO | {'type':'fixed','name':'F','size':1} | {'type':'fixed','name':'F','size':1,'doc':''} | true
            JSON | {'type':'number','maximum':1E+2} | {'maximum':100.0,'type':'number'} | false
            PROTOBUF | message M { optional M a_b = 1 [json_name = 'aB']; } | message M { optional .M a_b = 1; } | true
            """)
    void anotherSpellingFindsAStoredSchema(String type, String stored, String sent, boolean needsNormalize) {
        String typed = "'schemaType':'" + type + "'";
        registry.storeVersion("s", 1, body(stored, typed, "'id':7"));
        assertThat(registry.call("POST /subjects/s", body(sent, typed)))
                .contains(needsNormalize ? "40403" : "'id':7");
        assertThat(registry.call("POST /subjects/s?normalize=true", body(sent, typed))).contains("'id':7");
        assertThat(registry.call("POST /subjects/s/versions?normalize=true", body(sent, typed)))
                .contains("'id':7");
    }

    @Test
    void eachOfTwoStoredSpellingsKeepsItsId() {
        registry.storeVersion("s", 1, body("{'type':'long','z':1,'a':2}", "'id':1"));
        registry.storeVersion("s", 2, body("{'type':'long','a':2,'z':1}", "'id':2"));
        assertThat(registry.register("s", "{'type':'long','z':1,'a':2}")).isEqualTo("1 v1");
        assertThat(registry.register("s", "{'type':'long','a':2,'z':1}")).isEqualTo("2 v2");
    }

    @Test
    void referencesMatchInAnyOrderButNotInAnotherVersion() {
        String reference = "{'name':'%s','subject':'a','version':%d}";
        String json = "'schemaType':'JSON'";
        String both = "'references':[%s,%s]";
        registry.register("a", "{'type':'integer'}", json);
        registry.register("a", "{'type':'number'}", json);
        registry.register("s", "{'$ref':'x'}", json,
                both.formatted(reference.formatted("x", 1), reference.formatted("y", 1)));
        assertThat(registry.register("s", "{'$ref':'x'}", json,
                both.formatted(reference.formatted("y", 1), reference.formatted("x", 1)))).isEqualTo("3 v1");
        assertThat(registry.register("s", "{'$ref':'x'}", json,
                both.formatted(reference.formatted("y", 1), reference.formatted("x", 2)))).isEqualTo("4 v2");
    }

    @Test
    void whatCannotBeParsedIsImportedOnRequestAndFoundByItsText() {
        String old = "{'required':true}";
        String json = "'schemaType':'JSON'";
        assertThat(registry.call("POST /subjects/s/versions?verbatim=true", body(old, json)))
                .isEqualTo("42201");
        registry.call("PUT /mode", "{'mode':'IMPORT'}");
        assertThat(registry.register("s", old, json, "'id':5")).isEqualTo("42201");
        assertThat(registry.call("POST /subjects/s/versions?verbatim=true", body(old, json, "'id':5")))
                .contains("'id':5");
        assertThat(registry.call("POST /subjects/t/versions?verbatim=true", body("other", json, "'id':5")))
                .isEqualTo("42205");
        registry.call("DELETE /mode");
        registry.restart(Long.MAX_VALUE);

        assertThat(registry.call("GET /schemas/ids/5/schema")).isEqualTo(old);
        assertThat(registry.register("s", old, json)).isEqualTo("5 v1");
        assertThat(registry.call("POST /subjects/s", body(old, json))).contains("'id':5");
    }
}
