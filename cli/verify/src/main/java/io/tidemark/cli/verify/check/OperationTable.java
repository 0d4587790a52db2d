package io.tidemark.cli.verify.check;

import io.tidemark.cli.verify.history.HistoryClient;
import io.tidemark.cli.verify.history.Operation;
import io.tidemark.cli.verify.history.OperationId;
import io.tidemark.cli.verify.history.OperationKind;
import io.tidemark.cli.verify.history.OperationResult;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The operations of a history by the order in which they ended: 28 bytes for each. */
final class OperationTable {
    /** What many operations of one client have in common. */
    private record Sort(int client, OperationKind kind, OperationResult result) {}

    private final List<String> files = new ArrayList<>();
    private final Map<String, Integer> fileNumbers = new HashMap<>();
    private final List<HistoryClient> clients = new ArrayList<>();
    private final Map<HistoryClient, Integer> clientNumbers = new HashMap<>();

    private final LongColumn ids = new LongColumn();
    private final LongColumn begunAt = new LongColumn();
    private final LongColumn endedAt = new LongColumn();
    private final IntColumn sorts = new IntColumn();
    private final List<Sort> knownSorts = new ArrayList<>();
    private final Map<Sort, Integer> sortNumbers = new HashMap<>();

    /** Adds an operation and returns its index. */
    int add(Operation operation) {
        int file = fileNumbers.computeIfAbsent(operation.id().file(), name -> {
            files.add(name);
            return files.size() - 1;
        });
        int client = clientNumbers.computeIfAbsent(operation.client(), added -> {
            clients.add(added);
            return clients.size() - 1;
        });
        ids.add((long) file << OperationId.NUMBER_BITS | operation.id().number());
        begunAt.add(operation.begunAt());
        endedAt.add(operation.endedAt());
        sorts.add(
                sortNumbers.computeIfAbsent(new Sort(client, operation.kind(), operation.result()), added -> {
                    knownSorts.add(added);
                    return knownSorts.size() - 1;
                }));
        return ids.size() - 1;
    }

    int size() {
        return ids.size();
    }

    OperationId id(int operation) {
        long id = ids.get(operation);
        return new OperationId(files.get((int) (id >>> OperationId.NUMBER_BITS)),
                id & (1L << OperationId.NUMBER_BITS) - 1);
    }

    long begunAt(int operation) {
        return begunAt.get(operation);
    }

    long endedAt(int operation) {
        return endedAt.get(operation);
    }

    private Sort sort(int operation) {
        return knownSorts.get(sorts.get(operation));
    }

    OperationKind kind(int operation) {
        return sort(operation).kind;
    }

    OperationResult result(int operation) {
        return sort(operation).result;
    }

    /** The index of an operation's client, from 0 on. */
    int clientIndex(int operation) {
        return sort(operation).client;
    }

    HistoryClient client(int operation) {
        return clients.get(clientIndex(operation));
    }

    int clients() {
        return clients.size();
    }
}
