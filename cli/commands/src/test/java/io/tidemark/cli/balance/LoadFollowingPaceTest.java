package io.tidemark.cli.balance;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.balance.CopyRateControl;
import io.tidemark.sim.SimulatedClock;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.junit.jupiter.api.Test;

class LoadFollowingPaceTest {
    private static final long NORMAL = TimeUnit.MILLISECONDS.toNanos(5);

    private final SimulatedClock clock = new SimulatedClock();
    private final LoadFollowingPace pace = new LoadFollowingPace(clock, _ -> OptionalLong.of(NORMAL),
            new CopyRateControl(Long.MAX_VALUE, NORMAL));

    private static Map<TopicPartition, TopicPartitionInfo> partition(List<Integer> replicas,
            List<Integer> isr) {
        return Map.of(new TopicPartition("t", 0),
                new TopicPartitionInfo(0, null, nodes(replicas), nodes(isr)));
    }

    private static List<Node> nodes(List<Integer> ids) {
        return ids.stream().map(id -> new Node(id, "h", 1)).toList();
    }

    private long afterTwoLooks(Map<TopicPartition, TopicPartitionInfo> first,
            Map<TopicPartition, TopicPartitionInfo> second) throws CommandException {
        pace.observe(first, CopyRateControl.FIRST);
        assertThat(pace.bytesPerSecond()).as("too early for a change").isEqualTo(CopyRateControl.FIRST);
        clock.advanceMs(2_000);
        pace.observe(second, CopyRateControl.FIRST);
        return pace.bytesPerSecond();
    }

    @Test
    void aReplicaThatFallsOutOfSyncLowersTheRate() throws CommandException {
        assertThat(afterTwoLooks(partition(List.of(1, 2, 3), List.of(1, 2, 3)),
                partition(List.of(1, 2, 3), List.of(1, 2)))).isLessThan(CopyRateControl.FIRST);
    }

    @Test
    void aReplicaThatHasMovedAwayDoesNot() throws CommandException {
        assertThat(afterTwoLooks(partition(List.of(1, 2, 3), List.of(1, 2, 3)),
                partition(List.of(1, 2), List.of(1, 2)))).isGreaterThan(CopyRateControl.FIRST);
    }
}
