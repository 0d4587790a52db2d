package io.tidemark.deploy.recover;

import io.tidemark.common.config.key.TopicKeys;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ConfigImage;
import io.tidemark.common.metadata.image.ConfigResource;
import io.tidemark.common.metadata.image.KeptTopic;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.ConfigChanged;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.UuidValues;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;

/**
 * Enables remote storage for the topics that have segments there. Their retention becomes unlimited: it is usually
 * raised along with that setting, and the former one would delete those segments.
 */
final class MissedTiering {
    private final Map<Uuid, String> names = new HashMap<>();
    private final ClusterImage image;

    /** @param image with the reconciled topics */
    MissedTiering(RecoveryReports reports, ClusterImage image) {
        this.image = image;
        reports.all().forEach(each -> each.uploadedTopics().forEach(this::addUnlessEnabled));
    }

    private void addUnlessEnabled(Uuid id) {
        KeptTopic kept = image.deletions().kept(id);
        TopicImage topic = kept == null ? image.topics().topic(id) : kept.topic();
        if (topic == null)
            return;
        ConfigImage config = kept == null ? image.configs().of(ConfigResource.topic(topic.name()))
                : kept.config();
        if (!Boolean.parseBoolean(
                config.values().getOrDefault(TopicKeys.REMOTE_STORAGE_ENABLE.name(), "").strip()))
            names.put(id, topic.name());
    }

    /** The topics whose configs change. */
    List<String> topics() {
        return names.entrySet().stream()
                .map(each -> (image.deletions().isKept(each.getKey()) ? "deleted " : "") + each.getValue())
                .sorted().toList();
    }

    /** Returns the records that change the topics which are served. */
    List<MetadataRecord> records() {
        return names.entrySet().stream().filter(each -> !image.deletions().isKept(each.getKey()))
                .map(each -> enable(each.getValue())).toList();
    }

    /** Returns what replaces a record of the image's snapshot: a kept topic takes configs only before its deletion. */
    List<MetadataRecord> revise(MetadataRecord was) {
        String name = was.hasTopicKept() ? names.get(UuidValues.toUuid(was.getTopicKept().getTopicId()))
                : null;
        return name == null ? List.of(was) : List.of(enable(name), was);
    }

    private static MetadataRecord enable(String topic) {
        ConfigChanged.Builder configs = ConfigChanged.newBuilder().setType(ConfigResourceType.TOPIC)
                .setName(topic);
        configs.addEntriesBuilder().setKey(TopicKeys.REMOTE_STORAGE_ENABLE.name()).setValue("true");
        configs.addEntriesBuilder().setKey(TopicKeys.RETENTION_MS.name()).setValue("-1");
        configs.addEntriesBuilder().setKey(TopicKeys.RETENTION_BYTES.name()).setValue("-1");
        return MetadataRecord.newBuilder().setConfigChanged(configs).build();
    }
}
