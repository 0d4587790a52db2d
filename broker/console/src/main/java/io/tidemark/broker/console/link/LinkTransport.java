package io.tidemark.broker.console.link;

import io.tidemark.common.access.AccessSettings;
import io.tidemark.common.admin.cluster.ClientTransport;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.clients.ApiVersions;
import org.apache.kafka.clients.BootstrapConfiguration;
import org.apache.kafka.clients.KafkaClient;
import org.apache.kafka.clients.LeastLoadedNode;
import org.apache.kafka.clients.Metadata;
import org.apache.kafka.clients.MetadataRecoveryStrategy;
import org.apache.kafka.clients.MetadataUpdater;
import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.KafkaAdminClient;
import org.apache.kafka.clients.admin.internals.AdminMetadataManager;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.RangeAssignor;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.consumer.internals.AutoOffsetResetStrategy;
import org.apache.kafka.clients.consumer.internals.ConsumerMetadata;
import org.apache.kafka.clients.consumer.internals.SubscriptionState;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.internals.ProducerInterceptors;
import org.apache.kafka.clients.producer.internals.ProducerMetadata;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.internals.ClusterResourceListeners;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.Selectable;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.helpers.NOPLogger;

/**
 * Builds Kafka's clients on a {@link LinkSelector}.
 *
 * @param self the broker that serves the console
 */
