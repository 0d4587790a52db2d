package io.tidemark.deploy.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.admin.cluster.PropertiesFile;
import io.tidemark.common.metadata.record.ScramCredentialChanged;
import io.tidemark.common.system.OsDisk;
import io.tidemark.controller.identity.InitialUsers;
import io.tidemark.replication.directory.MetaProperties;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Formats the directories of nodes that are not started. */
class KafkaStorageTest {
    private static final String ID = "4L6g3nShT-eMCtK--X86sw";

    @TempDir
    Path directory;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @Test
    void allDirectoriesGetTheClusterIdAndIdsOfTheirOwn() throws Exception {
        Path file = node("log.dirs=%1$s/a,%1$s/b\nmetadata.log.dir=%1$s/m\n".formatted(directory));
        assertThat(format(file, "--standalone")).isZero();
        assertThat(out.toString()).hasLineCount(3)
                .contains("Formatted " + directory.resolve("a") + " for node 7");
        assertThat(Stream.of("a", "b", "m").map(this::identity))
                .allMatch(identity -> identity.clusterId().equals(ID) && identity.nodeId() == 7)
                .doesNotHaveDuplicates();
    }

    @Test
    void aFormattedDirectoryKeepsItsIdentity() throws Exception {
        Path file = node("log.dirs=" + directory.resolve("a"));
        format(file);
        MetaProperties before = identity("a");
        assertThat(format(file)).isEqualTo(1);
        assertThat(err.toString()).contains("is already formatted; --ignore-formatted");
        assertThat(format(file, "--ignore-formatted")).isZero();
        assertThat(identity("a")).isEqualTo(before);
    }

    @Test
    void noDirectoryIsFormattedIfOneBelongsToAnotherNode() throws Exception {
        Files.createDirectory(directory.resolve("b"));
        new MetaProperties(8, ID, null).write(OsDisk.INSTANCE, directory.resolve("b"));
        Path file = node("log.dirs=%1$s/a,%1$s/b\n".formatted(directory));
        assertThat(format(file, "-g")).isEqualTo(1);
        assertThat(err.toString()).contains("b belongs to node 8 of cluster " + ID);
        assertThat(directory.resolve("a")).doesNotExist();
    }

    @Test
    void logsWithoutAnIdentityAreLeftAlone() throws Exception {
        Files.createDirectories(directory.resolve("a/orders-0"));
        assertThat(format(node("log.dirs=" + directory.resolve("a")))).isEqualTo(1);
        assertThat(err.toString()).contains("has data, but no meta.properties");
    }

    @Test
    void theControllersOfTheFileCount() throws Exception {
        Path file = node("log.dirs=%s/a\ncontroller.quorum.bootstrap.servers=a:1,b:2\n".formatted(directory));
        assertThat(format(file, "--initial-controllers", "7@a:1:" + ID + ",8@c:3:" + ID)).isEqualTo(1);
        assertThat(err.toString()).contains("set controller.quorum.bootstrap.servers=a:1,c:3");
        assertThat(format(file, "--standalone")).isZero();
        assertThat(err.toString())
                .contains("--standalone has no effect: the node's file names 2 controllers");
    }

    @Test
    void aClusterIdThatNoDirectoryCanHaveIsRefused() throws Exception {
        Path file = node("log.dirs=" + directory.resolve("a"));
        assertThat(run("format", "-c", file.toString(), "-t", "two words")).isEqualTo(1);
        assertThat(err.toString()).contains("cluster id 'two words'");
        assertThat(directory.resolve("a")).doesNotExist();
    }

    @Test
    void theFirstUsersAreStoredAsHashes() throws Exception {
        Path file = node("log.dirs=" + directory.resolve("a"));
        assertThat(format(file, "--add-scram", "SCRAM-SHA-512=[name=admin,password=a=secret]", "-S",
                "SCRAM-SHA-256=[name=ann,iterations=8192,salt=\"N3E=\",saltedpassword=\"YCE=\"]")).isZero();

        List<ScramCredentialChanged> users = InitialUsers.read(PropertiesFile.readNode(file), OsDisk.INSTANCE)
                .credentials();
        assertThat(users).extracting(ScramCredentialChanged::getUser).containsExactly("admin", "ann");
        ScramCredentialChanged admin = users.getFirst();
        ScramFormatter formatter = new ScramFormatter(ScramMechanism.SCRAM_SHA_512);
        byte[] salted = formatter.saltedPassword("a=secret", admin.getSalt().toByteArray(),
                admin.getIterations());
        assertThat(admin.getServerKey().toByteArray()).isEqualTo(formatter.serverKey(salted));
        assertThat(users.getLast().getIterations()).isEqualTo(8192);
        assertThat(out + "" + err).doesNotContain("secret");
    }

    @Test
    void anotherFormatReplacesTheFirstUsersUntilTheNodeIsInACluster() throws Exception {
        Path file = node("log.dirs=" + directory.resolve("a"));
        format(file, "-S", "SCRAM-SHA-512=[name=admin,password=x]");
        assertThat(format(file, "-g", "-S", "SCRAM-SHA-512=[name=root,password=x]")).isZero();
        Path metadataLog = Files.createDirectories(directory.resolve("a/__cluster_metadata-0"));
        Files.writeString(metadataLog.resolve("1.log"), "entries");
        assertThat(format(file, "-g", "-S", "SCRAM-SHA-512=[name=late,password=x]")).isZero();

        assertThat(err.toString()).contains("the node is in a cluster");
        assertThat(InitialUsers.read(PropertiesFile.readNode(file), OsDisk.INSTANCE).credentials())
                .extracting(ScramCredentialChanged::getUser).containsExactly("root");
    }

    @Test
    void aWrongUserIsRefusedWithoutShowingThePassword() throws Exception {
        Path file = node("log.dirs=" + directory.resolve("a"));
        for (String wrong : List.of("SCRAM-SHA-512=[name=admin,password=se,cret]",
                "name=admin,password=secret",
                "SCRAM-SHA-1=[name=admin,password=secret]", "SCRAM-SHA-512=[password=secret]",
                "SCRAM-SHA-512=[name=j\u00f6rg,password=secret]",
                "SCRAM-SHA-512=[name=admin,password=secret,iterations=20000]"))
            assertThat(format(file, "--add-scram", wrong)).as(wrong).isEqualTo(1);
        assertThat(out + "" + err).doesNotContain("cret");
        assertThat(directory.resolve("a")).doesNotExist();
    }

    private Path node(String settings) throws IOException {
        return Files.writeString(directory.resolve("server.properties"),
                "node.id=7\nprocess.roles=broker,controller\n" + settings);
    }

    private MetaProperties identity(String name) {
        try {
            return Objects.requireNonNull(MetaProperties.read(OsDisk.INSTANCE, directory.resolve(name)));
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    private int format(Path file, String... options) {
        return run(Stream.concat(Stream.of("format", "-c", file.toString(), "-t", ID), Arrays.stream(options))
                .toArray(String[]::new));
    }

    private int run(String... arguments) {
        return new CommandLine(KafkaStorage.class).setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true)).setExecutionExceptionHandler((failure, command, _) -> {
                    command.getErr().println(failure.getMessage());
                    return 1;
                }).execute(arguments);
    }
}
