package io.tidemark.controller.model;

import io.tidemark.common.metadata.record.ConfigEntry;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.UuidValues;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Uuid;

/** Counts how often each effect is in the log. */
final class EffectCounts {
    private final Map<CommandEffect, Integer> effects = new HashMap<>();
    private long producerIds;

    void add(ReplayedEntry replayedEntry) {
        Set<Uuid> created = new HashSet<>();
        for (MetadataRecord record : replayedEntry.records()) {
            switch (record.getEventCase()) {
                case TOPIC_CREATED -> {
                    created.add(UuidValues.toUuid(record.getTopicCreated().getTopicId()));
                    add(new CommandEffect.TopicCreated(record.getTopicCreated().getName()));
                }
                case TOPIC_DELETED ->
                    add(new CommandEffect.TopicDeleted(
                            UuidValues.toUuid(record.getTopicDeleted().getTopicId())));
                case CONFIG_CHANGED -> {
                    for (ConfigEntry entry : record.getConfigChanged().getEntriesList())
                        add(new CommandEffect.ConfigSet(record.getConfigChanged().getName(), entry.getKey(),
                                entry.getValue()));
                }
                case PARTITION_CHANGED -> add(new CommandEffect.PartitionChanged(
                        UuidValues.toUuid(record.getPartitionChanged().getTopicId()),
                        record.getPartitionChanged().getPartition(),
                        record.getPartitionChanged().getPartitionEpoch()));
                case PRODUCER_IDS_ALLOCATED -> {
                    long next = record.getProducerIdsAllocated().getNextProducerId();
                    add(new CommandEffect.ProducerIdsGiven(producerIds, next));
                    producerIds = next;
                }
                default -> {
                    // No command is identified by these.
                }
            }
        }
        enterGrownTopics(replayedEntry, created);
    }

    private void enterGrownTopics(ReplayedEntry replayedEntry, Set<Uuid> created) {
        replayedEntry.delta()
                .topics()
                .values()
                .stream()
                .filter(topic -> !created.contains(topic.id()))
                .forEach(topic -> {
                    var before = topic.before();
                    var after = topic.after();
                    if (before != null && after != null
                            && after.partitions().size() > before.partitions().size())
                        add(new CommandEffect.PartitionsCreated(topic.name(), after.partitions().size()));
                });
    }

    private void add(CommandEffect effect) {
        effects.merge(effect, 1, Integer::sum);
    }

    int count(CommandEffect effect) {
        return effects.getOrDefault(effect, 0);
    }
}
