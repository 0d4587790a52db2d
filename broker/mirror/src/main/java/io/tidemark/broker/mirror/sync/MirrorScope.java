package io.tidemark.broker.mirror.sync;

import io.tidemark.common.config.InternalTopics;
import io.tidemark.common.id.RegistryTopic;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.MirrorChanged;
import io.tidemark.common.metadata.record.MirroredTopicChanged;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.text.ClientPattern;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.jspecify.annotations.Nullable;

/** Decides which topics of the source belong to a mirror. Immutable. */
final class MirrorScope {
    /** Kafka does not mark this topic as internal. */
    private static final String REMOTE_LOG_METADATA = "__remote_log_metadata";
    private static final Pattern BAR = Pattern.compile("\\|");
    private static final Pattern PLAIN_ALTERNATIVES = Pattern.compile("(?:[\\w.*|-]|\\\\\\.)*+");
    private static final Pattern WHOLE_PREFIX = Pattern.compile("((?:[\\w.-](?!\\*)|\\\\\\.)*+)\\.\\*");

    /** How a topic of the source relates to the one of its name here. */
    enum Relation {
        MISSING, MIRRORED,
        /** The one here was promoted, and may have been deleted or created again since. */
        PROMOTED,
        /** The one here is the copy of an earlier topic of the source. */
        RECREATED,
        /** The one here does not belong to the mirror. */
        CONFLICTING
    }

    private final String mirror;
    private final Predicate<String> included;
    private final Predicate<String> requested;
    /** The mirror is known to take every name with one of these prefixes. */
    private final List<String> wholePrefixes;

    /** @param filter an expression that narrows the selection; empty for none */
    MirrorScope(MirrorChanged mirror, String filter) {
        this.mirror = mirror.getName();
        included = matcher(mirror.getTopics()).and(matcher(mirror.getExcludedTopics()).negate());
        requested = filter.isEmpty() ? _ -> true : matcher(filter);
        wholePrefixes = mirror.getExcludedTopics().isEmpty() ? wholePrefixes(mirror.getTopics()) : List.of();
    }

    /** Understands only plain alternatives, as in {@code orders|shop-.*}. */
    private static List<String> wholePrefixes(String expression) {
        if (!PLAIN_ALTERNATIVES.matcher(expression).matches())
            return List.of();
        return BAR.splitAsStream(expression).map(WHOLE_PREFIX::matcher)
                .filter(Matcher::matches)
                .map(each -> each.group(1).replace("\\", "")).toList();
    }

    boolean includes(String topic) {
        return included.test(topic);
    }

    /** Returns whether the mirror is known to take all names that begin with a prefix. */
    boolean includesAllWith(String prefix) {
        return wholePrefixes.stream().anyMatch(prefix::startsWith);
    }

    /** An empty expression matches nothing. */
    private static Predicate<String> matcher(String expression) {
        return expression.isEmpty() ? _ -> false : ClientPattern.compile(expression)::matches;
    }

    static Predicate<String> groups(MirrorChanged mirror) {
        return matcher(mirror.getGroups()).and(matcher(mirror.getExcludedGroups()).negate());
    }

    /** Returns the topics that match the mirror's expressions or have a copy already, sorted by name. */
    List<MetadataResponseTopic> of(MetadataResponseData source, ClusterImage image) {
        return source.topics().stream().filter(each -> !isInternal(each) && requested.test(each.name()))
                .filter(each -> included.test(each.name()) || stateOf(each.name(), image) != null)
                .sorted(Comparator.comparing(MetadataResponseTopic::name)).toList();
    }

    private static boolean isInternal(MetadataResponseTopic topic) {
        return (topic.isInternal() && !topic.name().equals(RegistryTopic.NAME))
                || InternalTopics.isInternal(topic.name())
                || topic.name().equals(REMOTE_LOG_METADATA);
    }

    Relation relation(MetadataResponseTopic topic, ClusterImage image) {
        MirroredTopicChanged state = stateOf(topic.name(), image);
        if (state == null && image.mirrors().movedTopics(mirror).contains(topic.name()))
            return Relation.PROMOTED;
        if (state == null)
            return image.topics().topic(topic.name()) == null ? Relation.MISSING : Relation.CONFLICTING;
        if (state.getPromoted())
            return Relation.PROMOTED;
        return isOriginal(topic, state) ? Relation.MIRRORED : Relation.RECREATED;
    }

    /** Returns whether a topic of the source is the one that was copied, as far as ids show. */
    static boolean isOriginal(MetadataResponseTopic topic, MirroredTopicChanged state) {
        Uuid copied = UuidValues.toUuid(state.getSourceTopicId());
        return copied.equals(topic.topicId()) || copied.equals(Uuid.ZERO_UUID)
                || topic.topicId().equals(Uuid.ZERO_UUID);
    }

    private @Nullable MirroredTopicChanged stateOf(String name, ClusterImage image) {
        TopicImage topic = image.topics().topic(name);
        MirroredTopicChanged state = topic == null ? null : image.mirrors().topic(topic.id());
        return state != null && state.getMirror().equals(mirror) ? state : null;
    }
}
