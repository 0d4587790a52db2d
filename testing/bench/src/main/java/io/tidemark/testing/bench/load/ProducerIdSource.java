package io.tidemark.testing.bench.load;

import io.tidemark.testing.cluster.Pause;
import io.tidemark.testing.cluster.RawKafkaClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** Gets ids for idempotent producers from one node. */
final class ProducerIdSource implements AutoCloseable {
    private static final short VERSION = 4;
    private static final int TIMEOUT_MS = 60_000;
    private static final int RETRY_MS = 20;

    private final RawKafkaClient client;

    ProducerIdSource(InetSocketAddress node, LoadSecurity security) throws IOException {
        client = new RawKafkaClient(security.newSocket(), node, TIMEOUT_MS);
    }

    /** Returns a new id, whose epoch is 0. Retries while the node waits for a block of ids. */
    long next() throws IOException, InterruptedException {
        for (int waitedMs = 0;; waitedMs += RETRY_MS) {
            InitProducerIdResponseData response = client.call(ApiKeys.INIT_PRODUCER_ID, VERSION,
                    new InitProducerIdRequestData().setTransactionalId(null));
            boolean isRetriable = Errors.forCode(response.errorCode())
                    .exception() instanceof RetriableException;
            if (!isRetriable || waitedMs >= TIMEOUT_MS) {
                RequestStream.requireSuccess(response.errorCode(), "InitProducerId");
                return response.producerId();
            }
            Pause.ms(RETRY_MS);
        }
    }

    @Override
    public void close() throws IOException {
        client.close();
    }
}
