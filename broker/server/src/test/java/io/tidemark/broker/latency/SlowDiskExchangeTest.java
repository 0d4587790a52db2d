package io.tidemark.broker.latency;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.tidemark.broker.access.OperationClient;
import io.tidemark.common.status.SlowDisk;
import io.tidemark.common.status.SlowDisks;
import io.tidemark.common.status.SlowDisksPart;
import io.tidemark.common.task.Outcome;
import io.tidemark.controller.call.ControllerCalls;
import io.tidemark.controller.call.HelloRequest;
import io.tidemark.controller.call.HelloResponse;
import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class SlowDiskExchangeTest implements ControllerCalls {
    private static final int STEPS = 1_000;
    private static final SlowDisks STALLED = SlowDisks.newBuilder()
            .addDisks(SlowDisk.newBuilder().setNodeId(2).setStalled(true)).build();

    private record Call(HelloRequest hello, Consumer<Outcome<Message>> callback) {}

    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private final SimulatedShard shard = scheduler.shard("metadata");
    private final List<Call> calls = new ArrayList<>();
    private SlowDisks own = SlowDisks.getDefaultInstance();
    private final SlowDiskExchange exchange = new SlowDiskExchange(shard, this, () -> Set.of(1, 2),
            HelloRequest::getDefaultInstance, () -> own);

    @Override
    public void call(int nodeId, Message request, long timeoutMs, Consumer<Outcome<Message>> callback) {
        calls.add(new Call((HelloRequest) request, callback));
    }

    @Override
    public void disconnect(int nodeId) {}

    @Test
    void aBrokerReportsOnlyWhileItHasASlowDisk() {
        exchange.begin();
        scheduler.runForMs(SlowDiskExchange.REPORT_INTERVAL_MS, STEPS);
        assertThat(calls).isEmpty();

        own = STALLED;
        scheduler.runForMs(SlowDiskExchange.REPORT_INTERVAL_MS, STEPS);
        assertThat(calls).hasSize(2)
                .allMatch(each -> each.hello.getSlowDisks().equals(STALLED.toByteString()));
    }

    @Test
    void theVerdictsOfTheActiveControllerAreRelayed() {
        SlowDisks.Builder active = SlowDisks.newBuilder();
        active.addVerdictsBuilder().setBrokerId(2).setTopic("orders");
        List<SlowDisksPart> reported = new ArrayList<>();
        shard.run(() -> OperationClient.askAboutCluster(exchange,
                status -> reported.add(status.get(SlowDisksPart.class))));
        shard.run(() -> {
            calls.getFirst().callback.accept(new Outcome.Answered<>(HelloResponse.newBuilder()
                    .setSlowDisks(STALLED.toByteString().concat(active.build().toByteString())).build()));
            calls.getLast().callback.accept(
                    new Outcome.Answered<>(
                            HelloResponse.newBuilder().setSlowDisks(STALLED.toByteString()).build()));
        });
        assertThat(reported.getFirst().getStallVerdictsList()).isEqualTo(active.getVerdictsList());
        assertThat(reported.getFirst().getSlowDisksList()).isEqualTo(STALLED.getDisksList());
    }

    @Test
    void concurrentRequestsShareOneExchangeThatOutlastsASilentVoter() {
        List<List<SlowDisk>> reported = new ArrayList<>();
        for (int i = 0; i < 3; i++)
            shard.run(() -> OperationClient.askAboutCluster(exchange,
                    status -> reported.add(status.get(SlowDisksPart.class).getSlowDisksList())));
        assertThat(calls).hasSize(2);
        shard.run(() -> {
            calls.getFirst().callback.accept(new Outcome.Unknown<>("no response"));
            calls.getLast().callback.accept(
                    new Outcome.Answered<>(
                            HelloResponse.newBuilder().setSlowDisks(STALLED.toByteString()).build()));
        });

        assertThat(reported).hasSize(3).allMatch(STALLED.getDisksList()::equals);
    }
}
