package io.tidemark.common.config.key;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The keys for a node's identity, its listeners and its network limits. */
public final class ListenerKeys {
    static final KeyTable TABLE = KeyTable.ofNode("Identity, listeners, network");
    private static final String KAFKA_PROTOCOL_MAP = "SASL_SSL:SASL_SSL,PLAINTEXT:PLAINTEXT,"
            + "SSL:SSL,SASL_PLAINTEXT:SASL_PLAINTEXT";

    private static final Pattern ADDRESS = Pattern.compile("(?:\\[[0-9a-fA-F:]+]|[\\w.-]+):(\\d{1,5})");
    private static final Pattern LOOPBACK_ADDRESS = Pattern
            .compile("(?i)(?:localhost|127(?:\\.\\d{1,3}){3}|\\[::1]):\\d+");
    private static final int MAX_PORT = 65_535;

    public static final ConfigKey<List<String>> PROCESS_ROLES = TABLE.key("process.roles", ValueType.LIST)
            .defaultsTo(List.of("broker", "controller"))
            .matching("broker, controller, or both with a comma between", ListenerKeys::areRoles)
            .changedFrom("(required)", "A single node works without a line of configuration.")
            .served()
            .doc("What this node does: keep partitions and serve clients (`broker`), vote on the cluster's "
                    + "metadata (`controller`), or both.");
    public static final ConfigKey<Integer> NODE_ID = TABLE.count("node.id", 1).atLeast(0)
            .changedFrom("(required)", "A single node works without a line of configuration.").served()
            .doc("The id of the node. It is unique in the cluster, and never changes.");
    public static final ConfigKey<Integer> BROKER_ID = TABLE
            .key("broker.id", ValueType.integers(Unit.NONE))
            .derived("what `node.id` says", values -> values.get(NODE_ID)).deprecatedFor("node.id")
            .changedFrom("-1", "Both are the id of the node.").served()
            .doc("The older name of `node.id`. It is used if that is not set, and must be equal otherwise.");
    public static final ConfigKey<Optional<String>> BROKER_RACK = TABLE
            .optional("broker.rack", ValueType.TEXT)
            .served()
            .doc("The rack or availability zone of the node. Replicas of a partition are spread over"
                    + " racks, and consumers may read from their own.");
    public static final ConfigKey<List<String>> LISTENERS = TABLE.key("listeners", ValueType.LIST)
            .derived(
                    "PLAINTEXT://:9092 for a broker, CONTROLLER://:9093 for a controller, both for both; the first"
                            + " on 127.0.0.1 if no roles, controllers or advertised listeners are set either",
                    ListenerKeys::listenersByRole)
            .changedFrom("PLAINTEXT://:9092",
                    "A controller needs a listener of its own, and the default roles include one. A file that says"
                            + " nothing about the network must not open the node to everybody.")
            .served()
            .doc("Where the node listens, as `NAME://HOST:PORT`. No host means all addresses of the "
                    + "machine, port 0 any free port.");
    public static final ConfigKey<List<String>> ADVERTISED_LISTENERS = TABLE
            .key("advertised.listeners", ValueType.LIST)
            .fallsBackTo("the client listeners of `listeners`", List.of(), ListenerKeys::clientListeners)
            .served()
            .doc("The addresses that are published to clients and other brokers, if they differ from"
                    + " those that the node listens on.");
    public static final ConfigKey<String> LISTENER_SECURITY_PROTOCOL_MAP = TABLE
            .text("listener.security.protocol.map",
                    "CONTROLLER:PLAINTEXT," + KAFKA_PROTOCOL_MAP)
            .changedFrom(KAFKA_PROTOCOL_MAP,
                    "The default controller listener is in the map, as Kafka adds it in code where "
                            + "everything else is PLAINTEXT too.")
            .served()
            .doc("The security protocol of each listener name, as `NAME:PROTOCOL` with commas between.");
    public static final ConfigKey<Optional<String>> INTER_BROKER_LISTENER_NAME = TABLE
            .optional("inter.broker.listener.name", ValueType.TEXT)
            .served()
            .doc("The listener on which brokers reach each other. Where it is not set, it is the one named "
                    + "like `security.inter.broker.protocol`.");
    public static final ConfigKey<List<String>> CONTROLLER_LISTENER_NAMES = TABLE
            .list("controller.listener.names", "CONTROLLER")
            .changedFrom("(required)", "A single node works without a line of configuration.")
            .served()
            .doc("The listeners that are for controllers. The first one is used to reach them; a node that "
                    + "only is a broker has its name here, but does not listen on it.");
    public static final ConfigKey<List<String>> EARLY_START_LISTENERS = TABLE.list("early.start.listeners")
            .doc("Kafka opens these listeners before the metadata is loaded. Here each listener opens"
                    + " when it can serve requests.");
    public static final ConfigKey<Integer> NUM_NETWORK_THREADS = TABLE.count("num.network.threads", 3)
            .atLeast(1).dynamic().perListener()
            .doc("Kafka's network threads. A node here has shards instead, which also serve the "
                    + "requests; `num.shards` sets their number.");
    public static final ConfigKey<Integer> NUM_IO_THREADS = TABLE.count("num.io.threads", 8)
            .atLeast(1).dynamic()
            .doc("Kafka's request threads. Here a request is served by the shard that owns its partition, "
                    + "and `num.disk.threads` limits the threads that wait for disks.");
    public static final ConfigKey<Integer> BACKGROUND_THREADS = TABLE.count("background.threads", 10)
            .atLeast(1).dynamic()
            .doc("Kafka's background threads. Here background tasks run on the shards and on the"
                    + " threads of `num.disk.threads`.");
    public static final ConfigKey<Integer> QUEUED_MAX_REQUESTS = TABLE.count("queued.max.requests", 500)
            .atLeast(1)
            .doc("How many requests Kafka queues for its request threads. Here there is no such queue; "
                    + "memory is bounded by `queued.max.request.bytes`.");
    public static final ConfigKey<Integer> SOCKET_REQUEST_MAX_BYTES = TABLE
            .bytes("socket.request.max.bytes", 104_857_600)
            .atLeast(1)
            .served()
            .doc("The largest request that is read; a connection that announces a larger one is closed.");
    public static final ConfigKey<Long> QUEUED_MAX_REQUEST_BYTES = TABLE
            .key("queued.max.request.bytes", ValueType.longs(Unit.BYTES))
            .derived("128MiB or `socket.request.max.bytes`, whichever is more, but between a quarter and half"
                    + " of the direct memory",
                    values -> Math.max(128L << 20, values.get(SOCKET_REQUEST_MAX_BYTES)))
            .changedFrom("-1 (no bound)",
                    "Clients must not exhaust a node's memory: requests wait in their sockets once this much"
                            + " is in memory.")
            .served()
            .doc("The memory for requests that are arriving or whose records are not written yet, over "
                    + "all connections. A request that does not fit waits in its socket. Half is for Produce "
                    + "requests above 128 KiB, an eighth for smaller ones, an eighth for other requests, and "
                    + "a quarter for any request above 2 MiB. 0 and -1 mean no bound.");
    public static final ConfigKey<Integer> SOCKET_SEND_BUFFER_BYTES = TABLE
            .bytes("socket.send.buffer.bytes", 102_400)
            .matching("-1 (the system's choice) or a number of bytes (plain, or such as 64KiB) of at "
                    + "least 1",
                    bytes -> bytes == -1 || bytes > 0)
            .served()
            .doc("The kernel's send buffer of each connection that a broker accepts, from clients and "
                    + "from followers. It applies only if you set it; unset or with -1, the kernel grows the "
                    + "buffer as the link needs. A connection carries about one buffer for each round trip: "
                    + "the 102400 of Kafka's sample `server.properties` limits a consumer or follower that is "
                    + "30 ms away to about 3 to 7 MB/s, so remove that line. Linux caps the value at "
                    + "`net.core.wmem_max`.");
    public static final ConfigKey<Integer> SOCKET_RECEIVE_BUFFER_BYTES = TABLE
            .bytes("socket.receive.buffer.bytes", 102_400)
            .matching("-1 (the system's choice) or a number of bytes (plain, or such as 64KiB) of at "
                    + "least 1",
                    bytes -> bytes == -1 || bytes > 0)
            .served()
            .doc("The kernel's receive buffer of each connection that a broker accepts. It applies only "
                    + "if you set it; unset or with -1, the kernel grows the buffer as the link needs. The "
                    + "102400 of Kafka's sample `server.properties` limits a producer that is 30 ms away to "
                    + "about 3 to 7 MB/s, so remove that line. Linux caps the value at `net.core.rmem_max`.");
    public static final ConfigKey<Integer> SOCKET_LISTEN_BACKLOG_SIZE = TABLE
            .count("socket.listen.backlog.size", 1_024)
            .atLeast(1).served()
            .changedFrom("50",
                    "After a restart all clients connect at once, and one that overflows the backlog retries"
                            + " only after a second.")
            .doc("How many connections the kernel keeps waiting to be accepted, per listener.");
    public static final ConfigKey<Long> CONNECTIONS_MAX_IDLE_MS = TABLE
            .ms("connections.max.idle.ms", 600_000L)
            .served()
            .doc("A connection that is idle for this long is closed.");
    public static final ConfigKey<Integer> CONNECTION_FAILED_AUTHENTICATION_DELAY_MS = TABLE
            .ms("connection.failed.authentication.delay.ms", 100)
            .atLeast(0)
            .served()
            .doc("The delay before a failed authentication is reported to the client, which slows down guessing.");
    public static final ConfigKey<Integer> MAX_CONNECTIONS = TABLE.count("max.connections", Integer.MAX_VALUE)
            .atLeast(0).dynamic().perListener()
            .served()
            .doc("How many connections a broker keeps open at most; for one listener with the listener's "
                    + "prefix. Where clients have listeners of their own, the one between brokers is free of "
                    + "the limit for all. Other brokers and `tidemark cluster status` can still connect at "
                    + "the limit, unless it is 0.");
    public static final ConfigKey<Integer> MAX_CONNECTIONS_PER_IP = TABLE
            .count("max.connections.per.ip", Integer.MAX_VALUE)
            .atLeast(0).dynamic().served()
            .doc("How many connections one address may have open.");
    public static final ConfigKey<String> MAX_CONNECTIONS_PER_IP_OVERRIDES = TABLE
            .text("max.connections.per.ip.overrides", "")
            .matching("HOST:COUNT with commas between", text -> HostCounts.parse(text).isPresent())
            .dynamic().served().doc("Other limits for some addresses, as `HOST:COUNT` with commas between.");
    public static final ConfigKey<Integer> MAX_CONNECTION_CREATION_RATE = TABLE
            .count("max.connection.creation.rate", Integer.MAX_VALUE)
            .atLeast(0).dynamic().perListener().served()
            .doc("The maximum rate of new connections per second, configured like `max.connections`;"
                    + " further ones wait.");
    public static final ConfigKey<Integer> REQUEST_TIMEOUT_MS = TABLE.ms("request.timeout.ms", 30_000)
            .atLeast(0).doc("How long the node's own requests to other nodes may take.");
    public static final ConfigKey<Long> SOCKET_CONNECTION_SETUP_TIMEOUT_MS = TABLE
            .ms("socket.connection.setup.timeout.ms", 10_000L)
            .atLeast(0)
            .doc("The initial timeout for connecting to another node.");
    public static final ConfigKey<Long> SOCKET_CONNECTION_SETUP_TIMEOUT_MAX_MS = TABLE
            .ms("socket.connection.setup.timeout.max.ms", 30_000L)
            .atLeast(0).doc("The maximum timeout for connecting, after several attempts.");
    public static final ConfigKey<Optional<String>> HEALTH_LISTENER = TABLE
            .optional("health.listener", ValueType.TEXT)
            .matching("HOST:PORT", text -> text.isEmpty() || isAddress(text.get()))
            .own().served()
            .doc("Where `tidemark-health` asks a broker whose other listeners all have TLS. It serves nothing but "
                    + "the node's own state, without TLS or a login; such as 127.0.0.1:9095.");
    public static final ConfigKey<Optional<String>> METRICS_LISTENER = TABLE
            .optional("metrics.listener", ValueType.TEXT)
            .matching("HOST:PORT", text -> text.isEmpty() || isAddress(text.get()))
            .own().served()
            .doc("Where the node serves `/metrics` for Prometheus, `/health/live` and `/health/ready` by HTTP, without "
                    + "TLS or a login; such as 127.0.0.1:9404. Without it, it serves none.");
    public static final ConfigKey<Integer> METRICS_MAX_USERS = TABLE
            .key("metrics.max.users", ValueType.integers(Unit.NONE))
            .derived("1000 if `metrics.listener` has a loopback address, otherwise 0",
                    values -> values.get(METRICS_LISTENER).filter(LOOPBACK_ADDRESS.asMatchPredicate())
                            .isPresent() ? 1_000 : 0)
            .between(0, 100_000).own().served()
            .doc("How many [users](../operations/monitoring.md#usage-by-user) a broker names in its metrics. "
                    + "Further users are counted together. Whoever reaches `metrics.listener` can read the names.");

