package io.tidemark.common.admin.access;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.ByteString;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.status.CredentialCheckRequest;
import io.tidemark.common.status.CredentialVerdict;
import io.tidemark.common.status.NodeCall;
import io.tidemark.common.status.NodeStatusApi;
import java.security.GeneralSecurityException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;

/** Finds out whether users have certain passwords, without logging in as them. */
public final class PasswordCheck {
    private PasswordCheck() {}

    /** One credential of a user. */
    public record Login(String user, ScramMechanism mechanism) {}

    /**
     * Returns whether each credential is that of its password. Leaves out what the cluster does not tell: everything if
     * it is Apache Kafka, or if the caller may not set passwords.
     */
    public static Map<Login, Boolean> compare(ClusterClient cluster, Map<Login, String> passwords)
            throws CommandException {
        Map<Login, Boolean> matches = new HashMap<>();
        for (List<Login> logins : passwords.keySet().stream()
                .gather(Gatherers.windowFixed(NodeStatusApi.MAX_CHECKED_CREDENTIALS)).toList()) {
            Map<Login, CredentialVerdict> salts = ask(cluster, logins, _ -> ByteString.EMPTY);
            if (salts.isEmpty())
                break;
            ask(cluster, logins, each -> storedKey(each.mechanism(), requireNonNull(passwords.get(each)),
                    requireNonNull(salts.get(each))))
                    .forEach((login, verdict) -> matches.put(login, verdict.getMatches()));
        }
        return matches;
    }

    private static Map<Login, CredentialVerdict> ask(ClusterClient cluster, List<Login> logins,
            Function<Login, ByteString> storedKeys) throws CommandException {
        CredentialCheckRequest.Builder request = CredentialCheckRequest.newBuilder();
        logins.forEach(each -> request.addCandidatesBuilder().setUser(each.user())
                .setMechanism(each.mechanism().type()).setStoredKey(storedKeys.apply(each)));
        try {
            return cluster.call(NodeCall.CHECK_CREDENTIALS, request.build())
                    .filter(result -> result.getVerdictsCount() == logins.size())
                    .map(result -> IntStream.range(0, logins.size()).boxed()
                            .collect(Collectors.toMap(logins::get, result::getVerdicts)))
                    .orElse(Map.of());
        } catch (CommandException e) {
            if (e.getCause() instanceof AuthorizationException)
                return Map.of();
            throw e;
        }
    }

    private static ByteString storedKey(ScramMechanism mechanism, String password, CredentialVerdict salt) {
        try {
            ScramFormatter formatter = new ScramFormatter(
                    org.apache.kafka.common.security.scram.internals.ScramMechanism
                            .forMechanismName(mechanism.mechanismName()));
            return ByteString.copyFrom(formatter.storedKey(formatter.clientKey(
                    formatter.saltedPassword(password, salt.getSalt().toByteArray(), salt.getIterations()))));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has the algorithms of SCRAM", e);
        }
    }
}
