package io.tidemark.deploy.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.config.NodeConfigs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContainerSettingsTest {
    private static final String OWN = "var/lib/tidemark";
    private static final String KAFKAS = "var/lib/kafka/data";
    private static final String NAMED = "/var/lib/docker/volumes/shop_data/_data";

    private final Path root;
    private final StringBuilder mounts = new StringBuilder("1 0 0:1 / / rw - overlay overlay rw\n");

    ContainerSettingsTest(@TempDir Path root) {
        this.root = root;
        mount("/var/lib/docker/volumes/" + "0f".repeat(32) + "/_data", OWN, "ext4");
    }

    @ParameterizedTest
    @CsvSource({"OUTER__TLS_SSL_CLIENT_AUTH, outer_tls.ssl.client.auth",
        "OUTER___TLS_SSL_CLIENT_AUTH, outer_tls.ssl.client.auth",
        "IN___HOUSE_SSL_CLIENT_AUTH, in-house.ssl.client.auth",
        "IN__HOUSE_SSL_CLIENT_AUTH, in-house.ssl.client.auth",
        "IN-HOUSE_SSL_CLIENT_AUTH, in-house.ssl.client.auth",
        "USERS_SCRAM___SHA___512_SASL_JAAS_CONFIG, users.scram-sha-512.sasl.jaas.config",
        "USERS_SCRAM__SHA__512_SASL_JAAS_CONFIG, users.scram-sha-512.sasl.jaas.config",
        "A__B_SSL_CLIENT_AUTH, a_b.ssl.client.auth",
        "NO__SUCH_SSL_CLIENT_AUTH, no_such.ssl.client.auth"})
    void underscoresAreReadAsByKafkaUnlessOnlyTheFormerReadingNamesAKey(String variable, String key)
            throws Exception {
        assertThat(
                lines(Map.of("KAFKA_LISTENER_NAME_" + variable, "x", "KAFKA_LISTENER_SECURITY_PROTOCOL_MAP",
                        "OUTER_TLS:SSL, IN-HOUSE:SSL,USERS:SASL_SSL,A_B:SSL,A-B:SSL")))
                .contains("listener.name." + key + "=x");
    }

    @Test
    void aNodeWithoutListenersIsReachableFromOutsideItsContainer() {
        String[] lines = ContainerNode.reachable(Map.of("num.partitions", "3"), Map.of()).entrySet().stream()
                .map(Object::toString).toArray(String[]::new);
        assertThat(NodeConfigs.of(lines).listeners().ofClients()).hasToString("[PLAINTEXT://:9092]");
    }

    @Test
    void valuesStayAsTheyAreAndOtherVariablesSetNothing() throws Exception {
        assertThat(
                lines(Map.of("KAFKA_SSL_KEYSTORE_KEY", "a=b\n${env:C}\\", "KAFKA_OPTS", "-Dx", "OTHER", "y")))
                .containsExactly("log.dirs=" + root.resolve(OWN), "ssl.keystore.key=a=b\\n${env:C}\\\\");
        assertThat(lines(Map.of("KAFKA_HEAP_OPTS", "-Xmx1g", "KAFKA_PORT_9092_TCP", "x")))
                .contains("node.id=1");
    }

    @Test
    void variablesOverrideTheSharedFileButNotOurOwn() throws Exception {
        write("mnt/shared/config/server.properties", "\uFEFFnode.id=2\r\nlog.dirs=/data");
        assertThat(lines(Map.of("KAFKA_NODE_ID", "3"))).containsExactly("log.dirs=/data", "node.id=3");
        assertThatThrownBy(() -> settings(Map.of("KAFKA_NODE_ID", "3")).requireNoneBeside(root))
                .hasMessageContaining("KAFKA_NODE_ID");
        assertThatThrownBy(() -> settings(Map.of()).requireNoneBeside(root))
                .hasMessageContaining("/mnt/shared");
    }

    @Test
    void aFileAtAnotherOfKafkasPathsIsNeverIgnored() throws Exception {
        write("opt/kafka/config/server.properties", "listeners=SSL://:9092");
        assertThat(lines(Map.of())).contains("listeners=SSL://:9092");
        assertThatThrownBy(() -> lines(Map.of("KAFKA_NODE_ID", "3"))).isInstanceOf(ConflictingSettings.class);
        write("mnt/shared/config/server.properties", "node.id=2");
        assertThatThrownBy(() -> lines(Map.of())).hasMessageStartingWith("Both ");
    }

    @Test
    void anEmptyMountDoesNotStartTheOpenNode() throws Exception {
        mount("/typo", "mnt/shared/config", "ext4");
        assertThatThrownBy(() -> lines(Map.of())).hasMessageContaining("correct the mount");
        assertThat(lines(Map.of("KAFKA_NODE_ID", "3"))).contains("node.id=3");
    }

    @ParameterizedTest
    @CsvSource({"etc/tidemark/tidemark.properties", "etc/kafka/secrets", "opt/tidemark/config"})
    void aMisplacedMountDoesNotStartTheOpenNode(String mountPoint) throws Exception {
        mount("/logging", "opt/tidemark/config/logback.xml", "ext4");
        assertThat(lines(Map.of())).contains("node.id=1");
        mount("/settings", mountPoint, "ext4");
        assertThatThrownBy(() -> lines(Map.of())).hasMessageContaining(mountPoint + " is mounted");
    }

    @ParameterizedTest
    @CsvSource({"opt/tidemark/config/server.properties", "tmp/server.properties"})
    void aFileAtAnUnreadPathIsRefusedUnlessItMayBeInUse(String file) throws Exception {
        mount("/settings", file, "ext4");
        assertThatThrownBy(() -> lines(Map.of("KAFKA_NODE_ID", "3")))
                .hasMessageContainingAll(file, "/mnt/shared/config/server.properties");
        assertThat(lines(Map.of("KAFKA_NODE_ID", "${file:" + root.resolve(file) + ":id}"))).hasSize(2);
        write("mnt/shared/config/server.properties", "node.id=2");
        assertThat(lines(Map.of())).contains("node.id=2");
    }

    @ParameterizedTest
    @CsvSource({"data, data", "var/lib/kafka, var/lib/kafka", "var/lib/tidemark, var/lib/tidemark/data"})
    void noEmptyNodeStartsBesideDataAtAnotherPath(String mountPoint, String directory) throws Exception {
        mount(NAMED, mountPoint, "ext4");
        write(directory + "/meta.properties", "");
        String path = root.resolve(directory).toString();

        assertThatThrownBy(() -> lines(Map.of())).hasMessageContainingAll(path, "KAFKA_LOG_DIRS");
        assertThat(lines(Map.of("KAFKA_LOG_DIRS", "/new"))).contains("log.dirs=/new");
        assertThat(lines(Map.of("KAFKA_METADATA_LOG_DIR", path))).hasSize(2);
        write(OWN + "/meta.properties", "");
        assertThat(lines(Map.of())).contains("log.dirs=" + root.resolve(OWN));
    }

    @Test
    void storesAndPasswordsComeFromTheFolderOfSecrets() throws Exception {
        write("etc/kafka/secrets/password", "a\\b\r\n");
        assertThat(lines(
                Map.of("KAFKA_SSL_KEYSTORE_FILENAME", "node.jks", "KAFKA_SSL_KEY_CREDENTIALS", "password")))
                .hasSize(3).contains("ssl.keystore.location=" + root + "/etc/kafka/secrets/node.jks",
                        "ssl.key.password=a\\\\b");
        assertThatThrownBy(() -> lines(Map.of("KAFKA_SSL_KEY_CREDENTIALS", "hunter2")))
                .hasMessageStartingWith("KAFKA_SSL_KEY_CREDENTIALS must name a file")
                .hasMessageNotContaining("hunter2");
    }

    @Test
    void listenersFollowTheAdvertisedOnesUnlessTheDefaultServesThem() throws Exception {
        assertThat(lines(Map.of("KAFKA_ADVERTISED_LISTENERS", "PLAINTEXT://a:1,HOST://[::1]:2")))
                .contains("listeners=PLAINTEXT://0.0.0.0:1,HOST://0.0.0.0:2");
        assertThat(lines(Map.of("KAFKA_ADVERTISED_LISTENERS", "PLAINTEXT://a:1"))).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({"var/lib/kafka/data, var/lib/kafka/data", "var/lib/kafka, var/lib/kafka/data",
        "tmp/kraft-combined-logs, tmp/kraft-combined-logs", "var/lib/tidemark, var/lib/tidemark",
        "bitnami, bitnami/kafka/data", "bitnami/kafka, bitnami/kafka/data"})
    void aNewNodeUsesTheVolume(String mountPoint, String expected) throws Exception {
        mount(NAMED, mountPoint, "ext4");
        assertThat(data().choose()).isEqualTo(root.resolve(expected));
        assertThat(data().warning(data().choose())).isEmpty();
    }

    @Test
    void temporaryMountsAreNoVolumes() throws Exception {
        mount("/", KAFKAS, "tmpfs");
        mount("/tmp", "tmp", "ext4");
        assertThat(data().choose()).isEqualTo(root.resolve(OWN));
        assertThat(data().warning(data().choose()).orElseThrow()).endsWith("mount that there");
    }

    /** Earlier images ignored that volume, and compose passes the anonymous one on to the next container. */
    @Test
    void existingDataIsNotHiddenByAVolumeOrChosenByChance() throws Exception {
        mount(NAMED, KAFKAS, "ext4");
        write(OWN + "/meta.properties", "");
        assertThat(data().choose()).isEqualTo(root.resolve(OWN));
        assertThat(data().warning(data().choose()).orElseThrow())
                .contains("to the volume at " + root.resolve(KAFKAS));

        write(KAFKAS + "/meta.properties", "");
        assertThatThrownBy(data()::choose).hasMessageContaining("set KAFKA_LOG_DIRS");
    }

    @Test
    void kafkasDataIsChosenForTheNodeToRefuseUnlessOursIsBesideIt() throws Exception {
        mount(NAMED, KAFKAS, "ext4");
        write(KAFKAS + "/__cluster_metadata-0/quorum-state", "");
        assertThat(data().choose()).isEqualTo(root.resolve(KAFKAS));
        write(OWN + "/meta.properties", "");
        assertThat(data().choose()).isEqualTo(root.resolve(OWN));
        assertThat(data().warning(data().choose()).orElseThrow()).as("no advice to overwrite")
                .doesNotContain(KAFKAS);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            KAFKA_CFG_NUM_PARTITIONS | 3 | num.partitions=3
            KAFKA_NUM_PARTITIONS | 3 | num.partitions=3
            KAFKA_CFG_LISTENER_NAME_SASL_SSL_SSL_CLIENT_AUTH | none | listener.name.sasl_ssl.ssl.client.auth=none
            KAFKA_INITIAL_CONTROLLERS | 0@a:93:x-1,1@[::1]:93:y_2 | controller.quorum.voters=0@a:93,1@[::1]:93
            """)
    void bitnamisVariablesSetKeys(String variable, String value, String line) throws Exception {
        assertThat(lines(Map.of(variable, value, "KAFKA_CFG_NODE_ID", "0", "KAFKA_KRAFT_CLUSTER_ID", "c",
                "KAFKA_ENABLE_KRAFT", "yes"))).hasSize(3).contains(line, "node.id=0");
    }

    @Test
    void twoVariablesForOneKeyMustAgree() throws Exception {
        assertThat(lines(Map.of("KAFKA_CFG_NODE_ID", "0", "KAFKA_NODE_ID", "0"))).contains("node.id=0");
        assertThatThrownBy(() -> lines(Map.of("KAFKA_CFG_NODE_ID", "0", "KAFKA_NODE_ID", "1")))
                .hasMessageStartingWith("KAFKA_CFG_NODE_ID and KAFKA_NODE_ID");
    }

    @ParameterizedTest
    @CsvSource({"KAFKA_CLIENT_USERS", "KAFKA_CLIENT_PASSWORDS_FILE", "KAFKA_TLS_CLIENT_AUTH",
        "KAFKA_TLS_OUTSIDE_CLIENT_AUTH", "KAFKA_MOUNTED_CONF_DIR"})
    void bitnamisOwnRestrictionsAreRefused(String variable) throws Exception {
        assertThatThrownBy(() -> lines(Map.of(variable, "sesame"))).hasMessageStartingWith(variable)
                .hasMessageNotContaining("sesame");
        assertThat(lines(Map.of(variable, ""))).isNotEmpty();
    }

    @ParameterizedTest
    @CsvSource({"KAFKA_CONTROLLER_PASSWORD, JAAS", "KAFKA_TLS_TRUSTSTORE_FILE, stores",
        "KAFKA_NODE_ID_COMMAND, result", "KAFKA_CLUSTER_ID_FILE, without _FILE",
        "KAFKA_ZOOKEEPER_CONNECT, cluster of its own"})
    void whatOnlyBitnamisImageCouldApplyIsRefusedBesideItsVariables(String variable, String advice)
            throws Exception {
        assertThatThrownBy(() -> lines(Map.of(variable, "x", "KAFKA_CFG_NODE_ID", "0")))
                .hasMessageContaining(advice);
        assertThat(lines(Map.of(variable, "x", "KAFKA_NODE_ID", "0"))).contains("node.id=0");
    }

    @Test
    void bitnamisDefaultOfClientCertificatesIsNotDroppedSilently() throws Exception {
        String store = "KAFKA_CFG_SSL_KEYSTORE_LOCATION";
        assertThatThrownBy(() -> lines(Map.of(store, "/a")))
                .hasMessageContaining("KAFKA_CFG_SSL_CLIENT_AUTH");
        assertThat(lines(Map.of(store, "/a", "KAFKA_CFG_SSL_CLIENT_AUTH", "none"))).hasSize(3);
        assertThat(lines(Map.of("KAFKA_SSL_KEYSTORE_LOCATION", "/a", "KAFKA_CFG_NUM_PARTITIONS", "3")))
                .hasSize(3);
    }

    @Test
    void bitnamisScriptsAndFileAreNeverIgnored() throws Exception {
        mount("/acls.sh", "docker-entrypoint-initdb.d/acls.sh", "ext4");
        assertThatThrownBy(() -> lines(Map.of("KAFKA_CFG_NODE_ID", "0")))
                .hasMessageContaining("does not run");
        write("bitnami/kafka/config/server.properties", "listeners=SSL://:9092");
        assertThatThrownBy(() -> lines(Map.of())).hasMessageContaining("does not run");
        mounts.setLength(0);
        assertThat(lines(Map.of())).contains("listeners=SSL://:9092");
    }

    @Test
    void dataOfAnImageThatIgnoredBitnamisSettingsIsNotLeftBehind() throws Exception {
        mount(NAMED, "bitnami", "ext4");
        write(OWN + "/meta.properties", "");
        String moved = root.resolve("bitnami/logs").toString();

        assertThat(lines(Map.of("KAFKA_CFG_NODE_ID", "1"))).contains("log.dirs=" + root.resolve(OWN));
        assertThatThrownBy(() -> lines(Map.of("KAFKA_CFG_LOG_DIRS", moved))).hasMessageContainingAll(OWN,
                moved);
        assertThat(lines(Map.of("KAFKA_LOG_DIRS", moved))).contains("log.dirs=" + moved);
        write("bitnami/kafka/config/server.properties", "log.dirs=" + moved);
        assertThatThrownBy(() -> lines(Map.of())).hasMessageContainingAll(OWN, moved);
        write("bitnami/logs/meta.properties", "");
        assertThat(lines(Map.of())).contains("log.dirs=" + moved);
    }

    private void mount(String source, String target, String type) {
        mounts.append(
                "2 1 8:1 %s %s rw master:1 - %s none rw\n".formatted(source, root.resolve(target), type));
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), text);
    }

    private DataDirectory data() {
        return new DataDirectory(root, Mounts.parse(mounts.toString()));
    }

    private ContainerSettings settings(Map<String, String> variables) {
        return new ContainerSettings(root, new KafkaVariables(variables), data());
    }

    private List<String> lines(Map<String, String> variables) throws CommandException {
        return settings(variables).toText().lines().toList();
    }
}
