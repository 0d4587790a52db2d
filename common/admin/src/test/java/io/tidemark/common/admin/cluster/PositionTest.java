package io.tidemark.common.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.Position.AtOffset;
import io.tidemark.common.admin.cluster.Position.AtTime;
import io.tidemark.common.admin.cluster.Position.BeforeEnd;
import io.tidemark.common.admin.cluster.Position.End;
import io.tidemark.sim.SimulatedClock;
import java.time.ZoneId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PositionTest {
    private final SimulatedClock clock = new SimulatedClock();

    @Test
    void endsAndOffsetsAreWhatTheySay() throws CommandException {
        assertThat(Position.parse("earliest", clock)).isEqualTo(End.EARLIEST);
        assertThat(Position.parse("LATEST", clock)).isEqualTo(End.LATEST);
        assertThat(Position.parse("42", clock)).isEqualTo(new AtOffset(42));
    }

    @Test
    void aDateBeginsInUtcAndATimeHasItsOwnZone() throws CommandException {
        assertThat(Position.parse("2026-01-01", clock)).isEqualTo(new AtTime(SimulatedClock.START_WALL_MS));
        assertThat(Position.parse("2026-01-01T01:00:00+01:00", clock))
                .isEqualTo(new AtTime(SimulatedClock.START_WALL_MS));
    }

    @ParameterizedTest
    @ValueSource(strings = {"2026-01-01T00:00", "2026-01-01T00:00:00", "2026-01-01 00:00:00.000",
        "2026-01-01T00:00Z", "2026-01-01t01:00+01:00", "s@1767225600000", "@1767225600"})
    void aTimeWithoutAZoneIsInUtc(String text) throws CommandException {
        assertThat(Position.parse(text, clock)).isEqualTo(new AtTime(SimulatedClock.START_WALL_MS));
    }

    @ParameterizedTest
    @ValueSource(strings = {"2026-01-01 05:30", "2026-01-01T00:00Z", "2026-01-01 00:00:00 UTC",
        "2026-01-01 UTC",
        "2025-12-31 19:00:00 -05:00"})
    void aChosenZoneAppliesUnlessTheTimeHasItsOwn(String text) throws CommandException {
        assertThat(Position.parse(text, clock, ZoneId.of("Asia/Kolkata")))
                .isEqualTo(new AtTime(SimulatedClock.START_WALL_MS));
    }

    @Test
    void aTimeThatAChangeOfTheClocksSkipsOrRepeatsIsNotGuessed() throws CommandException {
        ZoneId berlin = ZoneId.of("Europe/Berlin");

        assertThatThrownBy(() -> Position.parse("2026-03-29 02:30", clock, berlin))
                .hasMessageContaining("does not exist");
        assertThatThrownBy(() -> Position.parse("2026-10-25 02:30", clock, berlin))
                .hasMessageContaining("+02:00 or +01:00");
        assertThat(Position.parse("2026-10-25", clock, berlin))
                .isEqualTo(Position.parse("2026-10-24T22:00", clock));
    }

    @Test
    void theWordsOfOtherToolsMeanTheSame() throws CommandException {
        assertThat(Position.parse("beginning", clock)).isEqualTo(End.EARLIEST);
        assertThat(Position.parse("start", clock)).isEqualTo(End.EARLIEST);
        assertThat(Position.parse("end", clock)).isEqualTo(End.LATEST);
        assertThat(Position.parse("-5", clock)).isEqualTo(new BeforeEnd(5));
    }

    @ParameterizedTest
    @ValueSource(strings = {"36500d", "1969-12-31T23:59:59.999", "0226-01-31"})
    void aTimeBefore1970DoesNotBecomeOneOfTheProtocolsNamesForAnEnd(String text) throws CommandException {
        assertThat(((AtTime) Position.parse(text, clock)).timestampMs()).isZero();
    }

    @Test
    void monthsAreNotTakenForMinutes() {
        assertThatThrownBy(() -> Position.parse("6M", clock)).isInstanceOf(CommandException.class)
                .hasMessageContaining("write 6m for minutes");
    }

    @Test
    void aDurationIsThatLongAgo() throws CommandException {
        assertThat(Position.parse("2h", clock))
                .isEqualTo(new AtTime(SimulatedClock.START_WALL_MS - 2 * 60 * 60 * 1000));
    }

    @ParameterizedTest
    @ValueSource(strings = {"yesterday", "-", "--1", "", "s@5", "12:00", "2026-01-01T", "2026-01-01T25:00",
        "5x", "2026-13-01", "99999999999999999999"})
    void anythingElseIsRefusedWithWhatThereIs(String text) {
        assertThatThrownBy(() -> Position.parse(text, clock)).isInstanceOf(CommandException.class)
                .hasMessageContainingAll("'" + text + "'", "earliest, latest", "@1698253000000");
    }
}
