package io.tidemark.broker.sim;

import io.tidemark.replication.partition.History;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.apache.kafka.common.message.AlterPartitionRequestData;

/** A workload of idempotent producers, a careless one and a consumer for each partition. */
public class ClusterProducers implements Workload {
    private static final int PRODUCERS = 3;

    private final List<ClusterProducer> producers = new ArrayList<>();
    private final List<CarelessProducer> carelessProducers = new ArrayList<>();

    @Override
    public List<String> topics() {
        return List.of("t");
    }

    @Override
    public void onProcessCreated(ClusterBroker.Incarnation incarnation, Executor io) {
        ProducerConnection.accept(incarnation);
    }

    @Override
    public void onProposal(ClusterBroker.Incarnation leader, AlterPartitionRequestData request) {
        IsrProposalChecks.checkJoiners(leader, request);
    }

    @Override
    public void begin(ClusterWorld world) {
        for (SimulatedPartition each : world.partitions) {
            for (int i = 0; i < PRODUCERS; i++)
                producers.add(new ClusterProducer(world, producers.size(), each));
            carelessProducers.add(new CarelessProducer(world, each));
            new ClusterConsumer(world, each);
        }
    }

    @Override
    public void stop() {
        producers.forEach(ClusterProducer::stop);
        carelessProducers.forEach(CarelessProducer::stop);
    }

    @Override
    public boolean isIdle(ClusterWorld world) {
        return producers.stream().allMatch(ClusterProducer::isIdle);
    }

    @Override
    public void compare(SimulatedPartition partition, List<History.ObservedRecord> log) {
        for (ClusterProducer producer : producers) {
            if (producer.partition.equals(partition))
                producer.requireAllInOrder(log);
        }
    }
}
