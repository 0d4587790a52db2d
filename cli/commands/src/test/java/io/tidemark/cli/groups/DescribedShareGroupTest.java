package io.tidemark.cli.groups;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.cli.groups.DescribedShareGroup.SharedPartition;
import io.tidemark.common.admin.groups.RecordsInFlight;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.status.SharePartitionStatus;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.ShareGroupDescription;
import org.apache.kafka.clients.admin.ShareMemberAssignment;
import org.apache.kafka.clients.admin.ShareMemberDescription;
import org.apache.kafka.clients.admin.SharePartitionOffsetInfo;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class DescribedShareGroupTest {
    private static final TopicPartition PARTITION = new TopicPartition("orders", 0);
    private static final SharePartitionOffsetInfo STORED = new SharePartitionOffsetInfo(4, Optional.of(1),
            Optional.of(6L));

    private static DescribedShareGroup group(@Nullable SharePartitionStatus status) {
        return new DescribedShareGroup(
                new ShareGroupDescription("pack", List.of(new ShareMemberDescription("m1", Optional.empty(),
                        "worker\u001b[31m", "/10.0.0.1", new ShareMemberAssignment(Set.of(PARTITION)), 7)),
                        GroupState.STABLE, Node.noNode(), 7, 7),
                List.of(SharedPartition.of(PARTITION, STORED, 12L, status),
                        SharedPartition.of(new TopicPartition("orders", 1), null, 3L, null)),
                Map.of(new TopicPartition("orders", 1), 1L),
                new RecordsInFlight(status == null ? Map.of() : Map.of(PARTITION, status), null), null);
    }

    private static String print(DescribedShareGroup group) {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text);
        group.print(out, Map.of(PARTITION, 61_000L));
        out.flush();
        return text.toString();
    }

    @Test
    void withoutTheNodesReportOnlyTheProtocolsColumnsAreThere() {
        assertThat(print(group(null))).isEqualToNormalizingNewlines("""
                pack: Stable, 1 member, lag up to 8, epoch 7
                  TOPIC   PARTITION  START  END      LAG  BEHIND
                  orders          0      4   12        6  1m 1s
                  orders          1   none    3  up to 2
                  MEMBER  CLIENT       HOST      EPOCH  PARTITIONS
                  m1      worker?[31m  10.0.0.1      7  orders:0
                """);
    }

    @Test
    void theNodesReportShowsWhatIsInFlight() {
        SharePartitionStatus status = SharePartitionStatus.newBuilder().setTopic("orders").setStartOffset(5)
                .setEndOffset(11).setAcquired(3).setAvailable(2).setBackingOff(1)
                .setOldestAcquisitionMs(12_500)
                .addAllDeliveries(List.of(0L, 3L, 0L, 2L, 0L)).build();
        assertThat(print(group(status))).isEqualToNormalizingNewlines("""
                pack: Stable, 1 member, lag up to 8, 3 in flight, epoch 7
                  TOPIC   PARTITION  START  END      LAG  BEHIND  IN FLIGHT  FOR  DELIVERIES  BACKING OFF
                  orders          0      5   12        6  1m 1s           3  12s  2-4                   1
                  orders          1   none    3  up to 2
                  MEMBER  CLIENT       HOST      EPOCH  PARTITIONS
                  m1      worker?[31m  10.0.0.1      7  orders:0
                """);
        StringWriter json = new StringWriter();
        new JsonLines(json).write(group(status).json(Map.of()));
        assertThat(json.toString()).hasLineCount(1).contains(
                "\"start\":5,\"end\":12,\"lag\":6,\"behindMs\":null,\"acquired\":3,\"oldestAcquisitionMs\":12500,"
                        + "\"available\":2,\"backingOff\":1,\"acknowledged\":0,\"archiving\":0,\"archived\":0,"
                        + "\"deliveries\":[0,3,0,2,0]",
                "\"partition\":1,\"start\":null,\"end\":3,\"lag\":2,\"behindMs\":null}");
    }
}
