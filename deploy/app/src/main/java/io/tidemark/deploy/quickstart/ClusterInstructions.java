package io.tidemark.deploy.quickstart;

import io.tidemark.common.admin.text.ShellWord;
import io.tidemark.deploy.security.ClusterFiles;
import java.io.PrintWriter;
import java.util.stream.Collectors;

/** Prints how to use, stop and remove a cluster that keeps running. */
final class ClusterInstructions {
    private ClusterInstructions() {}

    static void print(LocalCluster cluster, PrintWriter out) {
        String pids = cluster.nodes()
                .stream()
                .filter(LocalNode::isAlive)
                .map(each -> Long.toString(each.pid()))
                .collect(Collectors.joining(" "));
        String login = !cluster.isSecure() ? ""
                : " --command-config " + ShellWord.of(cluster.directory().resolve(ClusterFiles.ADMIN_FILE));
        out.printf("""

                The cluster goes on. Any Kafka client finds it at
                  %s
                and Kafka's own tools do, for example
                  kafka-topics.sh --bootstrap-server %s --describe --topic %s%s
                Its console is at
                  %s/console/
                Serializers and 'tidemark schemas' find its schema registry at
                  export TIDEMARK_REGISTRY=%s
                %sIts files, with what each node says in node-N/node.out:
                  %s
                To stop it, and then to remove it:
                  kill %s
                  rm -r %s
                """, cluster.bootstrapServers(), cluster.nodes().getFirst().address(), Topic.NAME, login,
                cluster.nodes().getFirst().registryUrl(), cluster.nodes().getFirst().registryUrl(),
                metrics(cluster), cluster.directory(), pids,
                ShellWord.of(cluster.directory()));
        out.flush();
    }

    private static String metrics(LocalCluster cluster) {
        String address = cluster.nodes().getFirst().metricsAddress();
        return address.isEmpty() ? ""
                : "Each node has metrics for Prometheus, node 1 at%n  http://%s/metrics%n"
                        .formatted(address);
    }
}
