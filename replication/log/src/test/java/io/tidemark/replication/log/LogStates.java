package io.tidemark.replication.log;

import io.tidemark.replication.checkpoint.LeaderEpochs;
import io.tidemark.replication.producer.AbortedTransaction;
import io.tidemark.replication.producer.CompletedTransaction;
import io.tidemark.replication.producer.ProducerState;
import io.tidemark.replication.producer.ProducerStates;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Compares and converts the state that a log keeps beside its records. */
public final class LogStates {
    private LogStates() {}

    /**
     * Whether both have the same producers with the same states, including open transactions. Ignores completed
     * transactions that the high watermark has not passed: they are not part of the log's state.
     */
    public static boolean same(ProducerStates some, ProducerStates others) {
        return byProducer(some).equals(byProducer(others));
    }

    private static Map<Long, List<Number>> byProducer(ProducerStates states) {
        Map<Long, List<Number>> all = new HashMap<>();
        states.forEach(state -> all.put(state.producerId(), fields(state)));
        return all;
    }

    private static List<Number> fields(ProducerState state) {
        List<Number> fields = new ArrayList<>();
        Collections.addAll(fields, state.producerEpoch(), state.coordinatorEpoch(), state.lastTimestampMs(),
                state.transactionFirstOffset());
        for (int i = 0; i < state.batchCount(); i++)
            Collections.addAll(fields, state.batchLastSequence(i), state.batchLastOffset(i),
                    state.batchOffsetDelta(i), state.batchTimestampMs(i));
        return fields;
    }

    /** Whether both have the same entries, on disk or not. */
    public static boolean same(LeaderEpochs some, LeaderEpochs others) {
        return some.size() == others.size()
                && IntStream.range(0, some.size()).allMatch(i -> some.entry(i).equals(others.entry(i)));
    }

    /** The entry of the transaction index for a transaction that was aborted. */
    public static AbortedTransaction aborted(CompletedTransaction it) {
        return new AbortedTransaction(it.producerId(), it.firstOffset(), it.lastOffset(),
                it.lastStableOffset());
    }
}
