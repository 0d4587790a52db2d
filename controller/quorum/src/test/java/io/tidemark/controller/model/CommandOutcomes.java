package io.tidemark.controller.model;

import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The commands that were sent, with their outcomes. When a command succeeds its effect has to be in the log already. At
 * the end each effect has to be there as often as it was reported as done, or, by commands with an unknown outcome,
 * more often; never by a command that failed.
 */
final class CommandOutcomes {
    /** The outcome of a command for its sender. */
    enum CommandResult {
        DONE,
        FAILED,
        UNKNOWN
    }

    private final EffectCounts effectCounts;
    private final Map<CommandEffect, Map<CommandResult, Integer>> answers = new LinkedHashMap<>();
    private final Map<CommandResult, Integer> totals = new EnumMap<>(CommandResult.class);

    CommandOutcomes(EffectCounts effectCounts) {
        this.effectCounts = effectCounts;
    }

    /** Records the outcome of a command with this effect. */
    void add(CommandEffect effect, CommandResult commandResult) {
        Map<CommandResult, Integer> counts = answers.computeIfAbsent(effect,
                _ -> new EnumMap<>(CommandResult.class));
        int times = counts.merge(commandResult, 1, Integer::sum);
        totals.merge(commandResult, 1, Integer::sum);
        if (commandResult == CommandResult.DONE)
            ReplayedEntry.require(effectCounts.count(effect) >= times,
                    "%s was answered as done %d times, and is in the log %d",
                    effect, times, effectCounts.count(effect));
    }

    int count(CommandResult commandResult) {
        return totals.getOrDefault(commandResult, 0);
    }

    /** Checks the log, once all commands have an outcome. */
    void requireAllInLog() {
        answers.forEach((effect, counts) -> {
            int done = counts.getOrDefault(CommandResult.DONE, 0);
            int unknown = counts.getOrDefault(CommandResult.UNKNOWN, 0);
            int logged = effectCounts.count(effect);
            ReplayedEntry.require(done <= logged && logged <= done + unknown,
                    "%s is in the log %d times; answers: %s",
                    effect, logged, counts);
        });
    }
}
