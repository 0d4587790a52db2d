package io.tidemark.testing.bench.load;

import io.tidemark.testing.bench.Clusters;
import io.tidemark.testing.bench.load.CommitStream.Schedule;
import io.tidemark.testing.cluster.DiscardedTopics;
import io.tidemark.testing.cluster.Pause;
import io.tidemark.testing.cluster.ServerCluster;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.record.internal.MemoryRecords;

/**
 * A topic with a replica of each partition on each node, and the loads that can be run on it. After each load the
 * cluster's end offsets, or committed offsets, must be those that its responses acknowledged. Used by one thread.
 */
public final class LoadTopic implements AutoCloseable {
    /** Settings for nodes, with which {@link #close} does not wait a minute for the deletion of files. */
    public static final String QUICK_DELETION = "log.segment.delete.delay.ms=100\n";

    /**
     * Lets the kernel size Kafka's socket buffers, as it does Tidemark's. Loopback segments of 64 KiB overflow the
     * default of 100 KiB; the kernel drops them, and the sender waits for TCP's timers while the cores are idle.
     */
    private static final String SYSTEM_SOCKET_BUFFERS = """
            socket.receive.buffer.bytes=-1
            socket.send.buffer.bytes=-1
            replica.socket.receive.buffer.bytes=-1
            """;

    /** Settings for nodes that a load saturates. All timeouts keep their defaults. */
    public static final String NODE_SETTINGS = QUICK_DELETION + SYSTEM_SOCKET_BUFFERS;

    /** The default {@code auto.commit.interval.ms} of Kafka's consumer. */
    private static final double COMMIT_INTERVAL_S = 5;

    private static final int MAX_ATTEMPTS = 600;
    private static final int RETRY_MS = 50;
    private static final AtomicInteger CREATED = new AtomicInteger();

    private final ServerCluster cluster;
    private final LoadSecurity security;
    private final Admin admin;
    private final String name = "load" + CREATED.incrementAndGet();
    private final int partitions;
    private final AcknowledgedRecords acknowledged;
    private Uuid id = Uuid.ZERO_UUID;
    private byte[] valuePrefix = new byte[0];

    private LoadTopic(ServerCluster cluster, LoadSecurity security, int partitions) {
        this.cluster = cluster;
        this.security = security;
        this.partitions = partitions;
        admin = Clusters.admin(cluster.bootstrapServers(), security.clientSettings());
        acknowledged = new AcknowledgedRecords(partitions);
    }

    /** Creates a topic whose partitions the nodes lead in turn, and waits until each has its leader. */
    public static LoadTopic create(ServerCluster cluster, int partitions, Map<String, String> configs)
            throws Exception {
        return create(cluster, LoadSecurity.PLAINTEXT, partitions, configs);
    }

    /** The same in a cluster whose clients need that security. */
    public static LoadTopic create(ServerCluster cluster, LoadSecurity security, int partitions,
            Map<String, String> configs) throws Exception {
        return new LoadTopic(cluster, security, partitions).create(cluster.size(), configs);
    }

    /** Creates a topic of one partition, which only the first node has. */
    public static LoadTopic withOneReplica(ServerCluster cluster, Map<String, String> configs)
            throws Exception {
        return new LoadTopic(cluster, LoadSecurity.PLAINTEXT, 1).create(1, configs);
    }

    private LoadTopic create(int replicationFactor, Map<String, String> configs) throws Exception {
        try {
            createInCluster(replicationFactor, configs);
            return this;
        } catch (Exception e) {
            admin.close();
            throw e;
        }
    }

    private void createInCluster(int replicationFactor, Map<String, String> configs) throws Exception {
        Map<Integer, List<Integer>> replicas = new HashMap<>();
        for (int partition = 0; partition < partitions; partition++) {
            List<Integer> nodes = new ArrayList<>(cluster.nodes());
            Collections.rotate(nodes, -partition);
            replicas.put(partition, nodes.subList(0, replicationFactor));
        }
        id = admin.createTopics(List.of(new NewTopic(name, replicas).configs(configs))).topicId(name).get();
        awaitLeaders();
    }

