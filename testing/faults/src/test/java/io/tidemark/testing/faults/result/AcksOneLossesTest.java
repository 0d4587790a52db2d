package io.tidemark.testing.faults.result;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.cli.verify.check.Anomaly;
import io.tidemark.cli.verify.check.CheckResult;
import io.tidemark.cli.verify.check.CheckResult.Finding;
import io.tidemark.cli.verify.check.Rule;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class AcksOneLossesTest {
    private static CheckResult allowing(Rule rule) {
        Anomaly example = new Anomaly(rule, false, "orders-0", "It has happened.", List.of());
        return new CheckResult(9, 9, 9, List.of(new Finding(rule, 1, 2, List.of(example))), List.of(),
                List.of());
    }

    @ParameterizedTest
    @EnumSource(names = {"LOST_WRITE", "UNSEEN", "INCONSISTENT_OFFSETS"})
    void aLossThatTheAcksAllowBreaksAPromise(Rule rule) {
        CheckResult result = AcksOneLosses.asFaults(allowing(rule));

        assertThat(result.faults()).isEqualTo(3);
        assertThat(result.findings().getFirst().allowed()).isZero();
        assertThat(result.findings().getFirst().examples()).singleElement().matches(Anomaly::isFault);
    }

    @Test
    void aProducerWithoutIdempotenceMayStillWriteARecordTwice() {
        assertThat(AcksOneLosses.asFaults(allowing(Rule.DUPLICATE))).isEqualTo(allowing(Rule.DUPLICATE));
    }
}
