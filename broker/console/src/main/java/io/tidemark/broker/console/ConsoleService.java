package io.tidemark.broker.console;

import com.google.protobuf.Message;
import io.tidemark.broker.api.AuditDraft;
import io.tidemark.broker.authentication.ListenerAuthentication;
import io.tidemark.broker.console.login.ConsoleLogins;
import io.tidemark.broker.console.login.OidcFlow;
import io.tidemark.broker.console.login.OidcProvider;
import io.tidemark.broker.console.web.ConsoleApplication;
import io.tidemark.broker.console.web.ConsoleSetup;
import io.tidemark.broker.console.web.Replies;
import io.tidemark.broker.http.AdmittedRequest;
import io.tidemark.broker.http.BrowserApplication;
import io.tidemark.broker.http.HttpApplication;
import io.tidemark.broker.http.HttpEndpoint;
import io.tidemark.broker.http.HttpReply;
import io.tidemark.broker.http.LinkEnvironment;
import io.tidemark.broker.http.RequestHead;
import io.tidemark.broker.http.RequestLogin;
import io.tidemark.broker.net.ClientConnection;
import io.tidemark.broker.net.DelegatedUser;
import io.tidemark.broker.operation.NodeOperation;
import io.tidemark.broker.operation.OperationAudit;
import io.tidemark.broker.operation.OperationCall;
import io.tidemark.broker.operation.OperationRule;
import io.tidemark.broker.service.BrokerService;
import io.tidemark.common.audit.AuditEntry.Kind;
import io.tidemark.common.audit.AuditResource;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.sasl.LoginThreads;
import io.tidemark.common.sasl.SaslMechanism;
import io.tidemark.common.status.ConsolePart;
import io.tidemark.common.status.Delegation;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.NodeStatusResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Joins the console to a broker. It has no thread, and loads none of its pages, until somebody opens one. */
public final class ConsoleService implements BrokerService {
    private static final String PATH = "console";
    /** A console opens many connections. */
    private static final Duration AUDIT_PERIOD = Duration.ofHours(1);
    private static final Logger LOG = LoggerFactory.getLogger(ConsoleService.class);

    private final LinkEnvironment node;
    private final long heapBytes;
    private final LoginThreads loginThreads = new LoginThreads("console");
    /** Set by the event loop of the HTTP listener. */
    private volatile @Nullable ConsoleLogins console;

    public ConsoleService(LinkEnvironment node, long heapBytes) {
        this.node = node;
        this.heapBytes = heapBytes;
    }

    /** Only a broker that could grant itself any right may act for others, so that it gains nothing by that. */
    @Override
    public List<NodeOperation<?>> operations() {
        return List.of(new NodeOperation<>(NodeStatusRequest::hasDelegation, NodeStatusRequest::getDelegation,
                OperationRule.onCluster(AclOperation.CLUSTER_ACTION, AclOperation.ALTER),
                OperationAudit.oncePer(AUDIT_PERIOD, "Delegate",
                        user -> AuditDraft.of(Kind.LOGIN, AuditResource.user(user.getPrincipalName()),
                                "acts for " + user.getPrincipalType() + ":" + user.getPrincipalName())),
                this::delegate));
    }

    /** Hands a connection between brokers over to a user of the console, for the rest of its life. */
    private void delegate(OperationCall<Delegation> call) {
        ClientConnection connection = call.connection();
        String interBroker = node.config().listeners().interBroker();
        if (connection.identity().isDelegated() || !connection.listenerName().equals(interBroker)) {
            call.complete(refusal("Only a broker on the listener " + interBroker + " may act for a user"));
            return;
        }
        Consumer<Message.Builder> respond = connection.hold(call, call::complete);
        LoginThreads.deliver(
                loginThreads.submit(() -> DelegatedUser.decode(call.arguments(), node.settings().get())),
                connection.shard(), user -> {
                    connection.identity().delegateTo(user);
                    respond.accept(ConsolePart.newBuilder().setDelegated(true));
                }, objection -> respond.accept(refusal(objection.sentence())));
    }

    private static Message.Builder refusal(String reason) {
        return NodeStatusResponse.newBuilder().setMissingRight(reason);
    }

