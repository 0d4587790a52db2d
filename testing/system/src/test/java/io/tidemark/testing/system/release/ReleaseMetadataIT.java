package io.tidemark.testing.system.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testing.cluster.ChosenServers;
import io.tidemark.testing.cluster.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares what a release states about itself with the build. */
class ReleaseMetadataIT {
    private static final Path LICENCES = ChosenServers.INSTALLATION.resolve("licenses");

    @Test
    void everyShippedJarHasALicence() throws IOException {
        List<String> names = column(1);

        assertThat(jars().filter(jar -> names.stream().noneMatch(name -> covers(name, jar))))
                .as("jars without a row in deploy/app/src/main/dist/licenses/README.md").isEmpty();
    }

    @Test
    void everyListedJarIsShipped() throws IOException {
        assertThat(column(1)).allMatch(name -> jars().anyMatch(jar -> covers(name, jar)));
    }

    @Test
    void everyLicenceHasItsText() throws IOException {
        assertThat(column(2)).isNotEmpty()
                .allSatisfy(licence -> assertThat(LICENCES.resolve(licence + ".txt")).isNotEmptyFile());
    }

    @Test
    void theChartHasTheVersionOfTheProduct() throws IOException {
        assertThat(Files.readAllLines(ReleaseFiles.ROOT.resolve("deploy/helm/tidemark/Chart.yaml")))
                .contains("version: " + ReleaseFiles.VERSION, "appVersion: " + ReleaseFiles.VERSION);
    }

    private static boolean covers(String name, String jar) {
        return jar.matches(name.replace("*", ".+") + "(-\\d.*)?\\.jar");
    }

    private static Stream<String> jars() {
        return Command.entries(ChosenServers.INSTALLATION.resolve("lib")).stream()
                .map(file -> file.getFileName().toString()).filter(name -> name.endsWith(".jar"));
    }

    /** Returns the comma-separated entries in a column of the table of licences, counted from 1. */
    private static List<String> column(int number) throws IOException {
        return Files.readAllLines(LICENCES.resolve("README.md")).stream()
                .filter(line -> line.startsWith("| `"))
                .flatMap(row -> Stream.of(row.split("\\|")[number].split(",")))
                .map(entry -> entry.replace("`", "").strip()).toList();
    }
}
