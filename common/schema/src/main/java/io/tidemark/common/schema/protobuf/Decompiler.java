package io.tidemark.common.schema.protobuf;

import static io.tidemark.common.schema.protobuf.ProtoReader.LOCATION;
import static io.tidemark.common.schema.protobuf.SyntaxTrees.map;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.OneofDescriptorProto;
import com.google.protobuf.DescriptorProtos.ServiceDescriptorProto;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.TextFormat;
import com.squareup.wire.Syntax;
import com.squareup.wire.schema.Field.Label;
import com.squareup.wire.schema.internal.parser.EnumConstantElement;
import com.squareup.wire.schema.internal.parser.EnumElement;
import com.squareup.wire.schema.internal.parser.ExtendElement;
import com.squareup.wire.schema.internal.parser.ExtensionsElement;
import com.squareup.wire.schema.internal.parser.FieldElement;
import com.squareup.wire.schema.internal.parser.GroupElement;
import com.squareup.wire.schema.internal.parser.MessageElement;
import com.squareup.wire.schema.internal.parser.OneOfElement;
import com.squareup.wire.schema.internal.parser.ProtoFileElement;
import com.squareup.wire.schema.internal.parser.ReservedElement;
import com.squareup.wire.schema.internal.parser.RpcElement;
import com.squareup.wire.schema.internal.parser.ServiceElement;
import com.squareup.wire.schema.internal.parser.TypeElement;
import io.tidemark.common.schema.InvalidSchemaException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kotlin.ranges.IntRange;
import org.jspecify.annotations.Nullable;

/** Turns a descriptor into a syntax tree. Map entries stay nested messages, so that all messages keep their indexes. */
record Decompiler(FileDescriptorProto file, OptionCodec options) {

    ProtoFileElement decompile() {
        Set<Integer> exported = new HashSet<>(file.getPublicDependencyList());
        Set<Integer> weak = new HashSet<>(file.getWeakDependencyList());
        return new ProtoFileElement(LOCATION, file.getPackage().isEmpty() ? null : file.getPackage(),
                syntax(),
                imports(i -> !exported.contains(i) && !weak.contains(i)), imports(exported::contains),
                imports(weak::contains), types(file.getMessageTypeList(), file.getEnumTypeList()),
                map(file.getServiceList(), this::service), extensions(file.getExtensionList()),
                options.decode(file.getOptions()));
    }

    private @Nullable Syntax syntax() {
        return switch (file.getSyntax()) {
            case "" -> null;
            case "proto2" -> Syntax.PROTO_2;
            case "proto3" -> Syntax.PROTO_3;
            default -> throw new InvalidSchemaException(
                    "The syntax '" + file.getSyntax() + "' is not supported; use proto2 or proto3");
        };
    }

    private List<String> imports(IntPredicate byIndex) {
        return IntStream.range(0, file.getDependencyCount()).filter(byIndex)
                .mapToObj(i -> StringLiterals.of(file.getDependencyBytes(i))).toList();
    }

    private List<TypeElement> types(List<DescriptorProto> messages, List<EnumDescriptorProto> enums) {
        List<TypeElement> types = new ArrayList<>();
        for (DescriptorProto message : messages)
            types.add(message(message));
        types.addAll(map(enums, this::enumeration));
        return types;
    }

    private MessageElement message(DescriptorProto message) {
        Map<String, DescriptorProto> nested = new LinkedHashMap<>();
        for (DescriptorProto type : message.getNestedTypeList()) {
            if (nested.put(type.getName(), type) != null)
                throw new InvalidSchemaException("The message " + type.getName() + " is declared twice");
        }
        List<FieldDescriptorProto> plain = message.getFieldList().stream().filter(field -> !inOneof(field))
                .toList();
        List<GroupElement> groups = takeGroups(plain, nested);
        List<OneOfElement> oneofs = oneofs(message, nested);
        List<IntRange> reserved = map(message.getReservedRangeList(),
                range -> new IntRange(range.getStart(), range.getEnd() - 1));
        List<ExtensionsElement> ranges = map(message.getExtensionRangeList(), range -> new ExtensionsElement(
                LOCATION, "", List.of(new IntRange(range.getStart(), range.getEnd() - 1)), List.of()));
        return new MessageElement(LOCATION, message.getName(), "",
                types(List.copyOf(nested.values()), message.getEnumTypeList()),
                options.decode(message.getOptions()),
                reserved(reserved, message.getReservedNameList().asByteStringList()), fields(plain), oneofs,
                ranges,
                groups, extensions(message.getExtensionList()));
    }

    private List<OneOfElement> oneofs(DescriptorProto message, Map<String, DescriptorProto> nested) {
        Map<Integer, List<FieldDescriptorProto>> members = message.getFieldList().stream()
                .filter(Decompiler::inOneof)
                .collect(Collectors.groupingBy(FieldDescriptorProto::getOneofIndex, TreeMap::new,
                        Collectors.toList()));
        List<OneOfElement> oneofs = new ArrayList<>();
        members.forEach((index, fields) -> {
            if (index < 0 || index >= message.getOneofDeclCount())
                throw new InvalidSchemaException(
                        "The message " + message.getName() + " has no oneof " + index);
            OneofDescriptorProto oneof = message.getOneofDecl(index);
            oneofs.add(new OneOfElement(oneof.getName(), "", fields(fields), takeGroups(fields, nested),
                    options.decode(oneof.getOptions()), LOCATION));
        });
        return oneofs;
    }

