package io.tidemark.deploy.quickstart;

import io.tidemark.cli.PrivateFiles;
import io.tidemark.cli.users.ClientConfig;
import io.tidemark.cli.users.RandomPassword;
import io.tidemark.common.admin.CommandException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/**
 * The user of the application in a cluster with ACLs, who may write and read the quickstart's topic and nothing else.
 */
final class ApplicationUser {
    static final String NAME = "app";

    /** The file with the user's login, in the cluster's directory. */
    static final String FILE = NAME + ".properties";

    private static final int ITERATIONS = 4_096;
    private static final String NO_ANSWER = "The cluster has not answered in time";

    private ApplicationUser() {}

    /**
     * Creates the user with a random password, and returns the settings with which to log in.
     *
     * @param administrator the settings of a client that may do so
     * @param file gets the user's own settings, for Kafka's tools
     */
    static ClientConfig create(ClientConfig administrator, Path file, TimeLimit timeLimit)
            throws CommandException, IOException, InterruptedException {
        String password = RandomPassword.next();
        ClientConfig own = administrator.withLogin(NAME, ScramMechanism.SCRAM_SHA_512.mechanismName(),
                password);
        PrivateFiles.write(file, own.toText());
        try (Admin admin = Admin.create(administrator.and(Map.of()))) {
            timeLimit.get(NO_ANSWER,
                    admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(NAME,
                            new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, ITERATIONS), password)))
                            .all());
            timeLimit.get(NO_ANSWER, admin.createAcls(Stream.of( //
                    allowed(ResourceType.TOPIC, Topic.NAME, AclOperation.WRITE),
                    allowed(ResourceType.TOPIC, Topic.NAME, AclOperation.READ),
                    allowed(ResourceType.GROUP, ReadBack.GROUP, AclOperation.READ)).toList()).all());
        } catch (ExecutionException e) {
            throw new CommandException("Failed to create the user: " + e.getCause(), e);
        }
        return own;
    }

    private static AclBinding allowed(ResourceType type, String name, AclOperation operation) {
        return new AclBinding(new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry("User:" + NAME, "*", operation, AclPermissionType.ALLOW));
    }

    /** Tries to delete the topic, and returns the reason for which the cluster refuses it. */
    static String refusalToDelete(ClientConfig user, TimeLimit timeLimit)
            throws CommandException, InterruptedException {
        try (Admin admin = Admin.create(user.and(Map.of()))) {
            timeLimit.get(NO_ANSWER, admin.deleteTopics(List.of(Topic.NAME)).all());
            throw new CommandException("The user '" + NAME + "' could delete the topic without permission");
        } catch (ExecutionException e) {
            if (e.getCause() instanceof AuthorizationException refused)
                return String.valueOf(refused.getMessage());
            throw new CommandException("The cluster has not refused a deletion, but failed: " + e.getCause(),
                    e);
        }
    }
}
