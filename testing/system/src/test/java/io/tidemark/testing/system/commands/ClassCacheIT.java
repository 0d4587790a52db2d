package io.tidemark.testing.system.commands;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that copies of an installation start with its cache of loaded classes; the JVM says where a class is from. */
class ClassCacheIT {
    private static final String HOME = System.getProperty("tidemark.home", "");
    private static final String CACHED = "io.tidemark.deploy.Tidemark source: shared objects file";

    @TempDir
    static Path directory;

    /** Makes a cache as {@code make-class-cache} does, but of {@code --help} alone, which needs no cluster. */
    @BeforeAll
    static void install() throws Exception {
        shell("""
                cp -a "$0" installed
                rm -f installed/lib/*.aot
                source installed/bin/class-cache.sh
                sign_class_cache installed/lib
                export TIDEMARK_OPTS="-Xlog:disable -XX:AOTMode=record -XX:AOTConfiguration=recording"
                installed/bin/tidemark --help
                TIDEMARK_OPTS="-Xlog:disable -XX:AOTMode=create -XX:AOTConfiguration=recording"
                TIDEMARK_OPTS+=" -XX:AOTCacheOutput=installed/lib/commands.aot"
                installed/bin/tidemark --version
                date_class_cache installed/lib
                """);
        assertThat(sourceOfProgram("installed")).contains(CACHED);
    }

    @Test
    void aCopyWithNewModificationTimesUsesTheCache() throws Exception {
        shell("cp -r installed copied");
        assertThat(sourceOfProgram("copied")).contains(CACHED);
    }

    @Test
    void anArchiveUnpackedElsewhereUsesTheCache() throws Exception {
        shell("mkdir elsewhere && tar --create installed | tar --extract --directory elsewhere");
        assertThat(sourceOfProgram("elsewhere/installed")).contains(CACHED);
    }

    /** The changed byte is part of a date that the JVM does not read, so that the jar stays valid and keeps its size. */
    @Test
    void anotherJarOfTheSameSizeIsNotReplacedByTheCache() throws Exception {
        shell("""
                cp -r installed changed
                printf '\\001' | dd of=changed/lib/tidemark.jar bs=1 seek=10 conv=notrunc status=none
                """);
        assertThat(sourceOfProgram("changed")).contains("io.tidemark.deploy.Tidemark source: file:")
                .doesNotContain(CACHED);
    }

    /** What the JVM of an installation logs about loading the program's main class. */
    private static String sourceOfProgram(String home) throws IOException, InterruptedException {
        return shell("TIDEMARK_OPTS=-Xlog:class+load " + home
                + "/bin/tidemark --version | grep --fixed-strings 'io.tidemark.deploy.Tidemark '");
    }

    /** Runs a script in the temporary directory, with the distribution as {@code $0}; returns what it writes. */
    private static String shell(String script) throws IOException, InterruptedException {
        Path out = Files.createTempFile(directory, "out", "");
        Process process = new ProcessBuilder("bash", "-euc", script, HOME).directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(out.toFile())
                .start();
        int exitCode = process.waitFor();
        String output = Files.readString(out);
        assertThat(exitCode).as(output).isZero();
        return output;
    }
}
