package io.tidemark.broker.node;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.cluster.MetadataApi;
import io.tidemark.broker.group.GroupCoordinators;
import io.tidemark.broker.group.api.TxnOffsetCommitApi;
import io.tidemark.broker.peer.BrokerAddresses;
import io.tidemark.broker.peer.BrokerCalls;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.broker.transaction.api.ProducerIdBlocks;
import io.tidemark.broker.transaction.api.TransactionApis;
import io.tidemark.broker.transaction.api.WriteTxnMarkersApi;
import io.tidemark.broker.transaction.coordinator.TransactionCoordinators;
import io.tidemark.broker.transaction.partition.MarkerAppends;
import io.tidemark.broker.transaction.partition.MarkerSender;
import io.tidemark.broker.transaction.partition.TransactionVerifier;
import io.tidemark.broker.transactional.TransactionVerification;
import io.tidemark.common.port.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The transactions that this broker coordinates, and those in the partitions that it leads. */
final class TransactionService implements BrokerService {
    private final BrokerContext context;
    private final GroupCoordinators groups;
    private final MetadataApi.TopicCreation topicCreation;
    private final ProducerIdBlocks producerIds;
    private final BrokerCalls verificationCalls;
    /** Separate connections for markers, since their responses wait for replication. */
    private final BrokerCalls markerCalls;
    private final TransactionVerifier verifier;
    private final MarkerAppends markers;
    private final TransactionCoordinators coordinators;

    TransactionService(BrokerContext context, ReplicaHost host, GroupCoordinators groups,
            MetadataApi.TopicCreation topicCreation) {
        this.context = context;
        this.groups = groups;
        this.topicCreation = topicCreation;
        MetadataCache images = context.images();
        Clock clock = context.environment().clock();
        producerIds = new ProducerIdBlocks(context.firstShard(), context.config().nodeId(),
                images::ownBrokerEpoch, context.forwarding());
        // A fenced broker leads no partition, so no request is sent to it.
        BrokerAddresses unfencedAddresses = broker -> images.isAlive(broker) ? context.address(broker)
                : Optional.empty();
        verificationCalls = new BrokerCalls(context.firstShard(), unfencedAddresses, context.lookups(),
                context.linkSecurity());
        markerCalls = new BrokerCalls(context.firstShard(), unfencedAddresses, context.lookups(),
                context.linkSecurity());
        verifier = new TransactionVerifier(context.config(), host, images, verificationCalls, clock);
        markers = new MarkerAppends(images, host, verifier, groups::endTransaction, clock);
        coordinators = new TransactionCoordinators(context.config(), host, images, clock, context.io(),
                new MarkerSender(images, markerCalls), producerIds::next);
    }

    /** Returns the verifier of transactional batches. */
    TransactionVerification verifier() {
        return verifier;
    }

    @Override
    public List<ApiHandler<?, ?>> handlers() {
        List<ApiHandler<?, ?>> handlers = new ArrayList<>(
                TransactionApis.all(coordinators, context.images(), producerIds, topicCreation));
        handlers.add(new WriteTxnMarkersApi(markers));
        handlers.add(new TxnOffsetCommitApi(groups, context.images(), verifier));
        return handlers;
    }

    @Override
    public void close() {
        context.firstShard().execute(verificationCalls::close);
        context.firstShard().execute(markerCalls::close);
    }
}
