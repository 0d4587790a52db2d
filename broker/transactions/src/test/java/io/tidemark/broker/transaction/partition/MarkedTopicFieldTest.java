package io.tidemark.broker.transaction.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerTopicResult;
import org.junit.jupiter.api.Test;

class MarkedTopicFieldTest {
    @Test
    void theSuccessorsResponseDoesNotCountForACoordinatorThatHasNotSeenTheDeletion() {
        Uuid deleted = new Uuid(1, 1);
        ClusterImage before = ClusterImage.EMPTY.replay(Events.topic(deleted, "orders"));
        ClusterImage after = before.replay(Events.topicKept(deleted, 1))
                .replay(Events.topic(new Uuid(1, 2), "orders"));
        WritableTxnMarkerTopicResult result = new WritableTxnMarkerTopicResult().setName("orders");
        result.unknownTaggedFields().addAll(MarkedTopicField.of(after, "orders"));

        assertThat(MarkedTopicField.contradicts(result, before)).isTrue();
        assertThat(MarkedTopicField.contradicts(result, after)).isFalse();
        assertThat(MarkedTopicField.of(before, "orders")).isEmpty();
    }
}
