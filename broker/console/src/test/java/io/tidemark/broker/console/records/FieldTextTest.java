package io.tidemark.broker.console.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.admin.CommandException;
import java.nio.charset.StandardCharsets;
import org.apache.kafka.common.serialization.IntegerSerializer;
import org.apache.kafka.common.serialization.LongSerializer;
import org.junit.jupiter.api.Test;

class FieldTextTest {
    @Test
    void aPreviewKeepsWhiteSpaceAndSaysWhereItIsCut() {
        assertThat(text(" a  b\tc\r\n\nd ").preview()).isEqualTo(" a  b\tc\\u000d\n\nd ");
        assertThat(text("x\n".repeat(50)).preview()).isEqualTo("x\nx\nx\nx\nx\nx...");
        assertThat(text("x".repeat(251)).preview()).isEqualTo("x".repeat(250) + "...");
    }

    @Test
    void charactersThatLookLikeASpaceOrLikeNothingAreEscaped() {
        assertThat(text("a\u00a0b\u2009c\u2028d\udb40\udc41").preview())
                .isEqualTo("a\\u00a0b\\u2009c\\u2028d\\udb40\\udc41");
        assertThat(new FieldText("\"\ud83d\"", "schema 1", 13, "").preview()).isEqualTo("\"\\ud83d\"");
        assertThat(text("é\u3000😀").preview()).isEqualTo("é\u3000😀");
    }

    @Test
    void jsonIsIndentedOnlyIfThatIsWantedAndItHasNoLines() {
        FieldText json = text("{\"a\":  1} ");
        assertThat(json.lines(100, false)).isEqualTo("{\"a\":  1} ");
        assertThat(json.lines(100, true)).contains("\n");
        assertThat(json.isIndented(100, true)).isTrue();
        assertThat(text("[\n\t1]").lines(100, true)).isEqualTo("[\n\t1]");
    }

    @Test
    void integersAreThoseOfKafkasSerializers() throws CommandException {
        try (IntegerSerializer ints = new IntegerSerializer(); LongSerializer longs = new LongSerializer()) {
            assertThat(FieldFormat.INT32.parse(" -2")).isEqualTo(ints.serialize("", -2));
            assertThat(FieldFormat.INT64.parse("42")).isEqualTo(longs.serialize("", 42L));
            assertThat(FieldText.of(longs.serialize("", Long.MIN_VALUE), 8, FieldFormat.INT64, "").text())
                    .isEqualTo(Long.toString(Long.MIN_VALUE));
            assertThat(FieldText.of(ints.serialize("", 1), 4, FieldFormat.INT64, ""))
                    .isEqualTo(new FieldText("00 00 00 01", "hex", 4, "a 64-bit integer has 8 bytes"));
        }
        assertThatThrownBy(() -> FieldFormat.INT32.parse("2147483648")).hasMessageContaining("not a 32-bit");
    }

    private static FieldText text(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return FieldText.of(bytes, bytes.length, FieldFormat.AUTOMATIC, "");
    }
}
