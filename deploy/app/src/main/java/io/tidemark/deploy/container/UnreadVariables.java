package io.tidemark.deploy.container;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.config.IgnoredRestrictions;
import io.tidemark.common.config.key.NearestName;
import io.tidemark.common.config.key.NodeKeys;
import io.tidemark.common.config.key.QuorumKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds variables that are meant to set a key and do not: their prefix is wrong, or the container's command names a file
 * of its own.
 *
 * @param settings all that the node reads, with their placeholders
 */
record UnreadVariables(Map<String, String> environment, Map<String, String> settings) {
    private static final Pattern NAME = Pattern.compile("(?<prefix>[a-z]+)\\.(cfg\\.)?(?<setting>.+)");
    /** The launcher's variable for the node's own log. */
    private static final String LOG_DIRECTORY = "TIDEMARK_LOG_DIR";
    private static final String REMEDY = "A variable must be KAFKA_ and the key, and counts only if the command names"
            + " no file. Rename it, or put the key into the file (with Helm, into config)";
    private static final List<String> QUORUM_KEYS = List.of(QuorumKeys.CONTROLLER_QUORUM_VOTERS.name(),
            QuorumKeys.CONTROLLER_QUORUM_BOOTSTRAP_SERVERS.name());

    /** Whether a node with these settings looks for other controllers than itself. */
    static boolean namesQuorum(Map<String, String> settings) {
        return QUORUM_KEYS.stream().anyMatch(key -> !settings.getOrDefault(key, "").isEmpty());
    }

    /** Returns a warning for each, and throws for one that restricts access or names the controllers. */
    List<String> check() throws CommandException {
        List<String> warnings = new ArrayList<>();
        for (Map.Entry<String, String> variable : new TreeMap<>(environment).entrySet()) {
            String name = variable.getKey();
            if (!variable.getValue().isEmpty() && !namesQuorum(settings) && resemblesQuorumKey(name))
                throw new CommandException(
                        name + " would have no effect, so the node would form a cluster of its own. "
                                + REMEDY);
            Optional<String> key = settingOf(name).filter(each -> !isRead(name, each))
                    .flatMap(UnreadVariables::keyOf);
            if (key.isEmpty() || variable.getValue().isEmpty())
                continue;
            if (IgnoredRestrictions.restricts(key.get(), variable.getValue()))
                throw new CommandException(
                        name + " is a security setting that would have no effect. " + REMEDY);
            warnings.add(name + " has no effect. " + REMEDY);
        }
        return warnings;
    }

    private static boolean resemblesQuorumKey(String variable) {
        return settingOf(variable).flatMap(each -> NearestName.of(each, NodeKeys.names()))
                .filter(QUORUM_KEYS::contains).isPresent();
    }

    private static Optional<String> settingOf(String variable) {
        Matcher parts = NAME.matcher(dotted(variable));
        if (!parts.matches() || variable.equals(LOG_DIRECTORY))
            return Optional.empty();
        return NearestName.of(parts.group("prefix"), List.of("kafka", "tidemark"))
                .map(_ -> parts.group("setting"));
    }

    private boolean isRead(String variable, String setting) {
        return settings.entrySet().stream()
                .anyMatch(each -> dotted(each.getKey()).equals(setting)
                        || each.getValue().contains(":" + variable + "}"));
    }

    private static Optional<String> keyOf(String setting) {
        return NodeKeys.names().stream()
                .filter(key -> setting.equals(key)
                        || (setting.startsWith("listener.name.") && setting.endsWith("." + key)))
                .findFirst();
    }

    private static String dotted(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[._-]+", ".");
    }
}
