package io.tidemark.broker.rest;

import static java.util.concurrent.CompletableFuture.completedFuture;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.tidemark.broker.api.AuditDraft;
import io.tidemark.broker.http.HttpApplication;
import io.tidemark.broker.http.HttpCall;
import io.tidemark.broker.http.HttpCaller;
import io.tidemark.broker.http.HttpReply;
import io.tidemark.broker.http.RecordCall;
import io.tidemark.broker.http.RequestHead;
import io.tidemark.broker.registry.resolve.ParsedSchemas;
import io.tidemark.broker.registry.state.RegistryImage;
import io.tidemark.broker.registry.state.RegistryImages;
import io.tidemark.broker.registry.state.RegistryRecord;
import io.tidemark.broker.registry.state.SubjectVersion;
import io.tidemark.broker.registry.validation.ValueSchemas;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.rest.RestApplication.RestRoute;
import io.tidemark.broker.rest.call.JsonReplies;
import io.tidemark.broker.rest.call.RestCall;
import io.tidemark.broker.rest.call.RestError;
import io.tidemark.broker.rest.call.RestMetrics;
import io.tidemark.broker.rest.client.Gateway;
import io.tidemark.broker.rest.client.UserLinks;
import io.tidemark.broker.rest.describe.DescribeRoutes;
import io.tidemark.broker.rest.queue.QueueRoutes;
import io.tidemark.broker.rest.read.ReadRoutes;
import io.tidemark.broker.rest.schema.SchemaAccess;
import io.tidemark.broker.rest.webhook.SignedWebhooks;
import io.tidemark.broker.rest.write.WriteRoutes;
import io.tidemark.common.access.AccessRight;
import io.tidemark.common.config.NodeConfigs;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Randomness;
import io.tidemark.common.port.Shard;
import io.tidemark.common.schema.parse.SchemaParser;
import io.tidemark.common.status.Delegation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.utils.Utils;

/** The routes of one node on a simulated clock, called without a listener. */
final class SimulatedGateway {
    static final int MAX_LINKS = 1_024;
    private static final long HEAP_BYTES = 256 << 20;
    private static final ObjectMapper MAPPER = new ObjectMapper();

    /** @param discard does what the listener does with a reply that it cannot send */
    record JsonAnswer(int status, JsonNode body, Runnable discard) {}

    /** Stands for the listener's user and registry. It finds a schema by its id or its GUID. */
    static final class ModelRegistry implements HttpCaller, HttpApplication, RegistryImages {
        private final ValueSchemas schemas = new ValueSchemas(this,
                new ParsedSchemas(SchemaParser::parse, HEAP_BYTES));
        private final List<SubjectVersion> versions;
        private final RegistryImage image;

        ModelRegistry(List<SubjectVersion> versions) {
            this.versions = versions;
            image = RegistryImage.EMPTY
                    .after(versions.stream().<RegistryRecord>map(RegistryRecord.PutVersion::new).toList());
        }

        @Override
        public KafkaPrincipal principal() {
            return KafkaPrincipal.ANONYMOUS;
        }

        @Override
        public InetAddress host() {
            return InetAddress.getLoopbackAddress();
        }

        @Override
        public boolean has(AccessRight right) {
            return false;
        }

        @Override
        public void auditRefusal(String request, AccessRight missing) {}

        @Override
        public void audit(String request, AuditDraft event) {}

        @Override
        public CompletableFuture<HttpReply> handle(HttpCall call) {
            return completedFuture(versions.stream()
                    .filter(each -> List.of(Integer.toString(each.id()), each.guid().toString())
                            .contains(call.path().getLast()))
                    .findFirst().map(each -> JsonReplies.ok(json -> json.writeRaw(each.toJson().toString())))
                    .orElseGet(() -> refusal(404, "There is no such schema.")));
        }

        @Override
        public HttpReply refusal(int status, String message) {
            return JsonReplies.failure(new RestError(status, status, message));
        }

        @Override
        public RegistryImage current() {
            return image;
        }

        @Override
        public CompletableFuture<RegistryImage> latest() {
            return completedFuture(image);
        }
    }

    final List<RestRoute> routes;
    private final ModelRegistry registry;
    private final Executor workers;

    SimulatedGateway(Shard loop, Executor workers, Clock clock, ModelBrokers brokers, Randomness random) {
        this(loop, workers, clock, brokers, random, new ModelRegistry(List.of()));
    }

    SimulatedGateway(Shard loop, Executor workers, Clock clock, ModelBrokers brokers, Randomness random,
            ModelRegistry registry) {
        this.registry = registry;
        this.workers = workers;
        RestMetrics metrics = new RestMetrics();
        Gateway gateway = Gateway.of(0, loop, workers, clock,
                new UserLinks(loop, clock, brokers, metrics, HEAP_BYTES), metrics,
                HEAP_BYTES, brokers::leaderOf, random);
        SchemaAccess schemas = new SchemaAccess(gateway,
                registry.schemas);
        routes = RestApplication.routes(new DescribeRoutes(gateway, "cluster"),
                new WriteRoutes(gateway, schemas, "cluster", HEAP_BYTES), new ReadRoutes(gateway, schemas),
                new QueueRoutes(gateway, schemas, new MetadataCache(NodeConfigs.of(), null), random),
                SignedWebhooks.NONE);
    }

    CompletableFuture<JsonAnswer> call(String target, String body) {
        return call(target, body, new CompletableFuture<>());
    }

    /** @param body empty for a GET */
    CompletableFuture<JsonAnswer> call(String target, String body, CompletableFuture<Void> interrupted) {
        return call(target, body, interrupted, Map.of());
    }

    CompletableFuture<JsonAnswer> call(String target, String body, CompletableFuture<Void> interrupted,
            Map<String, String> moreHeaders) {
        QueryStringDecoder url = new QueryStringDecoder(target);
        List<String> path = List.of(url.path().substring(1).split("/"));
        Map<String, String> headers = new HashMap<>(moreHeaders);
        headers.put("content-type",
                target.startsWith("/topics") ? "application/vnd.kafka.text.v2+json" : JsonReplies.JSON);
        RequestHead head = new RequestHead(body.isEmpty() ? "GET" : "POST", path, url.parameters(), headers);
        return send(head, body, interrupted).orElseThrow().thenApply(SimulatedGateway::parse);
    }

    /** Returns nothing if no route has the method and the path. */
    Optional<CompletableFuture<HttpReply>> send(RequestHead head, String body,
            CompletableFuture<Void> interrupted) {
        RecordCall call = new RecordCall(registry, head, Utils.utf8(body), interrupted);
        return routes.stream()
                .filter(each -> each.matches(head.path()) && each.method().equals(head.method()))
                .findFirst()
                .map(route -> completedFuture(new RestCall(Delegation.getDefaultInstance(), call,
                        route.variables(head.path()), registry))
                        .thenComposeAsync(route.handler(), workers)
                        .exceptionally(failure -> JsonReplies.failure(RestError.of(failure)))
                        .thenApply(reply -> JsonReplies.asAccepted(reply, head)));
    }

    private static JsonAnswer parse(HttpReply reply) {
        try {
            return new JsonAnswer(reply.status(), MAPPER.readTree(Utils.toArray(reply.body())),
                    reply.onDiscarded());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
