package io.tidemark.broker.sim;

import io.tidemark.broker.api.DirectRequests;
import io.tidemark.broker.api.TopicCreator;
import io.tidemark.broker.api.records.ProduceApi;
import io.tidemark.broker.api.records.ScheduleValidation;
import io.tidemark.broker.group.GroupCoordinators;
import io.tidemark.broker.group.api.OffsetFetchApi;
import io.tidemark.broker.group.api.TxnOffsetCommitApi;
import io.tidemark.broker.peer.Peers;
import io.tidemark.broker.peer.SimulatedPeers;
import io.tidemark.broker.produce.SchemaValidation;
import io.tidemark.broker.produce.SpareThreads;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.sim.link.SimulatedLink;
import io.tidemark.broker.sim.link.SimulatedPeerHandler;
import io.tidemark.broker.transaction.MarkerWriter;
import io.tidemark.broker.transaction.api.AddOffsetsToTxnApi;
import io.tidemark.broker.transaction.api.AddPartitionsToTxnApi;
import io.tidemark.broker.transaction.api.DescribeTransactionsApi;
import io.tidemark.broker.transaction.api.EndTxnApi;
import io.tidemark.broker.transaction.api.InitProducerIdApi;
import io.tidemark.broker.transaction.api.ProducerIdBlocks;
import io.tidemark.broker.transaction.api.WriteTxnMarkersApi;
import io.tidemark.broker.transaction.coordinator.DeletedTopicMarkers;
import io.tidemark.broker.transaction.coordinator.TransactionCoordinators;
import io.tidemark.broker.transaction.partition.MarkerAppends;
import io.tidemark.broker.transaction.partition.MarkerSender;
import io.tidemark.broker.transaction.partition.TransactionVerifier;
import io.tidemark.broker.transactional.TransactionEnd;
import io.tidemark.common.budget.MemoryBudgets;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.port.Clock;
import io.tidemark.common.task.Outcome;
import io.tidemark.sim.SeededRandomness;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * The parts of a broker's process that serve transactions: the product's classes, connected as in {@code broker.node}.
 */
final class TransactionServer {
    static final Comparator<TopicPartition> ORDER = Comparator.comparing(TopicPartition::topic)
            .thenComparingInt(TopicPartition::partition);

    private static final int MAX_LATE_MS = 1_000;
    private static final int MAX_LATE_TRIES = 5;

    /** The topics exist, but a broker may not have received their metadata yet. */
    private static final TopicCreator NO_CREATION = new TopicCreator(
            (_, _, _, _, _, done) -> done.accept(new Outcome.Answered<>(new CreateTopicsResponseData())));

    private final ClusterBroker.Incarnation incarnation;
    private final SeededRandomness random;
    private final WrittenMarkers markers;
    private final DirectRequests requests = new DirectRequests();

    /**
     * Creates the parts of a process.
     *
     * @param producerIds returns an id that is higher than all before, so that the ids of two producers with the same
     *     transactional id show which one is later
     * @param markers of all brokers
     */
    TransactionServer(ClusterBroker.Incarnation incarnation, Executor io, LongSupplier producerIds,
            WrittenMarkers markers) {
        this(incarnation, io, producerIds, markers, (_, _) -> {
            throw new AssertionError("no simulated topic validates schemas");
        }, _ -> ScheduleValidation.UNSUPPORTED);
    }

