package io.tidemark.broker.search;

import io.tidemark.broker.registry.validation.ValueSchemas;
import io.tidemark.broker.sim.ClusterBroker;
import io.tidemark.broker.sim.ClusterWorld;
import io.tidemark.broker.sim.SimulatedPartition;
import io.tidemark.common.admin.records.SearchLeaders;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.status.ScanRequest;
import io.tidemark.common.status.ScanResponse;
import io.tidemark.replication.fetch.LeaderReader.Read;
import io.tidemark.replication.fetch.LeaderReader.Refused;
import io.tidemark.sim.CrashKind;
import io.tidemark.sim.SeededRandomness;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The leaders of a simulated cluster, which run the product's steps on their replicas. Reads are slow, so a step ends
 * before most of its ranges. A leader may crash or begin to shut down at any read, and starts again later.
 */
final class SimulatedSearchLeaders implements SearchLeaders {
    private static final int MAX_READ_MS = 200;
    private static final int READ_TIMEOUT_MS = 100;
    private static final int FAULT_ONE_IN = 15;
    private static final int DOWNTIME_MS = 2_000;

    private static final class WithoutSchemas implements ValueSchemas.JsonDecoder {
        @Override
        public ByteBuffer toJson(@Nullable ByteBuffer header, ByteBuffer value) {
            return value;
        }

        @Override
        public @Nullable String toShownText(@Nullable ByteBuffer header, ByteBuffer data) {
            return null;
        }
    }

    private final ClusterWorld world;
    private final SeededRandomness random;
    private long lastFaultMs;
    private int faults;

    SimulatedSearchLeaders(ClusterWorld world) {
        this.world = world;
        random = new SeededRandomness(world.seed.seed()).fork("search");
    }

    /** How often it has stopped a leader in the middle of a step. */
    int faults() {
        return faults;
    }

    @Override
    public Map<Integer, Node> find(String topic, Uuid topicId) {
        Map<Integer, Node> leaders = new HashMap<>();
        for (SimulatedPartition each : world.partitions) {
            int leader = each.in(world.controller.image()).leader();
            if (leader >= 0)
                leaders.put(each.id().partition(), new Node(leader, "broker-" + leader, 1));
        }
        return leaders;
    }

    @Override
    public Map<Node, ScanResponse> scan(Map<Node, ScanRequest> requests) {
        Map<Node, ScanResponse> responses = new HashMap<>();
        requests.forEach(
                (leader, request) -> responses.put(leader, scan(world.broker(leader.id()), request)));
        return responses;
    }

    private ScanResponse scan(ClusterBroker broker, ScanRequest request) {
        ScanResponse silence = ScanResponse.newBuilder().setDelay("its leader does not answer").build();
        ClusterBroker.Incarnation process = broker.incarnation();
        TopicImage topic = process == null ? null : process.images.get().topics().topic(request.getTopic());
        if (process == null || topic == null)
            return silence;
        ScanStep.Source replicas = SearchService.source(process.replicas, topic, true, this::await);
        ScanResponse response = new ScanStep(request, (partition, offset) -> {
            pause(random.nextInt(MAX_READ_MS));
            if (random.oneIn(FAULT_ONE_IN) && world.hasConverged())
                stop(process);
            return replicas.read(partition, offset);
        }, new RecordMatcher(request.getFilter(), new WithoutSchemas()), world.scheduler.clock(), 1 << 20)
                .run();
        return process.equals(broker.incarnation()) ? response : silence;
    }

    private void stop(ClusterBroker.Incarnation leader) {
        faults++;
        lastFaultMs = world.nowMs();
        if (random.oneIn(2))
            leader.broker().crash(CrashKind.PROCESS, false);
        else
            leader.beginShutdown();
    }

    private Read await(CompletableFuture<Read> read) {
        for (int waitedMs = 0; !read.isDone() && waitedMs < READ_TIMEOUT_MS; waitedMs++)
            world.runFor(1);
        read.complete(new Refused(Errors.REQUEST_TIMED_OUT));
        return read.join();
    }

    @Override
    public void pause(long millis) {
        world.runFor(millis);
        if (world.nowMs() - lastFaultMs > DOWNTIME_MS)
            world.startStopped();
    }

    @Override
    public long monotonicMs() {
        return world.nowMs();
    }
}
