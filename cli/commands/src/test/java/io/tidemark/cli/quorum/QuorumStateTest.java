package io.tidemark.cli.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.cli.quorum.QuorumState.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class QuorumStateTest {
    /** Voters from 1 on, the given ones without contact. */
    private static QuorumState voters(int count, Integer... absent) {
        List<Member> members = new ArrayList<>();
        for (int id = 1; id <= count; id++)
            members.add(new Member(id, true, 0,
                    OptionalLong.of(List.of(absent).contains(id) ? QuorumState.CONTACT_MS + 1 : 0),
                    new Uuid(id, id), ""));
        members.add(new Member(count + 1, false, 0, OptionalLong.of(0), Uuid.ZERO_UUID, ""));
        return new QuorumState(1, 1, 1, members);
    }

    private static void remove(QuorumState quorum, int id) throws Exception {
        quorum.requireMajorityWithout(quorum.voter(id).orElseThrow());
    }

    @Test
    void aVoterIsOnlyRemovedIfTheOthersCanDecide() {
        assertThatCode(() -> remove(voters(3), 2)).doesNotThrowAnyException();
        assertThatCode(() -> remove(voters(3, 3), 3)).as("the lost one").doesNotThrowAnyException();
        assertThatThrownBy(() -> remove(voters(3, 3), 2))
                .hasMessage("Without controller 2 only 1 of 2 voters would be "
                        + "in contact, and 2 have to agree; start controller 3 first");
        assertThatThrownBy(() -> remove(voters(1), 1)).hasMessageContaining("is the only voter");
        assertThatCode(() -> remove(voters(2), 2)).doesNotThrowAnyException();
    }

    @Test
    void failuresAreCountedAgainstTheMajority() {
        assertThat(voters(3).mayFail()).isEqualTo(1);
        assertThat(voters(4).mayFail()).isEqualTo(1);
        assertThat(voters(5, 2).mayFail()).isEqualTo(1);
        assertThat(voters(3, 2).mayFail()).isZero();
        assertThat(QuorumState.tolerance(1)).isEqualTo("1 voter, of which 1 must agree: 0 may fail");
        assertThat(QuorumState.tolerance(5)).isEqualTo("5 voters, of which 3 must agree: 2 may fail");
    }
}
