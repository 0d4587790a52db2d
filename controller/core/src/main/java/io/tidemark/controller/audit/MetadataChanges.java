package io.tidemark.controller.audit;

import io.tidemark.common.access.StandardAcl;
import io.tidemark.common.audit.AuditEntry;
import io.tidemark.common.audit.AuditEntry.Result;
import io.tidemark.common.audit.AuditResource;
import io.tidemark.common.config.ConfigRedactor;
import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ConfigResource;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicDelta;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.AclAdded;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.common.metadata.record.DelegationTokenChanged;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.MirrorChanged;
import io.tidemark.common.metadata.record.MirroredTopicChanged;
import io.tidemark.common.metadata.record.ScramCredentialChanged;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.metadata.record.VoterAdded;
import io.tidemark.common.metadata.text.MirrorEventFormatter;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/**
 * Describes what a decision has changed, by the properties of each resource before and after it. No decision describes
 * itself, so none can forget to. What the cluster changes all the time is left out: leaders, ISRs and the states of
 * brokers, and replicas unless a client has moved them.
 */
record MetadataChanges(ClusterDelta delta, ChangeOrigin origin) {
    /** Precedes the keys of a mirror's client, whose values are all secret. */
    private static final String CLIENT_CONFIG = "client.";

    /** Returns whether a record can cause an event. The others need not be replayed. */
    static boolean mayDescribe(MetadataRecord record, ChangeOrigin origin) {
        return switch (record.getEventCase()) {
            case TOPIC_CREATED, TOPIC_DELETED, TOPIC_KEPT, TOPIC_UNDELETED, TOPIC_PURGED, PARTITION_CREATED,
                    CONFIG_CHANGED, CLIENT_QUOTA_CHANGED, FEATURE_LEVEL_CHANGED, SCRAM_CREDENTIAL_CHANGED,
                    SCRAM_CREDENTIAL_REMOVED, ACL_ADDED, ACL_REMOVED, DELEGATION_TOKEN_CHANGED,
                    DELEGATION_TOKEN_REMOVED, MIRROR_CHANGED, MIRROR_REMOVED, MIRRORED_TOPIC_CHANGED,
                    BROKER_REGISTERED, BROKER_UNREGISTERED, VOTER_ADDED, VOTER_REMOVED ->
                true;
            case PARTITION_CHANGED -> origin.isClient();
            case NO_OP, EPOCH_BARRIER, SNAPSHOT_HEADER, SNAPSHOT_FOOTER, CLUSTER_FORMED, BROKER_FENCED,
                    BROKER_UNFENCED, BROKER_IN_CONTROLLED_SHUTDOWN, BROKER_LOG_DIRECTORIES_CHANGED,
                    BROKER_ASYNC_TOPICS_CHANGED, TOPIC_HISTORY, KEPT_REPLICAS_SUSPECTED, MARKER_KEPT,
                    PRODUCER_IDS_ALLOCATED, MOVED_TOPIC_CHANGED, BACKUP_CHANGED,
                    AUDIT_EVENTS_QUEUED, AUDIT_EVENTS_WRITTEN, EVENT_NOT_SET ->
                false;
        };
    }

    Stream<AuditEntry> all() {
        return Stream.of(topics(), purges(), configs(), acls(), credentials(), tokens(), quotas(), features(),
                voters(), mirrors(), unregisteredBrokers(), interruptedBrokers()).flatMap(entries -> entries);
    }

    /** Returns the event with the properties that differ; none if all are equal. */
    private Stream<AuditEntry> compare(AuditResource resource,
            Function<ClusterImage, Map<String, String>> properties) {
        return compare(resource, properties.apply(delta.before()), properties.apply(delta.after()));
    }

    private Stream<AuditEntry> compare(AuditResource resource, Map<String, String> before,
            Map<String, String> after) {
        return before.equals(after) ? Stream.empty()
                : Stream.of(origin.change(resource).withValues(shown(before, after), shown(after, before)));
    }

    /** Secrets are hidden only after the comparison, so that their change has an event. */
    private static Map<String, String> shown(Map<String, String> values, Map<String, String> unchanged) {
        return values.entrySet().stream()
                .filter(each -> !each.getValue().equals(unchanged.get(each.getKey())))
                .collect(Collectors.toMap(Map.Entry::getKey, each -> each.getKey().startsWith(CLIENT_CONFIG)
                        ? AuditEntry.HIDDEN : ConfigRedactor.redact(each.getKey(), each.getValue())));
    }

