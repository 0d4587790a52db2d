package io.tidemark.common.schema.protobuf;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import io.tidemark.common.schema.Incompatibility;
import io.tidemark.common.schema.InvalidSchemaException;
import io.tidemark.common.schema.SchemaLimits;
import io.tidemark.common.schema.bounded.StepBudget;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds why a reader's schema cannot read a writer's. Messages are matched by name and fields by number. It compares the
 * writer's own messages, and the imported ones that their fields lead to, each pair at most once.
 */
final class ProtobufComparison {

    private record MessagePair(Descriptor reader, Descriptor writer) {}

    /** Messages of one name in many packages can form a quadratic number of pairs. */
    private static final int MAX_STEPS = 10_000_000;
    private static final int STEPS_PER_PAIR = 50;

    private final List<Incompatibility> found = new ArrayList<>();
    private final Set<MessagePair> seen = new HashSet<>();
    private final StepBudget budget = new StepBudget(MAX_STEPS, () -> new InvalidSchemaException(
            "The comparison exceeds " + MAX_STEPS
                    + " steps. Move fewer messages to other packages at once."));
    private final Deque<MessagePair> pending = new ArrayDeque<>();

    private ProtobufComparison() {}

    static List<Incompatibility> compare(FileDescriptor reader, FileDescriptor writer) {
        ProtobufComparison comparison = new ProtobufComparison();
        if (reader.getPackage().equals(writer.getPackage()))
            comparison.files(reader, writer);
        else
            comparison.report("PACKAGE_CHANGED", "package", "The package is '" + reader.getPackage()
                    + "' in the reader and '" + writer.getPackage() + "' in the writer");
        return List.copyOf(comparison.found);
    }

    private void files(FileDescriptor reader, FileDescriptor writer) {
        Map<String, Descriptor> readable = messages(reader);
        messages(writer).forEach((name, written) -> {
            Descriptor read = readable.get(name);
            Descriptor outer = written.getContainingType();
            if (read != null)
                enqueue(read, written);
            else if (outer == null || readable.containsKey(outer.getFullName()))
                report("MESSAGE_REMOVED", name,
                        "The writer's message '" + name + "' is missing in the reader");
        });
        while (!pending.isEmpty()) {
            MessagePair pair = pending.remove();
            fields(pair.reader(), pair.writer());
            oneofs(pair.reader(), pair.writer());
        }
    }

    private static Map<String, Descriptor> messages(FileDescriptor file) {
        Map<String, Descriptor> byName = new LinkedHashMap<>();
        for (Descriptor message : ProtoFiles.messages(ProtoFiles.withPublicImports(List.of(file)))) {
            if (!ProtoFiles.isMapEntry(message))
                byName.putIfAbsent(message.getFullName(), message);
        }
        return byName;
    }

    private void enqueue(Descriptor reader, Descriptor writer) {
        MessagePair pair = new MessagePair(reader, writer);
        if (seen.add(pair)) {
            budget.spend((long) STEPS_PER_PAIR + reader.getFields().size() + writer.getFields().size());
            pending.add(pair);
        }
    }

    private void fields(Descriptor reader, Descriptor writer) {
        for (FieldDescriptor written : writer.getFields()) {
            FieldDescriptor read = reader.findFieldByNumber(written.getNumber());
            if (written.isRequired() && (read == null || !read.isRequired()))
                report("REQUIRED_FIELD_REMOVED", written, "is required in the writer, but not in the reader");
            if (read != null)
                field(read, written);
        }
        for (FieldDescriptor read : reader.getFields()) {
            FieldDescriptor written = writer.findFieldByNumber(read.getNumber());
            if (read.isRequired() && (written == null || !written.isRequired()))
                report("REQUIRED_FIELD_ADDED", read, "is required in the reader, but not in the writer");
        }
    }

    private void field(FieldDescriptor read, FieldDescriptor written) {
        if (read.isMapField() && written.isMapField()) {
            for (FieldDescriptor part : read.getMessageType().getFields())
                type(read, part.getName() + " type", part,
                        written.getMessageType().findFieldByNumber(part.getNumber()));
            return;
        }
        type(read, "type", read, written);
        if (read.isRepeated() != written.isRepeated() && isLabelledNumber(read) && isLabelledNumber(written))
            report("FIELD_NUMERIC_LABEL_CHANGED", read,
                    "is a repeated number only in the " + (read.isRepeated() ? "reader" : "writer"));
    }

    private static boolean isLabelledNumber(FieldDescriptor field) {
        return field.getLiteType().isPackable() && field.toProto().hasLabel();
    }

