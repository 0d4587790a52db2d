package io.tidemark.common.admin.reconcile;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.RepeatableRequest;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.TimeoutException;

/**
 * The changes of one stage, which are sent in batches. Each may be sent twice, so a batch is repeated after a timeout.
 *
 * @param <T> what a request needs for one change
 */
final class Step<T> {
    /** The most changes in a request, if each has the weight 1. */
    static final int BATCH_WEIGHT = 500;

    /** Sends one batch. */
    @FunctionalInterface
    interface Sender<T> {
        Outcome<T> send(List<T> batch) throws CommandException;
    }

    /** Waits for one change of a batch. */
    @FunctionalInterface
    interface Outcome<T> {
        void await(T item) throws CommandException;
    }

    /** Sends one batch, or has the cluster only check it. */
    @FunctionalInterface
    interface ValidatingSender<T> {
        Outcome<T> send(List<T> batch, boolean validateOnly) throws CommandException;
    }

    private record Pending<T>(Difference difference, T item, int weight) {}

    private final Stage stage;
    private final Sender<T> sender;
    private final Sender<T> validator;
    private final List<Pending<T>> pending = new ArrayList<>();

    Step(Stage stage, Sender<T> sender, Sender<T> validator) {
        this.stage = stage;
        this.sender = sender;
        this.validator = validator;
    }

    void add(Difference difference, T item) {
        add(difference, item, 1);
    }

    /** @param weight its share of {@link #BATCH_WEIGHT} */
    void add(Difference difference, T item, int weight) {
        pending.add(new Pending<>(difference, item, weight));
    }

    List<Difference> differences() {
        return pending.stream().map(Pending::difference).toList();
    }

    void drop(Predicate<Difference> isDropped) {
        pending.removeIf(each -> isDropped.test(each.difference()));
    }

    /** Returns the changes that the cluster would refuse, with its reasons. */
    Map<Difference, CommandException> validate() throws CommandException {
        return send(validator, true);
    }

    /** Returns the changes that have failed. Unless it keeps going, it sends no batch after one with a failure. */
    Map<Difference, CommandException> apply(boolean keepsGoing) throws CommandException {
        return send(sender, keepsGoing);
    }

    private Map<Difference, CommandException> send(Sender<T> with, boolean keepsGoing)
            throws CommandException {
        Map<Difference, CommandException> failures = new LinkedHashMap<>();
        for (List<Pending<T>> batch : batches()) {
            if (keepsGoing || failures.isEmpty())
                failures.putAll(RepeatableRequest.await(() -> attempt(with, batch)));
        }
        return failures;
    }

    private Map<Difference, CommandException> attempt(Sender<T> with, List<Pending<T>> batch)
            throws CommandException {
        Map<Difference, CommandException> failures = new LinkedHashMap<>();
        Outcome<T> outcome = with.send(batch.stream().map(Pending::item).toList());
        for (Pending<T> each : batch) {
            try {
                outcome.await(each.item());
            } catch (CommandException e) {
                failures.put(each.difference(), ofOneResource(e, stage.right()));
            }
        }
        return failures;
    }

    private List<List<Pending<T>>> batches() {
        List<List<Pending<T>>> batches = new ArrayList<>();
        int weight = 0;
        for (Pending<T> each : pending) {
            if (batches.isEmpty() || weight + each.weight() > BATCH_WEIGHT) {
                batches.add(new ArrayList<>());
                weight = 0;
            }
            batches.getLast().add(each);
            weight += each.weight();
        }
        return batches;
    }

    /**
     * Returns the failure of one resource in a request for many. The usual message for a missing right would name all.
     *
     * @throws CommandException if the whole request has failed
     */
    static CommandException ofOneResource(CommandException failure, String right) throws CommandException {
        if (failure.getCause() instanceof TimeoutException || Thread.currentThread().isInterrupted())
            throw failure;
        return failure.getCause() instanceof AuthorizationException
                ? new CommandException("you need " + right, failure.getCause())
                : failure;
    }
}
