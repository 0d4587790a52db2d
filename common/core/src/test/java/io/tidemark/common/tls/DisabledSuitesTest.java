package io.tidemark.common.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.handler.ssl.SslContext;
import io.netty.pkitesting.X509Bundle;
import io.tidemark.common.config.NodeConfigs;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Java reads {@code jdk.tls.disabledAlgorithms} once, so the test needs a process of its own. */
class DisabledSuitesTest {
    private static final String SUITE = "TLS_AES_128_GCM_SHA256";

    @Test
    void aSuiteOfTls13ThatJavaDisablesIsNotEnabled(@TempDir Path directory) throws Exception {
        Path output = directory.resolve("output");
        Process process = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1", "--enable-native-access=ALL-UNNAMED", "-cp",
                System.getProperty("java.class.path"), Node.class.getName(),
                directory.toString()).redirectOutput(Redirect.DISCARD).redirectError(output.toFile()).start();
        try {
            assertThat(process.waitFor(2, TimeUnit.MINUTES)).isTrue();
            assertThat(process.exitValue()).as(Files.readString(output)).isZero();
        } finally {
            process.destroyForcibly();
        }
    }

    static final class Node {
        private Node() {}

        public static void main(String[] arguments) throws Exception {
            Security.setProperty("jdk.tls.disabledAlgorithms", SUITE);
            TestAuthority authority = new TestAuthority("authority");
            X509Bundle node = authority.issue("CN=node");
            ListenerTls tls = ListenerTls.load(
                    NodeConfigs.of(authority.settings(Path.of(arguments[0]), node)),
                    newest -> TlsSettings.of(newest, "SECURE", SecurityProtocol.SSL), ListenerPeers.NODES);
            for (SslContext context : List.of(tls.server(), tls.client())) {
                assertThat(context.newEngine(UnpooledByteBufAllocator.DEFAULT).getEnabledCipherSuites())
                        .contains("TLS_AES_256_GCM_SHA384").doesNotContain(SUITE);
            }
        }
    }
}
