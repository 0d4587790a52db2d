package io.tidemark.sim;

import io.tidemark.common.port.Randomness;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The directory tree of a simulated disk, and its changes that no directory sync has made durable yet. A change is
 * atomic; changes without a common name survive a power failure independently of each other and of their order. Guarded
 * by its disk.
 */
final class SimulatedNamespace {
    /** An entry of a directory. Directories are compared by identity, since they may be renamed. */
    record Name(SimulatedDirectory directory, String last) {
        @Nullable
        SimulatedInode inode() {
            return directory.names.get(last);
        }
    }

    /** The node that a name refers to after a change; null if it was removed. */
    record Binding(Name name, @Nullable SimulatedInode inode) {
        void putInto(Map<String, SimulatedInode> names) {
            if (inode == null)
                names.remove(name.last);
            else
                names.put(name.last, inode);
        }
    }

    static final Path ROOT = Path.of("/");

    private final SimulatedDirectory root = new SimulatedDirectory();

    /** The changes that are not durable yet, oldest first; each is atomic. */
    private List<List<Binding>> unsynced = new ArrayList<>();

    static Path absolute(Path path) {
        Path absolute = ROOT.resolve(path);
        // Every operation comes here, and normalize() is slow even if it finds nothing to do.
        return absolute.toString().contains("/.") ? absolute.normalize() : absolute;
    }

    /** The node at a path, or null; throws if a parent of the path is a file. */
    @Nullable
    SimulatedInode find(Path path) throws IOException {
        SimulatedInode inode = root;
        String text = absolute(path).toString();
        for (int start = 1; inode != null && start < text.length();) {
            if (!(inode instanceof SimulatedDirectory directory))
                throw new NotDirectoryException(path.toString());
            int slash = text.indexOf('/', start);
            int end = slash < 0 ? text.length() : slash;
            inode = directory.names.get(text.substring(start, end));
            start = end + 1;
        }
        return inode;
    }

    SimulatedInode get(Path path) throws IOException {
        SimulatedInode inode = find(path);
        if (inode == null)
            throw new NoSuchFileException(path.toString());
        return inode;
    }

    SimulatedDirectory directory(Path path) throws IOException {
        if (get(path) instanceof SimulatedDirectory directory)
            return directory;
        throw new NotDirectoryException(path.toString());
    }

    /** The entry for a path's last element, which need not exist; throws for the root. */
    Name name(Path path) throws IOException {
        Path absolute = absolute(path);
        Path parent = absolute.getParent();
        Path last = absolute.getFileName();
        if (parent == null || last == null)
            throw new IOException("The root directory cannot be changed");
        return new Name(directory(parent), last.toString());
    }

    /** Fills this empty tree with copies of what is durable in another. */
    void copyDurable(SimulatedNamespace from) {
        copyDurable(from.root, root);
    }

    private static SimulatedDirectory copyDurable(SimulatedDirectory from, SimulatedDirectory to) {
        from.durableNames.forEach((name, inode) -> to.names.put(name, switch (inode) {
            case SimulatedFile file -> file.durableCopy();
            case SimulatedDirectory directory -> copyDurable(directory, new SimulatedDirectory());
        }));
        to.durableNames.putAll(to.names);
        return to;
    }

    /** Applies one atomic change. */
    void change(Binding... bindings) {
        for (Binding binding : bindings)
            binding.putInto(binding.name.directory.names);
        unsynced.add(List.of(bindings));
    }

    /** Makes the changes in a directory durable, and those that they depend on. */
    void sync(SimulatedDirectory directory) {
        Set<Name> dependencies = new HashSet<>();
        List<List<Binding>> synced = new ArrayList<>();
        List<List<Binding>> others = new ArrayList<>();
        for (List<Binding> change : unsynced.reversed()) {
            if (isNeeded(change, directory, dependencies)) {
                for (Binding binding : change) {
                    if (binding.name.directory != directory)
                        dependencies.add(binding.name);
                }
                synced.add(change);
            } else {
                others.add(change);
            }
        }
        synced.reversed().forEach(SimulatedNamespace::makeDurable);
        unsynced = new ArrayList<>(others.reversed());
    }

    private static boolean isNeeded(List<Binding> change, SimulatedDirectory directory,
            Set<Name> dependencies) {
        for (Binding binding : change) {
            if (binding.name.directory == directory || dependencies.contains(binding.name))
                return true;
        }
        return false;
    }

    /** Makes all names durable, and the bytes of all files. */
    void forceAll() {
        syncAll();
        force(root);
    }

    private static void force(SimulatedDirectory directory) {
        for (SimulatedInode inode : directory.names.values()) {
            switch (inode) {
                case SimulatedFile file -> file.force();
                case SimulatedDirectory inner -> force(inner);
            }
        }
    }

    void syncAll() {
        unsynced.forEach(SimulatedNamespace::makeDurable);
        unsynced = new ArrayList<>();
    }

    /** Applies a power failure to the names and to each file's bytes. */
    void losePower(Randomness randomness) {
        int keptOfFour = randomness.nextInt(5);
        Set<Name> lost = new HashSet<>();
        for (List<Binding> change : unsynced) {
            boolean kept = randomness.nextInt(4) < keptOfFour;
            if (kept && change.stream().noneMatch(b -> lost.contains(b.name)))
                makeDurable(change);
            else
                change.forEach(b -> lost.add(b.name));
        }
        unsynced = new ArrayList<>();
        losePower(root, randomness);
    }

    private static void losePower(SimulatedDirectory directory, Randomness randomness) {
        directory.names.clear();
        directory.names.putAll(directory.durableNames);
        for (SimulatedInode inode : directory.names.values()) {
            switch (inode) {
                case SimulatedFile file -> file.losePower(randomness);
                case SimulatedDirectory inner -> losePower(inner, randomness);
            }
        }
    }

    private static void makeDurable(List<Binding> change) {
        for (Binding binding : change)
            binding.putInto(binding.name.directory.durableNames);
    }

    /** The files below a path, or the file at the path. */
    List<SimulatedFile> filesUnder(Path path) throws IOException {
        SimulatedInode inode = find(path);
        return inode == null ? List.of() : filesUnder(inode);
    }

    List<SimulatedFile> allFiles() {
        return filesUnder(root);
    }

    private static List<SimulatedFile> filesUnder(SimulatedInode inode) {
        List<SimulatedFile> files = new ArrayList<>();
        collect(inode, files);
        return files;
    }

    private static void collect(SimulatedInode inode, List<SimulatedFile> files) {
        switch (inode) {
            case SimulatedFile file -> files.add(file);
            case SimulatedDirectory directory -> {
                for (SimulatedInode inner : directory.names.values())
                    collect(inner, files);
            }
        }
    }
}
