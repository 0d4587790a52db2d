package io.tidemark.common.admin.text;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.system.IoReason;
import java.io.IOException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Finds the files that a user means by naming a folder. */
public final class TextFolder {
    private static final int MAX_FILES = 100_000;

    private TextFolder() {}

    /**
     * Returns each named file, and those in and below each named folder whose names match, sorted by their paths. A
     * file that links make appear twice is listed once. Names that begin with a dot are left out: editors keep their
     * locks there, git its objects, and Kubernetes the versions of a mounted ConfigMap.
     *
     * @throws CommandException if anything cannot be read, since the result would then be incomplete
     */
    public static List<Path> files(List<Path> named, Pattern names) throws CommandException {
        Map<Path, Path> byTarget = new LinkedHashMap<>();
        for (Path path : named) {
            try {
                for (Path file : Files.isDirectory(path) ? below(path, names) : List.of(path))
                    byTarget.putIfAbsent(Files.isRegularFile(file) ? file.toRealPath() : file, file);
            } catch (IOException e) {
                throw TextFile.failure(path, e);
            }
        }
        return List.copyOf(byTarget.values());
    }

    /** Returns the entry of a folder with a name. A name with a separator, which could lead elsewhere, has none. */
    public static Optional<Path> entry(Path folder, String name) {
        try {
            return Optional.of(folder.resolve(name)).filter(each -> !name.contains("/")
                    && !Files.notExists(each, LinkOption.NOFOLLOW_LINKS) && !Files.isDirectory(each));
        } catch (InvalidPathException _) {
            return Optional.empty();
        }
    }

    private static List<Path> below(Path folder, Pattern names) throws IOException {
        List<Path> found = new ArrayList<>();
        Files.walkFileTree(folder, Set.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE,
                new SimpleFileVisitor<>() {
                    @Override
                    public FileVisitResult preVisitDirectory(Path each, BasicFileAttributes attributes) {
                        return isHidden(each) ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult visitFile(Path each, BasicFileAttributes attributes)
                            throws IOException {
                        if (isHidden(each))
                            return FileVisitResult.CONTINUE;
                        if (attributes.isSymbolicLink())
                            throw new IOException("the target of the link " + each + " is missing");
                        if (names.matcher(each.getFileName().toString()).matches())
                            found.add(each);
                        if (found.size() > MAX_FILES)
                            throw new IOException("it has more than " + ConsoleText.count(MAX_FILES, "file"));
                        return FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult visitFileFailed(Path each, IOException failure)
                            throws IOException {
                        if (isHidden(each))
                            return FileVisitResult.CONTINUE;
                        throw new IOException(each + ": " + (failure instanceof FileSystemLoopException
                                ? "the link leads to a folder that contains it" : IoReason.of(failure)),
                                failure);
                    }

                    private boolean isHidden(Path each) {
                        return !each.equals(folder) && each.getFileName().toString().startsWith(".");
                    }
                });
        return found.stream().sorted().toList();
    }
}
