package io.tidemark.broker.group.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.LevelCost;

class ValueInternerTest {
    /** Its comparisons are counted, unlike those of a string. */
    private record Value(int number) {}

    @LevelCost.Check
    void theCostOfSharingAValueStaysLevel() {
        ValueInterner interner = new ValueInterner();
        LevelCost.require(ValueInterner.CAPACITY, i -> {
            Value first = interner.intern(new Value(i));
            assertThat(interner.intern(new Value(i))).isSameAs(first);
        });
    }
}
