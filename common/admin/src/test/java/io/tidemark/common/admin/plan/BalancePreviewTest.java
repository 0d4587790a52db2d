package io.tidemark.common.admin.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.BrokerPlacements;
import io.tidemark.common.balance.BrokerShare;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.junit.jupiter.api.Test;

class BalancePreviewTest {
    private static final TopicPartition PARTITION = new TopicPartition("orders", 0);

    /** Broker 1 is the preferred leader, and is stopped. */
    private static final ReplicaLayout LAYOUT = new ReplicaLayout(
            List.of(new LayoutBroker(1, null, false), new LayoutBroker(2, null, true)),
            List.of(new LayoutPartition(PARTITION, List.of(1, 2), 0)));

    @Test
    void aStoppedBrokerLeadsNothingAndHasNoLoad() throws CommandException {
        Node stopped = new Node(1, "", -1);
        Node running = new Node(2, "host", 9092);
        TopicDescription topic = new TopicDescription("orders", false,
                List.of(new TopicPartitionInfo(0, running, List.of(stopped, running), List.of(running))));
        BalancePreview preview = BalancePreview.of(
                new ObservedLayout(LAYOUT, List.of(stopped, running), List.of(topic), Map.of(), Map.of(),
                        new BrokerPlacements(List.of())),
                new LoadSample(Map.of(), Map.of(PARTITION, 500L), 0), Set.of(), Set.of());

        assertThat(preview.stopped()).containsExactly(1);
        assertThat(preview.plan().before()).isEqualTo(preview.plan().after())
                .containsExactly(new BrokerShare(1, 1, 0, 0, 0), new BrokerShare(2, 1, 1, 0, 500));
    }

    @Test
    void norDoesItLeadInThePlanOfAReassignment() {
        assertThat(new ReassignmentPlan(List.of()).changes(LAYOUT))
                .extracting(ReassignmentPlan.BrokerChange::leaders).containsExactly(0, 1);
    }
}
