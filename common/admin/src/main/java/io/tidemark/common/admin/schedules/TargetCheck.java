package io.tidemark.common.admin.schedules;

import io.tidemark.common.admin.CommandException;
import java.util.Set;

/** Decides whether a search of some targets for deliveries can be trusted. */
@FunctionalInterface
public interface TargetCheck {
    /** Fails if one of them may still get deliveries that were made elsewhere, or before its deletion. */
    void require(Set<String> targets) throws CommandException;
}
