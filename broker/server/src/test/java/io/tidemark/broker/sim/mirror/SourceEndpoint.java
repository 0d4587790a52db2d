package io.tidemark.broker.sim.mirror;

import io.tidemark.broker.fetch.FetchKey;
import io.tidemark.broker.fetch.FetchSession;
import io.tidemark.broker.sim.ClusterBroker;
import io.tidemark.broker.sim.link.SimulatedFetchHandler;
import io.tidemark.broker.sim.link.SimulatedLink;
import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.replication.fetch.ShardFetchSession.FetchParams;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.request.FetchReader;
import io.tidemark.replication.request.FoundEpochEnd;
import io.tidemark.replication.request.FoundOffset;
import io.tidemark.replication.request.OffsetQuery;
import io.tidemark.replication.request.PartitionFetch;
import io.tidemark.sim.ConnectionEvents;
import io.tidemark.sim.SimulatedConnection;
import java.util.List;
import java.util.function.Function;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsTopicResponse;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData.OffsetForLeaderTopicResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Serves a mirror's connection at a broker of the source, from that broker's own image and replicas. */
final class SourceEndpoint implements ConnectionEvents {
    private static final short LAST_FETCH_BY_NAME = 12;
    private static final FetchReader CONSUMER = new FetchReader.Consumer(false, true);

    /** Some responses are this small, so that a copy needs several to catch up. */
    private static final int FEW_BYTES = 500;

    private final MirrorWorld world;
    private final MirrorSite site;
    private final ClusterBroker.Incarnation broker;
    private final SimulatedConnection connection;

    SourceEndpoint(MirrorWorld world, MirrorSite site, ClusterBroker.Incarnation broker,
            SimulatedConnection connection) {
        this.world = world;
        this.site = site;
        this.broker = broker;
        this.connection = connection;
    }

    @Override
    public void onMessage(Object message) {
        SimulatedLink.Request request = (SimulatedLink.Request) message;
        if (world.faults.swallowsRequest())
            return;
        switch (request.body()) {
            case ApiVersionsRequestData _ -> connection.send(versions());
            case MetadataRequestData _ -> connection.send(metadata());
            case OffsetForLeaderEpochRequestData epochs -> connection.send(epochEnds(epochs));
            case ListOffsetsRequestData offsets -> connection.send(offsets(offsets));
            case FetchRequestData fetch -> fetch(fetch, request.version() <= LAST_FETCH_BY_NAME);
            default -> throw new AssertionError("a mirror has sent " + request);
        }
    }

    @Override
    public void onClosed(String reason) {
        // A waiting fetch ends by its timeout.
    }

    private ApiVersionsResponseData versions() {
        ApiVersionsResponseData response = new ApiVersionsResponseData();
        for (ApiKeys key : List.of(ApiKeys.METADATA, ApiKeys.FETCH, ApiKeys.LIST_OFFSETS,
                ApiKeys.OFFSET_FOR_LEADER_EPOCH))
            response.apiKeys().add(new ApiVersionsResponseData.ApiVersion().setApiKey(key.id)
                    .setMaxVersion(key == ApiKeys.FETCH && world.seed.isByName() ? LAST_FETCH_BY_NAME
                            : key.latestVersion()));
        return response;
    }

    private MetadataResponseData metadata() {
        MetadataResponseData response = new MetadataResponseData().setClusterId(site.name);
        for (BrokerImage each : broker.images.get().brokers().all())
            response.brokers().add(new MetadataResponseBroker().setNodeId(each.id())
                    .setHost(site.host(each.id()).name()).setPort(SimulatedLink.PORT));
        TopicImage topic = topic();
        MetadataResponseTopic described = new MetadataResponseTopic().setName(MirrorSite.TOPIC);
        response.topics().add(topic == null ? described.setErrorCode(Errors.UNKNOWN_TOPIC_OR_PARTITION.code())
                : described.setTopicId(topic.id()));
        for (int i = 0; topic != null && i < topic.partitions().size(); i++)
            described.partitions().add(new MetadataResponsePartition().setPartitionIndex(i)
                    .setLeaderId(topic.partitions().get(i).leader())
                    .setLeaderEpoch(topic.partitions().get(i).leaderEpoch()));
        return response;
    }

