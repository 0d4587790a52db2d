package io.tidemark.broker.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.net.TestNetwork.ReceivedRequest;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Test;

class HeldConnectionTest {
    private static final NetLimits LIMITS = new NetLimits(1 << 20, 4 << 20, 0, 60_000, 30_000);
    private static final int LATER = 50;

    @Test
    void laterRequestsWaitAndAreHandledAlthoughTheClientHasDisconnected() throws Exception {
        try (TestNetwork network = new TestNetwork(LIMITS, Integer.MAX_VALUE)) {
            CompletableFuture<Consumer<String>> resume = new CompletableFuture<>();
            CompletableFuture<Integer> handledMeanwhile = new CompletableFuture<>();
            ReceivedRequest first;
            try (RawClient client = network.client()) {
                client.send(metadata(0));
                first = network.request(0);
                first.connection().shard()
                        .execute(() -> resume.complete(first.connection().hold(first.responder(),
                                _ -> handledMeanwhile.complete(network.requests.size()))));
                resume.get();
                for (int i = 1; i <= LATER; i++)
                    client.send(metadata(i));
            }
            first.connection().shard().schedule(100, () -> resume.join().accept(""));

            for (int i = 0; i <= LATER; i++)
                network.request(i).responder().respondNothing();
            assertThat(handledMeanwhile).isCompletedWithValue(1);
            Waits.until("the connection has ended", () -> network.ended.get() == 1);
            Waits.until("all memory is back", () -> network.memory.used() == 0);
        }
    }

    private static byte[] metadata(int correlationId) {
        return RawClient.frame(ApiKeys.METADATA, (short) 12, correlationId, new MetadataRequestData());
    }
}
