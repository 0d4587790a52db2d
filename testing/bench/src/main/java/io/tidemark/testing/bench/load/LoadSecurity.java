package io.tidemark.testing.bench.load;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.tidemark.testing.cluster.ClientProtocol;
import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.SocketChannel;
import java.util.Map;
import org.apache.kafka.common.config.SslConfigs;

/** How the generator secures its connections. */
public abstract class LoadSecurity {
    public static final LoadSecurity PLAINTEXT = new Plaintext();

    private LoadSecurity() {}

    /** Uses the settings that {@link ClientProtocol#tls} has returned. */
    public static LoadSecurity mutualTls(ClientProtocol protocol) throws IOException {
        return new MutualTls(protocol.clientSettings());
    }

    /** Returns what Kafka's clients need beside the address. */
    abstract Map<String, Object> clientSettings();

    /** Returns an unconnected socket for a few blocking calls. */
    abstract Socket newSocket() throws IOException;

    /** Secures a connected channel that still blocks. */
    abstract Transport secure(SocketChannel channel, InetSocketAddress node) throws IOException;

    private static final class Plaintext extends LoadSecurity {
        @Override
        Map<String, Object> clientSettings() {
            return Map.of();
        }

        @Override
        Socket newSocket() {
            return new Socket();
        }

        @Override
        Transport secure(SocketChannel channel, InetSocketAddress node) {
            return new Transport.Plaintext(channel);
        }
    }

    /** The load uses BoringSSL: a benchmark's JVM has no C2, without which Java's ciphers would be the limit. */
    private static final class MutualTls extends LoadSecurity {
        private final Map<String, Object> settings;
        private final JdkSslContext java;
        private final SslContext boringSsl;

        MutualTls(Map<String, Object> settings) throws IOException {
            this.settings = settings;
            File keys = new File(String.valueOf(settings.get(SslConfigs.SSL_KEYSTORE_LOCATION_CONFIG)));
            File trusted = new File(String.valueOf(settings.get(SslConfigs.SSL_TRUSTSTORE_LOCATION_CONFIG)));
            SslContextBuilder builder = SslContextBuilder.forClient().keyManager(keys, keys)
                    .trustManager(trusted);
            java = (JdkSslContext) builder.sslProvider(SslProvider.JDK).build();
            boringSsl = builder.sslProvider(SslProvider.OPENSSL).build();
        }

        @Override
        Map<String, Object> clientSettings() {
            return settings;
        }

        @Override
        Socket newSocket() throws IOException {
            return java.context().getSocketFactory().createSocket();
        }

        @Override
        Transport secure(SocketChannel channel, InetSocketAddress node) throws IOException {
            return TlsTransport.afterHandshake(channel,
                    boringSsl.newEngine(ByteBufAllocator.DEFAULT, node.getHostString(), node.getPort()));
        }
    }
}
