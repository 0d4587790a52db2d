package io.tidemark.deploy.adopt;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.config.DynamicBrokerConfig;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.Placeholders;
import io.tidemark.common.config.TopicConfig;
import io.tidemark.common.config.TopicDefaults;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.DynamicConfigKeys;
import io.tidemark.common.config.key.SecurityKeys;
import io.tidemark.common.config.key.TopicKeys;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ConfigResource;
import io.tidemark.common.metadata.image.KnownFeatures;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.AclAdded;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.common.text.Printable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.internals.Topic;

/** Finds what in Kafka's metadata Tidemark could not continue with the same meaning. */
final class AdoptionRules {
    /** Levels of Kafka's {@code metadata.version}. */
    static final int KAFKA_3_9 = 21;
    private static final int KAFKA_4_3 = 30;
    private static final int KAFKA_4_4 = 33;
    /** Features of Kafka that are always on here. */
    private static final Set<String> BUILT_IN = Set.of("kraft.version", "eligible.leader.replicas.version");
    /** Dynamic configs of topics, and with the prefix of brokers, that Kafka 4 ignores and cannot delete. */
    private static final Pattern REMOVED_CONFIGS = Pattern.compile(
            "(log\\.)?message\\.(format\\.version|downconversion\\.enable|timestamp\\.difference\\.max\\.ms)");
    private static final int MAX_NAMED_PROBLEMS = 20;

    private final ClusterImage kafka;
    private final NodeConfig config;
    private final List<String> problems = new ArrayList<>();

    private AdoptionRules(ClusterImage kafka, NodeConfig config) {
        this.kafka = kafka;
        this.config = config;
    }

    /** Returns a sentence with a remedy for each problem. */
    static List<String> problems(ClusterImage kafka, NodeConfig config) {
        AdoptionRules rules = new AdoptionRules(kafka, config);
        rules.checkFeatures();
        kafka.configs().byResource().forEach((resource, set) -> set.values()
                .forEach((key, value) -> rules.checkConfig(resource, key, value)));
        TopicDefaults defaults = new TopicDefaults(config, Map.of(),
                kafka.configs().of(ConfigResource.CLUSTER_DEFAULT).values());
        for (TopicImage topic : kafka.topics().all())
            rules.checkTopic(topic,
                    defaults.forTopic(kafka.configs().of(ConfigResource.topic(topic.name())).values()));
        kafka.access().acls().forEach(rules::checkAcl);
        return rules.problems;
    }

    /** Returns what does not prevent an adoption, but may stop or admit clients. */
    static List<String> warnings(ClusterImage kafka, NodeConfig config) {
        List<String> warnings = new ArrayList<>();
        if (!kafka.access().acls().isEmpty() && config.get(SecurityKeys.AUTHORIZER_CLASS_NAME).isEmpty())
            warnings.add(
                    "The cluster has ACLs, but this file has no authorizer.class.name, so the node would allow"
                            + " everything. Add all settings that Kafka got from --override or its environment.");
        if (kafka.features().level(KnownFeatures.METADATA_VERSION) <= KAFKA_3_9
                && !kafka.access().scram().isEmpty())
            warnings.add(
                    "The cluster has SCRAM users. Kafka 3.9 accepts SCRAM logins of librdkafka before 2.6.1"
                            + " (also in kcat and confluent-kafka), but Tidemark and Kafka 4 do not: update such clients first.");
        Map<String, List<ConfigResource>> removed = new TreeMap<>();
        kafka.configs().byResource().forEach((resource, set) -> set.values().keySet().stream()
                .filter(AdoptionRules::isRemoved)
                .forEach(key -> removed.computeIfAbsent(key, _ -> new ArrayList<>()).add(resource)));
        removed.forEach((key, resources) -> warnings.add(droppedNotice(key, resources)));
        return warnings;
    }

    /** Whether Kafka 4 has removed a config, so that the adoption drops it. */
    static boolean isRemoved(String key) {
        return REMOVED_CONFIGS.matcher(key).matches();
    }

    private static String droppedNotice(String key, List<ConfigResource> resources) {
        return "The config %s of %s%s is dropped, since Kafka 4 has removed it.%s".formatted(key,
                Printable.of(resources.getFirst().toString()),
                resources.size() > 1 ? " and " + (resources.size() - 1) + " more" : "",
                key.contains("timestamp")
                        ? " To keep the limit, set message.timestamp.before.max.ms and message.timestamp.after.max.ms."
                        : "");
    }

