package io.tidemark.broker.deleted;

import io.tidemark.broker.backup.store.BackupKeys;
import io.tidemark.broker.replica.TopicSettings;
import io.tidemark.broker.service.BrokerContext;
import io.tidemark.common.budget.StateKind;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.TopicConfig;
import io.tidemark.common.config.key.ReplicationKeys;
import io.tidemark.common.config.key.TopicKeys;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.DeletedTopicRules;
import io.tidemark.common.metadata.image.DeletionsImage;
import io.tidemark.common.metadata.image.KeptTopic;
import io.tidemark.common.metadata.image.QuorumRecovery;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.UuidValue;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.port.Disk;
import io.tidemark.common.status.DeletionOutlook;
import io.tidemark.common.status.NodeStatusApi;
import io.tidemark.common.status.TopicOutlook;
import io.tidemark.common.text.ClientPattern;
import io.tidemark.replication.directory.LogDirectory;
import io.tidemark.replication.directory.LogStore;
import io.tidemark.replication.objectstore.RemoteStorageKeys;
import io.tidemark.replication.objectstore.RemoteStorageUrl;
import io.tidemark.replication.space.DiskStatus;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;

/**
 * Predicts what the controller and this broker's {@link EarlyPurges} would do if some topics were deleted now, and says
 * which stores have further copies of their records. Serves one request, on an I/O thread.
 */
final class PurgeForecast {
    private final BrokerContext broker;
    private final LogStore store;
    private final Disk disk;
    private final ClusterImage image;
    private final TopicSettings settings;
    private final DeletedTopicRules rules;
    private final Map<Uuid, TopicOutlook.Builder> topics = new LinkedHashMap<>();
    private final Map<Uuid, String> displaced = new LinkedHashMap<>();

    PurgeForecast(BrokerContext broker, LogStore store, Disk disk) {
        this.broker = broker;
        this.store = store;
        this.disk = disk;
        image = broker.images().get();
        settings = broker.images().settings();
        rules = new DeletedTopicRules(
                settings.broker().currentValue(ReplicationKeys.DELETED_TOPIC_RETENTION_MS),
                settings.broker().currentValue(ReplicationKeys.DELETED_TOPIC_MAX_COUNT));
    }

    /** @param scarceBudget a memory budget that is nearly full */
    DeletionOutlook of(List<UuidValue> ids, Optional<StateKind> scarceBudget) {
        List<TopicImage> kept = new ArrayList<>();
        ids.stream().limit(NodeStatusApi.MAX_OUTLOOK_TOPICS).map(UuidValues::toUuid).distinct()
                .forEach(id -> add(id, kept));
        if (!kept.isEmpty() && !QuorumRecovery.isUnconfirmed(image)) {
            DeletionsImage after = DeletedTopicRules.afterKeeping(image, kept, broker.clock().agreedMs());
            rules.due(after, 0, after.keptById().size()).forEach(each -> purge(each.topic(), each.reason()));
            store.directories().stream().filter(each -> each.failure() == null)
                    .forEach(each -> checkDisk(each, kept, after));
            scarceBudget.ifPresent(kind -> kept.forEach(each -> endanger(each,
                    "the memory budget of " + kind.description() + ofBroker() + " is nearly full")));
        }
        return result();
    }

    private void add(Uuid id, List<TopicImage> kept) {
        TopicImage live = image.topics().topic(id);
        KeptTopic deleted = image.deletions().kept(id);
        if (live != null) {
            TopicOutlook.Builder outlook = withCopies(live, settings.of(live.name()));
            rules.whyNotKept(image, live).ifPresentOrElse(outlook::setNotKeptBecause, () -> kept.add(live));
            topics.put(id, outlook);
        } else if (deleted != null) {
            topics.put(id, withCopies(deleted.topic(), settings.of(deleted)));
        }
    }

