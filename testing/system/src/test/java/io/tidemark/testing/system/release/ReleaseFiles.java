package io.tidemark.testing.system.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testing.cluster.Command;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** The files in {@code target/release}. The first use builds them, unless {@code -Drelease.built=true} is set. */
public final class ReleaseFiles {
    static final Path ROOT = Path.of(System.getProperty("tidemark.root", "")).toAbsolutePath();
    static final String VERSION = System.getProperty("tidemark.version", "");
    static final String QUICKSTART_PASSED = "Everything is there, once and in order.";
    private static final Duration PATIENCE = Duration.ofMinutes(30);

    private static boolean isBuilt = Boolean.getBoolean("release.built");

    private ReleaseFiles() {}

    static Path folder() throws Exception {
        if (!isBuilt)
            output(ROOT.resolve("scripts/release").toString());
        isBuilt = true;
        return ROOT.resolve("target/release");
    }

    /** Returns the path of the one file that matches a glob. */
    public static String file(String glob) throws Exception {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder(), glob)) {
            return files.iterator().next().toString();
        }
    }

    /** Replaces the engine's image with the one in the file, and returns its name. */
    public static String loadImage() throws Exception {
        String file = file("tidemark-image-*");
        String image = "tidemark:" + VERSION;
        run("docker", "rmi", image);
        assertThat(output("docker", "load", "--input", file)).endsWith("Loaded image: " + image);
        return image;
    }

    /** Runs a command that must succeed, and may take minutes. */
    static String output(String... words) throws Exception {
        Command.Ended ended = run(words);
        assertThat(ended.exitCode()).as("%s%n%s%s", String.join(" ", words), ended.out(), ended.err())
                .isZero();
        return ended.out().strip();
    }

    static Command.Ended run(String... words) throws Exception {
        return Command.in(Path.of(System.getProperty("java.io.tmpdir")), words).run(PATIENCE);
    }
}
