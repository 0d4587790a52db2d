package io.tidemark.common.id;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.apache.kafka.common.internals.Topic;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AutomaticLetterTopicTest {
    /** Stored letters are found by this name, so it must never change. */
    @Test
    void theNameHasTheSourceAndTheGroup() {
        assertThat(AutomaticLetterTopic.of("orders", "billing").name())
                .isEqualTo("dlq.orders.billing--0c95c7ec");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 189, 190, 191, 249})
    void eachSourceAndGroupHaveAValidNameOfTheirOwnThatLeadsBackToTheSource(int length) {
        NavigableSet<String> sources = new TreeSet<>(List.of("x.".repeat(125).substring(0, length - 1) + "a",
                "x.".repeat(125).substring(0, length - 1) + "b"));
        NavigableSet<String> names = new TreeSet<>();
        for (String source : sources) {
            for (String group : List.of("", "a.b", "a/b", "a_b", "\u00e4 \ud83d\ude00", "g".repeat(999) + 1,
                    "g".repeat(999) + 2)) {
                String name = AutomaticLetterTopic.of(source, group).name();
                assertThat(Topic.isValid(name) && names.add(Topic.unifyCollisionChars(name))).as(name)
                        .isTrue();
                assertThat(AutomaticLetterTopic.parse(name).orElseThrow().source(sources)).contains(source);
            }
        }
    }

    @Test
    void aTopicWithTheAbbreviationAsItsNameIsNotTheSource() {
        AutomaticLetterTopic letters = AutomaticLetterTopic.of("x".repeat(200), "g");
        assertThat(letters.source(new TreeSet<>(List.of(letters.sourcePart())))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"orders", "dlq.orders", "dlq.orders.billing", "dlq.orders.billing-12345678"})
    void topicsOfUsersAreNotAutomatic(String name) {
        assertThat(AutomaticLetterTopic.parse(name)).isEmpty();
    }
}
