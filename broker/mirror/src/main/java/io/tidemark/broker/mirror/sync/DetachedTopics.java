package io.tidemark.broker.mirror.sync;

import io.tidemark.broker.mirror.port.SyncFailure;
import io.tidemark.common.access.StandardAcl;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.record.AclAdded;
import io.tidemark.common.metadata.record.MirroredTopicChanged;
import io.tidemark.common.metadata.record.UuidValues;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;

/**
 * The topics of a mirror that no longer follow the source: it has deleted, recreated or hidden them, or they are
 * promoted. Their records stay here, so a cleanup of ACLs at the source must not expose them. Immutable.
 */
final class DetachedTopics {
    private final Set<String> promoted = new HashSet<>();
    private final NavigableSet<String> all = new TreeSet<>();
    private final boolean isSourceEmptied;

    DetachedTopics(ClusterImage image, String mirror, MetadataResponseData source) {
        boolean hasOriginal = false;
        for (MirroredTopicChanged state : image.mirrors().topicsOf(mirror)) {
            String name = Objects.requireNonNull(image.topics().topic(UuidValues.toUuid(state.getTopicId())))
                    .name();
            MetadataResponseTopic there = source.topics().find(name);
            boolean isThere = there != null && MirrorScope.isOriginal(there, state);
            hasOriginal |= isThere;
            if (state.getPromoted())
                promoted.add(name);
            if (state.getPromoted() || !isThere)
                all.add(name);
        }
        isSourceEmptied = !all.isEmpty() && !hasOriginal;
        promoted.addAll(image.mirrors().movedTopics(mirror));
        promoted.stream().filter(name -> image.topics().topic(name) != null).forEach(all::add);
    }

    /**
     * Returns the ACLs that the mirror should have here. Throws rather than remove any for a source that may have been
     * formatted again with its cluster id, after which a failover needs them.
     *
     * @param copied those that it has now
     * @param allowsWithoutAcl whether a topic without ACLs is open here, so that an Allow restricts too
     */
    Set<AclAdded> wantedAcls(Set<AclAdded> source, List<AclAdded> copied, boolean allowsWithoutAcl,
            SyncFindings findings) {
        Set<AclAdded> wanted = new LinkedHashSet<>(source);
        wanted.removeIf(this::namesPromoted);
        for (AclAdded each : copied) {
            boolean restricts = allowsWithoutAcl || each.getPermissionType() == AclPermissionType.DENY.code();
            if (namesPromoted(each))
                wanted.add(each);
            else if (restricts && coversAny(each) && wanted.add(each))
                findings.note("acl", StandardAcl.of(each).toString(),
                        "The source has removed it, but it protects a"
                                + " topic that is no longer copied: remove it here if that is intended.");
        }
        if (isSourceEmptied && !wanted.containsAll(copied))
            throw new SyncFailure(
                    "The source lacks all copied topics and some ACLs, so it may have lost its metadata,"
                            + " and no ACLs or new topics are copied. Fail over, or remove those ACLs here.");
        return wanted;
    }

    private boolean namesPromoted(AclAdded acl) {
        return isOfTopics(acl, PatternType.LITERAL) && promoted.contains(acl.getResourceName());
    }

    private boolean coversAny(AclAdded acl) {
        String name = acl.getResourceName();
        String next = all.ceiling(name);
        return next != null && ((isOfTopics(acl, PatternType.LITERAL) && next.equals(name))
                || (isOfTopics(acl, PatternType.PREFIXED) && next.startsWith(name)));
    }

    private static boolean isOfTopics(AclAdded acl, PatternType pattern) {
        return acl.getResourceType() == ResourceType.TOPIC.code() && acl.getPatternType() == pattern.code();
    }
}
