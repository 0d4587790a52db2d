package io.tidemark.controller.storage;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.entity.LocalStorageOutter.StablePBMeta;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.option.RaftMetaStorageOptions;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.storage.io.ProtoBufFile;
import io.tidemark.common.system.OsDisk;
import io.tidemark.sim.SimulatedClock;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class VoteStorageTest {
    private static final PeerId CANDIDATE = new PeerId("host", 9093, 2);
    private static final int TERM = 4;

    @TempDir
    Path root = Path.of("");

    private final AtomicInteger writes = new AtomicInteger();

    /** Runs a test on a node whose last entry has index 2 and term 3. */
    private void withVotes(Consumer<VoteStorage> test) {
        SegmentLogStorage log = new RaftLogHarness(OsDisk.INSTANCE, new SimulatedClock(), root).open();
        try {
            VoteStorage votes = new VoteStorage(OsDisk.INSTANCE, root, log, () -> writes::incrementAndGet);
            assertThat(votes.init(new RaftMetaStorageOptions())).isTrue();
            log.appendEntries(List.of(RaftLogHarness.noOp(1, 3), RaftLogHarness.noOp(2, 3)));
            test.accept(votes);
        } finally {
            log.shutdown();
        }
    }

    private static RequestVoteRequest request(long term, long lastIndex, long lastTerm) {
        return RequestVoteRequest.newBuilder().setServerId(CANDIDATE.toString()).setTerm(term)
                .setLastLogIndex(lastIndex).setLastLogTerm(lastTerm).buildPartial();
    }

    /** The file as JRaft reads and writes it, which release 1.0.0 relies on. */
    private ProtoBufFile jraftsFile() {
        return new ProtoBufFile(root.resolve(RaftStorage.VOTES).toString());
    }

    private static StablePBMeta voteFor(PeerId candidate) {
        return StablePBMeta.newBuilder().setTerm(TERM).setVotedfor(candidate.toString()).build();
    }

    @ParameterizedTest
    @CsvSource({"2, 1", "3, 2"})
    void theVoteTakesASecondWriteOnlyIfItGoesToAnotherCandidate(int nodeId, int expectedWrites)
            throws IOException {
        PeerId chosen = new PeerId("host", 9093, nodeId);
        withVotes(votes -> {
            votes.onVoteRequest(request(TERM, 2, 3));
            votes.setTermAndVotedFor(TERM, PeerId.emptyPeer());
            votes.setVotedFor(chosen);
        });
        assertThat(writes).hasValue(expectedWrites);
        assertThat(jraftsFile().<StablePBMeta>load()).isEqualTo(voteFor(chosen));
    }

    @ParameterizedTest
    @CsvSource({"4, 1, 3", "4, 9, 2", "3, 2, 3"})
    void noVoteIsStoredForACandidateWithAnOlderLogOrOfAnotherTerm(long term, long lastIndex, long lastTerm)
            throws IOException {
        withVotes(votes -> {
            votes.onVoteRequest(request(term, lastIndex, lastTerm));
            votes.setTermAndVotedFor(TERM, PeerId.emptyPeer());
        });
        assertThat(jraftsFile().<StablePBMeta>load()).isEqualTo(voteFor(PeerId.emptyPeer()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFileOfJraftIsRead(boolean hasVoted) throws IOException {
        PeerId vote = hasVoted ? CANDIDATE : PeerId.emptyPeer();
        jraftsFile().save(voteFor(vote), false);
        withVotes(votes -> {
            assertThat(votes.getTerm()).isEqualTo(TERM);
            assertThat(votes.getVotedFor()).isEqualTo(vote);
        });
    }
}
