package io.tidemark.common.schema.json;

import static io.tidemark.common.schema.parse.SchemaLiterals.json;
import static io.tidemark.common.schema.parse.SchemaLiterals.reasons;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.schema.CompatibilityPolicy;
import io.tidemark.common.schema.Incompatibility;
import io.tidemark.common.schema.InvalidSchemaException;
import io.tidemark.common.schema.ParsedSchema;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JsonCompatibilityTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'maxLength':5} | {'maxLength':9} | MAX_LENGTH_DECREASED
            {'minimum':1,'exclusiveMinimum':true} | {'minimum':1} | EXCLUSIVE_MINIMUM_ADDED
            {'multipleOf':0.3} | {'multipleOf':0.1} | MULTIPLE_OF_EXPANDED
            {'const':1.0} | {'enum':[1,2]} | ENUM_ARRAY_NARROWED
            {'type':'null'} | {'type':['null','array']} | TYPE_CHANGED
            {'type':['null','array']} | {'type':['array','string','null']} | SUM_TYPE_NARROWED
            {'oneOf':[{'const':1},{'const':2}]} | {'anyOf':[{'const':2},{'const':1}]} | COMBINED_TYPE_CHANGED
            {'allOf':[{'minimum':1},{'maximum':2}]} | {'allOf':[{'maximum':2}]} | PRODUCT_TYPE_EXTENDED
            {'type':'integer','enum':[1]} | {'type':'integer'} | TYPE_CHANGED
            {'not':{'type':'number'}} | {'not':{'type':'integer'}} | NOT_TYPE_EXTENDED
            {'if':{'minimum':1},'then':false} | {'if':{'minimum':2},'then':false} | CONDITION_CHANGED
            {'properties':{'a':{}},'required':['a']} | {'properties':{'a':{}}} | REQUIRED_ATTRIBUTE_ADDED a
            {'dependencies':{'a':['b','c']}} | {'dependencies':{'a':['b']}} | DEPENDENCY_ARRAY_EXTENDED a
            {'dependencies':{'a':{'minProperties':2}}} | {'type':'object'} | DEPENDENCY_SCHEMA_ADDED a
            {'additionalProperties':{'const':1}} | {'type':'object'} | ADDITIONAL_PROPERTIES_NARROWED *
            {'propertyNames':{'maxLength':1}} | {'propertyNames':{'maxLength':2}} | PROPERTY_NAMES_NARROWED
            {'additionalProperties':false} | {'additionalProperties':false,'properties':{'a':{}}} \
                | PROPERTY_REMOVED_FROM_CLOSED_CONTENT_MODEL a
            {'properties':{'ab':{'type':'integer'}}} | {'patternProperties':{'^a':{'type':'number'}}} \
                | PROPERTY_ADDED_NOT_COVERED_BY_PARTIALLY_OPEN_CONTENT_MODEL ab
            {'items':[{},{'const':1}]} | {'items':[{}]} | ITEM_ADDED_TO_OPEN_CONTENT_MODEL [1]
            {'items':[{}],'additionalItems':false} \
                | {'$schema':'https://json-schema.org/draft/2020-12/schema','prefixItems':[{},{}],'items':false} \
                | ITEM_REMOVED_FROM_CLOSED_CONTENT_MODEL [1]
            {'contains':{'const':1}} | {'type':'array'} | CONTAINS_NARROWED
            {'items':{'$ref':'#'},'maxItems':1} | {'items':{'$ref':'#'}} | MAX_ITEMS_ADDED
            """)
    void onlyTheWiderSchemaReadsTheOther(String narrow, String wide, String reason) {
        assertThat(reasons(json(wide), json(narrow))).isEmpty();
        assertThat(reasons(json(narrow), json(wide))).containsExactly(reason);
    }

    @Test
    void theLenientPolicyAllowsOnlyOptionalAdditions() {
        ParsedSchema writer = json("{'type':'object'}");
        ParsedSchema reader = json("{'properties':{'a':{'const':1},'b':{'const':1}},'required':['b']}");

        assertThat(reasons(reader, writer)).containsExactly("OPTIONAL_PROPERTY_ADDED_TO_OPEN_CONTENT_MODEL a",
                "REQUIRED_PROPERTY_ADDED_TO_OPEN_CONTENT_MODEL b");
        assertThat(reader.checkReads(writer, CompatibilityPolicy.LENIENT)).extracting(Incompatibility::path)
                .containsExactly("b");
    }

    @Test
    void aChangeInAReferenceIsFoundAndNamed() {
        String text = "{'properties':{'a':{'oneOf':[{'type':'null'},{'$ref':'item.json#/definitions/x'}]}}}";
        String item = "{'definitions':{'x':{'properties':{'b':{'maximum':1}}}}}";

        assertThat(reasons(json(text, "item.json", item), json(text, "item.json", item.replace('1', '2'))))
                .containsExactly("COMBINED_TYPE_SUBSCHEMAS_CHANGED a.b");
    }

    @Test
    void aFailedAlternativeLeavesNoWrongResultBehind() {
        String text = "{'properties':{'a':{'anyOf':[{'$ref':'#/x'},{}]},'b':{'$ref':'#/x/items'}},"
                + "'x':{'maxItems':1,'items':{'items':{'$ref':'#/x'}}}}";

        assertThat(reasons(json(text), json(text.replace('1', '2'))))
                .containsExactly("MAX_ITEMS_DECREASED b[]");
    }

    @Test
    void aRefToItselfEnds() {
        assertThatThrownBy(() -> reasons(json("{'$ref':'#'}"), json("{}")))
                .isInstanceOf(InvalidSchemaException.class);
    }

    @Test
    void aLongUnionMayGrow() {
        String members = IntStream.range(0, 10_000).mapToObj(i -> "{'const':" + i + "}")
                .collect(Collectors.joining(","));

        assertThat(reasons(json("{'oneOf':[{'const':-1}," + members + "]}"),
                json("{'oneOf':[" + members + "]}")))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'properties':{'a':{},'b':{}},'additionalProperties':false} | {'properties':{'a':{}},'additionalProperties':false} | true
            {'properties':{'a':{}}} | {'properties':{'a':{}},'additionalProperties':false} | true
            {'type':'object'} | {'additionalProperties':{'type':'string'}} | true
            {'patternProperties':{'^a':{}},'additionalProperties':false} | {'additionalProperties':false} | true
            {'additionalProperties':{'type':'null'}} | {'additionalProperties':{'type':'string'}} | false
            {'properties':{'a':{'type':'null'}}} | {'properties':{'a':{'type':'string'}},'additionalProperties':false} | false
            """)
    void theLenientPolicyLetsObjectsLosePropertiesAndClose(String written, String read, boolean passes) {
        assertThat(reasons(json(read), json(written))).isNotEmpty();
        assertThat(json(read).checkReads(json(written), CompatibilityPolicy.LENIENT).isEmpty())
                .isEqualTo(passes);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'type':'string','default':%s} | '' | null
            {'oneOf':[{'type':'null'},{'type':'integer'}],'default':%s} | null | 'null'
            {'$ref':'#/definitions/x','default':%s} | 'ab' | 'b'
            """)
    void onlyAValidDefaultStandsInForARequiredProperty(String property, String valid, String invalid) {
        ParsedSchema writer = json("{'additionalProperties':false}");
        String reader = "{'definitions':{'x':{'pattern':'^a'}},'required':['a'],'properties':{'a':" + property
                + "}}";
        assertThat(reasons(json(reader.formatted(valid)), writer)).isEmpty();
        assertThat(reasons(json(reader.formatted(invalid)), writer))
                .containsExactly("REQUIRED_PROPERTY_ADDED_TO_UNOPEN_CONTENT_MODEL a");
    }
}
