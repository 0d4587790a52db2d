package io.tidemark.common.schema.avro;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.tidemark.common.schema.bounded.JsonTrees;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HexFormat;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.avro.Conversions;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.apache.avro.SchemaBuilder;

/**
 * The types bytes and fixed as JSON strings: decimals, UUIDs and durations in their usual notation, and all else as in
 * Avro's JSON encoding, with one character for each byte.
 */
final class AvroBinaries {

    private static final Pattern UUID_TEXT = Pattern
            .compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
    private static final Pattern DURATION_TEXT = Pattern.compile("P(\\d{1,10})M(\\d{1,10})DT([\\d.]{1,11})S");
    private static final int MILLIS_SCALE = 3;
    private static final Conversions.BigDecimalConversion BIG_DECIMAL = new Conversions.BigDecimalConversion();
    private static final Schema BIG_DECIMAL_LAYOUT = SchemaBuilder.record("BigDecimal").fields()
            .requiredBytes("unscaled").requiredInt("scale").endRecord();
    private static final Pattern NUMERAL = Pattern.compile("[+-]?(\\d++\\.?\\d*+|\\.\\d++)([eE][+-]?\\d++)?");

    /** What a string means for a logical type. */
    enum BinaryNotation {
        /** The usual notation, which {@link #toJson} writes. */
        READABLE,
        /** Its bytes, as in Avro's JSON encoding. A string that may be meant in either notation is refused. */
        STANDARD
    }

    private AvroBinaries() {}

    static JsonNode toJson(Schema type, byte[] bytes) {
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        try {
            return TextNode.valueOf(switch (logicalName(type)) {
                case "decimal" -> decimalText((LogicalTypes.Decimal) type.getLogicalType(), bytes);
                case "big-decimal" -> bigDecimalText(type, buffer);
                case "uuid" -> new UUID(buffer.getLong(), buffer.getLong()).toString();
                case "duration" -> durationText(buffer.order(ByteOrder.LITTLE_ENDIAN));
                default -> new String(bytes, ISO_8859_1);
            });
        } catch (NumberFormatException e) {
            throw new AvroMismatch("a decimal has no digits");
        }
    }

    static byte[] fromJson(Schema type, JsonNode value, BinaryNotation notation) {
        if (notation == BinaryNotation.READABLE || !value.isTextual())
            return fromReadable(type, value);
        // Any mistyped amount, such as "12,50", is also the bytes of another one.
        if (isDecimal(type))
            throw AvroMismatch.ambiguous(value, "an amount or Avro's bytes of another one; "
                    + "send the amount as a JSON number, without quotes");
        // The bytes of any duration below a few million days have zeros, and no text has.
        if (logicalName(type).equals("duration") && value.asText().length() == type.getFixedSize()
                && value.asText().indexOf(0) < 0)
            throw AvroMismatch.ambiguous(value,
                    "a duration or Avro's 12 bytes of another one; write it as P01M2DT3.500S");
        return isReadable(type, value) ? fromReadable(type, value) : fromCharacters(value);
    }

    /** Returns whether a value is a string that the type would take for its bytes only in the standard notation. */
    static boolean isOnlyStandard(Schema type, JsonNode value) {
        return (type.getType() == Schema.Type.BYTES || type.getType() == Schema.Type.FIXED)
                && type.getLogicalType() != null && value.isTextual() && !isReadable(type, value);
    }

    private static boolean isReadable(Schema type, JsonNode text) {
        return switch (logicalName(type)) {
            case "decimal", "big-decimal" -> NUMERAL.matcher(text.asText()).matches();
            case "uuid" -> UUID_TEXT.matcher(text.asText()).matches();
            case "duration" -> DURATION_TEXT.matcher(text.asText()).matches();
            default -> false;
        };
    }

