package io.tidemark.common.schema.avro;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.common.schema.InvalidPayloadException;
import io.tidemark.common.schema.avro.AvroBinaries.BinaryNotation;
import io.tidemark.common.schema.avro.AvroUnions.BranchValue;
import io.tidemark.common.schema.bounded.JsonTrees;
import io.tidemark.common.schema.bounded.StepBudget;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.avro.Schema;
import org.apache.avro.io.Encoder;
import org.apache.avro.io.EncoderFactory;
import org.apache.avro.util.internal.Accessor;

/** Encodes a JSON value as Avro. */
final class AvroFromJson {

    /** Bounds the bytes and values that defaults expand to, and the attempts at the branches of nested unions. */
    private static final int MAX_STEPS = 64_000_000;
    private static final int STEPS_PER_VALUE = 16;
    private static final int STEPS_PER_FAILED_BRANCH = 128;
    private static final int MAX_LISTED_CHOICES = 20;

    private final RewindableBytes bytes = new RewindableBytes();
    private final Encoder out = EncoderFactory.get().directBinaryEncoder(bytes, null);
    private final BinaryNotation notation;
    private final StepBudget budget;
    /** A default in a schema has neither wrappers nor readable decimals. */
    private boolean inDefault;

    private AvroFromJson(BinaryNotation notation, int maxChars) {
        this.notation = notation;
        budget = new StepBudget(Math.min(MAX_STEPS, (long) STEPS_PER_VALUE * maxChars),
                () -> new InvalidPayloadException(
                        "The value is too large or too ambiguous to encode. Name the branches of unions as {\"type\": value}."));
    }

