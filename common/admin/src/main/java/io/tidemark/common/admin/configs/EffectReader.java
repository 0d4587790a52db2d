package io.tidemark.common.admin.configs;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.DeletedTopicSummary;
import io.tidemark.common.admin.cluster.DeletedTopicsClient;
import io.tidemark.common.admin.configs.SettingsEffect.Consequence;
import io.tidemark.common.admin.configs.SettingsEffect.Transition;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.Wording;
import io.tidemark.common.config.InternalTopics;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.ReplicationKeys;
import io.tidemark.common.config.key.TieringKeys;
import io.tidemark.common.config.key.TopicKeys;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Reads the settings and the logs from which a {@link SettingsEffect} follows. Used once, by one thread. */
final class EffectReader {
    private static final int TOPICS_PER_REQUEST = 200;
    private static final int MAX_NAMED = 5;
    /** The keys of a broker that decide what is kept: the defaults for topics, and some of its own. */
    private static final List<ConfigKey<?>> BROKER_KEYS = Stream.<ConfigKey<?>>concat(
            Reduction.TOPIC_KEYS.stream().flatMap(each -> each.synonym().stream()),
            Stream.of(ReplicationKeys.DELETED_TOPIC_RETENTION_MS, ReplicationKeys.DELETED_TOPIC_MAX_COUNT,
                    TieringKeys.REMOTE_LOG_BACKLOG_POLICY, TieringKeys.REMOTE_LOG_BACKLOG_MAX_DISK_PERCENT))
            .toList();

    private static final List<ConfigKey<?>> RETENTION_KEYS = List.of(TopicKeys.RETENTION_MS,
            TopicKeys.RETENTION_BYTES);

    /** A smaller number of milliseconds or bytes was probably meant as days, hours or gigabytes. */
    private static final long MIN_ROUTINE_LIMIT = 1_000;

    private final EffectInputs inputs;
    private final ClusterClient cluster;
    private final ConfigResource resource;
    private final Map<String, String> set;
    private final Collection<String> unset;
    private final List<ConfigKey<?>> changedKeys;
    private final Set<Transition> transitions = new LinkedHashSet<>();
    private final Set<Consequence> consequences = new LinkedHashSet<>();
    /** The names of the topics to which each reduction applies. */
    private final Map<Reduction, Set<String>> reduced = new LinkedHashMap<>();

    EffectReader(EffectInputs inputs, ConfigResource resource, Map<String, String> set,
            Collection<String> unset) {
        this.inputs = inputs;
        cluster = inputs.cluster();
        this.resource = resource;
        this.set = set;
        this.unset = unset;
        List<ConfigKey<?>> keys = isOfTopic() ? Reduction.TOPIC_KEYS
                : resource.type() == ConfigResource.Type.BROKER ? BROKER_KEYS : List.of();
        changedKeys = keys.stream()
                .filter(each -> set.containsKey(each.name()) || unset.contains(each.name()))
                .toList();
    }

    private boolean isOfTopic() {
        return resource.type() == ConfigResource.Type.TOPIC;
    }

    SettingsEffect read() throws CommandException {
        if (changedKeys.isEmpty())
            return SettingsEffect.NONE;
        try {
            if (isOfTopic())
                compareTopic();
            else
                compareBrokers();
            for (Map.Entry<Reduction, Set<String>> each : reduced.entrySet())
                consequences.add(measure(each.getKey(), each.getValue()));
        } catch (CommandException e) {
            if (Thread.currentThread().isInterrupted())
                throw e;
            inputs.noteFailure(e);
            // The change may be urgent, and a user who confirms it needs no forecast.
            consequences.add(
                    new Consequence("may delete records, which cannot be counted (" + e.getMessage() + ")",
                            true));
        }
        return new SettingsEffect(List.copyOf(transitions), List.copyOf(consequences), isRoutine());
    }

    private boolean isRoutine() {
        return isOfTopic() && unset.isEmpty() && RETENTION_KEYS.containsAll(changedKeys) && !reduced.isEmpty()
                && reduced.keySet().stream()
                        .allMatch(each -> each instanceof Reduction.Expiry expiry && !hasWrongUnit(expiry));
    }

    private static boolean hasWrongUnit(Reduction.Expiry expiry) {
        return Math.min(expiry.ms(), expiry.bytes()) < MIN_ROUTINE_LIMIT;
    }

    // ---- settings

