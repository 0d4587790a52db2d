package io.tidemark.broker.mirror.sync;

import io.tidemark.broker.mirror.port.SyncFailure;
import io.tidemark.broker.mirror.sync.MirrorScope.Relation;
import io.tidemark.broker.peer.OneOffFetch;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ConfigResource;
import io.tidemark.common.metadata.image.ScramKey;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.ConfigEntry;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.common.metadata.record.MirrorChanged;
import io.tidemark.common.metadata.record.MirroredTopicChanged;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.mirror.MirrorFinding;
import io.tidemark.common.mirror.MirrorResponse;
import io.tidemark.common.mirror.SourceMetadata;
import io.tidemark.common.mirror.SourceReport;
import io.tidemark.common.mirror.SourceTopic;
import io.tidemark.common.mirror.SourceTopicDefinition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import org.apache.kafka.common.message.DescribeDelegationTokenRequestData;
import org.apache.kafka.common.message.DescribeDelegationTokenResponseData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.message.ListConfigResourcesRequestData;
import org.apache.kafka.common.message.ListConfigResourcesResponseData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.MetadataResponse;
import org.jspecify.annotations.Nullable;

/** One comparison of a source with this cluster. A part that fails does not stop the others. Blocks; used once. */
final class SyncRound {
    private static final int TOPICS_PER_REQUEST = 100;
    private static final int MAX_EXAMPLES = 3;
    private static final byte TOPIC_RESOURCE = org.apache.kafka.common.config.ConfigResource.Type.TOPIC.id();
    private static final String OLD_FORMAT = "It uses a message format from before Kafka 0.11, which cannot be"
            + " copied with its offsets: exclude the topic, and copy it with MirrorMaker.";

    /** Why a round runs. */
    enum Occasion {
        TIMER, PROMOTION, CHECK
    }

    /** A config of the source that is not copied. */
    private record Omission(String key, String reason) {}