    /** Returns the console's pages, unless it is switched off. */
    public Optional<BrowserApplication> pages(HttpApplication registry, HttpEndpoint endpoint) {
        if (!node.config().get(ConsoleKeys.CONSOLE_ENABLE))
            return Optional.empty();
        LOG.info("Serving the console at {}/{}/", endpoint, PATH);
        return Optional.of(new BrowserApplication() {
            @Override
            public boolean serves(RequestHead request) {
                // Java's own HTTP client accepts text/html too, and expects the registry at the root.
                return request.path().isEmpty()
                        ? request.headers().getOrDefault("accept", "").contains("application/xhtml+xml")
                        : request.path().getFirst().equals(PATH);
            }

            @Override
            public CompletableFuture<AdmittedRequest> admit(RequestHead request, RequestLogin login) {
                if (request.path().size() <= 1)
                    return redirect(PATH + "/overview");
                // That relative address, as a browser resolves it after a trailing slash.
                if (request.path().equals(List.of(PATH, PATH, "overview")))
                    return redirect("../overview");
                return console(registry, endpoint).admit(request, login);
            }

            @Override
            public HttpReply refusal(int status, String message) {
                return Replies.text(status, message);
            }
        });
    }

    private static CompletableFuture<AdmittedRequest> redirect(String location) {
        return CompletableFuture.completedFuture(AdmittedRequest.answered(Replies.redirect(location)));
    }

    private ConsoleLogins console(HttpApplication registry, HttpEndpoint endpoint) {
        if (console == null) {
            ConsoleSetup setup = new ConsoleSetup(node.config().nodeId(), endpoint.securedAs().name(),
                    node.config().get(ConsoleKeys.CONSOLE_READ_ONLY), heapBytes, registry, node.clock());
            console = new ConsoleLogins(new ConsoleApplication(node, ConsoleSections.routes(), setup),
                    endpoint, node.clusterId().get() + "-" + setup.nodeId(),
                    provider(node.config()).map(each -> new OidcFlow(each, node.clock())), node.clock());
        }
        return console;
    }

    /**
     * Checks the console's settings before the node starts.
     *
     * @throws IOException if they cannot take effect, with a sentence for the operator
     */
    public static void check(NodeConfig config, @Nullable ListenerAuthentication logins) throws IOException {
        if (Stream.of(ConsoleKeys.OIDC_AUTHORIZATION_URL, ConsoleKeys.OIDC_TOKEN_URL,
                ConsoleKeys.OIDC_CLIENT_ID).allMatch(key -> config.get(key).isEmpty()))
            return;
        if (provider(config).isEmpty())
            throw new IOException(
                    "A login by OIDC needs all of console.oidc.authorization.url, console.oidc.token.url, console.oidc.client.id and console.public.url.");
        if (logins == null || logins.mechanisms().find(SaslMechanism.OAUTHBEARER.label()).isEmpty())
            throw new IOException(
                    "A login by OIDC needs a listener that checks the tokens: enable OAUTHBEARER on one, and name it in http.security.listener.name.");
    }

    private static Optional<OidcProvider> provider(NodeConfig config) {
        if (Stream
                .of(ConsoleKeys.OIDC_AUTHORIZATION_URL, ConsoleKeys.OIDC_TOKEN_URL,
                        ConsoleKeys.OIDC_CLIENT_ID, ConsoleKeys.PUBLIC_URL)
                .anyMatch(key -> config.get(key).isEmpty()))
            return Optional.empty();
        return Optional.of(new OidcProvider(config.get(ConsoleKeys.OIDC_AUTHORIZATION_URL).orElseThrow(),
                config.get(ConsoleKeys.OIDC_TOKEN_URL).orElseThrow(),
                config.get(ConsoleKeys.OIDC_CLIENT_ID).orElseThrow(),
                config.get(ConsoleKeys.OIDC_CLIENT_SECRET), config.get(ConsoleKeys.OIDC_SCOPE),
                config.get(ConsoleKeys.PUBLIC_URL).orElseThrow()));
    }

    @Override
    public void close() throws InterruptedException {
        if (console != null)
            console.close();
    }
}
