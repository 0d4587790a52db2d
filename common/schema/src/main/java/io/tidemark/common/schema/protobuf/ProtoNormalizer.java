package io.tidemark.common.schema.protobuf;

import static io.tidemark.common.schema.protobuf.ProtoReader.LOCATION;
import static io.tidemark.common.schema.protobuf.SyntaxTrees.map;
import static io.tidemark.common.schema.protobuf.SyntaxTrees.only;

import com.squareup.wire.Syntax;
import com.squareup.wire.schema.internal.parser.EnumConstantElement;
import com.squareup.wire.schema.internal.parser.EnumElement;
import com.squareup.wire.schema.internal.parser.ExtendElement;
import com.squareup.wire.schema.internal.parser.ExtensionsElement;
import com.squareup.wire.schema.internal.parser.FieldElement;
import com.squareup.wire.schema.internal.parser.GroupElement;
import com.squareup.wire.schema.internal.parser.MessageElement;
import com.squareup.wire.schema.internal.parser.OneOfElement;
import com.squareup.wire.schema.internal.parser.OptionElement;
import com.squareup.wire.schema.internal.parser.ProtoFileElement;
import com.squareup.wire.schema.internal.parser.ReservedElement;
import com.squareup.wire.schema.internal.parser.RpcElement;
import com.squareup.wire.schema.internal.parser.ServiceElement;
import com.squareup.wire.schema.internal.parser.TypeElement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import kotlin.ranges.IntRange;

/** Sorts and qualifies the declarations of one scope. Messages keep their order, since payloads name them by index. */
final class ProtoNormalizer {

    private final NameScope scope;
    /** The map types that replace the entry messages of this scope, by their qualified names. */
    private final Map<String, String> maps = new HashMap<>();

    private ProtoNormalizer(NameScope scope) {
        this.scope = scope;
    }

    static ProtoFileElement normalize(ProtoFileElement file, NameScope scope) {
        ProtoNormalizer top = new ProtoNormalizer(scope);
        return new ProtoFileElement(LOCATION, file.getPackageName(),
                Objects.requireNonNullElse(file.getSyntax(), Syntax.PROTO_2), names(file.getImports()),
                names(file.getPublicImports()), names(file.getWeakImports()), map(file.getTypes(), top::type),
                map(file.getServices(), top::service), top.extensions(file.getExtendDeclarations()),
                top.options(file.getOptions()));
    }

    private TypeElement type(TypeElement type) {
        return type instanceof MessageElement message ? message(message) : enumeration((EnumElement) type);
    }

    private MessageElement message(MessageElement message) {
        ProtoNormalizer inner = new ProtoNormalizer(scope.enter(message.getName()));
        List<TypeElement> nested = new ArrayList<>();
        for (TypeElement type : message.getNestedTypes()) {
            if (type instanceof MessageElement entry && SyntaxTrees.isMapEntry(entry))
                inner.addMap(entry);
            else
                nested.add(inner.type(type));
        }
        List<OneOfElement> oneofs = sorted(map(message.getOneOfs(), inner::oneof),
                oneof -> oneof.getFields().isEmpty() ? 0 : oneof.getFields().getFirst().getTag());
        return new MessageElement(LOCATION, message.getName(), "", nested, options(message.getOptions()),
                reserved(message.getReserveds()), inner.fields(message.getFields()), oneofs,
                extensionRanges(message.getExtensions()), map(message.getGroups(), inner::group),
                inner.extensions(message.getExtendDeclarations()));
    }

    private void addMap(MessageElement entry) {
        List<String> types = map(entry.getFields(), field -> scope.qualify(field.getType()));
        maps.put("." + scope.fullName(entry.getName()),
                new SyntaxTrees.MapType(types.get(0), types.get(1)).text());
    }

    private OneOfElement oneof(OneOfElement oneof) {
        return new OneOfElement(oneof.getName(), "", fields(oneof.getFields()),
                map(oneof.getGroups(), this::group),
                options(oneof.getOptions()), LOCATION);
    }

    private GroupElement group(GroupElement group) {
        return new GroupElement(group.getLabel(), LOCATION, group.getName(), group.getTag(), "",
                fields(group.getFields()));
    }

    private List<FieldElement> fields(List<FieldElement> fields) {
        return sorted(map(fields, this::field), FieldElement::getTag);
    }

    private FieldElement field(FieldElement field) {
        String type = SyntaxTrees.MapType.of(field.getType())
                .map(map -> new SyntaxTrees.MapType(map.key(), scope.qualify(map.value())).text())
                .orElseGet(() -> scope.qualify(field.getType()));
        boolean defaultJsonName = SyntaxTrees.camelCase(field.getName()).equals(field.getJsonName());
        return new FieldElement(LOCATION, maps.containsKey(type) ? null : field.getLabel(),
                maps.getOrDefault(type, type), field.getName(), field.getDefaultValue(),
                defaultJsonName ? null : field.getJsonName(), field.getTag(), "",
                options(field.getOptions()));
    }

    private EnumElement enumeration(EnumElement type) {
        List<EnumConstantElement> constants = new ArrayList<>();
        for (EnumConstantElement constant : type.getConstants())
            constants.add(new EnumConstantElement(LOCATION, constant.getName(), constant.getTag(), "",
                    options(constant.getOptions())));
        // The first constant is the default.
        constants.subList(1, constants.size()).sort(Comparator.comparingInt(EnumConstantElement::getTag));
        return new EnumElement(LOCATION, type.getName(), "", options(type.getOptions()), constants,
                reserved(type.getReserveds()));
    }

    private static List<ReservedElement> reserved(List<ReservedElement> statements) {
        List<Object> values = SyntaxTrees.reservedValues(statements);
        return SyntaxTrees.reservedStatements(sorted(SyntaxTrees.ranges(values), IntRange::getFirst),
                names(only(String.class, values)));
    }

    private static List<ExtensionsElement> extensionRanges(List<ExtensionsElement> statements) {
        return statements.stream().flatMap(statement -> SyntaxTrees.ranges(statement.getValues()).stream())
                .sorted(Comparator.comparingInt(IntRange::getFirst))
                .map(range -> new ExtensionsElement(LOCATION, "", List.of(range), List.of())).toList();
    }

    private List<ExtendElement> extensions(List<ExtendElement> blocks) {
        Map<String, List<FieldElement>> byExtendee = new TreeMap<>();
        for (ExtendElement block : blocks)
            byExtendee.computeIfAbsent(scope.qualify(block.getName()), _ -> new ArrayList<>())
                    .addAll(block.getFields());
        return byExtendee.entrySet().stream()
                .map(block -> new ExtendElement(LOCATION, block.getKey(), "", fields(block.getValue())))
                .toList();
    }

    private ServiceElement service(ServiceElement service) {
        List<RpcElement> rpcs = map(service.getRpcs(), rpc -> new RpcElement(LOCATION, rpc.getName(), "",
                scope.qualify(rpc.getRequestType()), scope.qualify(rpc.getResponseType()),
                rpc.getRequestStreaming(), rpc.getResponseStreaming(), options(rpc.getOptions())));
        return new ServiceElement(LOCATION, service.getName(), "", rpcs, options(service.getOptions()));
    }

    private List<OptionElement> options(List<OptionElement> options) {
        return OptionNormalizer.normalize(options, scope);
    }

    private static List<String> names(List<String> names) {
        return names.stream().distinct().sorted().toList();
    }

    private static <T> List<T> sorted(List<T> elements, ToIntFunction<T> number) {
        return elements.stream().sorted(Comparator.comparingInt(number)).toList();
    }
}
