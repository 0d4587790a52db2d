package io.tidemark.broker.coordinator;

import io.tidemark.broker.api.FanOut;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.broker.replica.ShardReplicas;
import io.tidemark.broker.transactional.TransactionEnd;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.image.TopicsImage;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * All coordinators of one kind on this broker. Each key (a group id, a transactional id) belongs to one partition of
 * their topic, and is coordinated by the partition's leader. Thread-safe.
 *
 * @param <M> the state machine
 * @param <S> the state in the log
 * @param <R> a record of the log
 */
public final class CoordinatorRuntime<M extends StateMachine<S, R>, S, R> {
    /**
     * An operation on a state machine.
     *
     * @param <M> the state machine
     * @param <S> the state in the log
     * @param <R> a record of the log
     */
    @FunctionalInterface
    public interface Operation<M, S, R> {
        /** Called on the machine's shard. */
        void run(M machine, CoordinatorStep<S, R> step);
    }

    /**
     * An operation that returns a response, now or later.
     *
     * @param <M> the state machine
     * @param <S> the state in the log
     * @param <R> a record of the log
     * @param <T> the response
     */
    @FunctionalInterface
    public interface Request<M, S, R, T> {
        /**
         * Called on the machine's shard.
         *
         * @param callback must be called once, on that shard
         */
        void run(M machine, CoordinatorStep<S, R> step, Consumer<T> callback);
    }

    /** Passes on the first response only: a state machine that throws may have responded before, or may do so later. */
    private static final class OneResponse<T> implements Consumer<T> {
        private final AtomicBoolean isDone = new AtomicBoolean();
        private final Consumer<T> to;

        OneResponse(Consumer<T> to) {
            this.to = to;
        }

        @Override
        public void accept(T response) {
            if (!isDone.getAndSet(true))
                to.accept(response);
        }
    }

    /**
     * A query that runs on all state machines.
     *
     * @param <M> the state machine
     * @param <S> the state in the log
     * @param <R> a record of the log
     * @param <T> the result of each state machine
     */
    @FunctionalInterface
    public interface Query<M, S, R, T> {
        /** Called on the machine's shard. */
        T run(M machine, CoordinatorStep<S, R> step);
    }

    private final CoordinatorKind<M, S, R> kind;
    private final ReplicaHost replicas;
    private final MetadataCache images;
    private final HostedCoordinators<M, S, R> coordinators;

    /**
     * Creates coordinators that start when this broker begins to lead their partitions.
     *
     * @param replicas the partitions; not started yet
     * @param io threads that may block
     */
    public CoordinatorRuntime(CoordinatorKind<M, S, R> kind, ReplicaHost replicas, MetadataCache images,
            Clock clock, Executor io) {
        this.kind = kind;
        this.replicas = replicas;
        this.images = images;
        coordinators = new HostedCoordinators<>(kind, clock, io,
                new CoordinatorMemory<>(kind.sizes(), this::replicasOn));
        replicas.shards().forEach(each -> each.addLeadershipListener(kind.topic(), coordinators));
    }

    private int replicasOn(int brokerId) {
        TopicImage topic = images.get().topics().topic(kind.topic());
        int count = 0;
        for (int number = 0; topic != null && number < topic.partitions().size(); number++) {
            if (topic.partitions().get(number).replicas().contains(brokerId))
                count++;
        }
        return count;
    }

    /**
     * Runs a request on the coordinator of a key.
     *
     * @param refusal creates the response to an error: NOT_COORDINATOR, COORDINATOR_LOAD_IN_PROGRESS or
     *            COORDINATOR_NOT_AVAILABLE without a serving coordinator here, UNKNOWN_SERVER_ERROR when it has thrown
     * @param callback called once, on any thread
     */
    public <T> void submit(String key, Request<M, S, R, T> request, Function<Errors, T> refusal,
            Consumer<T> callback) {
        OneResponse<T> once = new OneResponse<>(callback);
        submit(key, (machine, step) -> request.run(machine, step, once),
                error -> once.accept(refusal.apply(error)));
    }

    /** The partition of a key according to this broker's metadata; null while the topic does not exist. */
    public @Nullable TopicPartition partitionOf(String key) {
        TopicImage topic = images.get().topics().topic(kind.topic());
        return topic == null ? null
                : new TopicPartition(kind.topic(), TopicsImage.partitionOf(key, topic.partitions().size()));
    }

    private void submit(String key, Operation<M, S, R> work, Consumer<Errors> refused) {
        TopicImage topic = images.get().topics().topic(kind.topic());
        int number = topic == null ? -1 : TopicsImage.partitionOf(key, topic.partitions().size());
        if (topic == null || images.mayHaveSuccessor(topic.partitions().get(number))
                || images.isLeaderStale(topic, number) || isHandedOver(topic, number)) {
            refused.accept(Errors.NOT_COORDINATOR);
            return;
        }
        dispatch(number, on -> coordinators.submit(on, number, work, refused),
                () -> refused.accept(Errors.COORDINATOR_NOT_AVAILABLE));
    }

