package io.tidemark.testing.system.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tidemark.testing.cluster.AotCache;
import io.tidemark.testing.cluster.Command;
import io.tidemark.testing.cluster.ShortLivedJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows {@code docs/operations/operations.md} from the archive in an empty folder: everything that the page shows as
 * a command is run as written, in a network namespace of its own, so that the page's ports are free. The page itself
 * keeps a client writing meanwhile, and compares at its end what was acknowledged with what can be read.
 */
class OperationsPageIT {
    private static final Path HOME = Path.of(System.getProperty("tidemark.home", ""));
    private static final int PATIENCE_S = 900;
    private static final int SHOWN_LINES = 80;

    @TempDir
    Path folder;

    @TempDir
    Path links;

    @Test
    void everyCommandOfThePageDoesWhatItSaysAndNoRecordIsLost() throws Exception {
        assumeTrue(Command.isThere("unshare") && Command.isThere("ip") && run("true").waitFor() == 0,
                "needs root, unshare and ip for a network namespace");
        packArchive();
        Process shell = run(PageCommands.read(HOME.resolve("docs/operations/operations.md")).script());
        try {
            assertThat(shell.waitFor(PATIENCE_S, TimeUnit.SECONDS)).as(output()).isTrue();
            assertThat(shell.exitValue()).as(output()).isZero();
            assertThat(Files.readString(folder.resolve("output")))
                    .contains("Broker 3 has not answered", "No majority of the controllers has answered");
        } finally {
            shell.destroyForcibly();
        }
    }

    /** Like the archive of {@code scripts/build}, but with links to the caches of loaded classes instead of copies. */
    private void packArchive() throws Exception {
        Path lib = Files.createDirectories(links.resolve("tidemark/lib"));
        Optional<Path> nodeCache = AotCache.nodeCache(HOME.resolve("bin/tidemark"));
        if (nodeCache.isPresent()) {
            Files.createSymbolicLink(lib.resolve("node.aot"), nodeCache.get());
            Files.createSymbolicLink(lib.resolve("commands.aot"), HOME.resolve("lib/commands.aot"));
        }
        String tar = "tar --file tidemark-1.tar --transform s,^tidemark,tidemark-1, --directory ";
        assertThat(run(
                tar + "'" + HOME.getParent() + "' --create --exclude '*.aot' tidemark && " + tar + "'" + links
                        + "' --append tidemark && gzip --fast tidemark-1.tar")
                .waitFor()).as(output()).isZero();
    }

    private Process run(String script) throws IOException {
        ProcessBuilder builder = new ProcessBuilder("unshare", "--net", "bash", "-c",
                "ip link set lo up\n" + script).directory(folder.toFile()).redirectErrorStream(true)
                .redirectOutput(folder.resolve("output").toFile());
        builder.environment().remove("JAVA_TOOL_OPTIONS");
        builder.environment().put("TIDEMARK_OPTS", ShortLivedJvm.nodeOptions());
        return builder.start();
    }

    private String output() throws IOException {
        List<String> lines = Files.readAllLines(folder.resolve("output"));
        return String.join("\n", lines.subList(Math.max(0, lines.size() - SHOWN_LINES), lines.size()));
    }

    /** Ends the nodes that the page has started, if it did not come to its end. */
    @AfterEach
    void stopNodes() {
        ProcessHandle.allProcesses()
                .filter(each -> each.info().arguments().stream().flatMap(Arrays::stream)
                        .anyMatch(argument -> argument.contains(folder.toString())))
                .forEach(ProcessHandle::destroyForcibly);
    }

    /** JUnit warns of each link that leads out of a temporary directory. */
    @AfterEach
    void deleteLinks() throws IOException {
        for (String cache : List.of("lib/node.aot", "lib/commands.aot")) {
            Files.deleteIfExists(folder.resolve(cache));
            Files.deleteIfExists(links.resolve("tidemark").resolve(cache));
        }
    }
}
