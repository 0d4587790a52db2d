package io.tidemark.broker.sim;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** What a producer has sent and received in one transaction, and so what must be true of it. */
final class ClientTransaction {
    /** The outcome of the transaction, according to the responses that the producer has received. */
    enum End {
        /** The producer has never sent a request to commit it. */
        ABORTED,
        COMMITTED,
        /** The producer has sent a request to commit it, and received no response. */
        UNKNOWN
    }

    private final String name;
    private final Map<String, List<Integer>> acknowledged = new TreeMap<>();
    private final Set<Integer> sent = new HashSet<>();
    private End end = End.ABORTED;
    private long groupOffset = -1;

    ClientTransaction(String name) {
        this.name = name;
    }

    void sent(List<Integer> values) {
        sent.addAll(values);
    }

    void acknowledged(SimulatedPartition partition, List<Integer> values) {
        acknowledged.computeIfAbsent(partition.toString(), _ -> new ArrayList<>()).addAll(values);
    }

    /** Records the group's offset that the transaction contains. */
    void committedOffset(long offset) {
        groupOffset = offset;
    }

    long groupOffset() {
        return groupOffset;
    }

    boolean hasWritten() {
        return !acknowledged.isEmpty();
    }

    void ended(End how) {
        end = how;
    }

    End end() {
        return end;
    }

    /**
     * Checks the transaction against the committed records of all partitions.
     *
     * @param found values by partition
     * @return whether it was committed; {@link #end} is that outcome from then on
     */
    boolean requireAtomic(Map<String, List<Integer>> found) {
        Map<String, List<Integer>> own = new TreeMap<>();
        found.forEach((partition, values) -> {
            List<Integer> ownValues = values.stream().filter(sent::contains).toList();
            if (!ownValues.isEmpty())
                own.put(partition, ownValues);
        });
        boolean isComplete = own.equals(acknowledged);
        boolean isValid = switch (end) {
            case COMMITTED -> isComplete;
            case ABORTED -> own.isEmpty();
            case UNKNOWN -> isComplete || own.isEmpty();
        };
        if (!isValid)
            throw new AssertionError(this + ", and there is " + own);
        end = own.isEmpty() ? End.ABORTED : End.COMMITTED;
        return end == End.COMMITTED;
    }

    @Override
    public String toString() {
        return name + " is " + end + " with " + acknowledged + " of " + sent;
    }
}
