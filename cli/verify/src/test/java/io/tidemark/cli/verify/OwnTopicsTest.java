package io.tidemark.cli.verify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.admin.CommandException;
import org.apache.kafka.common.errors.GroupNotEmptyException;
import org.junit.jupiter.api.Test;

class OwnTopicsTest {
    private boolean hasMember = true;
    private boolean isDeleted;
    private int attempts;

    private void deleteGroup() throws CommandException {
        attempts++;
        if (hasMember)
            throw new CommandException("not empty", new GroupNotEmptyException("not empty"));
        isDeleted = true;
    }

    @Test
    void aGroupIsDeletedIfItsLastMemberLeavesBeforeItIsRemoved() throws Exception {
        OwnTopics.deleteGroup(this::deleteGroup, () -> {
            hasMember = false;
            throw new CommandException("no members", new IllegalArgumentException("no members"));
        });

        assertThat(isDeleted).isTrue();
    }

    @Test
    void aGroupWhoseMembersReturnIsReported() {
        assertThatThrownBy(() -> OwnTopics.deleteGroup(this::deleteGroup, () -> {}))
                .hasCauseInstanceOf(GroupNotEmptyException.class);
        assertThat(attempts).isEqualTo(OwnTopics.MAX_ATTEMPTS);
    }
}
