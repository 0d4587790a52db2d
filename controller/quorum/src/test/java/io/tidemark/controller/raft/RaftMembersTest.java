package io.tidemark.controller.raft;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.error.RaftError;
import io.tidemark.common.config.Voter;
import io.tidemark.controller.membership.QuorumMembers.Change;
import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RaftMembersTest {
    private static final Voter NEW = new Voter(4, "127.0.0.1", 9093);

    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private final List<Change> changes = new ArrayList<>();
    private int attempts;

    @Test
    void aVoterThatIsSlowAtFirstIsAddedByOneRequest() {
        assertThat(add(3)).containsExactly(new Change.Done());
        assertThat(attempts).isEqualTo(4);
    }

    @Test
    void aVoterThatNeverCatchesUpIsGivenUp() {
        assertThat(add(Integer.MAX_VALUE)).containsExactly(new Change.Failed("failed to catch up"));
        assertThat(attempts).isEqualTo(RaftMembers.CATCH_UP_ATTEMPTS);
    }

    /** Adds a voter that fails to catch up a number of times, and returns the reported results. */
    private List<Change> add(int failures) {
        Node node = (Node) Proxy.newProxyInstance(Node.class.getClassLoader(), new Class<?>[] {Node.class},
                (_, method, arguments) -> {
                    if (method.getName().equals("addPeer"))
                        ((Closure) arguments[1]).run(attempts++ < failures
                                ? new Status(RaftError.ECATCHUP, "failed to catch up")
                                : Status.OK());
                    return null;
                });
        SimulatedShard shard = scheduler.shard("controller");
        RaftMembers members = new RaftMembers(node, shard, Runnable::run, scheduler.clock(), () -> 0,
                name -> name);
        shard.execute(() -> members.add(NEW, changes::add));
        scheduler.runUntil("the change ends", () -> !changes.isEmpty(), 60_000, 100_000);
        return changes;
    }
}
