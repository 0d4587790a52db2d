package io.tidemark.testing.model;

import static io.tidemark.testing.model.cluster.Disturbance.BLACKOUT;
import static io.tidemark.testing.model.cluster.Disturbance.FENCING;
import static io.tidemark.testing.model.cluster.Disturbance.FLUSH_CHANGE;
import static io.tidemark.testing.model.cluster.Disturbance.KILL;
import static io.tidemark.testing.model.cluster.Disturbance.LAG;
import static io.tidemark.testing.model.cluster.Disturbance.LATE_FETCH;
import static io.tidemark.testing.model.cluster.Disturbance.LATE_PROPOSAL;
import static io.tidemark.testing.model.cluster.Disturbance.MIN_INSYNC_CHANGE;
import static io.tidemark.testing.model.cluster.Disturbance.POWER_FAILURE;
import static io.tidemark.testing.model.cluster.Disturbance.PREFERRED_ELECTION;
import static io.tidemark.testing.model.cluster.Disturbance.REASSIGNMENT;
import static io.tidemark.testing.model.cluster.Disturbance.SHUTDOWN;
import static io.tidemark.testing.model.cluster.SearchScope.optedOut;
import static io.tidemark.testing.model.cluster.SearchScope.synced;
import static org.assertj.core.api.Assertions.fail;
import static org.junit.jupiter.api.Named.named;

import io.tidemark.sim.Campaign;
import io.tidemark.sim.QuietLogging;
import io.tidemark.testing.model.cluster.Disturbance;
import io.tidemark.testing.model.cluster.ReplicationModel;
import io.tidemark.testing.model.cluster.SearchScope;
import io.tidemark.testing.model.search.Counterexample;
import io.tidemark.testing.model.search.ExhaustiveSearch;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The product has the properties of its replication protocol in every state of these scopes. */
@Tag(Campaign.SIMULATIONS)
@ExtendWith(QuietLogging.class)
class ReplicationSearchTest {
    /** What the heap of the campaign holds. */
    private static final int MAX_STATES = 12_000_000;

    private static final Disturbance[] ANY = {KILL, POWER_FAILURE, FENCING, SHUTDOWN, LAG, LATE_PROPOSAL,
        LATE_FETCH, MIN_INSYNC_CHANGE, PREFERRED_ELECTION};
    private static final SearchScope TWO_REPLICAS = optedOut(1).withReplicas(List.of(1, 2),
            List.of(List.of(2, 3), List.of(1, 3), List.of(1, 2, 3)));
    /** One replica alone can commit, so the logs can diverge. */
    private static final SearchScope SYNCED_PAIR = synced(2).withTwoReplicas().withMinInsync(1);
    private static final SearchScope SYNCS_END = synced(1).withTwoReplicas().then(FLUSH_CHANGE);

    private static final List<Named<SearchScope>> SMALL = List.of(
            named("one fault", optedOut(1).then(KILL, POWER_FAILURE, FENCING, SHUTDOWN, LAG)),
            named("min.acks", optedOut(2).withAcks(1).withMinAcks("all").then(FENCING)),
            named("a late proposal", optedOut(1).then(LAG).then(LATE_PROPOSAL)),
            named("another minimum", optedOut(1).then(LAG).then(MIN_INSYNC_CHANGE)),
            named("two reassignments", TWO_REPLICAS.thenTwoOf(REASSIGNMENT)),
            named("a blackout of two replicas", TWO_REPLICAS.then(BLACKOUT)),
            named("staged writes", optedOut(1).withTwoReplicas().withStagedWrites().then(KILL)));

    private static final List<Named<SearchScope>> SMALL_SYNCED = List.of(
            named("synced: a crash or a fencing", synced(1).then(KILL, POWER_FAILURE, FENCING)),
            named("synced: a blackout of two replicas", synced(1).withTwoReplicas().then(BLACKOUT)),
            named("synced: pipelined fetches", SYNCED_PAIR.withResponsesInFlight(1).then(FENCING)),
            named("synced: staged writes",
                    synced(1).withTwoReplicas().withMinInsync(1).withStagedWrites().then(KILL, FENCING)),
            named("synced: acks=1", synced(1).withTwoReplicas().withAcks(1).then(FENCING)),
            named("synced: acks=1 with min.acks=0",
                    synced(1).withTwoReplicas().withAcks(1).withMinAcks("0").then(KILL, POWER_FAILURE)),
            named("mixed: syncs end", SYNCS_END.then(POWER_FAILURE)),
            named("mixed: syncs begin", optedOut(1).withTwoReplicas().then(FLUSH_CHANGE).then(POWER_FAILURE)),
            named("mixed: one of two brokers syncs",
                    synced(1).withTwoReplicas().withOptedOutBrokers(2).then(BLACKOUT)));

