package io.tidemark.common.admin.access;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.admin.UserScramCredentialsDescription;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.ResourceNotFoundException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.UnknownServerException;

/** The SCRAM credentials of a cluster's users. */
public record UserCredentials(ClusterClient clusterClient) {
    /** The rounds of the hash: more make guessing slower, and each login. */
    private static final int ITERATIONS = 8_192;

    /** Returns all users, sorted by their names. */
    public List<UserScramCredentialsDescription> all() throws CommandException {
        return describe(List.of());
    }

    /** Returns the named users, or all if none is named, sorted by their names; none if a named one does not exist. */
    public List<UserScramCredentialsDescription> describe(List<String> users) throws CommandException {
        return clusterClient.awaitUnless(ResourceNotFoundException.class,
                clusterClient.admin().describeUserScramCredentials(users).all()).orElse(Map.of()).values()
                .stream().sorted(Comparator.comparing(UserScramCredentialsDescription::name)).toList();
    }

    /** Returns the mechanisms with which a user can log in; empty if there is no such user. */
    public List<ScramMechanism> mechanisms(String user) throws CommandException {
        return clusterClient.awaitUnless(ResourceNotFoundException.class,
                clusterClient.admin().describeUserScramCredentials(List.of(user)).description(user)).stream()
                .flatMap(found -> found.credentialInfos().stream()).map(ScramCredentialInfo::mechanism)
                .sorted()
                .toList();
    }

    /** As {@link #mechanisms}, for a user who must exist. */
    public List<ScramMechanism> required(String user) throws CommandException {
        List<ScramMechanism> mechanisms = mechanisms(user);
        if (mechanisms.isEmpty())
            throw new CommandException(
                    "There is no user '" + user + "'; 'tidemark users list' lists the users");
        return mechanisms;
    }

    /** Sets a user's password for these mechanisms. */
    public void set(String user, Collection<ScramMechanism> mechanisms, String password)
            throws CommandException {
        alter(mechanisms.stream().map(each -> upsertion(user, each, password)));
    }

    public static UserScramCredentialAlteration upsertion(String user, ScramMechanism mechanism,
            String password) {
        return new UserScramCredentialUpsertion(user, new ScramCredentialInfo(mechanism, ITERATIONS),
                password);
    }

    /** Whether a change that has failed is known to have no effect. After a timeout, for example, it may still have. */
    public static boolean isRefusal(CommandException failure) {
        return failure.getCause() instanceof ApiException cause && !(cause instanceof RetriableException)
                && !(cause instanceof UnknownServerException);
    }

    /** Removes a user's credentials for these mechanisms. */
    public void remove(String user, Collection<ScramMechanism> mechanisms) throws CommandException {
        alter(mechanisms.stream().map(each -> new UserScramCredentialDeletion(user, each)));
    }

    public void alter(Stream<UserScramCredentialAlteration> changes) throws CommandException {
        clusterClient.await(clusterClient.admin().alterUserScramCredentials(changes.toList()).all());
    }
}
