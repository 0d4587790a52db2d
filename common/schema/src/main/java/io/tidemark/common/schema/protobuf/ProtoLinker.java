package io.tidemark.common.schema.protobuf;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.DescriptorProtos;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.squareup.wire.schema.internal.parser.ProtoFileElement;
import io.tidemark.common.schema.InvalidSchemaException;
import io.tidemark.common.schema.SchemaLimits;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/** Links a schema with its imports, which are its references or else built in. */
final class ProtoLinker {

    /** The file name of a schema in the serialized format. */
    private static final String ROOT = "default";
    private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9+/=\\r\\n]+");
    private static final Pattern BUILT_IN = Pattern
            .compile("(google/protobuf|google/type|confluent|confluent/types?)/\\w+\\.proto");
    private static final Pattern OPTIONS = Pattern.compile("\\.?google\\.protobuf\\.\\w+Options");
    /** Shared by all schemas, and bounded by the files on the class path. */
    private static final Map<String, FileDescriptor> LINKED_BUILT_INS = new ConcurrentHashMap<>();

    private final Map<String, String> references;
    private final Map<String, FileDescriptor> linked = new HashMap<>();
    private final Set<String> importChain = new LinkedHashSet<>();
    private final LinkBudget budget = new LinkBudget();

    ProtoLinker(Map<String, String> references) {
        this.references = references;
        // Custom options must extend the library's own descriptors, even if a client registered this file.
        linked.put(DescriptorProtos.getDescriptor().getName(), DescriptorProtos.getDescriptor());
    }

    /** Reads text or a serialized descriptor. */
    ProtoFileElement read(String schema) {
        if (!BASE64.matcher(schema.strip()).matches())
            return ProtoReader.read(schema);
        FileDescriptorProto proto = decode(schema);
        // A file may use options that it declares itself, so they can be decoded only after linking.
        FileDescriptor file = link(new Decompiler(proto, OptionCodec.structural()).decompile());
        return ProtoReader.read(ProtoPrinter.print(new Decompiler(proto, OptionCodec.of(file)).decompile()));
    }

    private static FileDescriptorProto decode(String base64) {
        try {
            CodedInputStream in = CodedInputStream.newInstance(Base64.getMimeDecoder().decode(base64));
            in.setRecursionLimit(SchemaLimits.MAX_DEPTH);
            return FileDescriptorProto.parseFrom(in);
        } catch (IOException | IllegalArgumentException e) {
            throw new InvalidSchemaException(
                    "The schema is neither Protobuf text nor a FileDescriptorProto in base64: "
                            + e.getMessage(),
                    e);
        }
    }

    FileDescriptor link(ProtoFileElement tree) {
        return link(ROOT, tree);
    }

    private FileDescriptor link(String path, ProtoFileElement tree) {
        List<FileDescriptor> imports = new ArrayList<>();
        for (String imported : SyntaxTrees.imports(tree))
            imports.add(load(imported));
        if (extendsOptionsWithoutImport(tree, imports))
            imports.add(DescriptorProtos.getDescriptor());
        FileDescriptorProto proto = new ProtoCompiler(tree, OptionCodec.structural())
                .compile(path, NameScope.of(tree, imports, budget));
        try {
            return FileDescriptor.buildFrom(proto, imports.toArray(FileDescriptor[]::new));
        } catch (DescriptorValidationException | RuntimeException e) {
            throw new InvalidSchemaException("Invalid declaration " + e.getMessage(), e);
        }
    }

    /** Other registries hold files that declare custom options and do not import what they extend. */
    private static boolean extendsOptionsWithoutImport(ProtoFileElement tree, List<FileDescriptor> imports) {
        String builtInPackage = DescriptorProtos.getDescriptor().getPackage();
        return !builtInPackage.equals(tree.getPackageName())
                && tree.getExtendDeclarations().stream()
                        .anyMatch(each -> OPTIONS.matcher(each.getName()).matches())
                && ProtoFiles.withPublicImports(imports).stream()
                        .filter(file -> file.getPackage().equals(builtInPackage))
                        .flatMap(file -> file.getMessageTypes().stream())
                        .noneMatch(message -> OPTIONS.matcher(message.getFullName()).matches());
    }

    /** Returns whether a file was linked with one that it does not import. */
    static boolean hasImplicitImport(FileDescriptor file) {
        return file.getDependencies().size() > file.toProto().getDependencyCount();
    }

    private FileDescriptor load(String path) {
        FileDescriptor file = linked.get(path);
        if (file != null)
            return file;
        if (!importChain.add(path))
            throw new InvalidSchemaException(
                    "The imports form a cycle: " + String.join(", ", importChain) + ", " + path);
        ProtoReader.checkDepth(importChain.size());
        String text = references.get(path);
        file = text == null ? builtIn(path) : link(path, read(text));
        importChain.remove(path);
        linked.put(path, file);
        return file;
    }

    private static FileDescriptor builtIn(String path) {
        // Not computeIfAbsent: built-in files import each other.
        FileDescriptor file = LINKED_BUILT_INS.get(path);
        if (file == null) {
            file = new ProtoLinker(Map.of()).link(path, ProtoReader.read(builtInText(path)));
            LINKED_BUILT_INS.put(path, file);
        }
        return file;
    }

    private static String builtInText(String path) {
        // Some of Confluent's clients have their types under the plural.
        String resource = "/" + path.replace("confluent/types/", "confluent/type/");
        try (InputStream in = BUILT_IN.matcher(path).matches()
                ? ProtoLinker.class.getResourceAsStream(resource) : null) {
            if (in == null)
                throw new InvalidSchemaException(
                        "The import '" + path + "' is not built in; add a reference with this name");
            return new String(in.readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
