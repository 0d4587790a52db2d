package io.tidemark.replication.inspect;

import java.util.ArrayList;
import java.util.List;

/** The findings of a check: the first {@link #MAX_KEPT} of each kind, and the total number of damages. */
final class Findings {
    /** The maximal number of findings that are kept for one partition; a damaged log may have any number. */
    static final int MAX_KEPT = 1000;

    private final List<Finding> damage = new ArrayList<>();
    private final List<Finding> notes = new ArrayList<>();
    private long damageCount;

    void damage(Finding finding) {
        damageCount++;
        if (damage.size() < MAX_KEPT)
            damage.add(finding);
    }

    /** Adds a finding that is not damage. */
    void note(Finding finding) {
        if (notes.size() < MAX_KEPT)
            notes.add(finding);
    }

    List<Finding> damage() {
        return List.copyOf(damage);
    }

    long damageCount() {
        return damageCount;
    }

    List<Finding> notes() {
        return List.copyOf(notes);
    }
}