    private TopicOutlook.Builder withCopies(TopicImage topic, TopicConfig config) {
        NodeConfig node = broker.config();
        return TopicOutlook.newBuilder().setTopic(topic.name()).setTopicId(UuidValues.of(topic.id()))
                .setInBackup(node.get(BackupKeys.BACKUP_URL).isPresent() && !Topic.isInternal(topic.name()))
                .setExcludedFromBackup(
                        ClientPattern.compile(node.get(BackupKeys.BACKUP_EXCLUDE_TOPICS))
                                .matches(topic.name()))
                .setTieredInBucket(config.get(TopicKeys.REMOTE_STORAGE_ENABLE)
                        && isBucket(node.get(RemoteStorageKeys.REMOTE_LOG_STORAGE_URL)));
    }

    private static boolean isBucket(Optional<RemoteStorageUrl> url) {
        return url.filter(RemoteStorageUrl.Bucket.class::isInstance).isPresent();
    }

    private void checkDisk(LogDirectory directory, List<TopicImage> kept, DeletionsImage after) {
        String name = "a disk" + ofBroker();
        List<TopicImage> hosted = kept.stream().filter(each -> !logs(each, directory).isEmpty()).toList();
        DiskStatus status = directory.space().status();
        try {
            long missing = directory.space().purgeLevelBytes() - disk.usableBytes(directory.path());
            if (missing > 0 && !hosted.isEmpty())
                EarlyPurges.oldest(after, sizes(directory, hosted), missing)
                        .forEach(each -> purge(each, name + " is nearly full"));
            else if (status != null && status.fullInMs() != DiskStatus.NEVER
                    && status.fullInMs() < rules.retentionMs())
                hosted.forEach(each -> endanger(each, name + " is filling up"));
        } catch (IOException e) {
            hosted.forEach(each -> endanger(each, "the space on " + name + " is unknown"));
        }
    }

    private List<TopicPartition> logs(TopicImage topic, LogDirectory directory) {
        return IntStream.range(0, topic.partitions().size())
                .mapToObj(each -> new TopicPartition(topic.name(), each))
                .filter(each -> directory.equals(store.directoryOf(each)))
                .toList();
    }

    private Map<Uuid, Long> sizes(LogDirectory directory, List<TopicImage> hosted) throws IOException {
        Map<Uuid, Long> sizes = new HashMap<>();
        store.kept().topicIds().forEach(id -> sizes.put(id, store.kept().bytes(id, directory)));
        for (TopicImage topic : hosted) {
            for (TopicPartition log : logs(topic, directory))
                sizes.merge(topic.id(), store.kept().bytesIfKept(log, directory), Long::sum);
        }
        return sizes;
    }

    private void purge(KeptTopic topic, String reason) {
        if (image.deletions().isKept(topic.id()))
            displaced.put(topic.id(), topic.name());
        else
            Objects.requireNonNull(topics.get(topic.id())).setNotKeptBecause(reason);
    }

    private void endanger(TopicImage topic, String reason) {
        Objects.requireNonNull(topics.get(topic.id())).setAtRiskBecause(reason);
    }

    private String ofBroker() {
        return " of broker " + broker.config().nodeId();
    }

    private DeletionOutlook result() {
        DeletionOutlook.Builder outlook = DeletionOutlook.newBuilder().setDisplacedTotal(displaced.size());
        topics.values().forEach(outlook::addTopics);
        displaced.values().forEach(each -> outlook.addDisplacedBuilder().setTopic(each));
        NodeConfig node = broker.config();
        if (node.get(BackupKeys.BACKUP_URL).isPresent())
            outlook.setBackupRetentionMs(node.get(BackupKeys.BACKUP_RETENTION_MS))
                    .setBackupInBucket(isBucket(node.get(BackupKeys.BACKUP_URL)))
                    .setBackupOnRequest(node.get(BackupKeys.BACKUP_INTERVAL_MS) == 0);
        return outlook.build();
    }
}
