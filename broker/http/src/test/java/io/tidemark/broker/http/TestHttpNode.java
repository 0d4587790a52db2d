package io.tidemark.broker.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.tidemark.broker.access.Authorization;
import io.tidemark.broker.authentication.NodeAuthentication;
import io.tidemark.broker.net.ClientNetwork;
import io.tidemark.broker.net.admission.ConnectionQuota;
import io.tidemark.broker.net.affinity.ConnectionHosts;
import io.tidemark.broker.net.security.ConnectionSecurity;
import io.tidemark.broker.net.security.RefusalLog;
import io.tidemark.common.access.AccessRight;
import io.tidemark.common.budget.MemoryBudget;
import io.tidemark.common.config.ConfigLoader;
import io.tidemark.common.config.DynamicBrokerConfig;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.metadata.image.AccessImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ScramKey;
import io.tidemark.common.metadata.record.ScramCredentialChanged;
import io.tidemark.common.metrics.MetricPage;
import io.tidemark.common.system.OsDisk;
import io.tidemark.common.system.ShardGroup;
import io.tidemark.common.system.SystemRandomness;
import io.tidemark.common.tls.CertificateMonitor;
import io.tidemark.common.tls.NodeTls;
import io.tidemark.sim.FailingFaultHandler;
import io.tidemark.sim.SimulatedClock;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import javax.net.SocketFactory;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.security.scram.ScramCredential;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;

/** An HTTP listener on a loopback port, with a node's real security and an application that echoes its calls. */
final class TestHttpNode implements HttpApplication {
    static final HttpLimits LIMITS = HttpLimits.forHeap(256 << 20);
    private static final Pattern PROTOCOL = Pattern.compile(":\\w+");

    final SimulatedClock clock = new SimulatedClock();
    final List<String> refusals = new CopyOnWriteArrayList<>();
    /** The replies to calls of {@code /later}, which the test completes. {@code /later/block} blocks the event loop. */
    final BlockingQueue<CompletableFuture<HttpReply>> pending = new LinkedBlockingQueue<>();
    final FakeRecords records = new FakeRecords();
    final HttpListener listener;
    private final NodeConfig config;
    private final ConnectionSecurity security;
    private final ShardGroup timers = ShardGroup.start(1, new FailingFaultHandler());
    private final List<RawHttpClient> clients = new ArrayList<>();
    private volatile AccessImage access = ClusterImage.EMPTY.access();

    /** @param protocol of the listener CLIENTS */
    TestHttpNode(Path directory, HttpLimits limits, String protocol, String settings) throws Exception {
        clock.jumpWallMs(System.currentTimeMillis() - clock.wallMs());
        config = config(directory, "BROKERS:PLAINTEXT,CLIENTS:" + protocol,
                "http.listener=http://127.0.0.1:0\n" + settings);
        HttpEndpoint endpoint = HttpEndpoint.of(config);
        security = new ConnectionSecurity(endpoint.addTls(NodeTls.load(config), config),
                NodeAuthentication.load(config, () -> access, clock), Runnable::run,
                new RefusalLog(timers.shard(0), clock, refusals::add));
        ConnectionQuota quota = new ClientNetwork(config, new ConnectionHosts(timers), clock, security,
                MemoryBudget.unlimited())
                .quota();
        listener = new HttpListener(endpoint, new HttpEnvironment(config, clock, SystemRandomness.INSTANCE,
                new FailingFaultHandler(), security, () -> access, quota), limits);
        listener.serve(this, _ -> Optional.empty(), records,
                Authorization.of(config, () -> ClusterImage.EMPTY, clock));
    }

