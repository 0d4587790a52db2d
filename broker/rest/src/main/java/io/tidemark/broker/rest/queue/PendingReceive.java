package io.tidemark.broker.rest.queue;

import io.tidemark.broker.http.HttpReply;
import io.tidemark.broker.rest.read.ReadOptions;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * A call that waits for records.
 *
 * @param deadlineMs from when on it is answered without any
 * @param deliver renders what a leader has given it; the result is empty if that was no record after all
 * @param result empty if it gets no record
 */
record PendingReceive(ReadOptions options, long deadlineMs,
        Function<TakenBatches, CompletableFuture<Optional<HttpReply>>> deliver,
        CompletableFuture<Void> interrupted, CompletableFuture<Optional<HttpReply>> result) {}
