package io.tidemark.testing.system.kubernetes;

import static io.tidemark.testing.system.kubernetes.KubernetesTestbed.await;
import static io.tidemark.testing.system.kubernetes.KubernetesTestbed.output;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testing.cluster.Command;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Installs each variant in the chart's {@code ci} folder on a control plane without nodes, where no hook can run. */
class ChartInstallIT {
    private static final Path VARIANTS = HelmRelease.CHART.resolve("ci");
    private static final String SUFFIX = "-values.yaml";

    private static KubernetesTestbed testbed;

    @BeforeAll
    static void startControlPlane(@TempDir Path directory) throws Exception {
        testbed = new KubernetesTestbed(directory);
        testbed.up("--no-node");
    }

    @AfterAll
    static void stopControlPlane() throws Exception {
        testbed.down();
    }

    static Stream<String> variants() {
        return Command.entries(VARIANTS).stream().map(each -> each.getFileName().toString())
                .filter(each -> each.endsWith(SUFFIX)).map(each -> each.replace(SUFFIX, ""));
    }

    @ParameterizedTest
    @MethodSource("variants")
    void aVariantInstallsAndUpgradesAndItsPodsAreAdmitted(String variant) throws Exception {
        HelmRelease release = new HelmRelease(testbed, variant);
        release.createNamespace();
        assertAccepted(
                release.install("--no-hooks", "--values", VARIANTS.resolve(variant + SUFFIX).toString()));
        int pods = release.get("statefulsets", ".items[*].spec.replicas").stream().mapToInt(Integer::parseInt)
                .sum();
        await(pods + " pods exist", () -> release.get("pods", ".items[*].metadata.name").size() == pods);

        assertAccepted(release.upgrade("--no-hooks", "--set", "image.tag=next,brokers.replicas=5"));
        await("a new pod has the new image", () -> release.get("pods", ".items[*].spec.containers[0].image")
                .stream().anyMatch(each -> each.endsWith(":next")));

        await("the hooks have a service account",
                () -> release.get("serviceaccounts", ".items[*].metadata.name").contains("default"));
        release.kubectl("create", "--dry-run=server", "--warnings-as-errors", "--filename", "-")
                .output(output(release.helm("get", "hooks", "tidemark")));
        // Frees the node ports for other variants.
        output(release.kubectl("delete", "services", "--all"));
    }

    @Test
    void theNamespaceRefusesAPodThatIsNotRestricted() throws Exception {
        HelmRelease release = new HelmRelease(testbed, "unrestricted");
        release.createNamespace();
        output(release.install("--no-hooks", "--set", "pods.securityContext.runAsNonRoot=false"));
        await("a pod is refused",
                () -> output(release.kubectl("get", "events")).contains("violates PodSecurity"));
        assertThat(release.get("pods", ".items[*].metadata.name")).isEmpty();
    }

    /** The API server only warns about a template whose pods it would refuse. */
    private static void assertAccepted(Command helm) throws Exception {
        Command.Ended ended = helm.run(KubernetesTestbed.PATIENCE);
        assertThat(ended.exitCode()).as(ended.err()).isZero();
        assertThat(ended.err()).doesNotContain("PodSecurity", "unknown field");
    }
}
