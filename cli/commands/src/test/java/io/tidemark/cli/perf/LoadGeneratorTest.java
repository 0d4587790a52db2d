package io.tidemark.cli.perf;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.cli.perf.LoadGenerator.Load;
import io.tidemark.cli.perf.LoadGenerator.Source;
import io.tidemark.sim.SimulatedClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;

class LoadGeneratorTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final SimulatedClock clock = new SimulatedClock();
    private final EarlyEnd end = new EarlyEnd();
    private final LatencyMeter meter = new LatencyMeter();
    private final MockProducer<byte[], byte[]> producer = new MockProducer<>(true, null,
            new ByteArraySerializer(),
            new ByteArraySerializer());

    @Test
    void aRecordThatIsSentLateHasTheDelayInItsLatency() {
        // A hundred records a second; the third blocks for 50 ms, which delays those after it.
        run(new Load(8, MINUTE, Pace.perSecond(100)), (number, dueNanos) -> {
            clock.advanceNanos(Math.max(0, dueNanos - clock.monotonicNanos()));
            if (number == 2)
                clock.advanceMs(50);
            return record();
        });
        Quantiles latency = meter.total();
        assertThat(latency.count()).isEqualTo(8);
        assertThat(latency.maxMs()).isCloseTo(50, within(1));
        assertThat(latency.p50Ms()).isCloseTo(10, within(1)); // 0, 0, 50, 40, 30, 20, 10, 0
    }

    @Test
    void theRunEndsAfterItsDuration() {
        run(new Load(Long.MAX_VALUE, Duration.ofSeconds(2), Pace.UNLIMITED), (_, _) -> {
            clock.advanceMs(250);
            return record();
        });
        assertThat(producer.history()).hasSize(8);
    }

    @Test
    void theFirstFailureEndsTheRunAndIsKept() {
        TimeoutException failure = new TimeoutException("first");
        run(new Load(100, MINUTE, Pace.UNLIMITED), (number, _) -> {
            producer.sendException = number == 3 ? failure : null;
            return record();
        });
        assertThat(end.failure()).isSameAs(failure);
        assertThat(producer.history()).hasSize(3);
    }

    @Test
    void producersShareTheRecordsAndThePace() {
        Load load = new Load(10, MINUTE, Pace.perSecond(1_000));
        List<Long> shares = new ArrayList<>();
        for (int producer = 0; producer < 3; producer++)
            shares.add(load.share(producer, 3).records());
        assertThat(shares).containsExactly(4L, 3L, 3L);
        assertThat(load.share(0, 3).pace().dueNanos(5, 0, 0)).isEqualTo(15_000_000);
    }

    private void run(Load load, Source source) {
        new LoadGenerator(producer, source, end, clock).run(load, meter);
    }

    private static ProducerRecord<byte[], byte[]> record() {
        return new ProducerRecord<>("t", new byte[1]);
    }

    private static org.assertj.core.data.Offset<Double> within(double ms) {
        return org.assertj.core.data.Offset.offset(ms);
    }
}
