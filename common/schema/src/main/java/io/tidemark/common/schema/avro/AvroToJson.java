package io.tidemark.common.schema.avro;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tidemark.common.schema.DecimalForm;
import io.tidemark.common.schema.InvalidPayloadException;
import io.tidemark.common.schema.bounded.JsonTrees;
import io.tidemark.common.schema.bounded.StepBudget;
import java.io.IOException;
import org.apache.avro.Schema;
import org.apache.avro.io.Decoder;
import org.apache.avro.io.DecoderFactory;

/** Decodes a payload that {@link AvroValidator} has accepted. */
final class AvroToJson {

    /** The most text that names, symbols and scales, which the payload does not hold, may add to the JSON. */
    private static final int MAX_ADDED_CHARS = 32_000_000;
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private final Decoder in;
    private final StepBudget values;
    private final StepBudget chars;
    private final DecimalForm decimals;

    private AvroToJson(byte[] payload, int maxChars, DecimalForm decimals) {
        this.decimals = decimals;
        values = limit(Math.min(JsonTrees.MAX_TOKENS, maxChars / 2), "values");
        in = DecoderFactory.get().binaryDecoder(payload, null);
        chars = limit(Math.min((long) payload.length + MAX_ADDED_CHARS, maxChars), "characters");
    }

    static JsonNode decode(Schema schema, byte[] payload, int maxChars, DecimalForm decimals) {
        try {
            return new AvroToJson(payload, maxChars, decimals).value(schema);
        } catch (IOException e) {
            throw new InvalidPayloadException("Cannot decode the payload: " + e, e);
        }
    }

    private JsonNode value(Schema type) throws IOException {
        return inWantedForm(type, read(type));
    }

    private JsonNode inWantedForm(Schema type, JsonNode value) {
        return AvroBinaries.isDecimal(type) ? decimals.of(value) : value;
    }

    private JsonNode read(Schema type) throws IOException {
        values.spend(1);
        return switch (type.getType()) {
            case NULL -> NODES.nullNode();
            case BOOLEAN -> NODES.booleanNode(in.readBoolean());
            case INT, LONG -> AvroTimes.toJson(type, in.readLong());
            case FLOAT -> fraction(NODES.numberNode(in.readFloat()));
            case DOUBLE -> fraction(NODES.numberNode(in.readDouble()));
            case STRING -> NODES.textNode(in.readString());
            case BYTES -> binary(type, (int) in.readLong());
            case FIXED -> binary(type, type.getFixedSize());
            case ENUM -> NODES.textNode(counted(type.getEnumSymbols().get(in.readEnum())));
            case UNION -> union(type);
            case RECORD -> record(type);
            case ARRAY -> array(type.getElementType());
            case MAP -> map(type.getValueType());
        };
    }

    private static JsonNode fraction(JsonNode number) {
        return Double.isFinite(number.doubleValue()) ? number : NODES.textNode(number.asText());
    }

    private JsonNode binary(Schema type, int length) throws IOException {
        byte[] bytes = new byte[length];
        in.readFixed(bytes);
        JsonNode value = AvroBinaries.toJson(type, bytes);
        chars.spend(value.asText().length());
        return value;
    }

    private JsonNode union(Schema union) throws IOException {
        chars.spend(union.getTypes().size());
        int index = in.readIndex();
        Schema branch = union.getTypes().get(index);
        // Whether the branch is named must not depend on the form of decimals, or the paths of fields would.
        JsonNode usual = read(branch);
        JsonNode value = inWantedForm(branch, usual);
        return AvroUnions.isUnambiguous(union, index, usual)
                ? value
                : NODES.objectNode().set(counted(branch.getFullName()), value);
    }

    private JsonNode record(Schema type) throws IOException {
        ObjectNode record = NODES.objectNode();
        for (Schema.Field field : type.getFields()) {
            try {
                record.set(counted(field.name()), value(field.schema()));
            } catch (AvroMismatch e) {
                throw e.within(field.name());
            }
        }
        return record;
    }

    private JsonNode array(Schema itemType) throws IOException {
        ArrayNode array = NODES.arrayNode();
        for (long count = in.readArrayStart(); count > 0; count = in.arrayNext()) {
            for (long i = 0; i < count; i++)
                array.add(value(itemType));
        }
        return array;
    }

    private JsonNode map(Schema valueType) throws IOException {
        ObjectNode map = NODES.objectNode();
        for (long count = in.readMapStart(); count > 0; count = in.mapNext()) {
            for (long i = 0; i < count; i++)
                map.set(in.readString(), value(valueType));
        }
        return map;
    }

    private String counted(String name) {
        chars.spend(name.length());
        return name;
    }

    private static StepBudget limit(long limit, String unit) {
        return new StepBudget(limit,
                () -> new InvalidPayloadException("The payload's JSON would exceed " + limit + " " + unit));
    }
}
