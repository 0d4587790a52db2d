package io.tidemark.common.admin.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ApplicationDiagnosisTest {
    private static List<HealthFinding> diagnose(boolean isReady, Set<String> sources, Set<String> internal,
            List<String> tasks, List<String> others) {
        return ApplicationDiagnosis
                .of(new ObservedApplication("counts", true, isReady, sources, internal, tasks, others));
    }

    @Test
    void anApplicationWithAllTopicsAndTasksIsWell() {
        assertThat(diagnose(true, Set.of(), Set.of(), List.of(), List.of())).isEmpty();
    }

    @Test
    void onlyTheFirstReasonForIdleTasksIsNamed() {
        assertThat(diagnose(false, Set.of("lines"), Set.of("counts-store-changelog"), List.of("0_0"),
                List.of())).singleElement().matches(each -> each.severity() == Severity.OUTAGE)
                .matches(each -> each.text().startsWith(
                        "Application counts processes nothing. Topic lines, which it reads, does not exist."));
        assertThat(diagnose(false, Set.of(), Set.of("counts-store-changelog"), List.of("0_0"), List.of()))
                .extracting(HealthFinding::code).containsExactly("missingInternalTopics");
        assertThat(diagnose(false, Set.of(), Set.of(), List.of("0_0"), List.of()))
                .extracting(HealthFinding::code).containsExactly("unfitTopics");
    }

    @Test
    void tasksThatNoMemberHasAreNamed() {
        assertThat(diagnose(true, Set.of(), Set.of(), List.of("0_1"), List.of())).singleElement()
                .matches(each -> each.text().startsWith("No member of group counts has task 0_1."));
        assertThat(diagnose(true, Set.of(), Set.of(), List.of("0_1", "1_1"), List.of())).singleElement()
                .matches(each -> each.text()
                        .startsWith("No member of group counts has 2 tasks (0_1 and 1_1)."));
    }

    @Test
    void membersWithAnotherVersionOfTheApplicationAreNamed() {
        assertThat(diagnose(true, Set.of(), Set.of(), List.of(), List.of("m1", "m2"))).singleElement()
                .matches(each -> each.text()
                        .contains("the same version of the application: m1 and m2 differ."));
    }
}
