package io.tidemark.common.admin.health;

import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.ShellWord;
import java.util.List;

/** Reports dead letters that were not sent back. Applications cause them, so they hold up no rolling restart. */
final class DeadLetterFindings {
    private DeadLetterFindings() {}

    static List<HealthFinding> of(List<ObservedLetters> letters) {
        return letters.stream().filter(each -> each.waiting() > 0).map(DeadLetterFindings::of).toList();
    }

    private static HealthFinding of(ObservedLetters letters) {
        String problem = "Up to %s in %s %s not been sent back.".formatted(
                ConsoleText.count(letters.waiting(), "dead letter"), letters.topic(),
                letters.waiting() == 1 ? "has" : "have");
        String group = letters.groupId();
        if (group == null)
            return new HealthFinding("deadLetters", Severity.NOTICE,
                    new Subject(Subject.Kind.TOPIC, letters.topic()), null, problem,
                    "The share group that gave the records up is deleted, or you may not describe it.",
                    "Send them back with 'tidemark groups redrive GROUP --topic SOURCE', or delete the topic.");
        return new HealthFinding("deadLetters", Severity.NOTICE, new Subject(Subject.Kind.GROUP, group), null,
                problem, "Members have rejected the records, or they were delivered too often.",
                "Correct the cause; then 'tidemark groups redrive " + ShellWord.of(group)
                        + "' shows what it would send back, and does so with --yes.");
    }
}
