package io.tidemark.broker.net;

import com.google.protobuf.ByteString;
import io.tidemark.common.config.ConfigException;
import io.tidemark.common.config.DynamicBrokerConfig;
import io.tidemark.common.sasl.PrincipalPlugin;
import io.tidemark.common.status.Delegation;
import java.net.InetAddress;
import java.net.UnknownHostException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/**
 * A user of the console, for whom one broker sends requests to another.
 *
 * @param listener by whose rules the user has logged in
 */
public record DelegatedUser(KafkaPrincipal principal, InetAddress address, String listener) {
    /** Encodes the user. May block, and throws a {@link KafkaException} if the principal builder fails. */
    public Delegation encode(DynamicBrokerConfig config) {
        Delegation.Builder encoded = Delegation.newBuilder().setPrincipalType(principal.getPrincipalType())
                .setPrincipalName(principal.getName()).setAddress(ByteString.copyFrom(address.getAddress()))
                .setListener(listener);
        if (principal.getClass() != KafkaPrincipal.class)
            encoded.setCustomPrincipal(ByteString.copyFrom(serialize(builder(config, listener))));
        return encoded.build();
    }

    /** A principal that lost its class on the way could escape a rule that denies by its attributes. */
    private byte[] serialize(PrincipalPlugin builder) {
        byte[] bytes = builder.serialize(principal);
        if (builder.deserialize(bytes).getClass() != principal.getClass())
            throw new KafkaException(
                    "The console needs a principal.builder.class whose deserialize returns the class that it builds");
        return bytes;
    }

    /** Decodes a user. May block, and throws a {@link KafkaException} if that fails. */
    public static DelegatedUser decode(Delegation encoded, DynamicBrokerConfig config) {
        KafkaPrincipal principal = encoded.hasCustomPrincipal()
                ? builder(config, encoded.getListener())
                        .deserialize(encoded.getCustomPrincipal().toByteArray())
                : new KafkaPrincipal(encoded.getPrincipalType(), encoded.getPrincipalName());
        try {
            return new DelegatedUser(principal, InetAddress.getByAddress(encoded.getAddress().toByteArray()),
                    encoded.getListener());
        } catch (UnknownHostException e) {
            throw new KafkaException("the user's address is malformed", e);
        }
    }

    private static PrincipalPlugin builder(DynamicBrokerConfig config, String listener) {
        try {
            return PrincipalPlugin.of(config, listener).orElseThrow(() -> new KafkaException(
                    "the user's listener has no principal.builder.class on this broker"));
        } catch (ConfigException e) {
            throw new KafkaException(e.getMessage(), e);
        }
    }
}