    static void requireNone(List<String> problems) throws CommandException {
        if (problems.isEmpty())
            return;
        int more = problems.size() - MAX_NAMED_PROBLEMS;
        throw new CommandException(
                problems.stream().limit(MAX_NAMED_PROBLEMS).map(each -> Printable.of(each, 1000))
                        .collect(Collectors.joining(" ", "",
                                more > 0 ? " There are " + more + " more problems." : "")));
    }

    private void checkFeatures() {
        int version = kafka.features().level(KnownFeatures.METADATA_VERSION);
        if (version < KAFKA_3_9 || version > KAFKA_4_4)
            problems.add("Kafka's metadata.version is %d, but must be from %d (3.9) to %d (4.4): %s."
                    .formatted(version,
                            KAFKA_3_9, KAFKA_4_4, version < KAFKA_3_9
                                    ? "raise it with kafka-features.sh upgrade" : "use a mirror"));
        kafka.features().byName().forEach((name, feature) -> {
            if (!name.equals(KnownFeatures.METADATA_VERSION)
                    && !(BUILT_IN.contains(name) && feature.getLevel() == 1)
                    && !KnownFeatures.isAmong(KnownFeatures.ALL, name, feature.getLevel()))
                problems.add("Level %d of the feature %s is unknown: lower it, or use a mirror."
                        .formatted(feature.getLevel(), name));
        });
        if (kafka.topics().topic(Topic.SHARE_GROUP_STATE_TOPIC_NAME) != null
                && !KnownFeatures.hasShareGroups(kafka))
            problems.add(
                    "There is state of share groups without share.version, as Kafka 4.0 wrote it in another format: use a mirror.");
    }

    private void checkConfig(ConfigResource resource, String name, String value) {
        if (isRemoved(name))
            return;
        DynamicConfigKeys keys = DynamicConfigKeys.valueOf(resource.type().name());
        ConfigKey<?> key = keys.find(name).orElse(null);
        Optional<String> problem = key == null ? Optional.of(keys.unknownKeyMessage(name))
                : keys.notDynamicReason(name, key).or(() -> valueProblem(resource, name, key, value));
        problem.ifPresent(why -> problems
                .add("Change or delete a config of " + resource + " with kafka-configs.sh: " + why));
    }

    private Optional<String> valueProblem(ConfigResource resource, String name, ConfigKey<?> key,
            String value) {
        boolean isOfBroker = resource.type() == ConfigResourceType.BROKER;
        if (isOfBroker && Stream.of(TopicKeys.MIN_INSYNC_REPLICAS, TopicKeys.UNCLEAN_LEADER_ELECTION_ENABLE)
                .anyMatch(each -> each.name().equals(name)))
            return Optional.of(name + " cannot be set for a single broker.");
        return DynamicConfigKeys.problem(name, key, value)
                .or(() -> isOfBroker || resource.equals(ConfigResource.CLUSTER_DEFAULT)
                        ? Placeholders.dynamicProblem(name, key, value) : Optional.empty())
                .or(() -> resource.equals(ConfigResource.broker(config.nodeId()))
                        ? new DynamicBrokerConfig(config, Map.of(), Map.of()).ignoredRestriction(name, value)
                        : Optional.empty());
    }

    private void checkTopic(TopicImage topic, TopicConfig configs) {
        List<PartitionImage> partitions = IntStream.range(0, topic.partitions().size())
                .mapToObj(topic.partitions()::get).toList();
        if (configs.get(TopicKeys.REMOTE_STORAGE_ENABLE))
            problems.add("Topic " + topic.name()
                    + " has remote storage, whose layout belongs to Kafka's plug-in: use a mirror.");
        if (partitions.stream().anyMatch(PartitionImage::isReassigning))
            problems.add(
                    "Topic " + topic.name() + " is being reassigned: let Kafka complete that, or cancel it.");
        if (configs.get(TopicKeys.UNCLEAN_LEADER_ELECTION_ENABLE)
                && partitions.stream().anyMatch(each -> each.replicas().size() > 1))
            problems.add("Topic " + topic.name()
                    + " would be led by the first broker that starts, even if that lacks"
                    + " records: turn unclean.leader.election.enable off until all nodes serve.");
    }

    private void checkAcl(AclAdded acl) {
        if (acl.getHost().contains("/")
                && kafka.features().level(KnownFeatures.METADATA_VERSION) <= KAFKA_4_3)
            problems.add(
                    "An ACL of %s names the hosts %s, which this Kafka does not match and Tidemark would: delete it."
                            .formatted(acl.getPrincipal(), acl.getHost()));
    }
}
