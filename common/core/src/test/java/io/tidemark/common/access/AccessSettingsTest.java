package io.tidemark.common.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.config.ConfigException;
import io.tidemark.common.config.ConfigLoader;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.SecurityKeys;
import io.tidemark.common.system.OsDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AccessSettingsTest {
    private static final String STANDARD = "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer";

    @TempDir
    Path root;

    private NodeConfig config(String... lines) throws ConfigException, IOException {
        return load(lines).config();
    }

    private ConfigLoader.Loaded load(String... lines) throws ConfigException, IOException {
        String text = """
                process.roles=broker
                node.id=1
                listeners=PLAINTEXT://localhost:9092
                controller.quorum.voters=9@localhost:9093
                controller.listener.names=CONTROLLER
                log.dirs=/data
                """ + String.join("\n", lines);
        return new ConfigLoader(OsDisk.INSTANCE, root)
                .load(Files.writeString(root.resolve("server.properties"), text));
    }

    @Test
    void aNodeWithoutAnAuthorizerHasNone() throws ConfigException, IOException {
        assertThat(AccessSettings.of(config("allow.everyone.if.no.acl.found=true"))).isEmpty();
    }

    /** The name in a certificate contains commas and equals signs. */
    @Test
    void superUsersAreSeparatedBySemicolons() throws ConfigException, IOException {
        assertThat(AccessSettings.of(config(STANDARD, "super.users=User:root; User:CN=a:b,O=Sea ;;")))
                .contains(
                        new AccessSettings(
                                Set.of(new KafkaPrincipal("User", "root"),
                                        new KafkaPrincipal("User", "CN=a:b,O=Sea")),
                                false));
    }

    @Test
    void theAuthorizerOfZooKeeperIsRefusedInOneSentence() {
        assertThatThrownBy(() -> config("authorizer.class.name=kafka.security.authorizer.AclAuthorizer"))
                .isInstanceOf(ConfigException.class)
                .hasMessageContainingAll("authorizer.class.name", SecurityKeys.STANDARD_AUTHORIZER);
        assertThatThrownBy(() -> config(STANDARD, "super.users=root")).isInstanceOf(ConfigException.class)
                .hasMessageContaining("super.users");
    }

    @Test
    void aSuperUserThatNoClientCanBeCausesAWarning() throws ConfigException, IOException {
        for (String each : List.of("User:ann,User:bob", "User:ann User:bob", "user:ann", "User:",
                "User: ann"))
            assertThat(load(STANDARD, "super.users=User:root;" + each).warnings()).as(each)
                    .singleElement().asString().contains(each, "matches no client");
        assertThat(load(STANDARD, "super.users=User:root; User:CN=a,O=Sea;").warnings()).isEmpty();
    }
}