record LinkTransport(Node self, KafkaPrincipal user,
        Supplier<Connections> selectors) implements ClientTransport {
    static final String CLIENT_ID = "tidemark-console";
    static final int REQUEST_TIMEOUT_MS = 5_000;
    private static final int BACKOFF_MS = 50;
    private static final int METADATA_AGE_MS = 60_000;
    private static final int MAX_IN_FLIGHT = 5;
    /** Pages show their failures. In the node's log they would read as its own. */
    private static final LogContext SILENT = new LogContext() {
        @Override
        public Logger logger(Class<?> type) {
            return NOPLogger.NOP_LOGGER;
        }
    };

    /** A constructor or static method that takes a network client. Kafka has no public ones, so this uses reflection. */
    record ClientFactory<T>(Class<?> owner, @Nullable String method, List<Class<?>> parameters) {
        static final ClientFactory<Admin> ADMIN = new ClientFactory<>(KafkaAdminClient.class,
                "createInternal",
                List.of(AdminClientConfig.class, AdminMetadataManager.class, KafkaClient.class, Time.class));
        static final ClientFactory<Producer<byte[], byte[]>> PRODUCER = new ClientFactory<>(
                KafkaProducer.class, null,
                List.of(ProducerConfig.class, Serializer.class, Serializer.class, ProducerMetadata.class,
                        KafkaClient.class, ProducerInterceptors.class, ApiVersions.class, Time.class));
        static final ClientFactory<Consumer<byte[], byte[]>> CONSUMER = new ClientFactory<>(
                KafkaConsumer.class, null,
                List.of(LogContext.class, Time.class, ConsumerConfig.class, Deserializer.class,
                        Deserializer.class, KafkaClient.class, SubscriptionState.class,
                        ConsumerMetadata.class, List.class));

        Executable find() throws NoSuchMethodException {
            Class<?>[] types = parameters.toArray(Class<?>[]::new);
            Executable found = method == null ? owner.getDeclaredConstructor(types)
                    : owner.getDeclaredMethod(method, types);
            found.setAccessible(true);
            return found;
        }

        @SuppressWarnings("unchecked") // Reflection returns an Object.
        T create(@Nullable Object... arguments) {
            try {
                return (T) switch (find()) {
                    case Constructor<?> constructor -> constructor.newInstance(arguments);
                    case Method factory -> factory.invoke(null, arguments);
                };
            } catch (ReflectiveOperationException e) {
                throw e.getCause() instanceof KafkaException cause ? cause
                        : new IllegalStateException("failed to create a Kafka client", e);
            }
        }
    }

    Admin admin(Map<String, Object> settings) {
        AdminMetadataManager metadata = new AdminMetadataManager(SILENT, BACKOFF_MS, METADATA_AGE_MS, false) {
            // Every broker forwards changes. This way they are in the audit log of the node that has the login.
            @Override
            public Node controller() {
                return self;
            }
        };
        metadata.update(Cluster.bootstrap(bootstrap()), 0);
        return ClientFactory.ADMIN.create(new AdminClientConfig(settings), metadata,
                network(metadata.updater(), null, new ApiVersions()), Time.SYSTEM);
    }

    @Override
    public Producer<byte[], byte[]> producer(Map<String, Object> settings) {
        ProducerConfig config = new ProducerConfig(with(settings, "serializer", ByteArraySerializer.class));
        ProducerMetadata metadata = new ProducerMetadata(BACKOFF_MS, BACKOFF_MS, METADATA_AGE_MS,
                METADATA_AGE_MS, SILENT, new ClusterResourceListeners());
        metadata.bootstrap(bootstrap());
        ApiVersions versions = new ApiVersions();
        return ClientFactory.PRODUCER.create(config, new ByteArraySerializer(), new ByteArraySerializer(),
                metadata, network(null, metadata, versions), null, versions, Time.SYSTEM);
    }

    @Override
    public Consumer<byte[], byte[]> consumer(Map<String, Object> settings) {
        ConsumerConfig config = new ConsumerConfig(
                with(settings, "deserializer", ByteArrayDeserializer.class));
        SubscriptionState subscriptions = new SubscriptionState(SILENT, AutoOffsetResetStrategy
                .fromString(config.getString(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG)));
        ConsumerMetadata metadata = new ConsumerMetadata(config, subscriptions, SILENT,
                new ClusterResourceListeners());
        metadata.bootstrap(bootstrap());
        return ClientFactory.CONSUMER.create(SILENT, Time.SYSTEM, config, new ByteArrayDeserializer(),
                new ByteArrayDeserializer(),
                network(null, metadata, new ApiVersions()), subscriptions, metadata,
                List.of(new RangeAssignor()));
    }

    @Override
    public ShareConsumer<byte[], byte[]> shareConsumer(Map<String, Object> settings) {
        throw new UnsupportedOperationException("the console joins no groups");
    }

    private KafkaClient network(@Nullable MetadataUpdater updater, @Nullable Metadata metadata,
            ApiVersions versions) {
        return new NetworkClient(updater, metadata, selectors.get(), CLIENT_ID, MAX_IN_FLIGHT, BACKOFF_MS,
                BACKOFF_MS,
                Selectable.USE_DEFAULT_BUFFER_SIZE, Selectable.USE_DEFAULT_BUFFER_SIZE, REQUEST_TIMEOUT_MS,
                REQUEST_TIMEOUT_MS, REQUEST_TIMEOUT_MS, Time.SYSTEM, true, versions, null, SILENT,
                host -> new InetAddress[] {resolve(host)}, null, Long.MAX_VALUE,
                MetadataRecoveryStrategy.NONE, BootstrapConfiguration.DISABLED, false) {
            // What any broker can answer goes to this one, which is certainly up.
            @Override
            public LeastLoadedNode leastLoadedNode(long nowMs) {
                return new LeastLoadedNode(self, true);
            }
        };
    }

    private List<InetSocketAddress> bootstrap() {
        return List.of(InetSocketAddress.createUnresolved(self.host(), self.port()));
    }

    private static Map<String, Object> with(Map<String, Object> settings, String role, Class<?> type) {
        Map<String, Object> all = new HashMap<>(settings);
        all.put("key." + role, type);
        all.put("value." + role, type);
        return all;
    }

    @Override
    public Connections connections(AdminClientConfig config, Metrics metrics) {
        return selectors.get();
    }

    /** Returns a placeholder that only carries the name, which the link resolves. */
    @Override
    public InetAddress resolve(String host) throws UnknownHostException {
        return InetAddress.getByAddress(host, new byte[Integer.BYTES]);
    }

    @Override
    public String principal(Map<String, Object> settings) {
        return AccessSettings.plain(user).toString();
    }
}
