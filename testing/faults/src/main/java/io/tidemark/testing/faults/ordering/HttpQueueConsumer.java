package io.tidemark.testing.faults.ordering;

import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.testing.faults.client.HttpRecordsClient;
import io.tidemark.testing.faults.client.HttpRecordsClient.JsonResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.AcknowledgeType;

/** Consumes the queue over HTTP: it receives on any broker, and settles on another one. */
final class HttpQueueConsumer implements QueueConsumer {
    private static final String JSON = "application/json";
    private static final int MAX_RECORDS = 20;

    private final HttpRecordsClient http;
    private final String routes;
    private final String topic;
    private final Random random;
    private final List<String> receipts = new ArrayList<>();
    private int turn;

    HttpQueueConsumer(HttpRecordsClient http, String group, String topic, Random random) {
        this.http = http;
        routes = "/queues/" + group + "/";
        this.topic = topic;
        this.random = random;
    }

    @Override
    public List<Received> receive() throws IOException, InterruptedException {
        turn = random.nextInt(Integer.MAX_VALUE);
        JsonResponse response = http.post(http.broker(turn), routes + "receive", JSON,
                Map.of("topic", topic, "max_records", MAX_RECORDS));
        if (response.status() != HttpRecordsClient.OK)
            throw new IOException("Failed to receive: " + response);
        receipts.clear();
        List<Received> received = new ArrayList<>();
        for (JsonNode each : response.body().required("records")) {
            receipts.add(each.required("receipt").asText());
            received.add(new Received(
                    KeyedRecord.parse(each.requiredAt("/key/data").asText(),
                            each.requiredAt("/value/data").asText()),
                    each.required("delivery_count").asInt()));
        }
        return received;
    }

    @Override
    public List<Boolean> acknowledge(List<AcknowledgeType> types) throws InterruptedException {
        List<Boolean> confirmed = new ArrayList<>(Collections.nCopies(types.size(), false));
        for (AcknowledgeType type : types.stream().distinct().toList()) {
            List<Integer> indexes = IntStream.range(0, types.size()).filter(i -> types.get(i) == type).boxed()
                    .toList();
            List<Integer> results = settle(type, indexes.stream().map(receipts::get).toList());
            for (int i = 0; i < results.size(); i++)
                confirmed.set(indexes.get(i), results.get(i) == HttpRecordsClient.OK);
        }
        return confirmed;
    }

    /** Returns the result of each receipt, or none if the whole call has failed. */
    private List<Integer> settle(AcknowledgeType type, List<String> settled) throws InterruptedException {
        try {
            return http.post(http.broker(turn + 1), routes + type.name().toLowerCase(Locale.ROOT), JSON,
                    Map.of("receipts", settled)).body().path("results").valueStream().map(JsonNode::asInt)
                    .toList();
        } catch (IOException noResponse) {
            return List.of();
        }
    }

    @Override
    public void close() {}
}
