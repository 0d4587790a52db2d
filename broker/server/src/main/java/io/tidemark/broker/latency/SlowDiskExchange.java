package io.tidemark.broker.latency;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.tidemark.broker.api.FanOut;
import io.tidemark.broker.operation.NodeOperation;
import io.tidemark.broker.service.BrokerService;
import io.tidemark.common.port.Shard;
import io.tidemark.common.status.SlowDisk;
import io.tidemark.common.status.SlowDisks;
import io.tidemark.common.status.SlowDisksPart;
import io.tidemark.common.task.Outcome;
import io.tidemark.controller.call.ControllerCalls;
import io.tidemark.controller.call.HelloRequest;
import io.tidemark.controller.call.HelloResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Adds the slow disks of all nodes to the status, and what the active controller decides about stalled leaders.
 * A broker tells the voters of its own while it has any, and asks them for the others when a status is requested, so
 * a healthy cluster sends nothing by itself. It needs no active controller and no shard with partitions. Owned by the
 * shard that applies the metadata.
 */
public final class SlowDiskExchange implements BrokerService {
    static final int REPORT_INTERVAL_MS = 1_000;

    /** How long a silent voter delays a status. */
    private static final int TIMEOUT_MS = 500;

    private final Shard shard;
    private final ControllerCalls calls;
    private final Supplier<Set<Integer>> voters;
    private final Supplier<HelloRequest> hello;
    private final Supplier<SlowDisks> own;

    /** The requests that share the exchange under way; the limits of the connections bound their number. */
    private final List<Consumer<SlowDisks>> waiting = new ArrayList<>();
    private volatile boolean closed;

    public SlowDiskExchange(Shard shard, ControllerCalls calls, Supplier<Set<Integer>> voters,
            Supplier<HelloRequest> hello, Supplier<SlowDisks> own) {
        this.shard = shard;
        this.calls = calls;
        this.voters = voters;
        this.hello = hello;
        this.own = own;
    }

    @Override
    public void begin() {
        shard.schedule(REPORT_INTERVAL_MS, this::report);
    }

    private void report() {
        if (closed)
            return;
        if (own.get().getDisksCount() > 0)
            exchange(_ -> {});
        shard.schedule(REPORT_INTERVAL_MS, this::report);
    }

    @Override
    public List<NodeOperation<?>> operations() {
        return List.of(NodeOperation.ofCluster(call -> shard.dispatch(
                () -> exchange(disks -> call.complete(SlowDisksPart.newBuilder()
                        .addAllSlowDisks(disks.getDisksList()).addAllStallVerdicts(disks.getVerdictsList()))),
                () -> call.complete(SlowDisksPart.newBuilder()))));
    }

    private void exchange(Consumer<SlowDisks> done) {
        waiting.add(done);
        if (waiting.size() > 1)
            return;
        SlowDisks report = own.get();
        HelloRequest request = hello.get().toBuilder().setSlowDisks(report.toByteString()).build();
        FanOut.<Integer, SlowDisks>run(voters.get(),
                (voter, found) -> calls.call(voter, request, TIMEOUT_MS,
                        outcome -> found.accept(disksOf(outcome))),
                all -> complete(join(report, all)));
    }

    private static SlowDisks join(SlowDisks own, List<SlowDisks> others) {
        SlowDisks.Builder joined = own.toBuilder();
        others.forEach(joined::mergeFrom);
        List<SlowDisk> disks = joined.getDisksList().stream().distinct().toList();
        return joined.clearDisks().addAllDisks(disks).build();
    }

    private void complete(SlowDisks disks) {
        List<Consumer<SlowDisks>> all = List.copyOf(waiting);
        waiting.clear();
        all.forEach(each -> each.accept(disks));
    }

    private static SlowDisks disksOf(Outcome<Message> outcome) {
        if (!(outcome instanceof Outcome.Answered<Message>(HelloResponse response)))
            return SlowDisks.getDefaultInstance();
        try {
            return SlowDisks.parseFrom(response.getSlowDisks());
        } catch (InvalidProtocolBufferException malformed) {
            return SlowDisks.getDefaultInstance();
        }
    }

    @Override
    public void close() {
        closed = true;
    }
}