    private final OwnCluster here;
    private final SourceAdmin source;
    private final SyncFindings findings;
    private final Occasion occasion;
    private final boolean isCheck;
    private final MirrorScope selection;
    private final MetadataResponseData metadata;
    private final List<MetadataResponseTopic> topics;
    private final SourceReport.Builder report = SourceReport.newBuilder();
    /** The names of the topics that each omission concerns. */
    private final Map<Omission, List<String>> omissions = new LinkedHashMap<>();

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
        findings.attempt("topic", "", () -> copyTopics(topics(here.image(), copied)));
        new UncopiedState(source.anyBroker(), here.image(), findings).list(source.mirror());
    }

    private List<MetadataResponseTopic> topics(ClusterImage image, Set<Relation> relations) {
        return topics.stream().filter(each -> relations.contains(selection.relation(each, image))).toList();
    }

    // ---- copying topics, partitions and configs

    /** Creates or updates the topics that differ. */
    private void copyTopics(List<MetadataResponseTopic> wanted) {
        wanted.stream().filter(each -> !each.partitions().isEmpty())
                .gather(Gatherers.windowFixed(TOPICS_PER_REQUEST)).forEach(this::copyBatch);
        omissions.forEach((omission, names) -> findings.note("config", omission.key(),
                "Not copied, since %s: %s%s.".formatted(omission.reason(),
                        names.stream().limit(MAX_EXAMPLES).collect(Collectors.joining(", ")),
                        names.size() > MAX_EXAMPLES ? " and " + (names.size() - MAX_EXAMPLES) + " more"
                                : "")));
    }

    private void copyBatch(List<MetadataResponseTopic> batch) {
        DescribeConfigsRequestData request = new DescribeConfigsRequestData().setResources(batch.stream()
                .map(each -> new DescribeConfigsResource().setResourceType(TOPIC_RESOURCE)
                        .setResourceName(each.name()).setConfigurationKeys(null))
                .toList());
        Map<String, DescribeConfigsResult> configs = new HashMap<>();
        source.anyBroker().call(request, DescribeConfigsResponseData.class).results()
                .forEach(each -> configs.put(each.resourceName(), each));
        SourceMetadata.Builder changes = SourceMetadata.newBuilder();
        for (MetadataResponseTopic each : batch)
            findings.attempt("topic", each.name(),
                    () -> difference(each, configsOf(configs.get(each.name())))
                            .ifPresent(changes::addTopics));
        if (changes.getTopicsCount() > 0 && apply(changes) && !isCheck)
            here.awaitImage(image -> changes.getTopicsList().stream()
                    .allMatch(each -> partitionCount(each.getName(), image) >= each.getPartitionCount()));
    }

    private static int partitionCount(String name, ClusterImage image) {
        TopicImage topic = image.topics().topic(name);
        return topic == null ? 0 : topic.partitions().size();
    }

    private static List<DescribeConfigsResourceResult> configsOf(@Nullable DescribeConfigsResult result) {
        if (result == null)
            throw new SyncFailure("The source has not returned its configs.");
        Errors error = Errors.forCode(result.errorCode());
        if (error != Errors.NONE)
            throw new SyncFailure("Failed to read its configs: " + error + "."
                    + (error == Errors.TOPIC_AUTHORIZATION_FAILED
                            ? " " + SyncFailure.grant("DescribeConfigs", "--topic " + result.resourceName())
                            : ""));
        return result.configs();
    }

    private Optional<SourceTopicDefinition> difference(MetadataResponseTopic topic,
            List<DescribeConfigsResourceResult> configs) {
        ClusterImage image = here.image();
        if (isCheck && configs.stream().anyMatch(SyncRound::isOldFormat))
            findings.block("topic", topic.name(), OLD_FORMAT);
        List<ConfigEntry> changes = new ConfigTranslation(here.images().settings().of(""),
                image.configs().of(ConfigResource.topic(topic.name())).values(),
                replicasHere(topic, image),
                (key, reason) -> omissions.computeIfAbsent(new Omission(key, reason), _ -> new ArrayList<>())
                        .add(topic.name()))
                .changes(configs);
        if (changes.isEmpty() && partitionCount(topic.name(), image) >= topic.partitions().size())
            return Optional.empty();
        // An operator may delete the copy before the controller has this change, which then creates it again.
        SourceTopicDefinition.Builder definition = SourceTopicDefinition.newBuilder().setName(topic.name())
                .setPartitionCount(topic.partitions().size()).addAllConfigs(changes)
                .setReplicationFactor(replicasHere(topic, image));
        TopicImage copy = image.topics().topic(topic.name());
        MirroredTopicChanged state = copy == null ? null : image.mirrors().topic(copy.id());
        // A source that is upgraded gives ids to topics whose copies have none.
        if (!topic.topicId().equals(Uuid.ZERO_UUID)
                && (state == null || !UuidValues.toUuid(state.getSourceTopicId()).equals(Uuid.ZERO_UUID)))
            definition.setId(UuidValues.of(topic.topicId()));
        return Optional.of(definition.build());
    }

    private static boolean isOldFormat(DescribeConfigsResourceResult config) {
        return config.name().equals("message.format.version")
                && String.valueOf(config.value()).matches("0\\.(8|9|10)\\b.*");
    }

    // ---- reporting what differs

    private void compare(MetadataResponseTopic topic, ClusterImage image) {
        int count = partitionCount(topic.name(), image);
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
    private static int replicasAtSource(MetadataResponseTopic topic) {
        return topic.partitions().stream().mapToInt(each -> each.replicaNodes().size()).min().orElse(0);
    }

    /** Returns how many replicas a topic's copy has, or will get. */
    private int replicasHere(MetadataResponseTopic topic, ClusterImage image) {
        TopicImage copy = image.topics().topic(topic.name());
        if (copy == null)
            return here.replicationFactor(source.mirror(), replicasAtSource(topic));
        return IntStream.range(0, copy.partitions().size()).mapToObj(copy.partitions()::get)
                .mapToInt(each -> each.replicas().size() - each.addingReplicas().size()).min().orElse(0);
    }

    // ---- checking a source before its mirror exists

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
        findings.inform("source", () -> new SourceSample().measure());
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

    // ---- for the other parts of a round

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

    /**
     * The part of a round that lists what the operator must carry over: SCRAM users, delegation tokens, group configs.
     */
    private record UncopiedState(SourceAdmin.Broker source, ClusterImage image, SyncFindings findings) {
        private static final byte GROUP_RESOURCE = org.apache.kafka.common.config.ConfigResource.Type.GROUP
                .id();

        void list(MirrorChanged mirror) {
            if (mirror.getCopiesAccess() && source.supports(ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS))
                findings.inform("user", this::listUsers);
            if (mirror.getCopiesAccess() && source.supports(ApiKeys.DESCRIBE_DELEGATION_TOKEN))
                findings.inform("token", this::listTokens);
            if (!mirror.getGroups().isEmpty() && source.supports(ApiKeys.LIST_CONFIG_RESOURCES))
                findings.inform("group config", () -> listGroupConfigs(MirrorScope.groups(mirror)));
        }

        /** An empty list asks for all users. So does null, but Kafka then sends no response if the right is missing. */
        private void listUsers() {
            var response = source.call(new DescribeUserScramCredentialsRequestData(),
                    DescribeUserScramCredentialsResponseData.class);
            SyncFailure.requireSuccess(response.errorCode(), "SCRAM users", "Describe");
            Set<String> here = image.access().scram().keySet().stream().map(ScramKey::user)
                    .collect(Collectors.toSet());
            response.results().stream().filter(each -> !here.contains(each.user()))
                    .forEach(each -> findings.note("user",
                            each.user(),
                            "A SCRAM password cannot be read from the source: create the user here."));
        }

        /** An error means that the source has no tokens, or shows none on this listener. */
        private void listTokens() {
            source.call(new DescribeDelegationTokenRequestData().setOwners(null),
                    DescribeDelegationTokenResponseData.class)
                    .tokens().forEach(each -> findings.note("token", each.tokenId(),
                            "Delegation tokens are not copied: " + each.principalName()
                                    + " needs a new one here."));
        }

        private void listGroupConfigs(Predicate<String> isSelected) {
            var response = source.call(
                    new ListConfigResourcesRequestData().setResourceTypes(List.of(GROUP_RESOURCE)),
                    ListConfigResourcesResponseData.class);
            SyncFailure.requireSuccess(response.errorCode(), "group configs", "DescribeConfigs");
            response.configResources().stream().map(each -> each.resourceName()).filter(isSelected)
                    .filter(name -> image.configs().of(new ConfigResource(ConfigResourceType.GROUP, name))
                            .isEmpty())
                    .forEach(name -> findings.note("group config", name,
                            "The configs of a group are not copied: set them here."));
        }
    }

    /**
     * The part of a check that reads the oldest records of the largest topics, to measure the rate of one connection.
     */
    private final class SourceSample {

        private static final int MAX_MS = 2_000;
        private static final int MAX_BYTES = 64 << 20;
        private static final int FETCH_BYTES = 4 << 20;

        /** Less than this would measure only the latency. */
        private static final int MIN_BYTES = 1 << 20;

        private record Chunk(int bytes, long nextOffset, boolean hasOldFormat) {}
        private final long throttle;

        /** At most what the throttle permits in one second, and the rest of a batch. */
        private final long maxBytes;
        private final long beganMs;
        private long bytes;

        SourceSample() {
            long limit = source.mirror().getMaxBytesPerSecond();
            throttle = limit > 0 ? limit : Long.MAX_VALUE;
            maxBytes = Math.min(MAX_BYTES, throttle);
            beganMs = here.nowMs();
        }

        /** Adds the rate to the report, which must have the topics' offsets. */
        void measure() {
            report.getTopicsList().stream()
                    .sorted(Comparator.comparingLong(SourceTopic::getBytes).reversed())
                    .forEach(topic -> metadata.topics().find(topic.getName()).partitions()
                            .forEach(each -> read(topic, each)));
            if (bytes >= Math.min(MIN_BYTES, maxBytes))
                report.setBytesPerSecond(Math.min(throttle, bytes * 1_000 / Math.max(1, elapsedMs())));
        }

        private long elapsedMs() {
            return here.nowMs() - beganMs;
        }

        private void read(SourceTopic topic, MetadataResponsePartition partition) {
            int number = partition.partitionIndex();
            long offset = topic.getLogStartOffsets(number);
            while (offset < topic.getHighWatermarks(number) && bytes < maxBytes && elapsedMs() < MAX_MS) {
                int wanted = (int) Math.min(FETCH_BYTES, maxBytes - bytes);
                OneOffFetch fetch = OneOffFetch.asConsumer(wanted, IsolationLevel.READ_UNCOMMITTED)
                        .add(new TopicPartition(topic.getName(), number), offset);
                Chunk chunk = source.await(
                        source.broker(partition.leaderId()).send(fetch.request(), SourceSample::chunk));
                bytes += chunk.bytes();
                if (chunk.hasOldFormat())
                    findings.block("topic", topic.getName(), OLD_FORMAT);
                if (chunk.nextOffset() <= offset)
                    return;
                offset = chunk.nextOffset();
            }
        }

        /** Reads only the headers of the batches. */
        private static Chunk chunk(ApiMessage response) {
            PartitionData result = OneOffFetch.onlyResult(response);
            Records records = result == null ? MemoryRecords.EMPTY : FetchResponse.recordsOrFail(result);
            long next = -1;
            for (RecordBatch batch : records.batches()) {
                if (batch.magic() < RecordBatch.MAGIC_VALUE_V2)
                    return new Chunk(records.sizeInBytes(), -1, true);
                next = batch.nextOffset();
            }
            return new Chunk(records.sizeInBytes(), next, false);
        }
    }
}
