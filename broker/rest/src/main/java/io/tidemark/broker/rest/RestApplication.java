package io.tidemark.broker.rest;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.tidemark.broker.http.HttpApplication;
import io.tidemark.broker.http.HttpReply;
import io.tidemark.broker.http.LinkEnvironment;
import io.tidemark.broker.http.RecordCall;
import io.tidemark.broker.net.DelegatedUser;
import io.tidemark.broker.net.link.BrokerLink;
import io.tidemark.broker.peer.BrokerClient;
import io.tidemark.broker.registry.validation.ValueSchemas;
import io.tidemark.broker.replica.MetadataCache;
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
import io.tidemark.broker.share.partition.AcknowledgeType;
import io.tidemark.common.status.Delegation;
import io.tidemark.common.system.BoundedPool;
import io.tidemark.common.system.EventLoopShard;
import io.tidemark.common.system.ShardGroup;
import io.tidemark.common.system.SystemRandomness;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** The gateway with its threads: passes each call to its route. Safe on any thread. */
final class RestApplication {
    /** More than the tasks that the calls on all connections can have. */
    private static final int MAX_WAITING_TASKS = 65_536;
    /** A worker may need tens of megabytes for the largest body or reply. */
    private static final long HEAP_BYTES_PER_WORKER = 128L << 20;
    private static final int CLOSE_MS = 1_000;

    private final LinkEnvironment node;
    private final String listener;
    /** Serves all but reads and queues. */
    private final GatewayThreads writers;
    /** Has its own threads and links, so that no write waits behind the fetches of readers, or their rendering. */
    private final GatewayThreads readers;
    private final QueueRoutes queues;
    private final List<RestRoute> routes;

    /** @param listener the name of the listener by whose rules HTTP clients log in */
    RestApplication(LinkEnvironment node, String listener, ValueSchemas registry, RestMetrics metrics,
            MetadataCache metadata, int shards, long heapBytes, SignedWebhooks webhooks) {
        this.node = node;
        this.listener = listener;
        int threads = Math.clamp(heapBytes / HEAP_BYTES_PER_WORKER, 2, Math.max(2, shards));
        writers = start("rest", threads, metrics, metadata, heapBytes);
        readers = start("rest-read", threads - 1, metrics, metadata, heapBytes);
        Gateway gateway = writers.gateway();
        SchemaAccess schemas = new SchemaAccess(gateway, registry);
        SchemaAccess readSchemas = new SchemaAccess(readers.gateway(), registry);
        queues = new QueueRoutes(readers.gateway(), readSchemas, metadata, SystemRandomness.INSTANCE);
        routes = routes(new DescribeRoutes(gateway, node.clusterId().get()),
                new WriteRoutes(gateway, schemas, node.clusterId().get(), heapBytes),
                new ReadRoutes(readers.gateway(), readSchemas), queues, webhooks);
    }

    private GatewayThreads start(String name, int threads, RestMetrics metrics, MetadataCache metadata,
            long heapBytes) {
        ShardGroup loops = ShardGroup.start(name, 1, node.faults());
        BoundedPool workers = new BoundedPool(name + "-worker", threads, MAX_WAITING_TASKS, node.faults());
        EventLoopShard loop = loops.shard(0);
        UserLinks links = new UserLinks(loop, node.clock(), (broker, events) -> {
            BrokerLink link = node.dial(loop, broker, events);
            return link == null ? null : link.named(UserLinks.CLIENT_ID);
        }, metrics, heapBytes);
        Gateway gateway = Gateway.of(node.config().nodeId(), loop, workers, node.clock(), links, metrics,
                heapBytes, partition -> BrokerClient.leaderIn(metadata.get(), partition),
                SystemRandomness.INSTANCE);
        return new GatewayThreads(gateway, loops, workers);
    }

    /** The OpenAPI file describes each of them. */
    static List<RestRoute> routes(DescribeRoutes describe, WriteRoutes write, ReadRoutes read,
            QueueRoutes queues, SignedWebhooks webhooks) {
        return List.of(RestRoute.of("GET /openapi.json", _ -> DescribeRoutes.openApi()),
                RestRoute.of("GET /brokers", describe::brokers),
                RestRoute.of("GET /topics", describe::topics),
                RestRoute.of("GET /topics/{topic}", describe::topic),
                RestRoute.of("GET /topics/{topic}/partitions", describe::partitions),
                RestRoute.of("GET /topics/{topic}/partitions/{partition}", describe::partition),
                RestRoute.of("GET /topics/{topic}/partitions/{partition}/offsets", read::offsets),
                RestRoute.of("GET /topics/{topic}/partitions/{partition}/records", read::records),
                RestRoute.of("GET /topics/{topic}/records", read::topic),
                RestRoute.of("POST /topics/{topic}", write::v2),
                RestRoute.of("POST /topics/{topic}/partitions/{partition}", write::v2),
                RestRoute.of("POST /topics/{topic}/webhook", write::webhook),
                RestRoute.of("POST /webhooks/{name}",
                        call -> write.webhook(call, webhooks.named(call.variable("name")))),
                RestRoute.of("GET /v3/clusters", describe::clusters),
                RestRoute.of("GET /v3/clusters/{cluster}", describe::cluster),
                RestRoute.of("POST /v3/clusters/{cluster}/topics/{topic}/records", write::v3),
                RestRoute.of("POST /queues/{group}/receive", queues::receive),
                RestRoute.of("POST /queues/{group}/accept",
                        call -> queues.settle(call, AcknowledgeType.ACCEPT)),
                RestRoute.of("POST /queues/{group}/release",
                        call -> queues.settle(call, AcknowledgeType.RELEASE)),
                RestRoute.of("POST /queues/{group}/reject",
                        call -> queues.settle(call, AcknowledgeType.REJECT)),
                RestRoute.of("POST /queues/{group}/renew",
                        call -> queues.settle(call, AcknowledgeType.RENEW)));
    }

