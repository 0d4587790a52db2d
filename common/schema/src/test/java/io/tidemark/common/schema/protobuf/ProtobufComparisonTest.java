package io.tidemark.common.schema.protobuf;

import static io.tidemark.common.schema.protobuf.TestProtos.PROTO3;
import static io.tidemark.common.schema.protobuf.TestProtos.parse;
import static io.tidemark.common.schema.protobuf.TestProtos.serialized;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.schema.CompatibilityPolicy;
import io.tidemark.common.schema.Incompatibility;
import io.tidemark.common.schema.SchemaLimits;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProtobufComparisonTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            int64 a=1; bytes b=2;           | E c=1; enum E {Z=0;}            |
            sint32 a=1;                     | repeated sint64 a=1;            |
            map<int32,M> a=1;               | map<int64,M> b=1;               |
            map<int32,M> a=1;               | reserved 1;                     |
            oneof o {M a=1; M b=2;}         | oneof p {M a=1; M b=2;}         |
            optional M a=1;                 | oneof o {M a=1; M b=2;}         |
            fixed32 a=1;                    | fixed64 a=1;                    | FIELD_SCALAR_KIND_CHANGED a
            map<bool,bool> a=1;             | map<bool,bytes> a=1;            | FIELD_SCALAR_KIND_CHANGED a
            map<bool,M> a=1;                | repeated M a=1;                 | FIELD_KIND_CHANGED a
            string a=1;                     | M a=1;                          | FIELD_KIND_CHANGED a
            M a=1;                          | N a=1; message N {}             | FIELD_NAMED_TYPE_CHANGED a
            optional bool a=1;              | repeated bool a=1;              | FIELD_NUMERIC_LABEL_CHANGED a
            message N { message O {} }      | M a=1;                          | MESSAGE_REMOVED N
            oneof o {M a=1; M b=2;}         | oneof o {M a=1;}                | ONEOF_FIELD_REMOVED b
            M a=1; M b=2;                   | oneof o {M a=1; M b=2;}         | MULTIPLE_FIELDS_MOVED_TO_ONEOF b
            M a=1; oneof o {M b=2;}         | oneof o {M a=1; M b=2;}         | FIELD_MOVED_TO_EXISTING_ONEOF a
            """)
    void aChangeIsJudgedAlikeInTextAndInDescriptors(String written, String read, @Nullable String reason) {
        ProtobufSchema writer = parse(PROTO3 + "message M {" + written + "}");
        ProtobufSchema reader = parse(PROTO3 + "message M {" + read + "}");
        List<String> expected = reason == null ? List.of() : List.of(reason.replace(" ", " shop.M."));

        assertThat(reasons(reader, writer)).isEqualTo(expected);
        assertThat(reasons(reader, parse(serialized(writer)))).isEqualTo(expected);
    }

    @Test
    void requiredFieldsAndThePackageMustStay() {
        ProtobufSchema required = parse("message M { required string a = 1; }");
        ProtobufSchema empty = parse("message M {}");

        assertThat(reasons(required, empty)).containsExactly("REQUIRED_FIELD_ADDED M.a");
        assertThat(reasons(empty, required)).containsExactly("REQUIRED_FIELD_REMOVED M.a");
        assertThat(reasons(parse("package p; message M {}"), empty))
                .containsExactly("PACKAGE_CHANGED package");
    }

    @Test
    void aChangeInAReferenceCountsEvenUnderAnotherPath() {
        ProtobufSchema writer = parse(PROTO3 + "import 'v1'; message M { map<string, Item> items = 1; }",
                "v1", PROTO3 + "message Item { Item next = 1; string price = 2; }");
        ProtobufSchema reader = parse(PROTO3 + "import 'v2'; message M { map<string, Item> items = 1; }",
                "v2", PROTO3 + "message Item { Item next = 1; double price = 2; }");

        assertThat(reader.checkReads(writer, CompatibilityPolicy.STRICT))
                .extracting(Incompatibility::description)
                .containsExactly("The field 'shop.Item.price' (number 2) has the type double in the reader"
                        + " and string in the writer");
    }

    @Test
    void aLongChainOfMessagesGivesABoundedAnswer() {
        String chain = IntStream.range(0, 3_000)
                .mapToObj(i -> "message M%d { M%d next = 1; bool b = 2; }".formatted(i, (i + 1) % 3_000))
                .collect(Collectors.joining("", PROTO3, ""));

        assertThat(reasons(parse(chain), parse(chain.replace("bool", "float"))))
                .hasSize(SchemaLimits.MAX_INCOMPATIBILITIES);
    }

    private static List<String> reasons(ProtobufSchema reader, ProtobufSchema writer) {
        return reader.checkReads(writer, CompatibilityPolicy.STRICT).stream()
                .map(reason -> reason.kind() + " " + reason.path()).toList();
    }

    @Test
    void anImportedMessageMayMoveToAnotherPackageAndIsStillCompared() {
        String money = "syntax = 'proto3'; package %s; message Money { %s cents = 1; }";
        ProtobufSchema writer = parse(PROTO3 + "import 'v1'; message M { v1.Money a = 1; v1.Money b = 2; }",
                "v1",
                money.formatted("v1", "int64"));
        ProtobufSchema reader = parse(
                PROTO3 + "import 'v2'; import 'v3'; message M { v2.Money a = 1; v3.Money b = 2; }",
                "v2", money.formatted("v2", "int64"), "v3", money.formatted("v3", "string"));
        assertThat(reasons(reader, writer)).containsExactly("FIELD_SCALAR_KIND_CHANGED v3.Money.cents");
    }

    @Test
    void pairsOfMovedMessagesAreLimited() {
        assertThatThrownBy(() -> reasons(withMoves(i -> i % 100), withMoves(i -> i / 100)))
                .hasMessageContaining("10000000 steps");
    }

    /** Returns 10,000 fields, whose types are one large message in 100 packages. */
    private static ProtobufSchema withMoves(IntUnaryOperator packageOfField) {
        String fields = IntStream.range(1, 500).mapToObj(i -> "bool f%d = %<d;".formatted(i))
                .collect(Collectors.joining());
        String[] files = IntStream.range(0, 100).boxed()
                .flatMap(i -> Stream.of("p" + i,
                        "syntax = 'proto3'; package p" + i + "; message N {" + fields + "}"))
                .toArray(String[]::new);
        String imports = IntStream.range(0, 100).mapToObj(i -> "import 'p" + i + "';")
                .collect(Collectors.joining());
        return parse(IntStream.range(0, 10_000)
                .mapToObj(i -> "p%d.N f%d = %<d;".formatted(packageOfField.applyAsInt(i), i + 1))
                .collect(Collectors.joining("", PROTO3 + imports + "message M {", "}")), files);
    }
}
