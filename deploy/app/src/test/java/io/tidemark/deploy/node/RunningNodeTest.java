package io.tidemark.deploy.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Finds nodes by command lines of JVMs. */
class RunningNodeTest {
    private static final Path HOME = Path.of("/opt/tidemark");

    @TempDir
    Path directory;

    @Test
    void aNodeHasItsFileAndItsOverrides() {
        RunningNode node = parse("node", "--override", "node.id=3", "a.properties", "--override", "x=a=b")
                .orElseThrow();
        assertThat(node.file()).isEqualTo(Path.of("a.properties"));
        assertThat(node.overrides()).isEqualTo(Map.of("node.id", "3", "x", "a=b"));
    }

    @Test
    void otherProcessesAreNoNodes() {
        assertThat(parse("topics", "list")).isEmpty();
        assertThat(parse("node")).isEmpty();
        assertThat(RunningNode.parse(ProcessHandle.current(), Path.of("/opt"), arguments("node", "a")))
                .isEmpty();
        assertThat(RunningNode.parse(ProcessHandle.current(), HOME, List.of("node", "a"))).isEmpty();
    }

    @Test
    void rolesMatchInAnyOrder() throws Exception {
        Path file = Files.writeString(directory.resolve("a"), "process.roles=broker,controller\nnode.id=3\n");
        RunningNode node = parse("node", file.toString()).orElseThrow();
        assertThat(node.hasRoles("controller,broker")).isTrue();
        assertThat(node.hasRoles("broker")).isFalse();
        assertThat(node.config().nodeId()).isEqualTo(3);
    }

    private static Optional<RunningNode> parse(String... command) {
        return RunningNode.parse(ProcessHandle.current(), HOME, arguments(command));
    }

    private static List<String> arguments(String... command) {
        List<String> arguments = new ArrayList<>(
                List.of("-Xmx1g", "-Dtidemark.home=" + HOME, "-jar", HOME + "/lib/tidemark.jar"));
        arguments.addAll(List.of(command));
        return arguments;
    }
}
