package io.tidemark.cli.status;

import io.tidemark.cli.health.HealthFinding;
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
