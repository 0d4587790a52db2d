package io.tidemark.common.schema.protobuf;

import static io.tidemark.common.schema.protobuf.SyntaxTrees.map;
import static io.tidemark.common.schema.protobuf.SyntaxTrees.only;

import com.squareup.wire.schema.Field.Label;
import com.squareup.wire.schema.internal.parser.EnumConstantElement;
import com.squareup.wire.schema.internal.parser.EnumElement;
import com.squareup.wire.schema.internal.parser.ExtendElement;
import com.squareup.wire.schema.internal.parser.ExtensionsElement;
import com.squareup.wire.schema.internal.parser.FieldElement;
import com.squareup.wire.schema.internal.parser.GroupElement;
import com.squareup.wire.schema.internal.parser.MessageElement;
import com.squareup.wire.schema.internal.parser.OneOfElement;
import com.squareup.wire.schema.internal.parser.OptionElement;
import com.squareup.wire.schema.internal.parser.OptionElement.Kind;
import com.squareup.wire.schema.internal.parser.OptionElement.OptionPrimitive;
import com.squareup.wire.schema.internal.parser.ProtoFileElement;
import com.squareup.wire.schema.internal.parser.ReservedElement;
import com.squareup.wire.schema.internal.parser.RpcElement;
import com.squareup.wire.schema.internal.parser.ServiceElement;
import com.squareup.wire.schema.internal.parser.TypeElement;
import io.tidemark.common.schema.InvalidSchemaException;
import io.tidemark.common.schema.SchemaLimits;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import kotlin.ranges.IntRange;
import org.jspecify.annotations.Nullable;

/** Prints a syntax tree. GUIDs are hashes of this text, so even its blank lines must not change. */
final class ProtoPrinter {

    private final StringBuilder out = new StringBuilder();
    private int depth;

    private ProtoPrinter() {}

    static String print(ProtoFileElement file) {
        ProtoPrinter printer = new ProtoPrinter();
        printer.file(file);
        return printer.out.toString();
    }

    private void file(ProtoFileElement file) {
        if (file.getSyntax() != null)
            write("syntax = \"" + file.getSyntax() + "\";\n");
        if (file.getPackageName() != null)
            write("package " + file.getPackageName() + ";\n");
        List<String> imports = new ArrayList<>(map(file.getImports(), StringLiterals::quote));
        file.getPublicImports().forEach(path -> imports.add("public " + StringLiterals.quote(path)));
        file.getWeakImports().forEach(path -> imports.add("weak " + StringLiterals.quote(path)));
        section(imports, path -> write("import " + path + ";\n"));
        section(file.getOptions(), this::optionStatement);
        types(file.getTypes());
        section(file.getExtendDeclarations(), this::extend);
        section(file.getServices(), this::service);
    }

    private void types(List<TypeElement> types) {
        if (!types.isEmpty())
            write("\n");
        only(MessageElement.class, types).forEach(this::message);
        only(EnumElement.class, types).forEach(this::enumeration);
    }

    private void message(MessageElement message) {
        block("message " + message.getName(), () -> {
            section(message.getReserveds(), this::reserved);
            section(message.getOptions(), this::optionStatement);
            section(message.getFields(), this::field);
            section(message.getOneOfs(), this::oneof);
            section(message.getGroups(), this::group);
            section(message.getExtensions(), this::extensions);
            types(message.getNestedTypes());
            section(message.getExtendDeclarations(), this::extend);
        });
    }

    private void enumeration(EnumElement type) {
        block("enum " + type.getName(), () -> {
            write("\n");
            type.getReserveds().forEach(this::reserved);
            type.getOptions().forEach(this::optionStatement);
            for (EnumConstantElement constant : type.getConstants())
                statement(constant.getName() + " = " + constant.getTag(), constant.getOptions());
        });
    }

    private void oneof(OneOfElement oneof) {
        block("oneof " + oneof.getName(), () -> {
            section(oneof.getOptions(), this::optionStatement);
            section(oneof.getFields(), this::field);
            section(oneof.getGroups(), this::group);
        });
    }

    private void group(GroupElement group) {
        block(label(group.getLabel()) + "group " + group.getName() + " = " + group.getTag(),
                () -> section(group.getFields(), this::field));
    }

    private void extend(ExtendElement extend) {
        block("extend " + extend.getName(), () -> section(extend.getFields(), this::field));
    }

