package io.tidemark.testing.faults.machine;

import io.tidemark.testing.cluster.DirectoryTree;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import javax.tools.ToolProvider;

/**
 * The control of the harness: a distribution whose high watermark ignores one follower. Its leaders acknowledge records
 * that this follower lacks, and they are lost when it is elected. A run that finds nothing there proves nothing.
 */
final class InsertedBug {
    private static final String CLASS = "io/tidemark/replication/isr/IsrTracker";
    private static final Path SOURCE = Path.of(System.getProperty("tidemark.root", "../.."))
            .resolve("replication/partition/src/main/java/" + CLASS + ".java");
    private static final String CORRECT = "&& isAwaited(follower)";
    private static final String WRONG = CORRECT + " && follower != followers.all()[0]";

    private InsertedBug() {}

    /** Copies a distribution to a new directory, with the class compiled from a changed source. */
    static Path copyOf(Path distribution, Path copy) throws IOException {
        DirectoryTree.copy(distribution, copy);
        Path lib = copy.resolve("lib");
        Files.deleteIfExists(lib.resolve("node.aot"));
        Path source = Files.writeString(copy.resolve(SOURCE.getFileName()), changedSource());
        ByteArrayOutputStream messages = new ByteArrayOutputStream();
        if (ToolProvider.getSystemJavaCompiler().run(null, messages, messages, "-proc:none", "-cp",
                lib.resolve("tidemark.jar").toString(), "-d", copy.toString(), source.toString()) != 0)
            throw new IOException(
                    "Failed to compile the inserted bug: " + messages.toString(StandardCharsets.UTF_8));
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(lib, "tidemark-partition-*.jar");
                FileSystem jar = FileSystems.newFileSystem(jars.iterator().next())) {
            Files.copy(copy.resolve(CLASS + ".class"), jar.getPath(CLASS + ".class"),
                    StandardCopyOption.REPLACE_EXISTING);
        }
        return copy;
    }

    static String changedSource() throws IOException {
        String source = Files.readString(SOURCE);
        if (!source.contains(CORRECT))
            throw new IOException(SOURCE + " no longer contains \"" + CORRECT + "\": adapt InsertedBug");
        return source.replace(CORRECT, WRONG);
    }
}
