package io.tidemark.testing.bench.producers;

import io.tidemark.testing.cluster.CreatedTopics;
import io.tidemark.testing.cluster.Pause;
import io.tidemark.testing.cluster.RawKafkaClient;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeProducersResponseData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** Lets each of many idempotent producers write one record to every partition of a topic. */
public final class ProducerStatesLoad implements StateLoad {
    private static final String TOPIC = "states";
    private static final short VERSION = 11;
    private static final int IN_FLIGHT = 10;
    private static final int TIMEOUT_MS = 30_000;

    /** One of this many producers is verified. */
    private static final int SAMPLE_INTERVAL = 997;

    /** The producers write with their second epoch, so that there is an earlier one to fence. */
    private static final short EPOCH = 1;

    /** A producer that all partitions have accepted, and their responses. */
    private record Sampled(long producerId, List<PartitionProduceResponse> written) {}

    private final int producers;
    private final int partitions;
    private final List<Sampled> sample = new ArrayList<>();

    public ProducerStatesLoad(int producers, int partitions) {
        this.producers = producers;
        this.partitions = partitions;
    }

    @Override
    public void prepare(String bootstrapServers) throws Exception {
        CreatedTopics.create(bootstrapServers, List.of(TOPIC), partitions, 1);
    }

    @Override
    public Added add(RawKafkaClient node) throws Exception {
        awaitLeaders(node);
        long accepted = 0;
        for (int first = 0; first < producers; first += IN_FLIGHT) {
            List<Long> ids = ProducerIds
                    .init(node,
                            Collections.nCopies(Math.min(IN_FLIGHT, producers - first),
                                    ProducerIds.request(null)))
                    .stream().map(InitProducerIdResponseData::producerId).toList();
            List<ProduceResponseData> responses = node.pipeline(ApiKeys.PRODUCE, VERSION,
                    ids.stream().map(id -> request(id, EPOCH)).toList());
            for (int i = 0; i < ids.size(); i++) {
                int written = countAccepted(responses.get(i));
                accepted += written;
                if (written == partitions && (first + i) % SAMPLE_INTERVAL == 0)
                    sample.add(new Sampled(ids.get(i), results(responses.get(i))));
            }
        }
        return new Added(accepted, (long) producers * partitions - accepted);
    }

    private static int countAccepted(ProduceResponseData response) {
        int accepted = 0;
        for (PartitionProduceResponse each : results(response)) {
            if (each.errorCode() == Errors.POLICY_VIOLATION.code())
                continue;
            ProducerIds.expect(Errors.NONE, Errors.forCode(each.errorCode()), "A producer's first batch");
            accepted++;
        }
        return accepted;
    }

    @Override
    public long list(RawKafkaClient node) throws Exception {
        DescribeProducersRequestData request = new DescribeProducersRequestData();
        request.topics().add(new DescribeProducersRequestData.TopicRequest().setName(TOPIC)
                .setPartitionIndexes(IntStream.range(0, partitions).boxed().toList()));
        DescribeProducersResponseData response = node.call(ApiKeys.DESCRIBE_PRODUCERS, (short) 0, request);
        return response.topics().getFirst().partitions().stream()
                .mapToLong(each -> each.activeProducers().size())
                .sum();
    }

    /** A retried batch must get its first offset again, and one of an earlier epoch must be fenced. */
    @Override
    public void verify(RawKafkaClient node) throws Exception {
        awaitLeaders(node);
        for (Sampled producer : sample) {
            List<PartitionProduceResponse> retried = send(node, request(producer.producerId(), EPOCH));
            for (int i = 0; i < partitions; i++) {
                if (retried.get(i).baseOffset() != producer.written().get(i).baseOffset())
                    throw new AssertionError(
                            "The retry of " + producer.written().get(i) + " got " + retried.get(i));
            }
            for (PartitionProduceResponse each : send(node, request(producer.producerId(), (short) 0)))
                ProducerIds.expect(Errors.INVALID_PRODUCER_EPOCH, Errors.forCode(each.errorCode()),
                        "An earlier epoch");
        }
    }

    /** Writes without a producer id until all partitions accept it. */
    private void awaitLeaders(RawKafkaClient node) throws Exception {
        long since = System.nanoTime();
        ProduceRequestData plain = request(MemoryRecords.withRecords(Compression.NONE, record()));
        while (send(node, plain).stream().anyMatch(each -> each.errorCode() != Errors.NONE.code())) {
            if (System.nanoTime() - since > ProducerIds.PATIENCE_NANOS)
                throw new AssertionError("Not all partitions of " + TOPIC + " have a leader");
            Pause.ms(ProducerIds.RETRY_MS);
        }
    }

    private static List<PartitionProduceResponse> send(RawKafkaClient node, ProduceRequestData request)
            throws Exception {
        return results(node.call(ApiKeys.PRODUCE, VERSION, request));
    }

    private static List<PartitionProduceResponse> results(ProduceResponseData response) {
        return response.responses().iterator().next().partitionResponses();
    }

    private ProduceRequestData request(long producerId, short epoch) {
        return request(MemoryRecords.withIdempotentRecords(Compression.NONE, producerId, epoch, 0, record()));
    }

    private ProduceRequestData request(MemoryRecords batch) {
        TopicProduceData topic = new TopicProduceData().setName(TOPIC);
        for (int partition = 0; partition < partitions; partition++)
            topic.partitionData().add(new PartitionProduceData().setIndex(partition).setRecords(batch));
        ProduceRequestData request = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(TIMEOUT_MS);
        request.topicData().add(topic);
        return request;
    }

    private static SimpleRecord record() {
        return new SimpleRecord(System.currentTimeMillis(), new byte[1]);
    }
}
