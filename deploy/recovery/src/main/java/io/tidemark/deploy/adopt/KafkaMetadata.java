package io.tidemark.deploy.adopt;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.sasl.TokenSecret;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The state that Kafka's metadata records add up to, without those of an unfinished or aborted transaction. */
final class KafkaMetadata {
    /** The values of Kafka's migration state without ZooKeeper: never used, and no longer used. */
    private static final Set<Integer> WITHOUT_ZOOKEEPER = Set.of(0, 3);

    private final KafkaBrokers brokers = new KafkaBrokers();
    private final KafkaPartitions partitions = new KafkaPartitions();
    private final KafkaSettings settings = new KafkaSettings();
    private final KafkaAccess access;
    private @Nullable List<KafkaRecord> transaction;
    private boolean usesZooKeeper;

    KafkaMetadata(Optional<TokenSecret> tokenSecret) {
        access = new KafkaAccess(tokenSecret);
    }

    void replay(KafkaRecord record) {
        if (transaction == null) {
            apply(record);
        } else if (record.type == KafkaRecord.Type.END_TRANSACTION) {
            transaction.forEach(this::apply);
            transaction = null;
        } else if (record.type == KafkaRecord.Type.ABORT_TRANSACTION) {
            transaction = null;
        } else {
            transaction.add(record);
        }
    }

    private void apply(KafkaRecord record) {
        switch (record.type) {
            case REGISTER_BROKER -> brokers.register(record);
            case BROKER_CHANGE -> brokers.change(record);
            case FENCE_BROKER, UNFENCE_BROKER -> brokers.fence(record);
            case UNREGISTER_BROKER -> brokers.unregister(record);
            case PRODUCER_IDS -> brokers.allocateProducerIds(record);
            case TOPIC -> partitions.addTopic(record);
            case REMOVE_TOPIC -> settings.removeTopic(partitions.removeTopic(record));
            case PARTITION -> partitions.add(record);
            case PARTITION_CHANGE -> partitions.change(record);
            case CLEAR_ELR -> partitions.clearEligible(record);
            case CONFIG -> settings.config(record);
            case QUOTA -> settings.quota(record);
            case FEATURE_LEVEL -> settings.feature(record);
            case ACL, REMOVE_ACL -> access.acl(record);
            case SCRAM, REMOVE_SCRAM -> access.credential(record);
            case TOKEN, REMOVE_TOKEN -> access.token(record);
            case ZK_MIGRATION -> usesZooKeeper = !WITHOUT_ZOOKEEPER.contains((int) record.fields.int8());
            case BEGIN_TRANSACTION -> transaction = new ArrayList<>();
            case END_TRANSACTION, ABORT_TRANSACTION ->
                throw new IllegalArgumentException("a transaction ends that has not begun");
            case NO_OP, REGISTER_CONTROLLER, UNREGISTER_CONTROLLER -> {
            }
        }
    }

    /** Returns the state as our records. They still have Kafka's feature levels. */
    List<MetadataRecord> toRecords() throws CommandException {
        if (usesZooKeeper)
            throw new CommandException(
                    "The cluster is being migrated from ZooKeeper: finalize that migration first.");
        return Stream
                .of(brokers.toRecords(), partitions.toRecords(), settings.toRecords(), access.toRecords())
                .flatMap(records -> records).map(MetadataRecord.Builder::build).toList();
    }
}
