package io.tidemark.common.schema.parse;

import static io.tidemark.common.schema.parse.SchemaLiterals.avro;
import static io.tidemark.common.schema.parse.SchemaLiterals.json;
import static io.tidemark.common.schema.parse.SchemaLiterals.quoted;
import static io.tidemark.common.schema.parse.SchemaLiterals.reasons;
import static io.tidemark.common.schema.parse.SchemaLiterals.record;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.schema.InvalidSchemaException;
import io.tidemark.common.schema.ParsedSchema;
import io.tidemark.common.schema.SchemaLimits;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SchemaParserTest {

    @Test
    void avroIsReprintedWithReferencesByName() {
        String[] reference = {"shop.Item", record("shop.Item", record("Price", "'int'"))};
        ParsedSchema schema = avro("/* note */ " + record("shop.Cart", "'shop.Item'", "'Price'"), reference);

        assertThat(schema.canonicalText())
                .isEqualTo(quoted("{'type':'record','name':'Cart','namespace':'shop',"
                        + "'fields':[{'name':'a','type':'Item'},{'name':'b','type':'Price'}]}"));
        assertThat(avro(schema.canonicalText(), reference).canonicalText()).isEqualTo(schema.canonicalText());
        assertThat(reasons(avro(schema.formatted("resolved").orElseThrow()), schema)).isEmpty();
        assertThat(avro("['null','shop.Item']", reference).recordName(ByteBuffer.wrap(new byte[] {2, 0})))
                .contains("shop.Item");
    }

    @Test
    void avroWithAnInvalidDefaultOrNamespaceCanBeImported() {
        ParsedSchema schema = avro(record("my-db.Row", "'int','default':'none'"));

        assertThat(schema.normalizedText()).contains("my-db", "none");
        assertThatThrownBy(() -> schema.fromJson("{}", null, Integer.MAX_VALUE))
                .hasMessageContainingAll("'a'", "default");
    }

    @Test
    void anAvroTypeIsStoredAtItsFirstUse() {
        assertThat(avro(record("R", "'S','default':1", record("S"))).canonicalText())
                .isEqualTo(quoted(record("R", record("S") + ",'default':1", "'S'")));
    }

    @Test
    void normalizationSortsKeysAndAliases() {
        assertThat(avro(record("R", "'int','y':1,'x':2,'aliases':['q','p']")).normalizedText())
                .isEqualTo(quoted(record("R", "'int','aliases':['p','q'],'x':2,'y':1")));
        ParsedSchema schema = json("{ 'type': 'number', 'minimum': 1.50 }");
        assertThat(schema.canonicalText()).isEqualTo(quoted("{'type':'number','minimum':1.50}"));
        assertThat(schema.normalizedText()).isEqualTo(quoted("{'minimum':1.50,'type':'number'}"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{", "5", "'int' 'int'", "'Unknown'", "['Unknown']", "['int','int']",
        "{'type':'fixed','name':'a.','size':1}", "{'type':'Unknown'}",
        "{'type':'record','name':'R','fields':[{'name':'a','type':'X'}]}"})
    void malformedAvroIsRefusedWithItsCause(String text) {
        assertThatThrownBy(() -> avro(text)).isInstanceOf(InvalidSchemaException.class)
                .hasMessageNotContaining("org.apache");
    }

    @ParameterizedTest
    @ValueSource(strings = {"[]", "{'type':'record'}", "{'required':true}", "{'pattern':'('}",
        "{'minimum':1e9999999}",
        "{'properties':{'a':1}}", "{'multipleOf':0}", "{'$ref':'#/absent'}",
        "{'$ref':'classpath:draft-07/schema'}"})
    void malformedJsonSchemasAreRefused(String text) {
        assertThatThrownBy(() -> json(text)).isInstanceOf(InvalidSchemaException.class);
    }

    @Test
    void addressesAreNotFetched(@TempDir Path directory) throws IOException {
        URI address = Files.writeString(directory.resolve("schema.json"), "false").toUri();

        assertThatThrownBy(() -> json("{'$ref':'" + address + "'}"))
                .hasMessageContaining("Nothing is fetched");
        assertThat(json("{'$schema':'" + address + "'}").fromJson("1", null, Integer.MAX_VALUE))
                .containsExactly('1');
    }

    @Test
    void jsonValuesAreLimitedTogetherWithThoseOfTheReferences() {
        String half = "{'type':'string','x':[" + "{},".repeat(100_000) + "{}]}";

        assertThat(json(half).canonicalText()).hasSameSizeAs(half);
        assertThatThrownBy(() -> json(half, "other", half)).hasMessageContaining("200000 JSON values");
        assertThatThrownBy(() -> avro(half, "other", half)).hasMessageContaining("200000 JSON values");
    }

    @Test
    void subschemasAreLimited() {
        assertThatThrownBy(() -> json("{'anyOf':[" + "true,".repeat(50_000) + "{}]}"))
                .hasMessageContaining("50000 subschemas");
    }

    @Test
    void distinctPatternsAreLimitedTogether() {
        String patterns = IntStream.range(0, 20).mapToObj(i -> "{'pattern':'^" + i + "a".repeat(5_000) + "'}")
                .collect(Collectors.joining(","));

        assertThatThrownBy(() -> json("{'anyOf':[" + patterns + "]}"))
                .hasMessageContaining("100000 characters of patterns");
    }

    @Test
    void refusalsStateTheLimit() {
        assertThatThrownBy(() -> avro(" ".repeat(SchemaLimits.MAX_TEXT_CHARS) + "'int'"))
                .hasMessageContaining("1000000");
        assertThatThrownBy(() -> json("{'not':".repeat(10_000))).hasMessageContaining("200");
        String manyNames = record("n".repeat(400_000) + ".R", "[" + "'R',".repeat(100_000) + "'R']");
        assertThatThrownBy(() -> avro(manyNames)).hasMessageContaining("full names exceed");
    }

    @Test
    void fullNamesAreLimitedInProportionToTheText() {
        String aliases = IntStream.range(0, 2_000).mapToObj(i -> "'a" + i + "'")
                .collect(Collectors.joining(","));
        String schema = "{'type':'fixed','size':1,'name':'%s.F','aliases':[" + aliases + "]}";

        assertThat(avro(schema.formatted("n".repeat(200))).canonicalText()).contains("a1999");
        assertThatThrownBy(() -> avro(schema.formatted("n".repeat(10_000))))
                .hasMessageContaining("Shorten its namespaces");
    }

    @Test
    void anInvalidAvroNameIsADefectOfTheSchemaThatDefinesIt() {
        String old = record("page-view", "{'type':'enum','name':'E','symbols':['1st']}",
                "['null','page-view']");
        assertThat(avro(old).defects()).hasSize(2).allMatch(each -> each.startsWith("Invalid Avro name"));
        assertThat(avro(old).fromJson(quoted("{'a':'1st','b':null}"), null, Integer.MAX_VALUE))
                .containsExactly(0, 0);
        assertThat(avro("['page-view']", "page-view", old).defects()).isEmpty();
    }

    @Test
    void aNamedAvroTypeMayBeWrappedInAnObjectWhereverATypeStands() {
        String text = record("R", "%1$s", "['null',%1$s]", "{'type':'array','items':%1$s}",
                "{'type':'map','values':%1$s},'default':{},'x':{'type':'S'}");
        String[] references = {"T", record("T"), "S", record("S", "{'type':'T'}")};
        assertThat(avro(text.formatted("{'type':'S','doc':'x'}"), references).canonicalText())
                .isEqualTo(quoted(text.formatted("'S'")));
        assertThat(avro("{'type':'S'}", references).canonicalText()).isEqualTo(quoted("'S'"));
    }

    @Test
    void aByteOrderMarkIsNotPartOfASchema() {
        assertThat(avro("\uFEFF['S']", "S", "\uFEFF" + record("S")).canonicalText())
                .isEqualTo(quoted("['S']"));
        assertThat(json("\uFEFF{}").canonicalText()).isEqualTo("{}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'type':'long','x':{'p':null,'q':1},'y':2} | {'y':2,'type':'long','x':{'q':1,'p':null}} | true | true
            'int','aliases':['p','q'] | 'int','aliases':['q','p'],'order':'ascending' | true | true
            ['double','null'],'default':1 | ['double','null'],'default':1.0 | true | true
            {'type':'map','values':'float'},'default':{'k':1} | {'type':'map','values':'float'},'default':{'k':1.0} | true | true
            {'type':'fixed','name':'F','size':1,'doc':''} | {'type':'fixed','name':'F','size':1} | false | true
            'int','doc':'x' | 'int' | false | false
            'int','x':[1,null] | 'int','x':['1',null] | false | false
            'int','x':[18446744073709551615] | 'int','x':[18446744073709551615] | true | true
            'int','default':1 | 'int','default':1.0 | false | false
            'int','order':'ignore' | 'int' | false | false
            ['int','null'] | ['null','int'] | false | false
            {'type':'long','logicalType':'timestamp-millis'} | 'long' | false | false
            {'type':'enum','name':'E','symbols':['A','B']} | {'type':'enum','name':'E','symbols':['B','A']} | false | false
            """)
    void onlySpellingsOfOneAvroSchemaShareAnIdentity(String one, String other, boolean plain,
            boolean normalized) {
        ParsedSchema first = avro(record("R", one));
        ParsedSchema second = avro(record("R", other));
        assertThat(first.identity(false).equals(second.identity(false))).isEqualTo(plain);
        assertThat(first.identity(true).equals(second.identity(true))).isEqualTo(normalized);
    }

    @Test
    void theIdentityOfAJsonSchemaIgnoresTheOrderOfKeysAndTheNotationOfNumbers() {
        assertThat(json("{'maximum':100.0,'enum':[1.50,2]}").identity(false))
                .isEqualTo(json("{'enum':[1.5,2],'maximum':1E+2}").identity(false))
                .isNotEqualTo(json("{'enum':[1.5,'2'],'maximum':100}").identity(false));
    }
}
