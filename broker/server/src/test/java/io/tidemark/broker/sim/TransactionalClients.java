package io.tidemark.broker.sim;

import io.tidemark.common.metadata.image.TopicsImage;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.partition.History;
import io.tidemark.replication.partition.Partition;
import io.tidemark.sim.SeededRandomness;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.WeakHashMap;
import java.util.concurrent.Executor;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartitions;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * A workload of transactional producers, and readers of committed records. Checks that each transaction is in all
 * partitions or in none, consistent with the producer's responses, together with its group's offset, and that no
 * transaction hangs.
 *
 * <p>Some producers use the protocol from before KIP-890, in which all transactions of a producer have the same
 * epoch. A request that arrives after the end of its transaction then belongs to the next one (KAFKA-17754). Since
 * that is a flaw of the protocol, the requests of these producers arrive in time or never.
 */
final class TransactionalClients implements Workload {
    static final String DATA = "t";
    private static final int IDS = 4;

    /** The time after which no request is in transit that a client has sent before it stopped. */
    private static final long ALL_HAS_COME_MS = 6_000;

    /** The time after that in which all transactions of stopped producers end. */
    private static final long ALL_HAS_ENDED_MS = TransactionalClient.MAX_TIMEOUT_MS + 1_000;

    private static final Set<String> OPEN = Set.of("Ongoing", "PrepareCommit", "PrepareAbort");

    /** Later than all producers of a transactional id. */
    private static final Turn LAST = new Turn(Long.MAX_VALUE, Short.MAX_VALUE);

    /**
     * The order of the producers with one transactional id: each has a later epoch than those before, or a later
     * producer id.
     */
    record Turn(long producerId, short epoch) implements Comparable<Turn> {
        @Override
        public int compareTo(Turn other) {
            int byId = Long.compare(producerId, other.producerId);
            return byId == 0 ? Short.compare(epoch, other.epoch) : byId;
        }
    }

    private record Begun(Turn turn, ClientTransaction transaction) {}

    private final Map<ClusterBroker.Incarnation, TransactionServer> servers = new WeakHashMap<>();
    private final Map<String, List<Begun>> begun = new TreeMap<>();
    private final List<TransactionalClient> clients = new ArrayList<>();
    private final WrittenMarkers markers = new WrittenMarkers();
    private final Map<String, TransactionalClient> newest = new TreeMap<>();
    private final List<CommittedReader> readers = new ArrayList<>();
    private final Set<String> unsettled = new TreeSet<>();
    private @Nullable ClusterWorld world;
    private long producerIds = 1_000;
    private long stoppedMs = Long.MAX_VALUE;
    private boolean isSettling;
    private int committed;
    private int aborted;

    @Override
    public List<String> topics() {
        return List.of(DATA, Topic.TRANSACTION_STATE_TOPIC_NAME, Topic.GROUP_METADATA_TOPIC_NAME);
    }

    @Override
    public boolean losesRecords() {
        return false;
    }

    @Override
    public void onProcessCreated(ClusterBroker.Incarnation incarnation, Executor io) {
        servers.put(incarnation, new TransactionServer(incarnation, io, () -> ++producerIds, markers));
    }

    TransactionServer of(ClusterBroker.Incarnation incarnation) {
        return Objects.requireNonNull(servers.get(incarnation));
    }

    // ---- partitions

    private ClusterWorld world() {
        return Objects.requireNonNull(world);
    }

    List<SimulatedPartition> partitions(String topic) {
        return world().partitions.stream().filter(each -> each.id().topic().equals(topic)).toList();
    }

    SimulatedPartition partitionOf(String topic, String key) {
        List<SimulatedPartition> all = partitions(topic);
        return all.get(TopicsImage.partitionOf(key, all.size()));
    }

    SimulatedPartition coordinatorOf(String transactionalId) {
        return partitionOf(Topic.TRANSACTION_STATE_TOPIC_NAME, transactionalId);
    }

    /** Returns the group whose offsets a producer commits. */
    static String groupOf(String transactionalId) {
        return "group of " + transactionalId;
    }

    // ---- processes

    @Override
    public void begin(ClusterWorld in) {
        world = in;
        partitions(DATA).forEach(each -> readers.add(new CommittedReader(in, each)));
        for (int i = 0; i < IDS; i++) {
            begun.put("tx-" + i, new ArrayList<>());
            begin("tx-" + i);
        }
    }

    /** Starts a producer's process. */
    void begin(String transactionalId) {
        if (stoppedMs < Long.MAX_VALUE)
            return;
        boolean brokersAddPartitions = world().seed.seed() % 4 > 1 || !transactionalId.equals("tx-0");
        TransactionalClient next = new TransactionalClient(world(), this, transactionalId,
                transactionalId + "." + clients.size(), brokersAddPartitions);
        clients.add(next);
        newest.put(transactionalId, next);
    }

    /** Returns whether no later process has the transactional id. */
    boolean isNewest(TransactionalClient client, String transactionalId) {
        return client.equals(newest.get(transactionalId));
    }

    void begun(String transactionalId, Turn turn, ClientTransaction transaction) {
        Objects.requireNonNull(begun.get(transactionalId)).add(new Begun(turn, transaction));
    }

    @Override
    public void stop() {
        stoppedMs = world().nowMs();
        clients.forEach(TransactionalClient::crash);
    }

    // ---- the final state

