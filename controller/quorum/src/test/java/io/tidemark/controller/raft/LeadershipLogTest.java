package io.tidemark.controller.raft;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.entity.LeaderChangeContext;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.RaftError;
import io.tidemark.common.config.Voter;
import io.tidemark.sim.LoggedLines;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class LeadershipLogTest {
    private static final int SELF = 3;

    @RegisterExtension
    final LoggedLines lines = new LoggedLines(LeadershipLog.class);

    private final List<Runnable> timers = new ArrayList<>();
    private final LeadershipLog log = new LeadershipLog(SELF, (_, task) -> timers.add(task));

    private static PeerId peer(int node) {
        return RaftSettings.peer(new Voter(node, "h", 7 + node));
    }

    private static LeaderChangeContext leader(int node, long term) {
        return new LeaderChangeContext(peer(node), term, new Status(RaftError.ERAFTTIMEDOUT, "silent"));
    }

    @Test
    void aChangeOfTheLeaderIsOneLine() {
        log.onStartFollowing(leader(2, 5));
        log.onStopFollowing(leader(2, 5));
        log.onStartFollowing(leader(2, 5));
        log.onStopFollowing(leader(2, 5));
        log.onStartFollowing(leader(1, 6));
        timers.forEach(Runnable::run);
        assertThat(lines.messages()).containsExactly("Controller 2 is the leader of term 5",
                "Controller 1 is the leader of term 6");
    }

    @Test
    void aQuorumWithoutALeaderIsLoggedOnceWithTheReason() {
        log.onStopFollowing(leader(2, 5));
        timers.forEach(Runnable::run);
        assertThat(lines.messages()).containsExactly(
                "This controller has had no leader for 2000 ms, since controller 2 of term 5 was lost: silent");
    }

    @Test
    void aControllerWithoutAVoteNeedsNoLeader() {
        log.onConfigurationCommitted(new Configuration(List.of(peer(1), peer(2))));
        log.onStopFollowing(leader(2, 5));
        timers.forEach(Runnable::run);
        assertThat(lines.messages()).containsExactly("The voters are [1, 2]");
    }

    @Test
    void aControllerThatStopsNeedsNoLeader() {
        log.onStopping();
        log.onStopFollowing(leader(2, 5));
        timers.forEach(Runnable::run);
        assertThat(lines.messages()).isEmpty();
    }

    @Test
    void aLeaderThatStepsDownLogsWhy() {
        log.onLeaderStop(6, new Status(RaftError.ERAFTTIMEDOUT, "Majority of the group dies"));
        log.onLeaderStart();
        timers.forEach(Runnable::run);
        assertThat(lines.messages())
                .containsExactly("Lost the leadership of term 6: Majority of the group dies");
    }

    @Test
    void votersAreLoggedWhenTheyChange() {
        log.onConfigurationCommitted(new Configuration(List.of(peer(3), peer(1))));
        log.onConfigurationCommitted(new Configuration(List.of(peer(1), peer(3))));
        log.onConfigurationCommitted(new Configuration(List.of(peer(1))));
        assertThat(lines.messages()).containsExactly(
                "The voters are [1, 3]", "The voters are [1]");
    }
}
