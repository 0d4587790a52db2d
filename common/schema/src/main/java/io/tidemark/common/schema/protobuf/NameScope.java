package io.tidemark.common.schema.protobuf;

import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.squareup.wire.schema.internal.parser.EnumElement;
import com.squareup.wire.schema.internal.parser.ExtendElement;
import com.squareup.wire.schema.internal.parser.MessageElement;
import com.squareup.wire.schema.internal.parser.ProtoFileElement;
import com.squareup.wire.schema.internal.parser.TypeElement;
import io.tidemark.common.schema.InvalidSchemaException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kotlin.ranges.IntRange;
import org.jspecify.annotations.Nullable;

/** A package or a message, from which the names of types and extensions are looked up outwards. */
final class NameScope {

    private enum Declared {
        MESSAGE, ENUM, EXTENSION
    }

    private static final Map<String, FieldDescriptorProto.Type> SCALARS = Stream
            .of(FieldDescriptor.Type.values())
            .filter(type -> type.getJavaType() != FieldDescriptor.JavaType.MESSAGE
                    && type != FieldDescriptor.Type.ENUM)
            .collect(Collectors.toMap(type -> type.name().toLowerCase(Locale.ROOT),
                    FieldDescriptor.Type::toProto));
    private static final int MAX_FULL_NAME_CHARS = 1_024;
    private static final Pattern IDENTIFIER = Pattern.compile("[A-Za-z_]\\w*");

    /** All that is visible in the file, by full name. */
    private final Map<String, Declared> symbols;
    private final LinkBudget budget;
    private final @Nullable NameScope parent;
    private final String prefix;

    private NameScope(Map<String, Declared> symbols, LinkBudget budget, @Nullable NameScope parent,
            String prefix) {
        this.symbols = symbols;
        this.budget = budget;
        this.parent = parent;
        this.prefix = prefix;
    }

    /** Returns the scope of a file's package. */
    static NameScope of(ProtoFileElement file, List<FileDescriptor> imports, LinkBudget budget) {
        NameScope scope = new NameScope(new HashMap<>(), budget, null, "");
        for (FileDescriptor visible : ProtoFiles.withPublicImports(imports))
            scope.addImported(visible.getMessageTypes(), visible.getEnumTypes(), visible.getExtensions());
        if (file.getPackageName() != null)
            for (String part : file.getPackageName().split("\\.", -1))
                scope = scope.enter(scope.declare(part));
        scope.addOwn(file.getTypes(), file.getExtendDeclarations());
        return scope;
    }

    private void addImported(List<Descriptor> messages, List<EnumDescriptor> enums,
            List<FieldDescriptor> extensions) {
        enums.forEach(type -> symbols.put(fullName(type.getFullName()), Declared.ENUM));
        extensions.forEach(field -> symbols.put(fullName(field.getFullName()), Declared.EXTENSION));
        for (Descriptor message : messages) {
            symbols.put(fullName(message.getFullName()), Declared.MESSAGE);
            addImported(message.getNestedTypes(), message.getEnumTypes(), message.getExtensions());
        }
    }

    private void addOwn(List<TypeElement> types, List<ExtendElement> extensions) {
        for (ExtendElement extend : extensions)
            extend.getFields().forEach(field -> symbols.put(fullName(field.getName()), Declared.EXTENSION));
        for (TypeElement type : types) {
            symbols.put(fullName(type.getName()),
                    type instanceof EnumElement ? Declared.ENUM : Declared.MESSAGE);
            if (type instanceof MessageElement message) {
                NameScope inner = enter(message.getName());
                inner.addOwn(message.getNestedTypes(), message.getExtendDeclarations());
                message.getGroups()
                        .forEach(group -> symbols.put(inner.fullName(group.getName()), Declared.MESSAGE));
            }
        }
    }

    NameScope enter(String name) {
        return new NameScope(symbols, budget, this, fullName(name) + ".");
    }

    String fullName(String name) {
        String fullName = prefix + name;
        if (fullName.length() > MAX_FULL_NAME_CHARS)
            throw new InvalidSchemaException(
                    "The full name of '" + name + "' is longer than " + MAX_FULL_NAME_CHARS + " characters");
        budget.chargeName(fullName);
        return fullName;
    }

    /** Checks and counts the name of a declaration in this scope, and returns it. */
    String declare(String name) {
        budget.chargeDeclaration();
        String fullName = fullName(name);
        if (!IDENTIFIER.matcher(name).matches())
            throw new InvalidSchemaException("'" + fullName + "' is not a valid name");
        return name;
    }

    /** Counts ranges of numbers as declarations, and returns them. */
    List<IntRange> count(List<IntRange> ranges) {
        ranges.forEach(_ -> budget.chargeDeclaration());
        return ranges;
    }

    /** Returns a scalar type unchanged, and any other type by its full name after a dot. */
    String qualify(String type) {
        if (SCALARS.containsKey(type))
            return type;
        return "." + lookUp(type, false)
                .orElseThrow(() -> new InvalidSchemaException("Unknown type '" + type + "'"
                        + (prefix.isEmpty() ? "" : " in " + prefix.substring(0, prefix.length() - 1))
                        + "; declare it, or import the file that does"));
    }

    /** Returns what kind of type a result of {@link #qualify} is. */
    FieldDescriptorProto.Type typeOf(String qualified) {
        return SCALARS.getOrDefault(qualified, symbols.get(qualified.substring(1)) == Declared.ENUM
                ? FieldDescriptorProto.Type.TYPE_ENUM
                : FieldDescriptorProto.Type.TYPE_MESSAGE);
    }

    /** Returns the full name of an extension; the name unchanged if none is declared. */
    String extension(String name) {
        return lookUp(name, true).orElse(name);
    }

    private Optional<String> lookUp(String name, boolean extension) {
        for (NameScope scope = this; scope != null; scope = scope.parent) {
            String candidate = name.startsWith(".") ? name.substring(1) : scope.prefix + name;
            budget.chargeName(candidate);
            Declared found = symbols.get(candidate);
            if (found != null && (found == Declared.EXTENSION) == extension)
                return Optional.of(candidate);
        }
        return Optional.empty();
    }
}
