package io.tidemark.testing.bench.overload;

import io.tidemark.testing.cluster.CreatedTopics;
import io.tidemark.testing.cluster.DiscardedTopics;
import io.tidemark.testing.cluster.Polling;
import io.tidemark.testing.cluster.ServerCluster;
import java.io.File;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;

/** A topic with a replica of each partition on each node. Used by one thread. */
record FloodTopic(ServerCluster cluster, Admin admin, String name, int partitions) {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    /** Creates the topic, and waits until all leaders serve it and all replicas have a directory. */
    void create() throws Exception {
        CreatedTopics.create(cluster.bootstrapServers(), List.of(name), partitions, cluster.size());
        await("was not created",
                () -> cluster.nodes().stream().flatMap(this::directories).allMatch(File::exists));
        awaitCommitted(0);
    }

    /** Waits until that many records are below the high watermarks, which an answer with acks=1 does not imply. */
    void awaitCommitted(long records) throws Exception {
        Map<TopicPartition, OffsetSpec> ends = IntStream.range(0, partitions).boxed()
                .collect(Collectors.toMap(each -> new TopicPartition(name, each), _ -> OffsetSpec.latest()));
        await("did not reach " + records + " committed records",
                () -> admin.listOffsets(ends).all().get().values().stream()
                        .mapToLong(ListOffsetsResultInfo::offset).sum() >= records);
    }

    private void await(String failure, Callable<Boolean> condition) throws Exception {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        for (Polling polling = new Polling(); !condition.call(); polling.pause()) {
            if (System.nanoTime() > deadline)
                throw new TimeoutException(name + " " + failure + " within " + PATIENCE.toSeconds() + " s");
        }
    }

    /** Returns the size of the segments on the node that has most, with the records that are not yet replicated. */
    double megabytesOnDisk() {
        return cluster.nodes().stream()
                .mapToLong(node -> directories(node)
                        .flatMap(
                                each -> Stream.ofNullable(each.listFiles((_, file) -> file.endsWith(".log"))))
                        .flatMap(Arrays::stream).mapToLong(File::length).sum())
                .max().orElseThrow() / 1e6;
    }

    private Stream<File> directories(int node) {
        return IntStream.range(0, partitions)
                .mapToObj(each -> cluster.logDirectory(node).resolve(name + "-" + each).toFile());
    }

    /** A deletion with an unknown outcome only leaves the files until the cluster ends. */
    void delete() throws ExecutionException, InterruptedException {
        try {
            DiscardedTopics.delete(admin, List.of(name)).get();
        } catch (ExecutionException e) {
            if (!(e.getCause() instanceof RetriableException))
                throw e;
            System.err.println("bench overload: failed to delete " + name + ": " + e.getCause());
        }
    }
}
