package io.tidemark.testing.bench.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.requests.RequestHeader;
import org.junit.jupiter.api.Test;

class ProduceStreamTest {
    private static final long PRODUCER_ID = 7;
    private static final int RECORDS_PER_BATCH = 8;
    private static final ProduceLoad LOAD = ProduceLoad.batches(100, 1_024, 1);

    private final AcknowledgedRecords acknowledged = new AcknowledgedRecords(2);

    @Test
    void eachFrameHasValidBatchesWithTheNextSequenceNumbers() throws IOException {
        ProduceStream stream = stream(LOAD);

        for (int request = 0; request < 3; request++) {
            List<RecordBatch> batches = batchesOf(stream, Objects.requireNonNull(stream.next(0)));

            assertThat(batches).hasSize(2);
            for (RecordBatch batch : batches) {
                assertThat(batch.isValid()).isTrue();
                assertThat(batch.producerId()).isEqualTo(PRODUCER_ID);
                assertThat(batch.baseSequence()).isEqualTo(request * RECORDS_PER_BATCH);
                assertThat(batch).hasSize(RECORDS_PER_BATCH)
                        .allMatch(record -> record.valueSize() == 100
                                && record.timestamp() == batch.maxTimestamp());
            }
        }
    }

    @Test
    void fiveRequestsAreInFlightAndTheStreamEndsWhenAllAreAnswered() throws IOException {
        ProduceStream stream = stream(LOAD.upToSeconds(1));
        int sent = 0;
        while (stream.next(0) != null)
            sent++;
        assertThat(sent).isEqualTo(5);

        for (int request = 0; request < sent; request++) {
            assertThat(stream.isDone()).isFalse();
            stream.check(response(Errors.NONE, (long) request * RECORDS_PER_BATCH));
            assertThat(stream.next(1_000_000_000)).isNull();
        }

        assertThat(stream.isDone()).isTrue();
        assertThat(acknowledged.isComplete()).isTrue();
        assertThat(acknowledged.endOffset(1)).isEqualTo(5 * RECORDS_PER_BATCH);
    }

    @Test
    void aPacedStreamSendsEachRequestWhenItIsDue() throws IOException {
        ProduceStream stream = stream(LOAD.atRequestsPerS(1_000));

        assertThat(stream.next(0)).isNotNull();
        assertThat(stream.next(900_000)).isNull();
        assertThat(stream.next(1_100_000)).isNotNull();
    }

    @Test
    void anErrorCodeOrARepeatedOffsetFailsTheRun() throws IOException {
        ProduceStream stream = stream(LOAD);
        stream.check(response(Errors.NONE, 0));

        assertThatIllegalStateException()
                .isThrownBy(() -> stream.check(response(Errors.NOT_ENOUGH_REPLICAS, -1)))
                .withMessageContaining("NOT_ENOUGH_REPLICAS");
        assertThatIllegalStateException().isThrownBy(() -> stream.check(response(Errors.NONE, 0)))
                .withMessageContaining("expected at least " + RECORDS_PER_BATCH);
    }

    private ProduceStream stream(ProduceLoad load) throws IOException {
        SampleBatches samples = new SampleBatches(load, new byte[0]);
        return new ProduceStream(InetSocketAddress.createUnresolved("leader", 9092), new Uuid(1, 2),
                Map.of(0, samples.next(PRODUCER_ID), 1, samples.next(PRODUCER_ID)),
                new ProduceStream.Share(load, 0, 1), acknowledged);
    }

    private static List<RecordBatch> batchesOf(ProduceStream stream, ByteBuffer frame) {
        assertThat(frame.getInt()).isEqualTo(frame.remaining());
        RequestHeader.parse(frame);
        List<RecordBatch> batches = new ArrayList<>();
        for (var topic : new ProduceRequestData(new ByteBufferAccessor(frame), stream.route().version())
                .topicData())
            topic.partitionData()
                    .forEach(each -> ((MemoryRecords) each.records()).batches().forEach(batches::add));
        return batches;
    }

    private static ProduceResponseData response(Errors error, long baseOffset) {
        var topic = new ProduceResponseData.TopicProduceResponse();
        for (int partition = 0; partition < 2; partition++)
            topic.partitionResponses()
                    .add(new ProduceResponseData.PartitionProduceResponse().setIndex(partition)
                            .setErrorCode(error.code()).setBaseOffset(baseOffset));
        ProduceResponseData response = new ProduceResponseData();
        response.responses().add(topic);
        return response;
    }
}
