package io.tidemark.common.schema.protobuf;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.WireFormat;
import io.tidemark.common.schema.InvalidPayloadException;
import io.tidemark.common.schema.SchemaLimits;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Checks the encoding of a message in one pass, without building it. Unknown fields only need to be well-formed. */
final class WireValidator {

    /** The required fields of those messages that have any. */
    private final Map<Descriptor, List<FieldDescriptor>> required;

    WireValidator(List<Descriptor> messages) {
        required = messages.stream().flatMap(message -> message.getFields().stream())
                .filter(FieldDescriptor::isRequired)
                .collect(Collectors.groupingBy(FieldDescriptor::getContainingType));
    }

    void validate(Descriptor type, ByteBuffer body) {
        message(CodedInputStream.newInstance(body.slice()), type, 0, 1);
    }

    /** Reads fields up to the tag that ends a group, or for an {@code endTag} of 0 up to the stream's limit. */
    private void message(CodedInputStream in, Descriptor type, int endTag, int depth) {
        if (depth > SchemaLimits.MAX_DEPTH)
            throw new InvalidPayloadException(
                    "The payload is nested deeper than " + SchemaLimits.MAX_DEPTH + " levels");
        List<FieldDescriptor> expected = required.get(type);
        Set<FieldDescriptor> missing = expected == null ? Set.of() : new LinkedHashSet<>(expected);
        try {
            for (int tag = in.readTag(); tag != endTag; tag = in.readTag()) {
                FieldDescriptor field = type.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
                if (field != null)
                    field(in, field, WireFormat.getTagWireType(tag), depth);
                else if (tag == 0 || !in.skipField(tag))
                    throw new InvalidProtocolBufferException("The start and the end of a group do not match");
                if (field != null && field.isRequired())
                    missing.remove(field);
            }
        } catch (IOException e) {
            throw new InvalidPayloadException(
                    "The message '" + type.getFullName() + "' is malformed: " + e.getMessage(), e);
        }
        if (!missing.isEmpty())
            throw new InvalidPayloadException(
                    "The required field '" + missing.iterator().next().getFullName() + "' is missing");
    }

    private void field(CodedInputStream in, FieldDescriptor field, int wireType, int depth) {
        int declared = field.getLiteType().getWireType();
        try {
            if (wireType == declared) {
                value(in, field, depth);
            } else if (wireType == WireFormat.WIRETYPE_LENGTH_DELIMITED && field.isPackable()) {
                int outer = in.pushLimit(in.readRawVarint32());
                while (in.getBytesUntilLimit() > 0)
                    value(in, field, depth);
                in.popLimit(outer);
            } else {
                throw new InvalidProtocolBufferException(
                        "Its wire type is " + wireType + " instead of " + declared);
            }
        } catch (IOException e) {
            throw new InvalidPayloadException(
                    "The field '" + field.getFullName() + "' is malformed: " + e.getMessage(), e);
        }
    }

    private void value(CodedInputStream in, FieldDescriptor field, int depth) throws IOException {
        if (field.getType() == FieldDescriptor.Type.MESSAGE) {
            int outer = in.pushLimit(in.readRawVarint32());
            message(in, field.getMessageType(), 0, depth + 1);
            if (in.getBytesUntilLimit() > 0)
                throw new InvalidProtocolBufferException("It is longer than the payload");
            in.popLimit(outer);
        } else if (field.getType() == FieldDescriptor.Type.GROUP) {
            message(in, field.getMessageType(), tag(field, WireFormat.WIRETYPE_END_GROUP), depth + 1);
        } else if (field.needsUtf8Check()) {
            in.readStringRequireUtf8();
        } else {
            in.skipField(tag(field, field.getLiteType().getWireType()));
        }
    }

    private static int tag(FieldDescriptor field, int wireType) {
        return (field.getNumber() << 3) | wireType;
    }
}