    public static final ConfigKey<Optional<String>> HTTP_LISTENER = TABLE
            .optional("http.listener", ValueType.TEXT)
            .matching("http://HOST:PORT or https://HOST:PORT", text -> text.isEmpty() || isUrl(text.get()))
            .own().served()
            .doc("Where a broker serves the schema registry and the console, such as `http://:8081`. Without a host it binds to "
                    + "127.0.0.1, or to all addresses if it has TLS and clients must log in. Without it, it serves none.");
    public static final ConfigKey<Optional<String>> HTTP_SECURITY_LISTENER_NAME = TABLE
            .optional("http.security.listener.name", ValueType.TEXT).own().served()
            .doc("The listener whose logins and TLS settings apply to `http.listener`. By default, the first of "
                    + "the most secure listeners for clients.");
    public static final ConfigKey<List<String>> HTTP_ALLOWED_HOSTS = TABLE
            .key("http.allowed.hosts", ValueType.LIST).defaultsTo(List.of())
            .matching("host names without ports",
                    hosts -> hosts.stream().allMatch(each -> each.matches("[\\w.-]+")))
            .own().served()
            .doc("Further names of `http.listener` and `metrics.listener`, such as that of a proxy, which the checks of the headers Host "
                    + "and Origin accept.");
    public static final ConfigKey<Long> HTTP_CONNECTIONS_MAX_IDLE_MS = TABLE
            .ms("http.connections.max.idle.ms", 75_000L).atLeast(1_000L).own().served()
            .doc("A connection of `http.listener` that sends no request for this long is closed. It must be longer than "
                    + "the idle time of a load balancer in front of the listener.");
    public static final ConfigKey<String> CONTROLLER_LISTENER_TLS = TABLE
            .text("controller.listener.tls", "required").oneOf("required", "preferred", "accepted").own()
            .served()
            .doc("How a running cluster adopts TLS on the controllers' listener, in three rolling restarts: "
                    + "`accepted` connects without TLS, `preferred` with it, and both also serve nodes without; "
                    + "`required` serves only nodes with TLS.");

