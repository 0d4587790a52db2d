package io.tidemark.common.schema.protobuf;

import static io.tidemark.common.schema.protobuf.SyntaxTrees.map;
import static io.tidemark.common.schema.protobuf.SyntaxTrees.only;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumValueDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.MethodDescriptorProto;
import com.google.protobuf.DescriptorProtos.OneofDescriptorProto;
import com.google.protobuf.DescriptorProtos.ServiceDescriptorProto;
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
import com.squareup.wire.schema.internal.parser.RpcElement;
import com.squareup.wire.schema.internal.parser.ServiceElement;
import io.tidemark.common.schema.InvalidSchemaException;
import java.math.BigInteger;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kotlin.ranges.IntRange;
import org.jspecify.annotations.Nullable;

/** Turns a syntax tree into a descriptor, with the full type names, map entries and synthetic oneofs of protoc's. */
record ProtoCompiler(ProtoFileElement file, OptionCodec options) {

    private static final Pattern MAP_KEY = Pattern.compile("([su]?int|s?fixed)(32|64)|bool|string");
    private static final Pattern HEXADECIMAL = Pattern.compile("(-?)0[xX](\\p{XDigit}{1,16})");
    private static final Pattern WORD = Pattern.compile("[\\w.+-]{1,1024}");

    FileDescriptorProto compile(String path, NameScope scope) {
        FileDescriptorProto.Builder out = FileDescriptorProto.newBuilder().setName(path);
        if (file.getSyntax() != null)
            out.setSyntax(file.getSyntax().toString());
        if (file.getPackageName() != null)
            out.setPackage(file.getPackageName());
        List<String> imports = SyntaxTrees.imports(file);
        out.addAllDependency(imports);
        out.addAllPublicDependency(indexes(file.getPublicImports(), imports));
        out.addAllWeakDependency(indexes(file.getWeakImports(), imports));
        only(MessageElement.class, file.getTypes()).forEach(type -> out.addMessageType(message(type, scope)));
        only(EnumElement.class, file.getTypes()).forEach(type -> out.addEnumType(enumeration(type, scope)));
        file.getExtendDeclarations().forEach(extend -> out.addAllExtension(extensions(extend, scope)));
        file.getServices().forEach(service -> out.addService(service(service, scope)));
        options.encode(file.getOptions(), scope, out::getOptionsBuilder);
        return out.build();
    }

    private static List<Integer> indexes(List<String> paths, List<String> imports) {
        return paths.stream().distinct().map(StringLiterals::text).map(imports::indexOf).toList();
    }

    private DescriptorProto message(MessageElement message, NameScope outer) {
        DescriptorProto.Builder out = DescriptorProto.newBuilder().setName(outer.declare(message.getName()));
        NameScope scope = outer.enter(message.getName());
        // Declared messages come before the entries of maps, so that a map does not shift their indexes.
        for (MessageElement nested : only(MessageElement.class, message.getNestedTypes()))
            out.addNestedType(message(nested, scope));
        only(EnumElement.class, message.getNestedTypes())
                .forEach(type -> out.addEnumType(enumeration(type, scope)));
        message.getGroups().forEach(group -> out.addField(group(group, out, scope)));
        message.getFields().forEach(field -> out.addField(member(field, out, scope)));
        message.getOneOfs().forEach(oneof -> addOneof(oneof, out, scope));
        addSyntheticOneofs(out);
        addRanges(message, out, scope);
        message.getExtendDeclarations().forEach(extend -> out.addAllExtension(extensions(extend, scope)));
        options.encode(message.getOptions(), outer, out::getOptionsBuilder);
        if ((out.getOptions().getMapEntry() || SyntaxTrees.isMapEntry(message)) && !hasKeyAndValue(message))
            throw new InvalidSchemaException("The map entry " + outer.fullName(message.getName())
                    + " must have the fields key = 1, an integer, bool or string, and value = 2");
        return out.build();
    }

    private static boolean hasKeyAndValue(MessageElement entry) {
        return entry.getOneOfs().isEmpty() && entry.getGroups().isEmpty()
                && map(entry.getFields(), field -> field.getName() + "=" + field.getTag())
                        .equals(List.of("key=1", "value=2"))
                && entry.getFields().stream().noneMatch(field -> field.getLabel() == Label.REPEATED)
                && MAP_KEY.matcher(entry.getFields().getFirst().getType()).matches();
    }

