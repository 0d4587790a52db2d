package io.tidemark.broker.rest;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.tidemark.broker.http.BodyParts;
import io.tidemark.broker.http.BodySignature;
import io.tidemark.broker.http.HttpApplication;
import io.tidemark.broker.http.HttpEndpoint;
import io.tidemark.broker.http.HttpRefusal;
import io.tidemark.broker.http.HttpReply;
import io.tidemark.broker.http.LinkEnvironment;
import io.tidemark.broker.http.RecordApplication;
import io.tidemark.broker.http.RecordCall;
import io.tidemark.broker.http.RequestHead;
import io.tidemark.broker.registry.validation.ValueSchemas;
import io.tidemark.broker.rest.call.RestError;
import io.tidemark.broker.rest.call.RestMetrics;
import io.tidemark.broker.rest.read.ReadRoutes;
import io.tidemark.broker.rest.webhook.SignedWebhooks;
import io.tidemark.broker.rest.webhook.WebhookSettings;
import io.tidemark.broker.rest.write.V3Stream;
import io.tidemark.broker.service.BrokerContext;
import io.tidemark.broker.service.BrokerService;
import io.tidemark.common.config.key.ListenerKeys;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metrics.MetricSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Joins records over HTTP to a broker. It has no thread, and loads none of its routes, until the first call. */
public final class RestService implements BrokerService {
    /** The first segments of all paths. The schema registry has none of them. */
    static final Set<String> ROOTS = Set.of("topics", "queues", "brokers", "consumers", "v3", "kafka",
            "openapi.json", SignedWebhooks.ROOT);

    private static final Logger LOG = LoggerFactory.getLogger(RestService.class);

    private final BrokerContext context;
    private final Function<String, RestApplication> factory;
    private final boolean isEnabled;
    private final List<String> origins;
    private final SignedWebhooks webhooks;
    private final RestMetrics metrics = new RestMetrics();
    /** Set by the event loop of the HTTP listener. */
    private volatile @Nullable RestApplication application;

    public RestService(BrokerContext context, LinkEnvironment node, ValueSchemas schemas, long heapBytes) {
        this.context = context;
        isEnabled = context.config().get(RestKeys.HTTP_RECORDS_ENABLE);
        if (isEnabled && context.config().get(ListenerKeys.HTTP_LISTENER).isEmpty())
            LOG.warn("http.records.enable has no effect: set http.listener too, such as http://:8081");
        origins = context.config().get(RestKeys.HTTP_RECORDS_ALLOWED_ORIGINS);
        webhooks = WebhookSettings.parse(context.config().get(RestKeys.HTTP_WEBHOOKS),
                context.config().get(RestKeys.HTTP_WEBHOOK_SECRETS));
        factory = listener -> new RestApplication(node, listener, schemas, metrics, context.images(),
                context.replicas().shards().size(),
                heapBytes, webhooks);
    }

    public RecordApplication records(HttpEndpoint endpoint) {
        return new RecordApplication() {
            @Override
            public boolean serves(RequestHead request) {
                return !request.path().isEmpty() && ROOTS.contains(request.path().getFirst());
            }

            @Override
            public boolean isRead(RequestHead request) {
                return ReadRoutes.isRead(request) || (request.path().getFirst().equals("queues")
                        && request.path().getLast().equals("receive"));
            }

            @Override
            public boolean allowsOrigin(String origin) {
                return isEnabled && origins.stream().anyMatch(origin::equalsIgnoreCase);
            }

            @Override
            public Optional<BodySignature> signatureOf(RequestHead request) throws HttpRefusal {
                return webhooks.signatureOf(request, context.clock().wallMs());
            }

            @Override
            public Optional<BodyParts> partsOf(RequestHead request) {
                return V3Stream.of(request);
            }

            @Override
            public CompletableFuture<HttpReply> handle(RecordCall call, HttpApplication registry) {
                if (!isEnabled)
                    return completedFuture(refusal(call.head(), HttpResponseStatus.NOT_FOUND.code(),
                            "This node serves no records over HTTP. To change that, set http.records.enable=true."));
                if (application == null)
                    application = factory.apply(endpoint.securedAs().name());
                return application.handle(call, registry);
            }

            @Override
            public HttpReply refusal(RequestHead request, int status, String message) {
                return ReadRoutes.refusal(request, new RestError(status, status, message));
            }
        };
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // The metadata that did not change is the same object.
    public void onDelta(ClusterDelta delta) {
        RestApplication running = application;
        if (running != null && delta.before().brokers() != delta.after().brokers())
            running.onBrokersChanged(context.images()::isAlive);
    }

    @Override
    public List<MetricSource> metrics() {
        return isEnabled ? List.of(metrics) : List.of();
    }

    @Override
    public void close() throws InterruptedException {
        if (application != null)
            application.close();
    }
}
