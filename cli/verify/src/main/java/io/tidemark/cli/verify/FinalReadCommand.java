package io.tidemark.cli.verify;

import io.tidemark.cli.ConsoleCommand;
import io.tidemark.cli.Converters;
import io.tidemark.cli.verify.workload.FinalReads;
import io.tidemark.cli.verify.workload.ProcessContext;
import io.tidemark.cli.verify.workload.RecordShape;
import io.tidemark.cli.verify.workload.WorkloadPlan;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.common.IsolationLevel;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Reads all topics of a run after its faults have ended and its clients are gone. */
@Command(name = "final-read", hidden = true, description = "Reads all topics of a run from their first record to the last one, and writes that into a "
        + "file. Exits with 0 if it has reached the end of each partition.", footer = {"", "Example:",
            "  tidemark verify final-read --topics a,b --history final.jsonl --first-client 900000"})
final class FinalReadCommand extends ConsoleCommand {
    private static final double RATE = 1_000_000;

    @Mixin
    private ClientProcess.Options options;

    @Option(names = "--topics", split = ",", paramLabel = "NAME[,..]", description = "The topics that the run was given.")
    private List<String> topics = List.of();

    @Option(names = "--prefix", paramLabel = "NAME", defaultValue = "verify", description = "The --prefix of the clients, whose own topics are read as well (default: verify).")
    private String prefix;

    @Option(names = "--isolation", split = ",", defaultValue = "read_committed", paramLabel = "LEVEL[,..]", description = "read_committed, read_uncommitted, or one after the other (default: read_committed).")
    private List<IsolationLevel> isolation;

    @Option(names = "--timeout", paramLabel = "TIME", defaultValue = "2m", converter = Converters.ToDuration.class, description = "The timeout (default: 2m).")
    private Duration timeout;

    @Override
    public Integer call() throws CommandException {
        WorkloadPlan plan = new WorkloadPlan(topics, prefix, "final", RATE, new RecordShape(1, null), -1, 1,
                1);
        try (ClientProcess process = options.start(err());
                ClusterClient cluster = process.connect()) {
            ProcessContext context = process.context(cluster, plan);
            for (IsolationLevel each : isolation)
                new FinalReads(context, each == IsolationLevel.READ_COMMITTED, timeout).run();
        }
        return 0;
    }
}
