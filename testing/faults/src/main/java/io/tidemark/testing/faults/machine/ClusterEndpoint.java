package io.tidemark.testing.faults.machine;

import io.tidemark.testing.cluster.CreatedTopics;
import io.tidemark.testing.cluster.RawKafkaClient;
import io.tidemark.testing.cluster.ServerCluster;
import java.io.IOException;
import java.io.StringWriter;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.stream.Collectors;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.jspecify.annotations.Nullable;

/** How clients reach one cluster of a run. In a run without security all users are the same. Thread-safe. */
public final class ClusterEndpoint {
    private final ServerCluster cluster;
    private final Hosts hosts;
    private final int firstMachine;
    private final @Nullable ClusterSecurity security;

    /** @param firstMachine the machine of node 1 */
    ClusterEndpoint(ServerCluster cluster, Hosts hosts, int firstMachine,
            @Nullable ClusterSecurity security) {
        this.cluster = cluster;
        this.hosts = hosts;
        this.firstMachine = firstMachine;
        this.security = security;
    }

    /** Writes the {@link #clientFile} of each user. */
    void writeClientFiles() throws IOException {
        for (ClusterUser user : ClusterUser.values()) {
            Properties settings = new Properties();
            settings.putAll(security().clientSettings(user));
            StringWriter text = new StringWriter();
            settings.store(text, null);
            hosts.shell(firstMachine, "printf %s \"$1\" > \"$2\"", text, clientFile(user));
        }
    }

    public ClusterSecurity security() {
        return Objects.requireNonNull(security, "The run is not secured");
    }

    /** The file of the machines with a user's settings, in a secured run. It fits all clusters of the run. */
    public String clientFile(ClusterUser user) {
        return hosts.shared().resolve(user.login() + ".properties").toString();
    }

    public List<Integer> brokers() {
        return cluster.brokers();
    }

    /** The bootstrap servers for clients on the machines. */
    public String bootstrapServers() {
        return cluster.bootstrapServers();
    }

    /** Returns the arguments of a command on the machines, followed by the options that connect it as a user. */
    public List<String> command(ClusterUser user, List<String> arguments) {
        List<String> command = new ArrayList<>(arguments);
        command.addAll(List.of("--bootstrap-server", bootstrapServers()));
        if (security != null)
            command.addAll(List.of("--command-config", clientFile(user)));
        return command;
    }

    /** The bootstrap servers for clients in this process. */
    public String outsideServers() {
        return outsideServers(cluster.brokers());
    }

    /** The same, of some brokers only. */
    public String outsideServers(List<Integer> brokers) {
        return brokers.stream().map(this::outsideAddress)
                .map(each -> each.getHostString() + ":" + each.getPort())
                .collect(Collectors.joining(","));
    }

    private InetSocketAddress outsideAddress(int node) {
        return hosts.fromOutside(firstMachine + node - 1, cluster.clientAddress(node));
    }

    /** Returns a new map with the settings of a client in this process. */
    public Map<String, Object> clientSettings(ClusterUser user) {
        Map<String, Object> settings = new HashMap<>(
                security == null ? Map.of() : security.clientSettings(user));
        settings.put(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, outsideServers());
        return settings;
    }

    public Admin admin() {
        return Admin.create(clientSettings(ClusterUser.ADMIN));
    }

    public void createTopics(List<NewTopic> topics) throws Exception {
        CreatedTopics.createAll(outsideServers(), topics, clientSettings(ClusterUser.ADMIN));
    }

    /** Connects to one node as the administrator. */
    RawKafkaClient connect(int node, int timeoutMs) throws IOException {
        return security == null ? new RawKafkaClient(outsideAddress(node), timeoutMs)
                : security.connect(outsideAddress(node), timeoutMs);
    }

    /** Begins a request of the administrator to a node's HTTP listener. */
    public HttpRequest.Builder httpRequest(int node, String path) {
        InetSocketAddress address = hosts.httpFromOutside(firstMachine + node - 1);
        HttpRequest.Builder request = HttpRequest
                .newBuilder(URI.create("http://" + address.getHostString() + ":" + address.getPort() + path));
        return security == null ? request : request.header("Authorization", security.basicAuthorization());
    }
}
