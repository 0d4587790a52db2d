package io.tidemark.testing.system.kubernetes;

import static io.tidemark.testing.system.kubernetes.KubernetesTestbed.PATIENCE;
import static io.tidemark.testing.system.kubernetes.KubernetesTestbed.await;
import static io.tidemark.testing.system.kubernetes.KubernetesTestbed.output;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tidemark.sim.Campaign;
import io.tidemark.testing.cluster.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Operates a release with running pods under load. {@code -Dchart.set=KEY=VALUE,...} overrides values of the chart. */
@Tag(Campaign.RELEASE)
@Campaign.Only
class ChartOperationsIT {
    private static final String IMAGE = "localhost/tidemark-" + ProcessHandle.current().pid();
    private static final String ON_ONE_MACHINE = "pods.onePerMachine=false,brokers.resources.requests.cpu=250m";
    private static final String TIMEOUT = "--timeout=8m";
    private static final ObjectMapper JSON = new ObjectMapper();

    private KubernetesTestbed testbed;
    private HelmRelease release;

    @BeforeEach
    void startCluster(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        testbed = new KubernetesTestbed(directory);
        testbed.up();
        testbed.loadImage(KubernetesTestbed.ROOT, IMAGE + ":old", IMAGE + ":new");
        release = new HelmRelease(testbed, "operations");
        release.createNamespace();
    }

    @AfterEach
    void stopCluster() throws Exception {
        testbed.down();
    }

    @Test
    void noWriteFailsWhilePodsAreReplacedAddedAndRemoved() throws Exception {
        try {
            output(release.install("--set", ON_ONE_MACHINE, "--set",
                    "image.tag=old,image.repository=" + IMAGE,
                    "--set", System.getProperty("chart.set", "")));
            awaitPods(3);
            output(release.helm("test", "tidemark", TIMEOUT));
            operateUnderLoad();
        } finally {
            testbed.saveLogs();
        }
    }

    private void operateUnderLoad() throws Exception {
        try (BackgroundVerify verify = new BackgroundVerify(release)) {
            verify.awaitTopics();
            verify.step("rolling upgrade");
            upgradeImage();
            verify.step("deleted pod");
            deletePod(activeController());
            verify.step("deleted volume");
            deleteVolume(activeController());
            verify.step("evictions");
            evictTwoPods();
            verify.step("scaling up");
            scaleUp();
            verify.step("scaling down");
            scaleDown();
            verify.finish();
        }
    }

    private void upgradeImage() throws Exception {
        output(release.upgrade("--set", "image.tag=new", TIMEOUT));
        awaitPods(3);
        for (int id = 0; id < 3; id++)
            assertThat(release.get(pod(id), ".spec.containers[0].image")).containsExactly(IMAGE + ":new");
    }

    private void deletePod(int id) throws Exception {
        List<String> address = release.get(pod(id), ".status.podIP");
        Map<Integer, String> voters = directoriesOfVoters();
        output(release.kubectl("delete", pod(id)));
        awaitPods(3);
        assertThat(release.get(pod(id), ".status.podIP")).isNotEqualTo(address);
        assertThat(directoriesOfVoters()).isEqualTo(voters);
    }

    private void deleteVolume(int id) throws Exception {
        String directory = directoriesOfVoters().get(id);
        output(release.kubectl("delete", "pvc/data-tidemark-" + id, pod(id)));
        awaitPods(3);
        assertThat(directoriesOfVoters()).containsOnlyKeys(0, 1, 2).doesNotContainValue(directory);
    }

    /** The cordon keeps the first pod from returning before the second eviction. */
    private void evictTwoPods() throws Exception {
        output(release.kubectl("cordon", "node"));
        output(eviction(0));
        assertRefused(eviction(1), "disruption budget");
        await("the evicted pod is replaced",
                () -> release.get("pods", ".items[*].status.phase").contains("Pending"));
        output(release.kubectl("uncordon", "node"));
        awaitPods(3);
    }

    private Command eviction(int id) throws IOException {
        Path body = Files.writeString(testbed.directory().resolve("eviction.json"), """
                {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": "tidemark-%d"}}"""
                .formatted(id));
        return release.kubectl("create", "--filename", body.toString(), "--raw",
                "/api/v1/namespaces/%s/pods/tidemark-%d/eviction".formatted(release.namespace(), id));
    }

    private void scaleUp() throws Exception {
        List<String> uid = release.get(pod(2), ".metadata.uid");
        output(release.upgrade("--set", "brokers.replicas=4", TIMEOUT));
        awaitPods(4);
        assertThat(release.get(pod(2), ".metadata.uid")).as("scaling replaces no pod").isEqualTo(uid);
        output(release.tidemark("balance", "--yes"));
        assertThat(brokers()).hasSize(4).allMatch(each -> each.required("replicas").asInt() > 0);
    }

    private void scaleDown() throws Exception {
        Command toThree = release.upgrade("--set", "brokers.replicas=3", TIMEOUT);
        assertRefused(toThree, "tidemark brokers drain");
        assertThat(release.get("statefulset/tidemark", ".spec.replicas")).containsExactly("4");
        output(release.tidemark("brokers", "drain", "3"));
        output(toThree);
        awaitPods(3);
        assertThat(brokers()).hasSize(3);
        output(release.tidemark("cluster", "status", "--wait", "2m"));
    }

    /** Waits as long as a rolling update would before it stops the next pod. No container may have crashed. */
    private void awaitPods(int count) throws Exception {
        output(release.kubectl("rollout", "status", "statefulset/tidemark", TIMEOUT));
        await(count + " pods are available",
                () -> release.get("statefulset/tidemark", ".status['replicas','availableReplicas']")
                        .equals(Collections.nCopies(2, String.valueOf(count))));
        assertThat(release.get("pods", ".items[*].status.containerStatuses[*].restartCount"))
                .containsOnly("0");
    }

    private static void assertRefused(Command command, String reason) throws Exception {
        Command.Ended ended = command.run(PATIENCE);
        assertThat(ended.out() + ended.err()).contains(reason);
        assertThat(ended.exitCode()).isEqualTo(1);
    }

    private static String pod(int id) {
        return "pod/tidemark-" + id;
    }

    private int activeController() throws Exception {
        return quorum().required("leader").asInt();
    }

    private Map<Integer, String> directoriesOfVoters() throws Exception {
        Map<Integer, String> directories = new TreeMap<>();
        for (JsonNode node : quorum().required("nodes")) {
            if (!node.required("role").asText().equals("observer"))
                directories.put(node.required("node").asInt(), node.required("directoryId").asText());
        }
        return directories;
    }

    private JsonNode quorum() throws Exception {
        return JSON.readTree(output(release.tidemark("quorum", "describe", "--json")));
    }

    private List<JsonNode> brokers() throws Exception {
        return JSON.readerFor(JsonNode.class)
                .<JsonNode>readValues(output(release.tidemark("brokers", "list", "--json"))).readAll();
    }
}
