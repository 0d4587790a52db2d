package io.tidemark.testing.bench.against;

import io.tidemark.testing.cluster.DirectoryTree;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The distributions of earlier commits. Each commit is exported to {@code target/against/HASH} and built there once, by
 * its own {@code scripts/build}, so its modules may have any layout.
 */
public final class EarlierBuilds {
    /** The launcher, relative to a distribution. */
    static final String LAUNCHER = "bin/tidemark";

    private static final String DISTRIBUTION = "deploy/target/tidemark";

    /** Created after a successful build; an interrupted one may have left a launcher too. */
    private static final String COMPLETE = "build-complete";

    private final Path repository;

    public EarlierBuilds(Path repository) {
        this.repository = repository.toAbsolutePath().normalize();
    }

    /**
     * Returns the directory of a distribution, and builds it if necessary.
     *
     * @param name the directory of a built distribution, or anything that git resolves to a commit
     * @throws IllegalArgumentException if it is neither
     */
    public Path distribution(String name) throws IOException, InterruptedException {
        if (Files.isExecutable(Path.of(name, LAUNCHER)))
            return Path.of(name).toAbsolutePath().normalize();
        String hash = resolve(name);
        Path export = repository.resolve("target/against").resolve(hash);
        if (!Files.exists(export.resolve(COMPLETE))
                || !Files.exists(export.resolve(DISTRIBUTION).resolve(LAUNCHER)))
            build(hash, export);
        return export.resolve(DISTRIBUTION);
    }

    private String resolve(String name) throws IOException, InterruptedException {
        Process git = new ProcessBuilder("git", "rev-parse", "--verify", "--quiet", "--end-of-options",
                name + "^{commit}").directory(repository.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT).start();
        String hash = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        if (git.waitFor() != 0)
            throw new IllegalArgumentException("'" + name + "' is neither a commit of " + repository
                    + " nor a directory with " + LAUNCHER
                    + "; a shallow clone needs \"git fetch --unshallow\"");
        return hash;
    }

    private void build(String hash, Path export) throws IOException, InterruptedException {
        System.err.println("bench against: building " + hash + " in " + export);
        DirectoryTree.delete(export);
        Path archive = Files.createDirectories(export).resolve("sources.tar");
        run(repository, "git", "archive", "--output", archive.toString(), hash);
        run(export, "tar", "-xf", archive.toString());
        Files.delete(archive);
        run(export, export.resolve("scripts/build").toString());
        if (!Files.exists(export.resolve(DISTRIBUTION).resolve(LAUNCHER)))
            throw new IOException(
                    "The build of " + hash + " did not create " + DISTRIBUTION + "/" + LAUNCHER);
        Files.createFile(export.resolve(COMPLETE));
    }

    /** Runs a command with its output on stderr: stdout is for the figures. */
    private static void run(Path directory, String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true)
                .start();
        process.getOutputStream().close();
        process.getInputStream().transferTo(System.err);
        int status = process.waitFor();
        if (status != 0)
            throw new IOException(String.join(" ", command) + " exited with " + status);
    }
}
