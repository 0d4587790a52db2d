package io.tidemark.broker.deleted;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.api.AuditDraft;
import io.tidemark.common.audit.AuditActor;
import io.tidemark.common.audit.AuditEntry.Result;
import io.tidemark.common.status.DeletedTopicsPart;
import io.tidemark.common.status.DeletedTopicsRequest;
import io.tidemark.common.status.DeletedTopicsResponse;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeletedTopicAuditTest {
    @ParameterizedTest
    @CsvSource({"'', false, SUCCESS", "The name is taken., false, FAILURE", "No answer., true, UNKNOWN"})
    void anUndeleteHasTheOutcomeOfItsResponse(String error, boolean isUnknown, Result expected) {
        AuditDraft draft = DeletedTopicAccess
                .auditEvents(DeletedTopicsRequest.newBuilder().setTopic("a").setUndeleteAs("b").build())
                .findAny().orElseThrow();
        DeletedTopicsPart result = DeletedTopicsPart.newBuilder()
                .setDeletedTopics(
                        DeletedTopicsResponse.newBuilder().setError(error).setOutcomeUnknown(isUnknown))
                .build();

        assertThat(draft.withErrors(DeletedTopicAccess.errors(result).toList())
                .by(AuditActor.CLUSTER, "ChangeDeletedTopic").outcome()).isEqualTo(expected);
    }
}
