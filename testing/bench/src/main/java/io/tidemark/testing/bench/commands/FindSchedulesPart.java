package io.tidemark.testing.bench.commands;

import io.tidemark.testing.bench.Clusters;
import io.tidemark.testing.bench.Figures;
import io.tidemark.testing.bench.Part;
import io.tidemark.testing.cluster.Command;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;

/** Compares commands that have to find the topic with schedules among many with the same commands that name it. */
public final class FindSchedulesPart implements Part {
    private static final int TOPICS = Integer.getInteger("topics", 5_000);
    private static final int TOPICS_PER_REQUEST = 500;

    private static final String LIST = "\"$TIDEMARK\" schedules list";
    private static final String DELAY = "echo later | \"$TIDEMARK\" produce topic-0 --delay 24h";

    @Override
    public void measure(Path directory, Figures figures) throws Exception {
        try (TidemarkCluster cluster = Clusters.tidemark(directory, 1)) {
            Command shell = CommandNode.start(cluster, directory);
            createTopics(cluster.bootstrapServers());
            // This waits until the node has opened the new logs, and warms it up.
            CommandCost.of(shell, DELAY);
            CommandCost.compare(figures, "schedules_list", () -> CommandCost.of(shell, LIST), "named",
                    () -> CommandCost.of(shell, LIST + " schedules"));
            CommandCost.compare(figures, "produce_delay", () -> CommandCost.of(shell, DELAY), "named",
                    () -> CommandCost.of(shell, DELAY + " --schedules schedules"));
        }
    }

    private static void createTopics(String servers) throws Exception {
        try (Admin admin = Clusters.admin(servers)) {
            for (List<NewTopic> some : IntStream.range(0, TOPICS)
                    .mapToObj(each -> new NewTopic("topic-" + each, 1, (short) 1))
                    .gather(Gatherers.windowFixed(TOPICS_PER_REQUEST)).toList())
                admin.createTopics(some).all().get();
            admin.createTopics(List.of(new NewTopic("schedules", 1, (short) 1)
                    .configs(Map.of("scheduler.enable", "true", "cleanup.policy", "compact")))).all().get();
        }
    }
}
