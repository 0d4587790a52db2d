package io.tidemark.broker.mirror.sync;

import static io.tidemark.common.access.AclPatterns.matching;
import static io.tidemark.common.access.AclPatterns.prefixOf;

import io.tidemark.broker.mirror.sync.MirrorScope.Relation;
import io.tidemark.common.access.CopiedAclIds;
import io.tidemark.common.access.StandardAcl;
import io.tidemark.common.audit.AuditTopic;
import io.tidemark.common.config.InternalTopics;
import io.tidemark.common.id.RegistryTopic;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.AclAdded;
import io.tidemark.common.metadata.record.MirrorChanged;
import io.tidemark.common.metadata.record.MirroredTopicChanged;
import io.tidemark.controller.decision.mirror.CopiedAcls;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Confines the source's rights to what the mirror copies. An Allow that could open something else here becomes one ACL
 * for each of the mirror's topics, groups or transactional ids that it matches. Used by one round.
 *
 * <p>The metadata does not list groups and transactional ids, and new ones appear at any time. So a local topic counts
 * as evidence of local applications, which may use any name.
 */
final class AclConfinement {
    private final MirrorScope scope;
    private final Predicate<String> isSelectedGroup;
    private final Function<ResourceType, NavigableSet<String>> atSource;
    /** The mirror's topics, with those that it is about to create. */
    private final NavigableSet<String> own = new TreeSet<>();
    private final NavigableSet<String> promoted = new TreeSet<>();
    private final NavigableSet<String> foreign = new TreeSet<>();
    private final Set<AclAdded> copied;
    private final Set<StandardAcl> local;
    private final Map<ResourceType, NavigableSet<String>> movedByType = new EnumMap<>(ResourceType.class);

    /** @param atSource lists the source's groups or transactional ids */
    AclConfinement(ClusterImage image, MirrorChanged mirror, MetadataResponseData source,
            Function<ResourceType, NavigableSet<String>> atSource) {
        this.atSource = atSource;
        isSelectedGroup = MirrorScope.groups(mirror);
        scope = new MirrorScope(mirror, "");
        copied = Set.copyOf(CopiedAcls.copiedBy(image, mirror.getName()));
        local = CopiedAclIds.uncopied(image).collect(Collectors.toSet());
        promoted.addAll(image.mirrors().movedTopics(mirror.getName()));
        for (TopicImage each : image.topics().all()) {
            MirroredTopicChanged state = image.mirrors().topic(each.id());
            if (state != null && state.getMirror().equals(mirror.getName()))
                (state.getPromoted() ? promoted : own).add(each.name());
            else if (!InternalTopics.isInternal(each.name()) && !promoted.contains(each.name()))
                foreign.add(each.name());
        }
        scope.of(source, image).stream().filter(each -> scope.relation(each, image) == Relation.MISSING)
                .forEach(each -> own.add(each.name()));
    }