    /** Kafka's client waits for leaders, but fails if the node that it asks has not learned of the topic yet. */
    private void awaitLeaders() throws Exception {
        for (int attempt = 1;; attempt++) {
            try {
                verifyEndOffsets();
                return;
            } catch (ExecutionException e) {
                if (!(e.getCause() instanceof UnknownTopicOrPartitionException) || attempt == MAX_ATTEMPTS)
                    throw e;
                Pause.ms(RETRY_MS);
            }
        }
    }

    public String name() {
        return name;
    }

    /** Sets the first bytes of the values that producers write. */
    public void setValuePrefix(byte[] prefix) {
        valuePrefix = prefix.clone();
    }

    /** Runs producers; the report counts acknowledged records. */
    public LoadReport produce(ProduceLoad load) throws Exception {
        LoadReport report = LoadLoop.run(cluster, security, producers(load), List.of());
        verifyEndOffsets();
        return report;
    }

    /** Runs producers at a fixed rate, and returns the times of their requests. */
    public ResponseTimes time(ProduceLoad load) throws Exception {
        ResponseTimes times = LoadLoop.time(security, producers(load), load.requestsPerS());
        verifyEndOffsets();
        return times;
    }

    /** Runs consumers that each read the whole topic; the report counts the records of all. */
    public LoadReport consume(int consumers) throws IOException {
        return consume(consumers, new long[partitions]);
    }

    /** As {@link #produce}, while one consumer reads from these offsets on. */
    public LoadReport produceBesideConsumer(ProduceLoad load, long[] startOffsets) throws Exception {
        return LoadLoop.run(cluster, security, producers(load),
                List.copyOf(consumers(1, each -> startOffsets[each])));
    }

    /** The same from earlier {@link #endOffsets} on. */
    public LoadReport consume(int consumers, long[] startOffsets) throws IOException {
        return LoadLoop.run(cluster, security, consumers(consumers, each -> startOffsets[each]), List.of());
    }

    /** Returns the end offset of each partition. */
    public long[] endOffsets() {
        return IntStream.range(0, partitions).mapToLong(acknowledged::endOffset).toArray();
    }

    /** Runs producers, and groups that each read all their records and commit; the report counts written records. */
    public LoadReport produceForGroups(ProduceLoad load, int groups) throws Exception {
        List<RequestStream> readers = new ArrayList<>(consumers(groups, acknowledged::endOffset));
        readers.addAll(committers(groups, new Schedule(COMMIT_INTERVAL_S, _ -> acknowledged.isComplete())));
        LoadReport report = LoadLoop.run(cluster, security, producers(load), readers);
        verifyEndOffsets();
        return report;
    }

    /** Runs consumers that each read what producers write meanwhile; the report counts the records of all consumers. */
    public LoadReport tail(int consumers, ProduceLoad load) throws Exception {
        LoadReport report = LoadLoop.run(cluster, security, consumers(consumers, acknowledged::endOffset),
                producers(load));
        verifyEndOffsets();
        return report;
    }

    /** Runs groups that each commit the offsets of all partitions; the report counts commits. */
    public LoadReport commit(int groups, double seconds) throws Exception {
        List<CommitStream> streams = committers(groups, new Schedule(0, elapsedS -> elapsedS >= seconds));
        LoadReport report = LoadLoop.run(cluster, security, streams, List.of());
        for (CommitStream stream : streams)
            verifyCommitted(stream.group(), stream.completed());
        return report;
    }

    private List<CommitStream> committers(int groups, Schedule schedule) throws Exception {
        List<CommitStream> streams = new ArrayList<>();
        for (int i = 0; i < groups; i++) {
            String group = "load-" + i;
            streams.add(new CommitStream(coordinatorOf(group), group, name, partitions, schedule));
        }
        return streams;
    }

