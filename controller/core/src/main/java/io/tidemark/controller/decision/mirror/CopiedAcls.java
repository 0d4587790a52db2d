package io.tidemark.controller.decision.mirror;

import io.tidemark.common.access.AclPatterns;
import io.tidemark.common.access.CopiedAclIds;
import io.tidemark.common.access.StandardAcl;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.AclAdded;
import io.tidemark.common.metadata.record.AclRemoved;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.MirrorChanged;
import io.tidemark.common.metadata.record.MirroredTopicChanged;
import io.tidemark.common.mirror.SourceAcls;
import io.tidemark.controller.decision.Refusal;
import io.tidemark.controller.decision.access.CreateAcls;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;

/** Makes a mirror's ACLs those of its source; {@link CopiedAclIds} tells them from others. Not thread-safe. */
public final class CopiedAcls {
    private final MirrorBatch batch;
    private final String mirror;
    private final long mark;

    /** Set if a Deny cannot be copied; then only changes that take rights away are made. */
    private boolean lacksDeny;

    CopiedAcls(MirrorBatch batch, String mirror) {
        this.batch = batch;
        this.mirror = mirror;
        mark = CopiedAclIds.mark(mirror);
    }

    void apply(SourceAcls source) {
        Set<StandardAcl> wanted = valid(source);
        Set<StandardAcl> missing = new LinkedHashSet<>(wanted);
        Set<Long> marks = CopiedAclIds.marks(batch.image());
        List<MetadataRecord> records = new ArrayList<>();
        for (AclAdded each : batch.image().access().acls()) {
            StandardAcl acl = StandardAcl.of(each);
            boolean isOwn = each.getId().getHigh() == mark;
            // Another mirror's copy is no substitute, since its source may revoke it.
            if (isOwn || !marks.contains(each.getId().getHigh()))
                missing.remove(acl);
            if (isOwn && !wanted.contains(acl) && !namesPromoted(acl) && (allows(acl) || !lacksDeny))
                records.add(removed(each));
        }
        missing.stream().filter(each -> !namesPromoted(each) && (!allows(each) || !lacksDeny))
                .forEach(each -> records.add(CreateAcls.added(each, id(each))));
        batch.add(records).ifPresent(_ -> batch.report("acl", "", records.size()
                + " changes of ACLs do not fit into one batch, so none is made: make some of them here.",
                true));
    }

    /** A broker leaves these alone too, but its change may be from before the promotion. */
    private boolean namesPromoted(StandardAcl acl) {
        if (acl.resourceType() != ResourceType.TOPIC.code()
                || acl.patternType() != PatternType.LITERAL.code())
            return false;
        TopicImage topic = batch.image().topics().topic(acl.resourceName());
        MirroredTopicChanged state = topic == null ? null : batch.image().mirrors().topic(topic.id());
        return (state != null && state.getPromoted() && state.getMirror().equals(mirror))
                || batch.image().mirrors().movedTopics(mirror).contains(acl.resourceName());
    }

    /** Returns whether applying the source's ACLs would change nothing. */
    public static boolean isCurrent(ClusterImage image, String mirror, Set<StandardAcl> source) {
        long own = CopiedAclIds.mark(mirror);
        Set<Long> marks = CopiedAclIds.marks(image);
        Set<StandardAcl> present = image.access().acls().stream()
                .filter(each -> each.getId().getHigh() == own
                        || (!marks.contains(each.getId().getHigh()) && source.contains(StandardAcl.of(each))))
                .map(StandardAcl::of).collect(Collectors.toSet());
        return present.equals(source);
    }

    /** Returns the ACLs that a mirror has added, without their ids. */
    public static List<AclAdded> copiedBy(ClusterImage image, String mirror) {
        return CopiedAclIds.copiedBy(image, mirror).map(each -> each.toBuilder().clearId().build()).toList();
    }

    /**
     * Returns the removals for a mirror that is deleted before any promotion. Its Allows on patterns and on the cluster
     * would otherwise become local ones, and open whatever is created here later.
     */
    static List<MetadataRecord> abandoned(ClusterImage image, MirrorChanged mirror) {
        if (mirror.getEnded() || !image.mirrors().topicsOf(mirror.getName()).isEmpty()
                || !image.mirrors().movedTopics(mirror.getName()).isEmpty())
            return List.of();
        return CopiedAclIds.copiedBy(image, mirror.getName()).filter(each -> allows(StandardAcl.of(each)))
                .filter(each -> AclPatterns.prefixOf(each).isPresent()
                        || each.getResourceType() == ResourceType.CLUSTER.code())
                .map(CopiedAcls::removed).toList();
    }

    private static MetadataRecord removed(AclAdded acl) {
        return MetadataRecord.newBuilder().setAclRemoved(AclRemoved.newBuilder().setId(acl.getId())).build();
    }

    private Set<StandardAcl> valid(SourceAcls source) {
        Set<StandardAcl> valid = new LinkedHashSet<>();
        for (AclAdded each : source.getAclsList()) {
            StandardAcl acl = StandardAcl.of(each);
            CreateAcls.refuse(acl).ifPresentOrElse(refusal -> leaveOut(acl, refusal), () -> valid.add(acl));
        }
        return valid;
    }

    private void leaveOut(StandardAcl acl, Refusal refusal) {
        lacksDeny |= !allows(acl);
        batch.report("acl", acl.toString(), refusal.why()
                + (allows(acl) ? ""
                        : " No further right is granted here until the source's ACL is corrected."),
                !allows(acl));
    }

    private static boolean allows(StandardAcl acl) {
        return acl.permissionType() == AclPermissionType.ALLOW.code();
    }

    private Uuid id(StandardAcl acl) {
        return CopiedAclIds.of(mark, CreateAcls.added(acl, Uuid.ZERO_UUID).toByteArray());
    }
}
