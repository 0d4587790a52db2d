package io.tidemark.controller.decision.mirror;

import static io.tidemark.controller.decision.mirror.MirrorBatch.invalid;

import com.google.re2j.PatternSyntaxException;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.KnownFeatures;
import io.tidemark.common.metadata.record.ConfigEntry;
import io.tidemark.common.metadata.record.MirrorChanged;
import io.tidemark.common.text.ClientPattern;
import io.tidemark.controller.decision.Refusal;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.protocol.Errors;

/** Validates the definition of a mirror. No message contains the value of a client config. */
public final class MirrorRules {
    /** Room for a trust store with all public authorities. */
    static final int MAX_DEFINITION_BYTES = 512 << 10;

    static final int MAX_SERVERS = 100;
    static final int MAX_CLIENT_CONFIGS = 100;

    private static final int MAX_PORT = 65_535;
    private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9][a-zA-Z0-9._-]{0,99}");
    private static final Pattern ADDRESS = Pattern.compile("[\\w.%:\\[\\]-]{1,255}:([1-9]\\d{0,4})");
    private static final Pattern CLIENT_KEY = Pattern
            .compile("security\\.protocol|(ssl|sasl)\\.[\\w.-]{1,100}");

    private MirrorRules() {}

    public static Optional<Refusal> refuseLevel(ClusterImage image) {
        return image.features().level(KnownFeatures.METADATA_VERSION) >= KnownFeatures.WITH_MIRRORS
                ? Optional.empty()
                : Optional.of(new Refusal(Errors.UNSUPPORTED_VERSION, "Mirrors need level "
                        + KnownFeatures.WITH_MIRRORS
                        + " of metadata.version: upgrade all nodes, then run 'tidemark features upgrade'."));
    }

    /** Returns the refusal for a name that no mirror has. */
    public static Refusal unknown(String name) {
        return refuseName(name).orElseGet(() -> new Refusal(Errors.RESOURCE_NOT_FOUND,
                "There is no mirror " + name + ": 'tidemark mirror status' shows all mirrors."));
    }

    static Optional<Refusal> refuseName(String name) {
        return NAME.matcher(name).matches() ? Optional.empty()
                : invalid("The name of a mirror has up to 100 ASCII letters, digits, dots, underscores and"
                        + " hyphens, and begins with a letter or digit.");
    }

    static Optional<Refusal> refuse(MirrorChanged mirror, String ownClusterId) {
        if (mirror.getSerializedSize() > MAX_DEFINITION_BYTES)
            return invalid("The definition of a mirror may have " + MAX_DEFINITION_BYTES
                    + " bytes: remove the certificates that the source does not need from the trust store.");
        if (!mirror.getUnknownFields().asMap().isEmpty())
            return invalid("The mirror has a setting that this release does not support: upgrade all nodes.");
        if (mirror.getSourceClusterId().isEmpty())
            return invalid(
                    "A mirror needs the cluster id of its source, which 'tidemark mirror create' reads.");
        if (mirror.getSourceClusterId().equals(ownClusterId))
            return invalid("The source has the id of this cluster: give the address of another cluster.");
        if (mirror.getMaxBytesPerSecond() < 0)
            return invalid("The throttle must be positive, or 0 for no limit.");
        if (mirror.getReplicationFactor() < 0 || mirror.getReplicationFactor() > Short.MAX_VALUE)
            return invalid("The replication factor must be from 1 to 32767, or 0 for the default.");
        return refuseServers(mirror.getBootstrapServersList())
                .or(() -> refuseClientConfigs(mirror.getClientConfigsList()))
                .or(() -> refusePattern("topics", mirror.getTopics()))
                .or(() -> refusePattern("excluded topics", mirror.getExcludedTopics()))
                .or(() -> refusePattern("groups", mirror.getGroups()))
                .or(() -> refusePattern("excluded groups", mirror.getExcludedGroups()))
                .or(() -> refusePattern("topics that follow deletions", mirror.getFollowDeletes()));
    }

    /** Applies the limits of a definition to that of a check, which has no cluster id yet and may have no name. */
    public static Optional<Refusal> refuseCheck(MirrorChanged mirror) {
        return refuse(mirror.toBuilder().setSourceClusterId("unknown").build(), "")
                .or(() -> mirror.getName().isEmpty() ? Optional.empty() : refuseName(mirror.getName()));
    }

    private static Optional<Refusal> refuseServers(List<String> servers) {
        return !servers.isEmpty() && servers.size() <= MAX_SERVERS
                && servers.stream().allMatch(MirrorRules::isAddress)
                        ? Optional.empty()
                        : invalid("A mirror needs from 1 to " + MAX_SERVERS
                                + " addresses of its source, each as HOST:PORT.");
    }

    private static boolean isAddress(String server) {
        Matcher address = ADDRESS.matcher(server);
        return address.matches() && Integer.parseInt(address.group(1)) <= MAX_PORT;
    }

    private static Optional<Refusal> refuseClientConfigs(List<ConfigEntry> configs) {
        if (configs.size() > MAX_CLIENT_CONFIGS)
            return invalid("A mirror may have " + MAX_CLIENT_CONFIGS + " client configs.");
        Set<String> seen = new HashSet<>();
        for (ConfigEntry each : configs) {
            if (!CLIENT_KEY.matcher(each.getKey()).matches())
                return invalid(
                        "The client configs of a mirror may only be security.protocol, ssl.* and sasl.*.");
            if (!each.hasValue() || !seen.add(each.getKey()))
                return invalid("The client config " + each.getKey() + " must have exactly one value.");
        }
        return Optional.empty();
    }

    private static Optional<Refusal> refusePattern(String what, String expression) {
        try {
            ClientPattern.compile(expression);
            return Optional.empty();
        } catch (PatternSyntaxException e) {
            return Optional.of(new Refusal(Errors.INVALID_REGULAR_EXPRESSION,
                    "The pattern of the " + what + " is not a valid regular expression: " + e.getDescription()
                            + "."));
        }
    }
}
