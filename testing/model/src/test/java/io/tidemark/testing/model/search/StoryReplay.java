package io.tidemark.testing.model.search;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Runs the story of a counterexample again, without a search. */
public final class StoryReplay {
    private StoryReplay() {}

    /** Follows a story as far as its transitions are possible; returns null if they violate nothing. */
    public static <S> @Nullable Counterexample of(StateSpace<S> space, List<String> story) {
        List<S> path = new ArrayList<>(List.of(space.initial()));
        for (String text : story) {
            Optional<Transition<S>> step = space.transitions(path.getLast()).stream()
                    .filter(each -> each.text().get().equals(text)).findFirst();
            if (step.isEmpty())
                break;
            path.add(step.get().next());
            String violation = space.violation(path.getLast());
            if (violation != null)
                return Counterexample.of(space, path, violation);
        }
        return canSettle(space, path.getLast()) ? null
                : Counterexample.of(space, path, ExhaustiveSearch.STUCK);
    }

    private static <S> boolean canSettle(StateSpace<S> space, S from) {
        Set<S> seen = new HashSet<>(Set.of(from));
        Queue<S> open = new ArrayDeque<>(seen);
        for (S state = open.poll(); state != null; state = open.poll()) {
            if (space.isSettled(state))
                return true;
            for (Transition<S> each : space.transitions(state)) {
                if (each.isProgress() && seen.add(each.next()))
                    open.add(each.next());
            }
        }
        return false;
    }
}
