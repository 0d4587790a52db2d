package io.tidemark.broker.status;

import io.tidemark.broker.api.FanOut;
import io.tidemark.broker.net.NetCounters;
import io.tidemark.broker.operation.NodeOperation;
import io.tidemark.broker.replica.ShardReplicas;
import io.tidemark.broker.service.BrokerContext;
import io.tidemark.broker.service.BrokerService;
import io.tidemark.common.metrics.LatencyHistogram;
import io.tidemark.common.status.HistoryPart;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.TrafficSample;
import io.tidemark.common.status.TrafficSamples;
import io.tidemark.replication.traffic.TopicTraffic;
import io.tidemark.replication.traffic.TrafficKind;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.ToLongFunction;
import org.apache.kafka.common.protocol.ApiKeys;
import org.jspecify.annotations.Nullable;

/** Keeps an hour of this broker's throughput and latency. Written by the shard of the metadata; read on any thread. */
public final class TrafficHistory implements BrokerService {
    private static final int PERIOD_MS = 10_000;
    private static final int MAX_SAMPLES = 360;

    /** The counts since the start, of one shard or of all. */
    private record TrafficTotals(TopicTraffic traffic, LatencyHistogram produceTimes) {}

    private final BrokerContext broker;
    private final NetCounters counters;
    private final Deque<TrafficSample> samples = new ConcurrentLinkedDeque<>();
    private @Nullable TrafficTotals last;
    private long lastMs;

    public TrafficHistory(BrokerContext broker, NetCounters counters) {
        this.broker = broker;
        this.counters = counters;
    }

    @Override
    public void begin() {
        sample(0);
    }

    private void sample(long atMs) {
        FanOut.<ShardReplicas, TrafficTotals>run(broker.replicas().shards(),
                (shard, found) -> shard.shard().dispatch(() -> found.accept(read(shard)), () -> {}),
                all -> broker.metadataShard().dispatch(() -> add(atMs, all), () -> {}));
    }

    private TrafficTotals read(ShardReplicas shard) {
        TopicTraffic sum = shard.traffic().deleted().copy();
        shard.traffic().topics().forEach(sum::add);
        return new TrafficTotals(sum, counters.requestsOf(shard.shard()).times(ApiKeys.PRODUCE));
    }

    private void add(long atMs, List<TrafficTotals> shards) {
        TrafficTotals now = shards.getFirst();
        for (TrafficTotals each : shards.subList(1, shards.size())) {
            now.traffic().add(each.traffic());
            now.produceTimes().add(each.produceTimes());
        }
        if (last != null)
            samples.add(between(last, now).setAtMs(atMs).build());
        if (samples.size() > MAX_SAMPLES)
            samples.removeFirst();
        last = now;
        lastMs = broker.clock().monotonicMs();
        long wallMs = broker.clock().wallMs();
        long nextMs = ((wallMs + PERIOD_MS / 2) / PERIOD_MS + 1) * PERIOD_MS;
        broker.metadataShard().schedule(nextMs - wallMs, () -> sample(nextMs));
    }

    private TrafficSample.Builder between(TrafficTotals before, TrafficTotals now) {
        double seconds = (broker.clock().monotonicMs() - lastMs) / 1e3;
        ToLongFunction<TrafficKind> rate = kind -> Math
                .round((now.traffic().get(kind) - before.traffic().get(kind)) / seconds);
        TrafficSample.Builder sample = TrafficSample.newBuilder()
                .setBytesInPerSecond(rate.applyAsLong(TrafficKind.BYTES_IN))
                .setBytesOutPerSecond(rate.applyAsLong(TrafficKind.BYTES_OUT));
        LatencyHistogram times = now.produceTimes().since(before.produceTimes());
        return times.count() == 0 ? sample : sample.setProduceP99Ms((float) times.quantileMs(0.99));
    }

    @Override
    public List<NodeOperation<?>> operations() {
        return List.of(NodeOperation.ofFlag(NodeStatusRequest::getIncludeTraffic,
                call -> call.complete(HistoryPart.newBuilder()
                        .setTraffic(TrafficSamples.newBuilder().addAllSamples(List.copyOf(samples))))));
    }
}
