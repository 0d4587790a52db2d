package io.tidemark.broker.group.consumer;

import java.util.Locale;

/** Which groups with members may change to the newer protocol, or back ({@code group.consumer.migration.policy}). */
enum MigrationPolicy {
    DISABLED,
    DOWNGRADE,
    UPGRADE,
    BIDIRECTIONAL;

    static MigrationPolicy of(String value) {
        return valueOf(value.toUpperCase(Locale.ROOT));
    }

    boolean mayUpgrade() {
        return this == UPGRADE || this == BIDIRECTIONAL;
    }

    boolean mayDowngrade() {
        return this == DOWNGRADE || this == BIDIRECTIONAL;
    }

    /** Whether a member may join a consumer group with the classic protocol. */
    boolean admitsClassicMembers() {
        return this != DISABLED;
    }
}
