package io.tidemark.broker.scheduler;

import io.tidemark.broker.access.Authorization;
import io.tidemark.broker.api.FanOut;
import io.tidemark.broker.net.ClientIdentity;
import io.tidemark.common.access.AccessRight;
import io.tidemark.common.access.AccessSettings;
import io.tidemark.common.access.AuthorizerPlugin;
import io.tidemark.common.config.Listeners;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ScramKey;
import io.tidemark.common.metadata.record.ScramMechanism;
import io.tidemark.common.port.Shard;
import io.tidemark.common.text.Printable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.jspecify.annotations.Nullable;

/**
 * The brokers deliver a schedule with their own rights, possibly long after it was written. So they store its writer, and
 * check again that it exists and may write to the target. Thread-safe.
 */
public record WriterRights(Authorization authorization, Supplier<ClusterImage> images, Listeners listeners) {
    private static final int MAX_SHOWN_CHARS = 200;

    /** A writer's use of a target. */
    record TargetUse(WriterIdentity writer, String target) {}

    boolean hasAuthorizer() {
        return authorization.acls().isPresent() || authorization.plugin().isPresent();
    }

    /** Returns null if the client has nothing that could be revoked. */
    @Nullable
    WriterIdentity identify(ClientIdentity client) {
        KafkaPrincipal principal = client.principal();
        boolean isScramUser = hasCredential(principal);
        return !isScramUser && !hasAuthorizer() ? null
                : new WriterIdentity(AccessSettings.plain(principal), client.remoteAddress(),
                        client.loginListenerName(), isScramUser,
                        principal.getClass() != KafkaPrincipal.class);
    }

    private boolean hasCredential(KafkaPrincipal principal) {
        return !principal.getName().isEmpty()
                && Stream.of(ScramMechanism.SCRAM_SHA_256, ScramMechanism.SCRAM_SHA_512).anyMatch(
                        each -> images.get().access()
                                .credential(new ScramKey(principal.getName(), each)) != null);
    }

    /**
     * Finds the uses that are not permitted now.
     *
     * @param callback gets the reason for each of them, on the shard; at once unless the authorizer is a plug-in
     */
    void findRevoked(Shard shard, Set<TargetUse> uses, Consumer<Map<TargetUse, String>> callback) {
        Map<TargetUse, String> revoked = new HashMap<>();
        FanOut.<List<TargetUse>, Map<TargetUse, String>>run(
                uses.stream().collect(Collectors.groupingBy(TargetUse::writer)).values(),
                (ofWriter, done) -> check(shard, ofWriter.getFirst().writer(), ofWriter, done), found -> {
                    found.forEach(revoked::putAll);
                    callback.accept(revoked);
                });
    }

    private void check(Shard shard, WriterIdentity writer, List<TargetUse> uses,
            Consumer<Map<TargetUse, String>> done) {
        AuthorizerPlugin plugin = authorization.plugin().orElse(null);
        Supplier<Map<TargetUse, String>> denied = () -> because(uses.stream().filter(this::isDenied),
                "may no longer write to the target.");
        if (writer.isScramUser() && !hasCredential(writer.principal()))
            done.accept(because(uses.stream(), "is no longer a user of the cluster."));
        else if (plugin == null)
            done.accept(denied.get());
        else if (writer.isCustom()) // The plug-in may decide by attributes that only a login has.
            done.accept(Map.of());
        else
            plugin.evaluate(shard,
                    plugin.context(new RequestHeader(ApiKeys.PRODUCE, ApiKeys.PRODUCE.latestVersion(), "", 0),
                            listenerOf(writer), writer.principal(), writer.host()),
                    denied, result -> done.accept(result.orElseGet(
                            () -> because(uses.stream(),
                                    "cannot be checked, since the authorizer has failed."))));
    }

    /** The writer may have used a listener of another broker or cluster. */
    private String listenerOf(WriterIdentity writer) {
        return listeners.find(writer.listener()).orElseGet(() -> listeners.ofClients().getFirst()).name();
    }

    private boolean isDenied(TargetUse use) {
        return !authorization.isAllowed(use.writer().principal(), use.writer().host(),
                new AccessRight(AclOperation.WRITE, ResourceType.TOPIC, use.target()));
    }

    private static Map<TargetUse, String> because(Stream<TargetUse> uses, String predicate) {
        return uses.collect(Collectors.toMap(each -> each, each -> "The writer, %s, %s"
                .formatted(Printable.of(each.writer().principal().toString(), MAX_SHOWN_CHARS), predicate)));
    }
}
