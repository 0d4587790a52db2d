package io.tidemark.cli.produce;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.admin.records.MalformedLine;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class LineFormatTest {
    private static byte[] line(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void aBlankLineIsNoRecordWhereARecordHasParts() throws Exception {
        for (String blank : new String[] {"", "  \t"}) {
            assertThat(new LineFormat.Json().record("t", null, line(blank))).isNull();
            assertThat(new LineFormat.KeyAndValue(":").record("t", null, line(blank))).isNull();
        }
        assertThatThrownBy(() -> new LineFormat.KeyAndValue(":").record("t", null, line("x")))
                .isInstanceOf(MalformedLine.class).hasMessage("has no ':' after a key");
    }

    @Test
    void aBlankLineWithTheSeparatorIsAnEmptyKeyAndAnEmptyValue() throws Exception {
        assertThat(new LineFormat.KeyAndValue("\t").record("t", null, line("\t"))).satisfies(record -> {
            assertThat(record.key()).isEmpty();
            assertThat(record.value()).isEmpty();
        });
    }

    /** As with Kafka's console producer. */
    @Test
    void anEmptyLineIsAnEmptyValueWhereALineIsAValue() throws Exception {
        assertThat(new LineFormat.Value(null).record("t", null, line("")).value()).isEmpty();
    }
}