    private static void addRanges(MessageElement message, DescriptorProto.Builder out, NameScope scope) {
        List<Object> reserved = SyntaxTrees.reservedValues(message.getReserveds());
        out.addAllReservedName(map(only(String.class, reserved), StringLiterals::text));
        for (IntRange range : scope.count(SyntaxTrees.ranges(reserved)))
            out.addReservedRangeBuilder().setStart(range.getFirst()).setEnd(range.getLast() + 1);
        for (ExtensionsElement extensions : message.getExtensions())
            for (IntRange range : scope.count(SyntaxTrees.ranges(extensions.getValues())))
                out.addExtensionRangeBuilder().setStart(range.getFirst()).setEnd(range.getLast() + 1);
    }

    private void addOneof(OneOfElement oneof, DescriptorProto.Builder message, NameScope scope) {
        int index = message.getOneofDeclCount();
        OneofDescriptorProto.Builder out = message.addOneofDeclBuilder()
                .setName(scope.declare(oneof.getName()));
        options.encode(oneof.getOptions(), scope, out::getOptionsBuilder);
        oneof.getFields().forEach(field -> message.addField(typedField(field, scope).setOneofIndex(index)));
        oneof.getGroups()
                .forEach(group -> message.addField(group(group, message, scope).setOneofIndex(index)));
    }

    private static void addSyntheticOneofs(DescriptorProto.Builder message) {
        Set<String> taken = new HashSet<>(map(message.getFieldList(), FieldDescriptorProto::getName));
        if (taken.size() < message.getFieldCount())
            return; // Linking reports the duplicate.
        taken.addAll(map(message.getOneofDeclList(), OneofDescriptorProto::getName));
        for (FieldDescriptorProto.Builder field : message.getFieldBuilderList()) {
            if (!field.getProto3Optional())
                continue;
            String name = field.getName().startsWith("_") ? field.getName() : "_" + field.getName();
            while (!taken.add(name))
                name = "X" + name;
            field.setOneofIndex(message.getOneofDeclCount());
            message.addOneofDeclBuilder().setName(name);
        }
    }

    /** Returns the field of a group, and adds its type to the message. */
    private FieldDescriptorProto.Builder group(GroupElement group, DescriptorProto.Builder message,
            NameScope scope) {
        DescriptorProto.Builder type = message.addNestedTypeBuilder().setName(scope.declare(group.getName()));
        NameScope inner = scope.enter(group.getName());
        group.getFields().forEach(field -> type.addField(member(field, type, inner)));
        return field(group.getLabel(), group.getName().toLowerCase(Locale.ROOT), group.getTag(), scope)
                .setType(FieldDescriptorProto.Type.TYPE_GROUP)
                .setTypeName("." + scope.fullName(group.getName()));
    }

    /** Returns a field of a message. For a map it also adds the type of the entries. */
    private FieldDescriptorProto.Builder member(FieldElement field, DescriptorProto.Builder message,
            NameScope scope) {
        SyntaxTrees.MapType map = SyntaxTrees.MapType.of(field.getType()).orElse(null);
        if (map == null)
            return typedField(field, scope);
        if (!MAP_KEY.matcher(map.key()).matches())
            throw new InvalidSchemaException(
                    "The key of the map " + scope.fullName(field.getName())
                            + " must be an integer, bool or string");
        String entry = scope.declare(SyntaxTrees.camelCase("_" + field.getName()) + "Entry");
        message.addNestedTypeBuilder().setName(entry)
                .addField(withType(field(null, "key", 1, scope), map.key(), scope))
                .addField(withType(field(null, "value", 2, scope), map.value(), scope))
                .getOptionsBuilder().setMapEntry(true);
        return field(field, scope).setLabel(FieldDescriptorProto.Label.LABEL_REPEATED)
                .setType(FieldDescriptorProto.Type.TYPE_MESSAGE).setTypeName("." + scope.fullName(entry));
    }

    private List<FieldDescriptorProto> extensions(ExtendElement extend, NameScope scope) {
        return map(extend.getFields(),
                field -> typedField(field, scope).setExtendee(scope.qualify(extend.getName())).build());
    }

    private FieldDescriptorProto.Builder typedField(FieldElement field, NameScope scope) {
        return withType(field(field, scope), field.getType(), scope);
    }

