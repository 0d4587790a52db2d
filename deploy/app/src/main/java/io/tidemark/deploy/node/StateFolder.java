package io.tidemark.deploy.node;

import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.UUID;
import java.util.function.Predicate;

/**
 * The account's state directory, in which nodes keep small files of what must outlast their data directories. Under
 * systemd it may be a log directory too, so the names begin with a dot. Blocks.
 */
record StateFolder(Path path) {
    static StateFolder ofProcess() {
        Map<String, String> variables = System.getenv();
        String ofUser = variables.getOrDefault("XDG_STATE_HOME",
                System.getProperty("user.home") + "/.local/state");
        return new StateFolder(Path.of(variables.getOrDefault("STATE_DIRECTORY", ofUser + "/tidemark")));
    }

    Path fileOf(String kind, String subject) {
        return path
                .resolve(prefixOf(kind) + UUID.nameUUIDFromBytes(subject.getBytes(StandardCharsets.UTF_8)));
    }

    private static String prefixOf(String kind) {
        return ".tidemark_" + kind + "_";
    }

    /** Returns no values for a file that is missing, or that a crash has left empty. */
    static Properties read(Path file) throws IOException {
        Properties values = new Properties();
        try (Reader reader = Files.newBufferedReader(file)) {
            values.load(reader);
        } catch (NoSuchFileException missing) {
            // It was never written, or another node has just removed it.
        }
        return values;
    }

    void write(Path file, Map<String, String> values) throws IOException {
        Properties all = new Properties();
        all.putAll(values);
        Files.createDirectories(path);
        try (Writer writer = Files.newBufferedWriter(file)) {
            all.store(writer, null);
        }
    }

    /** Bounds the files, since tests start nodes in ever new directories. */
    void forget(String kind, Predicate<Properties> isObsolete) throws IOException {
        if (!Files.isDirectory(path))
            return;
        try (DirectoryStream<Path> files = Files.newDirectoryStream(path, prefixOf(kind) + "*")) {
            for (Path each : files) {
                if (isObsolete.test(read(each)))
                    Files.deleteIfExists(each);
            }
        }
    }
}
