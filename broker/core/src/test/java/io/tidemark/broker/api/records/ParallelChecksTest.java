package io.tidemark.broker.api.records;

import static io.tidemark.broker.api.TestRequests.BY_NAME_VERSION;
import static io.tidemark.broker.api.TestRequests.T0;
import static io.tidemark.broker.api.TestRequests.part;
import static io.tidemark.broker.api.TestRequests.produce;
import static io.tidemark.broker.api.TestRequests.to;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.TestBroker;
import io.tidemark.broker.api.TestRequests;
import io.tidemark.broker.net.RawClient;
import io.tidemark.broker.net.Waits;
import io.tidemark.broker.produce.SpareThreads;
import io.tidemark.broker.service.BrokerContext;
import io.tidemark.common.port.Clock;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each test begins with a shard that has just spent its time on a compressed batch. The test is the spare threads. */
class ParallelChecksTest {
    private static final int ROOM = 2;
    private static final Compression GZIP = Compression.gzip().build();

    /** Lets a minute pass between the two readings around a check, and no time otherwise. */
    private static final class SlowChecks implements Clock {
        private final AtomicLong nanos = new AtomicLong();

        @Override
        public long wallMs() {
            nanos.addAndGet(TimeUnit.MINUTES.toNanos(1));
            return T0;
        }

        @Override
        public long monotonicNanos() {
            return nanos.get();
        }
    }

    private final List<Runnable> handedOver = new CopyOnWriteArrayList<>();

    @TempDir
    private Path root;
    private TestBroker broker;
    private RawClient client;
    private Uuid id;

    @BeforeEach
    void loadTheShard() throws Exception {
        broker = new TestBroker(root, new TestBroker.Feature() {
            @Override
            public List<ApiHandler<?, ?>> join(BrokerContext context) {
                return List.of();
            }

            @Override
            public SpareThreads threads() {
                return task -> handedOver.size() < ROOM && handedOver.add(task);
            }

            @Override
            public Clock clock() {
                return new SlowChecks();
            }
        });
        id = broker.topic("t", 2);
        // By this clock, a write that waits for its sync would time out.
        broker.setOnTopic("t", "min.acks", "0");
        broker.setOnTopic("t", "flush.messages", Long.toString(Long.MAX_VALUE));
        client = broker.connect();
        send(1, GZIP, T0);
        assertThat(receive().baseOffset()).isZero();
        assertThat(handedOver).as("before the load is high").isEmpty();
    }

    @AfterEach
    void stop() throws IOException {
        client.close();
        broker.close();
    }

    private void send(int partition, Compression codec, long timestampMs) throws IOException {
        byte[] value = new byte[20_000];
        new Random(1).nextBytes(value);
        MemoryRecords records = MemoryRecords.withRecords(codec, new SimpleRecord(timestampMs, value));
        client.send(broker.frame(ApiKeys.PRODUCE, BY_NAME_VERSION,
                produce(1, to("t", id, part(partition, records)))));
    }

    private PartitionProduceResponse receive() throws IOException {
        ProduceResponseData response = broker.receive(client, ApiKeys.PRODUCE, BY_NAME_VERSION);
        return response.responses().iterator().next().partitionResponses().getFirst();
    }

    private Runnable handOver(long timestampMs) throws Exception {
        send(0, GZIP, timestampMs);
        Waits.until("the batch is handed over", () -> !handedOver.isEmpty());
        return handedOver.removeFirst();
    }

    /** Returns when the shard has handled all that was sent before. */
    private void writeToOtherPartition() throws Exception {
        long end = broker.endOf("t", 1);
        send(1, Compression.NONE, T0);
        Waits.until("the other partition is written", () -> broker.endOf("t", 1) > end);
    }

    @Test
    void batchesKeepTheirOrderWhoeverReadsThemAndOtherPartitionsGoOn() throws Exception {
        List<Compression> codecs = List.of(GZIP, Compression.NONE, Compression.zstd().build(), GZIP);
        for (Compression codec : codecs)
            send(0, codec, T0);
        writeToOtherPartition();
        assertThat(handedOver).hasSize(ROOM);

        handedOver.getLast().run();
        writeToOtherPartition();
        assertThat(broker.endOf("t", 0)).isZero();

        handedOver.getFirst().run();
        for (int offset = 0; offset < codecs.size(); offset++)
            assertThat(receive().baseOffset()).isEqualTo(offset);
    }

    @Test
    void noBatchIsRefusedHoweverManyWaitBehindOneThatIsBeingRead() throws Exception {
        Runnable reading = handOver(T0);
        var small = Stream.generate(() -> part(0, TestRequests.records(T0)))
                .limit(WaitingWrites.MAX_WAITING);
        client.send(broker.frame(ApiKeys.PRODUCE, BY_NAME_VERSION,
                produce(1, to("t", id).setPartitionData(small.toList()))));
        writeToOtherPartition();

        reading.run();
        receive();
        receive();

        assertThat(broker.endOf("t", 0)).isEqualTo(1 + WaitingWrites.MAX_WAITING);
    }

    @Test
    void invalidRecordThatAnotherThreadFindsIsRefused() throws Exception {
        handOver(Long.MAX_VALUE).run();
        assertThat(receive().errorCode()).isEqualTo(Errors.INVALID_TIMESTAMP.code());
    }

    @Test
    void batchIsReadAgainIfTheRulesChangedMeanwhile() throws Exception {
        Runnable reading = handOver(T0);
        broker.setOnTopic("t", "cleanup.policy", "compact");
        reading.run();
        assertThat(receive().errorCode()).isEqualTo(Errors.INVALID_RECORD.code());
    }

    @Test
    void batchIsRefusedIfItsTopicWasDeletedMeanwhile() throws Exception {
        Runnable reading = handOver(T0);
        broker.delete("t", id, 2);
        reading.run();
        assertThat(receive().errorCode()).isNotZero();
    }

    @Test
    void frameOutlivesItsConnectionUntilItIsReadAndIsNotAppended() throws Exception {
        Runnable reading = handOver(T0);
        client.close();
        client = broker.connect();
        writeToOtherPartition();
        assertThat(receive().errorCode()).isZero();
        assertThat(broker.requestBytes()).isPositive();

        reading.run();
        Waits.until("the frame is freed", () -> broker.requestBytes() == 0);
        send(0, Compression.NONE, T0);
        assertThat(receive().baseOffset()).as("the offset of the client's retry").isZero();
    }
}
