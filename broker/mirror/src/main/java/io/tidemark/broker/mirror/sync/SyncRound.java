package io.tidemark.broker.mirror.sync;

import io.tidemark.broker.mirror.port.SyncFailure;
import io.tidemark.broker.mirror.sync.MirrorScope.Relation;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.mirror.MirrorFinding;
import io.tidemark.common.mirror.MirrorResponse;
import io.tidemark.common.mirror.SourceMetadata;
import io.tidemark.common.mirror.SourceReport;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.MetadataResponse;

/** One comparison of a source with this cluster. A part that fails does not stop the others. Blocks; used once. */
final class SyncRound {
    /** Why a round runs. */
    enum Occasion {
        TIMER, PROMOTION, CHECK
    }

    private final OwnCluster here;
    private final SourceAdmin source;
    private final SyncFindings findings;
    private final Occasion occasion;
    private final boolean isCheck;
    private final MirrorScope selection;
    private final MetadataResponseData metadata;
    private final List<MetadataResponseTopic> topics;
    private final SourceReport.Builder report = SourceReport.newBuilder();

    private SyncRound(OwnCluster here, SourceAdmin source, String filter, SyncFindings findings,
            Occasion occasion) {
        this.here = here;
        this.source = source;
        this.findings = findings;
        this.occasion = occasion;
        isCheck = occasion == Occasion.CHECK;
        selection = new MirrorScope(source.mirror(), filter);
        metadata = source.metadata(isCheck);
        topics = selection.of(metadata, here.image());
        report.setClusterId(Objects.requireNonNullElse(metadata.clusterId(), ""));
    }

    /** Does this broker's part of the synchronization, for the topics that match a filter. */
    static SyncFindings synchronize(OwnCluster here, SourceAdmin source, String filter, Occasion occasion) {
        SyncFindings findings = new SyncFindings();
        findings.attempt("source", "", () -> new SyncRound(here, source, filter, findings, occasion).run());
        return findings;
    }

    /** Does the parts of all brokers without applying anything, and measures the source. Throws if it is unreachable. */
    static MirrorResponse check(OwnCluster here, SourceAdmin source) {
        SyncRound round = new SyncRound(here, source, "", new SyncFindings(), Occasion.CHECK);
        round.run();
        round.checkRights();
        round.findings.attempt("source", "", round::measure);
        return MirrorResponse.newBuilder().setSource(round.report).addAllFindings(round.findings.toList())
                .build();
    }

    static MirrorResponse listOffsets(OwnCluster here, SourceAdmin source, String filter) {
        SyncRound round = new SyncRound(here, source, filter, new SyncFindings(), Occasion.PROMOTION);
        return MirrorResponse.newBuilder()
                .setSource(round.report.addAllTopics(new SourceLogs(source, round.topics).describe()))
                .build();
    }

    private void run() {
        if (isCheck || here.isLowestBroker())
            copyMetadata();
        // One image for both, so that a partition that appears meanwhile is either reported or gets its offsets.
        ClusterImage image = here.image();
        topics.forEach(each -> compare(each, image));
        if (isCheck || (isForPromotion() && here.isLowestBroker()))
            findHangingTransactions(topics(image, EnumSet.of(Relation.MISSING, Relation.MIRRORED)));
        if (source.mirror().getGroups().isEmpty())
            return;
        if (isDenied(metadata.clusterAuthorizedOperations(), AclOperation.DESCRIBE))
            findings.block("group", "", "Groups that the mirror may not describe are invisible to it. "
                    + SyncFailure.grant("Describe", "--cluster"));
        new GroupSync(this, topics(image, EnumSet.of(Relation.MIRRORED)), image).run();
    }

    void findHangingTransactions(List<MetadataResponseTopic> among) {
        findings.inform("transaction",
                () -> new HangingTransactions(source, findings, here.wallMs()).find(among));
    }

    private void copyMetadata() {
        Set<Relation> copied = EnumSet.of(Relation.MISSING, Relation.MIRRORED);
        if (source.mirror().getCopiesAccess()) {
            AccessSync access = new AccessSync(this);
            if (!findings.attempt("acl", "", access::copyAcls) && !isCheck)
                copied.remove(Relation.MISSING);
            findings.attempt("quota", "", access::copyQuotas);
        }
        findings.attempt("topic", "", () -> new TopicSync(this).run(topics(here.image(), copied)));
        new UncopiedState(source.anyBroker(), here.image(), findings).list(source.mirror());
    }

    private List<MetadataResponseTopic> topics(ClusterImage image, Set<Relation> relations) {
        return topics.stream().filter(each -> relations.contains(selection.relation(each, image))).toList();
    }

