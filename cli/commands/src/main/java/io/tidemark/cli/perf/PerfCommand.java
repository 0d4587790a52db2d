package io.tidemark.cli.perf;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The parent of the commands that measure a cluster. */
@Command(name = "perf", description = "Measures the throughput and latency of the cluster from this machine.", subcommands = {
    PerfProduceCommand.class, PerfConsumeCommand.class, PerfLatencyCommand.class}, footer = {"", "Example:",
        "  tidemark perf produce --duration 30s"})
public final class PerfCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    /** Called without a subcommand, which is an error. */
    @Override
    public Integer call() {
        throw new ParameterException(spec.commandLine(), "Specify a subcommand: produce, consume or latency");
    }
}