    private void compareTopic() throws CommandException {
        SettingLayers described = inputs.layers(resource);
        SettingLayers before = unset.isEmpty() && !described.get(TopicKeys.REMOTE_STORAGE_ENABLE) ? described
                : withBrokerKeys(described);
        SettingLayers after = before.with(ConfigSource.DYNAMIC_TOPIC_CONFIG, set, unset);
        noteTransitions(before, after);
        if (after.find(TopicKeys.RETENTION_MS).isEmpty())
            throw new CommandException("reading the default needs DescribeConfigs on the cluster");
        noteReductions(resource.name(), before, after);
    }

    /** Adds what a topic's description leaves out, if the user may read it. */
    private SettingLayers withBrokerKeys(SettingLayers topic) throws CommandException {
        Map<String, Map<ConfigSource, String>> all = new HashMap<>();
        try {
            for (Node broker : inputs.brokers().stream().limit(1).toList())
                all.putAll(layers(broker).byKey());
        } catch (CommandException e) {
            if (!(e.getCause() instanceof AuthorizationException))
                throw e;
        }
        all.putAll(topic.byKey());
        return new SettingLayers(all);
    }

    /** Each broker has its own file and dynamic values, and deletes from its replicas by them. */
    private void compareBrokers() throws CommandException {
        ConfigSource level = resource.isDefault() ? ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG
                : ConfigSource.DYNAMIC_BROKER_CONFIG;
        Map<Node, BrokerChange> changes = new LinkedHashMap<>();
        for (Node broker : inputs.brokers()) {
            if (resource.isDefault() || resource.name().equals(broker.idString())) {
                SettingLayers before = layers(broker);
                changes.put(broker, new BrokerChange(before, before.with(level, set, unset)));
            }
        }
        if (changes.isEmpty())
            throw new CommandException("the broker is not running");
        changes.values().forEach(each -> noteTransitions(each.before(), each.after()));
        if (transitions.isEmpty())
            return;
        comparePurges(changes.values());
        if (changes.values().stream().anyMatch(each -> Reduction.isPossible(each.before(), each.after())))
            compareTopics(changes);
    }

    private record BrokerChange(SettingLayers before, SettingLayers after) {}

    private void compareTopics(Map<Node, BrokerChange> changes) throws CommandException {
        Set<String> visible = cluster.topicNames(false);
        for (List<String> names : visible.stream().sorted().gather(Gatherers.windowFixed(TOPICS_PER_REQUEST))
                .toList()) {
            Map<ConfigResource, KafkaFuture<Config>> configs = inputs.describe(
                    names.stream().map(each -> new ConfigResource(ConfigResource.Type.TOPIC, each)).toList());
            for (TopicDescription topic : cluster.existingTopics(names, null).values())
                cluster.awaitUnless(UnknownTopicOrPartitionException.class,
                        Objects.requireNonNull(
                                configs.get(new ConfigResource(ConfigResource.Type.TOPIC, topic.name()))))
                        .ifPresent(config -> compare(topic, SettingLayers.of(config), changes));
        }
        if (hasHiddenTopics(changes.keySet(), visible))
            consequences.add(new Consequence("may delete records of topics that you may not describe", true));
        else if (reduced.isEmpty())
            consequences
                    .add(new Consequence("deletes nothing now, since it makes no topic keep less", false));
    }

    private void compare(TopicDescription topic, SettingLayers own, Map<Node, BrokerChange> changes) {
        Set<Integer> replicas = topic.partitions().stream().flatMap(each -> each.replicas().stream())
                .map(Node::id)
                .collect(Collectors.toSet());
        changes.forEach((broker, change) -> {
            if (resource.isDefault() || replicas.contains(broker.id()))
                noteReductions(topic.name(), own.above(change.before()), own.above(change.after()));
        });
    }

    /** The list of topics has only those that the user may describe, but a broker's disks list all. */
    private boolean hasHiddenTopics(Set<Node> brokers, Set<String> visible) throws CommandException {
        return cluster
                .await(cluster.admin().describeLogDirs(brokers.stream().map(Node::id).toList())
                        .allDescriptions())
                .values().stream().flatMap(each -> each.values().stream())
                .flatMap(each -> each.replicaInfos().entrySet().stream())
                .filter(each -> each.getValue().size() > 0).map(each -> each.getKey().topic())
                .anyMatch(each -> !visible.contains(each) && !InternalTopics.isInternal(each));
    }

    private SettingLayers layers(Node broker) throws CommandException {
        return inputs.layers(new ConfigResource(ConfigResource.Type.BROKER, broker.idString()));
    }

