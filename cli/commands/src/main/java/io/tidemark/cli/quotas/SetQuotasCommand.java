package io.tidemark.cli.quotas;

import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.access.QuotaEntities;
import io.tidemark.common.admin.access.QuotaValue;
import io.tidemark.common.admin.cluster.ClusterClient;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Sets quotas of one entity. */
@Command(name = "set", description = {
    "Sets client quotas, which apply per broker. Clients that exceed them are throttled; "
            + "no request fails.",
    "Quotas: producer_byte_rate, consumer_byte_rate, request_percentage, controller_mutation_rate (of the whole "
            + "cluster), connection_creation_rate (of an address)."}, footer = {"", "Examples:",
                "  tidemark quotas set --user ann producer_byte_rate=5MB consumer_byte_rate=20MB",
                "  tidemark quotas set --user-defaults request_percentage=50 --dry-run"})
final class SetQuotasCommand extends ConnectingCommand {
    @Mixin
    private QuotaEntityOptions entity;

    @Parameters(paramLabel = "QUOTA=VALUE", arity = "1..*", description = "A quota with its value per second, or in percent.")
    private Map<String, String> values;

    @Option(names = "--dry-run", description = "Check the values, but change nothing.")
    private boolean dryRun;

    @Override
    public Integer call() throws CommandException {
        TreeMap<String, @Nullable Double> parsed = new TreeMap<>();
        ClientQuotaEntity whose;
        try {
            whose = QuotaEntities.checked(entity.toEntity(spec));
            for (Map.Entry<String, String> each : values.entrySet())
                parsed.put(each.getKey(), QuotaValue.parse(each.getKey(), each.getValue()));
        } catch (CommandException e) {
            throw new ParameterException(spec.commandLine(), e.getMessage(), e);
        }
        try (ClusterClient cluster = options.connectForChange()) {
            new QuotaChange(whose, parsed).run(cluster, dryRun, out());
            warn(QuotaEntities.warnings(cluster, whose));
        }
        return 0;
    }
}
