package io.tidemark.common.admin.access;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.config.key.NearestName;
import io.tidemark.common.text.Blanks;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.UserScramCredentialsDescription;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/** Reads the names of users as operators write them, and finds names that no client would have. */
public final class UserNames {
    public static final String EVERY_USER = "*";
    private static final String PREFIX = KafkaPrincipal.USER_TYPE + ":";

    private UserNames() {}

    /** Returns the principal of a name, which may have {@code User:} before it already. Changes nothing else. */
    public static String principal(String user) {
        return user.startsWith(PREFIX) ? user : PREFIX + user;
    }

    /** Returns the name in a principal; empty if that is of another type than User. */
    public static Optional<String> inPrincipal(String principal) {
        return principal.startsWith(PREFIX) ? Optional.of(principal.substring(PREFIX.length()))
                : Optional.empty();
    }

    /** Returns a name without {@code User:} before it, and without blanks around it. */
    public static String parse(String typed) throws CommandException {
        String text = Blanks.strip(typed);
        if (hasType(text) && !text.startsWith(PREFIX))
            throw new CommandException("'%s' matches no client: write %s with this spelling, or only the name"
                    .formatted(ConsoleText.sanitize(text), PREFIX));
        String name = Blanks.strip(inPrincipal(text).orElse(text));
        if (name.isEmpty())
            throw new CommandException("The name of the user is empty");
        return name;
    }

    /** Returns whether a text begins with {@code User:}, in any case. */
    public static boolean hasType(String text) {
        return text.regionMatches(true, 0, PREFIX, 0, PREFIX.length());
    }

    /** Refuses a name for a new user that ACLs and quotas would read as another name. */
    public static void checkNew(String name) throws CommandException {
        if (name.equals(EVERY_USER) || hasType(name) || !name.equals(Blanks.strip(name)))
            throw new CommandException(
                    ("'%s' cannot be the name of a user: write it without %s and without blanks"
                            + " around it, and not as %s")
                            .formatted(ConsoleText.sanitize(name), PREFIX, EVERY_USER));
    }

    /**
     * Returns a sentence for each name that is no SCRAM user's. That is no error, since the cluster does not know the
     * users of other logins. The subjects of certificates are left out, and so is everything if the caller may not list
     * the users.
     */
    public static List<String> warnings(ClusterClient cluster, Collection<String> names) {
        List<String> doubtful = names.stream().distinct().filter(each -> !each.equals(EVERY_USER)
                && !each.equals(KafkaPrincipal.ANONYMOUS.getName()) && !each.contains("=")).toList();
        if (doubtful.isEmpty())
            return List.of();
        try {
            Set<String> known = new UserCredentials(cluster).all().stream()
                    .map(UserScramCredentialsDescription::name).collect(Collectors.toSet());
            return doubtful.stream().filter(each -> !known.contains(each)).map(each -> unknown(each, known))
                    .toList();
        } catch (CommandException _) {
            return List.of();
        }
    }

    private static String unknown(String name, Set<String> known) {
        Optional<String> nearest = known.stream().filter(name::equalsIgnoreCase).sorted().findFirst()
                .or(() -> NearestName.of(name, known));
        return "There is no SCRAM user '%s'%s. Unless it logs in another way, this applies to nobody yet."
                .formatted(name, nearest.map(each -> " (did you mean '" + each + "'?)").orElse(""));
    }
}