    // ---- topics

    private Stream<AuditEntry> topics() {
        return delta.topics().values().stream().sorted(Comparator.comparing(TopicDelta::name))
                .flatMap(each -> compare(AuditResource.topic(each.name()),
                        image -> topic(image, each)));
    }

    private Map<String, String> topic(ClusterImage image, TopicDelta changed) {
        TopicImage topic = image.topics().topic(changed.id());
        if (topic == null)
            return Map.of();
        Map<String, String> properties = new HashMap<>();
        properties.put("partitions", Integer.toString(topic.partitions().size()));
        if (changed.isCreated() || changed.isDeleted()) {
            properties.putAll(image.configs().of(ConfigResource.topic(topic.name())).values());
            properties.put("id", topic.id().toString());
            if (topic.partitions().size() > 0)
                properties.put("replication.factor",
                        Integer.toString(topic.partitions().get(0).replicas().size()));
        } else if (origin.isClient()) {
            changed.changedPartitions().filter(each -> changed.before(each) != null)
                    .forEach(each -> addPartition(each, topic.partitions().get(each), properties));
        }
        return Collections.unmodifiableMap(properties);
    }

    private static void addPartition(int number, PartitionImage partition, Map<String, String> properties) {
        properties.put("partition." + number + ".leader", Integer.toString(partition.leader()));
        properties.put("partition." + number + ".replicas", partition.replicas().stream()
                .filter(each -> !partition.removingReplicas().contains(each)).mapToObj(Integer::toString)
                .collect(Collectors.joining(",")));
    }

    private Stream<AuditEntry> purges() {
        return delta.purgedTopics().stream().flatMap(each -> compare(AuditResource.topic(each.name()),
                Map.of("deleted.id", each.id().toString()), Map.of()));
    }

    /** The configs of a topic that is created or deleted are in the event of the topic. */
    private Stream<AuditEntry> configs() {
        return delta.configs().stream().sorted()
                .filter(each -> each.type() != ConfigResourceType.TOPIC
                        || (delta.before().topics().topic(each.name()) != null
                                && delta.after().topics().topic(each.name()) != null))
                .flatMap(each -> compare(resource(each),
                        image -> image.configs().of(each).values()));
    }

    private static AuditResource resource(ConfigResource resource) {
        return switch (resource.type()) {
            case TOPIC -> AuditResource.topic(resource.name());
            case BROKER -> new AuditResource("broker", resource.name());
            case GROUP -> AuditResource.group(resource.name());
            case CLIENT_METRICS -> AuditResource.clientMetrics(resource.name());
            case CLUSTER_DEFAULT, CONFIG_RESOURCE_TYPE_UNSPECIFIED, UNRECOGNIZED -> AuditResource.CLUSTER;
        };
    }

    // ---- access

    private Stream<AuditEntry> acls() {
        return delta.acls().stream().sorted().flatMap(id -> {
            AclAdded before = delta.before().access().aclsById().get(id);
            AclAdded after = delta.after().access().aclsById().get(id);
            return Stream.ofNullable(after == null ? before : after)
                    .flatMap(acl -> compare(
                            AuditResource.of(ResourceType.fromCode((byte) acl.getResourceType()),
                                    acl.getResourceName()),
                            acl(before), acl(after)));
        });
    }

    private static Map<String, String> acl(@Nullable AclAdded acl) {
        return acl == null ? Map.of() : StandardAcl.of(acl).properties();
    }

    private Stream<AuditEntry> credentials() {
        return delta.credentials().stream().sorted()
                .map(key -> origin.change(AuditResource.user(key.user())).withValues(
                        credential(delta.before().access().credential(key)),
                        credential(delta.after().access().credential(key))));
    }

    private static Map<String, String> credential(@Nullable ScramCredentialChanged credential) {
        return credential == null ? Map.of()
                : Map.of("mechanism", credential.getMechanism().name().replace('_', '-'), "iterations",
                        Integer.toString(credential.getIterations()), "password", AuditEntry.HIDDEN);
    }

    private Stream<AuditEntry> tokens() {
        return delta.tokens().stream().sorted()
                .flatMap(id -> compare(AuditResource.of(ResourceType.DELEGATION_TOKEN, id),
                        image -> token(image.access().tokens().get(id))));
    }