    static byte[] encode(Schema schema, JsonNode value, BinaryNotation notation, int maxChars) {
        AvroFromJson encoder = new AvroFromJson(notation, maxChars);
        try {
            encoder.value(schema, value, 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return encoder.bytes.toByteArray();
    }

    private void value(Schema type, JsonNode value, int depth) throws IOException {
        budget.spend(STEPS_PER_VALUE);
        if (!AvroUnions.hasShape(type, value))
            throw AvroMismatch.expected(describe(type), value);
        switch (type.getType()) {
            case NULL -> {
            }
            case BOOLEAN -> out.writeBoolean(value.booleanValue());
            case INT, LONG -> out.writeLong(integer(type, value));
            case FLOAT -> out.writeFloat((float) inRange(type, value, Float.parseFloat(value.asText())));
            case DOUBLE -> out.writeDouble(inRange(type, value, Double.parseDouble(value.asText())));
            case STRING -> string(value.asText());
            case BYTES -> out.writeBytes(binary(type, value));
            case FIXED -> out.writeFixed(binary(type, value));
            case ENUM -> out.writeEnum(type.getEnumOrdinal(value.asText()));
            case UNION -> union(type, value, depth);
            case RECORD -> record(type, value, AvroMismatch.descend(depth));
            case ARRAY -> array(type.getElementType(), value, AvroMismatch.descend(depth));
            case MAP -> map(type.getValueType(), value, AvroMismatch.descend(depth));
        }
    }

    private static long integer(Schema type, JsonNode value) {
        if (value.isTextual())
            return AvroTimes.fromJson(type, value);
        if (type.getType() == Schema.Type.INT ? !value.canConvertToInt() : !value.canConvertToLong())
            throw AvroMismatch.expected("a number in the range of " + type.getName(), value);
        return value.longValue();
    }

    private static double inRange(Schema type, JsonNode value, double rounded) {
        if (value.isNumber() && !value.isDouble() && Double.isInfinite(rounded))
            throw AvroMismatch.expected("a number in the range of " + type.getName(), value);
        return rounded;
    }

    private void string(String text) throws IOException {
        budget.spend(text.length());
        if (!UTF_8.newEncoder().canEncode(text))
            throw new AvroMismatch("a string has half of a surrogate pair");
        out.writeString(text);
    }

    private byte[] binary(Schema type, JsonNode value) {
        boolean fixed = type.getType() == Schema.Type.FIXED;
        budget.spend(Math.max(value.asText().length(), fixed ? type.getFixedSize() : 0));
        byte[] binary = inDefault ? AvroBinaries.fromCharacters(value)
                : AvroBinaries.fromJson(type, value, notation);
        if (fixed && binary.length != type.getFixedSize())
            throw AvroMismatch.expected(type.getFixedSize() + " bytes", value);
        return binary;
    }

    private void union(Schema union, JsonNode value, int depth) throws IOException {
        budget.spend(union.getTypes().size());
        List<BranchValue> branches = new ArrayList<>(inDefault ? List.of() : AvroUnions.named(union, value));
        branches.addAll(plainBranches(union, value));
        int start = bytes.size();
        AvroMismatch first = null;
        for (BranchValue branch : branches) {
            try {
                out.writeIndex(branch.index());
                value(union.getTypes().get(branch.index()), branch.value(), depth);
                return;
            } catch (AvroMismatch e) {
                if (e.isAmbiguity())
                    throw e;
                budget.spend(STEPS_PER_FAILED_BRANCH);
                bytes.rewind(start);
                first = first == null ? e : first;
            }
        }
        throw first != null ? first : AvroMismatch.expected(describe(union), value);
    }

    /** Nearly any string is valid as bytes, so without a wrapper it is no decimal if another branch may mean it. */
    private List<BranchValue> plainBranches(Schema union, JsonNode value) {
        List<BranchValue> all = AvroUnions.plain(union, value);
        return notation == BinaryNotation.READABLE || inDefault || all.size() < 2 ? all
                : all.stream()
                        .filter(each -> !AvroBinaries.isOnlyStandard(union.getTypes().get(each.index()),
                                value))
                        .toList();
    }

    private void record(Schema type, JsonNode record, int depth) throws IOException {
        budget.spend(record.size());
        for (Map.Entry<String, JsonNode> given : record.properties()) {
            if (!inDefault && type.getField(given.getKey()) == null)
                throw new AvroMismatch("the record " + describe(type) + " has no such field")
                        .within(given.getKey());
        }
        for (Schema.Field field : type.getFields()) {
            if (record.has(field.name()))
                member(field.name(), field.schema(), record.get(field.name()), depth);
            else
                defaultOf(field, depth);
        }
    }

    private void defaultOf(Schema.Field field, int depth) throws IOException {
        if (!field.hasDefaultValue())
            throw new AvroMismatch("it is missing, and has no default").within(field.name());
        boolean outer = inDefault;
        inDefault = true;
        try {
            // Field.defaultVal() would turn an invalid default into null, or into another value.
            value(field.schema(), Accessor.defaultValue(field), depth);
        } catch (AvroMismatch e) {
            throw new AvroMismatch("it is missing, and its default does not match its type")
                    .within(field.name());
        } finally {
            inDefault = outer;
        }
    }

    private void array(Schema itemType, JsonNode array, int depth) throws IOException {
        out.setItemCount(array.size());
        for (int i = 0; i < array.size(); i++)
            member("[" + i + "]", itemType, array.get(i), depth);
        out.writeArrayEnd();
    }

    private void map(Schema valueType, JsonNode map, int depth) throws IOException {
        out.setItemCount(map.size());
        for (Map.Entry<String, JsonNode> entry : map.properties()) {
            string(entry.getKey());
            member(entry.getKey(), valueType, entry.getValue(), depth);
        }
        out.writeMapEnd();
    }

    private void member(String name, Schema type, JsonNode value, int depth) throws IOException {
        try {
            value(type, value, depth);
        } catch (AvroMismatch e) {
            throw e.within(name);
        }
    }

    private static String describe(Schema type) {
        Stream<String> choices = switch (type.getType()) {
            case ENUM -> type.getEnumSymbols().stream();
            case UNION -> type.getTypes().stream().map(AvroFromJson::describe);
            default -> Stream
                    .of(type.getLogicalType() == null ? type.getFullName() : type.getLogicalType().getName());
        };
        return choices.limit(MAX_LISTED_CHOICES).map(JsonTrees::excerpt).collect(Collectors.joining(" or "));
    }

    private static final class RewindableBytes extends ByteArrayOutputStream {

        void rewind(int size) {
            count = size;
        }
    }
}
