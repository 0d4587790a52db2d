package io.tidemark.deploy.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.admin.cluster.PropertiesFile;
import io.tidemark.common.config.ConfigLoader;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.ListenerKeys;
import io.tidemark.common.system.OsDisk;
import io.tidemark.common.tls.Pem;
import io.tidemark.controller.identity.InitialUsers;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class SecurityCommandTest {
    private static final String[] THREE = {"kafka-1", "kafka-2,10.0.0.2", "kafka-3,[::1]"};

    @TempDir
    Path above;

    private Path directory = Path.of("");
    private StringWriter out = new StringWriter();
    private StringWriter err = new StringWriter();

    @BeforeEach
    void choose() {
        directory = above.resolve("security");
    }

    private int run(String command, String... arguments) {
        out = new StringWriter();
        err = new StringWriter();
        String[] all = Stream.concat(Stream.of(command, "--dir", directory.toString()), Stream.of(arguments))
                .toArray(String[]::new);
        return new CommandLine(SecurityCommand.class).setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true)).setExecutionExceptionHandler((failure, line, _) -> {
                    line.getErr().println(failure.getMessage());
                    return 1;
                }).execute(all);
    }

    private Map<String, String> files() throws IOException {
        Map<String, String> texts = new TreeMap<>();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path each : files.filter(Files::isRegularFile).toList())
                texts.put(directory.relativize(each).toString(), Files.readString(each));
        }
        return texts;
    }

    private X509Certificate certificate(String file) throws Exception {
        return Pem.certificates(Files.readString(directory.resolve(file))).getFirst();
    }

    @Test
    void eachCertificateIsOfTheAuthorityAndForItsHosts() throws Exception {
        assertThat(run("init", THREE)).isZero();

        PKIXParameters trust = new PKIXParameters(Set.of(new TrustAnchor(certificate("ca.pem"), null)));
        trust.setRevocationEnabled(false);
        for (String each : List.of("node-1/node.pem", "node-2/node.pem", "node-3/node.pem", "admin.pem"))
            CertPathValidator.getInstance("PKIX").validate(
                    CertificateFactory.getInstance("X.509").generateCertPath(List.of(certificate(each))),
                    trust);
        assertThat(certificate("node-2/node.pem").getSubjectAlternativeNames())
                .containsExactlyInAnyOrder(List.of(2, "kafka-2"), List.of(7, "10.0.0.2"));
    }

    @Test
    void onlyTheOwnerMayReadTheFiles() throws Exception {
        run("init", THREE);
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path each : files.toList())
                assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(each)))
                        .as(each.toString()).endsWith("------");
        }
    }

    @Test
    void aNodeReadsItsFileAndTheAdministratorsPasswordFitsItsHash() throws Exception {
        run("init", THREE);
        Path file = directory.resolve("node-3/server.properties");
        ConfigLoader.Loaded loaded = new ConfigLoader(OsDisk.INSTANCE, directory).load(file);
        NodeConfig config = loaded.config();
        assertThat(loaded.warnings()).noneMatch(each -> each.contains("not a key"));
        assertThat(config.voters()).hasSize(3);

        Properties admin = new Properties();
        admin.load(Files.newBufferedReader(directory.resolve("admin.properties")));
        String password = admin.getProperty("sasl.jaas.config").replaceAll(".* password=\"|\";", "");
        var stored = InitialUsers.read(config, OsDisk.INSTANCE).credentials().getFirst();
        ScramFormatter formatter = new ScramFormatter(ScramMechanism.SCRAM_SHA_512);
        assertThat(formatter.serverKey(formatter.saltedPassword(password, stored.getSalt().toByteArray(),
                stored.getIterations()))).isEqualTo(stored.getServerKey().toByteArray());
        assertThat(Files.readString(file)).doesNotContain(password);
        assertThat(admin.getProperty("ssl.truststore.certificates"))
                .isEqualToIgnoringWhitespace(Files.readString(directory.resolve("ca.pem")));
    }

    @Test
    void eachNodeHasMetricsForItsOwnMachine() throws Exception {
        run("init", "kafka-1", "127.0.0.1:9096", "kafka-3:65500");

        List<Integer> ports = List.of(9404, 9408, 65188);
        for (int node = 1; node <= 3; node++) {
            Path file = directory.resolve("node-" + node).resolve("server.properties");
            assertThat(new ConfigLoader(OsDisk.INSTANCE, directory).load(file).config()
                    .get(ListenerKeys.METRICS_LISTENER)).contains("127.0.0.1:" + ports.get(node - 1));
        }
    }

    @Test
    void eachNodeServesHttpsAtAPortThatMovesWithItsOthers() throws Exception {
        run("init", "kafka-1", "127.0.0.1:9192", "kafka-3:2000");

        List<String> urls = List.of("https://:8081", "https://127.0.0.1:8181", "https://:3011");
        for (int node = 1; node <= 3; node++) {
            Path file = directory.resolve("node-" + node).resolve("server.properties");
            assertThat(new ConfigLoader(OsDisk.INSTANCE, directory).load(file).config()
                    .get(ListenerKeys.HTTP_LISTENER)).contains(urls.get(node - 1));
        }
    }

    @Test
    void anInterruptedRunIsCompletedWithoutReplacingAnything() throws Exception {
        run("init", THREE);
        Map<String, String> before = files();
        for (String lost : List.of("node-2/server.properties", "node-3/node.pem", "node-3/ca.pem"))
            Files.delete(directory.resolve(lost));

        assertThat(run("init", THREE)).isZero();
        Map<String, String> after = files();
        assertThat(after.keySet()).isEqualTo(before.keySet());
        after.keySet().removeAll(List.of("node-2/server.properties", "node-3/node.pem"));
        assertThat(before).containsAllEntriesOf(after);
    }

    @Test
    void aNodeThatIsAddedJoinsAsABroker() throws Exception {
        run("init", THREE);
        assertThat(run("init", "4=kafka-4")).isZero();
        assertThat(Files.readString(directory.resolve("node-4/server.properties")))
                .contains("process.roles=broker\n", "controller.quorum.voters=1@kafka-1:9093,2@kafka-2:9093")
                .doesNotContain("initial.scram.credentials", "CONTROLLER://");
    }

    private void append(String lines, int... nodes) throws IOException {
        for (int node : nodes)
            Files.writeString(directory.resolve("node-" + node + "/server.properties"), lines + "\n",
                    StandardOpenOption.APPEND);
    }

    @Test
    void aFurtherNodeGetsTheSettingsOfTheOthers() throws Exception {
        run("init", THREE);
        append("""
                backup.url=s3://backups/production
                backup.passphrase=se\\\\same\\nstreet
                super.users=User:admin;User:CN=node;User:ops""", 1, 2, 3);

        assertThat(run("init", "4=kafka-4")).isZero();

        Path file = directory.resolve("node-4/server.properties");
        assertThat(PropertiesFile.read(file))
                .containsAllEntriesOf(Map.of("node.id", "4", "min.insync.replicas", "2",
                        "backup.url", "s3://backups/production", "backup.passphrase", "se\\same\nstreet",
                        "super.users", "User:admin;User:CN=node;User:ops"));
        assertThat(Files.readString(file)).containsOnlyOnce("super.users");
        assertThat(out.toString())
                .contains("Copied from the other nodes' files: backup.passphrase, backup.url")
                .doesNotContain("street", "disagree", "Not copied");
    }

    @Test
    void whatIsANodesOwnOrInDisputeIsNamedInsteadOfGuessed() throws Exception {
        run("init", THREE);
        append("broker.rack=a\nallow.security.removal=true\nmetrics.listener=:9404", 1, 2, 3);
        append("num.partitions=6", 1, 2);
        append("allow.everyone.if.no.acl.found=true\nlisteners=CLIENTS://:9092,OUTSIDE://:9096", 3);

        assertThat(run("init", "4=kafka-4")).isZero();

        assertThat(PropertiesFile.read(directory.resolve("node-4/server.properties")))
                .containsEntry("num.partitions", "6")
                .doesNotContainKeys("broker.rack", "allow.security.removal",
                        "allow.everyone.if.no.acl.found");
        assertThat(out.toString()).contains("check: allow.everyone.if.no.acl.found, num.partitions",
                "other nodes: allow.security.removal, broker.rack, metrics.listener, listeners");
    }

    @Test
    void aFurtherNodeGetsNoNewCertificateOfTheAdministrator() throws Exception {
        run("init", THREE);
        Files.delete(directory.resolve("admin.pem"));
        Files.delete(directory.resolve("admin-tls.properties"));
        for (int repetition = 0; repetition < 2; repetition++)
            assertThat(run("init", "4=kafka-4")).isZero();
        assertThat(files()).containsKey("node-4/node.pem").doesNotContainKeys("admin.pem",
                "admin-tls.properties");
    }

    @Test
    void aFurtherNodeNeverFormsASecondCluster() throws Exception {
        assertThat(run("init", "4=kafka-4")).isEqualTo(1);
        assertThat(directory).doesNotExist();

        run("init", THREE);
        for (int node = 1; node <= 3; node++)
            Files.delete(directory.resolve("node-" + node + "/server.properties"));
        assertThat(run("init", "4=kafka-4")).isEqualTo(1);
        Files.delete(directory.resolve("admin.properties"));
        assertThat(run("init", "4=kafka-4", "5=kafka-5", "6=kafka-6")).isEqualTo(1);
        assertThat(err.toString()).contains("second one", "--new-cluster");
        assertThat(directory.resolve("node-4")).doesNotExist();
        assertThat(run("init", "4=kafka-4", "--new-cluster")).isZero();
    }

    @Test
    void theAuthorityAloneDoesNotBeginASecondCluster() throws Exception {
        run("init", THREE);
        for (String moved : List.of("node-1", "node-2", "node-3", "admin.properties", "admin.pem"))
            Files.move(directory.resolve(moved), above.resolve(moved));
        assertThat(run("init", "kafka-4", "kafka-5", "kafka-6")).isEqualTo(1);
        Files.delete(directory.resolve("admin-tls.properties"));
        assertThat(run("init", "kafka-4")).isEqualTo(1);
        assertThat(files()).doesNotContainKeys("admin.pem", "node-1/server.properties");
    }

    @Test
    void aFurtherNodeFindsTheControllersAsTheOthersDo() throws Exception {
        run("init", "kafka-1");
        Path first = directory.resolve("node-1/server.properties");
        String bootstrap = "controller.quorum.bootstrap.servers=kafka-1:9093";
        Files.writeString(first,
                Files.readString(first).replaceAll("controller.quorum.voters=.*", bootstrap));
        assertThat(run("init", "2=kafka-2")).isZero();
        assertThat(Files.readString(directory.resolve("node-2/server.properties")))
                .contains("process.roles=broker\n", bootstrap).doesNotContain("controller.quorum.voters");
    }

    @Test
    void aFurtherNodeDoesNotTakeTheIdOfAController() throws Exception {
        run("init", THREE);
        Files.move(directory.resolve("node-1"), above.resolve("node-1"));
        assertThat(run("init", "kafka-4")).isEqualTo(1);
        assertThat(err.toString()).contains("1@kafka-1:9093");
    }

    @Test
    void aCertificateForOtherHostsIsNotReplaced() throws Exception {
        run("init", "kafka-1");
        Map<String, String> before = files();
        assertThat(run("init", "other")).isEqualTo(1);
        assertThat(err.toString()).contains("is for kafka-1 and not for other");
        assertThat(files()).isEqualTo(before);
    }

    @Test
    void aLostAuthorityIsNotReplaced() throws Exception {
        run("init", "kafka-1");
        Files.delete(directory.resolve("ca-key.pem"));
        assertThat(run("init", "kafka-1")).isEqualTo(1);
        assertThat(run("renew", "--within", "500d")).isEqualTo(1);
        assertThat(err.toString()).contains("ca-key.pem is missing");
    }

    @Test
    void renewalReplacesOnlyCertificatesThatEndSoon() throws Exception {
        run("init", "kafka-1,127.0.0.1", "--valid", "30d");
        run("init", "2=kafka-2");
        Map<String, String> before = files();

        assertThat(run("renew", "--dry-run")).isZero();
        assertThat(files()).isEqualTo(before);
        assertThat(run("renew")).isZero();
        assertThat(out.toString()).contains("admin.pem", "node-1").doesNotContain("node-2");
        Map<String, String> after = files();
        assertThat(after.keySet()).filteredOn(each -> !Objects.equals(after.get(each), before.get(each)))
                .containsExactly("admin.pem", "node-1/node.pem");
        assertThat(CertificateFile.read(directory.resolve("node-1/node.pem")).hosts())
                .containsExactly("kafka-1", "127.0.0.1");
        certificate("node-1/node.pem").verify(certificate("ca.pem").getPublicKey());
    }

    @Test
    void aDryRunWritesNothing() {
        assertThat(run("init", "kafka-1", "--dry-run")).isZero();
        assertThat(out.toString()).contains("node-1/server.properties", "missing");
        assertThat(directory).doesNotExist();
    }

    @Test
    void whatIsNoNodeIsRefused() {
        for (String wrong : List.of("", "a b", "kafka-1:65533", "1=a=b", "a:0"))
            assertThat(run("init", wrong)).as(wrong).isEqualTo(1);
        assertThat(run("init", "a", "1=b")).isEqualTo(1);
        assertThat(directory).doesNotExist();
    }
}
