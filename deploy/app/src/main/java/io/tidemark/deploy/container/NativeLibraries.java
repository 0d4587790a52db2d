package io.tidemark.deploy.container;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Unpacks the native libraries of this platform when the image is built. Their jars would do so at each start, into
 * {@code /tmp}, which in a hardened container is read-only or forbids execution.
 */
final class NativeLibraries {
    private NativeLibraries() {}

    /** Takes the directory of the jars, and creates {@code native} in it. */
    static void main(String[] args) throws IOException {
        Path target = Files.createDirectory(Path.of(args[0], "native"));
        String architecture = switch (System.getProperty("os.arch")) {
            case "amd64" -> "(amd64|x86_64)";
            case "aarch64" -> "aarch_?64";
            case String other -> other;
        };
        Pattern library = Pattern
                .compile("(.*[Ll]inux/%1$s/.*|META-INF/native/.*_%1$s)\\.so".formatted(architecture));
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(Path.of(args[0]), "*.jar")) {
            for (Path jar : jars)
                unpack(jar, library, target);
        }
    }

    private static void unpack(Path jar, Pattern library, Path target) throws IOException {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            for (ZipEntry entry : zip.stream().filter(each -> library.matcher(each.getName()).matches())
                    .toList())
                Files.copy(zip.getInputStream(entry), target.resolve(Path.of(entry.getName()).getFileName()));
        }
    }
}