    private ListenerKeys() {}

    /** Whether the node has this role. */
    public static boolean hasRole(ConfigValues values, String role) {
        return values.get(PROCESS_ROLES).contains(role);
    }

    private static boolean isAddress(String text) {
        Matcher matcher = ADDRESS.matcher(text);
        return matcher.matches() && Integer.parseInt(matcher.group(1)) <= MAX_PORT;
    }

    private static boolean isUrl(String text) {
        String address = text.replaceFirst("(?i)^https?://", "");
        return !address.equals(text) && isAddress(address.startsWith(":") ? "localhost" + address : address);
    }

    private static List<String> clientListeners(ConfigValues values) {
        return values.get(LISTENERS).stream()
                .filter(text -> values.get(CONTROLLER_LISTENER_NAMES).stream()
                        .noneMatch(name -> text.regionMatches(true, 0, name + "://", 0, name.length() + 3)))
                .toList();
    }

    private static boolean areRoles(List<String> roles) {
        return !roles.isEmpty() && List.of("broker", "controller").containsAll(roles);
    }

    private static List<String> listenersByRole(ConfigValues values) {
        String controllers = values.get(CONTROLLER_LISTENER_NAMES).isEmpty()
                ? "CONTROLLER"
                : values.get(CONTROLLER_LISTENER_NAMES).getFirst();
        List<String> listeners = new ArrayList<>();
        if (hasRole(values, "broker"))
            listeners.add(isForThisMachine(values) ? "PLAINTEXT://127.0.0.1:9092" : "PLAINTEXT://:9092");
        if (hasRole(values, "controller"))
            listeners.add(controllers + "://:9093");
        return List.copyOf(listeners);
    }

    private static boolean isForThisMachine(ConfigValues values) {
        return Stream.of(PROCESS_ROLES, ADVERTISED_LISTENERS, QuorumKeys.CONTROLLER_QUORUM_VOTERS,
                QuorumKeys.CONTROLLER_QUORUM_BOOTSTRAP_SERVERS).noneMatch(values::isSet);
    }
}
