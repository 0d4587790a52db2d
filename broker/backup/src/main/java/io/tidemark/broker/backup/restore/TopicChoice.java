package io.tidemark.broker.backup.restore;

import com.google.re2j.PatternSyntaxException;
import io.tidemark.broker.backup.store.PointName;
import io.tidemark.broker.backup.store.RestorePoint;
import io.tidemark.broker.backup.store.SavedTopic;
import io.tidemark.common.audit.AuditTopic;
import io.tidemark.common.config.InternalTopics;
import io.tidemark.common.config.key.NearestName;
import io.tidemark.common.status.RestoreArguments;
import io.tidemark.common.text.ClientPattern;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.internals.Topic;

/** Which topics of a point a restore takes, and the names that they get. Immutable. */
final class TopicChoice {
    /** In the new name of several topics: the saved name. */
    private static final String SAVED_NAME = "*";

    private final RestoreArguments arguments;
    private final Optional<ClientPattern> pattern;

    TopicChoice(RestoreArguments arguments) throws IOException {
        this.arguments = arguments;
        if (arguments.hasTopic() && arguments.hasTopicPattern())
            throw new IOException("Give either --topic or --topics.");
        if (isCluster() && (arguments.hasNewName() || arguments.hasUntilMs()))
            throw new IOException("--as and --until need --topic or --topics.");
        if (arguments.hasTopicPattern() && arguments.hasNewName()
                && arguments.getNewName().chars().filter(each -> each == SAVED_NAME.charAt(0)).count() != 1)
            throw new IOException(
                    "With --topics, --as needs one * that stands for each topic's name, as in '*-restored'.");
        try {
            pattern = arguments.hasTopicPattern()
                    ? Optional.of(ClientPattern.compile(arguments.getTopicPattern()))
                    : Optional.empty();
        } catch (PatternSyntaxException e) {
            throw new IOException(
                    "--topics needs a regular expression such as 'orders.*|payments' (" + e.getDescription()
                            + ").");
        }
    }

    boolean isCluster() {
        return !arguments.hasTopic() && !arguments.hasTopicPattern();
    }

    /** A saved audit trail is restored only on request, and under another name: this cluster has its own. */
    boolean takes(String savedName) {
        return arguments.hasTopic() ? arguments.getTopic().equals(savedName)
                : !AuditTopic.is(savedName) && pattern.map(each -> each.matches(savedName)).orElse(true);
    }

    /** Returns the chosen topics of a point by name, and throws if the operator has named some that it lacks. */
    List<SavedTopic> among(List<SavedTopic> saved, RestorePoint point) throws IOException {
        List<SavedTopic> chosen = saved.stream().filter(each -> takes(each.getName()))
                .sorted(Comparator.comparing(SavedTopic::getName)).toList();
        if (chosen.isEmpty() && !isCluster())
            throw new IOException("The restore point " + PointName.of(point) + " has no topic "
                    + (arguments.hasTopic() ? arguments.getTopic() + ": check the name"
                            + nearestName(arguments.getTopic(), saved)
                            : "whose whole name matches '" + arguments.getTopicPattern()
                                    + "': check the regular expression")
                    + (arguments.hasUntilMs()
                            ? ". If the topic was deleted before this point, use --at instead of --until."
                            : ", or choose another point."));
        return chosen;
    }

    /** Returns a question in brackets if a saved topic has a similar name, and else an empty text. */
    static String nearestName(String given, List<SavedTopic> saved) {
        return NearestName.of(given, saved.stream().map(SavedTopic::getName).toList())
                .map(each -> " (did you mean " + each + "?)").orElse("");
    }

    String nameHere(String savedName) throws IOException {
        if (AuditTopic.is(savedName) && !arguments.hasNewName())
            throw new IOException("An audit trail can be restored only under another name: add --as.");
        if (!arguments.hasNewName())
            return savedName;
        String name = arguments.hasTopic() ? arguments.getNewName()
                : arguments.getNewName().replace(SAVED_NAME, savedName);
        if (!Topic.isValid(name) || InternalTopics.isInternal(name))
            throw new IOException("--as must give " + savedName
                    + " a name of up to 249 ASCII letters, digits, dots, underscores and hyphens that is not internal.");
        return name;
    }

    /** Whether a chosen topic may get this name. */
    boolean gives(String name) {
        if (!arguments.hasNewName())
            return takes(name);
        String template = arguments.getNewName();
        if (arguments.hasTopic())
            return name.equals(template);
        int from = template.indexOf(SAVED_NAME);
        int to = name.length() - (template.length() - from - 1);
        return from < to && template.replace(SAVED_NAME, name.substring(from, to)).equals(name)
                && takes(name.substring(from, to));
    }
}
