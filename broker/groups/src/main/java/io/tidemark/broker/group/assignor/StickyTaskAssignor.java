package io.tidemark.broker.group.assignor;

import io.tidemark.broker.group.topology.Tasks;
import java.util.Map;

/**
 * Distributes the tasks of a Kafka Streams application. Each member gets the same number of active tasks, and keeps as
 * many as that permits; the others go where their state is. Each stateful task has standby copies in other processes. One
 * that moves to a process without its state stays where it is, until the new member has warmed up.
 */
public final class StickyTaskAssignor {
    private StickyTaskAssignor() {}

    /** Returns the tasks of each member. Each task is active on exactly one, if there are members. */
    public static Map<String, Tasks> assign(ApplicationMembers application) {
        TaskDistribution distribution = new TaskDistribution(application);
        distribution.keepActive();
        distribution.followState();
        distribution.distributeActive();
        for (int copy = 0; copy < application.standbys(); copy++)
            distribution.addStandbys();
        distribution.warmUp();
        return distribution.result();
    }
}
