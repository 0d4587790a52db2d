package io.tidemark.broker.mirror.sync;

import io.tidemark.broker.mirror.sync.MirrorScope.Relation;
import io.tidemark.common.access.StandardAcl;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.AclAdded;
import io.tidemark.common.metadata.record.MirrorChanged;
import io.tidemark.common.metadata.record.MirroredTopicChanged;
import io.tidemark.controller.decision.mirror.CopiedAcls;
import java.util.LinkedHashSet;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Confines the source's rights on topics to those of the mirror. An Allow is copied as it is if the mirror takes every
 * name that it matches, and no other topic here has one. Otherwise it becomes one ACL for each of the mirror's topics that
 * it matches. Immutable.
 */
final class AclConfinement {
    private final MirrorScope scope;
    /** The mirror's topics, with those that it is about to create. */
    private final NavigableSet<String> own = new TreeSet<>();
    private final NavigableSet<String> promoted = new TreeSet<>();
    private final NavigableSet<String> foreign = new TreeSet<>();
    private final Set<AclAdded> copied;
    private final Set<StandardAcl> local;

    AclConfinement(ClusterImage image, MirrorChanged mirror, MetadataResponseData source) {
        scope = new MirrorScope(mirror, "");
        copied = Set.copyOf(CopiedAcls.copiedBy(image, mirror.getName()));
        local = CopiedAcls.uncopied(image).collect(Collectors.toSet());
        promoted.addAll(image.mirrors().movedTopics(mirror.getName()));
        for (TopicImage each : image.topics().all()) {
            MirroredTopicChanged state = image.mirrors().topic(each.id());
            if (state != null && state.getMirror().equals(mirror.getName()))
                (state.getPromoted() ? promoted : own).add(each.name());
            else if (!Topic.isInternal(each.name()) && !promoted.contains(each.name()))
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
        if (acl.getResourceType() != ResourceType.TOPIC.code()
                || acl.getPermissionType() != AclPermissionType.ALLOW.code()
                || local.contains(StandardAcl.of(acl)))
            return Stream.of(acl);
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
        return matching(acl, own).map(topic -> acl.toBuilder().setPatternType(PatternType.LITERAL.code())
                .setResourceName(topic).build());
    }

    /** Returns nothing for an ACL that names one topic. */
    private static Optional<String> prefixOf(AclAdded acl) {
        if (acl.getPatternType() == PatternType.PREFIXED.code())
            return Optional.of(acl.getResourceName());
        return acl.getResourceName().equals(ResourcePattern.WILDCARD_RESOURCE) ? Optional.of("")
                : Optional.empty();
    }

    private static Stream<String> matching(AclAdded acl, NavigableSet<String> topics) {
        return prefixOf(acl)
                .map(prefix -> topics.tailSet(prefix).stream().takeWhile(each -> each.startsWith(prefix)))
                .orElseGet(() -> Stream.of(acl.getResourceName()).filter(topics::contains));
    }
}
