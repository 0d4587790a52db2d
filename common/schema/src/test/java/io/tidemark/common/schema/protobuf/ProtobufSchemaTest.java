package io.tidemark.common.schema.protobuf;

import static io.tidemark.common.schema.protobuf.TestProtos.PROTO3;
import static io.tidemark.common.schema.protobuf.TestProtos.base64;
import static io.tidemark.common.schema.protobuf.TestProtos.parse;
import static io.tidemark.common.schema.protobuf.TestProtos.serialized;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ApiProto;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.StructProto;
import com.google.protobuf.TypeProto;
import io.tidemark.common.schema.InvalidSchemaException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class ProtobufSchemaTest {

    @Test
    void theCanonicalTextHasOneLayoutAndNoComments() {
        String text = parse(
                PROTO3 + """
                        enum Size { S = 0; } // sizes
                        message Order { message Line { oneof o { int32 n = 2; } Size s = 010; } /* a */ reserved 3, 5 to max;
                          string id = 1 [json_name = 'é"//', deprecated = true]; /* b */ } message None { }
                        """)
                .canonicalText();

        assertThat(text).isEqualTo("""
                syntax = "proto3";
                package shop;

                message Order {
                  reserved 3, 5 to max;

                  string id = 1 [
                    deprecated = true,
                    json_name = "é\\"//"
                  ];

                  message Line {
                    Size s = 8;
                 \s
                    oneof o {
                      int32 n = 2;
                    }
                  }
                }
                message None {}
                enum Size {
                  S = 0;
                }
                """);
        assertThat(parse(text).canonicalText()).isEqualTo(text);
    }

    @Test
    void normalizingKeepsTheOrderOfMessagesAndTheDefaultOfAnEnum() {
        ProtobufSchema schema = parse(
                PROTO3 + """
                        message B { A y = 2; int32 x_x = 1 [json_name = 'xX']; } message A {} enum E { Z = 0; P = 1; N = -1; }
                        """);

        assertThat(schema.normalizedText()).containsSubsequence("message B", "int32 x_x = 1;",
                ".shop.A y = 2;",
                "message A", "Z = 0", "N = -1", "P = 1");
    }

    static List<FileDescriptor> compiledFiles() {
        return List.of(StructProto.getDescriptor(), TypeProto.getDescriptor(), ApiProto.getDescriptor());
    }

    @ParameterizedTest
    @MethodSource("compiledFiles")
    void theDescriptorOfProtocNormalizesLikeItsSource(FileDescriptor compiled) throws IOException {
        try (InputStream source = getClass().getResourceAsStream("/" + compiled.getName())) {
            assertThat(parse(base64(compiled.toProto())).normalizedText())
                    .isEqualTo(parse(new String(source.readAllBytes(), UTF_8)).normalizedText());
        }
    }

    @Test
    void optionsDefaultsGroupsAndServicesSurviveSerializing() {
        ProtobufSchema schema = parse("""
                package shop; import "confluent/meta.proto"; import "google/protobuf/descriptor.proto";
                extend google.protobuf.FieldOptions { repeated uint64 limit = 5000; }
                message M {
                  optional bytes b = 1 [default = "\\377\\0", (limit) = 18446744073709551615, (limit) = 0];
                  optional double d = 2 [default = 1e+30, (confluent.field_meta).tags = "PII",
                      (confluent.field_meta).params = {key: "k" value: "v"}];
                  repeated group G = 3 { required int32 x = 1; }
                  extensions 100 to max; reserved "old";
                }
                service S { rpc Call (stream M) returns (M) { option deprecated = true; } }
                """);

        assertThat(parse(serialized(schema)).normalizedText()).isEqualTo(schema.normalizedText())
                .contains("(shop.limit) = 18446744073709551615", "tags: \"PII\"", "\"\\377\\000\"",
                        "group G");
    }

    @Test
    void anUndeclaredOptionStaysInTheTextOnly() {
        ProtobufSchema schema = parse(PROTO3 + "option (mine) = 1; option go_package = 'x';");

        assertThat(schema.canonicalText()).contains("(mine) = 1");
        assertThat(parse(serialized(schema)).canonicalText()).contains("go_package").doesNotContain("mine");
    }

    @Test
    void theSerializedFormHasResolvedMapsAndSyntheticOneofs() throws IOException {
        String base64 = serialized(
                parse(PROTO3 + "message M { map<int32, M> by_id = 1; optional bool b = 2; }"));

        DescriptorProto message = FileDescriptorProto.parseFrom(Base64.getDecoder().decode(base64))
                .getMessageType(0);
        assertThat(message.getField(0).getType()).isEqualTo(FieldDescriptorProto.Type.TYPE_MESSAGE);
        assertThat(message.getField(0).getTypeName()).isEqualTo(".shop.M.ByIdEntry");
        assertThat(message.getOneofDecl(0).getName()).isEqualTo("_b");
    }

    @Test
    void importsAreReferencesOrBuiltIn() {
        ProtobufSchema schema = parse(
                PROTO3 + """
                        import "all.proto"; import "google/protobuf/struct.proto"; import "confluent/type/variant.proto";
                        message M { google.type.Money m = 1; google.protobuf.Struct s = 2; confluent.type.Variant v = 3; }
                        """,
                "all.proto", "import public 'google/type/money.proto';",
                "google/protobuf/struct.proto", base64(StructProto.getDescriptor().toProto()));

        assertThat(schema.normalizedText()).contains(" .google.type.Money m", " .google.protobuf.Struct s");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            // empty                                                | declares nothing
            nonsense                                                | neither
            edition = "2023";                                       | edition
            message M {                                             | Syntax error
            message M {} /*                                         | not closed
            import "a                                               | not closed
            import "other.proto";                                   | add a reference
            import "loop.proto";                                    | cycle
            message M { optional N n = 1; }                         | Unknown type 'N' in M
            message M { optional bool a = 1; optional bool b = 1; } | M.b
            message M { optional bool a = 536870912; }              | M.a
            message M { map<float, bool> a = 1; }                   | key of the map M.a
            message M { option map_entry = true; }                  | map entry M
            message a-b {}                                          | not a valid name
            """)
    void aMalformedSchemaIsRefusedWithTheCause(String text, String cause) {
        assertRefused(text, cause);
    }

    @Test
    void aSchemaPastALimitIsRefused() {
        assertRefused("message M {".repeat(50_000), "nested deeper");
        assertRefused("message M { " + "map<".repeat(50_000), "nested deeper");
        assertRefused("option (a)" + ".(a)".repeat(50_000) + " = 1;", "nested deeper");
        assertRefused("package " + "p".repeat(2_000) + ";", "longer than 1024");
        assertRefused("message M {}".repeat(5_001), "top-level");
        assertRefused("message M {".repeat(100) + "reserved 1;".repeat(6_000) + "}".repeat(100), "formatted");
        assertRefused("message M { reserved " + "1,".repeat(100_000) + "1; }", "declarations");
        assertRefused(("message " + "M".repeat(1_000) + " {").repeat(2) + "}}", "full name of");
        assertRefused("package " + "p".repeat(1_000) + "; enum E {" + "A = 0;".repeat(40_000) + "}",
                "full names");
    }

    private static void assertRefused(String text, String cause) {
        assertThatThrownBy(() -> parse(text, "loop.proto", "import 'loop.proto';"))
                .isInstanceOf(InvalidSchemaException.class).hasMessageContaining(cause);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            message M { optional bool a_b = 1 [json_name = 'aB']; } | message M { optional bool a_b = 1; } | true
            enum E { Z = 0; N = -1; } enum D { A = 0; } | enum D { A = 0; } enum E { N = -1; Z = 0; } | true
            option (x) = 0x10; option (y) = 1.0; | option (y) = 1; option (x) = 16; | true
            option (x) = '1.0'; | option (x) = '1'; | false
            message A {} message B {} | message B {} message A {} | false
            message M { optional bool a = 1 [json_name = 'b']; } | message M { optional bool a = 1; } | false
            """)
    void onlySpellingsOfOneSchemaShareANormalizedIdentity(String one, String other, boolean isSame) {
        assertThat(parse(one).identity(true).equals(parse(other).identity(true))).isEqualTo(isSame);
        assertThat(parse(one).identity(false)).isNotEqualTo(parse(other).identity(false));
    }

    @Test
    void whatOnlyProtocRefusesIsADefect() {
        String options = "extend google.protobuf.FieldOptions { bool secret = 50001; } message M { bool a = 1 [(secret) = true]; }";
        assertThat(parse(serialized(parse(PROTO3 + options))).defects()).singleElement().asString()
                .contains("must import");
        assertThat(parse(PROTO3 + "import 'google/protobuf/descriptor.proto';" + options).defects())
                .isEmpty();
        assertThat(parse(PROTO3 + "message M { int32 a = 1 [default = 5]; }").defects()).singleElement()
                .asString()
                .contains("shop.M.a");
        assertThat(parse("import 'a'; import 'b';", "a", "message N {}", "b",
                "message N { optional bool x = 1; }")
                .defects()).singleElement().asString().contains("'N'", "one version");
    }
}
