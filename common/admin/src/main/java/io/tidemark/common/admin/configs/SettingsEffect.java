package io.tidemark.common.admin.configs;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigResource;

/**
 * What a change of a topic's or the brokers' settings would delete, in words such as "retention.ms: 7 days → 30
 * milliseconds; deletes about 3,000 records". Everything that changes settings for an operator shows it first.
 *
 * @param transitions the changed settings that decide what is kept
 * @param consequences one for each way in which less is kept; empty if the change is harmless
 * @param isRoutine whether it only lowers the retention of one topic, to a limit that does not look like a wrong unit
 */
public record SettingsEffect(List<Transition> transitions, List<Consequence> consequences,
        boolean isRoutine) {
    public static final SettingsEffect NONE = new SettingsEffect(List.of(), List.of(), false);

    /** The values that apply before and after, in words. */
    public record Transition(String key, String before, String after) {}

    /**
     * One way in which less is kept.
     *
     * @param text the rest of a sentence about the change, such as "deletes about 3,000 records"
     * @param isLoss whether data that exists now would be gone for good, or might be, or new data could not stay
     */
    public record Consequence(String text, boolean isLoss) {}

    /**
     * Works out the effect of setting some keys and removing others. It asks the cluster only if one of them decides what
     * is kept. What it cannot find out counts as a loss.
     *
     * @param nowMs the wall-clock time, from which ages count
     */
    public static SettingsEffect of(ClusterClient cluster, ConfigResource resource, Map<String, String> set,
            Collection<String> unset, long nowMs) throws CommandException {
        List<String> topics = resource.type() == ConfigResource.Type.TOPIC ? List.of(resource.name())
                : List.of();
        return new EffectReader(new EffectInputs(cluster, topics, nowMs), resource, set, unset).read();
    }

    /** Works out the effect of the same change on each of some topics, with as few requests as for one. */
    public static Map<String, SettingsEffect> ofTopics(ClusterClient cluster, List<String> topics,
            Map<String, String> set, Collection<String> unset, long nowMs) throws CommandException {
        EffectInputs inputs = new EffectInputs(cluster, topics, nowMs);
        Map<String, SettingsEffect> effects = new HashMap<>();
        for (String topic : topics)
            effects.put(topic,
                    new EffectReader(inputs, new ConfigResource(ConfigResource.Type.TOPIC, topic), set, unset)
                            .read());
        return effects;
    }

    /** Returns whether less is kept from now on, even if nothing is deleted yet. */
    public boolean keepsLess() {
        return !consequences.isEmpty();
    }

    public boolean losesData() {
        return consequences.stream().anyMatch(Consequence::isLoss);
    }

    /** Returns all of it as one sentence without a full stop; the empty text if no such setting changes. */
    public String summary() {
        return Stream.concat(
                transitions.stream().map(each -> each.key() + ": " + each.before() + " → " + each.after()),
                consequences.stream().map(Consequence::text)).collect(Collectors.joining("; "));
    }
}
