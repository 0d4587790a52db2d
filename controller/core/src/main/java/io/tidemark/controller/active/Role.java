package io.tidemark.controller.active;

import org.jspecify.annotations.Nullable;

/** The role of this node among the controllers, from its own view. */
sealed interface Role {
    /** It replays what the active controller decides. */
    record Standby() implements Role {}

    /** It leads, and its epoch barrier is in flight: it may lack committed entries. */
    record Claiming(SpeculativeState speculativeState) implements Role {}

    /** It is the active controller. */
    record Active(SpeculativeState speculativeState) implements Role {}

    /** Returns the speculative state of a leader; null on a standby. */
    default @Nullable SpeculativeState speculativeState() {
        return switch (this) {
            case Standby() -> null;
            case Claiming(SpeculativeState speculativeState) -> speculativeState;
            case Active(SpeculativeState speculativeState) -> speculativeState;
        };
    }
}