    /**
     * Waits until all transactions have ended. Open ones are aborted after their timeout; fails if any is open for
     * longer.
     */
    @Override
    public boolean isIdle(ClusterWorld in) {
        long sinceMs = in.nowMs() - stoppedMs - ALL_HAS_COME_MS;
        if (sinceMs < 0)
            return false;
        if (!isSettling) {
            isSettling = true;
            unsettled.addAll(begun.keySet());
            unsettled.forEach(this::awaitEnd);
        }
        List<SimulatedPartition> open = in.partitions.stream().filter(each -> !isStable(each)).toList();
        if (sinceMs > ALL_HAS_ENDED_MS)
            throw new AssertionError("transactions hang of " + unsettled + ", and in " + open);
        return unsettled.isEmpty() && open.isEmpty();
    }

    private ClientCalls calls(String name) {
        return new ClientCalls(world(), this::of, world().scheduler.shard(name), new SeededRandomness(1),
                false);
    }

    private void awaitEnd(String transactionalId) {
        calls("operator").<DescribeTransactionsResponseData>send(coordinatorOf(transactionalId), 0,
                () -> new DescribeTransactionsRequestData().setTransactionalIds(List.of(transactionalId)),
                response -> {
                    var state = response.transactionStates().getFirst();
                    Errors error = Errors.forCode(state.errorCode());
                    return error == Errors.NONE ? OPEN.contains(state.transactionState())
                            : error != Errors.TRANSACTIONAL_ID_NOT_FOUND;
                }, _ -> unsettled.remove(transactionalId));
    }

    private boolean isStable(SimulatedPartition partition) {
        PartitionLog log = leaderLog(partition);
        return log != null && log.lastStableOffset() == log.logEndOffset();
    }

    private @Nullable PartitionLog leaderLog(SimulatedPartition partition) {
        int leader = partition.in(world().controller.image()).leader();
        ClusterBroker.Incarnation incarnation = leader < 0 ? null : world().broker(leader).incarnation();
        Partition here = incarnation == null ? null : incarnation.readable(partition.id());
        return here == null ? null : here.log();
    }

    @Override
    public void compare(SimulatedPartition partition, List<History.ObservedRecord> log) {}

    @Override
    public void checkFinalState(ClusterWorld in) {
        Map<String, List<Integer>> found = new HashMap<>();
        for (SimulatedPartition each : partitions(DATA))
            found.put(each.toString(), CommittedRecords.of(Objects.requireNonNull(leaderLog(each))));
        begun.forEach((id, all) -> {
            for (Begun each : all) {
                if (each.transaction().requireAtomic(found))
                    committed++;
                else
                    aborted++;
            }
            unsettled.add(id);
            requireOffset(id, LAST, calls("operator of " + id), () -> unsettled.remove(id));
        });
        in.runFor(5_000);
        if (!unsettled.isEmpty())
            throw new AssertionError("no offsets are told of " + unsettled);
        for (CommittedReader each : readers)
            each.requireSame(found);
    }

    /**
     * Checks the offset of a producer's group against the outcomes of its transactions.
     *
     * @param turn all transactions before it have ended
     */
    void requireOffset(String id, Turn turn, ClientCalls calls, Runnable then) {
        Set<Long> possible = possibleOffsets(id, turn);
        OffsetFetchRequestGroup group = new OffsetFetchRequestGroup().setGroupId(groupOf(id)).setTopics(
                List.of(new OffsetFetchRequestTopics().setName(DATA).setPartitionIndexes(List.of(0))));
        calls.<OffsetFetchResponseData>send(partitionOf(Topic.GROUP_METADATA_TOPIC_NAME, groupOf(id)), 8,
                () -> new OffsetFetchRequestData().setRequireStable(true).setGroups(List.of(group)),
                response -> response.groups().getFirst().errorCode() != Errors.NONE.code()
                        || offset(response).errorCode() == Errors.UNSTABLE_OFFSET_COMMIT.code()
                        || !calls.isFromLeader(),
                response -> {
                    OffsetFetchResponsePartitions offset = offset(response);
                    boolean isOvertaken = Objects.requireNonNull(begun.get(id)).stream()
                            .anyMatch(each -> each.turn().compareTo(turn) >= 0);
                    if (!isOvertaken && !possible.contains(offset.committedOffset()))
                        throw new AssertionError(groupOf(id) + " before " + turn + " has " + offset
                                + " and not one of " + possible);
                    then.run();
                });
    }

    private static OffsetFetchResponsePartitions offset(OffsetFetchResponseData response) {
        return response.groups().getFirst().topics().getFirst().partitions().getFirst();
    }

    /**
     * Returns the possible offsets of the group: the one of the last committed transaction, and those of later ones
     * with an unknown outcome.
     */
    private Set<Long> possibleOffsets(String id, Turn before) {
        Set<Long> possible = new TreeSet<>(Set.of(-1L));
        // A replaced producer may have started its last transaction after the next producer's first one, but it ended
        // earlier.
        for (Begun each : Objects.requireNonNull(begun.get(id)).stream()
                .filter(each -> each.turn().compareTo(before) < 0).sorted(Comparator.comparing(Begun::turn))
                .toList()) {
            ClientTransaction transaction = each.transaction();
            if (transaction.groupOffset() < 0 || transaction.end() == ClientTransaction.End.ABORTED)
                continue;
            if (transaction.end() == ClientTransaction.End.COMMITTED)
                possible.clear();
            possible.add(transaction.groupOffset());
        }
        return possible;
    }

    /** Returns the number of committed transactions. */
    int committed() {
        return committed;
    }

    /** Returns the number of aborted transactions. */
    int aborted() {
        return aborted;
    }
}
