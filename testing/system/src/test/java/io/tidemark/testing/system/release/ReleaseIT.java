package io.tidemark.testing.system.release;

import static io.tidemark.testing.system.release.ReleaseFiles.QUICKSTART_PASSED;
import static io.tidemark.testing.system.release.ReleaseFiles.output;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tidemark.sim.Campaign;
import io.tidemark.testing.cluster.Command;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Installs the archive, the image and the Debian package. */
@Tag(Campaign.RELEASE)
@Campaign.Only
class ReleaseIT {
    private static final String UNPACK = "mkdir /opt/tidemark; tar xzf tidemark-" + ReleaseFiles.VERSION
            + ".tar.gz --strip-components=1 -C /opt/tidemark";
    private static final String INSTALL = "dpkg --install tidemark_*.deb";
    private static final String UPGRADE = "dpkg --force-confold --install /tmp/next.deb";
    private static final String READ_NOTICES = "cat %s/licenses/{README.md,kafka-clients-*/NOTICE}";
    /** The container has no systemd, so this runs the command of the unit. */
    private static final String START_NODE = """
            runuser -u tidemark -- $(sed -n 's/^ExecStart=//p' /lib/systemd/system/tidemark.service) &> /tmp/log &
            timeout 120 sh -c 'until tidemark-health; do sleep 1; done' || { cat /tmp/log; exit 1; }""";
    private static final String STOP_NODE = """
            node=$(pgrep --euid tidemark java)
            kill $node
            timeout 60 tail --pid $node --follow /dev/null""";
    private static final String BUILD_NEXT_VERSION = """
            dpkg-deb --raw-extract tidemark_*.deb /tmp/next
            sed -i 's/^Version: .*/&+next/' /tmp/next/DEBIAN/control
            echo '# next' | tee --append /tmp/next/etc/tidemark/{server.properties,environment}
            dpkg-deb -Znone --build /tmp/next""";

    private InstallationHost host;

    @BeforeEach
    void startHost() throws Exception {
        host = InstallationHost.start();
    }

    @AfterEach
    void removeHost() throws Exception {
        host.remove();
    }

    @Test
    void everyFileHasItsChecksum() throws Exception {
        assertThat(host.shell("sha256sum --check SHA256SUMS")).hasLineCount(5);
        assertThat(Command.entries(ReleaseFiles.folder())).hasSize(6);
    }

    @Test
    void theSbomListsTheJarsOfTheArchiveAndTheLibrariesInThem() throws Exception {
        host.shell(UNPACK);
        JsonNode sbom = new ObjectMapper().readTree(host.shell("cat *.cdx.json"));
        List<String> jars = host.shell("sha256sum /opt/tidemark/lib/*.jar | cut -c -64").lines().toList();

        assertThat(sbom.findValuesAsText("content")).containsAll(jars);
        assertThat(sbom.get("components")).as("all jars but the program's").hasSize(jars.size() - 1);
        assertThat(sbom.findValuesAsText("purl")).map(purl -> purl.split("@")[0])
                .contains("pkg:maven/com.alipay.sofa/jraft-core", "pkg:npm/htmx.org", "pkg:npm/uplot");
    }

    @Test
    void theArchiveRunsTheQuickstart() throws Exception {
        host.shell(UNPACK);

        assertThat(host.shell("runuser -u nobody /opt/tidemark/bin/tidemark quickstart"))
                .contains(QUICKSTART_PASSED);
        host.shell(READ_NOTICES.formatted("/opt/tidemark"));
    }

    @Test
    void theImageRunsTheQuickstart() throws Exception {
        String image = ReleaseFiles.loadImage();

        assertThat(output("docker", "run", "--rm", "--network", "none", image, "quickstart"))
                .contains(QUICKSTART_PASSED);
        output("docker", "run", "--rm", image, "bash", "-c", READ_NOTICES.formatted("/opt/tidemark"));
    }

    @Test
    void thePackageRunsTheQuickstartWithCachesOfTheInstalledJava() throws Exception {
        host.shell(INSTALL);
        host.shell("/usr/share/tidemark/bin/make-class-cache");

        assertThat(host.shell("TIDEMARK_OPTS=-verbose:class runuser -u nobody -- tidemark --version"))
                .contains("io.tidemark.deploy.Tidemark source: shared objects file");
        assertThat(host.shell("runuser -u nobody tidemark quickstart")).contains(QUICKSTART_PASSED);
        host.shell(READ_NOTICES.formatted("/usr/share/tidemark"));
        host.shell("dpkg --remove tidemark; test ! -e /usr/share/tidemark");
    }

    @Test
    void recordsOutliveAnUpgradeARemovalAndAPurgeOfThePackage() throws Exception {
        host.shell(INSTALL);
        assertThat(host.shell("ls -A /var/lib/tidemark")).isEmpty();
        // Without log.dirs the data must be in the same place.
        host.shell("sed -i 's/^log.dirs=.*/# edited/' /etc/tidemark/server.properties");
        host.shell(START_NODE);
        host.shell("tidemark topics create kept; echo precious | tidemark produce kept");

        host.shell(BUILD_NEXT_VERSION);
        assertRefusedWhileTheNodeRuns(UPGRADE);
        assertRefusedWhileTheNodeRuns("dpkg --remove tidemark");
        host.shell(STOP_NODE);
        host.shell(UPGRADE);
        assertThat(host.attempt("pgrep java").out()).isEmpty();
        assertThat(
                host.shell("stat --format '%U:%G %a' /etc/tidemark/{server.properties,environment} | uniq"))
                .isEqualTo("root:tidemark 640");

        host.shell("dpkg --remove tidemark");
        assertThat(host.shell("cat /etc/tidemark/server.properties")).contains("# edited");
        host.shell("dpkg --purge tidemark; test ! -e /etc/tidemark");

        host.shell(INSTALL);
        host.shell(START_NODE);
        assertThat(host.shell("tidemark consume kept --until-end")).contains("precious");
    }

    private void assertRefusedWhileTheNodeRuns(String command) throws Exception {
        Command.Ended ended = host.attempt(command);

        assertThat(ended.exitCode()).isNotZero();
        assertThat(ended.err()).contains("systemctl stop tidemark");
        assertThat(host.shell("dpkg --status tidemark")).contains("ok installed").doesNotContain("+next");
        host.shell("tidemark-health live");
    }
}
