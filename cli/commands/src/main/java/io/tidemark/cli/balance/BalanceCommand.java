package io.tidemark.cli.balance;

import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.cli.reassign.BrokerDrain;
import io.tidemark.cli.reassign.BrokerDrain.ShownPlan;
import io.tidemark.cli.reassign.MoveOptions;
import io.tidemark.cli.reassign.PlanExecution;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.plan.BalanceInputs;
import io.tidemark.common.admin.plan.BalancePreview;
import io.tidemark.common.admin.plan.LoadSample;
import io.tidemark.common.admin.plan.LoadSample.BrokerLatency;
import io.tidemark.common.admin.plan.ObservedLayout;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.balance.BalancePlan;
import io.tidemark.common.balance.CopyRateControl;
import io.tidemark.common.port.Clock;
import io.tidemark.common.system.SystemClock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.RetriableException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Spreads what the brokers hold and do evenly over them. */
@Command(name = "balance", description = "Balances replicas, bytes, load and leaders across the running brokers, and shows why "
        + "each partition moves. Copying slows down when client latency rises.", footer = {"", "Examples:",
            "  tidemark balance --dry-run", "  tidemark balance --drain 3 --yes"})
public final class BalanceCommand extends ConnectingCommand {
    /** The highest rate without {@code --throttle}, in bytes per second and broker. */
    private static final long HIGHEST_RATE = 1_000_000_000;

    /** The rate of the estimate without {@code --throttle}. */
    private static final long ESTIMATED_RATE = 50_000_000;

    @Mixin
    private MoveOptions moves;

    @Option(names = "--drain", split = ",", paramLabel = "N", description = "Cordon these brokers, which may be running or down, and move all replicas off them.")
    private Set<Integer> drained = new TreeSet<>();

    @Option(names = "--except-topics", split = ",", paramLabel = "NAME", description = "Do not move these topics.")
    private Set<String> fixed = new TreeSet<>();

    @Option(names = "--yes", description = "Execute the plan.")
    private boolean isSure;

    @Override
    public Integer call() throws CommandException {
        moves.check(spec.commandLine());
        Clock clock = SystemClock.INSTANCE;
        Long limit = moves.throttle();
        try (ClusterClient client = options.connect()) {
            EndOffsetProbe probe = new EndOffsetProbe(client, clock);
            ObservedLayout observed = ObservedLayout.read(client);
            observed.requireAllTopics();
            observed.layout().requireTopics(fixed, client);
            LoadSample sample = LoadSample.take(client, clock, probe, observed);
            CopyRateControl control = new CopyRateControl(limit == null ? HIGHEST_RATE : limit,
                    sample.latencyNanos());
            PlanExecution execution = new PlanExecution(client, moves, spec.commandLine(),
                    new LoadFollowingPace(clock, probe, control));
            observed.layout().brokers().stream()
                    .filter(each -> !each.isRunning() && !drained.contains(each.id()))
                    .forEach(each -> execution
                            .note("Broker " + each.id() + " is not running, and keeps its replicas"));
            boolean isDone = new BrokerDrain(client, execution).run(observed, drained,
                    isSure && !moves.isDryRun(), now -> plan(now, sample));
            if (isDone && moves.showsNextStep())
                printNextSteps();
            return isDone ? 0 : 1;
        }
    }

    private ShownPlan plan(ObservedLayout observed, LoadSample sample) throws CommandException {
        Long limit = moves.throttle();
        BalancePreview preview = BalancePreview.of(observed, sample, drained, fixed);
        BalancePlan plan = preview.plan();
        requirePossible(plan.obstacles());
        BalanceView view = new BalanceView(preview, limit == null ? ESTIMATED_RATE : limit);
        if (!isSure && !moves.isDryRun() && !plan.moves().isEmpty())
            throw new CommandException(showOnly(view));
        return new ShownPlan(BalanceInputs.toReassignment(plan), view);
    }

    private void printNextSteps() {
        for (int each : drained)
            out().println(
                    "Broker %d has no replicas now; once it is stopped, 'tidemark brokers unregister %d' removes it"
                            .formatted(each, each));
    }

    private static void requirePossible(List<String> obstacles) throws CommandException {
        if (!obstacles.isEmpty())
            throw new CommandException(obstacles.getFirst()
                    + (obstacles.size() == 1 ? "" : "; so do " + (obstacles.size() - 1) + " more"));
    }

    /** Shows a plan that is not confirmed, and returns what is missing. */
    private String showOnly(BalanceView view) {
        if (moves.isJson())
            view.printJson(new JsonLines(out()));
        else
            view.print(out());
        out().flush();
        return "Nothing was moved: this would move " + view.summary() + "; add --yes to confirm";
    }

    /**
     * Measures how long the brokers take for a small request. It asks for the end of one log on each broker, which the
     * thread that also serves that broker's clients looks up.
     */
    private static final class EndOffsetProbe implements BrokerLatency {
        /** The most brokers that are asked. */
        private static final int MAX_BROKERS = 20;

        private final ClusterClient client;
        private final Clock clock;

        EndOffsetProbe(ClusterClient client, Clock clock) {
            this.client = client;
            this.clock = clock;
        }

        @Override
        public OptionalLong measure(Map<TopicPartition, TopicPartitionInfo> partitions)
                throws CommandException {
            Map<TopicPartition, OffsetSpec> request = new HashMap<>();
            onePerLeader(partitions).values().stream().limit(MAX_BROKERS)
                    .forEach(each -> request.put(each, OffsetSpec.latest()));
            if (request.isEmpty())
                return OptionalLong.empty();
            long started = clock.monotonicNanos();
            return client.awaitUnless(RetriableException.class, client.admin().listOffsets(request).all())
                    .isEmpty()
                            ? OptionalLong.empty()
                            : OptionalLong.of(clock.monotonicNanos() - started);
        }

        /** The first partition by name that each broker leads, so that repeated measurements ask for the same. */
        private static Map<Integer, TopicPartition> onePerLeader(
                Map<TopicPartition, TopicPartitionInfo> partitions) {
            Map<Integer, TopicPartition> chosen = new TreeMap<>();
            partitions.forEach((id, info) -> {
                if (info.leader() != null && !info.leader().isEmpty())
                    chosen.merge(info.leader().id(), id,
                            (a, b) -> a.toString().compareTo(b.toString()) <= 0 ? a : b);
            });
            return chosen;
        }
    }
}
