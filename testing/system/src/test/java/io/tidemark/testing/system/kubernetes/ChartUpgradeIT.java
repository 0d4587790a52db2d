package io.tidemark.testing.system.kubernetes;

import static io.tidemark.testing.system.kubernetes.KubernetesTestbed.await;
import static io.tidemark.testing.system.kubernetes.KubernetesTestbed.output;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.Campaign;
import io.tidemark.testing.system.migration.Releases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Installs the previous release's chart and image, upgrades both, and then recovers a lost quorum with the manual's
 * commands. {@code -Dupgrade.from} names another commit, or the distribution in a clone.
 */
@Tag(Campaign.RELEASE)
@Campaign.Only
class ChartUpgradeIT {
    private static final String IMAGE = "localhost/tidemark-upgrade-" + ProcessHandle.current().pid();
    private static final Pattern SCRIPT = Pattern.compile("(?s)```bash\n(.*?)```");
    private static final String TIMEOUT = "--timeout=8m";

    private final List<String> written = new ArrayList<>();
    private KubernetesTestbed testbed;
    private HelmRelease release;

    @BeforeEach
    void startCluster(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        testbed = new KubernetesTestbed(directory);
        testbed.up();
        release = new HelmRelease(testbed, "default");
    }

    @AfterEach
    void stopCluster() throws Exception {
        testbed.down();
    }

    @Test
    void recordsOutliveAnUpgradeAndTheLossOfTwoVolumes() throws Exception {
        try {
            installPreviousRelease();
            writeAndReadAll("installed");
            upgrade();
            writeAndReadAll("upgraded");
            output(release.kubectl("delete", "pvc", "data-tidemark-0", "data-tidemark-2", "--wait=false"));
            recoverQuorum();
            writeAndReadAll("recovered");
        } finally {
            testbed.saveLogs();
        }
    }

    private void installPreviousRelease() throws Exception {
        Path clone = Releases.launcherOf(System.getProperty("upgrade.from", "")).resolveSibling("../../../..")
                .normalize();
        testbed.loadImage(clone, IMAGE + ":old");
        writeValues("old");
        output(release.helm("install", "tidemark", clone.resolve("deploy/helm/tidemark").toString(),
                "--values=my.yaml", "--wait", TIMEOUT));
    }

    /** With {@code --reuse-values}, the templates get none of the defaults that this release has added. */
    private void upgrade() throws Exception {
        testbed.loadImage(KubernetesTestbed.ROOT, IMAGE + ":new");
        writeValues("new");
        output(release.upgrade("--values=my.yaml", "--wait", TIMEOUT));
        assertThat(ofNodes(".spec.containers[0].image")).hasSize(3).containsOnly(IMAGE + ":new");
        output(release.tidemark("features", "upgrade"));
    }

    private void recoverQuorum() throws Exception {
        Files.createSymbolicLink(testbed.directory().resolve("deploy"),
                KubernetesTestbed.ROOT.resolve("deploy"));
        List<String> steps = stepsOfTheManual();
        runScript(steps.getFirst());
        await("all pods run", () -> ofNodes(".status.phase").equals(Collections.nCopies(3, "Running")));
        String listOfPods = steps.getFirst().lines().findFirst().orElseThrow();
        runScript(listOfPods + "\n" + steps.getLast());
        output(release.tidemark("quorum", "confirm", "--yes"));
    }

    private static List<String> stepsOfTheManual() throws IOException {
        String page = Files.readString(KubernetesTestbed.ROOT.resolve("docs/operations/quorum-recovery.md"));
        List<String> steps = SCRIPT.matcher(page).results().map(block -> block.group(1))
                .filter(script -> script.contains("kubectl"))
                .map(script -> script.replace("tidemark-VERSION.tgz", "deploy/helm/tidemark")).toList();
        assertThat(steps).hasSize(2);
        return steps;
    }

    private void runScript(String script) throws Exception {
        output(testbed.inside("bash", "-eo", "pipefail", "-c", script));
    }

    private List<String> ofNodes(String path) throws Exception {
        return release.get("pods", ".items[?(@.spec.subdomain=='tidemark-nodes')]" + path);
    }

    private void writeValues(String tag) throws IOException {
        Files.writeString(testbed.directory().resolve("my.yaml"), """
                image: {repository: %s, tag: %s}
                pods: {onePerMachine: false}
                brokers: {resources: {requests: {cpu: 250m}}}
                registry: {enabled: true}
                topics: [{name: orders, partitions: 1}]
                """.formatted(IMAGE, tag));
    }

    private void writeAndReadAll(String value) throws Exception {
        output(release.tidemark("cluster", "status", "--wait", "2m"));
        release.tidemark("produce", "orders").output(value + "\n");
        written.add(value);
        assertThat(output(release.tidemark("consume", "orders", "--until-end")).lines())
                .containsExactlyElementsOf(written);
        System.out.println(Instant.now() + " " + value);
    }
}
