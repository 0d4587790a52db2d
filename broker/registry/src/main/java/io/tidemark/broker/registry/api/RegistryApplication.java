package io.tidemark.broker.registry.api;

import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.broker.http.HttpApplication;
import io.tidemark.broker.http.HttpCall;
import io.tidemark.broker.http.HttpReply;
import io.tidemark.broker.registry.api.RegistryRoute.Freshness;
import io.tidemark.broker.registry.api.RegistryRoute.Query;
import io.tidemark.broker.registry.api.RegistryRoute.Update;
import io.tidemark.broker.registry.resolve.ParsedSchemas;
import io.tidemark.broker.registry.state.RegistryChange;
import io.tidemark.broker.registry.state.RegistryError;
import io.tidemark.broker.registry.state.RegistryException;
import io.tidemark.broker.registry.state.RegistryImage;
import io.tidemark.broker.registry.state.SubjectVersion;
import io.tidemark.broker.registry.store.SchemaStore;
import io.tidemark.common.schema.InvalidSchemaException;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Serves the REST API. While the leader of {@code _schemas} cannot be reached, a node answers with what it has, but never
 * that a schema is missing: clients take that as final. Safe on any thread.
 */
public final class RegistryApplication implements HttpApplication {

    static final List<RegistryRoute> ROUTES = Stream
            .of(SchemaRoutes.ALL, SubjectRoutes.ALL, CompatibilityRoutes.ALL, SettingRoutes.ALL)
            .flatMap(List::stream)
            .toList();

    private static final int CONTENT_TOO_LARGE = 413;
    /** The errors that an outdated image may answer. Clients ask for a subject's own settings before they write. */
    private static final Set<RegistryError> VALID_IF_STALE = EnumSet.of(RegistryError.BAD_REQUEST,
            RegistryError.FORBIDDEN, RegistryError.INVALID_VERSION, RegistryError.CONFIG_NOT_FOUND,
            RegistryError.MODE_NOT_FOUND);

    private final SchemaStore store;
    private final ParsedSchemas schemas;
    private final Executor pool;

    /** @param pool parses, compares and lists */
    public RegistryApplication(SchemaStore store, ParsedSchemas schemas, Executor pool) {
        this.store = store;
        this.schemas = schemas;
        this.pool = pool;
    }

    @Override
    public CompletableFuture<HttpReply> handle(HttpCall call) {
        try {
            Exchange exchange = new Exchange(RoutedCall.of(call, ROUTES), RegistryReplies.negotiate(call));
            return exchange.atOnce().map(CompletableFuture::completedFuture)
                    .orElseGet(exchange::whenUpToDate);
        } catch (RuntimeException e) {
            HttpReply refusal = RegistryReplies.failure(RegistryReplies.DEFAULT_TYPE, e);
            return CompletableFuture
                    .completedFuture(refusal.status() == RegistryError.METHOD_NOT_ALLOWED.status()
                            ? refusal.allowing(RoutedCall.methods(call, ROUTES)) : refusal);
        }
    }

    @Override
    public HttpReply refusal(int status, String message) {
        return status == CONTENT_TOO_LARGE
                ? RegistryReplies.failure(RegistryReplies.DEFAULT_TYPE,
                        RegistryError.TOO_LARGE.exception(message))
                : RegistryReplies.error(RegistryReplies.DEFAULT_TYPE, status, status, message);
    }

    /** One call, from its route to its reply. */
    private final class Exchange {

        private final RoutedCall routed;
        private final String mediaType;

        Exchange(RoutedCall routed, String mediaType) {
            this.routed = routed;
            this.mediaType = mediaType;
        }

        /** Answers a lookup on the event loop, if it needs neither a newer image nor a parsed schema. */
        Optional<HttpReply> atOnce() {
            RegistryImage image = store.current();
            if (image == null || !(routed.route().handler() instanceof Query query)
                    || query.freshness() != Freshness.IMMUTABLE)
                return Optional.empty();
            try {
                return Optional
                        .of(reply(query.read().apply(new RegistryRequest(routed, image, schemas, true))));
            } catch (RegistryRequest.Deferred e) {
                return Optional.empty();
            }
        }

        @SuppressWarnings("FutureReturnValueIgnored") // The next step flattens the nested future.
        CompletableFuture<HttpReply> whenUpToDate() {
            return store.latest().handleAsync((image, outage) -> outage == null ? serve(request(image))
                    : serveStale(outage), pool).thenCompose(Function.identity())
                    .exceptionally(failure -> RegistryReplies.failure(mediaType, failure));
        }

        private CompletableFuture<HttpReply> serve(RegistryRequest request) {
            return switch (routed.route().handler()) {
                case Query query -> CompletableFuture.completedFuture(reply(query.read().apply(request)));
                case Update<?> update -> write(update, request);
            };
        }

        /** Deciding here first keeps refusals, repetitions and the comparison of schemas out of the writer's queue. */
        private <T> CompletableFuture<HttpReply> write(Update<T> update, RegistryRequest request) {
            RegistryChange<T> change = update.change().apply(request);
            RegistryAudit audit = new RegistryAudit(routed, request.image());
            RegistryChange.Decided<T> decided;
            try {
                decided = change.decide(request.image());
            } catch (RegistryException refusal) {
                audit.record(null, refusal);
                throw refusal;
            }
            if (decided.records().isEmpty())
                return CompletableFuture.completedFuture(reply(update.reply().apply(decided.result())));
            return store.submit(change).thenApply(update.reply()).whenComplete(audit::record)
                    .thenApplyAsync(this::reply, pool);
        }

        private CompletableFuture<HttpReply> serveStale(Throwable outage) {
            try {
                return Optional.ofNullable(store.current()).map(this::request).flatMap(this::readStale)
                        .map(body -> CompletableFuture
                                .completedFuture(RegistryReplies.success(mediaType, body, true)))
                        .orElseGet(() -> CompletableFuture.failedFuture(outage));
            } catch (RegistryException e) {
                return CompletableFuture.failedFuture(VALID_IF_STALE.contains(e.error()) ? e : outage);
            } catch (InvalidSchemaException e) {
                return CompletableFuture.failedFuture(outage);
            }
        }

        private Optional<JsonNode> readStale(RegistryRequest request) {
            return switch (routed.route().handler()) {
                case Query query ->
                    Optional.of(query.read().apply(request))
                            .filter(_ -> query.freshness() != Freshness.STRICT);
                case Update<?> update -> existingVersion(update, request);
            };
        }

        /** Serializers register their schema whenever they start. */
        private <T> Optional<JsonNode> existingVersion(Update<T> update, RegistryRequest request) {
            return Optional.of(update.change().apply(request).decide(request.image()))
                    .filter(each -> each.records().isEmpty() && each.result() instanceof SubjectVersion)
                    .map(each -> update.reply().apply(each.result()));
        }

        private RegistryRequest request(RegistryImage image) {
            return new RegistryRequest(routed, image, schemas, false);
        }

        private HttpReply reply(JsonNode body) {
            return RegistryReplies.success(mediaType, body, false);
        }
    }
}
