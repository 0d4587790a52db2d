package io.tidemark.common.schema.protobuf;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Finds what links here, but not in protoc or in the clients that compile a registered schema. */
final class ProtoDefects {
    private ProtoDefects() {}

    static List<String> of(FileDescriptor file) {
        List<String> found = new ArrayList<>(conflictingTypes(file));
        if (ProtoLinker.hasImplicitImport(file))
            found.add("The schema declares options, so it must import \"google/protobuf/descriptor.proto\"");
        if (file.toProto().getSyntax().equals("proto3"))
            ProtoFiles.messages(List.of(file)).stream().flatMap(message -> message.getFields().stream())
                    .filter(FieldDescriptor::hasDefaultValue).forEach(field -> found.add("The field '"
                            + field.getFullName()
                            + "' has a default, which proto3 does not permit: remove it"));
        return found;
    }

    /** Two versions of one file can be imported under different paths. */
    private static List<String> conflictingTypes(FileDescriptor root) {
        Map<String, GenericDescriptor> byName = new HashMap<>();
        return ProtoFiles.withImports(root).stream()
                .flatMap(file -> Stream.<GenericDescriptor>concat(file.getMessageTypes().stream(),
                        file.getEnumTypes().stream()))
                .filter(type -> !byName.computeIfAbsent(type.getFullName(), _ -> type).toProto()
                        .equals(type.toProto()))
                .map(type -> "The type '" + type.getFullName() + "' is declared in '"
                        + type.getFile().getName()
                        + "', and differently in another file: import only one version of it")
                .toList();
    }
}
