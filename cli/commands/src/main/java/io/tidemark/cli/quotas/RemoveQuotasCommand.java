package io.tidemark.cli.quotas;

import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.access.QuotaEntities;
import io.tidemark.common.admin.cluster.ClusterClient;
import java.util.List;
import java.util.TreeMap;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Removes quotas of one entity. */
@Command(name = "remove", description = "Removes quotas, so that the next less specific one applies, or none.", footer = {
    "", "Example:", "  tidemark quotas remove --user ann producer_byte_rate"})
final class RemoveQuotasCommand extends ConnectingCommand {
    @Mixin
    private QuotaEntityOptions entity;

    @Parameters(paramLabel = "QUOTA", arity = "1..*", description = "The name of a quota.")
    private List<String> keys;

    @Option(names = "--dry-run", description = "Show the quotas, but change nothing.")
    private boolean dryRun;

    @Override
    public Integer call() throws CommandException {
        TreeMap<String, @Nullable Double> removed = new TreeMap<>();
        keys.forEach(each -> removed.put(each, null));
        ClientQuotaEntity typed = entity.toEntity(spec);
        try (ClusterClient cluster = options.connectForChange()) {
            new QuotaChange(QuotaEntities.toRemove(cluster, typed), removed).run(cluster, dryRun, out());
        }
        return 0;
    }
}
