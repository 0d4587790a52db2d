package io.tidemark.controller.decision.config;

import static io.tidemark.controller.decision.Refusal.refused;

import io.tidemark.common.config.DynamicBrokerConfig;
import io.tidemark.common.config.key.ReplicationKeys;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ConfigImage;
import io.tidemark.common.metadata.image.ConfigResource;
import io.tidemark.common.metadata.record.ConfigChanged;
import io.tidemark.common.metadata.record.ConfigEntry;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.common.metadata.record.Listener;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.controller.decision.BoundedBatch;
import io.tidemark.controller.decision.DecisionContext;
import io.tidemark.controller.decision.PolicyVerdicts;
import io.tidemark.controller.decision.Refusal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.server.policy.AlterConfigPolicy.RequestMetadata;
import org.jspecify.annotations.Nullable;

/**
 * Alters the configs of the resources in a request in their order, each one as a whole or not at all; a change of one
 * resource is visible to the next. Not thread-safe.
 */
final class ConfigAlteration {
    private final DecisionContext context;
    private final BoundedBatch batch = new BoundedBatch();
    private ClusterImage image;

    /** By the image's configs of brokers. */
    private TopicConfigs topicConfigs;

    ConfigAlteration(ClusterImage image, DecisionContext context) {
        this.image = image;
        this.context = context;
        topicConfigs = new TopicConfigs(image, context);
    }

    /**
     * The requested change of one resource.
     *
     * @param type the type in the request
     * @param operations returns the operations, given the values that are set
     */
    record Wanted(byte type, String name, Function<ConfigImage, List<ConfigOperation>> operations) {}

    /** Alters resources; returns for each, in the same order, why it was refused, if it was. */
    List<Optional<Refusal>> alter(List<Wanted> resources) {
        List<ConfigTarget> targets = resources.stream()
                .map(each -> ConfigTarget.of(image, each.type(), each.name())).toList();
        Map<ConfigTarget, Integer> times = new HashMap<>();
        targets.forEach(target -> times.merge(target, 1, Integer::sum));
        List<Optional<Refusal>> refusals = new ArrayList<>(resources.size());
        for (int i = 0; i < targets.size(); i++) {
            refusals.add(switch (targets.get(i)) {
                case ConfigTarget.Missing(Refusal why) -> Optional.of(why);
                case ConfigTarget.Found found when times.getOrDefault(found, 0) > 1 ->
                    refused(Errors.INVALID_REQUEST, "The same resource is in the request more than once.");
                case ConfigTarget.Found found -> alter(found, resources.get(i));
            });
        }
        return refusals;
    }

    /** Returns the records of the changes. */
    List<MetadataRecord> records() {
        return batch.records();
    }

    /** Applies operations to one resource; returns why they are refused, if they are. */
    private Optional<Refusal> alter(ConfigTarget.Found target, Wanted request) {
        ConfigResource resource = target.resource();
        ConfigImage now = image.configs().of(resource);
        List<ConfigOperation> operations = request.operations().apply(now);
        Map<String, String> result = new TreeMap<>(now.values());
        ConfigChanged.Builder event = ConfigChanged.newBuilder()
                .setType(resource.type())
                .setName(resource.name());
        Set<String> seen = new HashSet<>();
        for (ConfigOperation wanted : operations) {
            ConfigOperation operation = StaticMinInsyncReplicas.replaceDeletion(resource, wanted,
                    context.config());
            if (!seen.add(operation.key()))
                return refused(Errors.INVALID_REQUEST, "The same key is in the request more than once.");
            switch (AlteredKey.of(target.keys(), now, operation, topicConfigs.defaults())) {
                case AlteredKey.Refused(Refusal refusal) -> {
                    return Optional.of(refusal);
                }
                case AlteredKey.To to -> take(operation.key(), to, result, event);
            }
        }
        return refuseTogether(target, result, event)
                .or(() -> context.policies().refuse(() -> question(request, operations, now, result)))
                .or(() -> commit(resource, event));
    }

    /**
     * As in Kafka, a policy gets the resulting values of the keys that the request names, with null for a deleted one:
     * for a broker all of these, otherwise those that change.
     */
    private static PolicyVerdicts.OfConfigs question(Wanted request, List<ConfigOperation> operations,
            ConfigImage now,
            Map<String, String> result) {
        var type = org.apache.kafka.common.config.ConfigResource.Type.forId(request.type());
        boolean isOfBroker = type == org.apache.kafka.common.config.ConfigResource.Type.BROKER;
        Map<String, @Nullable String> altered = new TreeMap<>();
        operations.stream().filter(each -> !each.isImplied()).map(ConfigOperation::key)
                .filter(key -> isOfBroker || !Objects.equals(result.get(key), now.value(key)))
                .forEach(key -> altered.put(key, result.get(key)));
        return new PolicyVerdicts.OfConfigs(new RequestMetadata(
                new org.apache.kafka.common.config.ConfigResource(type, request.name()),
                Collections.unmodifiableMap(altered)));
    }

