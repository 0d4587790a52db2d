package io.tidemark.broker.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.ChannelOption;
import io.tidemark.broker.net.frame.SocketBuffers;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.NodeConfigs;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SocketBuffersTest {
    @Test
    void theKernelSizesBuffersThatAreNotSet() {
        for (NodeConfig each : List.of(NodeConfigs.of(), NodeConfigs.of("socket.send.buffer.bytes=-1",
                "socket.receive.buffer.bytes=-1", "replica.socket.receive.buffer.bytes=-1"))) {
            ServerBootstrap server = SocketBuffers.ofListeners(each).applyTo(new ServerBootstrap());

            assertThat(server.config().options()).isEmpty();
            assertThat(server.config().childOptions()).isEmpty();
            assertThat(SocketBuffers.ofFollowers(each).applyTo(new Bootstrap()).config().options()).isEmpty();
        }
    }

    @Test
    void aSizeThatIsSetAppliesEvenIfItIsTheDefault() {
        NodeConfig config = NodeConfigs.of("socket.send.buffer.bytes=102400",
                "socket.receive.buffer.bytes=50000",
                "replica.socket.receive.buffer.bytes=65536");
        ServerBootstrap server = SocketBuffers.ofListeners(config).applyTo(new ServerBootstrap());

        assertThat(server.config().childOptions()).isEqualTo(Map.of(ChannelOption.SO_SNDBUF, 102_400));
        assertThat(server.config().options()).isEqualTo(Map.of(ChannelOption.SO_RCVBUF, 50_000));
        assertThat(SocketBuffers.ofFollowers(config).applyTo(new Bootstrap()).config().options())
                .isEqualTo(Map.of(ChannelOption.SO_RCVBUF, 65_536));
    }
}