    CompletableFuture<HttpReply> handle(RecordCall call, HttpApplication registry) {
        BoundedPool workers = (ReadRoutes.isRead(call.head()) ? readers : writers).workers();
        return completedFuture(call).thenComposeAsync(_ -> route(call, registry), workers)
                .exceptionally(failure -> JsonReplies.failure(RestError.of(failure)))
                .thenApply(reply -> JsonReplies.asAccepted(reply, call.head()));
    }

    private CompletableFuture<HttpReply> route(RecordCall call, HttpApplication registry) {
        List<String> whole = call.head().path();
        // Confluent Cloud has v3 below /kafka.
        List<String> path = whole.size() > 1 && whole.subList(0, 2).equals(List.of("kafka", "v3"))
                ? whole.subList(1, whole.size()) : whole;
        RestRoute route = find(call.head().method(), path);
        Delegation user = new DelegatedUser(call.caller().principal(), call.caller().host(), listener)
                .encode(node.settings().get());
        return route.handler().apply(new RestCall(user, call, route.variables(path), registry));
    }

    private RestRoute find(String method, List<String> path) {
        if (path.getFirst().equals("consumers"))
            throw RestError
                    .unsupported("Consumer instances are not served, since each would live on one node."
                            + " Share a topic's records by POST /queues/GROUP/receive, or read a partition by"
                            + " GET /topics/TOPIC/partitions/PARTITION/records.");
        List<RestRoute> matching = routes.stream().filter(each -> each.matches(path)).toList();
        if (matching.isEmpty())
            throw new RestError(404, 404, "There is no such path; GET /openapi.json lists them.");
        return matching.stream().filter(each -> each.method().equals(method)).findFirst()
                .orElseGet(() -> new RestRoute(method, List.of(), _ -> completedFuture(
                        JsonReplies.failure(new RestError(405, 405, "This path has only " + matching + "."))
                                .allowing(matching.stream().map(RestRoute::method)))));
    }

    void onBrokersChanged(IntPredicate isAlive) {
        for (Gateway each : List.of(writers.gateway(), readers.gateway()))
            each.loop().dispatch(() -> each.links().abandonFenced(isAlive), () -> {});
    }

    void close() throws InterruptedException {
        queues.leave().completeOnTimeout(null, CLOSE_MS, TimeUnit.MILLISECONDS).exceptionally(_ -> null)
                .join();
        writers.close();
        readers.close();
    }

    private record GatewayThreads(Gateway gateway, ShardGroup loops, BoundedPool workers) {
        void close() throws InterruptedException {
            loops.close(CLOSE_MS);
            workers.close(CLOSE_MS);
        }
    }

    /**
     * A method and a path, with the handler of their calls.
     *
     * @param pattern the segments, of which those in braces are variables
     * @param handler called on a worker
     */
    record RestRoute(String method, List<String> pattern,
            Function<RestCall, CompletableFuture<HttpReply>> handler) {
        /** @param line such as {@code GET /topics/{topic}} */
        static RestRoute of(String line, Function<RestCall, CompletableFuture<HttpReply>> handler) {
            String[] words = line.split(" /", 2);
            return new RestRoute(words[0], List.of(words[1].split("/")), handler);
        }

        boolean matches(List<String> path) {
            return path.size() == pattern.size() && IntStream.range(0, path.size())
                    .allMatch(i -> isVariable(pattern.get(i)) || pattern.get(i).equals(path.get(i)));
        }

        /** Returns the values of the variables in a path that matches. */
        Map<String, String> variables(List<String> path) {
            Map<String, String> values = new HashMap<>();
            for (int i = 0; i < pattern.size(); i++) {
                String segment = pattern.get(i);
                if (isVariable(segment))
                    values.put(segment.substring(1, segment.length() - 1), path.get(i));
            }
            return values;
        }

        private static boolean isVariable(String segment) {
            return segment.startsWith("{");
        }

        @Override
        public String toString() {
            return method + " /" + String.join("/", pattern);
        }
    }
}
