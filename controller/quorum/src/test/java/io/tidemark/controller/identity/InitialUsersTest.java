package io.tidemark.controller.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.config.ConfigLoader;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.metadata.record.ScramCredentialChanged;
import io.tidemark.common.system.OsDisk;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.apache.kafka.common.security.scram.ScramCredential;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InitialUsersTest {
    private static final byte[] BYTES = {1, 2, 3};

    @TempDir
    Path directory;

    private static ScramCredentialChanged credential(String user, int iterations) {
        return InitialUsers.credential(user, ScramMechanism.SCRAM_SHA_512,
                new ScramCredential(BYTES, BYTES, BYTES, iterations));
    }

    private NodeConfig config(String more) throws Exception {
        Path file = Files.writeString(directory.resolve("server.properties"),
                "node.id=1\nprocess.roles=broker,controller\nlog.dirs=" + directory.resolve("data") + "\n"
                        + more);
        return new ConfigLoader(OsDisk.INSTANCE, directory).load(file).config();
    }

    @Test
    void thoseOfTheNodesFileTakePrecedenceOverThoseOfTheDirectory() throws Exception {
        new InitialUsers(List.of(credential("ann", 4096), credential("bob", 4096)))
                .write(OsDisk.INSTANCE, directory.resolve("data"));
        String given = new InitialUsers(List.of(credential("bob", 8192))).toText();

        assertThat(InitialUsers.read(config("initial.scram.credentials=" + given), OsDisk.INSTANCE)
                .credentials())
                .containsExactly(credential("ann", 4096), credential("bob", 8192));
    }

    @Test
    void onlyTheOwnerMayReadTheFile() throws Exception {
        new InitialUsers(List.of(credential("ann", 4096))).write(OsDisk.INSTANCE, directory.resolve("data"));
        Path file = directory.resolve("data").resolve(InitialUsers.FILE_NAME);
        assertThat(Files.getPosixFilePermissions(file))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));

        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        InitialUsers.read(config(""), OsDisk.INSTANCE);
        assertThat(Files.getPosixFilePermissions(file))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void aNodeWithoutThemFormsAClusterWithoutUsers() throws Exception {
        assertThat(InitialUsers.read(config(""), OsDisk.INSTANCE).credentials()).isEmpty();
    }

    @Test
    void damagedOnesAreRefusedWithoutShowingThem() throws Exception {
        String cut = new InitialUsers(List.of(credential("ann", 4096))).toText().substring(0, 8);
        NodeConfig config = config("initial.scram.credentials=" + cut);

        assertThatThrownBy(() -> InitialUsers.read(config, OsDisk.INSTANCE))
                .isInstanceOf(IdentityRefused.class)
                .hasMessageContaining("initial.scram.credentials")
                .hasMessageNotContaining(cut);
    }
}
