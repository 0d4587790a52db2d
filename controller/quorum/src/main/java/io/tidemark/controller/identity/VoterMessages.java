package io.tidemark.controller.identity;

import io.tidemark.common.config.Voter;
import io.tidemark.controller.call.VoterAddress;
import io.tidemark.controller.client.ReportedVoters;
import java.util.List;
import java.util.Optional;

/** Converts the addresses and names of voters to and from their protobuf form. */
public final class VoterMessages {
    private static final int MAX_PORT = 65_535;

    private VoterMessages() {}

    static VoterAddress of(Voter voter) {
        return VoterAddress.newBuilder().setNodeId(voter.nodeId()).setHost(voter.host()).setPort(voter.port())
                .build();
    }

    /** Returns empty for a field that is absent or invalid. */
    public static Optional<Voter> toVoter(VoterAddress message) {
        boolean isValid = message.getNodeId() >= 0 && !message.getHost().isEmpty() && message.getPort() > 0
                && message.getPort() <= MAX_PORT;
        return isValid ? Optional.of(new Voter(message.getNodeId(), message.getHost(), message.getPort()))
                : Optional.empty();
    }

    /** Returns the valid ones, up to {@link ReportedVoters#MAX_VOTERS}. */
    static List<Voter> toVoters(List<VoterAddress> messages) {
        return messages.stream().limit(ReportedVoters.MAX_VOTERS).flatMap(each -> toVoter(each).stream())
                .toList();
    }
}
