package io.tidemark.common.admin.health;

import io.tidemark.common.status.RegistryPart;
import io.tidemark.common.status.RegistryProblem;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reports what endangers the schema registry, once for all brokers that see the same. */
final class RegistryFindings {

    private RegistryFindings() {}

    static List<HealthFinding> of(ObservedCluster cluster) {
        Map<RegistryProblem, List<Integer>> brokers = new LinkedHashMap<>();
        for (ObservedNode node : cluster.nodes())
            for (RegistryProblem each : node.part(RegistryPart.class).getRegistryProblemsList())
                brokers.computeIfAbsent(each, _ -> new ArrayList<>()).add(node.id());
        return brokers.entrySet().stream().map(each -> of(each.getKey(), each.getValue())).toList();
    }

    private static HealthFinding of(RegistryProblem problem, List<Integer> brokers) {
        return new HealthFinding("schemaRegistry",
                problem.getRefusesChanges() ? Severity.DEGRADED : Severity.NOTICE,
                Subject.broker(brokers.getFirst()), null, problem.getCause(), problem.getEffect(),
                problem.getRemedy())
                .about(brokers);
    }
}
