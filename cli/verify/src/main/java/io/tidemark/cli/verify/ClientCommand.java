package io.tidemark.cli.verify;

import io.tidemark.cli.ConsoleCommand;
import io.tidemark.cli.verify.workload.ClientLoop;
import io.tidemark.cli.verify.workload.ClientThreads;
import io.tidemark.cli.verify.workload.ClientWorkload;
import io.tidemark.cli.verify.workload.ProcessContext;
import io.tidemark.cli.verify.workload.RecordShape;
import io.tidemark.cli.verify.workload.WorkloadPlan;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Loads a cluster under test until the process is asked to end. Whatever happens to the cluster, the clients go on.
 * What the process has done is in its history file, also after {@code kill -9}.
 */
@Command(name = "client", hidden = true, description = "Runs clients of one workload until SIGTERM or the end of stdin, and writes all that they "
        + "do into a file.", footer = {"", "Example:",
            "  tidemark verify client --workload transactions --topics a,b --history h.jsonl --first-client 10000"})
final class ClientCommand extends ConsoleCommand {
    private static final Duration CHECK = Duration.ofSeconds(1);
    private static final int MAX_CLIENTS = 100;

    @Mixin
    private ClientProcess.Options options;

    @Option(names = "--workload", required = true, paramLabel = "NAME", description = "One of ${COMPLETION-CANDIDATES}.")
    private ClientWorkload workload;

    @Option(names = "--topics", split = ",", paramLabel = "NAME[,..]", description = "The topics to write and read; the workload 'topics' creates its own.")
    private List<String> topics = List.of();

    @Option(names = "--clients", paramLabel = "N", defaultValue = "1", description = "How many clients run at a time (default: 1).")
    private int clients;

    @Option(names = "--rate", paramLabel = "N", description = "Records per second, of each client (default: 50 to send, 2,000 to read).")
    private @Nullable Double rate;

    @Option(names = "--size", paramLabel = "BYTES", defaultValue = "100", description = "The size of each value (default: 100).")
    private int size;

    @Option(names = "--schema", paramLabel = "GUID", description = "The schema that each record names in a header, for topics with validation.")
    private @Nullable UUID schema;

    @Option(names = "--acks", paramLabel = "N", defaultValue = "-1", description = "-1, 0 or 1, for the workload plain (default: -1).")
    private int acks;

    @Option(names = "--seed", paramLabel = "N", defaultValue = "1", description = "The random seed (default: 1).")
    private long seed;

    @Option(names = "--prefix", paramLabel = "NAME", defaultValue = "verify", description = "The prefix of all groups, transactional ids and new topics (default: verify).")
    private String prefix;

    @Option(names = "--name", paramLabel = "NAME", defaultValue = "client", description = "The process's name; one that replaces it has the same name and so the same "
            + "transactional ids (default: client).")
    private String name;

    @Option(names = "--groups", paramLabel = "N", defaultValue = "2", description = "How many groups there are, for the workload subscribe (default: 2).")
    private int groups;

    @Override
    public Integer call() throws CommandException {
        if (clients < 1 || clients > MAX_CLIENTS || (rate != null && rate <= 0) || size < 1 || groups < 1)
            throw usageError(
                    "--clients must be 1 to " + MAX_CLIENTS + "; --rate, --size and --groups are above 0");
        if (topics.isEmpty() && workload != ClientWorkload.TOPICS)
            throw usageError("--topics is missing");
        WorkloadPlan plan = new WorkloadPlan(topics, prefix, name,
                rate == null ? workload.defaultRate() : rate, new RecordShape(size, schema), acks, groups,
                seed);
        try (ClientProcess process = options.start(err());
                ClusterClient cluster = process.connect();
                ClientThreads threads = new ClientThreads(clients, process.stop())) {
            ProcessContext context = process.context(cluster, plan);
            for (int slot = 0; slot < clients; slot++)
                threads.start(new ClientLoop(context, workload, slot));
            while (!process.stop().await(CHECK)) {
                // The clients run on threads of their own.
            }
            threads.end();
        }
        return 0;
    }
}
