package io.tidemark.testing.system.kubernetes;

import static io.tidemark.testing.system.kubernetes.KubernetesTestbed.await;
import static io.tidemark.testing.system.kubernetes.KubernetesTestbed.output;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.Campaign;
import io.tidemark.testing.cluster.Command;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Installs each variant in the chart's {@code ci} folder on a control plane without nodes, where no hook can run. */
@Tag(Campaign.CLIENTS)
@Campaign.Only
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

    /** The test reports the readiness of the pods, as a kubelet would. */
    @Test
    void theAdmissionPolicyPausesARollingUpdateWhileAnotherPodIsNotReady() throws Exception {
        HelmRelease release = new HelmRelease(testbed, "paused");
        release.createNamespace();
        output(release.install("--no-hooks", "--set", "admissionPolicy.enabled=true,pods.minReadySeconds=0"));
        await("the pods exist", () -> release.get("pods", ".items[*].metadata.name").size() == 3);
        setReady(release, 1);
        setReady(release, 2);
        await("the policies are in force",
                () -> !release.kubectl("scale", "statefulset/tidemark", "--replicas=4",
                        "--dry-run=server").run(KubernetesTestbed.PATIENCE).isGood());

        output(release.upgrade("--no-hooks", "--set", "image.tag=next"));
        await("a pod is deleted or kept",
                () -> updatedPods(release) > 0
                        || output(release.kubectl("get", "events")).contains("waits until all pods"));
        assertThat(updatedPods(release)).isZero();

        output(release.kubectl("delete", "pod/tidemark-0"));
        await("the unready pod is updated", () -> updatedPods(release) == 1);
        setReady(release, 0);
        await("the update continues", () -> updatedPods(release) == 2);
    }

    private static void setReady(HelmRelease release, int index) throws Exception {
        output(release.kubectl("patch", "pod/tidemark-" + index, "--subresource=status", "--patch", """
                {"status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}}"""));
    }

    private static long updatedPods(HelmRelease release) throws Exception {
        return release.get("pods", ".items[*].spec.containers[0].image").stream()
                .filter(each -> each.endsWith(":next")).count();
    }

    /** The API server only warns about a template whose pods it would refuse. */
    private static void assertAccepted(Command helm) throws Exception {
        Command.Ended ended = helm.run(KubernetesTestbed.PATIENCE);
        assertThat(ended.exitCode()).as(ended.err()).isZero();
        assertThat(ended.err()).doesNotContain("PodSecurity", "unknown field");
    }
}
