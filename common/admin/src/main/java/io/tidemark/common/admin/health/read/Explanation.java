package io.tidemark.common.admin.health.read;

import io.tidemark.common.admin.health.HealthFinding;
import java.util.List;

/**
 * The findings about a subject.
 *
 * @param facts the facts that show that it is healthy, if it is
 */
public record Explanation(List<HealthFinding> findings, String facts) {
    public boolean isWell() {
        return HealthFinding.isWell(findings);
    }
}
