package io.tidemark.cli.verify.workload;

import io.tidemark.cli.StopSignal;
import io.tidemark.cli.verify.history.HistoryWriter;
import io.tidemark.common.admin.cluster.ClusterClient;
import java.util.function.Consumer;

/**
 * What all clients of a process share. Safe on any thread.
 *
 * @param log receives a line for each client that a failure has ended
 */
public record ProcessContext(ClusterClient cluster, HistoryWriter history, WorkloadPlan plan,
        ClientNumbers numbers,
        Tally tally, StopSignal stop, Consumer<String> log) {}
