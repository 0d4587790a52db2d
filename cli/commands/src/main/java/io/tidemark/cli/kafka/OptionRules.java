package io.tidemark.cli.kafka;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/**
 * Checks which options of a command line fit together. Kafka's tools select their action by an option, such as
 * {@code --list}, and accept the other options for some of the actions only.
 */
public final class OptionRules {
    private final CommandSpec spec;

    /** @param spec a command whose command line has been parsed */
    public OptionRules(CommandSpec spec) {
        this.spec = spec;
    }

    public boolean has(String option) {
        return spec.commandLine().getParseResult().hasMatchedOption(option);
    }

    /** Returns the only one of these options that was given. */
    public String one(String... options) {
        List<String> given = Arrays.stream(options).filter(this::has).toList();
        if (given.size() != 1)
            throw usageError((given.isEmpty() ? "One of these options is required: "
                    : "Only one of these options can be used: ") + String.join(", ", options));
        return given.getFirst();
    }

    /** Requires an option. */
    public void require(String action, String option) {
        if (!has(option))
            throw usageError(action + " needs " + option);
    }

    /** Rejects these numeric options if they are given and not above 0. */
    public void requirePositive(String... options) {
        for (String option : options) {
            if (has(option) && spec.findOption(option).<Number>getValue().longValue() <= 0)
                throw usageError(option + " must be at least 1");
        }
    }

    /** Rejects an option together with another one. */
    public void exclude(String option, String other) {
        if (has(option) && has(other))
            throw usageError(option + " and " + other + " cannot be used together");
    }

    /**
     * Rejects the options that an action does not have.
     *
     * @param actions the actions that have an option; options that are not in the map fit all actions
     */
    public void checkAction(String action, Map<String, Set<String>> actions) {
        actions.entrySet().stream().filter(each -> has(each.getKey()) && !each.getValue().contains(action))
                .map(Map.Entry::getKey).sorted().findFirst().ifPresent(option -> {
                    throw usageError(option + " cannot be used with " + action);
                });
    }

    public ParameterException usageError(String sentence) {
        return new ParameterException(spec.commandLine(), sentence);
    }
}
