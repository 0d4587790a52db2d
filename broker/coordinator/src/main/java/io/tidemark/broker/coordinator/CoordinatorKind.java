package io.tidemark.broker.coordinator;

import java.util.function.IntFunction;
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
 * @param <M> the state machine
 * @param <S> the state in the log
 * @param <R> a record of the log
 */
public record CoordinatorKind<M extends StateMachine<S, R>, S, R>(String topic, LogFormat<S, R> format,
        IntFunction<M> machines, Compression compression, int appendTimeoutMs, int loadBytes) {}