    /** Returns the groups among the fields, and removes their types from the nested ones. */
    private List<GroupElement> takeGroups(List<FieldDescriptorProto> fields,
            Map<String, DescriptorProto> nested) {
        return fields.stream().filter(Decompiler::isGroup).map(field -> {
            DescriptorProto type = nested
                    .remove(field.getTypeName().substring(field.getTypeName().lastIndexOf('.') + 1));
            if (type == null
                    || type.getNestedTypeCount() + type.getEnumTypeCount() + type.getOneofDeclCount() > 0)
                throw unsupportedGroup(field);
            return new GroupElement(label(field), LOCATION, type.getName(), field.getNumber(), "",
                    map(type.getFieldList(), this::field));
        }).toList();
    }

    private static InvalidSchemaException unsupportedGroup(FieldDescriptorProto field) {
        return new InvalidSchemaException("The group " + field.getName()
                + " must be part of a message and have only plain fields; use a message instead");
    }

    private List<FieldElement> fields(List<FieldDescriptorProto> fields) {
        return fields.stream().filter(field -> !isGroup(field)).map(this::field).toList();
    }

    private FieldElement field(FieldDescriptorProto field) {
        if (isGroup(field))
            throw unsupportedGroup(field);
        String type = field.getTypeName().isEmpty()
                ? FieldDescriptor.Type.valueOf(field.getType()).name().toLowerCase(Locale.ROOT)
                : field.getTypeName();
        return new FieldElement(LOCATION, label(field), type, field.getName(),
                field.hasDefaultValue() ? StringLiterals.of(defaultValue(field)) : null,
                field.hasJsonName() ? StringLiterals.of(field.getJsonNameBytes()) : null,
                field.getNumber(), "", options.decode(field.getOptions()));
    }

    private static ByteString defaultValue(FieldDescriptorProto field) {
        try {
            return field.getType() == FieldDescriptorProto.Type.TYPE_BYTES
                    ? TextFormat.unescapeBytes(field.getDefaultValue())
                    : field.getDefaultValueBytes();
        } catch (TextFormat.InvalidEscapeSequenceException e) {
            throw new InvalidSchemaException(
                    "Invalid default of the field " + field.getName() + ": " + e.getMessage(), e);
        }
    }

    private @Nullable Label label(FieldDescriptorProto field) {
        boolean implicit = inOneof(field) || (syntax() == Syntax.PROTO_3 && !field.getProto3Optional());
        return switch (field.getLabel()) {
            case LABEL_REPEATED -> Label.REPEATED;
            case LABEL_REQUIRED -> Label.REQUIRED;
            case LABEL_OPTIONAL -> implicit ? null : Label.OPTIONAL;
        };
    }

    private static boolean inOneof(FieldDescriptorProto field) {
        return field.hasOneofIndex() && !field.getProto3Optional();
    }

    private static boolean isGroup(FieldDescriptorProto field) {
        return field.getType() == FieldDescriptorProto.Type.TYPE_GROUP;
    }

    private List<ExtendElement> extensions(List<FieldDescriptorProto> fields) {
        Map<String, List<FieldElement>> byExtendee = new LinkedHashMap<>();
        for (FieldDescriptorProto field : fields)
            byExtendee.computeIfAbsent(field.getExtendee(), _ -> new ArrayList<>()).add(field(field));
        return byExtendee.entrySet().stream()
                .map(extend -> new ExtendElement(LOCATION, extend.getKey(), "", extend.getValue())).toList();
    }

    private EnumElement enumeration(EnumDescriptorProto type) {
        List<EnumConstantElement> constants = map(type.getValueList(), value -> new EnumConstantElement(
                LOCATION, value.getName(), value.getNumber(), "", options.decode(value.getOptions())));
        List<IntRange> reserved = map(type.getReservedRangeList(),
                range -> new IntRange(range.getStart(), range.getEnd()));
        return new EnumElement(LOCATION, type.getName(), "", options.decode(type.getOptions()), constants,
                reserved(reserved, type.getReservedNameList().asByteStringList()));
    }

    private static List<ReservedElement> reserved(List<IntRange> ranges, List<ByteString> names) {
        return SyntaxTrees.reservedStatements(ranges, map(names, StringLiterals::of));
    }

    private ServiceElement service(ServiceDescriptorProto service) {
        List<RpcElement> rpcs = map(service.getMethodList(),
                method -> new RpcElement(LOCATION, method.getName(), "",
                        method.getInputType(), method.getOutputType(), method.getClientStreaming(),
                        method.getServerStreaming(), options.decode(method.getOptions())));
        return new ServiceElement(LOCATION, service.getName(), "", rpcs,
                options.decode(service.getOptions()));
    }
}
