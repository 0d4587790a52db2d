package io.tidemark.controller.decision;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.MetadataBatch;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.controller.active.MetadataQuorum;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class BoundedBatchTest {
    private static final Uuid ID = new Uuid(1, 2);

    @Test
    void aFullBatchFitsIntoAnEntryWithABarrierBeforeIt() {
        BoundedBatch batch = new BoundedBatch();
        List<MetadataRecord> records = Collections.nCopies(1_000, Events.topic(ID, "n".repeat(249)));
        while (batch.add(records)) {}
        while (batch.add(List.of(Events.topicDeleted(ID)))) {}
        MetadataRecord barrier = Events.barrier(Integer.MAX_VALUE, Integer.MAX_VALUE);
        int bytes = MetadataBatch.newBuilder().setEpoch(Integer.MAX_VALUE).setSequence(Long.MAX_VALUE)
                .addRecords(barrier).addAllRecords(batch.records()).build().getSerializedSize();
        assertThat(bytes).isBetween(BoundedBatch.MAX_BYTES - 100, MetadataQuorum.MAX_ENTRY_BYTES);
    }

    @Test
    void recordsThatDoNotFitAreLeftOutAsAWhole() {
        BoundedBatch batch = new BoundedBatch();
        List<MetadataRecord> partitions = new ArrayList<>();
        for (int number = 0; number <= BoundedBatch.MAX_NEW_PARTITIONS; number++)
            partitions.add(Events.created(Events.partition(ID, number, 1)));
        assertThat(batch.add(partitions)).isFalse();
        assertThat(batch.records()).isEmpty();
        assertThat(batch.add(partitions.subList(0, BoundedBatch.MAX_NEW_PARTITIONS))).isTrue();
        assertThat(batch.hasRoomFor(1, 1)).isFalse();
        assertThat(batch.add(List.of(Events.topic(ID, "t")))).isTrue();
    }
}
