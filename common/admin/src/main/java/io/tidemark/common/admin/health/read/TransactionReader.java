package io.tidemark.common.admin.health.read;

import io.tidemark.common.admin.health.ObservedGroup.OpenTransaction;
import io.tidemark.common.port.Clock;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeProducersOptions;
import org.apache.kafka.clients.admin.DescribeProducersResult;
import org.apache.kafka.clients.admin.DescribeTransactionsOptions;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Reads the oldest open transaction of partitions. What does not respond is left out. */
final class TransactionReader {
    static final int TIMEOUT_MS = 5_000;

    private final Admin admin;
    private final Clock clock;

    TransactionReader(Admin admin, Clock clock) {
        this.admin = admin;
        this.clock = clock;
    }

    Map<TopicPartition, OpenTransaction> read(Collection<TopicPartition> partitions) {
        Map<TopicPartition, ProducerState> oldest = new HashMap<>();
        DescribeProducersResult producers = admin.describeProducers(partitions,
                new DescribeProducersOptions().timeoutMs(TIMEOUT_MS));
        for (TopicPartition partition : partitions) {
            ClusterReader.orNothing(producers.partitionResult(partition))
                    .flatMap(each -> each.activeProducers().stream()
                            .filter(producer -> producer.currentTransactionStartOffset().isPresent())
                            .min(Comparator.comparingLong(
                                    producer -> producer.currentTransactionStartOffset().getAsLong())))
                    .ifPresent(producer -> oldest.put(partition, producer));
        }
        Map<Long, String> names = names(
                oldest.values().stream().map(ProducerState::producerId).collect(Collectors.toSet()));
        Map<TopicPartition, OpenTransaction> transactions = new HashMap<>();
        oldest.forEach((partition, producer) -> {
            String name = names.getOrDefault(producer.producerId(), "");
            transactions.put(partition,
                    new OpenTransaction(producer.currentTransactionStartOffset().getAsLong(),
                            producer.producerId(), name, openMs(name)));
        });
        return transactions;
    }

    private Map<Long, String> names(Set<Long> producerIds) {
        if (producerIds.isEmpty())
            return Map.of();
        return ClusterReader.orNothing(admin.listTransactions(
                new ListTransactionsOptions().filterProducerIds(producerIds).timeoutMs(TIMEOUT_MS)).all())
                .map(each -> each.stream().collect(Collectors.toMap(TransactionListing::producerId,
                        TransactionListing::transactionalId, (one, _) -> one)))
                .orElse(Map.of());
    }

    private @Nullable Long openMs(String transactionalId) {
        if (transactionalId.isEmpty())
            return null;
        Optional<TransactionDescription> described = ClusterReader.orNothing(admin
                .describeTransactions(List.of(transactionalId),
                        new DescribeTransactionsOptions().timeoutMs(TIMEOUT_MS))
                .description(transactionalId));
        return described.filter(each -> each.transactionStartTimeMs().isPresent())
                .map(each -> Math.max(0, clock.wallMs() - each.transactionStartTimeMs().getAsLong()))
                .orElse(null);
    }
}
