package io.tidemark.common.schema.protobuf;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** Walks over linked files, each once and without recursion. */
final class ProtoFiles {

    private ProtoFiles() {}

    static List<FileDescriptor> withImports(FileDescriptor file) {
        return closure(List.of(file), FileDescriptor::getDependencies);
    }

    static List<FileDescriptor> withPublicImports(List<FileDescriptor> files) {
        return closure(files, FileDescriptor::getPublicDependencies);
    }

    /** Returns the top-level messages of the files, then the nested ones. */
    static List<Descriptor> messages(List<FileDescriptor> files) {
        return closure(files.stream().flatMap(file -> file.getMessageTypes().stream()).toList(),
                Descriptor::getNestedTypes);
    }

    static boolean isMapEntry(Descriptor message) {
        return message.getOptions().getMapEntry();
    }

    private static <T> List<T> closure(List<T> roots, Function<T, List<T>> successors) {
        List<T> found = new ArrayList<>(roots);
        Set<T> seen = new HashSet<>(roots);
        for (int i = 0; i < found.size(); i++)
            for (T next : successors.apply(found.get(i))) {
                if (seen.add(next))
                    found.add(next);
            }
        return found;
    }
}
