package io.tidemark.common.admin.health.read;

import io.tidemark.common.admin.cluster.MetadataFreshness;
import io.tidemark.common.admin.cluster.NodeStatusResult;
import io.tidemark.common.admin.cluster.NodeStatusResult.Answered;
import io.tidemark.common.admin.health.ObservedQuorum;
import io.tidemark.common.admin.health.ObservedQuorum.Led;
import io.tidemark.common.admin.health.ObservedQuorum.Lost;
import io.tidemark.common.admin.health.ObservedQuorum.Member;
import io.tidemark.common.admin.health.ObservedQuorum.Unknown;
import io.tidemark.common.status.NodeStatusResponse;
import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.QuorumInfo.ReplicaState;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.errors.RetriableException;
import org.jspecify.annotations.Nullable;

/**
 * Determines whether the controllers have a majority. Only the active controller describes the quorum; without one the
 * request fails at its timeout, and all others on its connection wait until then. So it is not sent if the nodes' own
 * statuses show that there is none.
 */
final class QuorumReader {
    private final List<NodeStatusResponse> statuses;

    QuorumReader(Collection<NodeStatusResult> results) {
        statuses = results.stream().filter(Answered.class::isInstance).map(Answered.class::cast)
                .map(Answered::status).toList();
    }

    /** @param request asks the active controller to describe the quorum */
    ObservedQuorum read(Supplier<KafkaFuture<QuorumInfo>> request) {
        if (!statuses.isEmpty() && statuses.stream().allMatch(MetadataFreshness::hasLostControllers))
            return lost();
        try {
            return describe(request.get().get());
        } catch (ExecutionException e) {
            return undescribed(e.getCause() == null ? e : e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new Unknown("the command was stopped", false);
        }
    }

    /** Without an answer of the active controller, the nodes' last contact with it decides. */
    private ObservedQuorum undescribed(Throwable cause) {
        if (!(cause instanceof RetriableException))
            return new Unknown(String.valueOf(cause.getMessage()), false);
        Long silentMs = shortestSilenceMs();
        return silentMs == null || silentMs >= MetadataFreshness.MAX_SILENCE_MS ? lost()
                : new Unknown("the active controller did not describe them in time", true);
    }

    private Lost lost() {
        return new Lost(shortestSilenceMs(), statuses.stream().map(NodeStatusResponse::getVoterIdsList)
                .filter(each -> !each.isEmpty()).findFirst().orElse(List.of()));
    }

    private @Nullable Long shortestSilenceMs() {
        OptionalLong shortest = statuses.stream().mapToLong(NodeStatusResponse::getControllerSilentMs)
                .filter(each -> each >= 0).min();
        return shortest.isEmpty() ? null : (Long) shortest.getAsLong();
    }

    private static Led describe(QuorumInfo quorum) {
        long end = quorum.voters().stream().mapToLong(ReplicaState::logEndOffset).max().orElse(0);
        // By the active controller's clock, which is the one that measured the others.
        long nowMs = quorum.voters().stream().flatMapToLong(each -> each.lastFetchTimestamp().stream()).max()
                .orElse(0);
        return new Led(quorum.leaderId(), members(quorum, quorum.voters(), end, nowMs),
                members(quorum, quorum.observers(), end, nowMs));
    }

    private static List<Member> members(QuorumInfo quorum, List<ReplicaState> replicas, long end,
            long nowMs) {
        return replicas.stream().map(each -> {
            OptionalLong fetchedMs = each.lastFetchTimestamp();
            boolean isKnown = fetchedMs.isPresent() && fetchedMs.getAsLong() > 0;
            Long silentMs = each.replicaId() == quorum.leaderId() ? (Long) 0L
                    : isKnown ? (Long) Math.max(0, nowMs - fetchedMs.getAsLong()) : null;
            return new Member(each.replicaId(), address(quorum, each.replicaId()),
                    Math.max(0, end - each.logEndOffset()), silentMs);
        }).collect(Collectors.toList());
    }

    private static String address(QuorumInfo quorum, int id) {
        QuorumInfo.Node node = quorum.nodes().get(id);
        return node == null ? "" : node.endpoints().stream().map(each -> each.host() + ":" + each.port())
                .findFirst().orElse("");
    }
}
