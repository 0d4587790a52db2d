package io.tidemark.common.admin.reconcile;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.reconcile.Difference.Action;
import io.tidemark.common.admin.reconcile.Difference.ResourceName;
import io.tidemark.common.admin.reconcile.Step.Sender;
import io.tidemark.common.admin.reconcile.Step.ValidatingSender;
import io.tidemark.common.admin.text.ConsoleText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.common.errors.AuthorizationException;
import org.jspecify.annotations.Nullable;

/** What it takes to bring a cluster to a declared state. Planners fill it, and it is carried out at most once. */
public final class StatePlan {
    private static final Comparator<Difference> BY_SECTION = Comparator
            .comparing(each -> each.resource().section());

    private final Map<Stage, Step<?>> steps = new EnumMap<>(Stage.class);
    private final List<Difference> kept = new ArrayList<>();
    private final List<Difference> refused = new ArrayList<>();
    private final Set<String> warnings = new LinkedHashSet<>();

    StatePlan() {}

    /** Returns the changes by the kind of their resource, and within that in the order in which they are made. */
    public List<Difference> changes() {
        return steps.values().stream().flatMap(each -> each.differences().stream()).sorted(BY_SECTION)
                .toList();
    }

    /** Returns what the cluster has and keeps, although the files lack it. */
    public List<Difference> kept() {
        return kept.stream().sorted(BY_SECTION).toList();
    }

    public List<Difference> refused() {
        return List.copyOf(refused);
    }

    public List<String> warnings() {
        return List.copyOf(warnings);
    }

    /** Adds a stage whose changes the cluster cannot check beforehand. */
    <T> Step<T> step(Stage stage, Sender<T> sender) {
        return add(stage, new Step<>(stage, sender, _ -> _ -> {}));
    }

    <T> Step<T> validatedStep(Stage stage, ValidatingSender<T> sender) {
        return add(stage,
                new Step<>(stage, batch -> sender.send(batch, false), batch -> sender.send(batch, true)));
    }

    private <T> Step<T> add(Stage stage, Step<T> step) {
        if (steps.put(stage, step) != null)
            throw new IllegalStateException("two planners use the stage " + stage);
        return step;
    }

    void keep(ResourceName resource, String why) {
        kept.add(resource.to(Action.KEEP, List.of(why)));
    }

    void refuse(ResourceName resource, @Nullable String why) {
        refused.add(resource.to(Action.REFUSE, List.of(String.valueOf(why))));
    }

    void warn(Collection<String> sentences) {
        warnings.addAll(sentences);
    }

    /**
     * Has the cluster check the changes, and turns those that it would not accept into refusals.
     *
     * @param needsRights false for a reviewer, who may only read
     */
    void validate(boolean needsRights) throws CommandException {
        for (Step<?> step : steps.values()) {
            Map<Difference, CommandException> failures = step.validate();
            if (!needsRights
                    && failures.values().removeIf(each -> each.getCause() instanceof AuthorizationException))
                warnings.add("The cluster has not checked the changes that you have no right to make.");
            failures.forEach((change, failure) -> refuse(change.resource(), failure.getMessage()));
            step.drop(failures::containsKey);
        }
    }

    /** Leaves some changes out. */
    public void skip(Collection<Difference> changes) {
        Set<Difference> skipped = Set.copyOf(changes);
        steps.values().forEach(each -> each.drop(skipped::contains));
    }

    /**
     * Makes the changes, and returns those that have failed.
     *
     * @param keepsGoing whether later changes are made after a failure
     * @param progress gets a few words before each stage
     */
    public List<Difference> apply(boolean keepsGoing, Consumer<String> progress) throws CommandException {
        List<Difference> failed = new ArrayList<>();
        for (Map.Entry<Stage, Step<?>> each : steps.entrySet()) {
            int count = each.getValue().differences().size();
            if (count == 0 || (!keepsGoing && !failed.isEmpty()))
                continue;
            progress.accept(each.getKey().activity() + " (" + ConsoleText.number(count) + ")");
            each.getValue().apply(keepsGoing).forEach((change, failure) -> failed
                    .add(change.resource().to(Action.REFUSE, List.of(String.valueOf(failure.getMessage())))));
        }
        return failed;
    }
}
