package io.tidemark.common.schema.protobuf;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.NumericNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.util.JsonFormat;
import io.tidemark.common.schema.DecimalForm;
import io.tidemark.common.schema.InvalidPayloadException;
import io.tidemark.common.schema.SchemaLimits;
import io.tidemark.common.schema.bounded.JsonErrors;
import io.tidemark.common.text.SharedJson;
import java.io.IOException;
import java.io.StringWriter;
import java.io.Writer;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Protobuf's JSON mapping, with the schema's own field names, default values included, and readable decimals. */
final class ProtobufJson {

    private static final String DECIMAL = "confluent.type.Decimal";
    /** A decimal with a longer text, or a greater scale, keeps the form of its message. */
    private static final int MAX_DECIMAL_CHARS = 1_000;
    private static final int MAX_HEAP_PER_CHAR = 200;
    private static final Set<String> FLOAT_WRAPPERS = Set.of("google.protobuf.FloatValue",
            "google.protobuf.DoubleValue");
    private static final ObjectReader READER = SharedJson.mapper().reader()
            .with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .with(StreamReadFeature.STRICT_DUPLICATE_DETECTION);

    private final JsonFormat.Printer printer;
    private final JsonFormat.Parser parser;
    private final int mostOneofs;
    private final boolean hasAny;

    /** Creates a mapping in which an {@code Any} may hold one of the given messages. */
    ProtobufJson(List<Descriptor> messages) {
        JsonFormat.TypeRegistry types = JsonFormat.TypeRegistry.newBuilder().add(messages).build();
        printer = JsonFormat.printer().usingTypeRegistry(types).preservingProtoFieldNames()
                .alwaysPrintFieldsWithNoPresence().omittingInsignificantWhitespace();
        parser = JsonFormat.parser().usingTypeRegistry(types);
        mostOneofs = messages.stream().mapToInt(each -> each.getOneofs().size()).max().orElse(0);
        hasAny = messages.stream().anyMatch(each -> each.getFullName().equals("google.protobuf.Any"));
    }

    /**
     * Refuses a value that could take far more heap than its size. Two bytes can be a message with a reference for each
     * oneof, and each Any, whose URL has a slash, copies all that it holds.
     */
    void requireAffordable(ByteBuffer value, int maxChars) {
        long copies = hasAny
                ? IntStream.range(value.position(), value.limit()).filter(at -> value.get(at) == '/').count()
                : 0;
        if (value.remaining() * (2L * mostOneofs + copies) > (long) MAX_HEAP_PER_CHAR * maxChars)
            throw new InvalidPayloadException("The value could take too much memory");
    }

    String print(Descriptor type, ByteBuffer body, int maxChars, DecimalForm decimals) {
        try {
            CodedInputStream in = CodedInputStream.newInstance(body.slice());
            in.setRecursionLimit(SchemaLimits.MAX_DEPTH);
            Writer text = limited(maxChars);
            printer.appendTo(DynamicMessage.parseFrom(type, in), text);
            JsonNode tree = READER.readTree(text.toString());
            return mapDecimals(type, tree, each -> decimalText(each, decimals)).toString();
        } catch (IOException | RuntimeException e) {
            throw new InvalidPayloadException(
                    "Cannot show '" + type.getFullName() + "' as JSON: " + e.getMessage(), e);
        } catch (StackOverflowError e) {
            throw new InvalidPayloadException("The payload's Any values are nested too deeply", e);
        }
    }

    private static Writer limited(int maxChars) {
        return new StringWriter() {
            @Override
            public void write(String text) {
                SchemaLimits.requireAtMost((long) getBuffer().length() + text.length(), maxChars);
                super.write(text);
            }
        };
    }

