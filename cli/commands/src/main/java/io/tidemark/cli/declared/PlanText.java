package io.tidemark.cli.declared;

import io.tidemark.common.admin.reconcile.Difference;
import io.tidemark.common.admin.reconcile.Difference.Action;
import io.tidemark.common.admin.reconcile.StatePlan;
import io.tidemark.common.admin.text.ConsoleText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Formats a plan for a reviewer: the changes, then those that need a confirmation, then what stays undeclared. */
record PlanText(StatePlan plan) {
    /** Returns lines that are safe for a terminal. */
    List<String> lines() {
        List<Difference> changes = plan.changes();
        List<Difference> risky = changes.stream().filter(each -> each.risk().isPresent()).toList();
        List<String> lines = new ArrayList<>();
        changes.stream().filter(each -> each.risk().isEmpty()).forEach(each -> add(each, lines));
        if (!risky.isEmpty())
            heading("These changes need a confirmation:", lines);
        risky.forEach(each -> add(each, lines));
        if (!plan.kept().isEmpty())
            heading("Not declared, and kept:", lines);
        plan.kept().forEach(
                each -> lines.add("  " + each.resource() + ": " + String.join("; ", each.details())));
        heading(summary(changes, risky.size()), lines);
        return lines.stream().map(ConsoleText::escape).toList();
    }

    private static void heading(String text, List<String> lines) {
        if (!lines.isEmpty())
            lines.add("");
        lines.add(text);
    }

    private static void add(Difference change, List<String> lines) {
        String sign = change.action() == Action.CREATE ? "+" : change.action() == Action.REMOVE ? "-" : "~";
        lines.add(sign + " " + change.resource());
        change.details().forEach(each -> lines.add("    " + each));
        change.risk().ifPresent(each -> lines.add("    ! " + each.text()));
    }

    private String summary(List<Difference> changes, int risky) {
        List<String> parts = new ArrayList<>();
        for (Action action : List.of(Action.CREATE, Action.UPDATE, Action.REMOVE))
            count(changes.stream().filter(each -> each.action() == action).count(),
                    "to " + action.name().toLowerCase(Locale.ROOT), parts);
        count(risky, "of them to confirm", parts);
        count(plan.refused().size(), "refused", parts);
        return parts.isEmpty() ? "No changes." : "Plan: " + String.join(", ", parts) + ".";
    }

    private static void count(long number, String words, List<String> parts) {
        if (number > 0)
            parts.add(ConsoleText.number(number) + " " + words);
    }
}
