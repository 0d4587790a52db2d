package io.tidemark.common.schema.protobuf;

import static io.tidemark.common.schema.protobuf.TestProtos.PROTO3;
import static io.tidemark.common.schema.protobuf.TestProtos.parse;
import static io.tidemark.common.schema.protobuf.TestProtos.serialized;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.tidemark.common.schema.DecimalForm;
import io.tidemark.common.schema.InvalidPayloadException;
import io.tidemark.common.schema.SchemaLimits;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProtobufPayloadTest {

    private final ProtobufSchema schema = parse(
            PROTO3 + """
                    import "google/protobuf/timestamp.proto"; import "confluent/type/decimal.proto";
                    message Order { uint64 order_id = 1; string note = 2; Order next = 3; repeated fixed32 codes = 4;
                      google.protobuf.Timestamp at = 5; map<string, confluent.type.Decimal> prices = 6; message Line {} }
                    message Refund {}
                    """);

    @Test
    void aLimitedConversionRefusesWhatWouldTakeMuchMoreHeapThanItsSize() {
        int max = SchemaLimits.MAX_VALUE_CHARS_IN_NODE;
        ProtobufSchema wide = parse(PROTO3
                + IntStream.range(2, 2_000).mapToObj(each -> "optional bool f%d = %<d;".formatted(each))
                        .collect(Collectors.joining("", "message M { repeated M m = 1;", "}")));
        assertThatThrownBy(() -> wide.toJson(hex("00" + "0a00".repeat(10_000)), max))
                .hasMessageContaining("too much memory");
        assertThat(wide.toJson(hex("000a00"), max)).isEqualTo("{\"m\":[{\"m\":[]}]}");

        ProtobufSchema nesting = parse(PROTO3
                + "import \"google/protobuf/any.proto\"; message M { google.protobuf.Any any = 1; string text = 2; }");
        ByteString message = field(2, ByteString.copyFromUtf8("x".repeat(100_000)));
        for (int depth = 0; depth < 400; depth++)
            message = field(1, field(1, ByteString.copyFromUtf8("t/shop.M")).concat(field(2, message)));
        ByteBuffer payload = ByteString.fromHex("00").concat(message).asReadOnlyByteBuffer();
        assertThatThrownBy(() -> nesting.toJson(payload, max)).hasMessageContaining("too much memory");
    }

    private static ByteString field(int number, ByteString content) {
        return UnknownFieldSet.newBuilder().mergeLengthDelimitedField(number, content).build().toByteString();
    }

    @Test
    void aSearchGetsDecimalsAsNumbersAlsoFromAPayloadWithoutIndexes() {
        ByteBuffer payload = ByteBuffer.wrap(
                schema.fromJson("{\"note\":\"1.10\",\"prices\":{\"a\":\"12.50\"}}", null, Integer.MAX_VALUE));

        for (int start : new int[] {0, 1})
            assertThat(schema.show(payload.position(start), Integer.MAX_VALUE, DecimalForm.NUMBER))
                    .contains("\"note\":\"1.10\"", "\"a\":12.50");
    }

    @Test
    void jsonKeepsExactNumbersTextAndLogicalTypes() {
        String json = """
                {"order_id":"18446744073709551615","note":"<é>","codes":[1],"at":"2020-01-02T03:04:05Z",\
                "prices":{"a":"-12.50"}}""";
        ByteBuffer payload = ByteBuffer.wrap(schema.fromJson(json, null, Integer.MAX_VALUE));

        assertThat(schema.toJson(payload, Integer.MAX_VALUE)).isEqualTo(json);
        assertThat(payload.position()).isZero();
        assertThat(schema.toJson(
                ByteBuffer.wrap(schema.fromJson("{\"orderId\":9007199254740993}", null, Integer.MAX_VALUE)),
                Integer.MAX_VALUE))
                .contains("9007199254740993");
    }

    @Test
    void numbersOfPythonAreAcceptedWhereTheyFit() {
        ProtobufSchema row = parse(
                PROTO3 + "message M { int64 n = 1; map<string, double> d = 2; string s = 3; M m = 4; }");
        assertThat(row.toJson(
                ByteBuffer.wrap(row.fromJson("{\"n\":3.0,\"d\":{\"k\":NaN}}", null, Integer.MAX_VALUE)),
                Integer.MAX_VALUE))
                .isEqualTo("{\"n\":\"3\",\"d\":{\"k\":\"NaN\"},\"s\":\"\"}");
        assertThatThrownBy(() -> row.fromJson("{\"m\":{\"s\":NaN}}", null, Integer.MAX_VALUE))
                .hasMessageContaining("'s' has NaN");
    }

    @ParameterizedTest
    @CsvSource({"Order, 00", "Refund, 0202", "Order.Line, 040000"})
    void indexesSelectTheMessage(String name, String indexes) {
        assertThat(schema.fromJson("{}", name, Integer.MAX_VALUE)).asHexString().isEqualTo(indexes);
        assertThat(schema.recordName(hex(indexes))).contains("shop." + name);
        assertThat(parse(serialized(schema)).recordName(hex(indexes))).contains("shop." + name);
    }

    @Test
    void theMapEntriesOfADescriptorKeepTheirIndexesButAreNeverSelected() {
        ProtobufSchema compiled = parse(serialized(parse(
                PROTO3 + """
                        message M { repeated XEntry x = 1;
                          message XEntry { option map_entry = true; bool key = 1; bool value = 2; } message A {} message B {} }
                        """)));

        assertThat(compiled.recordName(hex("040002"))).contains("shop.M.A");
        assertThat(compiled.recordName(hex("040004"))).contains("shop.M.B");
        assertThat(compiled.recordName(hex("040000"))).contains("shop.M.A");
        assertThat(schema.recordName(hex("040002"))).contains("shop.Order.Line");
    }

    @ParameterizedTest
    @CsvSource({"'', message indexes", "01, count", "0204, index 2", "000880, Order.order_id",
        "000a00, wire type",
        "001201ff, Order.note", "0012ffffffff07, Order.note", "001a050801, Order.next",
        "002203000000, Order.codes",
        "0000, shop.Order", "007c, shop.Order", "007b, shop.Order"})
    void aMalformedPayloadIsRefusedWithThePlace(String bytes, String place) {
        ByteBuffer direct = ByteBuffer.allocateDirect(16).put(hex(bytes)).flip();
        for (ByteBuffer payload : List.of(hex(bytes), hex(bytes).asReadOnlyBuffer(), direct))
            assertThatThrownBy(() -> schema.validate(payload)).isInstanceOf(InvalidPayloadException.class)
                    .hasMessageContaining(place);
    }

    @Test
    void unknownFieldsPassButRequiredOnesMustBeSet() {
        ProtobufSchema old = parse("message M { optional group G = 1 { required int32 x = 1; } }");

        assertThat(old.toJson(hex("000b08010c7801"), Integer.MAX_VALUE)).isEqualTo("{\"g\":{\"x\":1}}");
        assertThatThrownBy(() -> old.validate(hex("000b0c"))).hasMessageContaining("'M.G.x' is missing");
    }

    @Test
    void deepPayloadsAreRefused() {
        ByteString nested = ByteString.EMPTY;
        for (int level = 0; level < SchemaLimits.MAX_DEPTH; level++)
            nested = UnknownFieldSet.newBuilder().mergeLengthDelimitedField(3, nested).build().toByteString();
        ByteBuffer messages = hex("00" + HexFormat.of().formatHex(nested.toByteArray()));
        ByteBuffer unknownGroups = hex("00" + "7b".repeat(100_000));

        assertThatThrownBy(() -> schema.validate(messages)).hasMessageContaining("nested deeper");
        assertThatThrownBy(() -> schema.validate(unknownGroups)).isInstanceOf(InvalidPayloadException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "[]", "{} {}", "{\"other\":1}", "{\"order_id\":-1}", "{\"order_id\":1.5}",
        "{\"prices\":{\"a\":\"x\"}}"})
    void jsonThatDoesNotMatchIsRefused(String json) {
        assertThatThrownBy(() -> schema.fromJson(json, null, Integer.MAX_VALUE))
                .isInstanceOf(InvalidPayloadException.class);
    }

    private static ByteBuffer hex(String digits) {
        return ByteBuffer.wrap(HexFormat.of().parseHex(digits));
    }
}
