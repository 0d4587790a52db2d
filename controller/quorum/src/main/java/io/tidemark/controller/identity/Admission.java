package io.tidemark.controller.identity;

import io.tidemark.controller.call.CallStatus;
import io.tidemark.controller.call.DirectoryIds;
import io.tidemark.controller.call.HelloResponse;
import io.tidemark.controller.call.VoterAddress;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a controller that starts without a log may join the quorum, from the responses of the other voters.
 * A voter that was wiped cannot distinguish itself from a new one; only the others can.
 */
public final class Admission {
    /** The decision. */
    public sealed interface Verdict {
        /**
         * A majority of the voters has no log either: the cluster is being formed, and this node is one of its voters.
         */
        record FormCluster() implements Verdict {}

        /**
         * A cluster exists and does not know this node: it starts as an observer until it is added as a voter.
         *
         * @param clusterId the id of that cluster
         */
        record JoinAsObserver(String clusterId) implements Verdict {}

        /**
         * The cluster knows this node by another directory: it must not start.
         *
         * @param known the id of that directory
         */
        record LogMissing(Uuid known) implements Verdict {}

        /** The cluster refuses this node: it must not start. */
        record Refused(String why) implements Verdict {}

        /** Too few voters have responded: they must be queried again. */
        record Unknown() implements Verdict {}
    }

    private Admission() {}

    /**
     * Decides from the responses. The active controller's response about this node takes precedence over the others',
     * which may not have replicated its removal or addition yet; without the active controller, a single response that
     * knows another directory is enough to refuse the start.
     *
     * @param self this node's id and directory
     * @param voters the voters of this node's file, including itself
     * @param answers the responses of the other voters by their node ids
     */
    public static Verdict decide(ControllerIdentity self, Set<Integer> voters,
            Map<Integer, HelloResponse> answers) {
        HelloResponse active = active(answers.values());
        for (HelloResponse answer : answers.values()) {
            boolean knowsAnother = knowsAnother(self, answer);
            if (knowsAnother && active != null && !knowsAnother(self, active))
                continue;
            if (knowsAnother)
                return new Verdict.LogMissing(DirectoryIds.toUuid(answer.getKnownDirectoryId()));
            if (answer.getStatus() == CallStatus.REFUSED)
                return new Verdict.Refused(answer.getRefusal());
        }
        boolean isFormed = answers.values().stream().anyMatch(each -> !each.getClusterId().isEmpty());
        if (isFormed)
            return active != null && hasMajorityResponded(self.nodeId(), voters, active, answers.keySet())
                    ? new Verdict.JoinAsObserver(active.getClusterId())
                    : new Verdict.Unknown();
        return isMajority(answers.size() + 1, voters.size()) ? new Verdict.FormCluster()
                : new Verdict.Unknown();
    }

    /** Whether a majority of the current voters has responded; this node's file may name others. */
    private static boolean hasMajorityResponded(int self, Set<Integer> fileVoters, HelloResponse active,
            Set<Integer> answered) {
        Set<Integer> others = active.getVotersCount() == 0 ? new HashSet<>(fileVoters)
                : active.getVotersList().stream().map(VoterAddress::getNodeId)
                        .collect(Collectors.toCollection(HashSet::new));
        others.remove(self);
        return isMajority((int) others.stream().filter(answered::contains).count(), others.size());
    }

    private static boolean knowsAnother(ControllerIdentity self, HelloResponse answer) {
        Uuid known = DirectoryIds.toUuid(answer.getKnownDirectoryId());
        return !known.equals(Uuid.ZERO_UUID) && !known.equals(self.directoryId());
    }

    /**
     * The response of the active controller: it reports itself as active, and no other response has a later epoch. A
     * deposed controller that is isolated is excluded thereby.
     */
    private static @Nullable HelloResponse active(Collection<HelloResponse> answers) {
        HelloResponse found = null;
        int lastEpoch = 0;
        for (HelloResponse answer : answers) {
            int epoch = answer.getActiveController().getEpoch();
            boolean reportsItself = !answer.getClusterId().isEmpty()
                    && answer.getActiveController().getNodeId() == answer.getNodeId();
            if (epoch > lastEpoch)
                found = reportsItself ? answer : null;
            else if (epoch == lastEpoch && epoch > 0 && reportsItself)
                found = answer;
            lastEpoch = Math.max(lastEpoch, epoch);
        }
        return found;
    }

    private static boolean isMajority(int count, int of) {
        return count > of / 2;
    }
}