    /** Loads a file with the listeners of a protocol map, of which BROKERS is the one between brokers. */
    static NodeConfig config(Path directory, String protocols, String settings) throws Exception {
        AtomicInteger port = new AtomicInteger(9_100);
        String listeners = PROTOCOL.matcher(protocols)
                .replaceAll(_ -> "://127.0.0.1:" + port.incrementAndGet());
        return new ConfigLoader(OsDisk.INSTANCE, directory)
                .load(Files.writeString(directory.resolve("node"), """
                        listeners=%s,CONTROLLER://127.0.0.1:9093
                        listener.security.protocol.map=%s,CONTROLLER:PLAINTEXT
                        inter.broker.listener.name=BROKERS
                        controller.listener.names=CONTROLLER
                        """.formatted(listeners, protocols) + settings)).config();
    }

    @Override
    public CompletableFuture<HttpReply> handle(HttpCall call) {
        if (call.path().contains("later")) {
            CompletableFuture<HttpReply> later = new CompletableFuture<>();
            pending.add(later);
            if (call.path().contains("block"))
                later.join();
            return later;
        }
        return CompletableFuture.completedFuture(reply(200, switch (String.join("/", call.path())) {
            case "body" -> call.body();
            case "headers" -> call.headers().toString();
            case "user" -> call.caller().principal().getName();
            case "admin" -> String.valueOf(call.caller().has(AccessRight.onCluster(AclOperation.ALTER)));
            case "bug" -> throw new IllegalStateException("of a test");
            default -> call.method() + " " + call.path() + " " + new TreeMap<>(call.query());
        }));
    }

    @Override
    public HttpReply refusal(int status, String message) {
        return reply(status, "refused: " + message);
    }

    static HttpReply reply(int status, String body) {
        return new HttpReply(status, Map.of(), ByteBuffer.wrap(body.getBytes(StandardCharsets.UTF_8)));
    }

    RawHttpClient connect() throws IOException {
        return connect(SocketFactory.getDefault());
    }

    RawHttpClient connect(SocketFactory sockets) throws IOException {
        clients.add(new RawHttpClient(
                sockets.createSocket(InetAddress.getLoopbackAddress(), listener.endpoint().port())));
        return clients.getLast();
    }

    /** Replaces all SCRAM users by this one. */
    void setUser(ScramMechanism mechanism, String user, String password) throws GeneralSecurityException {
        ScramCredential credential = new ScramFormatter(mechanism).generateCredential(password, 4096);
        ScramKey key = new ScramKey(user,
                io.tidemark.common.metadata.record.ScramMechanism.forNumber(mechanism.type()));
        AccessImage none = ClusterImage.EMPTY.access();
        access = new AccessImage(none.scram().plus(key, ScramCredentialChanged.newBuilder()
                .setSalt(ByteString.copyFrom(credential.salt())).setIterations(credential.iterations())
                .setStoredKey(ByteString.copyFrom(credential.storedKey())).build()), none.aclsById(),
                none.aclKeys(),
                none.tokens(), none.digests());
    }

    /** Applies dynamic configs, as a node does. */
    void reconfigure(Map<String, String> values) {
        DynamicBrokerConfig changed = new DynamicBrokerConfig(config, values, Map.of());
        security.authentication().reconfigure(() -> changed);
        security.tls().use(changed);
    }

    String metrics() throws InterruptedException {
        MetricPage page = new MetricPage();
        listener.metrics().addTo(page);
        new CertificateMonitor(security.tls()::expiries, clock).addTo(page);
        return page.toString();
    }

    /** Waits until the metrics have a line; the test's timeout ends that. */
    void awaitMetric(String line) throws InterruptedException {
        while (!metrics().contains(line + "\n")) {
            if (Thread.interrupted())
                throw new InterruptedException(metrics());
            LockSupport.parkNanos(1_000_000);
        }
    }

    void close() throws IOException, InterruptedException {
        for (RawHttpClient each : clients)
            each.close();
        awaitMetric("tidemark_http_connections 0");
        assertThat(metrics()).contains("tidemark_http_buffered_bytes 0\n");
        listener.close();
        security.authentication().close();
        timers.close(1_000);
    }
}
