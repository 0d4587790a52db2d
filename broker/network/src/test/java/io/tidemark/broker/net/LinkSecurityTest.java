package io.tidemark.broker.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.pkitesting.X509Bundle;
import io.tidemark.broker.authentication.NodeAuthentication;
import io.tidemark.broker.net.link.BrokerLink;
import io.tidemark.broker.net.link.LinkSecurity;
import io.tidemark.broker.net.security.ConnectionSecurity;
import io.tidemark.broker.net.security.RefusalLog;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.NodeConfigs;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.peer.PeerNetwork;
import io.tidemark.common.system.EventLoopShard;
import io.tidemark.common.system.ShardGroup;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.tls.NodeTls;
import io.tidemark.common.tls.TestAuthority;
import io.tidemark.sim.FailingFaultHandler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests connections between brokers whose listener speaks TLS. */
class LinkSecurityTest {
    private static final TestAuthority AUTHORITY = new TestAuthority("authority");
    private static final NetLimits LIMITS = new NetLimits(1 << 20, 4 << 20, 0, 60_000, 30_000);
    private static final int PATIENCE_S = 20;

    @TempDir
    Path directory;

    private final ShardGroup shards = ShardGroup.start(1, new FailingFaultHandler());

    @AfterEach
    void closeShards() throws InterruptedException {
        assertThat(shards.close(TimeUnit.SECONDS.toMillis(PATIENCE_S))).isTrue();
    }

    private String settings(X509Bundle node) throws IOException {
        return "ssl.client.auth=required\n"
                + AUTHORITY.settings(Files.createDirectories(directory.resolve("" + node.hashCode())), node);
    }

    private LinkSecurity security() throws IOException {
        NodeConfig config = NodeConfigs.of("process.roles=broker", "node.id=1",
                "controller.quorum.voters=9@127.0.0.1:9", "controller.listener.names=CONTROLLER",
                "log.dirs=/data", "listeners=SSL://127.0.0.1:0", "inter.broker.listener.name=SSL",
                "listener.security.protocol.map=SSL:SSL,CONTROLLER:PLAINTEXT",
                settings(AUTHORITY.issue("CN=follower")));
        return LinkSecurity.of(config.listeners(),
                new ConnectionSecurity(NodeTls.load(config),
                        NodeAuthentication.load(config, () -> ClusterImage.EMPTY.access(),
                                SystemClock.INSTANCE),
                        Runnable::run, new RefusalLog(shards.shard(0), SystemClock.INSTANCE)),
                new PeerNetwork(SystemClock.INSTANCE));
    }

    /** Connects to another broker; the future has the first response, or fails with the reason. */
    private CompletableFuture<ApiMessage> call(String host, int port) throws IOException {
        LinkSecurity security = security();
        CompletableFuture<ApiMessage> response = new CompletableFuture<>();
        AtomicReference<BrokerLink> link = new AtomicReference<>();
        EventLoopShard shard = shards.shard(0);
        shard.execute(
                () -> link.set(BrokerLink.open(shard, Runnable::run, security, host, port, PATIENCE_S * 1_000,
                        new BrokerLink.Listener() {
                            @Override
                            public void onConnected() {
                                link.get().send((short) 3,
                                        new ApiVersionsRequestData().setClientSoftwareName("a")
                                                .setClientSoftwareVersion("1"),
                                        response::complete);
                            }

                            @Override
                            public void onClosed(String why) {
                                response.completeExceptionally(new IOException(why));
                            }
                        })));
        return response;
    }

    @Test
    void brokersAreReachedWithTheCertificateOfTheirListener() throws Exception {
        try (TestNetwork network = TestNetwork.encrypted(LIMITS, settings(AUTHORITY.issue("CN=leader")))) {
            CompletableFuture<ApiMessage> response = call("127.0.0.1", network.port());
            network.request(0).responder().respond(new ApiVersionsResponseData().setThrottleTimeMs(5));
            assertThat(response.get(PATIENCE_S, TimeUnit.SECONDS))
                    .isInstanceOfSatisfying(ApiVersionsResponseData.class,
                            answer -> assertThat(answer.throttleTimeMs()).isEqualTo(5));
        }
    }

    @Test
    void aBrokerWhoseCertificateIsForAnotherHostIsNotTrusted() throws Exception {
        try (TestNetwork network = TestNetwork.encrypted(LIMITS, settings(AUTHORITY.issueFor("elsewhere")))) {
            assertThat(call("127.0.0.1", network.port()).handle((_, failure) -> failure.getMessage())
                    .get(PATIENCE_S, TimeUnit.SECONDS)).contains("does not match its host name");
        }
    }
}
