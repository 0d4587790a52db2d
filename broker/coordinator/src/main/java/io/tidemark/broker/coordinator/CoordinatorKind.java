package io.tidemark.broker.coordinator;

import io.tidemark.common.budget.MemoryBudget;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;

/**
 * The definition of one kind of coordinator.
 *
 * @param topic whose partitions are its logs
 * @param format of these logs
 * @param machines creates the state machine of a partition for a leader epoch; called on the partition's shard
 * @param compression of appended batches
 * @param appendTimeoutMs how long an append waits for the replicas before it fails
 * @param loadBytes the size of one read while a log is loaded
 * @param sizes what the state takes from budgets
 * @param <M> the state machine
 * @param <S> the state in the log
 * @param <R> a record of the log
 */
public record CoordinatorKind<M extends StateMachine<S, R>, S, R>(String topic, LogFormat<S, R> format,
        IntFunction<M> machines, Compression compression, int appendTimeoutMs, int loadBytes,
        List<StateSize<S>> sizes) {
    /** Defines a kind whose state has no budget yet; see {@link #charging}. */
    public CoordinatorKind(String topic, LogFormat<S, R> format, IntFunction<M> machines,
            Compression compression, int appendTimeoutMs, int loadBytes) {
        this(topic, format, machines, compression, appendTimeoutMs, loadBytes, List.of());
    }

    /** Returns this kind with one more budget; see {@link StateSize}. */
    public CoordinatorKind<M, S, R> charging(MemoryBudget budget, ToLongFunction<S> bytes) {
        return new CoordinatorKind<>(topic, format, machines, compression, appendTimeoutMs, loadBytes,
                Stream.concat(sizes.stream(), Stream.of(new StateSize<>(budget, bytes))).toList());
    }
}