    private static Map<String, String> token(@Nullable DelegationTokenChanged token) {
        return token == null ? Map.of()
                : Map.of("owner", token.getOwner(), "renewers", String.join(",", token.getRenewersList()),
                        "expires", Instant.ofEpochMilli(token.getExpiresAtMs()).toString());
    }

    private Stream<AuditEntry> quotas() {
        return delta.quotas().stream().sorted().flatMap(entity -> compare(
                AuditResource.quota(entity.toString()),
                image -> image.quotas().limits(entity).entrySet().stream().collect(Collectors.toMap(
                        Map.Entry::getKey,
                        each -> BigDecimal.valueOf(each.getValue()).stripTrailingZeros().toPlainString()))));
    }

    // ---- the cluster

    private Stream<AuditEntry> features() {
        return delta.features().stream().sorted().flatMap(name -> compare(AuditResource.feature(name),
                image -> Map.of("level", Integer.toString(image.features().level(name)))));
    }

    private Stream<AuditEntry> voters() {
        return Stream.of(delta.before(), delta.after())
                .flatMap(each -> each.quorum().voters().keySet().stream())
                .distinct().flatMap(id -> compare(AuditResource.controller(id), image -> {
                    VoterAdded voter = image.quorum().voters().get(id);
                    return voter == null ? Map.of()
                            : Map.of("directory.id", UuidValues.toUuid(voter.getDirectoryId()).toString());
                }));
    }

    private Stream<AuditEntry> unregisteredBrokers() {
        return delta.brokers().stream().sorted().filter(id -> delta.after().brokers().broker(id) == null)
                .flatMap(id -> compare(AuditResource.broker(id), Map.of("registered", "true"), Map.of()));
    }

    private Stream<AuditEntry> mirrors() {
        if (!delta.mirrorsChanged())
            return Stream.empty();
        Stream<AuditEntry> definitions = Stream
                .concat(delta.before().mirrors().all().stream(), delta.after().mirrors().all().stream())
                .map(MirrorChanged::getName).distinct().flatMap(name -> compare(AuditResource.mirror(name),
                        image -> mirror(image.mirrors().mirror(name))));
        Stream<AuditEntry> copies = delta.after().mirrors().byTopicId().keySet().stream()
                .filter(id -> !Objects.equals(delta.before().mirrors().topic(id),
                        delta.after().mirrors().topic(id)))
                .map(delta.after().topics()::topic).filter(Objects::nonNull)
                .flatMap(topic -> compare(AuditResource.topic(topic.name()),
                        image -> copy(image.mirrors().topic(topic.id()))));
        return Stream.concat(definitions, copies);
    }

    private static Map<String, String> mirror(@Nullable MirrorChanged mirror) {
        if (mirror == null)
            return Map.of();
        Map<String, String> properties = new HashMap<>();
        mirror.toBuilder().clearName().clearClientConfigs().getAllFields()
                .forEach((field, value) -> properties.put(field.getName().replace('_', '.'),
                        value.toString()));
        mirror.getClientConfigsList()
                .forEach(each -> properties.put(CLIENT_CONFIG + each.getKey(), each.getValue()));
        return Collections.unmodifiableMap(properties);
    }

    /** A client who moves the bounds of a copy discards records. */
    private Map<String, String> copy(@Nullable MirroredTopicChanged copy) {
        if (copy == null)
            return Map.of();
        Map<String, String> properties = new HashMap<>();
        properties.put("read.only", Boolean.toString(!copy.getPromoted()));
        properties.put("copy.of", copy.getMirror().isEmpty() ? copy.getRestorePoint() : copy.getMirror());
        if (origin.isClient())
            properties.put("copy.state", MirrorEventFormatter.state(copy));
        return Collections.unmodifiableMap(properties);
    }

    /** A broker holds its own events in memory for a moment. Only an orderly stop shows that it has written them. */
    private Stream<AuditEntry> interruptedBrokers() {
        return delta.brokers().stream().sorted().filter(id -> {
            BrokerImage before = delta.before().brokers().broker(id);
            BrokerImage after = delta.after().brokers().broker(id);
            return before != null && !before.isInControlledShutdown()
                    && (after == null || !after.incarnationId().equals(before.incarnationId()));
        }).map(id -> AuditEntry.loss(AuditResource.broker(id), 0, Result.UNKNOWN,
                "The broker did not stop in good order, so its last events may be missing. No change of the"
                        + " metadata is among them."));
    }
}
