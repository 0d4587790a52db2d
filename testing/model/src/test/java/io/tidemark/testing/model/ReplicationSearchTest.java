package io.tidemark.testing.model;

import static io.tidemark.testing.model.cluster.Disturbance.BLACKOUT;
import static io.tidemark.testing.model.cluster.Disturbance.FENCING;
import static io.tidemark.testing.model.cluster.Disturbance.KILL;
import static io.tidemark.testing.model.cluster.Disturbance.LAG;
import static io.tidemark.testing.model.cluster.Disturbance.LATE_FETCH;
import static io.tidemark.testing.model.cluster.Disturbance.LATE_PROPOSAL;
import static io.tidemark.testing.model.cluster.Disturbance.MIN_INSYNC_CHANGE;
import static io.tidemark.testing.model.cluster.Disturbance.POWER_FAILURE;
import static io.tidemark.testing.model.cluster.Disturbance.PREFERRED_ELECTION;
import static io.tidemark.testing.model.cluster.Disturbance.REASSIGNMENT;
import static io.tidemark.testing.model.cluster.Disturbance.SHUTDOWN;
import static io.tidemark.testing.model.cluster.SearchScope.ofRecords;
import static org.assertj.core.api.Assertions.fail;
import static org.junit.jupiter.api.Named.named;

import io.tidemark.sim.QuietLogging;
import io.tidemark.sim.Seeds;
import io.tidemark.testing.model.cluster.Disturbance;
import io.tidemark.testing.model.cluster.ReplicationModel;
import io.tidemark.testing.model.cluster.SearchScope;
import io.tidemark.testing.model.search.Counterexample;
import io.tidemark.testing.model.search.ExhaustiveSearch;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The product has the properties of its replication protocol in every state of these scopes. */
@ExtendWith(QuietLogging.class)
class ReplicationSearchTest {
    /** What the heap of the campaign holds. */
    private static final int MAX_STATES = 12_000_000;

    private static final Disturbance[] ANY = {KILL, POWER_FAILURE, FENCING, SHUTDOWN, LAG, LATE_PROPOSAL,
        LATE_FETCH, MIN_INSYNC_CHANGE, PREFERRED_ELECTION};
    private static final SearchScope TWO_REPLICAS = ofRecords(1).withReplicas(List.of(1, 2),
            List.of(List.of(2, 3), List.of(1, 3), List.of(1, 2, 3)));

    private static final List<Named<SearchScope>> SMALL = List.of(
            named("one fault", ofRecords(2).then(KILL, POWER_FAILURE, FENCING, SHUTDOWN, LAG)),
            named("pipelined fetches", ofRecords(2).withResponsesInFlight(2).then(FENCING)),
            named("min.acks", ofRecords(2).withAcks(1).with("min.acks", "all").then(FENCING)),
            named("a late proposal", ofRecords(1).then(LAG).then(LATE_PROPOSAL)),
            named("another minimum", ofRecords(1).then(LAG).then(MIN_INSYNC_CHANGE)),
            named("two reassignments", TWO_REPLICAS.thenTwoOf(REASSIGNMENT)),
            named("a blackout of two replicas", TWO_REPLICAS.then(BLACKOUT)),
            named("a blackout with flushes", TWO_REPLICAS.with("flush.messages", "1").then(BLACKOUT)));

    /** Searches for two faults are divided by the first one, so that each fits into memory. */
    private static final List<Named<SearchScope>> LARGE = List.of(
            named("three records, any fault", ofRecords(3).then(ANY)),
            named("three records, two fencings", ofRecords(3).thenTwoOf(FENCING)),
            named("a kill, then any fault", ofRecords(1).then(KILL).then(ANY)),
            named("a power failure, then any fault", ofRecords(1).then(POWER_FAILURE).then(ANY)),
            named("a fencing, then any fault", ofRecords(1).then(FENCING).then(ANY)),
            named("a shutdown, then any fault", ofRecords(1).then(SHUTDOWN).then(ANY)),
            named("lag, then any fault", ofRecords(1).then(LAG).then(ANY)),
            named("another minimum or a late fetch, then any fault",
                    ofRecords(1).then(MIN_INSYNC_CHANGE, LATE_FETCH).then(ANY)),
            named("a late proposal, then a fencing",
                    ofRecords(1).then(LAG).then(LATE_PROPOSAL).then(FENCING)),
            named("a reassignment, then a fault",
                    TWO_REPLICAS.then(REASSIGNMENT).then(POWER_FAILURE, FENCING, LAG, MIN_INSYNC_CHANGE,
                            LATE_PROPOSAL)),
            named("fewer replicas",
                    ofRecords(1)
                            .withReplicas(List.of(1, 2, 3), List.of(List.of(2, 3), List.of(1, 2), List.of(3)))
                            .thenTwoOf(REASSIGNMENT)),
            named("more replicas",
                    ofRecords(1)
                            .withReplicas(List.of(1), List.of(List.of(1, 2), List.of(2, 3), List.of(1, 2, 3)))
                            .thenTwoOf(REASSIGNMENT)),
            named("a blackout of three replicas", ofRecords(1).withoutOldImages().then(BLACKOUT)));

    static Stream<Named<SearchScope>> scopes() {
        return Stream.concat(SMALL.stream(), Seeds.isCampaign("model") ? LARGE.stream() : Stream.empty())
                .filter(each -> each.getName().contains(System.getProperty("scope", "")));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("scopes")
    void allPropertiesHoldInAllStates(SearchScope scope, TestInfo test) {
        ReplicationModel model = new ReplicationModel(scope);
        ExhaustiveSearch.Verdict verdict = ExhaustiveSearch.of(model, MAX_STATES);
        Counterexample found = verdict.counterexample();
        if (found != null)
            fail(found.report());
        System.err.printf("%s: %,d states, %,d transitions, %,d reactions of brokers%n",
                test.getDisplayName(),
                verdict.states(), verdict.transitions(), model.reactions());
    }
}
