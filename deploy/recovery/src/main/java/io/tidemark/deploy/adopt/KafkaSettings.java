package io.tidemark.deploy.adopt;

import io.tidemark.common.metadata.image.ConfigResource;
import io.tidemark.common.metadata.record.ClientQuotaChanged;
import io.tidemark.common.metadata.record.ConfigChanged;
import io.tidemark.common.metadata.record.ConfigEntry;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.common.metadata.record.FeatureLevelChanged;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.QuotaEntityPart;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Kafka's dynamic configs, client quotas and feature levels. */
final class KafkaSettings {
    private final Map<ConfigResource, Map<String, String>> configs = new TreeMap<>();
    /** The limits, by their records without a value. */
    private final Map<ClientQuotaChanged, Double> quotas = new LinkedHashMap<>();
    private final Map<String, Integer> features = new TreeMap<>();

    void config(KafkaRecord record) {
        Map<String, String> values = configs.computeIfAbsent(resource(record.fields.int8(), record.string()),
                _ -> new TreeMap<>());
        String key = record.string();
        String value = record.fields.nullableCompactString();
        record.tags();
        if (value == null)
            values.remove(key);
        else
            values.put(key, value);
    }

    private static ConfigResource resource(byte type, String name) {
        return switch (org.apache.kafka.common.config.ConfigResource.Type.forId(type)) {
            case TOPIC -> ConfigResource.topic(name);
            case BROKER -> name.isEmpty() ? ConfigResource.CLUSTER_DEFAULT
                    : ConfigResource.broker(Integer.parseInt(name));
            case GROUP -> new ConfigResource(ConfigResourceType.GROUP, name);
            case CLIENT_METRICS -> new ConfigResource(ConfigResourceType.CLIENT_METRICS, name);
            case BROKER_LOGGER, UNKNOWN -> throw KafkaRecord.unknown("config resource type " + type);
        };
    }

    void removeTopic(String name) {
        configs.remove(ConfigResource.topic(name));
    }

    void quota(KafkaRecord record) {
        List<QuotaEntityPart> entity = record.fields.structures(() -> {
            QuotaEntityPart.Builder part = QuotaEntityPart.newBuilder().setType(record.string());
            Optional.ofNullable(record.fields.nullableCompactString()).ifPresent(part::setName);
            return part.build();
        }).stream().sorted(Comparator.comparing(QuotaEntityPart::getType)).toList();
        ClientQuotaChanged quota = ClientQuotaChanged.newBuilder().addAllEntity(entity)
                .setKey(record.string()).build();
        double limit = Double.longBitsToDouble(record.fields.int64());
        boolean isRemoved = record.fields.int8() != 0;
        record.tags();
        if (isRemoved)
            quotas.remove(quota);
        else
            quotas.put(quota, limit);
    }

    void feature(KafkaRecord record) {
        features.put(record.string(), (int) record.fields.int16());
        record.tags();
    }

    Stream<MetadataRecord.Builder> toRecords() {
        Stream.Builder<MetadataRecord.Builder> records = Stream.builder();
        configs.forEach((resource, values) -> values
                .forEach((key, value) -> records.add(configRecord(resource, key, value))));
        quotas.forEach((quota, limit) -> records
                .add(MetadataRecord.newBuilder().setClientQuotaChanged(quota.toBuilder().setValue(limit))));
        features.forEach((name, level) -> records.add(featureRecord(name, level)));
        return records.build();
    }

    static MetadataRecord.Builder configRecord(ConfigResource resource, String key, String value) {
        return MetadataRecord.newBuilder()
                .setConfigChanged(ConfigChanged.newBuilder().setType(resource.type())
                        .setName(resource.name())
                        .addEntries(ConfigEntry.newBuilder().setKey(key).setValue(value)));
    }

    static MetadataRecord.Builder featureRecord(String name, int level) {
        return MetadataRecord.newBuilder()
                .setFeatureLevelChanged(FeatureLevelChanged.newBuilder().setName(name).setLevel(level));
    }
}
