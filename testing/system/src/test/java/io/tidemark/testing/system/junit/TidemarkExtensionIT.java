package io.tidemark.testing.system.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.deploy.junit.TidemarkExtension;
import io.tidemark.testing.cluster.Polling;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The extension's life cycle, errors and cleanup. */
@Timeout(300)
class TidemarkExtensionIT {
    private static final Path HOME = Path.of(System.getProperty("tidemark.home"));

    @RegisterExtension
    static final TidemarkExtension TIDEMARK = TidemarkExtension.singleNode();

    /** Pauses a node, and waits to be killed. */
    static final class AbandoningApplication {
        private AbandoningApplication() {}

        public static void main(String[] arguments) throws IOException {
            TidemarkExtension.singleNode().start().node(1).pause();
            System.out.println("paused");
            System.in.readAllBytes();
        }
    }

    @Test
    void aKilledNodeKeepsItsPortAndComesBackWithItsTopics() {
        TIDEMARK.createTopic("kept", 2, Map.of("cleanup.policy", "compact"));
        URI address = URI.create("tcp://" + TIDEMARK.bootstrapServers());

        TIDEMARK.node(1).kill();

        assertThatThrownBy(TIDEMARK::awaitHealthy).hasMessageContaining("0 of 1 nodes running");
        assertThatThrownBy(
                () -> new DatagramSocket(new InetSocketAddress(address.getHost(), address.getPort())).close())
                .isInstanceOf(BindException.class);
        TIDEMARK.node(1).restart();
        assertThat(TIDEMARK.leaderOf("kept", 1).address()).isEqualTo(address.getAuthority());
        assertThatThrownBy(() -> TIDEMARK.createTopic("kept", 2)).hasMessage("Topic kept already exists");
    }

    @Test
    void theSchemaRegistryResponds() throws IOException {
        try (InputStream in = URI.create(TIDEMARK.schemaRegistryUrl() + "/schemas/types").toURL()
                .openStream()) {
            assertThat(in.readAllBytes()).asString().contains("AVRO");
        }
    }

    @Test
    void preferredLeadersDoNotReturnInTheMiddleOfAShortTest() throws Exception {
        ConfigResource broker = new ConfigResource(ConfigResource.Type.BROKER, "1");
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", TIDEMARK.bootstrapServers()))) {
            assertThat(admin.describeConfigs(List.of(broker)).all().get().values())
                    .extracting(config -> config.get("leader.imbalance.check.interval.seconds").value())
                    .containsExactly("300");
        }
    }

    @RepeatedTest(2)
    void eachTestBeginsWithRunningNodes() {
        assertThat(TIDEMARK.node(1).isRunning()).isTrue();
        TIDEMARK.node(1).pause();
        assertThat(TIDEMARK.node(1).isRunning()).isFalse();
    }

    @Test
    void mistakesAreRefusedWithTheirCause() {
        assertThatThrownBy(() -> TIDEMARK.createTopic("bad", 1, Map.of("retention.ms", "soon")))
                .isInstanceOf(IllegalArgumentException.class).hasMessageContaining("retention.ms");
        assertThatThrownBy(() -> TidemarkExtension.singleNode().withSetting("log.dirs", "elsewhere"))
                .hasMessageContaining("log.dirs cannot be set");
        assertThatThrownBy(TidemarkExtension.singleNode()::bootstrapServers)
                .hasMessageContaining("@RegisterExtension");
    }

    @Test
    void aNodeThatFailsToStartReportsItsLogAndLeavesNoProcess() {
        List<ProcessHandle> before = ProcessHandle.current().children().toList();

        assertThatThrownBy(TidemarkExtension.singleNode().withSetting("num.partitions", "many")::start)
                .hasMessageContainingAll("Node 1 exited with code", "num.partitions");

        assertThat(ProcessHandle.current().children()).isSubsetOf(before);
    }

    @Test
    void aKilledJvmLeavesNeitherItsPausedNodeNorFiles(@TempDir Path directory) throws Exception {
        Process application = startApplication(directory);
        List<ProcessHandle> processes;
        try {
            assertThat(application.inputReader().lines().filter("paused"::equals).findFirst()).isPresent();
            assertThat(directory).isNotEmptyDirectory();
            processes = application.descendants().toList();
            assertThat(processes).anyMatch(each -> each.info().command().orElse("").endsWith("/java"));
        } finally {
            application.destroyForcibly();
        }

        // A zombie counts as alive, but has no command.
        Polling polling = new Polling();
        while (processes.stream().anyMatch(each -> each.info().command().isPresent()))
            polling.pause();
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void thePageShowsTheExampleThatIsTested() throws IOException {
        Path root = Path.of(System.getProperty("tidemark.root"));
        String source = Files.readString(root.resolve("testing/system/src/test/java")
                .resolve(ApplicationFailoverIT.class.getName().replace('.', '/') + ".java"));

        assertThat(root.resolve("docs/getting-started/testing-applications.md")).content()
                .contains(source.substring(source.indexOf("    @RegisterExtension")));
    }

    /** Has only JUnit's API and the packed jar, no setting, and a variable that would move the log if it applied. */
    private static Process startApplication(Path directory) throws Exception {
        String classPath = String.join(File.pathSeparator,
                HOME.resolve("junit/tidemark-junit.jar").toString(),
                locationOf(Extension.class), locationOf(AbandoningApplication.class));
        ProcessBuilder builder = new ProcessBuilder(System.getProperty("java.home") + "/bin/java", "-cp",
                classPath, "-Djava.io.tmpdir=" + directory, AbandoningApplication.class.getName());
        builder.environment().remove("TIDEMARK_HOME");
        builder.environment().put("TIDEMARK_LOG_DIR", directory.resolve("logs").toString());
        return builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
    }

    private static String locationOf(Class<?> type) throws Exception {
        return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI()).toString();
    }
}