    private static void take(String key, AlteredKey.To to, Map<String, String> result,
            ConfigChanged.Builder event) {
        String value = to.value();
        if (value == null)
            result.remove(key);
        else
            result.put(key, value);
        if (!to.isToBeWritten())
            return;
        ConfigEntry.Builder entry = ConfigEntry.newBuilder().setKey(key);
        event.addEntries(value == null ? entry : entry.setValue(value));
    }

    private Optional<Refusal> refuseTogether(ConfigTarget.Found target, Map<String, String> result,
            ConfigChanged.Builder event) {
        return switch (target.keys()) {
            case TOPIC -> topicConfigs.refuseTogether(target.resource().name(), result)
                    .or(() -> topicConfigs.refuseChange(target.resource().name(),
                            image.configs().of(target.resource()).values(),
                            result));
            case GROUP -> GroupRules.problem(result, new DynamicBrokerConfig(context.config(), Map.of(),
                    image.configs().of(ConfigResource.CLUSTER_DEFAULT).values()))
                    .map(problem -> new Refusal(Errors.INVALID_CONFIG, problem));
            case BROKER -> refuseForOne(event).or(() -> refuseOfBroker(target.resource(), result));
            case CLUSTER_DEFAULT -> refuseOfBroker(target.resource(), result);
            case CLIENT_METRICS -> Optional.empty();
        };
    }

    /** Deleting such a value stays possible, in case there is one. */
    private static Optional<Refusal> refuseForOne(ConfigChanged.Builder event) {
        return event.getEntriesList().stream()
                .filter(entry -> entry.hasValue() && ReplicationKeys.isClusterWide(entry.getKey()))
                .findFirst()
                .flatMap(entry -> refused(Errors.INVALID_CONFIG, entry.getKey()
                        + (ReplicationKeys.bindsAllLeaders(entry.getKey())
                                ? " cannot be set for one broker, since all possible leaders of a partition must agree on"
                                        + " it: set it for all brokers, or for a topic."
                                : " cannot be set for one broker, since the controllers use it: set it for all"
                                        + " brokers.")));
    }

    /** A value that was invalid before does not block other changes. */
    private Optional<Refusal> refuseOfBroker(ConfigResource broker, Map<String, String> result) {
        List<String> before = brokerProblems(broker, image.configs().of(broker).values()).toList();
        return brokerProblems(broker, result).filter(problem -> !before.contains(problem)).findFirst()
                .map(problem -> new Refusal(Errors.INVALID_REQUEST, problem))
                .or(() -> DeletionProtection.refuseDefaults(image, context.config(), broker, result));
    }

    /** A default of all brokers is also checked together with the values that each broker has of its own. */
    private Stream<String> brokerProblems(ConfigResource changed, Map<String, String> values) {
        Function<ConfigResource, Map<String, String>> configs = each -> each.equals(changed) ? values
                : image.configs().of(each).values();
        Map<String, String> ofAll = configs.apply(ConfigResource.CLUSTER_DEFAULT);
        boolean isOfAll = changed.equals(ConfigResource.CLUSTER_DEFAULT);
        Stream<String> ofBrokers = image.brokers().all().stream()
                .filter(each -> isOfAll || changed.equals(ConfigResource.broker(each.id())))
                .flatMap(each -> BrokerRules.problems(
                        new DynamicBrokerConfig(context.config(),
                                configs.apply(ConfigResource.broker(each.id())), ofAll),
                        each.listeners().stream().map(Listener::getName).toList()));
        return isOfAll
                ? Stream.concat(ofBrokers,
                        BrokerRules.problems(new DynamicBrokerConfig(context.config(), Map.of(), ofAll),
                                List.of()))
                : ofBrokers;
    }

    private Optional<Refusal> commit(ConfigResource resource, ConfigChanged.Builder event) {
        if (event.getEntriesCount() == 0)
            return Optional.empty();
        List<MetadataRecord> records = new ArrayList<>();
        records.add(MetadataRecord.newBuilder().setConfigChanged(event).build());
        ClusterImage after = image.replay(records, image.endOffset()).after();
        boolean eligibleReplicasMatter = event.getEntriesList().stream()
                .anyMatch(entry -> EligibleReplicaCleanup.matter(resource, entry.getKey()));
        if (eligibleReplicasMatter) {
            List<MetadataRecord> cleared = EligibleReplicaCleanup.clear(after, resource, context);
            after = after.replay(cleared, after.endOffset()).after();
            records.addAll(cleared);
        }
        if (!batch.add(records))
            return Optional.of(BoundedBatch.tooLarge());
        image = after;
        if (resource.type() != ConfigResourceType.TOPIC)
            topicConfigs = new TopicConfigs(image, context);
        return Optional.empty();
    }
}
