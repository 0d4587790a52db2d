package io.tidemark.deploy.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.config.ConfigException;
import io.tidemark.common.config.ConfigLoader;
import io.tidemark.common.system.OsDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SingleNodeHistoryTest {
    @TempDir
    Path directory;

    private SingleNodeHistory node(String... lines) throws IOException, ConfigException {
        Path file = Files.write(directory.resolve("server.properties"), List.of(lines));
        return new SingleNodeHistory(new StateFolder(directory.resolve("state")), file, Map.of(),
                new ConfigLoader(OsDisk.INSTANCE, directory).load(file).config());
    }

    private String logDirs(String name) {
        return "log.dirs=" + directory.resolve(name);
    }

    private Path storeData() throws IOException {
        return Files.createFile(Files.createDirectory(directory.resolve("disk")).resolve("meta.properties"));
    }

    @Test
    void aNodeWhoseFileHasLostItsDirectoriesDoesNotStartEmpty() throws Exception {
        storeData();
        node(logDirs("disk")).record(1);

        assertThatThrownBy(node()::check).hasMessageContaining("its data is in " + directory.resolve("disk"));
        assertThatCode(node(logDirs("other"))::check).doesNotThrowAnyException();
    }

    @Test
    void theFirstNodeOfAGrownClusterFormsNoSecondOneAfterTheLossOfItsDisk() throws Exception {
        Path data = storeData();
        SingleNodeHistory first = node(logDirs("disk"));
        first.record(1);
        first.record(3);
        assertThatCode(first::check).doesNotThrowAnyException();

        Files.delete(data);
        assertThatThrownBy(first::check).hasMessageContaining("controller.quorum.bootstrap.servers");
        assertThat(node(logDirs("disk"), "node.id=1", "process.roles=broker,controller",
                "listeners=PLAINTEXT://127.0.0.1:9092,CONTROLLER://127.0.0.1:9093",
                "controller.listener.names=CONTROLLER",
                "controller.quorum.bootstrap.servers=127.0.0.1:9193,127.0.0.1:9293").applies()).isFalse();
    }

    @Test
    void aNodeThatHasStayedAloneMayBeEmptied() throws Exception {
        Path data = storeData();
        node(logDirs("disk")).record(1);
        Files.delete(data);

        assertThatCode(node(logDirs("disk"))::check).doesNotThrowAnyException();
        assertThatCode(node()::check).doesNotThrowAnyException();
    }
}
