package io.tidemark.common.schema.json;

import static io.tidemark.common.schema.parse.SchemaLiterals.json;
import static io.tidemark.common.schema.parse.SchemaLiterals.quoted;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.schema.InvalidPayloadException;
import io.tidemark.common.schema.ParsedSchema;
import io.tidemark.common.schema.SchemaLimits;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JsonPayloadTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'maximum':9007199254740992} | 9007199254740992 | 9007199254740993 | maximum
            {'items':{'required':['a']}} | [{'a':0.10}] | [{'a':1},{}] | '[1].a'
            {'oneOf':[{'type':'null'},{'type':'object','additionalProperties':false}]} | {} | {'typo':1} | 'typo'
            {'uniqueItems':true} | [1,'1'] | [1,1.0] | unique
            {'propertyNames':{'maxLength':1}} | {'a':1} | {'a':1,'bb':2} | 'bb'
            {'pattern':'^(?!x)[a-z[]{1,2048}$','format':'date'} | 'a[' | 'xa' | pattern
            {'$ref':'#/x','x':{'minimum':1},'maximum':1} | 2 | 0 | minimum
            {'$schema':'https://json-schema.org/draft/2019-09/schema','$ref':'#x','unevaluatedProperties':false,\
                '$defs':{'d':{'$anchor':'x','properties':{'a':{}}}}} | {'a':1} | {'b':1} | 'b'
            {'items':[],'additionalItems':{'const':1}} | [1] | [2] | '[0]'
            {} | 1 | 1 2 | exactly one value
            {} | {'a':1} | {'a':1,'a':2} | Duplicate
            {'multipleOf':3} | 6 | 1e999999999 | exponent
            {'multipleOf':3} | 9007199254740993 | 9007199254740995 | multipleOf 3
            {'multipleOf':0.01} | 19.99 | 19.995 | multipleOf 0.01
            {'type':'integer','maximum':5} | 5.0 | 18446744073709551616.0 | maximum
            {'type':'integer','exclusiveMinimum':0} | 1E+70 | 0 | exclusiveMinimum
            {'minimum':1,'exclusiveMaximum':2} | 1 | 2 | exclusiveMaximum
            """)
    void validValuesStayExactAndOthersAreRefused(String text, String valid, String invalid, String message) {
        ParsedSchema schema = json(text);

        assertThat(schema.toJson(ByteBuffer.wrap(schema.fromJson(quoted(valid), null, Integer.MAX_VALUE)),
                Integer.MAX_VALUE))
                .isEqualTo(quoted(valid));
        assertRefused(text, invalid, message);
    }

    @Test
    void aRepeatedKeyIsShownAsConsumersReadIt() {
        assertThat(JsonSchema.toJsonUnvalidated(UTF_8.encode("{\"a\":1,\"a\":2}"), 100))
                .isEqualTo("{\"a\":2}");
    }

    @Test
    void aRefusalNamesNoOptionOfTheLibrary() {
        for (String value : List.of("NaN", "+1", "/* c */ 1"))
            assertThatThrownBy(() -> json("{}").fromJson(value, null, Integer.MAX_VALUE))
                    .isInstanceOf(InvalidPayloadException.class).hasMessageNotContaining("Feature");
    }

    @Test
    void backtrackingEndsWhetherOrNotItReads() {
        for (String pattern : List.of("(.*a){30}b", "(|)".repeat(60) + "(?!)",
                "(^{2000000000}){2000000000}b"))
            assertRefused("{'pattern':'" + pattern + "'}", "'" + "a".repeat(60) + "'", "steps");
    }

    @Test
    void exponentialCombinationsEnd() {
        assertRefused("{'items':{'allOf':[{'$ref':'#'},{'$ref':'#'}]}}", "[".repeat(60) + "]".repeat(60),
                "steps");
    }

    @Test
    void recursionEndsAtTheLimit() {
        String recursive = "{'items':{'anyOf':[{'type':'null'},{'$ref':'#'}]}}";
        String deepest = "[".repeat(SchemaLimits.MAX_DEPTH) + "]".repeat(SchemaLimits.MAX_DEPTH);

        assertThat(json(recursive).fromJson(deepest, null, Integer.MAX_VALUE)).hasSize(deepest.length());
        assertRefused(recursive, "[" + deepest + "]", "depth");
        assertRefused("{'$ref':'#'}", "1", "leads to itself");
    }

    private static void assertRefused(String schema, String value, String message) {
        assertThatThrownBy(() -> json(schema).validate(UTF_8.encode(quoted(value))))
                .isInstanceOf(InvalidPayloadException.class).hasMessageContaining(message);
    }
}
