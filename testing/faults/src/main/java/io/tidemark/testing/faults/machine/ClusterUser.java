package io.tidemark.testing.faults.machine;

import java.util.Locale;

/** The users of a secured run. */
public enum ClusterUser {
    /** The harness, the operator and the brokers: a super user, whose password is in the nodes' settings. */
    ADMIN,
    /** All workloads but the share group. */
    APPLICATION,
    /** The members of the share group, who share a quota. */
    WORKER,
    /** The mirrors, at their sources. */
    MIRROR,
    /** May describe the topics, and nothing else. */
    GUEST;

    public String login() {
        return name().toLowerCase(Locale.ROOT);
    }
}
