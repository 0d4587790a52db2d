package io.tidemark.common.schema.protobuf;

import static io.tidemark.common.schema.protobuf.SyntaxTrees.map;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.ExtensionRegistry;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import com.google.protobuf.UnknownFieldSet;
import com.squareup.wire.schema.internal.parser.OptionElement;
import com.squareup.wire.schema.internal.parser.OptionElement.Kind;
import com.squareup.wire.schema.internal.parser.OptionElement.OptionPrimitive;
import io.tidemark.common.schema.InvalidSchemaException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Converts options between a syntax tree and a descriptor. It omits an option, or a field of one, that is not declared
 * or has a value of the wrong type, since it has no encoding.
 */
final class OptionCodec {

    private static final Comparator<FieldDescriptor> DECLARATION_ORDER = Comparator
            .comparing(FieldDescriptor::isExtension)
            .thenComparingInt(field -> field.isExtension() ? field.getNumber() : field.getIndex());

    private final ExtensionRegistry extensions;
    private final Predicate<String> included;
    private final LinkBudget budget = new LinkBudget();

    private OptionCodec(ExtensionRegistry extensions, Predicate<String> included) {
        this.extensions = extensions;
        this.included = included;
    }

    /** Returns a codec for only the options that change how payloads are encoded. */
    static OptionCodec structural() {
        return new OptionCodec(ExtensionRegistry.getEmptyRegistry(), Set.of("map_entry", "packed")::contains);
    }

    /** Returns a codec for the standard options, and for those that a file or its imports declare. */
    static OptionCodec of(FileDescriptor file) {
        List<FileDescriptor> files = ProtoFiles.withImports(file);
        List<FieldDescriptor> declared = new ArrayList<>();
        files.forEach(each -> declared.addAll(each.getExtensions()));
        ProtoFiles.messages(files).forEach(message -> declared.addAll(message.getExtensions()));
        ExtensionRegistry registry = ExtensionRegistry.newInstance();
        for (FieldDescriptor extension : declared.reversed()) {
            if (extension.getJavaType() == FieldDescriptor.JavaType.MESSAGE)
                registry.add(extension, DynamicMessage.getDefaultInstance(extension.getMessageType()));
            else
                registry.add(extension);
        }
        return new OptionCodec(registry, key -> !key.equals("uninterpreted_option"));
    }

    /** Adds options to a descriptor's, whose builder is only created if there are any. */
    void encode(List<OptionElement> options, NameScope scope, Supplier<Message.Builder> target) {
        List<OptionElement> selected = options.stream()
                .filter(option -> included.test(SyntaxTrees.key(option))).toList();
        if (selected.isEmpty())
            return;
        Message.Builder out = target.get();
        List<ByteString> encoded = map(OptionNormalizer.normalize(selected, scope),
                option -> encodeField(out.getDescriptorForType(), SyntaxTrees.key(option),
                        SyntaxTrees.value(option)));
        try {
            out.mergeFrom(ByteString.copyFrom(encoded));
        } catch (InvalidProtocolBufferException e) {
            throw new InvalidSchemaException("Invalid option: " + e.getMessage(), e);
        }
    }

    private ByteString encodeField(Descriptor type, String key, Object value) {
        List<ByteString> parts = new ArrayList<>();
        if (value instanceof List<?> items) {
            items.forEach(item -> parts.add(encodeField(type, key, item)));
            return ByteString.copyFrom(parts);
        }
        FieldDescriptor field = findField(type, key);
        if (field == null || (field.getType() == FieldDescriptor.Type.MESSAGE) != (value instanceof Map))
            return ByteString.EMPTY;
        if (!(value instanceof Map<?, ?> fields))
            return encodeScalar(field, key, value);
        fields.forEach(
                (name, inner) -> parts.add(encodeField(field.getMessageType(), name.toString(), inner)));
        UnknownFieldSet.Field message = UnknownFieldSet.Field.newBuilder()
                .addLengthDelimited(ByteString.copyFrom(parts)).build();
        return tagged(field, message);
    }

    private static ByteString tagged(FieldDescriptor field, UnknownFieldSet.Field value) {
        return UnknownFieldSet.newBuilder().addField(field.getNumber(), value).build().toByteString();
    }

    private ByteString encodeScalar(FieldDescriptor field, String key, Object value) {
        try {
            DynamicMessage.Builder message = DynamicMessage.newBuilder(field.getContainingType());
            TextFormat.merge(key + ": " + ProtoPrinter.scalar(value), extensions, message);
            // A map entry is always written with both of its fields, so the other one is filtered out.
            UnknownFieldSet written = UnknownFieldSet.parseFrom(message.buildPartial().toByteString());
            return tagged(field, written.getField(field.getNumber()));
        } catch (IOException e) {
            return ByteString.EMPTY;
        }
    }

    private @Nullable FieldDescriptor findField(Descriptor type, String key) {
        if (!key.startsWith("["))
            return type.findFieldByName(key);
        ExtensionRegistry.ExtensionInfo found = extensions
                .findImmutableExtensionByName(key.substring(1, key.length() - 1));
        return found != null && found.descriptor.getContainingType().equals(type) ? found.descriptor : null;
    }

    List<OptionElement> decode(Message options) {
        if (options.getSerializedSize() == 0)
            return List.of();
        List<OptionElement> decoded = new ArrayList<>();
        try {
            Message resolved = options.getParserForType().parsePartialFrom(options.toByteString(),
                    extensions);
            decodeFields(resolved).forEach((key, value) -> {
                if (included.test(key))
                    for (Object item : value instanceof List<?> items ? items : List.of(value))
                        decoded.add(SyntaxTrees.option(key, item));
            });
        } catch (InvalidProtocolBufferException e) {
            throw new InvalidSchemaException("Invalid option: " + e.getMessage(), e);
        }
        return Collections.unmodifiableList(decoded);
    }

    private Map<String, Object> decodeFields(Message message) {
        Map<String, Object> fields = new LinkedHashMap<>();
        for (FieldDescriptor field : message.getAllFields().keySet().stream().sorted(DECLARATION_ORDER)
                .toList())
            fields.put(field.isExtension() ? "[" + field.getFullName() + "]" : field.getName(),
                    decodeValue(field, message.getField(field)));
        return fields;
    }

    private Object decodeValue(FieldDescriptor field, Object value) {
        budget.chargeName(field.getFullName());
        return switch (value) {
            case List<?> items -> map(items, item -> decodeValue(field, item));
            case Message message -> decodeFields(message);
            case String text -> StringLiterals.of(ByteString.copyFromUtf8(text));
            case ByteString bytes -> StringLiterals.of(bytes);
            case EnumValueDescriptor constant -> new OptionPrimitive(Kind.ENUM,
                    constant.getIndex() < 0 ? Integer.toString(constant.getNumber()) : constant.getName());
            case Boolean flag -> new OptionPrimitive(Kind.BOOLEAN, flag.toString());
            default -> new OptionPrimitive(Kind.NUMBER, number(field, value));
        };
    }

    private static String number(FieldDescriptor field, Object value) {
        return switch (field.getType()) {
            case UINT32, FIXED32 -> Integer.toUnsignedString((Integer) value);
            case UINT64, FIXED64 -> Long.toUnsignedString((Long) value);
            default -> value.toString().replace("Infinity", "inf").replace("NaN", "nan");
        };
    }
}
