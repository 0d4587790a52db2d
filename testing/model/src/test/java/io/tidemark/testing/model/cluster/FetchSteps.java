package io.tidemark.testing.model.cluster;

import io.tidemark.replication.request.FetchPosition;
import io.tidemark.replication.request.FetchReader;
import io.tidemark.replication.request.PartitionFetch;
import io.tidemark.testing.model.broker.BrokerInput.FetchArrives;
import io.tidemark.testing.model.broker.BrokerInput.RecordsArrive;
import io.tidemark.testing.model.broker.BrokerView;
import io.tidemark.testing.model.broker.BrokerView.KnownPosition;
import io.tidemark.testing.model.broker.FetchAnswer;
import io.tidemark.testing.model.cluster.LateRequest.LateFetch;
import io.tidemark.testing.model.cluster.ModelNode.ResponseInFlight;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.protocol.Errors;

/** The fetches of one follower. */
record FetchSteps(SearchScope scope, ModelState state, PossibleSteps steps, int id) {
    /** A response has at least one batch, however small the limit is. */
    private static final int ONE_RECORD = 1;

    void add() {
        List<ResponseInFlight> responses = state.node(id).responses();
        if (!responses.isEmpty())
            steps.progress(this::receive, "Broker %d receives its oldest response in flight.", id);
        FetchPosition position = state.view(id).reportedPosition();
        if (position == null)
            return;
        int leader = position.leader();
        if (state.view(id).replica().position() != null)
            addPlainFetches(position);
        steps.choice(next -> next.deliver(leader, new FetchArrives(fetchOf(position, ONE_RECORD), true)),
                "Broker %d fetches from broker %d, and the response is lost.", id, leader);
        if (responses.size() < scope.responsesInFlight())
            steps.choice(next -> sendAhead(next, position),
                    "Broker %d answers a pipelined fetch of broker %d.", leader, id);
        steps.fault(Disturbance.LATE_FETCH,
                next -> next.addLate(new LateFetch(id, leader, fetchOf(position, ONE_RECORD))),
                "A fetch of broker %d is delayed.", id);
    }

    private void addPlainFetches(FetchPosition position) {
        int leader = position.leader();
        steps.progress(next -> copy(next, position, ONE_RECORD), "Broker %d fetches from broker %d.", id,
                leader);
        if (state.view(leader).log().size() > position.fetchOffset() + 1)
            steps.choice(next -> copy(next, position, Integer.MAX_VALUE),
                    "Broker %d fetches all that it lacks from broker %d.", id, leader);
    }

    private void copy(NextState next, FetchPosition position, int maxBytes) {
        next.deliver(id, new RecordsArrive(position, ask(next, position, fetchOf(position, maxBytes))));
    }

    /** A fetch session does not report a position again that the leader has accepted. */
    private FetchAnswer ask(NextState next, FetchPosition position, PartitionFetch fetch) {
        Map<Integer, KnownPosition> known = state.view(position.leader()).replica().followers();
        boolean isNew = known == null
                || !new KnownPosition(state.view(id).process().epoch(), position.fetchOffset())
                        .equals(known.get(id));
        return Objects
                .requireNonNull(next.deliver(position.leader(), new FetchArrives(fetch, isNew)).fetched());
    }

    /**
     * The leader sends on from the end of what has arrived or is in flight, whether or not the follower will accept that.
     * A follower that is syncing reports a position before that.
     */
    private void sendAhead(NextState next, FetchPosition position) {
        long sendOffset = state.view(id).log().size();
        for (ResponseInFlight each : state.node(id).responses()) {
            if (each.position().leaderEpoch() == position.leaderEpoch())
                sendOffset = Math.max(sendOffset,
                        each.position().fetchOffset() + each.answer().recordCount());
        }
        FetchAnswer answer = ask(next, position, fetchOf(position, ONE_RECORD).withSendOffset(sendOffset));
        if (answer.error() != Errors.NONE || (answer.recordCount() == 0 && answer.diverging() == null))
            return;
        FetchPosition readAt = answer.diverging() != null ? position
                : new FetchPosition(position.leader(), position.leaderEpoch(), sendOffset,
                        position.lastFetchedEpoch(), position.logStartOffset(),
                        FetchReader.Follower.ALL_VERIFIED);
        next.change(id,
                node -> node.withResponses(
                        NextState.plus(node.responses(), new ResponseInFlight(readAt, answer))));
    }

    private void receive(NextState next) {
        List<ResponseInFlight> responses = state.node(id).responses();
        next.change(id, node -> node.withResponses(List.copyOf(responses.subList(1, responses.size()))));
        next.deliver(id, new RecordsArrive(responses.getFirst().position(), responses.getFirst().answer()));
    }

    private PartitionFetch fetchOf(FetchPosition position, int maxBytes) {
        BrokerView follower = state.view(id);
        return new PartitionFetch(
                new FetchReader.Follower(id, follower.process().epoch(), position.logStartOffset(),
                        FetchReader.Follower.ALL_VERIFIED),
                position.fetchOffset(), position.leaderEpoch(), position.lastFetchedEpoch(), maxBytes);
    }
}