    private static byte[] fromReadable(Schema type, JsonNode value) {
        try {
            return switch (logicalName(type)) {
                case "decimal" -> decimalBytes(type, value);
                case "big-decimal" -> BIG_DECIMAL.toBytes(number(value), type, type.getLogicalType()).array();
                case "uuid" -> uuidBytes(value);
                case "duration" -> durationBytes(value);
                default -> fromCharacters(value);
            };
        } catch (NumberFormatException | ArithmeticException e) {
            throw AvroMismatch.expected("a " + logicalName(type), value);
        }
    }

    static byte[] fromCharacters(JsonNode value) {
        if (!value.isTextual() || !ISO_8859_1.newEncoder().canEncode(value.asText()))
            throw AvroMismatch.expected("bytes, as a string of the characters U+0000 to U+00FF", value);
        return value.asText().getBytes(ISO_8859_1);
    }

    static boolean isDecimal(Schema type) {
        return logicalName(type).endsWith("decimal");
    }

    private static String logicalName(Schema type) {
        return type.getLogicalType() == null ? "" : type.getLogicalType().getName();
    }

    private static String decimalText(LogicalTypes.Decimal decimal, byte[] bytes) {
        checkDigits(Math.max(bytes.length, decimal.getScale()));
        BigInteger unscaled = bytes.length == 0 ? BigInteger.ZERO : new BigInteger(bytes);
        return new BigDecimal(unscaled, decimal.getScale()).toPlainString();
    }

    private static String bigDecimalText(Schema type, ByteBuffer bytes) {
        checkDigits(bytes.remaining());
        AvroValidator.validate(BIG_DECIMAL_LAYOUT, bytes);
        return BIG_DECIMAL.fromBytes(bytes, type, type.getLogicalType()).toString();
    }

    private static byte[] decimalBytes(Schema type, JsonNode value) {
        LogicalTypes.Decimal decimal = (LogicalTypes.Decimal) type.getLogicalType();
        int scale = decimal.getScale();
        checkDigits(scale);
        BigDecimal number = number(value).stripTrailingZeros();
        if (number.scale() > scale || number.setScale(scale).precision() > decimal.getPrecision())
            throw AvroMismatch.expected(
                    "a decimal of precision " + decimal.getPrecision() + " and scale " + scale,
                    value);
        Conversions.DecimalConversion conversion = new Conversions.DecimalConversion();
        return type.getType() == Schema.Type.FIXED
                ? conversion.toFixed(number, type, decimal).bytes()
                : conversion.toBytes(number, type, decimal).array();
    }

    private static BigDecimal number(JsonNode value) {
        checkDigits(value.asText().length());
        BigDecimal number = new BigDecimal(value.asText());
        checkDigits(Math.abs((long) number.scale()));
        return number;
    }

    private static void checkDigits(long digits) {
        if (digits > JsonTrees.MAX_DIGITS)
            throw new AvroMismatch("a decimal has more than " + JsonTrees.MAX_DIGITS + " digits");
    }

    private static byte[] uuidBytes(JsonNode value) {
        if (!UUID_TEXT.matcher(value.asText()).matches())
            throw AvroMismatch.expected("a UUID", value);
        return HexFormat.of().parseHex(value.asText().replace("-", ""));
    }

    private static String durationText(ByteBuffer parts) {
        return "P" + Integer.toUnsignedString(parts.getInt()) + "M" + Integer.toUnsignedString(parts.getInt())
                + "DT"
                + BigDecimal.valueOf(Integer.toUnsignedLong(parts.getInt()), MILLIS_SCALE) + "S";
    }

    private static byte[] durationBytes(JsonNode value) {
        Matcher parts = DURATION_TEXT.matcher(value.asText());
        if (!parts.matches())
            throw AvroMismatch.expected("a duration such as \"P1M2DT3.500S\"", value);
        String millis = new BigDecimal(parts.group(3)).setScale(MILLIS_SCALE).unscaledValue().toString();
        return ByteBuffer.allocate(3 * Integer.BYTES).order(ByteOrder.LITTLE_ENDIAN)
                .putInt(Integer.parseUnsignedInt(parts.group(1)))
                .putInt(Integer.parseUnsignedInt(parts.group(2)))
                .putInt(Integer.parseUnsignedInt(millis)).array();
    }
}
