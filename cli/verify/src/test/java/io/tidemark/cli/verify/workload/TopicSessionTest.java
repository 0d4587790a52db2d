package io.tidemark.cli.verify.workload;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class TopicSessionTest {
    @Test
    void aMoveKeepsAtLeastTwoReplicas() {
        assertThat(TopicSession.chooseReplicas(List.of(3, 1, 2), true)).containsExactly(3, 1, 2);
        assertThat(TopicSession.chooseReplicas(List.of(3, 1, 2), false)).containsExactly(3, 1);
        assertThat(TopicSession.chooseReplicas(List.of(3, 1), true)).containsExactly(3, 1);
        assertThat(TopicSession.chooseReplicas(List.of(3), false)).isEmpty();
    }
}
