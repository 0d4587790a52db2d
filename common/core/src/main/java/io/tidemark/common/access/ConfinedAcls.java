package io.tidemark.common.access;

import io.tidemark.common.access.PrincipalAcls.AclChanges;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.record.AclAdded;
import io.tidemark.common.metadata.record.MirrorChanged;
import io.tidemark.common.metadata.record.MirroredTopicChanged;
import io.tidemark.common.metadata.record.UuidValues;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/**
 * The Allows on topics that apply only to the copies of the mirror that has added them. A mirror withdraws an Allow that
 * matches a local topic, but only in its next round, which does not come while it is paused or its source is down. An
 * Allow loses this limit once it covers a promoted topic, whose applications may create further topics here.
 * Immutable.
 *
 * @param byTopic for each copy, those of its mirror
 */
record ConfinedAcls(Set<Uuid> ids, Map<String, Map<KafkaPrincipal, PrincipalAcls>> byTopic) {
    static final ConfinedAcls NONE = new ConfinedAcls(Set.of(), Map.of());

    /** Takes time proportional to all ACLs and copies, for each running mirror. */
    static ConfinedAcls of(ClusterImage image) {
        ConfinedAcls all = new ConfinedAcls(new HashSet<>(), new HashMap<>());
        image.mirrors().all().stream().filter(each -> !each.getEnded()).forEach(each -> all.add(each, image));
        return all.ids.isEmpty() ? NONE : all;
    }

    private void add(MirrorChanged mirror, ClusterImage image) {
        Set<String> copies = new HashSet<>();
        NavigableSet<String> promoted = new TreeSet<>(image.mirrors().movedTopics(mirror.getName()));
        for (MirroredTopicChanged state : image.mirrors().topicsOf(mirror.getName()))
            (state.getPromoted() ? promoted : copies).add(
                    Objects.requireNonNull(image.topics().topic(UuidValues.toUuid(state.getTopicId())))
                            .name());
        List<AclAdded> acls = CopiedAclIds.copiedBy(image, mirror.getName())
                .filter(each -> each.getResourceType() == ResourceType.TOPIC.code()
                        && each.getPermissionType() == AclPermissionType.ALLOW.code())
                .filter(each -> AclPatterns.prefixOf(each).isPresent()
                        || !copies.contains(each.getResourceName()))
                .filter(each -> AclPatterns.matching(each, promoted).findAny().isEmpty()).toList();
        Map<KafkaPrincipal, PrincipalAcls> byPrincipal = new HashMap<>();
        AclChanges.byPrincipal(List.of(), acls)
                .forEach((principal, added) -> byPrincipal.put(principal, PrincipalAcls.NONE.with(added)));
        acls.forEach(each -> ids.add(UuidValues.toUuid(each.getId())));
        copies.forEach(each -> byTopic.put(each, byPrincipal));
    }

    /** Returns those that may apply to a resource, by principal. */
    Map<KafkaPrincipal, PrincipalAcls> of(ResourceType type, String name) {
        return type == ResourceType.TOPIC ? byTopic.getOrDefault(name, Map.of()) : Map.of();
    }

    /** Returns the copies, on which a principal may have rights that no other ACL shows. */
    Set<String> names(ResourceType type) {
        return type == ResourceType.TOPIC ? byTopic.keySet() : Set.of();
    }
}
