package io.tidemark.testing.system.kubernetes;

import static io.tidemark.testing.system.kubernetes.KubernetesTestbed.output;

import io.tidemark.testing.cluster.Command;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The release "tidemark" of the chart, in a namespace that enforces the restricted pod standard. */
record HelmRelease(KubernetesTestbed testbed, String namespace) {
    /** Has no effect beside {@code auth.enabled}. */
    static final String OPEN = "--set=auth.allowUnauthenticated=true";
    static final Path CHART = KubernetesTestbed.ROOT.resolve("deploy/helm/tidemark");
    private static final Path LAUNCHER = Path.of(System.getProperty("tidemark.home", ""), "bin", "tidemark");

    void createNamespace() throws Exception {
        output(kubectl("create", "namespace", namespace));
        output(kubectl("label", "namespace", namespace, "pod-security.kubernetes.io/enforce=restricted",
                "pod-security.kubernetes.io/warn=restricted"));
    }

    Command install(String... options) {
        return helm("install", "tidemark", CHART.toString(), OPEN).with(options);
    }

    Command upgrade(String... options) {
        return helm("upgrade", "tidemark", CHART.toString(), "--reuse-values").with(options);
    }

    Command helm(String... words) {
        return testbed.inside("helm", "--namespace", namespace).with(words);
    }

    Command kubectl(String... words) {
        return testbed.inside("kubectl", "--namespace", namespace).with(words);
    }

    /** Returns a command of the distribution that connects through the bootstrap service. */
    Command tidemark(String... words) {
        return testbed.inside(LAUNCHER.toString()).with(words).withEnvironment(
                Map.of("TIDEMARK_BOOTSTRAP", "tidemark." + namespace + ".svc.cluster.local:9092"));
    }

    /** Returns the words that a JSONPath selects. */
    List<String> get(String resource, String path) throws Exception {
        return output(kubectl("get", resource, "--output", "jsonpath={" + path + "}")).replace(' ', '\n')
                .lines().toList();
    }
}
