package io.tidemark.cli.quotas;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.access.QuotaEntities;
import io.tidemark.common.admin.access.QuotaValue;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.Table;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.jspecify.annotations.Nullable;

/**
 * A change of the quotas of one entity.
 *
 * @param values by key; null for a quota that is removed
 */
record QuotaChange(ClientQuotaEntity entity, SortedMap<String, @Nullable Double> values) {
    private static final String NOT_SET = "not set";

    /**
     * Makes the change as a whole, or none of it, and prints the quotas before and after it.
     *
     * @param isDryRun whether the cluster only checks it
     */
    void run(ClusterClient cluster, boolean isDryRun, PrintWriter out) throws CommandException {
        List<ClientQuotaAlteration.Op> operations = new ArrayList<>();
        values.forEach((key, value) -> operations.add(new ClientQuotaAlteration.Op(key, value)));
        Map<String, Double> before = QuotaEntities.of(cluster, entity);
        QuotaEntities.alter(cluster, entity, operations, isDryRun);
        out.println((isDryRun ? "This would change " : "Changed ")
                + ConsoleText.sanitize(QuotaEntities.describe(entity)) + ":");
        Table table = new Table("QUOTA", "BEFORE", "AFTER");
        values.forEach((key, value) -> table.row(key, shown(key, before.get(key)), shown(key, value)));
        table.print(out, "  ");
    }

    private static String shown(String key, @Nullable Double value) {
        return value == null ? NOT_SET : QuotaValue.format(key, value);
    }
}
