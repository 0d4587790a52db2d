package io.tidemark.cli.scrub;

import io.tidemark.cli.Progress;
import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.PollingPause;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.plan.ObservedLayout;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.port.Clock;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.ScrubRequest;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.system.SystemRandomness;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import org.apache.kafka.common.Node;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Lets running nodes search their logs for damage and repair it. */
@Command(name = "scrub", description = {
    "Makes running nodes verify all closed segments of their logs now, and repair damage "
            + "from other replicas.",
    "Exits with 0 if nothing is damaged any more, with 1 if damage is left, and with 2 if a node did not read everything. "
            + "After Ctrl-C the nodes stop within a minute."}, footer = {"", "Example:",
                "  tidemark log scrub --topic orders"})
public final class ScrubCommand extends ConnectingCommand {
    private static final int INTERVAL_MS = 300;
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    @Option(names = {"-t",
        "--topic"}, paramLabel = "TOPIC", description = "Only the logs of this topic; may be repeated.")
    private List<String> topics = List.of();

    @Option(names = "--broker", paramLabel = "ID", description = "Only the logs of this broker; may be repeated.")
    private List<Integer> brokers = List.of();

    @Option(names = "--json", description = "One JSON object.")
    private boolean json;

    @Override
    public Integer call() throws CommandException {
        ClusterScrub scrub;
        try (ClusterClient client = options.connect();
                Progress progress = new Progress(err(), SystemClock.INSTANCE)) {
            for (String each : topics)
                client.topic(each);
            scrub = run(client, nodes(client), progress);
        }
        ScrubReport report = new ScrubReport(scrub);
        if (json)
            new JsonLines(out()).write(report.json());
        else
            report.print(out());
        return report.exitCode();
    }

    private Collection<Node> nodes(ClusterClient client) throws CommandException {
        Collection<Node> all = client.await(ObservedLayout.nodes(client.admin()));
        TreeSet<Integer> unknown = new TreeSet<>(brokers);
        all.forEach(each -> unknown.remove(each.id()));
        if (!unknown.isEmpty())
            throw new CommandException("There is no broker " + unknown.first());
        return all.stream().filter(each -> brokers.isEmpty() || brokers.contains(each.id())).toList();
    }

    private ClusterScrub run(ClusterClient client, Collection<Node> nodes, Progress progress)
            throws CommandException {
        NodeStatusRequest request = NodeStatusRequest.newBuilder().addAllTopics(topics)
                .setScrub(ScrubRequest.newBuilder().setId(SystemRandomness.INSTANCE.nextLong())
                        .addAllTopics(topics))
                .build();
        Clock clock = SystemClock.INSTANCE;
        ClusterScrub scrub = new ClusterScrub(nodes.stream().map(Node::id).toList(), clock.monotonicMs());
        while (!scrub.isSettled(clock.monotonicMs())) {
            List<Integer> toAsk = scrub.toAsk();
            client.nodeStatusClient()
                    .ask(nodes.stream().filter(each -> toAsk.contains(each.id())).toList(), request, TIMEOUT)
                    .forEach((node, result) -> scrub.update(node.id(), result, clock.monotonicMs()));
            progress.update(scrub.progress());
            PollingPause.ofMillis(INTERVAL_MS);
        }
        return scrub;
    }
}
