package io.tidemark.common.schema.avro;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.common.schema.InvalidPayloadException;
import io.tidemark.common.schema.bounded.StepBudget;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.util.List;
import org.apache.avro.Schema;

/** Checks Avro's binary encoding in place, in a time that is linear in the payload's size. */
final class AvroValidator {

    /** Nulls and records take no bytes, so a few bytes could claim billions of them. */
    private static final int MAX_VALUES_PER_BYTE = 64;
    private static final int MAX_EXTRA_VALUES = 10_000;
    private static final int DECODE_BUFFER_CHARS = 128;

    private final ByteBuffer in;
    private final StepBudget values;

    private AvroValidator(ByteBuffer payload) {
        in = payload.slice();
        long limit = MAX_EXTRA_VALUES + (long) MAX_VALUES_PER_BYTE * in.remaining();
        values = new StepBudget(limit,
                () -> new AvroMismatch(
                        "the payload has more than " + limit + " values, the limit for its size"));
    }

    static void validate(Schema schema, ByteBuffer payload) {
        AvroValidator validator = new AvroValidator(payload);
        try {
            validator.value(schema, 0);
        } catch (AvroMismatch e) {
            throw e.toPayloadException();
        }
        if (validator.in.hasRemaining())
            throw new InvalidPayloadException(
                    "The payload has " + validator.in.remaining() + " bytes after its value");
    }

    /** Returns the branch of a union that a payload begins with. */
    static Schema branchOf(Schema union, ByteBuffer payload) {
        try {
            return new AvroValidator(payload).choice(union.getTypes());
        } catch (AvroMismatch e) {
            throw e.toPayloadException();
        }
    }

    private void value(Schema type, int depth) {
        values.spend(1);
        switch (type.getType()) {
            case NULL -> {
            }
            case BOOLEAN -> {
                if ((in.get(skip(1)) & ~1) != 0)
                    throw new AvroMismatch("a boolean is neither 0 nor 1");
            }
            case INT -> varint(Integer.SIZE);
            case LONG -> varint(Long.SIZE);
            case FLOAT -> skip(Float.BYTES);
            case DOUBLE -> skip(Double.BYTES);
            case FIXED -> skip(type.getFixedSize());
            case BYTES -> skip(varint(Long.SIZE));
            case STRING -> string();
            case ENUM -> choice(type.getEnumSymbols());
            case UNION -> value(choice(type.getTypes()), depth);
            case RECORD -> fields(type, AvroMismatch.descend(depth));
            case ARRAY, MAP -> blocks(type, AvroMismatch.descend(depth));
        }
    }

    private void fields(Schema record, int depth) {
        for (Schema.Field field : record.getFields()) {
            try {
                value(field.schema(), depth);
            } catch (AvroMismatch e) {
                throw e.within(field.name());
            }
        }
    }

    /** A block with a negative count also states its size, by which readers may skip it. */
    private void blocks(Schema collection, int depth) {
        boolean keyed = collection.getType() == Schema.Type.MAP;
        Schema itemType = keyed ? collection.getValueType() : collection.getElementType();
        for (long count = varint(Integer.SIZE); count != 0; count = varint(Integer.SIZE)) {
            long statedBytes = count < 0 ? varint(Long.SIZE) : 0;
            int start = in.position();
            for (long left = Math.abs(count); left > 0; left--) {
                if (keyed)
                    string();
                value(itemType, depth);
            }
            if (count < 0 && in.position() - start != statedBytes)
                throw new AvroMismatch("a block does not have its stated size of " + statedBytes + " bytes");
        }
    }

    private void string() {
        int next = skip(varint(Long.SIZE));
        int end = in.position();
        while (next < end && in.get(next) >= 0)
            next++;
        if (next < end && !isUtf8(in.slice(next, end - next)))
            throw new AvroMismatch("a string is not valid UTF-8");
    }

    private static boolean isUtf8(ByteBuffer bytes) {
        CharsetDecoder decoder = UTF_8.newDecoder();
        CharBuffer discarded = CharBuffer.allocate(DECODE_BUFFER_CHARS);
        CoderResult result = CoderResult.OVERFLOW;
        while (result.isOverflow())
            result = decoder.decode(bytes, discarded.clear(), true);
        return !result.isError();
    }

    private <T> T choice(List<T> choices) {
        long index = varint(Integer.SIZE);
        if (index < 0 || index >= choices.size())
            throw new AvroMismatch(
                    "the index " + index + " is outside the type's " + choices.size() + " choices");
        return choices.get((int) index);
    }

    private long varint(int bits) {
        long zigzag = 0;
        for (int shift = 0; shift < bits; shift += 7) {
            byte next = in.get(skip(1));
            if (bits - shift < 7 && next >> (bits - shift) != 0)
                break;
            zigzag |= (next & 0x7FL) << shift;
            if (next >= 0)
                return (zigzag >>> 1) ^ -(zigzag & 1);
        }
        throw new AvroMismatch("a number has more than " + bits + " bits");
    }

    /** Skips bytes, and returns the position of the first. */
    private int skip(long bytes) {
        if (bytes < 0 || bytes > in.remaining())
            throw new AvroMismatch("the value needs " + bytes + " bytes, but " + in.remaining() + " remain");
        int start = in.position();
        in.position(start + (int) bytes);
        return start;
    }
}
