package io.tidemark.cli.kafka.configs;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.access.UserCredentials;
import io.tidemark.common.admin.text.ConsoleText;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.admin.UserScramCredentialsDescription;
import org.jspecify.annotations.Nullable;

/** The SCRAM credentials of users; the cluster stores salted hashes, and never returns a password. */
record ScramCredentials(UserCredentials users) {
    /** The number of rounds of the hash where the command line has none. */
    private static final int DEFAULT_ITERATIONS = 4096;

    private static final Pattern CREDENTIAL = Pattern.compile("(?:iterations=(\\d{1,9}),)?password=(.+)");

    /** Whether a key of {@code --add-config} names a SCRAM mechanism, and not a quota. */
    static boolean isMechanism(String key) {
        return ScramMechanism.fromMechanismName(key) != ScramMechanism.UNKNOWN;
    }

    /** Prints the mechanisms and iterations of a user, or of all; nothing for a user without credentials. */
    void describe(@Nullable String user, PrintWriter out) throws CommandException {
        for (UserScramCredentialsDescription each : users.describe(user == null ? List.of() : List.of(user)))
            out.println(ConsoleText
                    .sanitize("SCRAM credential configs for user-principal '" + each.name() + "' are "
                            + each.credentialInfos().stream()
                                    .sorted(Comparator.comparing(ScramCredentialInfo::mechanism))
                                    .map(info -> info.mechanism().mechanismName() + "=iterations="
                                            + info.iterations())
                                    .collect(Collectors.joining(", "))));
    }

    /** Sets and deletes credentials of one user. */
    void alter(String user, ConfigChanges changes) throws CommandException {
        List<UserScramCredentialAlteration> alterations = new ArrayList<>();
        for (Map.Entry<String, String> each : changes.set().entrySet())
            alterations
                    .add(upsertion(user, ScramMechanism.fromMechanismName(each.getKey()), each.getValue()));
        changes.deleted()
                .forEach(key -> alterations
                        .add(new UserScramCredentialDeletion(user, ScramMechanism.fromMechanismName(key))));
        users.alter(alterations.stream());
    }

    private static UserScramCredentialUpsertion upsertion(String user, ScramMechanism mechanism,
            String credential)
            throws CommandException {
        Matcher parts = CREDENTIAL.matcher(credential);
        // The message leaves out the value, which may contain a password.
        if (!parts.matches())
            throw new CommandException("The value of " + mechanism.mechanismName()
                    + " is not a credential; it has the form [iterations=8192,password=SECRET] or "
                    + "[password=SECRET]");
        int iterations = parts.group(1) == null ? DEFAULT_ITERATIONS : Integer.parseInt(parts.group(1));
        return new UserScramCredentialUpsertion(user, new ScramCredentialInfo(mechanism, iterations),
                parts.group(2));
    }
}
