package io.tidemark.cli.perf;

import io.tidemark.cli.CommandGroup;
import picocli.CommandLine.Command;

/** The parent of the commands that measure a cluster. */
@Command(name = "perf", description = "Measures the throughput and latency of the cluster from this machine.", subcommands = {
    PerfProduceCommand.class, PerfConsumeCommand.class, PerfLatencyCommand.class}, footer = {"", "Example:",
        "  tidemark perf produce --duration 30s"})
public final class PerfCommand extends CommandGroup {}