    private void compare(MetadataResponseTopic topic, ClusterImage image) {
        int count = TopicSync.partitionCount(topic.name(), image);
        switch (selection.relation(topic, image)) {
            case PROMOTED -> {
            }
            case CONFLICTING -> findings.block("topic", topic.name(),
                    "Another topic of this name exists here: delete it, or exclude the name from the mirror.");
            case RECREATED -> findings.block("topic", topic.name(),
                    "The source has deleted it and created another one, whose configs and offsets are not copied.");
            case MISSING, MIRRORED -> {
                if (topic.partitions().isEmpty())
                    findings.fail("topic", topic.name(),
                            "The source lists no partitions: " + Errors.forCode(topic.errorCode()) + ".");
                else if (!isCheck && count < topic.partitions().size())
                    findings.block("topic", topic.name(), "So far %d of its %d partitions exist here."
                            .formatted(count, topic.partitions().size()));
                compareReplicas(topic, image);
            }
        }
    }

    private void compareReplicas(MetadataResponseTopic topic, ClusterImage image) {
        int replicas = replicasHere(topic, image);
        int brokers = image.brokers().all().size();
        if (isCheck && replicas > brokers && image.topics().topic(topic.name()) == null)
            findings.block("topic", "",
                    "New copies would get %d replicas, but the number of brokers here is %d: add brokers, or choose fewer with --replicas."
                            .formatted(replicas, brokers));
        if (replicas < replicasAtSource(topic))
            findings.note("topic", topic.name(),
                    ("It has %d replicas at the source, and %d here. With enough brokers,"
                            + " 'tidemark reassign' adds more.")
                            .formatted(replicasAtSource(topic), replicas));
    }

    /** Takes the least, since a partition that is being reassigned has more. */
    static int replicasAtSource(MetadataResponseTopic topic) {
        return topic.partitions().stream().mapToInt(each -> each.replicaNodes().size()).min().orElse(0);
    }

    /** Returns how many replicas a topic's copy has, or will get. */
    int replicasHere(MetadataResponseTopic topic, ClusterImage image) {
        TopicImage copy = image.topics().topic(topic.name());
        if (copy == null)
            return here.replicationFactor(source.mirror(), replicasAtSource(topic));
        return IntStream.range(0, copy.partitions().size()).mapToObj(copy.partitions()::get)
                .mapToInt(each -> each.replicas().size() - each.addingReplicas().size()).min().orElse(0);
    }

    private void checkRights() {
        if (report.getClusterId().equals(here.image().clusterId()))
            findings.block("source", "",
                    "The source has the id of this cluster: give the address of another one.");
        if (topics.isEmpty())
            findings.note("topic", "",
                    "No topic matches, among those that the mirror may describe at the source. The pattern is a regular expression, as in 'orders|billing.*'.");
        for (MetadataResponseTopic each : topics) {
            if (isDenied(each.topicAuthorizedOperations(), AclOperation.READ))
                findings.block("topic", each.name(),
                        "The mirror may not read it. " + SyncFailure.grant("Read", "--topic " + each.name()));
        }
    }

    private static boolean isDenied(int operations, AclOperation operation) {
        return operations != MetadataResponse.AUTHORIZED_OPERATIONS_OMITTED
                && (operations & (1 << operation.code())) == 0;
    }

    private void measure() {
        SourceLogs logs = new SourceLogs(source, topics);
        findings.inform("source", logs::readSizes);
        report.addAllTopics(logs.describe());
        findings.inform("source", () -> new SourceSample(this).measure(metadata));
        findings.inform("disk", this::checkSpace);
    }

    private void checkSpace() {
        long needed = report.getTopicsList().stream()
                .filter(each -> here.image().topics().topic(each.getName()) == null)
                .mapToLong(each -> each.getBytes()
                        * replicasHere(metadata.topics().find(each.getName()), here.image()))
                .sum();
        long free = here.freeBytes();
        if (needed > free)
            findings.block("disk", "",
                    "The copies need %d MiB, and %d MiB are free here: add disks, or mirror fewer topics."
                            .formatted(needed >> 20, free >> 20));
    }

    /** Applies changes, unless this is a check. Returns false if the controllers have refused an essential part. */
    boolean apply(SourceMetadata.Builder changes) {
        List<MirrorFinding> refused = isCheck ? List.of() : here.apply(source.mirror().getName(), changes);
        refused.forEach(findings::add);
        return refused.stream().noneMatch(MirrorFinding::getBlocking);
    }

    OwnCluster here() {
        return here;
    }

    SourceAdmin source() {
        return source;
    }

    MetadataResponseData metadata() {
        return metadata;
    }

    SyncFindings findings() {
        return findings;
    }

    SourceReport.Builder report() {
        return report;
    }

    /** Whether the round also looks for what would keep a promotion waiting after all clients have stopped. */
    boolean isForPromotion() {
        return occasion == Occasion.PROMOTION;
    }

    boolean isCheck() {
        return isCheck;
    }
}
