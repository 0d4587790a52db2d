package io.tidemark.testing.system.kubernetes;

import static io.tidemark.testing.system.kubernetes.KubernetesTestbed.output;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.Campaign;
import io.tidemark.testing.system.release.ReleaseFiles;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Installs the chart of {@code scripts/release}. */
@Tag(Campaign.RELEASE)
@Campaign.Only
class PackagedChartIT {
    @Test
    void theChartRunsTheImageOfItsReleaseAndPassesItsTest(@TempDir Path directory) throws Exception {
        String image = ReleaseFiles.loadImage();
        KubernetesTestbed testbed = new KubernetesTestbed(directory);
        try {
            testbed.up();
            testbed.copyImages(image);
            HelmRelease release = new HelmRelease(testbed, "packaged");
            release.createNamespace();

            output(release.helm("install", "tidemark", ReleaseFiles.file("*.tgz"), HelmRelease.OPEN, "--wait",
                    "--timeout=8m",
                    "--set",
                    "pods.onePerMachine=false,brokers.resources.requests.cpu=250m"));

            assertThat(output(release.helm("test", "tidemark"))).contains("Succeeded");
        } finally {
            testbed.down();
        }
    }
}
