package io.tidemark.broker.api.records;

import static io.tidemark.broker.api.TestRequests.BY_NAME_VERSION;
import static io.tidemark.broker.api.TestRequests.T0;
import static io.tidemark.broker.api.TestRequests.part;
import static io.tidemark.broker.api.TestRequests.produce;
import static io.tidemark.broker.api.TestRequests.records;
import static io.tidemark.broker.api.TestRequests.to;
import static io.tidemark.broker.api.TestRequests.write;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.api.TestBroker;
import io.tidemark.broker.net.RawClient;
import io.tidemark.broker.net.Waits;
import io.tidemark.common.port.write.DirectoryWrites;
import java.io.IOException;
import java.nio.file.Path;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WriterPacesTest implements DirectoryWrites {
    /** So many batches of a megabyte exceed the burst. */
    private static final int AHEAD = 3;

    private volatile double bytesPerMs = 1;

    @TempDir
    private Path root;

    @Override
    public double bytesPerMs() {
        return bytesPerMs;
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, -1})
    void aWriterOfManyPartitionsWaitsForASlowDiskAndAnotherOneDoesNot(int acks) throws Exception {
        try (TestBroker broker = new TestBroker(root); RawClient flood = broker.connect()) {
            Uuid id = getAhead(broker, flood, acks);
            send(broker, flood, id, AHEAD, acks);
            Waits.until("the request is read", () -> broker.requestBytes() > 0);

            assertThat(write(broker, BY_NAME_VERSION, "t", id, AHEAD, records(T0)).baseOffset()).isZero();
            bytesPerMs = Double.POSITIVE_INFINITY;
            Waits.until("the request is appended", () -> broker.endOf("t", AHEAD) == 2);
        }
    }

    @Test
    void aWaitingWriteWithoutAcksIsAppendedAlthoughItsConnectionHasClosed() throws Exception {
        try (TestBroker broker = new TestBroker(root)) {
            try (RawClient flood = broker.connect()) {
                Uuid id = getAhead(broker, flood, 0);
                send(broker, flood, id, AHEAD, 0);
                Waits.until("the request is read", () -> broker.requestBytes() > 0);
                flood.send(broker.frame(ApiKeys.PRODUCE, BY_NAME_VERSION,
                        produce(0, to("t", id, part(AHEAD, records(T0))))));
            }
            bytesPerMs = Double.POSITIVE_INFINITY;
            Waits.until("both are appended", () -> broker.endOf("t", AHEAD) == 2);
        }
    }

    /** Writes to all partitions of a new topic but the last, and returns its id. */
    private Uuid getAhead(TestBroker broker, RawClient client, int acks) throws Exception {
        Uuid id = broker.topic("t", AHEAD + 1);
        broker.store.directories().forEach(each -> each.paceBy(this));
        for (int partition = 0; partition < AHEAD; partition++)
            send(broker, client, id, partition, acks);
        Waits.until("the burst is written",
                () -> broker.endOf("t", AHEAD - 1) == 1 && broker.requestBytes() == 0);
        return id;
    }

    private static void send(TestBroker broker, RawClient client, Uuid id, int partition, int acks)
            throws IOException {
        MemoryRecords batch = MemoryRecords.withRecords(Compression.NONE,
                new SimpleRecord(T0, new byte[1_000_000]));
        client.send(broker.frame(ApiKeys.PRODUCE, BY_NAME_VERSION,
                produce(acks, to("t", id, part(partition, batch)))));
    }
}