    ByteString parse(Descriptor type, String json) {
        try {
            JsonNode tree = READER.with(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                    .with(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS).readTree(json);
            checkNonFinite(type, tree);
            DynamicMessage.Builder message = DynamicMessage.newBuilder(type);
            parser.merge(mapDecimals(type, tree, ProtobufJson::decimalMessage).toString(), message);
            return message.build().toByteString();
        } catch (JsonProcessingException e) {
            throw new InvalidPayloadException("Invalid JSON: " + JsonErrors.reason(e), e);
        } catch (IOException | RuntimeException e) {
            throw new InvalidPayloadException(
                    "The JSON does not match '" + type.getFullName() + "': " + e.getMessage(), e);
        }
    }

    /** A bare NaN reaches the library as a string, which a field of another type would take for its text. */
    private static void checkNonFinite(Descriptor type, JsonNode node) {
        if (node.isArray())
            node.forEach(item -> checkNonFinite(type, item));
        for (Map.Entry<String, JsonNode> member : node.properties()) {
            if (!hasNonFinite(member.getValue()))
                continue;
            FieldDescriptor field = field(type, member.getKey());
            if (field != null && field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
                    && !field.getMessageType().getFullName().startsWith("google.protobuf."))
                checkNonFinite(field.getMessageType(), member.getValue());
            else if (field == null || !isFloatingPoint(field))
                throw new InvalidPayloadException("'" + member.getKey()
                        + "' has NaN or Infinity, but is no float or double; write null for a missing value");
        }
    }

    private static boolean hasNonFinite(JsonNode node) {
        for (JsonNode child : node) {
            if (hasNonFinite(child))
                return true;
        }
        return node instanceof NumericNode number && number.isNaN();
    }

    private static boolean isFloatingPoint(FieldDescriptor field) {
        return switch (field.getJavaType()) {
            case FLOAT, DOUBLE -> true;
            case MESSAGE -> FLOAT_WRAPPERS.contains(field.getMessageType().getFullName());
            default -> false;
        };
    }

    /** Replaces each decimal in a message, or in an array of messages. */
    private static JsonNode mapDecimals(Descriptor type, JsonNode node, UnaryOperator<JsonNode> convert) {
        if (node instanceof ArrayNode items) {
            for (int i = 0; i < items.size(); i++)
                items.set(i, mapDecimals(type, items.get(i), convert));
            return items;
        }
        if (type.getFullName().equals(DECIMAL))
            return convert.apply(node);
        for (Map.Entry<String, JsonNode> member : node.properties()) {
            FieldDescriptor field = field(type, member.getKey());
            if (field != null && field.getJavaType() == FieldDescriptor.JavaType.MESSAGE)
                member.setValue(mapDecimals(field.getMessageType(), member.getValue(), convert));
        }
        return node;
    }

    private static @Nullable FieldDescriptor field(Descriptor type, String key) {
        FieldDescriptor named = type.findFieldByName(ProtoFiles.isMapEntry(type) ? "value" : key);
        if (named != null)
            return named;
        return type.getFields().stream().filter(field -> field.getJsonName().equals(key)).findFirst()
                .orElse(null);
    }

    private static JsonNode decimalText(JsonNode message, DecimalForm form) {
        byte[] unscaled = Base64.getDecoder().decode(message.path("value").asText());
        int scale = message.path("scale").asInt();
        if (unscaled.length > MAX_DECIMAL_CHARS || scale > MAX_DECIMAL_CHARS)
            return message;
        BigDecimal number = new BigDecimal(unscaled.length == 0 ? BigInteger.ZERO : new BigInteger(unscaled),
                scale);
        String text = scale < 0 ? number.toString() : number.toPlainString();
        return text.length() > MAX_DECIMAL_CHARS ? message : form.of(TextNode.valueOf(text));
    }

    private static JsonNode decimalMessage(JsonNode text) {
        if (!(text.isTextual() || text.isNumber()) || text.asText().length() > MAX_DECIMAL_CHARS)
            return text;
        BigDecimal number = new BigDecimal(text.asText());
        return SharedJson.mapper().createObjectNode().put("value", number.unscaledValue().toByteArray())
                .put("precision", number.precision()).put("scale", number.scale());
    }
}