    private void noteTransitions(SettingLayers before, SettingLayers after) {
        changedKeys.stream().filter(key -> !before.find(key).equals(after.find(key)))
                .forEach(key -> transitions
                        .add(new Transition(key.name(), words(key, before), words(key, after))));
    }

    private static <T> String words(ConfigKey<T> key, SettingLayers layers) {
        return layers.find(key).map(value -> SettingText.inWords(key, key.print(value)))
                .orElse("the default");
    }

    private void noteReductions(String topic, SettingLayers before, SettingLayers after) {
        Reduction.between(before, after)
                .forEach(each -> reduced.computeIfAbsent(each, _ -> new TreeSet<>()).add(topic));
    }

    // ---- what they delete

    private void comparePurges(Collection<BrokerChange> changes) throws CommandException {
        ConfigKey<Long> age = ReplicationKeys.DELETED_TOPIC_RETENTION_MS;
        ConfigKey<Integer> count = ReplicationKeys.DELETED_TOPIC_MAX_COUNT;
        List<SettingLayers> stricter = changes.stream()
                .filter(each -> each.after().get(age) < each.before().get(age)
                        || each.after().get(count) < each.before().get(count))
                .map(BrokerChange::after).toList();
        if (stricter.isEmpty())
            return;
        List<DeletedTopicSummary> kept = DeletedTopicsClient.open(cluster).all();
        List<String> purged = new ArrayList<>();
        for (int i = 0; i < kept.size(); i++) {
            long ageMs = inputs.nowMs() - kept.get(i).deletedAtMs();
            int rank = kept.size() - i;
            if (stricter.stream().anyMatch(each -> ageMs + RecordCounter.HORIZON_MS >= each.get(age)
                    || rank > each.get(count)))
                purged.add(kept.get(i).topic());
        }
        consequences.add(purged.isEmpty() ? new Consequence("purges no deleted topic now", false)
                : new Consequence("permanently purges the deleted " + named(purged), true));
    }

    private Consequence measure(Reduction reduction, Set<String> names) throws CommandException {
        RecordCounter counter = inputs.counter(names);
        return switch (reduction) {
            case Reduction.Expiry expiry -> measure(expiry, counter);
            case Reduction.LocalExpiry(long ms, long bytes, boolean isBacklogDeleted) -> say(isBacklogDeleted
                    ? "removes %s from the disks, and loses those that wait too long for their upload"
                    : "removes %s from the disks, once they are in remote storage",
                    counter.beyond(ms, bytes, true),
                    isBacklogDeleted, "removes no records from the disks yet");
            case Reduction.Compaction(long lagMs) ->
                say("compacts %s, of which only the newest of each key stays",
                        counter.beyond(lagMs, Reduction.NO_LIMIT, false), true, "compacts no records yet");
            case Reduction.TombstoneExpiry(long ms) -> say(
                    "deletes the tombstones among %s, so that slow consumers may miss them",
                    counter.beyond(ms, Reduction.NO_LIMIT, false), true, "deletes no tombstones yet");
            case Reduction.RemoteRemoval _ -> say("deletes %s that only the remote storage has",
                    counter.onlyRemote(), true,
                    "deletes the remote copies of records that the disks still have");
            case Reduction.UncleanElection _ -> say("loses %s by elections in partitions that have no leader",
                    counter.leaderless(), true, "loses no records now, but may in a later election");
        };
    }

    private Consequence measure(Reduction.Expiry expiry, RecordCounter counter) throws CommandException {
        RecordCount count = counter.beyond(expiry.ms(), expiry.bytes(), false);
        return count.isNone() && hasWrongUnit(expiry)
                ? new Consequence("deletes no records yet, but would keep hardly any new ones", true)
                : say("deletes %s", count, true, "deletes no records yet");
    }

    private Consequence say(String pattern, RecordCount count, boolean isLoss, String ifNone) {
        if (count.isNone())
            return new Consequence(ifNone, false);
        return new Consequence(
                pattern.formatted(count.text() + (isOfTopic() ? "" : " of " + named(count.topics()))),
                isLoss);
    }

    private static String named(List<String> topics) {
        List<String> words = new ArrayList<>(
                topics.stream().limit(MAX_NAMED).map(each -> "'" + each + "'").toList());
        if (topics.size() > MAX_NAMED)
            words.add(ConsoleText.number(topics.size() - MAX_NAMED) + " more");
        return Wording.named("topic", words);
    }
}