    private boolean isHandedOver(TopicImage topic, int number) {
        return images.isReplacedWhileStuck() && topic.partitions().get(number).leader() != images.brokerId();
    }

    private boolean areAllHandedOver() {
        TopicImage topic = images.get().topics().topic(kind.topic());
        return images.isReplacedWhileStuck() && (topic == null
                || IntStream.range(0, topic.partitions().size()).allMatch(each -> isHandedOver(topic, each)));
    }

    /** Runs a task on the shard of a partition, and passes it that shard. */
    private void dispatch(int number, Consumer<Shard> task, Runnable rejected) {
        replicas.dispatch(new TopicPartition(kind.topic(), number),
                on -> task.accept(on.shard()),
                rejected);
    }

    /**
     * Ends a producer's transaction in a partition of the topic.
     *
     * @param outcome called once, on any thread: NONE once the marker is committed; INVALID_PRODUCER_EPOCH or
     *            TRANSACTION_COORDINATOR_FENCED when the log has a later epoch; otherwise as for {@link #submit}
     */
    public void endTransaction(int partition, TransactionEnd end, Consumer<Errors> outcome) {
        OneResponse<Errors> once = new OneResponse<>(outcome);
        dispatch(partition, on -> coordinators.endTransaction(on, partition, end, once),
                () -> once.accept(Errors.COORDINATOR_NOT_AVAILABLE));
    }

    /**
     * Runs an operation on the coordinator of a key, which handles the result of something that it requested itself.
     * Unlike clients' requests it also runs while this broker may have lost the leadership. Dropped without a serving
     * coordinator.
     */
    public void submitInternal(String key, Operation<M, S, R> work) {
        TopicPartition partition = partitionOf(key);
        if (partition == null)
            return;
        int number = partition.partition();
        dispatch(number, on -> coordinators.submit(on, number, work, _ -> {}), () -> {});
    }

    /** Runs an operation on all coordinators of this broker that are serving. */
    public void submitToAll(Operation<M, S, R> work) {
        for (ShardReplicas on : replicas.shards())
            on.shard().dispatch(
                    () -> coordinators.all(on.shard()).forEach(each -> each.submit(work, _ -> {})),
                    () -> {});
    }

    /**
     * Queries all coordinators of this broker.
     *
     * @param done called with the results, and the last error of a coordinator or NONE; on the thread of the last one
     */
    public <T> void queryAll(Query<M, S, R, T> question, QueryCallback<T> done) {
        queryEach(_ -> question, done);
    }

    /** The committed state of the coordinator that leads a partition in a leader epoch. */
    public record CommittedState<S>(TopicIdPartition partition, int leaderEpoch, S state) {}

    /** Reads the states of all coordinators of this broker that serve; otherwise as {@link #queryAll}. */
    public void committedStates(QueryCallback<CommittedState<S>> done) {
        queryEach(each -> (_, step) -> each.with(step.committed()), done);
    }

    /** The result of the coordinator that leads a partition in a leader epoch. */
    public record EpochResult<T>(TopicIdPartition partition, int leaderEpoch, T value) {}

    /** As {@link #queryAll}, for a caller that must know which coordinators have responded. */
    public <T> void queryWithEpochs(Query<M, S, R, T> question, QueryCallback<EpochResult<T>> done) {
        queryEach(each -> (machine, step) -> {
            CommittedState<S> own = each.with(step.committed());
            return new EpochResult<>(own.partition(), own.leaderEpoch(), question.run(machine, step));
        }, done);
    }

    private <T> void queryEach(Function<Coordinator<M, S, R>, Query<M, S, R, T>> question,
            QueryCallback<T> done) {
        if (areAllHandedOver()) {
            done.accept(List.of(), Errors.NONE);
            return;
        }
        TopicImage topic = images.get().topics().topic(kind.topic());
        AtomicReference<Errors> error = new AtomicReference<>(Errors.NONE);
        FanOut.<Integer, List<T>>run(
                IntStream.range(0, topic == null ? 0 : topic.partitions().size()).boxed().toList(),
                (number, found) -> dispatch(number, on -> found.accept(ask(on, number, question, error::set)),
                        () -> {
                            error.set(Errors.COORDINATOR_NOT_AVAILABLE);
                            found.accept(List.of());
                        }),
                results -> done.accept(results.stream().flatMap(List::stream).toList(), error.get()));
    }

    /** Returns the result of a partition's coordinator, or nothing if none serves. */
    private <T> List<T> ask(Shard on, int number, Function<Coordinator<M, S, R>, Query<M, S, R, T>> question,
            Consumer<Errors> refused) {
        List<T> result = new ArrayList<>();
        Coordinator<M, S, R> coordinator = coordinators.find(on, number);
        if (coordinator != null)
            coordinator.submit((machine, step) -> result.add(question.apply(coordinator).run(machine, step)),
                    refused);
        return result;
    }

    /**
     * Called with the results of all coordinators.
     *
     * @param <T> the result of each coordinator
     */
    @FunctionalInterface
    public interface QueryCallback<T> {
        /** Called once. */
        void accept(List<T> results, Errors error);
    }
}
