package io.tidemark.common.schema.avro;

import static io.tidemark.common.schema.parse.SchemaLiterals.avro;
import static io.tidemark.common.schema.parse.SchemaLiterals.quoted;
import static io.tidemark.common.schema.parse.SchemaLiterals.reasons;
import static io.tidemark.common.schema.parse.SchemaLiterals.record;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.schema.Incompatibility;
import io.tidemark.common.schema.SchemaLimits;
import java.util.List;
import org.apache.avro.Schema;
import org.apache.avro.SchemaCompatibility;
import org.junit.jupiter.api.Test;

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
}