    private List<ProduceStream> producers(ProduceLoad load) throws IOException, InterruptedException {
        SampleBatches samples = new SampleBatches(load, valuePrefix);
        int count = load.producers() * connectionsOf(0, load.style()).size();
        List<ProduceStream> streams = new ArrayList<>();
        try (ProducerIdSource ids = new ProducerIdSource(leaderOf(0), security)) {
            for (int producer = 0; producer < load.producers(); producer++) {
                long producerId = ids.next();
                for (List<Integer> led : connectionsOf(producer, load.style())) {
                    Map<Integer, MemoryRecords> batches = new TreeMap<>();
                    led.forEach(partition -> batches.put(partition, samples.next(producerId)));
                    streams.add(new ProduceStream(leaderOf(led.getFirst()), id, batches,
                            new ProduceStream.Share(load, streams.size(), count), acknowledged));
                }
            }
        }
        return streams;
    }

    /** Returns the partitions that a producer writes over each of its connections. */
    private Collection<List<Integer>> connectionsOf(int producer, ProduceLoad.Style style) {
        return switch (style) {
            case PIPELINED -> partitionsByLeader();
            case SYNCHRONOUS -> List.of(List.of(producer % partitions));
        };
    }

    private List<FetchStream> consumers(int consumers, IntToLongFunction startOffset) {
        List<FetchStream> streams = new ArrayList<>();
        for (int consumer = 0; consumer < consumers; consumer++) {
            for (List<Integer> led : partitionsByLeader()) {
                Map<Integer, Long> offsets = new HashMap<>();
                led.forEach(partition -> offsets.put(partition, startOffset.applyAsLong(partition)));
                streams.add(new FetchStream(leaderOf(led.getFirst()), id, offsets, acknowledged));
            }
        }
        return streams;
    }

    private Collection<List<Integer>> partitionsByLeader() {
        return IntStream.range(0, partitions).boxed()
                .collect(Collectors.groupingBy(partition -> partition % cluster.size())).values();
    }

    private InetSocketAddress leaderOf(int partition) {
        return cluster.clientAddress(partition % cluster.size() + 1);
    }

    /** Commits once with Kafka's client, which waits until the coordinator has loaded its state. */
    private InetSocketAddress coordinatorOf(String group) throws Exception {
        admin.alterConsumerGroupOffsets(group, Map.of(new TopicPartition(name, 0), new OffsetAndMetadata(0)))
                .all()
                .get();
        var described = admin.describeConsumerGroups(List.of(group)).all().get();
        return cluster.clientAddress(Objects.requireNonNull(described.get(group)).coordinator().id());
    }

    private void verifyEndOffsets() throws Exception {
        Map<TopicPartition, OffsetSpec> latest = new HashMap<>();
        for (int partition = 0; partition < partitions; partition++)
            latest.put(new TopicPartition(name, partition), OffsetSpec.latest());
        admin.listOffsets(latest).all().get().forEach((partition, end) -> {
            long expected = acknowledged.endOffset(partition.partition());
            if (end.offset() != expected)
                throw new IllegalStateException(
                        partition + " ends at offset " + end.offset() + ", but " + expected
                                + " records were acknowledged");
        });
    }

    private void verifyCommitted(String group, long expected) throws Exception {
        var committed = admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get();
        for (int partition = 0; partition < partitions; partition++) {
            OffsetAndMetadata found = committed.get(new TopicPartition(name, partition));
            if (found == null || found.offset() != expected)
                throw new IllegalStateException(
                        "Group " + group + " has " + found + " for partition " + partition
                                + ", but offset " + expected + " was acknowledged");
        }
    }

    /** Deletes the topic, and waits until its files are gone. */
    @Override
    public void close() throws IOException {
        try (admin) {
            DiscardedTopics.delete(admin, List.of(name)).get();
            for (int node : cluster.nodes())
                TopicFiles.awaitGone(name, cluster.logDirectory(node));
        } catch (ExecutionException e) {
            throw new IOException("Failed to delete topic " + name, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("Interrupted while deleting topic " + name, e);
        }
    }
}
