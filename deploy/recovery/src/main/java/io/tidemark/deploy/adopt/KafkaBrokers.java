package io.tidemark.deploy.adopt;

import io.tidemark.broker.coordinator.FieldReader;
import io.tidemark.common.metadata.record.BrokerRegistered;
import io.tidemark.common.metadata.record.Listener;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.ProducerIdsAllocated;
import io.tidemark.common.metadata.record.SupportedFeature;
import io.tidemark.common.metadata.record.UuidValues;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.jspecify.annotations.Nullable;

/**
 * Kafka's brokers and their producer ids. A registration keeps its epoch, which the broker's marker of a clean shutdown
 * names: so our controllers recognize that shutdown as they would one of ours.
 */
final class KafkaBrokers {
    private final Map<Integer, BrokerRegistered.Builder> brokers = new TreeMap<>();
    private @Nullable ProducerIdsAllocated producerIds;

    void register(KafkaRecord record) {
        FieldReader in = record.fields;
        BrokerRegistered.Builder broker = BrokerRegistered.newBuilder().setBrokerId(in.int32());
        if (record.version >= 2)
            in.int8(); // whether it is migrating from ZooKeeper
        broker.setIncarnationId(UuidValues.of(in.uuid())).setBrokerEpoch(in.int64());
        broker.addAllListeners(
                in.structures(() -> Listener.newBuilder().setName(record.string()).setHost(record.string())
                        .setPort(Short.toUnsignedInt(in.int16()))
                        .setSecurityProtocol(SecurityProtocol.forId(in.int16()).name).build()));
        broker.addAllFeatures(in.structures(() -> SupportedFeature.newBuilder().setName(record.string())
                .setMinLevel(in.int16()).setMaxLevel(in.int16()).build()));
        Optional.ofNullable(in.nullableCompactString()).ifPresent(broker::setRack);
        broker.setFenced(in.int8() != 0);
        if (record.version >= 1)
            in.int8(); // whether it is in controlled shutdown
        record.tags(() -> broker.addAllLogDirectories(record.directories()),
                /* cordoned */ record::directories);
        brokers.put(broker.getBrokerId(), broker);
    }

    void change(KafkaRecord record) {
        BrokerRegistered.Builder broker = find(record);
        record.tags(() -> broker.setFenced(record.fields.int8() > 0),
                /* in controlled shutdown */ record.fields::int8,
                () -> broker.clearLogDirectories().addAllLogDirectories(record.directories()),
                /* cordoned */ record::directories);
    }

    void fence(KafkaRecord record) {
        find(record).setFenced(record.type == KafkaRecord.Type.FENCE_BROKER);
        record.tags();
    }

    void unregister(KafkaRecord record) {
        brokers.remove(find(record).getBrokerId());
        record.tags();
    }

    private BrokerRegistered.Builder find(KafkaRecord record) {
        int id = record.fields.int32();
        long epoch = record.fields.int64();
        BrokerRegistered.Builder broker = brokers.get(id);
        if (broker == null)
            throw new IllegalArgumentException(
                    "broker " + id + " with epoch " + epoch + " is not registered");
        return broker;
    }

    void allocateProducerIds(KafkaRecord record) {
        producerIds = ProducerIdsAllocated.newBuilder().setBrokerId(record.fields.int32())
                .setBrokerEpoch(record.fields.int64()).setNextProducerId(record.fields.int64()).build();
        record.tags();
    }

    Stream<MetadataRecord.Builder> toRecords() {
        return Stream.concat(
                brokers.values().stream()
                        .sorted(Comparator.comparingLong(BrokerRegistered.Builder::getBrokerEpoch))
                        .map(each -> MetadataRecord.newBuilder().setBrokerRegistered(each)),
                Stream.ofNullable(producerIds).filter(each -> each.getNextProducerId() > 0)
                        .map(each -> MetadataRecord.newBuilder().setProducerIdsAllocated(each)));
    }
}
