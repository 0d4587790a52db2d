package io.tidemark.testing.system.containers;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.Campaign;
import io.tidemark.testing.cluster.BuiltImage;
import io.tidemark.testing.cluster.Command;
import io.tidemark.testing.system.operations.PageCommands;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the experiments of {@code docs/concepts} as written, and checks what each page asks its reader to notice. */
@Tag(Campaign.RELEASE)
@Campaign.Only
class ConceptPagesIT {
    private static final Path ROOT = Path.of(System.getProperty("tidemark.root", "../..")).toAbsolutePath();
    private static final Path COMPOSE_FILE = ROOT.resolve("deploy/docker-compose.yml");
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    @AutoClose
    private static ComposedCluster cluster;

    @TempDir
    Path directory;

    @BeforeAll
    static void bringUp() throws Exception {
        BuiltImage.name(); // Compose then finds its layers in the cache.
        cluster = new ComposedCluster(COMPOSE_FILE);
        cluster.start();
    }

    @Test
    void keysKeepTheirOrderAndRecordsCanBeReadAgain() throws Exception {
        assertThat(experiment("topics.md")).containsSubsequence(
                "\"partition\":2,\"offset\":0", "\"ann\",\"value\":\"home\"",
                "\"partition\":2,\"offset\":2", "\"ann\",\"value\":\"pay\"", "\nann cart\nann pay\n")
                .contains("\"partition\":0,\"offset\":1").doesNotContain("\"partition\":1");
    }

    @Test
    void theHighWatermarkStandsStillUntilThePausedFollowerIsBack() throws Exception {
        assertThat(experiment("replication.md")).containsSubsequence("0 1 1,2,3 1,2 3\n", "payments-0 0 1 ",
                "log end 2\n", "payments-0 0 1 ", "B\nfirst\n", "payments-0 0 2 ", "B\nfirst\nsecond\n")
                .containsOnlyOnce("second");
    }

    @Test
    void anotherControllerTakesOverAndFencesThePausedNode() throws Exception {
        assertThat(experiment("controllers.md")).containsPattern(
                "(?s)Controller (\\d) is active.*Controller (?!\\1)\\d is active.*of alerts: leader \\1 -> ")
                .contains("was fenced");
    }

    @Test
    void membersShareThePartitionsAndTheGroupKeepsItsOffsets() throws Exception {
        assertThat(experiment("groups.md"))
                .containsSubsequence("workers: Stable, 2 members, lag 0", "workers: Empty", "lag 1",
                        "\ndry\n",
                        "\ndry\n")
                .containsOnlyOnce("wash").containsOnlyOnce("cook").containsOnlyOnce("shop");
    }

    @Test
    void compactionKeepsTheNewestRecordOfEachKeyAtItsOffset() throws Exception {
        assertThat(experiment("storage.md"))
                .containsSubsequence("Changed topic", "\"offset\":1,", "\"offset\":3,", "\"offset\":4,",
                        "00000000000000000005.log")
                .containsOnlyOnce("\"offset\":0,").containsOnlyOnce("\"offset\":2,");
    }

    @AfterEach
    void theExperimentHasCleanedUp() throws Exception {
        assertThat(shell("""
                docker compose exec -T tidemark-1 tidemark cluster status --wait 60s > /dev/null
                for list in 'topics list' 'topics list --deleted' 'groups list'; do
                  docker compose exec -T tidemark-1 tidemark $list --json
                done
                """)).isBlank();
    }

    /** Returns the output of a page's commands, with one space between the columns of tables. */
    private String experiment(String page) throws Exception {
        return shell(PageCommands.read(ROOT.resolve("docs/concepts").resolve(page)).blocks().stream()
                .map(PageCommands.Block::text).collect(Collectors.joining("\n"))).replaceAll("[ \\t]+", " ");
    }

    private String shell(String script) throws Exception {
        Command.Ended ended = Command.in(directory, "bash", "-e", "-o", "pipefail", "-c", script)
                .withEnvironment(Map.of("COMPOSE_FILE", COMPOSE_FILE.toString(), "COMPOSE_PROJECT_NAME",
                        cluster.project()))
                .run(PATIENCE);
        assertThat(ended.exitCode()).as("%s%s", ended.out(), ended.err()).isZero();
        return ended.out();
    }
}
