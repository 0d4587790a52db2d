package io.tidemark.broker.mirror.sync;

import io.tidemark.broker.mirror.port.SyncFailure;
import io.tidemark.common.config.TopicConfig;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.DynamicConfigKeys;
import io.tidemark.common.config.key.Parsed;
import io.tidemark.common.config.key.TopicKeys;
import io.tidemark.common.metadata.record.ConfigEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import org.apache.kafka.common.requests.DescribeConfigsResponse;

/** Computes the configs with which a topic behaves here as at the source. Used once. */
final class ConfigTranslation {
    private static final byte OF_TOPIC = DescribeConfigsResponse.ConfigSource.TOPIC_CONFIG.id();
    private static final byte BUILT_IN = DescribeConfigsResponse.ConfigSource.DEFAULT_CONFIG.id();

    private static final Pattern OF_CLUSTER = Pattern
            .compile(
                    "remote\\..*|local\\.retention\\..*|.*\\.throttled\\.replicas|deletion\\.protection\\.enable");

    /** With this cluster's default in place of one of these, records could be deleted that the source keeps. */
    private static final Set<ConfigKey<?>> DELETING = Set.of(TopicKeys.CLEANUP_POLICY, TopicKeys.RETENTION_MS,
            TopicKeys.RETENTION_BYTES, TopicKeys.DELETE_RETENTION_MS, TopicKeys.MIN_COMPACTION_LAG_MS);

    /** Kafka before 3.6 has this one limit for both directions. */
    private static final String TIMESTAMP_DIFFERENCE = "message.timestamp.difference.max.ms";
    private static final String TIERED = "a copy has no remote storage. The disks here need room for the remote"
            + " records too, which the size and time of a check leave out";

    private final TopicConfig defaults;
    private final Map<String, String> own;
    private final int replicas;
    private final BiConsumer<String, String> omitted;
    private final List<ConfigEntry> changes = new ArrayList<>();

    /**
     * Prepares the translation for one topic.
     *
     * @param own the values that the topic has here
     * @param omitted gets each key that is not copied, and the reason
     */
    ConfigTranslation(TopicConfig defaults, Map<String, String> own, int replicas,
            BiConsumer<String, String> omitted) {
        this.defaults = defaults;
        this.own = own;
        this.replicas = replicas;
        this.omitted = omitted;
    }

    /** Returns what to set and to remove here, given the effective configs at the source. */
    List<ConfigEntry> changes(List<DescribeConfigsResourceResult> source) {
        List<DescribeConfigsResourceResult> visible = source.stream().filter(each -> each.value() != null)
                .toList();
        Set<String> names = visible.stream().map(DescribeConfigsResourceResult::name)
                .collect(Collectors.toSet());
        if (!names.contains(TopicKeys.RETENTION_MS.name())
                || !names.contains(TopicKeys.CLEANUP_POLICY.name()))
            throw new SyncFailure("The source does not report its retention.ms and cleanup.policy.");
        for (DescribeConfigsResourceResult each : visible) {
            Optional<ConfigKey<?>> key = DynamicConfigKeys.TOPIC.find(each.name());
            if (each.name().equals(TIMESTAMP_DIFFERENCE)
                    && !names.contains(TopicKeys.MESSAGE_TIMESTAMP_AFTER_MAX_MS.name())) {
                translate(TopicKeys.MESSAGE_TIMESTAMP_BEFORE_MAX_MS, each);
                translate(TopicKeys.MESSAGE_TIMESTAMP_AFTER_MAX_MS, each);
            } else if (key.isPresent() && !OF_CLUSTER.matcher(each.name()).matches()) {
                translate(key.get(), each);
            } else if (each.name().equals(TopicKeys.REMOTE_STORAGE_ENABLE.name())
                    && Boolean.parseBoolean(each.value())) {
                omitted.accept(each.name(), TIERED);
            } else if (each.configSource() != BUILT_IN) {
                omitted.accept(each.name(),
                        key.isEmpty() ? "Tidemark has no such key" : "it belongs to a cluster");
            }
        }
        return changes;
    }

    private <T> void translate(ConfigKey<T> key, DescribeConfigsResourceResult source) {
        String text = DynamicConfigKeys.withoutDuplicates(key, source.value().strip());
        if (!(key.parse(text) instanceof Parsed.Good<T>(T value))) {
            if (DELETING.contains(key))
                throw new SyncFailure(
                        "Its " + key + "=" + text + " is not valid here: change it at the source.");
            omitted.accept(key.name(), "the value is not valid here");
            return;
        }
        boolean isExplicit = source.configSource() == OF_TOPIC;
        boolean isNeeded = key.equals(TopicKeys.MIN_INSYNC_REPLICAS)
                ? needsMinInsync(Integer.parseInt(text), isExplicit)
                : isExplicit || (!value.equals(defaults.get(key)) && !syncsLess(key, text));
        if (isNeeded && !text.equals(own.get(key.name())))
            changes.add(ConfigEntry.newBuilder().setKey(key.name()).setValue(text).build());
        if (!isNeeded && own.containsKey(key.name()))
            changes.add(ConfigEntry.newBuilder().setKey(key.name()).build());
    }

    /** Kafka's default is never to sync. A copy gives up syncing only if its topic has chosen that. */
    private boolean syncsLess(ConfigKey<?> key, String text) {
        return key.equals(TopicKeys.FLUSH_MESSAGES)
                && Long.parseLong(text) > defaults.get(TopicKeys.FLUSH_MESSAGES);
    }

    private boolean needsMinInsync(int wanted, boolean isExplicit) {
        int standard = defaults.minInsyncReplicas(replicas);
        if (wanted >= standard && wanted <= replicas)
            return isExplicit || wanted > standard;
        omitted.accept(TopicKeys.MIN_INSYNC_REPLICAS.name(),
                wanted > replicas ? "it is above the number of replicas here"
                        : "it is weaker than the default here");
        return false;
    }
}
