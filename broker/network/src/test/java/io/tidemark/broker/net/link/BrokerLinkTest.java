package io.tidemark.broker.net.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.peer.PeerNetwork;
import io.tidemark.common.system.EventLoopShard;
import io.tidemark.common.system.ShardGroup;
import io.tidemark.common.system.SystemClock;
import io.tidemark.sim.FailingFaultHandler;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.RequestHeader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A link reports its failure on its shard, and never during a call of its owner. */
class BrokerLinkTest {
    private static final int PATIENCE_MS = 20_000;

    private final FailingFaultHandler faults = new FailingFaultHandler();
    private final ShardGroup shards = ShardGroup.start(1, faults);
    private final EventLoopShard shard = shards.shard(0);
    private final ServerSocket peer = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    private final CompletableFuture<Boolean> connected = new CompletableFuture<>();
    private final CompletableFuture<Boolean> closedOnShard = new CompletableFuture<>();

    BrokerLinkTest() throws IOException {}

    @AfterEach
    void close() throws Exception {
        peer.close();
        shards.close(PATIENCE_MS);
        faults.assertNothingBroken();
    }

    @Test
    void aWriteToAResetConnectionClosesTheLinkOnlyAfterTheCurrentTask() throws Exception {
        BrokerLink link = open(LinkSecurity.none(new PeerNetwork(SystemClock.INSTANCE)), PATIENCE_MS);
        await(connected);
        Socket accepted = peer.accept();
        accepted.setSoLinger(true, 0);
        boolean wasClosedInTask = await(shard.eventLoop().submit(() -> {
            accepted.close();
            for (int i = 0; i < BrokerLink.MAX_PENDING; i++)
                link.send((short) 0, new ApiVersionsRequestData(), _ -> {});
            return closedOnShard.isDone();
        }));
        assertThat(wasClosedInTask).isFalse();
        assertThat(await(closedOnShard)).isTrue();
    }

    @Test
    void theResponseToAPingIsNotDecoded() throws Exception {
        BrokerLink link = open(LinkSecurity.none(new PeerNetwork(SystemClock.INSTANCE)), PATIENCE_MS);
        await(connected);
        CompletableFuture<Boolean> answered = new CompletableFuture<>();
        shard.execute(() -> link.ping(() -> answered.complete(true)));
        try (Socket accepted = peer.accept()) {
            DataInputStream in = new DataInputStream(accepted.getInputStream());
            RequestHeader ping = RequestHeader.parse(ByteBuffer.wrap(in.readNBytes(in.readInt())));
            assertThat(ping.apiKey()).isEqualTo(ApiKeys.API_VERSIONS);
            byte[] withoutBody = ByteBuffer.allocate(2 * Integer.BYTES).putInt(Integer.BYTES)
                    .putInt(ping.correlationId()).array();
            accepted.getOutputStream().write(withoutBody);
            assertThat(await(answered)).isTrue();
        }
    }

    /** In Netty an invalid option fails in the same way as a process without a free file descriptor. */
    @Test
    void aSocketThatCannotBeCreatedIsReportedOnTheShard() throws Exception {
        open(LinkSecurity.ofMirror("m", null, null, Runnable::run), -1);
        assertThat(await(closedOnShard)).isTrue();
    }

    private BrokerLink open(LinkSecurity security, int timeoutMs) throws Exception {
        BrokerLink.Listener listener = new BrokerLink.Listener() {
            @Override
            public void onConnected() {
                connected.complete(true);
            }

            @Override
            public void onClosed(String why) {
                closedOnShard.complete(shard.inShard());
            }
        };
        return await(shard.eventLoop().submit(() -> BrokerLink.open(shard, Runnable::run, security,
                peer.getInetAddress().getHostAddress(), peer.getLocalPort(), timeoutMs, listener)));
    }

    private static <T> T await(Future<T> result) throws Exception {
        return result.get(PATIENCE_MS, TimeUnit.MILLISECONDS);
    }
}
