package io.tidemark.cli.balance;

import io.tidemark.cli.reassign.PlanExecution.CopyPace;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.plan.Latencies;
import io.tidemark.common.admin.plan.LoadSample.BrokerLatency;
import io.tidemark.common.balance.CopyRateControl;
import io.tidemark.common.port.Clock;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;

/** Copies as fast as the brokers can without serving clients more slowly. */
final class LoadFollowingPace implements CopyPace {
    /** For how long a rate is observed before it changes. */
    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final Clock clock;
    private final BrokerLatency probe;
    private final CopyRateControl control;
    private final Latencies latencies = new Latencies();
    private Map<TopicPartition, TopicPartitionInfo> latest = Map.of();
    private boolean hasLostSync;
    private long changedNanos;

    LoadFollowingPace(Clock clock, BrokerLatency probe, CopyRateControl control) {
        this.clock = clock;
        this.probe = probe;
        this.control = control;
        this.changedNanos = clock.monotonicNanos();
    }

    @Override
    public long bytesPerSecond() {
        return control.bytesPerSecond();
    }

    @Override
    public void observe(Map<TopicPartition, TopicPartitionInfo> partitions, long copiedPerSecond)
            throws CommandException {
        probe.measure(partitions).ifPresent(latencies::add);
        hasLostSync |= hasLostSync(partitions);
        if (latencies.isEmpty() || clock.monotonicNanos() - changedNanos < INTERVAL_NANOS)
            return;
        control.observe(latencies.median(), hasLostSync, copiedPerSecond);
        latencies.clear();
        hasLostSync = false;
        changedNanos = clock.monotonicNanos();
    }

    /** Whether a partition with the same replicas as the last time has fewer of them in sync. */
    private boolean hasLostSync(Map<TopicPartition, TopicPartitionInfo> partitions) {
        boolean hasLost = partitions.entrySet().stream().anyMatch(each -> {
            TopicPartitionInfo before = latest.get(each.getKey());
            return before != null && before.replicas().equals(each.getValue().replicas())
                    && before.isr().size() > each.getValue().isr().size();
        });
        latest = partitions;
        return hasLost;
    }
}
