package io.tidemark.common.sasl;

import io.tidemark.common.config.ConfigException;
import io.tidemark.common.config.DynamicBrokerConfig;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.SecurityKeys;
import io.tidemark.common.plugin.PluginException;
import io.tidemark.common.plugin.Plugins;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import javax.security.sasl.SaslServer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.security.auth.AuthenticationContext;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.KafkaPrincipalBuilder;
import org.apache.kafka.common.security.auth.PlaintextAuthenticationContext;
import org.apache.kafka.common.security.auth.SaslAuthenticationContext;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.security.auth.SslAuthenticationContext;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * The {@code principal.builder.class} of a listener. Builders need not be thread-safe, since Kafka creates one for each
 * connection; so each principal comes from a new one. Safe on any thread.
 */
public final class PrincipalPlugin {
    private static final ConfigKey<String> KEY = SecurityKeys.PRINCIPAL_BUILDER_CLASS;

    private final String className;
    private final String listener;
    private final Map<String, Object> settings;
    private final LoginThreads threads;

    private PrincipalPlugin(String className, String listener, Map<String, Object> settings) {
        this.className = className;
        this.listener = listener;
        this.settings = settings;
        threads = new LoginThreads(listener);
    }

    /** Loads the builder, and checks that it accepts its settings; empty for Kafka's default. May block. */
    public static Optional<PrincipalPlugin> of(DynamicBrokerConfig config, String listener)
            throws ConfigException {
        Optional<String> name = className(config.file(), listener);
        if (name.isEmpty())
            return Optional.empty();
        PrincipalPlugin plugin = new PrincipalPlugin(name.get(), listener,
                new LoginPlugins(config, listener, "").settings());
        try {
            close(plugin.create());
        } catch (PluginException e) {
            throw LoginPlugins.refusal(e);
        }
        return Optional.of(plugin);
    }

    static Optional<String> className(NodeConfig config, String listener) {
        return Optional.of(config.forListener(listener, KEY))
                .filter(name -> !name.isEmpty() && !name.equals(KEY.describeDefault()));
    }

    /** Builds the principal of a connection without SASL; see {@link LoginThreads#submit}. */
    public CompletableFuture<KafkaPrincipal> identify(LoginOrigin origin) {
        return threads.submit(() -> build(origin.session().isPresent()
                ? new SslAuthenticationContext(origin.session().get(), origin.address(), listener)
                : new PlaintextAuthenticationContext(origin.address(), listener)));
    }

    /** Builds the principal of a completed login. May block. */
    KafkaPrincipal build(SaslServer server, LoginOrigin origin) {
        return build(new SaslAuthenticationContext(server,
                origin.session().isPresent() ? SecurityProtocol.SASL_SSL : SecurityProtocol.SASL_PLAINTEXT,
                origin.address(), listener, origin.session()));
    }

    private KafkaPrincipal build(AuthenticationContext context) {
        return call(builder -> builder.build(context));
    }

    /** Serializes a principal for another broker. May block. */
    public byte[] serialize(KafkaPrincipal principal) {
        return call(builder -> builder.serialize(principal));
    }

    /** Reads a principal that another broker has serialized. May block. */
    public KafkaPrincipal deserialize(byte[] principal) {
        return call(builder -> builder.deserialize(principal));
    }

    private <T> T call(Function<KafkaPrincipalBuilder, T> method) {
        KafkaPrincipalBuilder builder = null;
        try {
            builder = create();
            return Objects.requireNonNull(method.apply(builder), className + " returned no principal");
        } catch (PluginException e) {
            throw new KafkaException(e.getMessage(), e);
        } finally {
            close(builder);
        }
    }

    private KafkaPrincipalBuilder create() throws PluginException {
        return Plugins.create(KEY.name(), className, KafkaPrincipalBuilder.class, settings);
    }

    private static void close(@Nullable KafkaPrincipalBuilder builder) {
        if (builder instanceof AutoCloseable closeable)
            Utils.closeQuietly(closeable, KEY.name());
    }
}
