package io.tidemark.controller.active;

import io.tidemark.common.task.Outcome;
import io.tidemark.controller.audit.ChangeOrigin;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** The queue of undecided commands, bounded by number and by bytes. Owned by the controller's shard. */
final class CommandQueue {
    /** A command that is not decided yet, and its callback. */
    record Submitted<R>(ControllerCommand<R> command, ChangeOrigin origin, Consumer<Outcome<R>> callback) {}

    private final ControllerLimits controllerLimits;
    private final ArrayDeque<Submitted<?>> waiting = new ArrayDeque<>();
    private int bytes;

    CommandQueue(ControllerLimits controllerLimits) {
        this.controllerLimits = controllerLimits;
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    /** Appends a command; returns false if the queue is full. */
    boolean offer(Submitted<?> submitted) {
        int more = submitted.command().requestBytes();
        if (waiting.size() >= controllerLimits.queuedCommands()
                || bytes > controllerLimits.queuedBytes() - more)
            return false;
        bytes += more;
        waiting.add(submitted);
        return true;
    }

    Submitted<?> remove() {
        Submitted<?> first = waiting.remove();
        bytes -= first.command().requestBytes();
        return first;
    }

    List<Submitted<?>> removeAll() {
        List<Submitted<?>> all = new ArrayList<>(waiting);
        waiting.clear();
        bytes = 0;
        return all;
    }
}
