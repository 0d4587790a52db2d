package io.tidemark.broker.console.web;

import io.netty.handler.codec.http.QueryStringDecoder;
import io.tidemark.broker.api.AuditDraft;
import io.tidemark.broker.console.link.UserClients;
import io.tidemark.broker.http.HttpCall;
import io.tidemark.broker.net.DelegatedUser;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.NodeStatusResult;
import io.tidemark.common.admin.cluster.Position;
import io.tidemark.common.admin.registry.RegistryClient;
import io.tidemark.common.port.Clock;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.StatusParts;
import io.tidemark.common.system.SystemClock;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.Node;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One call of a page: its parameters, and the cluster as its user may see it. Owned by the thread of the handler. */
public final class Visit implements AutoCloseable {
    private static final int MAX_FIELDS = 20_000;
    private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(5);
    private static final int MAX_PARSED_SCHEMA_BYTES = 256 << 10;
    private static final Logger LOG = LoggerFactory.getLogger(Visit.class);

    /** Work that outlasts a call. */
    @FunctionalInterface
    public interface BackgroundTask {
        void run() throws CommandException;
    }

    private final HttpCall call;
    private final ConsoleSetup setup;
    private final UserClients clients;
    private final Executor background;
    private final Map<String, List<String>> parameters;
    private @Nullable ClusterClient cluster;

    Visit(HttpCall call, ConsoleSetup setup, UserClients clients, Executor background)
            throws CommandException {
        this.call = call;
        this.setup = setup;
        this.clients = clients;
        this.background = background;
        parameters = new HashMap<>(fields(call.body()));
        parameters.putAll(call.query());
    }

    /** Decodes the body of a form. */
    public static Map<String, List<String>> fields(String body) throws CommandException {
        if (body.chars().filter(each -> each == '&').count() >= MAX_FIELDS)
            throw new CommandException("A form may have at most " + MAX_FIELDS + " fields");
        try {
            return new QueryStringDecoder(body, StandardCharsets.UTF_8, false, MAX_FIELDS, true).parameters();
        } catch (IllegalArgumentException _) {
            throw new CommandException("The form has a malformed escape");
        }
    }

    /** Returns a client whose requests the brokers authorize and audit as the user's. The visit closes it. */
    public ClusterClient cluster() {
        if (cluster == null)
            cluster = clients.connect(
                    new DelegatedUser(call.caller().principal(), call.caller().host(), setup.listener()));
        return cluster;
    }

    /** Hands the client of {@link #cluster} over to a task, which goes on as the user after the reply. */
    public void continueInBackground(String what, BackgroundTask task) throws CommandException {
        ClusterClient handedOver = cluster();
        try {
            background.execute(() -> {
                try {
                    task.run();
                } catch (CommandException | RuntimeException e) {
                    LOG.warn("Failed to complete {} that was requested in the console: {}", what,
                            e.toString());
                } finally {
                    handedOver.admin().close(Duration.ZERO);
                }
            });
        } catch (RejectedExecutionException e) {
            throw new CommandException("The console is too busy to complete " + what + "; try again", e);
        }
        cluster = null;
    }

    /** Returns this node's schema registry, as the user. */
    public RegistryClient registry() {
        return new RegistryClient(
                new LocalRegistry(setup.registry(), call.caller(), new AtomicLong(Long.MAX_VALUE)));
    }

    /** The same for a page that parses schemas, which takes much heap: it gets only so many. */
    public RegistryClient registryForParsing() {
        return new RegistryClient(
                new LocalRegistry(setup.registry(), call.caller(), new AtomicLong(MAX_PARSED_SCHEMA_BYTES)));
    }

    /** Returns the broker that serves the page. */
    public Node node() {
        return clients.self();
    }

    /** Asks that broker for its status. */
    public StatusParts ownStatus(NodeStatusRequest.Builder request) throws CommandException {
        if (cluster().nodeStatusClient().ask(List.of(node()), request.build(), STATUS_TIMEOUT)
                .get(node()) instanceof NodeStatusResult.Answered answered)
            return answered.parts();
        // Kafka's client knows the cause, if the link was refused.
        cluster().brokers();
        throw new CommandException("This node did not answer in time");
    }

    /** Returns whether the ACLs deny a right on this page; false under another authorizer. */
    public boolean lacks(PageRight right) {
        return right.isMissing(call);
    }

    public Clock clock() {
        return setup.clock();
    }

    /** Writes to the audit log what the brokers do not write there themselves. */
    public void audit(AuditDraft change) {
        call.caller().audit("Console", change);
    }

    /** Returns the address of this page. */
    public Href here() {
        return Href.of(call.path().getLast(), call.query());
    }

    /** Returns the values of a parameter of the URL, or else of a field of the form. */
    public List<String> all(String name) {
        return parameters.getOrDefault(name, List.of());
    }

    /** Returns a parameter; the empty text if it is missing. */
    public String text(String name) {
        return all(name).stream().findFirst().orElse("");
    }

    /** Returns a parameter that must be there, though it may be empty. */
    public String require(String name) throws CommandException {
        return all(name).stream().findFirst()
                .orElseThrow(() -> new CommandException("The parameter '" + name + "' is missing"));
    }

    /** Returns whether a check box is ticked. */
    public boolean flag(String name) {
        return !text(name).isEmpty();
    }

    /** Returns a number within bounds; nothing if the parameter is missing or blank. */
    public Optional<Long> number(String name, long min, long max) throws CommandException {
        if (text(name).isBlank())
            return Optional.empty();
        try {
            long value = Long.parseLong(text(name).strip());
            if (min <= value && value <= max)
                return Optional.of(value);
        } catch (NumberFormatException _) {
            // The message below covers this, too.
        }
        throw new CommandException("'%s' must be a whole number from %d to %d".formatted(name, min, max));
    }

    /** Returns a position in a log, as the commands or the pages write it. A time is in the user's zone. */
    public Optional<Position> position(String name) throws CommandException {
        String text = text(name).strip();
        return text.isEmpty() ? Optional.empty()
                : Optional.of(Position.parse(text, SystemClock.INSTANCE, UserZone.current()));
    }

    /** Returns the constant that a parameter names. */
    public <E extends Enum<E>> E choice(String name, Collection<E> choices) throws CommandException {
        return choices.stream().filter(each -> each.name().equals(text(name))).findFirst()
                .orElseThrow(() -> new CommandException("'" + name + "' must be one of " + choices));
    }

    /** Throws unless the user has typed the name of what the action destroys; see {@code ui/form.jte}. */
    public void requireConfirmation(String name) throws CommandException {
        if (!require("confirm").equals(Formats.typeable(name)))
            throw new CommandException("Nothing was changed: type the name exactly as it is shown");
    }

    @Override
    public void close() {
        // Without waiting for calls to brokers that are down.
        if (cluster != null)
            cluster.admin().close(Duration.ZERO);
    }
}
