package io.tidemark.common.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.Test;

/**
 * Compares the direct formats with Kafka's generated code. Each rare field is left in a few of the random messages, so
 * many are plain, and many lack only one thing for that.
 */
class PlainFormatsTest {
    private static final int MESSAGES = 500;
    private static final int RARE_ONE_IN = 25;
    private static final int CORRELATION_ID = 7;
    private static final String CLIENT_ID = "tidemark-broker";
    private static final MessageVersion FETCH = new MessageVersion(ApiKeys.FETCH, true,
            ApiKeys.FETCH.latestVersion(false));
    private static final MessageVersion FETCHED = new MessageVersion(ApiKeys.FETCH, false, FETCH.version());

    private final Random random = new Random(1);
    private final RandomMessages messages = new RandomMessages(1);
    private final RequestDecoder general = new RequestDecoder(WireLimits.REQUESTS, TestVersions.ALL);
    private final PooledRequestDecoder requests = new PooledRequestDecoder(general);
    private final PooledResponseDecoder responses = new PooledResponseDecoder(WireLimits.RESPONSES);

    @Test
    void fetchesHaveKafkasBytes() {
        assertKafkasBytes(FETCH, PlainFetchRequest.FORMAT, this::fetch);
    }

    @Test
    void responsesToFetchesHaveKafkasBytes() {
        for (short version = 13; version <= FETCH.version(); version++) {
            MessageVersion of = new MessageVersion(ApiKeys.FETCH, false, version);
            assertKafkasBytes(of, PlainFetchResponse.FORMAT, () -> fetched(of));
        }
    }

    @Test
    void responsesToProduceHaveKafkasBytes() {
        for (short version = 9; version <= ApiKeys.PRODUCE.latestVersion(false); version++) {
            MessageVersion of = new MessageVersion(ApiKeys.PRODUCE, false, version);
            assertKafkasBytes(of, PlainProduceResponse.FORMAT, () -> produced(of));
        }
    }

    @Test
    void aPooledFetchHasNothingOfTheOneBefore() {
        int pooled = 0;
        for (int i = 0; i < MESSAGES; i++) {
            FetchRequestData sent = fetch();
            String clientId = i % 5 == 0 ? "größe" : CLIENT_ID;
            DecodedRequest.Request read = (DecodedRequest.Request) requests
                    .decode(Unpooled.wrappedBuffer(Frames.byKafka(FETCH, FETCH.header(i, clientId), sent)));
            assertThat(read.body()).isEqualTo(sent);
            assertThat(read.header()).isEqualTo(FETCH.header(i, clientId));
            if (read.body() instanceof PooledFetchRequest fetch) {
                pooled++;
                changeAsAFilterMay(fetch);
                fetch.recycle();
            }
        }
        assertThat(pooled).isBetween(MESSAGES / 4, MESSAGES - 1);
    }

    @Test
    void aPooledResponseHasNothingOfTheOneBefore() {
        List<ApiMessage> pooled = new ArrayList<>();
        for (int i = 0; i < MESSAGES; i++) {
            FetchResponseData sent = fetched(FETCHED);
            responses.deliver(FETCHED.version(), Unpooled.wrappedBuffer(bytes(FETCHED, sent)), read -> {
                assertThat(read).isEqualTo(sent);
                if (read instanceof PooledFetchResponse response) {
                    pooled.add(response);
                    changeAsAFilterMay(response);
                }
            });
        }
        assertThat(pooled.size()).isBetween(MESSAGES / 4, MESSAGES - 1);
        assertThat(pooled.getLast()).isSameAs(pooled.getFirst());
    }

