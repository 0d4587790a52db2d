package io.tidemark.controller.storage;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.entity.PeerId;
import io.tidemark.controller.storage.VoteStorage.TermVote;
import io.tidemark.testing.fuzz.FuzzInput;
import io.tidemark.testing.fuzz.FuzzTarget;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;

/** A controller's term and vote: a file is refused without an exception, and always if its last byte is missing. */
public final class VoteFileFuzzer implements FuzzTarget {
    @Override
    public List<byte[]> validInputs() {
        return Stream.of(PeerId.emptyPeer(), new PeerId("node-1", 9093, 1), new PeerId("[::1]", 9093, 1))
                .map(candidate -> FuzzInput.of(new TermVote(7, candidate).encode())).toList();
    }

    @Override
    public boolean accepts(byte[] input) {
        TermVote vote = TermVote.decode(ByteBuffer.wrap(input)).orElse(null);
        if (vote == null)
            return false;
        assertThat(vote.term()).isNotNegative();
        assertThat(TermVote.decode(ByteBuffer.wrap(input, 0, input.length - 1))).isEmpty();
        return true;
    }
}
