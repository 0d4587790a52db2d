package io.tidemark.testing.bench.producers;

import io.tidemark.testing.cluster.RawKafkaClient;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** Initializes a producer for each of many transactional ids, of about 20 characters. */
public final class TransactionalIdsLoad implements StateLoad {
    private static final int IN_FLIGHT = 500;

    /** One of this many ids is verified. A prime, so that the sample has ids of all coordinators. */
    private static final int SAMPLE_INTERVAL = 97;

    private final int ids;

    /** Requests of the sampled producers for their next epoch. */
    private final List<InitProducerIdRequestData> sample = new ArrayList<>();

    public TransactionalIdsLoad(int ids) {
        this.ids = ids;
    }

    @Override
    public Added add(RawKafkaClient node) throws Exception {
        long accepted = 0;
        for (int first = 0; first < ids; first += IN_FLIGHT) {
            List<InitProducerIdRequestData> requests = IntStream
                    .range(first, Math.min(ids, first + IN_FLIGHT))
                    .mapToObj(number -> ProducerIds.request("order-service-" + number)).toList();
            List<InitProducerIdResponseData> responses = ProducerIds.init(node, requests);
            for (int i = 0; i < responses.size(); i++) {
                InitProducerIdResponseData response = responses.get(i);
                if (ProducerIds.error(response) == Errors.POLICY_VIOLATION)
                    continue;
                ProducerIds.expect(Errors.NONE, ProducerIds.error(response), "A new transactional id");
                if (accepted++ % SAMPLE_INTERVAL == 0)
                    sample.add(requests.get(i).setProducerId(response.producerId())
                            .setProducerEpoch(response.producerEpoch()));
            }
        }
        return new Added(accepted, ids - accepted);
    }

    @Override
    public long list(RawKafkaClient node) throws Exception {
        ListTransactionsResponseData response = node.call(ApiKeys.LIST_TRANSACTIONS, (short) 1,
                new ListTransactionsRequestData());
        return response.transactionStates().size();
    }

    /** A successor takes each sampled id over, which must keep its producer id and fence the first producer. */
    @Override
    public void verify(RawKafkaClient node) throws Exception {
        for (int first = 0; first < sample.size(); first += IN_FLIGHT) {
            List<InitProducerIdRequestData> zombies = sample.subList(first,
                    Math.min(sample.size(), first + IN_FLIGHT));
            List<InitProducerIdResponseData> successors = ProducerIds.init(node,
                    zombies.stream().map(each -> ProducerIds.request(each.transactionalId())).toList());
            for (int i = 0; i < zombies.size(); i++) {
                if (successors.get(i).producerId() != zombies.get(i).producerId()
                        || successors.get(i).producerEpoch() <= zombies.get(i).producerEpoch())
                    throw new AssertionError(successors.get(i) + " does not follow " + zombies.get(i));
            }
            for (InitProducerIdResponseData each : ProducerIds.init(node, zombies))
                ProducerIds.expect(Errors.PRODUCER_FENCED, ProducerIds.error(each), "A replaced producer");
        }
    }
}