    /** Returns the ACLs that stand for those of the source here. */
    Set<AclAdded> confine(Set<AclAdded> source, SyncFindings findings) {
        return source.stream().flatMap(each -> confine(each, findings))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private Stream<AclAdded> confine(AclAdded acl, SyncFindings findings) {
        if (acl.getPermissionType() != AclPermissionType.ALLOW.code() || local.contains(StandardAcl.of(acl)))
            return Stream.of(acl);
        return acl.getResourceType() == ResourceType.TOPIC.code() ? confineToTopics(acl, findings)
                : confineOther(acl, findings);
    }

    /** Keeps the ACL as it is if the mirror takes every name that it matches, and no other topic here has one. */
    private Stream<AclAdded> confineToTopics(AclAdded acl, SyncFindings findings) {
        // The auditors of the source are not those of this cluster.
        if (AuditTopic.is(acl.getResourceName()))
            return Stream.empty();
        Optional<String> prefix = prefixOf(acl);
        Optional<String> opened = matching(acl, foreign).findFirst();
        if (opened.isEmpty()
                && prefix.map(scope::includesAllWith).orElseGet(() -> scope.includes(acl.getResourceName())))
            return Stream.of(acl);
        String name = StandardAcl.of(acl).toString();
        // Applications that have moved depend on it, and the ACLs that name their topics no longer change.
        if (copied.contains(acl) && matching(acl, promoted).findAny().isPresent()) {
            opened.ifPresent(topic -> findings.note("acl", name,
                    "It stays for the promoted topics, and also applies"
                            + " to others here, such as " + topic
                            + ": add a Deny for those that it must not open."));
            return Stream.of(acl);
        }
        if (prefix.isPresent() || opened.isPresent())
            findings.note("acl", name, "Copied only for the mirror's topics, since it would also open "
                    + opened.map(topic -> "the topic " + topic).orElse("other topics")
                    + " here. If that is intended, add the same ACL here.");
        return matching(acl, own).map(topic -> literal(acl, topic));
    }

    private Stream<AclAdded> confineOther(AclAdded acl, SyncFindings findings) {
        ResourceType type = ResourceType.fromCode((byte) acl.getResourceType());
        if (!opensLocal(acl, type))
            return Stream.of(acl);
        String name = StandardAcl.of(acl).toString();
        if (copied.contains(acl) && !promoted.isEmpty()) {
            findings.note("acl", name, "It stays for the applications that have moved, and also applies to"
                    + " others here: add a Deny for what it must not open.");
            return Stream.of(acl);
        }
        findings.note("acl", name,
                (type == ResourceType.GROUP || type == ResourceType.TRANSACTIONAL_ID
                        ? "Copied only for the names that the source lists"
                        : "Not copied")
                        + ", since it would also apply to what the mirror does not copy."
                        + " If that is intended, add the same ACL here.");
        return Stream.concat(
                matching(acl, atSource.apply(type))
                        .filter(each -> type != ResourceType.GROUP || isSelectedGroup.test(each)),
                matching(acl, moved(type)).filter(each -> copied.contains(literal(acl, each))))
                // A client of the source can call its group "*", which must not become the wildcard.
                .filter(each -> !each.isEmpty() && !each.equals(ResourcePattern.WILDCARD_RESOURCE))
                .map(each -> literal(acl, each));
    }

    /** An ACL on the cluster covers all topics, except one that only permits idempotence. */
    private boolean opensLocal(AclAdded acl, ResourceType type) {
        boolean hasLocalTopics = foreign.stream().anyMatch(each -> !each.equals(RegistryTopic.NAME));
        if (type == ResourceType.CLUSTER)
            return acl.getOperation() != AclOperation.IDEMPOTENT_WRITE.code()
                    && (hasLocalTopics || !scope.includesAllWith(""));
        return prefixOf(acl).filter(prefix -> hasLocalTopics || isUsedHere(type, prefix)).isPresent();
    }

    /** Finds the applications that read only copies by their ACLs. One that may only describe uses no name. */
    private boolean isUsedHere(ResourceType type, String prefix) {
        return local.stream().anyMatch(each -> each.resourceType() == type.code()
                && each.operation() != AclOperation.DESCRIBE.code()
                && each.resourceName().startsWith(prefix));
    }

    /** Returns the names in copied ACLs whose applications may have moved, so that the source will forget them. */
    private NavigableSet<String> moved(ResourceType type) {
        return movedByType.computeIfAbsent(type, _ -> copied.stream()
                .filter(each -> each.getResourceType() == type.code() && prefixOf(each).isEmpty())
                .map(AclAdded::getResourceName)
                .filter(each -> !promoted.isEmpty()
                        || (type == ResourceType.GROUP && !isSelectedGroup.test(each)))
                .collect(Collectors.toCollection(TreeSet::new)));
    }

    private static AclAdded literal(AclAdded acl, String name) {
        return acl.toBuilder().setPatternType(PatternType.LITERAL.code()).setResourceName(name).build();
    }
}
