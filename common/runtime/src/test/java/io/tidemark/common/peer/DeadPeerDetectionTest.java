package io.tidemark.common.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.netty.channel.ChannelOption;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class DeadPeerDetectionTest {
    @Test
    void theKernelIsToldWhenAConnectionIsLost() {
        assumeTrue(Epoll.isAvailable(), "Only Linux has epoll.");
        EpollSocketChannel channel = new EpollSocketChannel();
        try {
            DeadPeerDetection.enable(channel, DeadPeerDetection.timeoutMs(0, 0));
            assertThat(channel.config().getOption(EpollChannelOption.TCP_USER_TIMEOUT))
                    .isEqualTo(DeadPeerDetection.USER_TIMEOUT_MS);
            assertThat(channel.config().getOption(ChannelOption.SO_KEEPALIVE)).isTrue();
            assertThat(channel.config().getOption(EpollChannelOption.TCP_KEEPIDLE))
                    .isEqualTo(DeadPeerDetection.KEEPALIVE_IDLE_S);
        } finally {
            channel.unsafe().closeForcibly();
        }
    }

    @Test
    void otherChannelsStayAsTheyAre() throws IOException {
        NioSocketChannel channel = new NioSocketChannel();
        DeadPeerDetection.enable(channel, DeadPeerDetection.timeoutMs(0, 0));
        assertThat(channel.config().isKeepAlive()).isFalse();
        channel.unsafe().closeForcibly();
    }
}