    /** Searches for two faults are divided by the first one, so that each fits into memory. */
    private static final List<Named<SearchScope>> LARGE = List.of(
            named("pipelined fetches", optedOut(2).withResponsesInFlight(2).then(FENCING)),
            named("three records, any fault", optedOut(3).then(ANY)),
            named("three records, two fencings", optedOut(3).thenTwoOf(FENCING)),
            named("a kill, then any fault", optedOut(1).then(KILL).then(ANY)),
            named("a power failure, then any fault", optedOut(1).then(POWER_FAILURE).then(ANY)),
            named("a fencing, then any fault", optedOut(1).then(FENCING).then(ANY)),
            named("a shutdown, then any fault", optedOut(1).then(SHUTDOWN).then(ANY)),
            named("lag, then any fault", optedOut(1).then(LAG).then(ANY)),
            named("another minimum or a late fetch, then any fault",
                    optedOut(1).then(MIN_INSYNC_CHANGE, LATE_FETCH).then(ANY)),
            named("a late proposal, then a fencing",
                    optedOut(1).then(LAG).then(LATE_PROPOSAL).then(FENCING)),
            named("a reassignment, then a fault",
                    TWO_REPLICAS.then(REASSIGNMENT).then(POWER_FAILURE, FENCING, LAG, MIN_INSYNC_CHANGE,
                            LATE_PROPOSAL)),
            named("fewer replicas",
                    optedOut(1)
                            .withReplicas(List.of(1, 2, 3), List.of(List.of(2, 3), List.of(1, 2), List.of(3)))
                            .thenTwoOf(REASSIGNMENT)),
            named("more replicas",
                    optedOut(1)
                            .withReplicas(List.of(1), List.of(List.of(1, 2), List.of(2, 3), List.of(1, 2, 3)))
                            .thenTwoOf(REASSIGNMENT)),
            named("a blackout of three replicas", optedOut(1).withoutOldImages().then(BLACKOUT)));

    private static final List<Named<SearchScope>> LARGE_SYNCED = List.of(
            named("synced: two records, one fault",
                    synced(2).then(KILL, POWER_FAILURE, FENCING, SHUTDOWN, LAG)),
            named("synced: lag, then a power failure", synced(1).then(LAG).then(POWER_FAILURE)),
            named("synced: a blackout of three replicas", synced(1).withoutOldImages().then(BLACKOUT)),
            named("synced: three replicas that pipeline",
                    synced(1).withResponsesInFlight(1).then(POWER_FAILURE)),
            named("synced: two records and a blackout", synced(2).withTwoReplicas().then(BLACKOUT)),
            named("synced: a fencing, then a power failure", SYNCED_PAIR.then(FENCING).then(POWER_FAILURE)),
            named("synced: two staged records", SYNCED_PAIR.withStagedWrites().then(KILL, FENCING)),
            named("synced: staged and pipelined",
                    SYNCED_PAIR.withResponsesInFlight(1).withStagedWrites().then(FENCING)),
            named("synced: a reassignment, then a power failure",
                    synced(1).withReplicas(TWO_REPLICAS.replicas(), TWO_REPLICAS.targets()).then(REASSIGNMENT)
                            .then(POWER_FAILURE)),
            named("mixed: a blackout", SYNCS_END.then(BLACKOUT)),
            named("mixed: pipelined fetches", SYNCS_END.withResponsesInFlight(1).then(POWER_FAILURE)),
            named("mixed: two changes", SYNCS_END.then(FLUSH_CHANGE).then(POWER_FAILURE)),
            named("mixed: a kill before the power failure", SYNCS_END.then(KILL).then(POWER_FAILURE)));

    static Stream<Named<SearchScope>> scopes() {
        Stream<List<Named<SearchScope>>> large = Campaign.isRunning() ? Stream.of(LARGE, LARGE_SYNCED)
                : Stream.empty();
        return Stream.concat(Stream.of(SMALL, SMALL_SYNCED), large).flatMap(List::stream)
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
