package io.tidemark.common.admin.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.admin.audit.AuditQuestion.Period;
import io.tidemark.common.admin.cluster.Position;
import io.tidemark.common.audit.AuditActor;
import io.tidemark.common.audit.AuditEntry;
import io.tidemark.common.audit.AuditEntry.Kind;
import io.tidemark.common.audit.AuditEntry.Result;
import io.tidemark.common.audit.AuditResource;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AuditQuestionTest {
    private static final Map<String, AuditEntry> EVENTS = Map.ofEntries( //
            Map.entry("config", change("ann", "IncrementalAlterConfigs", AuditResource.topic("shop.orders"))
                    .withValues(Map.of(), Map.of("retention.ms", "1"))),
            Map.entry("other", change("anna", "CreateTopics", AuditResource.topic("shop."))),
            Map.entry("prefix", change("root", "CreateAcls", AuditResource.topic("shop."))
                    .withValues(Map.of(), Map.of("principal", "User:bob", "pattern", "PREFIXED"))),
            Map.entry("wildcard", change("root", "Controller", AuditResource.group("*"))
                    .withValues(Map.of("principal", "User:*", "pattern", "LITERAL"), Map.of())),
            Map.entry("reset", change("ann", "OffsetCommit", AuditResource.group("billing"))
                    .withDetails(Map.of(AuditEntry.TOPIC, "shop.orders"))),
            Map.entry("password", change("root", "AlterUserScramCredentials", AuditResource.user("bob"))),
            Map.entry("quota",
                    change("root", "AlterClientQuotas", new AuditResource("quota", "client-id x, user bob"))),
            Map.entry("longer",
                    change("root", "AlterClientQuotas", new AuditResource("quota", "user bobby"))),
            Map.entry("schema", change("cy", "Register", new AuditResource("subject", "billing"))
                    .withOutcome(Result.DENIED, "")),
            Map.entry("read", AuditEntry.of(Kind.READ, new AuditActor("User:bob", "10.0.0.2"), "Fetch",
                    AuditResource.topic("shop.orders"))));

    private static AuditEntry change(String user, String action, AuditResource resource) {
        return AuditEntry.of(Kind.CHANGE, new AuditActor("User:" + user, "10.0.0.1"), action, resource);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', emptyValue = "", textBlock = """
            ''       | shop.orders | ''      | ''      | ''       | ''       | ''          | config prefix reset read
            READS    | shop.orders | ''      | ''      | ''       | ''       | ''          | read
            ACLS     | shop.orders | ''      | ''      | ''       | bob      | ''          | prefix
            CHANGES  | shop.orders | ''      | ''      | ann      | ''       | ''          | config reset
            ''       | ''          | billing | ''      | ''       | ''       | ''          | wildcard reset
            ''       | ''          | ''      | billing | ''       | ''       | ''          | schema
            ''       | ''          | ''      | ''      | User:bob | ''       | ''          | read
            ''       | ''          | ''      | ''      | ''       | User:bob | ''          | prefix wildcard password quota
            ACLS     | ''          | ''      | ''      | ''       | ''       | ''          | prefix wildcard
            QUOTAS   | ''          | ''      | ''      | ''       | bob      | ''          | quota
            REFUSALS | ''          | ''      | ''      | ''       | ''       | ''          | schema
            ''       | ''          | ''      | ''      | ''       | ''       | retention.m | config
            """)
    void anEventMeetsAllConditions(String category, String topic, String group, String subject, String user,
            String aboutUser, String text, String expected) {
        AuditQuestion question = new AuditQuestion(
                category.isEmpty() ? Set.of() : Set.of(EventCategory.valueOf(category)), topic, group,
                subject, user,
                aboutUser, text, new Period(Optional.empty(), Optional.empty()));

        assertThat(EVENTS.entrySet().stream().filter(each -> question.matches(each.getValue()))
                .map(Map.Entry::getKey))
                .containsExactlyInAnyOrder(expected.split(" "));
    }

    @Test
    void theSummaryOfAFloodMayBeAboutAnythingButNotOfAnotherUser() {
        AuditQuestion question = new AuditQuestion(Set.of(EventCategory.ACLS), "orders", "", "", "ann", "",
                "",
                new Period(Optional.empty(), Optional.empty()));

        assertThat(question.matches(change("ann", "Various", AuditResource.CLUSTER))).isTrue();
        assertThat(question.matches(AuditEntry.of(Kind.CHANGE, new AuditActor("", ""), "Various",
                AuditResource.CLUSTER))).isTrue();
        assertThat(question.matches(change("bob", "Various", AuditResource.CLUSTER))).isFalse();
    }

    @Test
    void aPeriodTakesNoOffsetsAndIsNotReversed() {
        assertThatThrownBy(() -> Period.of(new Position.AtOffset(30), null))
                .hasMessageContaining("such as 30d");
        assertThatThrownBy(() -> Period.of(new Position.AtTime(2), new Position.AtTime(1)))
                .hasMessageContaining("ends before it begins");
    }
}
