package io.tidemark.testing.bench.producers;

import io.tidemark.testing.cluster.Pause;
import io.tidemark.testing.cluster.RawKafkaClient;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Sends InitProducerId requests, and repeats them as a client does. */
final class ProducerIds {
    static final int RETRY_MS = 20;
    static final long PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(5);

    private static final short VERSION = 5;
    private static final Set<Errors> RETRIABLE = Set.of(Errors.COORDINATOR_LOAD_IN_PROGRESS,
            Errors.NOT_COORDINATOR, Errors.COORDINATOR_NOT_AVAILABLE);

    private ProducerIds() {}

    static InitProducerIdRequestData request(@Nullable String transactionalId) {
        return new InitProducerIdRequestData().setTransactionalId(transactionalId)
                .setTransactionTimeoutMs(60_000);
    }

    /** Returns a response for each request, none with a retriable error. */
    static List<InitProducerIdResponseData> init(RawKafkaClient node,
            List<InitProducerIdRequestData> requests)
            throws Exception {
        long since = System.nanoTime();
        List<InitProducerIdResponseData> responses = node.pipeline(ApiKeys.INIT_PRODUCER_ID, VERSION,
                requests);
        for (int i = 0; i < responses.size(); i++) {
            for (int attempt = 0; RETRIABLE.contains(error(responses.get(i))); attempt++) {
                if (System.nanoTime() - since > PATIENCE_NANOS)
                    throw new AssertionError(requests.get(i) + " still gets " + error(responses.get(i)));
                if (attempt > 0)
                    Pause.ms(RETRY_MS);
                responses.set(i, node.call(ApiKeys.INIT_PRODUCER_ID, VERSION, requests.get(i)));
            }
        }
        return responses;
    }

    static Errors error(InitProducerIdResponseData response) {
        return Errors.forCode(response.errorCode());
    }

    static void expect(Errors expected, Errors found, String what) {
        if (found != expected)
            throw new AssertionError(what + " got " + found + " instead of " + expected);
    }
}
