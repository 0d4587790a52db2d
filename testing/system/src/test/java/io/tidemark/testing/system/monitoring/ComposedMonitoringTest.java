package io.tidemark.testing.system.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks that Prometheus and Grafana of the compose file find their files and each other. */
class ComposedMonitoringTest {
    private static final Path DEPLOY = Path.of(System.getProperty("tidemark.root", "../.."), "deploy");
    private static final Pattern MOUNT = Pattern.compile("(?m)^ +- (\\./\\S+?):(/\\S+?)(?::ro)?$");
    private static final Pattern SERVICE = Pattern.compile("(?m)^  ([a-z0-9-]+):\n(?:    .*\n|\n)*");
    private static final Pattern SOURCE = Pattern
            .compile("\"datasource\": \\{\\s*\"type\": \"([^\"]*)\",\\s*\"uid\": \"([^\"]*)\"");

    private static String read(String file) throws IOException {
        return Files.readString(DEPLOY.resolve(file));
    }

    private static String service(String name) throws IOException {
        return SERVICE.matcher(read("docker-compose.yml")).results()
                .filter(each -> each.group(1).equals(name))
                .map(MatchResult::group).findFirst().orElseThrow();
    }

    @Test
    void eachMountedFileExists() throws IOException {
        List<String> files = MOUNT.matcher(read("docker-compose.yml")).results().map(each -> each.group(1))
                .toList();

        assertThat(files).hasSizeGreaterThanOrEqualTo(5)
                .allSatisfy(each -> assertThat(DEPLOY.resolve(each)).isRegularFile());
    }

    @Test
    void grafanaServesThisMachineAloneAndHasNoUserWithADefaultPassword() throws IOException {
        assertThat(service("grafana")).containsPattern("image: grafana/grafana:\\d+\\.\\d+\\.\\d+\n")
                .contains("127.0.0.1:${GRAFANA_PORT:-3000}:3000", "mem_limit:", "logging: *logging",
                        "GF_AUTH_ANONYMOUS_ORG_ROLE: Viewer",
                        "GF_SECURITY_DISABLE_INITIAL_ADMIN_CREATION: \"true\"");
    }

    @Test
    void grafanaFindsTheDashboardWhereItIsMounted() throws IOException {
        String directory = read("monitoring/grafana/dashboards.yml").lines()
                .filter(line -> line.contains(" path: ")).findFirst().orElseThrow().replaceAll(".*: ", "");

        assertThat(service("grafana")).contains(
                "./monitoring/grafana-dashboard.json:" + directory + "/tidemark.json:ro",
                "HOME_DASHBOARD_PATH: " + directory + "/tidemark.json");
    }

    /** The dashboard takes the default one of the kind that its variable names. */
    @Test
    void theDashboardTakesTheProvisionedDataSource() throws IOException {
        String dashboard = read("monitoring/grafana-dashboard.json");
        String source = read("monitoring/grafana/datasources.yml");

        assertThat(SOURCE.matcher(dashboard).results().toList()).hasSizeGreaterThan(30)
                .allSatisfy(each -> assertThat(each.group(1) + " " + each.group(2))
                        .isEqualTo("prometheus ${datasource}"));
        assertThat(dashboard)
                .containsPattern(
                        "\"name\": \"datasource\",[^}]*\"type\": \"datasource\",\\s*\"query\": \"prometheus\"");
        assertThat(source).contains("type: prometheus\n", "isDefault: true\n",
                "url: http://prometheus:9090\n");
        assertThat(service("prometheus")).contains(":9090\n");
    }
}