    @Test
    void damagedFramesAreReadAsTheGeneratedCodeReadsThem() {
        ResponseDecoder generalResponses = new ResponseDecoder(WireLimits.RESPONSES);
        for (int i = 0; i < 10 * MESSAGES; i++) {
            ByteBuf request = damaged(bytes(FETCH, fetch()));
            assertThat(outcome(() -> bodyOf(requests.decode(request))))
                    .isEqualTo(outcome(() -> bodyOf(general.decode(request))));
            ByteBuf response = damaged(bytes(FETCHED, fetched(FETCHED)));
            assertThat(outcome(() -> deliveredAsText(response))).isEqualTo(
                    outcome(() -> generalResponses.decode(ApiKeys.FETCH, FETCHED.version(), response).body()
                            .toString()));
        }
    }

    @Test
    void aLargeMessageIsNotKept() {
        MessagePool<PooledFetchResponse> pool = PooledFetchResponse.newPool(1);
        PooledFetchResponse large = pool.take();
        FetchResponseData.FetchableTopicResponse topic = large.addTopic();
        large.addPartition(topic);
        large.addPartition(topic);

        large.recycle();

        assertThat(pool.take()).isNotSameAs(large);
    }

    @Test
    void aMessageCannotBeRecycledTwice() {
        PooledFetchRequest request = PooledFetchRequest.newPool().take();
        request.recycle();

        assertThatThrownBy(request::recycle).isInstanceOf(IllegalStateException.class);
    }

    private <M extends ApiMessage> void assertKafkasBytes(MessageVersion of, PlainFormat<M> format,
            Supplier<M> bodies) {
        int plain = 0;
        for (int i = 0; i < MESSAGES; i++) {
            M body = bodies.get();
            OutgoingFrame frame = of.isRequest()
                    ? new RequestEncoder(UnpooledByteBufAllocator.DEFAULT).encode(of.version(),
                            CORRELATION_ID,
                            CLIENT_ID, body)
                    : new ResponseEncoder(bytes -> Unpooled.buffer(bytes, bytes)).encode(of.apiKey(),
                            of.version(), CORRELATION_ID, body);
            assertThat(Framer.next(Unpooled.wrappedBuffer(Frames.joined(frame)), WireLimits.RESPONSES))
                    .as("%s: %s", of, body).isEqualTo(Unpooled.wrappedBuffer(bytes(of, body)));
            if (format.maxBytes(body, of.version()) != PlainFormat.NOT_PLAIN)
                plain++;
        }
        assertThat(plain).as("plain messages of %s", of).isBetween(MESSAGES / 4, MESSAGES - 1);
    }

    private static byte[] bytes(MessageVersion of, ApiMessage body) {
        return Frames.byKafka(of, of.header(CORRELATION_ID, CLIENT_ID), body);
    }

    private ByteBuf damaged(byte[] bytes) {
        int at = random.nextInt(bytes.length);
        if (random.nextInt(5) == 0)
            return Unpooled.wrappedBuffer(Arrays.copyOf(bytes, at + 1));
        bytes[at] = (byte) (random.nextBoolean() ? random.nextInt(4) : random.nextInt());
        return Unpooled.wrappedBuffer(bytes);
    }

    private static Object outcome(Supplier<Object> reading) {
        try {
            return reading.get();
        } catch (MalformedFrame e) {
            return e.reason();
        }
    }

    private static Object bodyOf(DecodedRequest decoded) {
        return decoded instanceof DecodedRequest.Request request ? List.of(request.header(), request.body())
                : decoded;
    }

    /** The response itself is valid only while it is delivered. */
    private String deliveredAsText(ByteBuf frame) {
        AtomicReference<String> text = new AtomicReference<>("");
        responses.deliver(FETCHED.version(), frame, response -> text.set(response.toString()));
        return String.valueOf(text.get());
    }

    private static void changeAsAFilterMay(FetchRequestData fetch) {
        for (FetchRequestData.FetchTopic topic : fetch.topics()) {
            topic.partitions().forEach(each -> each.setHighWatermark(1).setReplicaDirectoryId(Uuid.ONE_UUID));
            topic.setTopic("orders").setPartitions(List.of());
        }
        fetch.setTopics(List.of()).setRackId("a").setClusterId("c").setReplicaId(1);
    }

