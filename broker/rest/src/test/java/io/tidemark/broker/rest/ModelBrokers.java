package io.tidemark.broker.rest;

import io.tidemark.broker.net.link.BrokerLink;
import io.tidemark.broker.net.link.LinkPool.LinkDialer;
import io.tidemark.broker.net.link.RequestLink;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import io.tidemark.common.status.ConsolePart;
import io.tidemark.common.status.LockedRecord;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.SettlePart;
import io.tidemark.common.status.StatusParts;
import io.tidemark.common.wire.NodeStatusBody;
import io.tidemark.replication.producer.ProducerStates;
import io.tidemark.replication.record.AppendOutcome;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.sim.SeededRandomness;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsTopicResponse;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponse;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.message.ShareFetchResponseData.AcquiredRecords;
import org.apache.kafka.common.message.ShareFetchResponseData.ShareFetchableTopicResponse;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData.Assignment;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData.TopicPartitions;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * Three brokers with one topic and one share group, as far as the gateway can tell: logs, leaders, locks and members. Their
 * connections have delays and can break at any point. Owned by the simulation's one thread.
 */
final class ModelBrokers implements LinkDialer {
    static final String TOPIC = "jobs";
    static final int PARTITIONS = 4;
    static final int BROKERS = 3;
    private static final Uuid TOPIC_ID = new Uuid(1, 1);
    private static final int LOCK_MS = 3_000;

    static final class ModelRecord {
        final String value;
        long lockId;
        long lockedUntilMs;
        int deliveryCount;
        boolean isAccepted;

        ModelRecord(String value) {
            this.value = value;
        }

        void settle(String type) {
            isAccepted = !type.equals("RETURN");
            if (!isAccepted) {
                lockedUntilMs = 0;
                deliveryCount--;
            }
        }
    }

    final List<List<ModelRecord>> logs = Stream.<List<ModelRecord>>generate(ArrayList::new).limit(PARTITIONS)
            .toList();
    final Set<String> members = new HashSet<>();
    final List<ModelLink> links = new ArrayList<>();
    final List<ProducerStates> producers = Stream.generate(ProducerStates::new).limit(PARTITIONS).toList();
    /** The errors of the next batches. With NONE, and with NOT_LEADER_OR_FOLLOWER, the batch is appended. */
    final Deque<Errors> produceErrors = new ArrayDeque<>();
    /** Whether leaders sometimes lose their partition between an append and its response. */
    boolean failsAfterAppends;
    boolean throttles = true;
    boolean isReachable = true;
    int produceRequests;
    boolean hasCoordinator = true;
    /** How many of the partitions the metadata has. */
    int createdPartitions = PARTITIONS;
    private @Nullable MemoryRecords storedBatch;
    final int[] leaders = IntStream.range(0, PARTITIONS).map(each -> each % BROKERS).toArray();
    private final Shard loop;
    private final Clock clock;
    private final SeededRandomness random;

    ModelBrokers(Shard loop, Clock clock, SeededRandomness random) {
        this.loop = loop;
        this.clock = clock;
        this.random = random;
    }

    /** Gives the empty partition 0 a batch that begins at offset 0, and that fetches return unchanged. */
    void store(MemoryRecords batch) {
        storedBatch = batch;
        batch.records().forEach(_ -> logs.getFirst().add(new ModelRecord("")));
    }

    OptionalInt leaderOf(TopicIdPartition partition) {
        return OptionalInt.of(leaders[partition.partition()]);
    }

    /** Moves a leader, which ends the locks of its partition, or breaks a connection. */
    void injectFault() {
        if (random.oneIn(2)) {
            int partition = random.nextInt(PARTITIONS);
            leaders[partition] = random.nextInt(BROKERS);
            logs.get(partition).forEach(each -> each.lockedUntilMs = 0);
        } else if (!links.isEmpty()) {
            ModelLink broken = links.get(random.nextInt(links.size()));
            broken.close();
            broken.listener.onClosed("java.io.IOException: Connection reset");
        }
    }

    @Override
    public RequestLink open(int broker, BrokerLink.Listener listener) {
        ModelLink link = new ModelLink(broker, listener);
        links.add(link);
        link.later(isReachable ? listener::onConnected : () -> {
            link.close();
            listener.onClosed("java.net.ConnectException: Connection refused");
        });
        return link;
    }

    final class ModelLink implements RequestLink {
        private final int broker;
        private final BrokerLink.Listener listener;
        private final Deque<Runnable> requests = new ArrayDeque<>();
        private final List<Integer> session = new ArrayList<>();

        ModelLink(int broker, BrokerLink.Listener listener) {
            this.broker = broker;
            this.listener = listener;
        }

        private void later(Runnable task) {
            loop.schedule(1 + random.nextInt(random.oneIn(20) ? 300 : 5), () -> {
                if (isConnected())
                    task.run();
            });
        }

        @Override
        public boolean isConnected() {
            return links.contains(this);
        }

