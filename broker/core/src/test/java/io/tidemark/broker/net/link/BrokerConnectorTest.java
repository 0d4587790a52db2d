package io.tidemark.broker.net.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.api.TestBroker;
import io.tidemark.broker.net.frame.SocketBuffers;
import io.tidemark.common.peer.PeerNetwork;
import io.tidemark.common.system.ShardGroup;
import io.tidemark.common.system.SystemClock;
import io.tidemark.sim.FailingFaultHandler;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BrokerConnectorTest {
    private static final int PATIENCE_S = 20;

    private final ShardGroup shards = ShardGroup.start(1, new FailingFaultHandler());

    @AfterEach
    void closeShards() throws InterruptedException {
        assertThat(shards.close(TimeUnit.SECONDS.toMillis(PATIENCE_S))).isTrue();
    }

    /** A follower would otherwise fetch from the wrong broker for as long as the connection lasts. */
    @Test
    void aConnectionFailsIfTheAddressHasGoneToAnotherBroker(@TempDir Path root) throws Exception {
        try (TestBroker broker = new TestBroker(root)) {
            assertThat(connect(broker, "", TestBroker.SELF)).isEqualTo("connected");
            assertThat(connect(broker, "", TestBroker.OTHER)).contains("another broker");
            assertThat(connect(broker, "other", TestBroker.SELF)).contains("another broker");
        }
    }

    private String connect(TestBroker broker, String clusterId, int brokerId) throws Exception {
        CompletableFuture<String> result = new CompletableFuture<>();
        BrokerConnector connector = BrokerConnector.of(shards.shard(0), Runnable::run,
                LinkSecurity.none(new PeerNetwork(SystemClock.INSTANCE)), SocketBuffers.AUTOMATIC,
                () -> clusterId);
        shards.shard(0).execute(
                () -> connector.open(brokerId, "127.0.0.1", broker.port(), new BrokerLink.Listener() {
                    @Override
                    public void onConnected() {
                        result.complete("connected");
                    }

                    @Override
                    public void onClosed(String why) {
                        result.complete(why);
                    }
                }));
        return result.get(PATIENCE_S, TimeUnit.SECONDS);
    }
}
