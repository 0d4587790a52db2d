package io.tidemark.deploy.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostChecksTest {
    private static final int NOBODY = 65_534;

    private final Properties system = new Properties();
    private final Path directory;

    HostChecksTest(@TempDir Path directory) {
        this.directory = directory;
        system.setProperty("java.io.tmpdir", directory.toString());
    }

    private List<String> warnings() {
        return new HostChecks(system, false).warnings(List.of(directory, directory.resolve("new")));
    }

    @Test
    void aUsualMachineGetsNoWarningAndKeepsNoProbe() {
        system.setProperty("user.name", System.getProperty("user.name"));

        assertThat(warnings()).isEmpty();
        assertThat(directory).isEmptyDirectory();
    }

    @ParameterizedTest
    @CsvSource({"/tmp/logs, true, 1", "/var/tmp, true, 1", "/tmp/logs, false, 0", "/tmp2, true, 0"})
    void aServiceIsWarnedOfTemporaryData(Path data, boolean isService, int warnings) {
        assertThat(new HostChecks(system, isService).warnings(List.of(data))).hasSize(warnings)
                .allMatch(each -> each.startsWith(data + " is temporary"));
    }

    @Test
    void theUnitDoesNotDeleteTemporaryDataAtEachStop() {
        assertThat(Path.of("src/main/dist/systemd/tidemark.service")).content().doesNotContain("PrivateTmp=");
    }

    @Test
    void theUnitAllowsTheCallsForThePageCache() {
        assertThat(Path.of("src/main/dist/systemd/tidemark.service")).content()
                .containsPattern("(?m)^SystemCallFilter=@.* mincore").doesNotContain("RestrictSUIDSGID=");
    }

    @Test
    void rootIsWarnedOfTheDirectoryOfAnotherUser() throws IOException {
        Path data = Files.createDirectory(directory.resolve("my data"));
        if (Files.getAttribute(data, "unix:uid").equals(0))
            Files.setAttribute(data, "unix:uid", NOBODY);
        system.setProperty("user.name", "root");

        assertThat(new HostChecks(system, false).warnings(List.of(data))).singleElement().asString()
                .endsWith("chown -R " + Files.getOwner(data).getName() + ": '" + data + "'");
    }

    @Test
    void eachCodecNeedsADirectoryOrAnInstalledLibrary() {
        system.setProperty("java.io.tmpdir", directory.resolve("missing").toString());
        assertThat(warnings()).hasSize(2);

        system.setProperty("ZstdTempFolder", directory.toString());
        assertThat(warnings()).singleElement().asString().contains("snappy", "-Djava.io.tmpdir");

        system.setProperty("org.xerial.snappy.use.systemlib", "true");
        assertThat(warnings()).isEmpty();
    }
}
