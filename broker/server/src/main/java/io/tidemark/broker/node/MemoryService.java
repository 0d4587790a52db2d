package io.tidemark.broker.node;

import io.tidemark.broker.operation.NodeOperation;
import io.tidemark.broker.service.BrokerService;
import io.tidemark.common.budget.MemoryBudget;
import io.tidemark.common.budget.MemoryBudgets;
import io.tidemark.common.budget.StateKind;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.metrics.MetricFamily;
import io.tidemark.common.metrics.MetricPage;
import io.tidemark.common.metrics.MetricSource;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import io.tidemark.common.status.NodeStatusApi;
import io.tidemark.common.status.ResourcesPart;
import io.tidemark.common.task.LogLimiter;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports the use of the memory budgets: in the log, in metrics and in the node's status. */
final class MemoryService implements BrokerService {
    private static final Logger LOG = LoggerFactory.getLogger(MemoryService.class);

    static final long CHECK_MS = 1_000;

    /** How long after its last refusal a budget counts as refusing; also the pause between two errors in the log. */
    static final long REFUSING_MS = 60_000;

    /** The pause between two warnings about a budget that is nearly used up. */
    private static final long WARNING_MS = 3_600_000;

    /** The part of the heap that all budgets may take together; the collector and requests need the rest. */
    private static final double MAX_HEAP_SHARE = 0.75;

    private final long heapBytes;
    private final Shard shard;
    private final Clock clock;
    private final List<WatchedBudget> budgets;
    private final LogLimiter<StateKind> warnings;
    private final LogLimiter<StateKind> errors;

    /** A budget and its last refusal. Changed on the shard; read on any thread. */
    private static final class WatchedBudget {
        private final StateKind kind;
        private final MemoryBudget budget;
        private volatile long refusalsSeen;
        private volatile long refusedNanos;

        WatchedBudget(StateKind kind, MemoryBudget budget) {
            this.kind = kind;
            this.budget = budget;
        }

        boolean isRefusing(long nowNanos) {
            return budget.refusals() > refusalsSeen
                    || (refusalsSeen > 0
                            && nowNanos - refusedNanos < TimeUnit.MILLISECONDS.toNanos(REFUSING_MS));
        }

        String key() {
            return NodeConfig.budgetKey(kind).name();
        }
    }

    MemoryService(MemoryBudgets all, long heapBytes, Shard shard, Clock clock) {
        this.heapBytes = heapBytes;
        this.shard = shard;
        this.clock = clock;
        budgets = Stream.of(StateKind.values()).map(kind -> new WatchedBudget(kind, all.of(kind))).toList();
        warnings = new LogLimiter<>(clock, WARNING_MS, budgets.size());
        errors = new LogLimiter<>(clock, REFUSING_MS, budgets.size());
    }

    @Override
    public void begin() {
        double total = budgets.stream().mapToDouble(each -> each.budget.limitBytes()).sum();
        if (total > MAX_HEAP_SHARE * heapBytes)
            LOG.warn("The memory budgets add up to {} % of the heap, so the node may run out of memory;"
                    + " lower the keys memory.budget.* or raise the heap size",
                    Math.round(100 * total / heapBytes));
        shard.execute(this::check);
    }

    private void check() {
        budgets.forEach(this::check);
        shard.schedule(CHECK_MS, this::check);
    }

    private void check(WatchedBudget watched) {
        MemoryBudget budget = watched.budget;
        long refusals = budget.refusals();
        if (refusals > watched.refusalsSeen) {
            watched.refusedNanos = clock.monotonicNanos();
            watched.refusalsSeen = refusals;
            if (errors.admit(watched.kind).isPresent())
                LOG.error("Refusing new {}: their memory budget is exhausted ({}); raise {} or the heap size",
                        watched.kind.description(), describeUse(budget), watched.key());
        } else if (NodeStatusApi.isNearBudget(budget.usedBytes(), budget.limitBytes())
                && !watched.isRefusing(clock.monotonicNanos()) && warnings.admit(watched.kind).isPresent())
            LOG.warn("The memory budget of {} is {} ({}); raise {} or the heap size",
                    watched.kind.description(),
                    budget.usedBytes() > budget.limitBytes() ? "exceeded" : "nearly exhausted",
                    describeUse(budget), watched.key());
    }

    private static String describeUse(MemoryBudget budget) {
        return String.format(Locale.ROOT, "%,d of %,d bytes used", budget.usedBytes(), budget.limitBytes());
    }

    @Override
    public List<MetricSource> metrics() {
        return List.of(this::addTo);
    }

    private void addTo(MetricPage page) {
        MetricFamily used = page.gauge("tidemark_memory_budget_used_bytes",
                "The estimated heap that a kind of state uses.", "kind");
        MetricFamily limit = page.gauge("tidemark_memory_budget_limit_bytes",
                "With more heap than this in use, new state of the kind is refused.", "kind");
        MetricFamily refusals = page.counter("tidemark_memory_budget_refusals_total",
                "How often new state was refused because its budget was exhausted.", "kind");
        for (WatchedBudget each : budgets) {
            used.add((double) each.budget.usedBytes(), each.kind.label());
            limit.add((double) each.budget.limitBytes(), each.kind.label());
            refusals.add((double) each.budget.refusals(), each.kind.label());
        }
    }

    @Override
    public List<NodeOperation<?>> operations() {
        return List.of(NodeOperation.ofCluster(call -> {
            ResourcesPart.Builder part = ResourcesPart.newBuilder();
            budgets.forEach(each -> part.addBudgetsBuilder().setDescription(each.kind.description())
                    .setKey(each.key()).setUsedBytes(each.budget.usedBytes())
                    .setLimitBytes(each.budget.limitBytes())
                    .setRefusing(each.isRefusing(clock.monotonicNanos())));
            call.complete(part);
        }));
    }
}
