package io.tidemark.replication.repair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.replication.log.Batches;
import io.tidemark.replication.record.RecordBatch;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

class CommittedBatchesTest {
    private final List<Long> producers = new ArrayList<>();
    private final CommittedBatches batches = new CommittedBatches(batch -> producers.add(batch.producerId()));

    @Test
    void openTransactionsAreBoundedAndEndedOnesDoNotCount() throws IOException {
        RecordBatch large = new RecordBatch().wrap(
                Batches.keyed(Compression.NONE, 7, 0, true, new SimpleRecord(new byte[1 << 20])), 0);
        int fitting = CommittedBatches.MAX_WAITING_BYTES / large.sizeInBytes();

        for (int i = 0; i < fitting; i++) batches.add(large);
        assertThat(producers).isEmpty();
        batches.add(new RecordBatch().wrap(Batches.marker(7, (short) 0, 1, true), 0));
        assertThat(producers).hasSize(fitting);

        for (int i = 0; i < fitting; i++) batches.add(large);
        assertThatThrownBy(() -> batches.add(large)).isInstanceOf(UnusableCopyException.class);
    }
}
