package io.tidemark.cli.verify;

import io.tidemark.cli.Progress;
import io.tidemark.cli.StopSignal;
import io.tidemark.cli.verify.history.HistoryWriter;
import io.tidemark.cli.verify.workload.ClientLoop;
import io.tidemark.cli.verify.workload.ClientNumbers;
import io.tidemark.cli.verify.workload.ClientThreads;
import io.tidemark.cli.verify.workload.ClientWorkload;
import io.tidemark.cli.verify.workload.FinalReads;
import io.tidemark.cli.verify.workload.ProcessContext;
import io.tidemark.cli.verify.workload.Tally;
import io.tidemark.cli.verify.workload.WorkloadPlan;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.system.SystemClock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.TimeoutException;

/** Loads a cluster with all kinds of clients for a while, and then reads everything. Owned by the main thread. */
final class VerifyRun {
    /** What the clients do, and the part of the whole rate that each of them sends; readers take whatever there is. */
    private record Role(ClientWorkload workload, double share) {}

    /** Readers can read faster than all others write, since some restart. */
    private static final double READ_SHARE = 10;

    private static final List<Role> ROLES = List.of(new Role(ClientWorkload.PLAIN, 0.2),
            new Role(ClientWorkload.IDEMPOTENT, 0.4), new Role(ClientWorkload.TRANSACTIONS, 0.2),
            new Role(ClientWorkload.TRANSACTIONS, 0.2), new Role(ClientWorkload.SUBSCRIBE, READ_SHARE),
            new Role(ClientWorkload.SUBSCRIBE, READ_SHARE), new Role(ClientWorkload.ASSIGN, READ_SHARE));

    private static final Duration CHECK = Duration.ofMillis(200);
    private static final Duration READ_TIMEOUT = Duration.ofMinutes(1);
    private static final int PROBE_TIMEOUT_MS = 15_000;

    private final ClusterClient cluster;
    private final HistoryWriter history;
    private final WorkloadPlan plan;
    private final StopSignal interrupted;
    private final ClientNumbers numbers = new ClientNumbers(1);
    private final Tally tally;

    /** @param interrupted asks the whole run to end */
    VerifyRun(ClusterClient cluster, HistoryWriter history, WorkloadPlan plan, Tally tally,
            StopSignal interrupted) {
        this.cluster = cluster;
        this.history = history;
        this.plan = plan;
        this.tally = tally;
        this.interrupted = interrupted;
    }

    /** Fails if the cluster cannot serve groups and transactions: their clients would wait for the whole run. */
    void requireCoordinators() throws CommandException {
        try {
            cluster.await(cluster.admin().listConsumerGroupOffsets(plan.prefix() + "-probe")
                    .partitionsToOffsetAndMetadata());
        } catch (CommandException e) {
            throw e.getCause() instanceof TimeoutException
                    ? noCoordinator("consumer groups", "offsets.topic", e)
                    : e;
        }
        try (Producer<byte[], byte[]> producer = cluster.producer(Map.of( //
                ProducerConfig.TRANSACTIONAL_ID_CONFIG, plan.prefix() + "-probe",
                ProducerConfig.MAX_BLOCK_MS_CONFIG, PROBE_TIMEOUT_MS), Map.of())) {
            producer.initTransactions();
        } catch (TimeoutException e) {
            throw noCoordinator("transactions", "transaction.state.log", e);
        } catch (KafkaException e) {
            throw cluster.failure(e);
        }
    }

    private static CommandException noCoordinator(String what, String topic, Exception cause) {
        return new CommandException(
                "The cluster serves no " + what + "; perhaps it has fewer brokers than " + topic
                        + ".replication.factor",
                cause);
    }

    /** Runs all clients for a time, or until the run is interrupted. */
    void load(Duration duration, Progress progress) throws CommandException {
        StopSignal stop = new StopSignal();
        long startNanos = SystemClock.INSTANCE.monotonicNanos();
        try (ClientThreads threads = new ClientThreads(ROLES.size(), stop)) {
            for (int slot = 0; slot < ROLES.size(); slot++) {
                Role role = ROLES.get(slot);
                threads.start(new ClientLoop(context(stop, role.share), role.workload, slot));
            }
            Duration elapsed = Duration.ZERO;
            while (elapsed.compareTo(duration) < 0 && !stop.isRequested() && !interrupted.await(CHECK)) {
                elapsed = Duration.ofNanos(SystemClock.INSTANCE.monotonicNanos() - startNanos);
                progress.update("%d s of %d: %s, %s read".formatted(elapsed.toSeconds(), duration.toSeconds(),
                        ConsoleText.count(tally.sent(), "record"), ConsoleText.number(tally.read())));
            }
            progress.update("Stopping the clients");
            threads.end();
        }
    }

    private ProcessContext context(StopSignal stop, double share) {
        return new ProcessContext(cluster, history, plan.withRate(plan.recordsPerSecond() * share), numbers,
                tally, stop, _ -> {});
    }

    /** Reads all partitions to their ends. */
    void readAll() throws CommandException {
        new FinalReads(context(interrupted, READ_SHARE), true, READ_TIMEOUT).run();
    }
}