    private OffsetForLeaderEpochResponseData epochEnds(OffsetForLeaderEpochRequestData request) {
        OffsetForLeaderTopicResult topic = new OffsetForLeaderTopicResult().setTopic(MirrorSite.TOPIC);
        for (var each : request.topics().find(MirrorSite.TOPIC).partitions()) {
            FoundEpochEnd found = ask(each.partition(),
                    here -> here.findEpochEnd(each.currentLeaderEpoch(), each.leaderEpoch()),
                    FoundEpochEnd::failed);
            topic.partitions()
                    .add(new OffsetForLeaderEpochResponseData.EpochEndOffset().setPartition(each.partition())
                            .setErrorCode(found.error().code()).setLeaderEpoch(found.end().leaderEpoch())
                            .setEndOffset(found.end().endOffset()));
        }
        OffsetForLeaderEpochResponseData response = new OffsetForLeaderEpochResponseData();
        response.topics().add(topic);
        return response;
    }

    private ListOffsetsResponseData offsets(ListOffsetsRequestData request) {
        ListOffsetsTopicResponse topic = new ListOffsetsTopicResponse().setName(MirrorSite.TOPIC);
        for (var each : request.topics().getFirst().partitions()) {
            OffsetQuery query = new OffsetQuery(each.timestamp(), each.currentLeaderEpoch(), false, false);
            FoundOffset found = ask(each.partitionIndex(), here -> here.findOffset(query),
                    FoundOffset::failed);
            topic.partitions().add(new ListOffsetsPartitionResponse().setPartitionIndex(each.partitionIndex())
                    .setErrorCode(found.error().code()).setOffset(found.offset()));
        }
        return new ListOffsetsResponseData().setTopics(List.of(topic));
    }

    private <T> T ask(int partition, Function<Partition, T> query, Function<Errors, T> failed) {
        TopicImage topic = topic();
        if (topic == null)
            return failed.apply(Errors.UNKNOWN_TOPIC_OR_PARTITION);
        TopicIdPartition id = new TopicIdPartition(topic.id(), partition, topic.name());
        Partition here = broker.readable(id);
        return here == null ? failed.apply(Errors.NOT_LEADER_OR_FOLLOWER)
                : broker.onShardOf(id, () -> query.apply(here));
    }

    private @Nullable TopicImage topic() {
        return broker.images.get().topics().topic(MirrorSite.TOPIC);
    }

    private void fetch(FetchRequestData request, boolean isByName) {
        FetchRequestData.FetchTopic asked = request.topics().getFirst();
        Uuid id = isByName ? Uuid.ZERO_UUID : asked.topicId();
        String name = isByName ? asked.topic() : "";
        if (isByName)
            world.count(Situation.FETCH_BY_NAME);
        FetchSession session = broker.fetchSessionFactory.create(broker.first());
        for (FetchRequestData.FetchPartition each : asked.partitions())
            session.put(new FetchKey(id, name, each.partition()),
                    new PartitionFetch(CONSUMER, each.fetchOffset(),
                            each.currentLeaderEpoch(), each.lastFetchedEpoch(), each.partitionMaxBytes()));
        int maxBytes = world.random.oneIn(3) ? 1 + world.random.nextInt(FEW_BYTES) : request.maxBytes();
        session.fetch(new FetchParams(request.minBytes(), maxBytes, request.maxWaitMs()), results -> {
            var topic = new FetchResponseData.FetchableTopicResponse().setTopicId(id).setTopic(name);
            results.forEach(each -> topic.partitions()
                    .add(SimulatedFetchHandler.partition(each.key().partition(), each.partition())));
            topic.partitions().forEach(each -> world.served(site, each));
            connection.send(new FetchResponseData().setResponses(List.of(topic)));
            broker.first().execute(session::close);
        });
    }
}
