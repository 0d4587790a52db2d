package io.tidemark.broker.mirror;

import io.tidemark.broker.api.AuditDraft;
import io.tidemark.broker.operation.OperationRule;
import io.tidemark.broker.operation.VisibleStatus;
import io.tidemark.common.audit.AuditResource;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.MirrorsImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.image.TopicsImage;
import io.tidemark.common.metadata.record.MirrorChanged;
import io.tidemark.common.metadata.record.UuidValue;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.metadata.text.MirrorEventFormatter;
import io.tidemark.common.mirror.CopyAdjustment;
import io.tidemark.common.mirror.MirrorChange;
import io.tidemark.common.mirror.MirrorDescription;
import io.tidemark.common.mirror.MirrorFinding;
import io.tidemark.common.mirror.MirrorPart;
import io.tidemark.common.mirror.MirrorRequest;
import io.tidemark.common.mirror.MirrorResponse;
import io.tidemark.common.text.Printable;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;

/** What a client may see of mirrors, and how its requests about them appear in the audit log. Immutable. */
record MirrorAccess(VisibleStatus visible, MirrorsImage mirrors) {
    private static final String WITHHELD = "(withheld: it names something that you may not describe)";
    private static final int MAX_NAME_CHARS = 100;

    /** Returns the rule of a description. */
    static OperationRule<MirrorRequest> toDescribe(Supplier<ClusterImage> images) {
        return OperationRule.<MirrorRequest>onCluster(AclOperation.DESCRIBE)
                .showing(MirrorPart.class, (visible, part) -> part.toBuilder().setMirror(
                        new MirrorAccess(visible, images.get().mirrors()).described(part.getMirror()))
                        .build());
    }

    /**
     * Returns the rule of all other requests: each changes the cluster, or makes the node connect to another one. A client
     * with Alter could grant itself the right to describe any topic.
     */
    static OperationRule<MirrorRequest> toOperate() {
        return OperationRule.<MirrorRequest>onCluster(AclOperation.ALTER, AclOperation.DESCRIBE).showingAll();
    }

    static Stream<AuditDraft> auditEvents(MirrorRequest request, TopicsImage topics) {
        Stream<String> actions = switch (request.getOperationCase()) {
            case CHECK -> Stream.of("check " + MirrorEventFormatter.settings(request.getCheck()));
            case SYNCHRONIZE -> Stream.of("synchronize");
            case LIST_SOURCE_OFFSETS -> Stream.of("list the source's offsets");
            case VERIFY -> Stream.of("verify");
            case CHANGE -> actions(request.getChange(), topics);
            case DESCRIBE, OPERATION_NOT_SET -> Stream.empty();
        };
        return actions.map(each -> AuditDraft.change(AuditResource.mirror(request.getName()),
                "requests of mirror " + Printable.of(request.getName(), MAX_NAME_CHARS) + ": " + each))
                .map(each -> request.hasChange() ? each.inMetadata() : each);
    }

    private static Stream<String> actions(MirrorChange change, TopicsImage topics) {
        return switch (change.getChangeCase()) {
            case CREATE -> Stream.concat(
                    Stream.of("create with "
                            + MirrorEventFormatter.settings(change.getCreate().getDefinition())),
                    change.getCreate().getReversedTopicsList().stream()
                            .map(each -> "reverse " + name(each.getTopicId(), topics)));
            case ALTER -> Stream.of("alter " + MirrorChanged.getDescriptor().getFields().stream()
                    .filter(each -> change.getAlter().getFieldsList().contains(each.getNumber()))
                    .map(each -> each.getName()).toList()
                    + " to {" + MirrorEventFormatter.settings(change.getAlter().getDefinition()) + "}");
            case PROMOTE -> Stream.concat(
                    change.getPromote().getTopicIdsList().stream()
                            .map(each -> "promote " + name(each, topics)),
                    change.getPromote().getEnds() ? Stream.of("end") : Stream.empty());
            case RECOPY -> Stream
                    .concat(change.getRecopy().getTopicIdsList().stream().map(each -> name(each, topics)),
                            change.getRecopy().getMovedTopicsList().stream()
                                    .map(each -> Printable.of(each, MAX_NAME_CHARS)))
                    .map(each -> "recopy " + each);
            case DELETE -> Stream.of("delete");
            case ADJUST -> change.getAdjust().getPartitionsList().stream()
                    .map(each -> "adjust " + name(each.getTopicId(), topics) + adjustment(each));
            case APPLY, BACKUP, CHANGE_NOT_SET -> Stream.of("an unsupported change");
        };
    }

    private static String adjustment(CopyAdjustment wanted) {
        if (wanted.hasCompacted())
            return " to count as compacted";
        return wanted.hasEra() ? " to era " + wanted.getEra()
                : MirrorEventFormatter.bounds(wanted.getPartition(), wanted.getBounds());
    }

    private static String name(UuidValue id, TopicsImage topics) {
        TopicImage topic = topics.topic(UuidValues.toUuid(id));
        return topic == null ? UuidValues.toUuid(id).toString() : topic.name();
    }

    /** Returns descriptions without what the client may not describe. */
    private MirrorResponse described(MirrorResponse complete) {
        return complete.toBuilder().clearMirrors()
                .addAllMirrors(complete.getMirrorsList().stream().map(this::description).toList()).build();
    }

    /** The mark of hidden topics does not depend on the request's filter, by which a client could find their names. */
    private MirrorDescription description(MirrorDescription complete) {
        MirrorChanged mirror = complete.getDefinition();
        boolean hasHiddenTopics = mirrors.topicsOf(mirror.getName()).stream()
                .anyMatch(each -> !visible.mayDescribe(name(each.getTopicId(), visible.topics())));
        return complete.toBuilder().clearTopics().clearPartitions().clearFindings().clearMovedTopics()
                .addAllMovedTopics(
                        complete.getMovedTopicsList().stream().filter(visible::mayDescribe).toList())
                .setDefinition(mirror.toBuilder().setTopics(pattern(mirror.getTopics()))
                        .setExcludedTopics(pattern(mirror.getExcludedTopics()))
                        .setFollowDeletes(pattern(mirror.getFollowDeletes())))
                .addAllTopics(complete.getTopicsList().stream()
                        .filter(each -> visible.mayDescribe(each.getName())).toList())
                .addAllPartitions(complete.getPartitionsList().stream()
                        .filter(each -> visible.mayDescribe(each.getTopic())).toList())
                .addAllFindings(complete.getFindingsList().stream().map(this::finding).toList())
                .setHasHiddenTopics(hasHiddenTopics)
                .build();
    }

    private String pattern(String expression) {
        return visible.namesHiddenTopic(expression.replace("\\Q", "").replace("\\E", "").replace("\\", ""))
                ? VisibleStatus.WITHHELD : expression;
    }

    private MirrorFinding finding(MirrorFinding finding) {
        boolean isVisible = switch (finding.getKind()) {
            case "topic", "copy" -> visible.mayDescribe(finding.getName());
            case "group" ->
                visible.client().may(AclOperation.DESCRIBE, ResourceType.GROUP, finding.getName());
            case "quota" -> visible.client().mayOnCluster(AclOperation.DESCRIBE_CONFIGS);
            default -> true;
        };
        return isVisible && !visible.namesHiddenTopic(finding.getName() + " " + finding.getMessage())
                ? finding
                : finding.toBuilder().clearName().setMessage(WITHHELD).build();
    }
}
