package io.tidemark.testing.system.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.Campaign;
import io.tidemark.testing.cluster.AotCache;
import io.tidemark.testing.cluster.ChosenServers;
import io.tidemark.testing.cluster.Command;
import io.tidemark.testing.cluster.ServerProcess;
import io.tidemark.testing.system.operations.PageCommands;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Runs the commands of {@code docs/operations/adoption.md} in the folders of nodes, each of which stands for a machine. */
final class AdoptionPage implements AutoCloseable {
    /** The campaign of clients adopts Kafka 3.9. */
    static final boolean IS_KAFKA_3 = Campaign.isRunning(Campaign.CLIENTS);
    static final Path KAFKA = (IS_KAFKA_3 ? SecuredKafka.KAFKA_3 : SecuredKafka.KAFKA_4).toAbsolutePath();

    private static final Path PAGE = Path.of(System.getProperty("tidemark.root", "../.."),
            "docs/operations/adoption.md");
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    /** The page's blocks of commands, in their order. */
    enum Step {
        CHECK, PREPARE, ADOPT, START, UNDO
    }

    private final List<Path> nodes;
    private final Map<Step, String> scripts = new EnumMap<>(Step.class);
    private final List<ServerProcess> running = new ArrayList<>();

    AdoptionPage(List<Path> nodes) throws IOException {
        this.nodes = nodes;
        Iterator<PageCommands.Block> blocks = PageCommands.read(PAGE).blocks().iterator();
        for (Step step : Step.values())
            scripts.put(step, blocks.next().text());
        assertThat(blocks).isExhausted();
    }

    /** Runs a step on all nodes, and returns their outputs. */
    List<String> run(Step step) throws Exception {
        List<String> outputs = new ArrayList<>();
        for (Path node : nodes)
            outputs.add(command(step, node).output());
        return outputs;
    }

    void assertRefused(Step step, Path node, String reason) throws Exception {
        Command.Ended ended = command(step, node).run(PATIENCE);
        assertThat(ended.exitCode()).as("%s", ended).isOne();
        assertThat(ended.err()).contains(reason);
    }

    private Command command(Step step, Path node) {
        return Command.in(node, "bash", "-ec",
                "cd \"$1\"; PATH=$2:$PATH; " + (step == Step.START ? "exec " : "") + scripts.get(step),
                "page", node.toString(), ChosenServers.INSTALLATION.resolve("bin").toString());
    }

    /** Runs the steps between Kafka's stop and Tidemark's start. */
    void adopt() throws Exception {
        run(Step.PREPARE);
        List<Path> reports = nodes.stream().flatMap(node -> Command.entries(node.resolve("reports")).stream())
                .toList();
        for (Path report : reports) {
            for (Path node : nodes)
                Files.copy(report, node.resolve("reports").resolve(report.getFileName()));
        }
        assertThat(Set.copyOf(run(Step.ADOPT))).singleElement().asString().contains("Adoption id");
    }

    void undo() throws Exception {
        run(Step.UNDO);
        for (Path node : nodes) {
            for (Path report : Command.entries(node.resolve("reports")))
                Files.delete(report);
        }
    }

    /** Starts Tidemark on all nodes, and waits until they serve. */
    void start() throws Exception {
        for (Path node : nodes) {
            Files.deleteIfExists(node.resolve("node.out"));
            running.add(ServerProcess.start(command(Step.START, node).words(),
                    AotCache.environment(ChosenServers.script("tidemark")), node.resolve("node.out")));
        }
        for (ServerProcess each : running)
            each.await("it serves", () -> serves(each));
    }

    private static boolean serves(ServerProcess node) {
        try {
            return node.output().contains(" serves ");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void kill() throws Exception {
        for (ServerProcess each : running)
            each.kill();
        running.clear();
    }

    @Override
    public void close() {
        running.forEach(ServerProcess::close);
    }
}
