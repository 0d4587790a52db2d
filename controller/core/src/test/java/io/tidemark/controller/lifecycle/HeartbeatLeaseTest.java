package io.tidemark.controller.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.controller.call.LeaseTerms;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

/** The terms of the lease in the responses to heartbeats. */
class HeartbeatLeaseTest {
    private LifecycleFixture fixture = new LifecycleFixture();

    @Test
    void termsNameTheSessionAndTheDelayInTheControllersFile() {
        fixture = new LifecycleFixture("broker.session.timeout.ms=900", "leader.failover.delay.ms=4000");
        LeaseTerms terms = lastTerms(fixture.unfenced(1));
        assertThat(terms.sessionMs()).isEqualTo(900);
        assertThat(terms.failoverDelayMs()).isEqualTo(4_000);
    }

    @Test
    void brokerThatLostSomeLeadersNeedsTheMetadataThatShowsIt() {
        HeartbeatingBroker silent = fixture.unfenced(1);
        HeartbeatingBroker other = fixture.unfenced(2);
        long before = silenceWithOneTopicDelayed(silent);
        assertThat(fixture.partition(0).leader()).isEqualTo(2);
        silent.goOn();
        fixture.runForMs(10);

        assertThat(silent.heartbeats().getLast().isFenced()).isFalse();
        assertThat(lastTerms(silent).metadataOffset()).isGreaterThan(before).isEqualTo(fixture.endOffset());
        assertThat(lastTerms(other).metadataOffset()).isLessThan(before);
    }

    @Test
    void noMetadataSufficesUntilTheFencingIsCommitted() {
        HeartbeatingBroker silent = fixture.unfenced(1);
        fixture.unfenced(2);
        fixture.topic(new int[] {1, 2});
        fixture.controllers().quorum.commitsNothing();
        silent.hang();
        fixture.runForMs(2_000);
        silent.goOn();
        fixture.runForMs(10);

        assertThat(silent.heartbeats().getLast().isFenced()).isFalse();
        assertThat(lastTerms(silent).metadataOffset()).isGreaterThan(fixture.endOffset());
    }

    @Test
    void newControllerRequiresAllThatItsPredecessorHasDecided() {
        HeartbeatingBroker broker = fixture.unfenced(1);
        fixture.topic(new int[] {1});
        long before = fixture.endOffset();
        fixture.lead();
        fixture.runForMs(300);
        assertThat(lastTerms(broker).metadataOffset()).isBetween(before, fixture.endOffset());
    }

    /** Returns the end of the metadata before the silence. */
    private long silenceWithOneTopicDelayed(HeartbeatingBroker broker) {
        Uuid clicks = new Uuid(47, 11);
        fixture.topic(new int[] {1, 2});
        fixture.write(
                List.of(Events.topic(clicks, "clicks"), Events.created(Events.partition(clicks, 0, 1, 2)),
                        Events.config(ConfigResourceType.TOPIC, "clicks",
                                Map.of("leader.failover.delay.ms", "7000"))));
        long before = fixture.endOffset();
        broker.hang();
        fixture.runForMs(2_000);
        return before;
    }

    private static LeaseTerms lastTerms(HeartbeatingBroker broker) {
        return LeaseTerms.read(broker.heartbeats().getLast());
    }
}
