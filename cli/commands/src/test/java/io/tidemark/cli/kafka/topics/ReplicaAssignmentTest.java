package io.tidemark.cli.kafka.topics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.admin.CommandException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReplicaAssignmentTest {
    @Test
    void eachPartitionHasItsBrokersInOrder() throws Exception {
        ReplicaAssignment assignment = ReplicaAssignment.parse("1:2, 3:1");
        assertThat(assignment.byPartition()).isEqualTo(Map.of(0, List.of(1, 2), 1, List.of(3, 1)));
    }

    @Test
    void onlyTheBrokersOfNewPartitionsAreAdded() throws Exception {
        ReplicaAssignment assignment = ReplicaAssignment.parse("1,2,3");
        assertThat(assignment.from(2)).isEqualTo(List.of(List.of(3)));
        assertThat(assignment.from(5)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "1:", "a", "1:1", "1:2,3", "1,,2"})
    void anAssignmentThatCannotBeMeantIsRefused(String text) {
        assertThatThrownBy(() -> ReplicaAssignment.parse(text)).isInstanceOf(CommandException.class);
    }
}
