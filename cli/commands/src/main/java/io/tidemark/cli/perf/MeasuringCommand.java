package io.tidemark.cli.perf;

import io.tidemark.cli.GracefulShutdown;
import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.admin.text.Table;
import java.time.Duration;
import picocli.CommandLine.Mixin;

/** A command that measures with one topic, and shows what it has measured also after Ctrl-C. */
abstract class MeasuringCommand extends ConnectingCommand {
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(20);

    @Mixin
    MeasuredTopic.Options topicOptions;

    final EarlyEnd end = new EarlyEnd();

    abstract void checkOptions();

    abstract void measure(ClusterClient clusterClient, MeasuredTopic topic) throws CommandException;

    @Override
    public final Integer call() throws CommandException {
        checkOptions();
        try (GracefulShutdown _ = new GracefulShutdown(end::request, STOP_TIMEOUT);
                ClusterClient clusterClient = options.connect();
                MeasuredTopic topic = topicOptions.open(clusterClient, err())) {
            measure(clusterClient, topic);
        }
        return 0;
    }

    final void requireNoFailure(ClusterClient clusterClient) throws CommandException {
        Exception failure = end.failure();
        if (failure != null)
            throw clusterClient.failure(failure);
    }

    final void print(boolean json, Record line, String headline, Table latencies) {
        if (json) {
            new JsonLines(out()).write(line);
        } else {
            out().println(headline);
            latencies.print(out(), "  ");
        }
        out().flush();
    }
}