    private static void changeAsAFilterMay(FetchResponseData response) {
        for (FetchResponseData.FetchableTopicResponse topic : response.responses()) {
            for (FetchResponseData.PartitionData each : topic.partitions()) {
                each.divergingEpoch().setEpoch(1).setEndOffset(2);
                each.currentLeader().setLeaderId(3).setLeaderEpoch(4);
                each.unknownTaggedFields().add(new RawTaggedField(100, new byte[1]));
            }
            topic.setTopic("orders").setPartitions(List.of());
        }
        response.setResponses(List.of());
    }

    // ---- messages that are mostly plain

    private FetchRequestData fetch() {
        FetchRequestData fetch = (FetchRequestData) messages.next(FETCH);
        usually(() -> fetch.setClusterId(null));
        usually(() -> fetch.setRackId(""));
        usually(() -> fetch.setForgottenTopicsData(List.of()));
        usually(() -> fetch.replicaState().setReplicaId(random.nextInt(100)));
        usuallyUntagged(fetch.replicaState());
        sometimesAddSmallTag(fetch);
        for (FetchRequestData.FetchTopic topic : fetch.topics()) {
            usuallyUntagged(topic);
            for (FetchRequestData.FetchPartition each : topic.partitions()) {
                usually(() -> each.setHighWatermark(Long.MAX_VALUE));
                usually(() -> each.setReplicaDirectoryId(Uuid.ZERO_UUID));
                usuallyUntagged(each);
            }
        }
        return fetch;
    }

    private FetchResponseData fetched(MessageVersion of) {
        FetchResponseData response = (FetchResponseData) messages.next(of);
        usually(() -> response.nodeEndpoints().clear());
        sometimesAddSmallTag(response);
        for (FetchResponseData.FetchableTopicResponse topic : response.responses()) {
            usuallyUntagged(topic);
            for (FetchResponseData.PartitionData each : topic.partitions()) {
                usually(() -> each.setDivergingEpoch(new FetchResponseData.EpochEndOffset()));
                usually(() -> each.setCurrentLeader(new FetchResponseData.LeaderIdAndEpoch()));
                usually(() -> each.setSnapshotId(new FetchResponseData.SnapshotId()));
                usually(() -> each.setAbortedTransactions(random.nextBoolean() ? null : List.of()));
                if (each.records() == null)
                    usually(() -> each.setRecords(MemoryRecords.EMPTY));
                usuallyUntagged(each);
            }
        }
        return response;
    }

    private ProduceResponseData produced(MessageVersion of) {
        ProduceResponseData response = (ProduceResponseData) messages.next(of);
        usually(() -> response.nodeEndpoints().clear());
        usuallyUntagged(response);
        for (ProduceResponseData.TopicProduceResponse topic : response.responses()) {
            usuallyUntagged(topic);
            for (ProduceResponseData.PartitionProduceResponse each : topic.partitionResponses()) {
                usually(() -> each.setRecordErrors(List.of()));
                usually(() -> each.setErrorMessage(null));
                usually(() -> each.setCurrentLeader(new ProduceResponseData.LeaderIdAndEpoch()));
                usuallyUntagged(each);
            }
        }
        return response;
    }

    private void sometimesAddSmallTag(Message message) {
        byte[] data = random.nextBoolean() ? new byte[0] : new byte[] {(byte) random.nextInt(4)};
        if (random.nextInt(3) == 0)
            message.unknownTaggedFields().add(new RawTaggedField(10_000_000 + random.nextInt(2), data));
    }

    private void usuallyUntagged(Message struct) {
        usually(() -> struct.unknownTaggedFields().clear());
    }

    private void usually(Runnable change) {
        if (random.nextInt(RARE_ONE_IN) > 0)
            change.run();
    }
}
