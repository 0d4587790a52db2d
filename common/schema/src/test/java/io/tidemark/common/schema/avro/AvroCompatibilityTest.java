package io.tidemark.common.schema.avro;

import static io.tidemark.common.schema.parse.SchemaLiterals.avro;
import static io.tidemark.common.schema.parse.SchemaLiterals.quoted;
import static io.tidemark.common.schema.parse.SchemaLiterals.reasons;
import static io.tidemark.common.schema.parse.SchemaLiterals.record;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.schema.Incompatibility;
import io.tidemark.common.schema.ParsedSchema;
import io.tidemark.common.schema.SchemaLimits;
import java.util.List;
import org.apache.avro.Schema;
import org.apache.avro.SchemaCompatibility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AvroCompatibilityTest {

    @Test
    void kindsAreThoseOfTheLibrary() {
        List<String> types = List.of("'null'", "'int'", "'long'", "'float'", "'double'", "'string'",
                "'bytes'", "[]",
                "['int']", "['null','long']", "['string','float','null']", "{'type':'array','items':'int'}",
                "{'type':'array','items':'long'}", "{'type':'map','values':'int'}",
                "{'type':'map','values':'long'}",
                "{'type':'fixed','name':'F','size':1}",
                "{'type':'fixed','name':'G','aliases':['F'],'size':2}",
                "{'type':'enum','name':'E','symbols':['A','B']}",
                "{'type':'enum','name':'E','symbols':['A']}",
                "{'type':'enum','name':'x.E','symbols':['A'],'default':'A'}", record("R"),
                record("S", "'int'"),
                record("R", "'int'", "['null','R']"), record("R", "'long'", "['null','R'],'default':null"),
                "{'type':'record','name':'R','fields':[{'name':'z','aliases':['a'],'type':'int'}]}",
                "['null'," + record("R", "'int'") + "]");
        List<Schema> schemas = types.stream().map(type -> new Schema.Parser().parse(quoted(type))).toList();
        for (Schema reader : schemas) {
            for (Schema writer : schemas) {
                List<String> expected = SchemaCompatibility.checkReaderWriterCompatibility(reader, writer)
                        .getResult()
                        .getIncompatibilities().stream().map(reason -> reason.getType().name()).toList();
                assertThat(AvroCompatibility.check(reader, writer)).as("%s reads %s", reader, writer)
                        .extracting(Incompatibility::kind).isEqualTo(expected);
            }
        }
    }

    @Test
    void aReasonNamesTheFieldInsideAUnion() {
        String text = record("R", "['null',{'type':'array','items':" + record("S", "'null'", "'int'") + "}]");

        assertThat(reasons(avro(text), avro(text.replace("int", "long"))))
                .containsExactly("MISSING_UNION_BRANCH a[].b");
    }

    @Test
    void sharedTypesDoNotMultiplyTheWork() {
        String text = record("R0", "'int'");
        for (int level = 1; level < 60; level++)
            text = record("R" + level, text, "'R" + (level - 1) + "'");

        assertThat(reasons(avro(text), avro(text.replace("int", "long"))))
                .hasSize(SchemaLimits.MAX_INCOMPATIBILITIES);
        assertThat(reasons(avro(text.replace("int", "long")), avro(text))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'string' | '' | null
            ['null','int'] | 1 | 'null'
            'int' | 2147483647 | 2147483648
            'long' | 1 | 1.5
            'boolean' | true | 'true'
            'bytes' | 'ÿ' | 'Ā'
            {'type':'fixed','name':'F','size':2} | 'ab' | 'a'
            {'type':'enum','name':'E','symbols':['A']} | 'A' | 'B'
            {'type':'int','logicalType':'date'} | 0 | '1970-01-01'
            {'type':'array','items':'double'} | [1] | [1,null]
            {'type':'map','values':'int'} | {} | []
            {'type':'record','name':'S','fields':[{'name':'x','type':'int'},{'name':'y','type':'int','default':0}]} | {'x':1} | {'y':1}
            ['null','R'] | {'a':null} | {}
            """)
    void onlyAValidDefaultStandsInForAMissingField(String type, String valid, String invalid) {
        ParsedSchema good = avro(record("R", type + ",'default':" + valid));
        ParsedSchema bad = avro(record("R", type + ",'default':" + invalid));
        assertThat(reasons(good, avro(record("R")))).isEmpty();
        assertThat(good.defects()).isEmpty();
        assertThat(reasons(bad, avro(record("R")))).containsExactly("READER_FIELD_MISSING_DEFAULT_VALUE a");
        assertThat(bad.defects()).singleElement().asString().contains("'R.a'");
        assertThat(reasons(bad, good)).isEmpty();
    }

    @Test
    void theCheckOfADefaultEndsAtItsLimits() {
        String ambiguous = record("A", "['A'," + record("B", "['A','B']") + "]");
        String value = "{'a':".repeat(40) + "1" + "}".repeat(40);
        assertThatThrownBy(() -> avro(record("R", ambiguous + ",'default':" + value)).defects())
                .hasMessageContaining("10000000 steps");
        String[] chain = new String[2 * (SchemaLimits.MAX_DEPTH + 1)];
        for (int i = 0; i <= SchemaLimits.MAX_DEPTH; i++) {
            chain[2 * i] = "R" + i;
            chain[2 * i + 1] = record("R" + i,
                    i == 0 ? "'int','default':0" : "'R" + (i - 1) + "','default':{}");
        }
        assertThatThrownBy(() -> avro(record("R", "'R200','default':{}"), chain).defects())
                .hasMessageContaining("nested deeper");
    }
}
