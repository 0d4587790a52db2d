package io.tidemark.broker.rest;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.tidemark.broker.http.HttpApplication;
import io.tidemark.broker.http.HttpCall;
import io.tidemark.broker.http.HttpCaller;
import io.tidemark.broker.http.HttpReply;
import io.tidemark.broker.http.RecordCall;
import io.tidemark.broker.http.RequestHead;
import io.tidemark.broker.registry.resolve.ParsedSchemas;
import io.tidemark.broker.registry.state.RegistryImage;
import io.tidemark.broker.registry.state.RegistryImages;
import io.tidemark.broker.registry.validation.ValueSchemas;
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
import io.tidemark.broker.rest.write.WriteRoutes;
import io.tidemark.common.access.AccessRight;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Randomness;
import io.tidemark.common.port.Shard;
import io.tidemark.common.schema.parse.SchemaParser;
import io.tidemark.common.status.Delegation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** The routes of one node on a simulated clock, called without a listener. */
final class SimulatedGateway {
    static final int MAX_LINKS = 1_024;
    private static final long HEAP_BYTES = 256 << 20;
    private static final ObjectMapper MAPPER = new ObjectMapper();

    /** @param discard does what the listener does with a reply that it cannot send */
    record JsonAnswer(int status, JsonNode body, Runnable discard) {}

    /** Stands for the listener's user and registry, which calls without schemas never ask. */
    private static final class WithoutRegistry implements HttpCaller, HttpApplication, RegistryImages {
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
        public void auditChange(String request, String change) {}

        @Override
        public CompletableFuture<HttpReply> handle(HttpCall call) {
            return completedFuture(refusal(503, "loading"));
        }

        @Override
        public HttpReply refusal(int status, String message) {
            return JsonReplies.failure(new RestError(status, status, message));
        }

        @Override
        public @Nullable RegistryImage current() {
            return null;
        }

        @Override
        public CompletableFuture<RegistryImage> latest() {
            return failedFuture(new IllegalStateException("loading"));
        }
    }

    final List<RestRoute> routes;
    private final WithoutRegistry registry = new WithoutRegistry();
    private final Executor workers;

    SimulatedGateway(Shard loop, Executor workers, Clock clock, ModelBrokers brokers, Randomness random) {
        this.workers = workers;
        RestMetrics metrics = new RestMetrics();
        Gateway gateway = Gateway.of(0, loop, workers, clock,
                new UserLinks(loop, clock, brokers, metrics, HEAP_BYTES), metrics,
                HEAP_BYTES);
        SchemaAccess schemas = new SchemaAccess(gateway,
                new ValueSchemas(registry, new ParsedSchemas(SchemaParser::parse, HEAP_BYTES)));
        routes = RestApplication.routes(new DescribeRoutes(gateway, "cluster"),
                new WriteRoutes(gateway, schemas, "cluster", HEAP_BYTES), new ReadRoutes(gateway, schemas),
                new QueueRoutes(gateway, schemas, random));
    }

    CompletableFuture<JsonAnswer> call(String target, String body) {
        return call(target, body, new CompletableFuture<>());
    }

    /** @param body empty for a GET */
    CompletableFuture<JsonAnswer> call(String target, String body, CompletableFuture<Void> interrupted) {
        QueryStringDecoder url = new QueryStringDecoder(target);
        List<String> path = List.of(url.path().substring(1).split("/"));
        RequestHead head = new RequestHead(body.isEmpty() ? "GET" : "POST", path, url.parameters(),
                Map.of("content-type", target.startsWith("/topics") ? "application/vnd.kafka.text.v2+json"
                        : JsonReplies.JSON));
        RestRoute route = routes.stream()
                .filter(each -> each.matches(path) && each.method().equals(head.method()))
                .findFirst().orElseThrow();
        return completedFuture(new RestCall(Delegation.getDefaultInstance(),
                new RecordCall(registry, head, Utils.utf8(body), interrupted), route.variables(path),
                registry))
                .thenComposeAsync(route.handler(), workers)
                .exceptionally(failure -> JsonReplies.failure(RestError.of(failure)))
                .thenApply(SimulatedGateway::parse);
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