    private void field(FieldElement field) {
        List<OptionElement> options = new ArrayList<>(field.getOptions());
        if (field.getDefaultValue() != null) {
            boolean quoted = field.getType().equals("string") || field.getType().equals("bytes");
            options.add(new OptionElement("default", quoted ? Kind.STRING : Kind.ENUM,
                    field.getDefaultValue(), false));
        }
        if (field.getJsonName() != null)
            options.add(SyntaxTrees.option("json_name", field.getJsonName()));
        statement(label(field.getLabel()) + field.getType() + " " + field.getName() + " = " + field.getTag(),
                options);
    }

    private static String label(@Nullable Label label) {
        return label == null ? "" : label.name().toLowerCase(Locale.ROOT) + " ";
    }

    private void reserved(ReservedElement reserved) {
        statement("reserved " + numbersOrNames(reserved.getValues()), List.of());
    }

    private void extensions(ExtensionsElement extensions) {
        statement("extensions " + numbersOrNames(extensions.getValues()), extensions.getOptions());
    }

    private static String numbersOrNames(List<Object> values) {
        return String.join(", ", map(values, value -> switch (value) {
            case String name -> StringLiterals.quote(name);
            case IntRange range -> range(range.getFirst(), range.getLast());
            default -> value.toString();
        }));
    }

    private static String range(int first, int last) {
        if (first == last)
            return Integer.toString(first);
        boolean open = last == SyntaxTrees.MAX_FIELD_NUMBER || last == Integer.MAX_VALUE;
        return first + " to " + (open ? "max" : Integer.toString(last));
    }

    private void service(ServiceElement service) {
        block("service " + service.getName(), () -> {
            section(service.getOptions(), this::optionStatement);
            section(service.getRpcs(), this::rpc);
        });
    }

    private void rpc(RpcElement rpc) {
        write("rpc " + rpc.getName());
        write(" (" + (rpc.getRequestStreaming() ? "stream " : "") + rpc.getRequestType() + ")");
        write(" returns (" + (rpc.getResponseStreaming() ? "stream " : "") + rpc.getResponseType() + ")");
        if (!rpc.getOptions().isEmpty())
            indented(" {", () -> section(rpc.getOptions(), this::optionStatement), "}");
        write(";\n");
    }

    private void statement(String head, List<OptionElement> options) {
        write(head);
        if (options.size() == 1) {
            write(" [");
            option(options.getFirst());
            write("]");
        } else if (!options.isEmpty()) {
            list(" [", options, this::option, "]");
        }
        write(";\n");
    }

    private void optionStatement(OptionElement option) {
        write("option ");
        option(option);
        write(";\n");
    }

    private void option(OptionElement option) {
        OptionElement part = option;
        for (int parts = 1; part.getValue() instanceof OptionElement next; parts++) {
            ProtoReader.checkDepth(depth + parts);
            write(name(part) + ".");
            part = next;
        }
        write(name(part) + " = ");
        value(SyntaxTrees.value(part));
    }

    private static String name(OptionElement option) {
        return option.isParenthesized() ? "(" + option.getName() + ")" : option.getName();
    }

    private void value(Object value) {
        switch (value) {
            case OptionElement part -> value(Map.of(SyntaxTrees.key(part), SyntaxTrees.value(part)));
            case List<?> items -> list("[", items, this::value, "]");
            case Map<?, ?> fields -> list("{", fields.entrySet(), field -> {
                write(field.getKey() + ": ");
                value(field.getValue());
            }, "}");
            default -> write(scalar(value));
        }
    }

    static String scalar(Object value) {
        return value instanceof OptionPrimitive word
                ? word.getValue().toString()
                : StringLiterals.quote(value.toString());
    }

    private <T> void list(String open, Collection<T> items, Consumer<T> print, String close) {
        indented(open + "\n", () -> {
            for (Iterator<T> rest = items.iterator(); rest.hasNext();) {
                print.accept(rest.next());
                write(rest.hasNext() ? ",\n" : "\n");
            }
        }, close);
    }

    private <T> void section(List<T> elements, Consumer<T> print) {
        if (!elements.isEmpty())
            write("\n");
        elements.forEach(print);
    }

    private void block(String head, Runnable body) {
        indented(head + " {", body, "}\n");
    }

    private void indented(String open, Runnable body, String close) {
        write(open);
        ProtoReader.checkDepth(++depth);
        body.run();
        depth--;
        write(close);
    }

    private void write(String text) {
        // A blank line has the indentation of its block's braces.
        if (depth > 0 && out.charAt(out.length() - 1) == '\n')
            out.repeat("  ", text.equals("\n") ? depth - 1 : depth);
        if (out.append(text).length() > SchemaLimits.MAX_TEXT_CHARS)
            throw new InvalidSchemaException(
                    "The formatted schema is longer than " + SchemaLimits.MAX_TEXT_CHARS
                            + " characters; move some of its types to references");
    }
}
