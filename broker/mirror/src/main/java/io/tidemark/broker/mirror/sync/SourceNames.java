package io.tidemark.broker.mirror.sync;

import io.tidemark.broker.mirror.port.SyncFailure;
import java.util.EnumMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.resource.ResourceType;

/** The groups and transactional ids that the source shows, read at their first use. Blocks; used by one round. */
final class SourceNames {
    private final SourceAdmin source;
    private final Map<ResourceType, NavigableSet<String>> byType = new EnumMap<>(ResourceType.class);

    SourceNames(SourceAdmin source) {
        this.source = source;
    }

    /** Returns none for other types. */
    NavigableSet<String> of(ResourceType type) {
        return byType.computeIfAbsent(type, _ -> source.brokerIds().stream().map(source::broker)
                .flatMap(each -> switch (type) {
                    case GROUP -> groups(each);
                    case TRANSACTIONAL_ID -> transactionalIds(each);
                    default -> Stream.<String>empty();
                }).collect(Collectors.toCollection(TreeSet::new)));
    }

    private static Stream<String> groups(SourceAdmin.Broker broker) {
        ListGroupsResponseData listed = broker.call(new ListGroupsRequestData(),
                ListGroupsResponseData.class);
        SyncFailure.requireSuccess(listed.errorCode(), "groups", "Describe");
        return listed.groups().stream().map(ListGroupsResponseData.ListedGroup::groupId);
    }

    private static Stream<String> transactionalIds(SourceAdmin.Broker broker) {
        if (!broker.supports(ApiKeys.LIST_TRANSACTIONS))
            return Stream.empty();
        ListTransactionsResponseData listed = broker.call(new ListTransactionsRequestData(),
                ListTransactionsResponseData.class);
        SyncFailure.requireSuccess(listed.errorCode(), "transactions", "Describe");
        return listed.transactionStates().stream()
                .map(ListTransactionsResponseData.TransactionState::transactionalId);
    }
}
