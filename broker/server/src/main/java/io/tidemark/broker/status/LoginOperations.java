package io.tidemark.broker.status;

import io.tidemark.broker.operation.NodeOperation;
import io.tidemark.broker.operation.OperationAudit;
import io.tidemark.broker.operation.OperationRule;
import io.tidemark.common.access.AccessSettings;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.metadata.image.AccessImage;
import io.tidemark.common.metadata.image.ScramKey;
import io.tidemark.common.metadata.record.ScramCredentialChanged;
import io.tidemark.common.metadata.record.ScramMechanism;
import io.tidemark.common.status.CallerRequest;
import io.tidemark.common.status.CallerResult;
import io.tidemark.common.status.CredentialCandidate;
import io.tidemark.common.status.CredentialCheckRequest;
import io.tidemark.common.status.CredentialCheckResult;
import io.tidemark.common.status.CredentialVerdict;
import io.tidemark.common.status.NodeCall;
import io.tidemark.common.status.NodeStatusApi;
import java.security.MessageDigest;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/** Answers two questions about logins that Kafka's protocol cannot ask. Stateless. */
public final class LoginOperations {
    private LoginOperations() {}

    /** Tells a client who it is, which needs no right. */
    public static NodeOperation<CallerRequest> describeCaller(NodeConfig config) {
        Set<KafkaPrincipal> superUsers = AccessSettings.of(config).map(AccessSettings::superUsers)
                .orElse(Set.of());
        return NodeOperation.of(NodeCall.DESCRIBE_CALLER,
                OperationRule.<CallerRequest>onCluster().showingAll(),
                OperationAudit.none(), (connection, _) -> {
                    KafkaPrincipal principal = AccessSettings.plain(connection.principal());
                    return CompletableFuture.completedFuture(CallerResult.newBuilder()
                            .setPrincipal(principal.toString()).setIsSuperUser(superUsers.contains(principal))
                            .build());
                });
    }

    /** Compares keys with credentials. A client could guess passwords that way, so it needs the right to set them. */
    public static NodeOperation<CredentialCheckRequest> checkCredentials(Supplier<AccessImage> access) {
        return NodeOperation.of(NodeCall.CHECK_CREDENTIALS,
                OperationRule.<CredentialCheckRequest>onCluster(AclOperation.ALTER).showingAll(),
                OperationAudit.none(),
                (_, request) -> CompletableFuture.completedFuture(check(request, access.get())));
    }

    private static CredentialCheckResult check(CredentialCheckRequest request, AccessImage access) {
        List<CredentialVerdict> verdicts = request.getCandidatesList().stream()
                .limit(NodeStatusApi.MAX_CHECKED_CREDENTIALS).map(each -> verdict(each, access)).toList();
        return CredentialCheckResult.newBuilder().addAllVerdicts(verdicts).build();
    }

    private static CredentialVerdict verdict(CredentialCandidate candidate, AccessImage access) {
        ScramMechanism mechanism = switch (candidate.getMechanism()) {
            case 1 -> ScramMechanism.SCRAM_SHA_256;
            case 2 -> ScramMechanism.SCRAM_SHA_512;
            default -> null;
        };
        ScramCredentialChanged stored = mechanism == null || candidate.getUser().isEmpty() ? null
                : access.credential(new ScramKey(candidate.getUser(), mechanism));
        if (stored == null)
            return CredentialVerdict.getDefaultInstance();
        return CredentialVerdict.newBuilder().setSalt(stored.getSalt()).setIterations(stored.getIterations())
                .setMatches(MessageDigest.isEqual(candidate.getStoredKey().toByteArray(),
                        stored.getStoredKey().toByteArray()))
                .build();
    }
}