        @Override
        public boolean canSend() {
            return isConnected() && requests.size() < BrokerLink.MAX_PENDING;
        }

        @Override
        public void close() {
            links.remove(this);
        }

        @Override
        public void send(short version, ApiMessage request, Consumer<ApiMessage> callback) {
            long sentMs = clock.monotonicMs();
            requests.add(() -> {
                if (mustWait(request, clock.monotonicMs() - sentMs)) {
                    later(requests.element());
                    return;
                }
                ApiMessage response = serve(request);
                later(() -> {
                    requests.remove();
                    if (!requests.isEmpty())
                        later(requests.element());
                    callback.accept(response);
                });
            });
            if (requests.size() == 1)
                later(requests.element());
        }

        private boolean mustWait(ApiMessage request, long waitedMs) {
            if (request instanceof FetchRequestData fetch) {
                return waitedMs < fetch.maxWaitMs()
                        && fetch.topics().getFirst().partitions().stream().allMatch(
                                each -> leads(each.partition())
                                        && each.fetchOffset() == logs.get(each.partition()).size());
            }
            return request instanceof ShareFetchRequestData watch && watch.maxRecords() == 0
                    && waitedMs < 5_000
                    && session.stream()
                            .allMatch(each -> leads(each) && logs.get(each).stream().noneMatch(this::isFree));
        }

        private boolean leads(int partition) {
            return leaders[partition] == broker;
        }

        private short errorOf(int partition) {
            return (leads(partition) ? Errors.NONE : Errors.NOT_LEADER_OR_FOLLOWER).code();
        }

        private boolean isFree(ModelRecord record) {
            return !record.isAccepted && record.lockedUntilMs <= clock.monotonicMs();
        }

        private ApiMessage serve(ApiMessage request) {
            return switch (request) {
                case MetadataRequestData _ -> metadata();
                case DescribeConfigsRequestData _ -> new DescribeConfigsResponseData()
                        .setResults(List.of(new DescribeConfigsResponseData.DescribeConfigsResult()));
                case FindCoordinatorRequestData _ ->
                    new FindCoordinatorResponseData().setNodeId(1).setErrorCode(
                            (hasCoordinator ? Errors.NONE : Errors.COORDINATOR_NOT_AVAILABLE).code());
                case ShareGroupHeartbeatRequestData heartbeat -> heartbeat(heartbeat);
                case ProduceRequestData produce -> produce(produce);
                case FetchRequestData fetch -> fetch(fetch.topics().getFirst().partitions());
                case ListOffsetsRequestData list -> offsets(list.topics().getFirst().partitions());
                case ShareFetchRequestData take -> take(take);
                default -> status((NodeStatusRequest) ((NodeStatusBody) request).parts().getFirst());
            };
        }

        private ApiMessage produce(ProduceRequestData request) {
            TopicProduceResponse topic = new TopicProduceResponse();
            produceRequests++;
            for (PartitionProduceData each : request.topicData().iterator().next().partitionData())
                topic.partitionResponses().add(produce(each).setIndex(each.index()));
            ProduceResponseData response = new ProduceResponseData()
                    .setThrottleTimeMs(throttles && random.oneIn(30) ? random.nextInt(2_000) : 0);
            response.responses().add(topic);
            return response;
        }

        private PartitionProduceResponse produce(PartitionProduceData data) {
            if (!leads(data.index()))
                return new PartitionProduceResponse().setErrorCode(errorOf(data.index()));
            Errors error = !produceErrors.isEmpty() ? produceErrors.remove()
                    : failsAfterAppends && random.oneIn(10) ? Errors.NOT_LEADER_OR_FOLLOWER : Errors.NONE;
            PartitionProduceResponse result = error == Errors.NONE || error == Errors.NOT_LEADER_OR_FOLLOWER
                    ? append(data.index(), (MemoryRecords) data.records()) : new PartitionProduceResponse();
            return error == Errors.NONE ? result : result.setErrorCode(error.code());
        }

        private PartitionProduceResponse append(int partition, MemoryRecords records) {
            List<ModelRecord> log = logs.get(partition);
            PartitionProduceResponse result = new PartitionProduceResponse().setBaseOffset(log.size());
            RecordBatch batch = new RecordBatch()
                    .wrap(ByteBuffer.wrap(Utils.toArray(records.buffer())).putLong(0, log.size()), 0);
            AppendOutcome known = producers.get(partition).check(batch);
            if (known instanceof AppendOutcome.Duplicate(long first, _, _))
                return result.setBaseOffset(first);
            if (known instanceof AppendOutcome.Refused(Errors error, _))
                return result.setErrorCode(error.code());
            producers.get(partition).append(batch);
            records.records().forEach(record -> log.add(new ModelRecord(Utils.utf8(record.value()))));
            return result;
        }

