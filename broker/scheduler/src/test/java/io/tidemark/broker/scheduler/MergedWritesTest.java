package io.tidemark.broker.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.peer.ProduceMessages;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponse;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class MergedWritesTest {
    private static final long NO_RESPONSE = -1;

    private record SentRequest(int broker, ProduceRequestData request,
            Consumer<@Nullable ApiMessage> callback) {}

    private final List<SentRequest> sent = new ArrayList<>();
    private final Map<String, Long> offsets = new HashMap<>();
    private final MergedWrites writes = new MergedWrites((int broker, short _, ApiMessage request, int _,
            Consumer<@Nullable ApiMessage> callback) -> sent
                    .add(new SentRequest(broker, (ProduceRequestData) request, callback)));

    private void write(int broker, int topic, int partition) {
        writes.send(broker, ProduceMessages.VERSION,
                ProduceMessages.request(new Uuid(1, topic), Map.of(partition, MemoryRecords.EMPTY), 1)
                        .setTransactionalId("lane"),
                1, response -> offsets.put(topic + "-" + partition, response == null ? NO_RESPONSE
                        : ProduceMessages.results(response).getFirst().baseOffset()));
    }

    /** Gives each partition the offset 10 * topic + index, in the reverse order. */
    private static ProduceResponseData responseTo(ProduceRequestData request) {
        ProduceResponseData response = new ProduceResponseData();
        List.copyOf(request.topicData()).reversed().forEach(topic -> response.responses()
                .add(new TopicProduceResponse().setTopicId(topic.topicId())
                        .setPartitionResponses(topic.partitionData().reversed().stream()
                                .map(each -> new PartitionProduceResponse().setIndex(each.index())
                                        .setBaseOffset(
                                                10 * topic.topicId().getLeastSignificantBits()
                                                        + each.index()))
                                .toList())));
        return response;
    }

    @Test
    void eachLeaderGetsOneRequestAndEachWriteItsOwnResult() {
        writes.merge(() -> {
            write(1, 1, 0);
            write(2, 1, 1);
            write(1, 2, 0);
            write(1, 1, 2);
            write(2, 3, 0);
        });
        assertThat(sent).map(SentRequest::broker).containsExactly(1, 2);
        assertThat(sent).map(each -> each.request().transactionalId()).containsOnly("lane");

        sent.getFirst().callback().accept(responseTo(sent.getFirst().request()));
        sent.getLast().callback().accept(null);

        assertThat(offsets)
                .isEqualTo(
                        Map.of("1-0", 10L, "1-2", 12L, "2-0", 20L, "1-1", NO_RESPONSE, "3-0", NO_RESPONSE));
    }

    @Test
    void aLaterWriteIsSentAtOnce() {
        writes.merge(() -> write(1, 1, 0));
        write(1, 1, 0);

        assertThat(sent).hasSize(2);
    }
}