    private void type(FieldDescriptor field, String part, FieldDescriptor read, FieldDescriptor written) {
        String kind = typeChange(read, written);
        if (kind != null)
            report(kind, field,
                    "has the " + part + " " + typeName(read) + " in the reader and " + typeName(written)
                            + " in the writer");
        else if (isMessage(read))
            enqueue(read.getMessageType(), written.getMessageType());
    }

    private static @Nullable String typeChange(FieldDescriptor read, FieldDescriptor written) {
        if (!isMessage(read) && !isMessage(written))
            return encoding(read.getType()) == encoding(written.getType()) ? null
                    : "FIELD_SCALAR_KIND_CHANGED";
        if (read.getType() != written.getType() || read.isMapField() != written.isMapField())
            return "FIELD_KIND_CHANGED";
        return read.getType() == FieldDescriptor.Type.GROUP
                || nameInPackage(read).equals(nameInPackage(written))
                        ? null : "FIELD_NAMED_TYPE_CHANGED";
    }

    /** An imported message may move to another package, since a payload has only its fields. */
    private static String nameInPackage(FieldDescriptor field) {
        Descriptor type = field.getMessageType();
        String prefix = type.getFile().getPackage();
        return type.getFullName().substring(prefix.isEmpty() ? 0 : prefix.length() + 1);
    }

    /** Returns the same type for all that can read each other. */
    private static FieldDescriptor.Type encoding(FieldDescriptor.Type type) {
        return switch (type) {
            case INT32, INT64, UINT32, UINT64, BOOL, ENUM -> FieldDescriptor.Type.INT64;
            case SINT32, SINT64 -> FieldDescriptor.Type.SINT64;
            case STRING, BYTES -> FieldDescriptor.Type.BYTES;
            case FIXED32, SFIXED32 -> FieldDescriptor.Type.FIXED32;
            case FIXED64, SFIXED64 -> FieldDescriptor.Type.FIXED64;
            case FLOAT, DOUBLE, MESSAGE, GROUP -> type;
        };
    }

    private static boolean isMessage(FieldDescriptor field) {
        return field.getJavaType() == FieldDescriptor.JavaType.MESSAGE;
    }

    private static String typeName(FieldDescriptor field) {
        if (field.getType() != FieldDescriptor.Type.MESSAGE)
            return field.getType().name().toLowerCase(Locale.ROOT);
        return field.isMapField() ? "map" : field.getMessageType().getFullName();
    }

    private void oneofs(Descriptor reader, Descriptor writer) {
        Map<String, OneofDescriptor> byName = new HashMap<>();
        writer.getRealOneofs().forEach(oneof -> byName.put(oneof.getName(), oneof));
        for (OneofDescriptor read : reader.getRealOneofs()) {
            OneofDescriptor written = byName.get(read.getName());
            if (written != null)
                removedMembers(read, written);
            List<FieldDescriptor> moved = movedInto(read, writer);
            String where = "is in the oneof '" + read.getName() + "' ";
            if (moved.size() > 1)
                report("MULTIPLE_FIELDS_MOVED_TO_ONEOF", moved.get(1),
                        where + "with '" + moved.getFirst().getName()
                                + "' in the reader, but the writer can set both");
            else if (!moved.isEmpty() && written != null)
                report("FIELD_MOVED_TO_EXISTING_ONEOF", moved.getFirst(),
                        where + "in the reader, but not in the writer");
        }
    }

    private void removedMembers(OneofDescriptor read, OneofDescriptor written) {
        for (FieldDescriptor member : written.getFields()) {
            FieldDescriptor kept = read.getContainingType().findFieldByNumber(member.getNumber());
            if (kept == null || !read.equals(kept.getRealContainingOneof()))
                report("ONEOF_FIELD_REMOVED", member,
                        "is in the oneof '" + read.getName() + "' in the writer, but not in the reader");
        }
    }

    /** Returns the members that the writer has elsewhere. Those of one other oneof count once, as after a renaming. */
    private static List<FieldDescriptor> movedInto(OneofDescriptor read, Descriptor writer) {
        Set<String> origins = new HashSet<>(Set.of(read.getName()));
        List<FieldDescriptor> moved = new ArrayList<>();
        for (FieldDescriptor member : read.getFields()) {
            FieldDescriptor written = writer.findFieldByNumber(member.getNumber());
            if (written == null)
                continue;
            OneofDescriptor origin = written.getRealContainingOneof();
            if (origin == null || origins.add(origin.getName()))
                moved.add(member);
        }
        return moved;
    }

    private void report(String kind, FieldDescriptor field, String predicate) {
        report(kind, field.getFullName(),
                "The field '" + field.getFullName() + "' (number " + field.getNumber() + ") " + predicate);
    }

    private void report(String kind, String path, String description) {
        if (found.size() < SchemaLimits.MAX_INCOMPATIBILITIES)
            found.add(new Incompatibility(kind, path, description));
    }
}