        private ApiMessage offsets(List<ListOffsetsPartition> wanted) {
            return new ListOffsetsResponseData().setTopics(List.of(new ListOffsetsTopicResponse()
                    .setPartitions(wanted.stream().map(each -> new ListOffsetsPartitionResponse()
                            .setPartitionIndex(each.partitionIndex())
                            .setErrorCode(errorOf(each.partitionIndex()))
                            .setOffset(each.timestamp() == ListOffsetsRequest.EARLIEST_TIMESTAMP ? 0
                                    : logs.get(each.partitionIndex()).size()))
                            .toList())));
        }

        private ApiMessage fetch(List<FetchPartition> wanted) {
            return new FetchResponseData()
                    .setResponses(List.of(new FetchableTopicResponse().setTopicId(TOPIC_ID)
                            .setPartitions(wanted.stream().map(this::fetch).toList())));
        }

        private FetchResponseData.PartitionData fetch(FetchPartition wanted) {
            int end = logs.get(wanted.partition()).size();
            return new FetchResponseData.PartitionData().setPartitionIndex(wanted.partition())
                    .setErrorCode(wanted.fetchOffset() > end ? Errors.OFFSET_OUT_OF_RANGE.code()
                            : errorOf(wanted.partition()))
                    .setHighWatermark(end).setLastStableOffset(end)
                    .setRecords(batch(wanted.partition(), (int) Math.min(wanted.fetchOffset(), end)));
        }

        private ApiMessage take(ShareFetchRequestData request) {
            request.topics()
                    .forEach(topic -> topic.partitions().forEach(each -> session.add(each.partitionIndex())));
            ShareFetchableTopicResponse topic = new ShareFetchableTopicResponse();
            int left = request.maxRecords();
            for (int partition : session) {
                ShareFetchResponseData.PartitionData data = new ShareFetchResponseData.PartitionData()
                        .setPartitionIndex(partition).setErrorCode(errorOf(partition))
                        .setRecords(batch(partition, 0));
                List<ModelRecord> log = logs.get(partition);
                for (int offset = 0; leads(partition) && left > 0 && offset < log.size(); offset++) {
                    if (!isFree(log.get(offset)))
                        continue;
                    left--;
                    log.get(offset).lockId = ByteBuffer.wrap(request.unknownTaggedFields().getFirst().data())
                            .getLong();
                    log.get(offset).lockedUntilMs = clock.monotonicMs() + LOCK_MS;
                    data.acquiredRecords().add(new AcquiredRecords().setFirstOffset(offset)
                            .setLastOffset(offset).setDeliveryCount((short) ++log.get(offset).deliveryCount));
                }
                topic.partitions().add(data);
            }
            ShareFetchResponseData response = new ShareFetchResponseData();
            response.responses().add(topic);
            return response;
        }

        private ApiMessage status(NodeStatusRequest request) {
            if (request.hasDelegation())
                return new NodeStatusBody(
                        StatusParts.EMPTY.with(ConsolePart.newBuilder().setDelegated(true).build()).all());
            SettlePart.Builder part = SettlePart.newBuilder();
            for (LockedRecord each : request.getSettle().getRecordsList()) {
                ModelRecord record = logs.get(each.getPartition()).get((int) each.getOffset());
                boolean isHeld = leads(each.getPartition()) && !record.isAccepted && !isFree(record)
                        && record.lockId == each.getLockId();
                if (isHeld)
                    record.settle(request.getSettle().getAcknowledgeType());
                part.addSettleErrors(isHeld || !leads(each.getPartition()) ? errorOf(each.getPartition())
                        : Errors.INVALID_RECORD_STATE.code());
            }
            return new NodeStatusBody(StatusParts.EMPTY.with(part.build()).all());
        }
    }

    private MemoryRecords batch(int partition, int from) {
        if (storedBatch != null && partition == 0 && from < logs.getFirst().size())
            return storedBatch;
        return MemoryRecords.withRecords(from, Compression.NONE, logs.get(partition).stream().skip(from)
                .map(each -> new SimpleRecord(0, Utils.utf8(each.value))).toArray(SimpleRecord[]::new));
    }

    private ApiMessage metadata() {
        MetadataResponseData response = new MetadataResponseData();
        response.topics().add(new MetadataResponseTopic().setName(TOPIC).setTopicId(TOPIC_ID)
                .setPartitions(
                        IntStream.range(0, createdPartitions).mapToObj(each -> new MetadataResponsePartition()
                                .setPartitionIndex(each).setLeaderId(leaders[each])).toList()));
        return response;
    }

    private ApiMessage heartbeat(ShareGroupHeartbeatRequestData request) {
        if (request.memberEpoch() < 0)
            members.remove(request.memberId());
        else
            members.add(request.memberId());
        return new ShareGroupHeartbeatResponseData().setMemberEpoch(1).setHeartbeatIntervalMs(5_000)
                .setAssignment(new Assignment().setTopicPartitions(
                        request.memberEpoch() <= 0 || request.subscribedTopicNames().isEmpty() ? List.of()
                                : List.of(new TopicPartitions())));
    }
}
