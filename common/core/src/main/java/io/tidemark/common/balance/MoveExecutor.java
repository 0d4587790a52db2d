package io.tidemark.common.balance;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Carries out moves, some at a time, for the commands and for the automatic balance. It decides which of them start and
 * follows them to their end; its owner sends the requests, and reads each move's state from the cluster. Moves that copy
 * nothing come first, and have a limit of their own. One thread at a time calls it.
 */
public final class MoveExecutor<M extends ReplicaMove> {
    /** The most moves under way that copy nothing. */
    static final int MAX_WITHOUT_COPY = 1_000;

    /** A partition of so many bytes is a large one: about what a follower fetches of it at once. */
    public static final long LARGE_BYTES = 1L << 20;

    /** What has become of a move that was started. */
    public enum State {
        UNDER_WAY,
        /** The partition has its new replicas. */
        DONE,
        /** Somebody else has cancelled or replaced the reassignment. */
        REPLACED,
        /** The partition was deleted, or the owner has cancelled the move. */
        ABANDONED
    }

    /** The moves that have ended since the last observation. */
    public record Ended<M>(List<M> done, List<M> replaced) {}

    private final int maxCopies;
    private final int maxLargeCopies;
    private final Deque<M> waiting = new ArrayDeque<>();
    private final List<M> active = new ArrayList<>();

    /** @param maxLargeCopies how many of the partitions that are copied at once may be large */
    public MoveExecutor(int maxCopies, int maxLargeCopies) {
        this.maxCopies = maxCopies;
        this.maxLargeCopies = maxLargeCopies;
    }

    /** Adds moves to those that wait. */
    public void plan(Collection<M> moves) {
        moves.stream().sorted(Comparator.comparing(ReplicaMove::isCopy)).forEach(waiting::add);
    }

    /** Removes and returns the moves that have not started. */
    public List<M> dropWaiting() {
        List<M> dropped = List.copyOf(waiting);
        waiting.clear();
        return dropped;
    }

    /** Follows a move that somebody else has started. It counts for the limits. */
    public void adopt(M move) {
        active.add(move);
    }

    /** Returns the moves that the owner must start now, and drops those among them that are no longer possible. */
    public List<M> start(Predicate<M> isPossible) {
        int before = active.size();
        long copies = active.stream().filter(ReplicaMove::isCopy).count();
        long large = active.stream().filter(MoveExecutor::isLarge).count();
        while (!waiting.isEmpty()) {
            M next = waiting.getFirst();
            boolean hasRoom = next.isCopy() ? copies < maxCopies && (!isLarge(next) || large < maxLargeCopies)
                    : active.size() < MAX_WITHOUT_COPY;
            if (!hasRoom)
                break;
            if (!isPossible.test(waiting.removeFirst()))
                continue;
            active.add(next);
            copies += next.isCopy() ? 1 : 0;
            large += isLarge(next) ? 1 : 0;
        }
        return List.copyOf(active.subList(before, active.size()));
    }

    private static boolean isLarge(ReplicaMove move) {
        return move.isCopy() && move.bytes() >= LARGE_BYTES;
    }

    /** Asks once for the state of each move under way, and removes those that have ended. */
    public Ended<M> observe(Function<M, State> stateOf) {
        Ended<M> ended = new Ended<>(new ArrayList<>(), new ArrayList<>());
        List<M> before = active();
        active.clear();
        for (M move : before) {
            switch (stateOf.apply(move)) {
                case UNDER_WAY -> active.add(move);
                case DONE -> ended.done().add(move);
                case REPLACED -> ended.replaced().add(move);
                case ABANDONED -> {
                }
            }
        }
        return ended;
    }

    /** The moves under way. */
    public List<M> active() {
        return List.copyOf(active);
    }

    public int waitingCount() {
        return waiting.size();
    }

    /** The moves under way, and then those that wait. */
    public List<M> unfinished() {
        return Stream.concat(active.stream(), waiting.stream()).toList();
    }

    public boolean isEnded() {
        return waiting.isEmpty() && active.isEmpty();
    }
}