    /** @param scheduler creates the process's scheduler, with the connections that it needs */
    TransactionServer(ClusterBroker.Incarnation incarnation, Executor io, LongSupplier producerIds,
            WrittenMarkers markers, SchemaValidation schemas,
            Function<Supplier<Peers>, ScheduleValidation> scheduler) {
        this.markers = markers;
        this.incarnation = incarnation;
        ClusterWorld world = incarnation.broker().world;
        random = world.random.fork("ends of " + incarnation.first());
        NodeConfig config = world.configOf(incarnation.broker().id);
        Clock clock = world.scheduler.clock();
        MetadataCache images = incarnation.images;
        GroupCoordinators groups = incarnation.coordinateGroups(io);
        TransactionVerifier verifier = new TransactionVerifier(config, incarnation.replicas, images, peers(),
                clock);
        MarkerAppends appends = new MarkerAppends(images, incarnation.replicas, verifier,
                groups::endTransaction, clock);
        TransactionCoordinators transactions = new TransactionCoordinators(config, incarnation.replicas,
                images, clock, io, withLateDuplicates(new MarkerSender(images, peers())),
                callback -> incarnation.first().schedule(1, () -> callback.accept(producerIds.getAsLong())),
                MemoryBudgets.unlimited(), new DeletedTopicMarkers(images, (_, _) -> {}));
        requests.add(new ProduceApi(images, incarnation.replicas, clock, verifier, schemas,
                scheduler.apply(this::peers), SpareThreads.NONE, peersAt(SimulatedLink.PORT)));
        requests.add(new InitProducerIdApi(
                new ProducerIdBlocks(incarnation.first(), incarnation.broker().id, incarnation::epoch,
                        (_, _, body, _, _, _) -> {
                            throw new AssertionError("a request without a transactional id: " + body);
                        }),
                transactions));
        requests.add(new AddPartitionsToTxnApi(transactions, images));
        requests.add(new AddOffsetsToTxnApi(transactions, images, NO_CREATION));
        requests.add(new EndTxnApi(transactions));
        requests.add(new DescribeTransactionsApi(transactions));
        requests.add(new WriteTxnMarkersApi(appends));
        requests.add(new TxnOffsetCommitApi(groups, images, verifier));
        requests.add(new OffsetFetchApi(groups, images));
        incarnation.broker().host.listen(SimulatedPeerHandler.PORT, incarnation.first(),
                connection -> new SimulatedPeerHandler(connection, incarnation.first(), requests, random));
    }

    /** Returns connections of their own to the other brokers. */
    Peers peers() {
        return peersAt(SimulatedPeerHandler.PORT);
    }

    private Peers peersAt(int port) {
        ClusterBroker from = incarnation.broker();
        return SimulatedPeers.of(incarnation.first(),
                broker -> incarnation.images.isAlive(broker) ? incarnation.address(broker) : Optional.empty(),
                (host, listener) -> new SimulatedLink(from.host, incarnation.first(),
                        from.world.network.host(host), port, listener));
    }

    /**
     * Sends some markers a second time, much later, as over a connection that has hung. They must not affect the next
     * transaction. Sorts the partitions, since the order of a set differs between JVMs.
     */
    private MarkerWriter withLateDuplicates(MarkerWriter markerWriter) {
        return (end, partitions, outcome) -> {
            Set<TopicPartition> sorted = new TreeSet<>(ORDER);
            sorted.addAll(partitions);
            markerWriter.write(end, sorted, results -> {
                markers.written(end, results);
                outcome.accept(results);
            });
            if (random.oneIn(5))
                sendLate(markerWriter, end, sorted, MAX_LATE_TRIES);
        };
    }

    /**
     * Before version 2 all transactions of a producer have the same epoch. Then only markers of earlier coordinators
     * are certain to be refused.
     */
    private void sendLate(MarkerWriter markerWriter, TransactionEnd end, Set<TopicPartition> partitions,
            int tries) {
        incarnation.first().schedule(random.nextInt(MAX_LATE_MS), () -> {
            Set<TopicPartition> to = end.version() >= TransactionEnd.FIRST_WITH_NEW_EPOCH ? partitions
                    : markers.refusing(end, partitions);
            if (!to.isEmpty())
                markerWriter.write(end, to, _ -> {});
            else if (tries > 1)
                sendLate(markerWriter, end, partitions, tries - 1);
        });
    }

    /** Handles a request on the first shard, which owns all connections. */
    void serve(short version, ApiMessage request, Consumer<ApiMessage> answer) {
        requests.serve(version, request, answer);
    }
}