    private static FieldDescriptorProto.Builder withType(FieldDescriptorProto.Builder field, String type,
            NameScope scope) {
        String qualified = scope.qualify(type);
        field.setType(scope.typeOf(qualified));
        return qualified.startsWith(".") ? field.setTypeName(qualified) : field;
    }

    private FieldDescriptorProto.Builder field(FieldElement field, NameScope scope) {
        FieldDescriptorProto.Builder out = field(field.getLabel(), field.getName(), field.getTag(), scope);
        if (field.getJsonName() != null)
            out.setJsonName(StringLiterals.text(field.getJsonName()));
        if (field.getDefaultValue() != null)
            out.setDefaultValue(defaultValue(field, field.getDefaultValue()));
        options.encode(field.getOptions(), scope, out::getOptionsBuilder);
        return out;
    }

    private FieldDescriptorProto.Builder field(@Nullable Label label, String name, int number,
            NameScope scope) {
        if (number < 1 || number > SyntaxTrees.MAX_FIELD_NUMBER)
            throw new InvalidSchemaException("The number of the field " + scope.fullName(name)
                    + " must be from 1 to " + SyntaxTrees.MAX_FIELD_NUMBER);
        FieldDescriptorProto.Builder out = FieldDescriptorProto.newBuilder().setName(scope.declare(name));
        if (label != null)
            out.setLabel(FieldDescriptorProto.Label.valueOf("LABEL_" + label.name()));
        if (label == Label.OPTIONAL && file.getSyntax() == Syntax.PROTO_3)
            out.setProto3Optional(true);
        return out.setNumber(number);
    }

    private static String defaultValue(FieldElement field, String value) {
        if (field.getType().equals("string"))
            return StringLiterals.text(value);
        if (field.getType().equals("bytes"))
            return TextFormat.escapeBytes(StringLiterals.bytes(value));
        if (!WORD.matcher(value).matches())
            throw new InvalidSchemaException(
                    "The default of the field " + field.getName() + " is not of its type");
        Matcher hex = HEXADECIMAL.matcher(value);
        return hex.matches() ? hex.group(1) + new BigInteger(hex.group(2), 16) : value;
    }

    private EnumDescriptorProto enumeration(EnumElement type, NameScope outer) {
        EnumDescriptorProto.Builder out = EnumDescriptorProto.newBuilder()
                .setName(outer.declare(type.getName()));
        NameScope scope = outer.enter(type.getName());
        for (EnumConstantElement constant : type.getConstants()) {
            EnumValueDescriptorProto.Builder value = out.addValueBuilder()
                    .setName(scope.declare(constant.getName())).setNumber(constant.getTag());
            options.encode(constant.getOptions(), outer, value::getOptionsBuilder);
        }
        List<Object> reserved = SyntaxTrees.reservedValues(type.getReserveds());
        out.addAllReservedName(map(only(String.class, reserved), StringLiterals::text));
        for (IntRange range : scope.count(SyntaxTrees.ranges(reserved)))
            out.addReservedRangeBuilder().setStart(range.getFirst())
                    .setEnd(range.getLast() == SyntaxTrees.MAX_FIELD_NUMBER ? Integer.MAX_VALUE
                            : range.getLast());
        options.encode(type.getOptions(), outer, out::getOptionsBuilder);
        return out.build();
    }

    private ServiceDescriptorProto service(ServiceElement service, NameScope outer) {
        ServiceDescriptorProto.Builder out = ServiceDescriptorProto.newBuilder()
                .setName(outer.declare(service.getName()));
        NameScope scope = outer.enter(service.getName());
        for (RpcElement rpc : service.getRpcs()) {
            MethodDescriptorProto.Builder method = out.addMethodBuilder()
                    .setName(scope.declare(rpc.getName()))
                    .setInputType(scope.qualify(rpc.getRequestType()))
                    .setOutputType(scope.qualify(rpc.getResponseType()));
            if (rpc.getRequestStreaming())
                method.setClientStreaming(true);
            if (rpc.getResponseStreaming())
                method.setServerStreaming(true);
            options.encode(rpc.getOptions(), outer, method::getOptionsBuilder);
        }
        options.encode(service.getOptions(), outer, out::getOptionsBuilder);
        return out.build();
    }
}
