package io.tidemark.deploy;

import io.tidemark.cli.acls.AclsCommand;
import io.tidemark.cli.audit.AuditCommand;
import io.tidemark.cli.backup.BackupCommand;
import io.tidemark.cli.balance.BalanceCommand;
import io.tidemark.cli.brokers.BrokersCommand;
import io.tidemark.cli.clients.ClientsCommand;
import io.tidemark.cli.completion.CompletionCommand;
import io.tidemark.cli.completion.NamesCommand;
import io.tidemark.cli.configs.ConfigsCommand;
import io.tidemark.cli.consume.ConsumeCommand;
import io.tidemark.cli.declared.ApplyCommand;
import io.tidemark.cli.declared.DiffCommand;
import io.tidemark.cli.declared.ExportCommand;
import io.tidemark.cli.elect.ElectCommand;
import io.tidemark.cli.features.FeaturesCommand;
import io.tidemark.cli.groups.GroupsCommand;
import io.tidemark.cli.mirror.MirrorCommand;
import io.tidemark.cli.perf.PerfCommand;
import io.tidemark.cli.produce.ProduceCommand;
import io.tidemark.cli.profiles.ProfilesCommand;
import io.tidemark.cli.quotas.QuotasCommand;
import io.tidemark.cli.reassign.ReassignCommand;
import io.tidemark.cli.records.RecordsCommand;
import io.tidemark.cli.records.SearchCommand;
import io.tidemark.cli.schedules.SchedulesCommand;
import io.tidemark.cli.schemas.SchemasCommand;
import io.tidemark.cli.status.ClusterCommand;
import io.tidemark.cli.status.ExplainCommand;
import io.tidemark.cli.topics.TopicsCommand;
import io.tidemark.cli.transactions.TransactionsCommand;
import io.tidemark.cli.users.UsersCommand;
import io.tidemark.cli.verify.VerifyCommand;
import io.tidemark.deploy.log.LogCommand;
import io.tidemark.deploy.metadata.AdoptCommand;
import io.tidemark.deploy.metadata.MetadataCommand;
import io.tidemark.deploy.metadata.OfflineQuorumCommand;
import io.tidemark.deploy.node.NodeCommand;
import io.tidemark.deploy.quickstart.QuickstartCommand;
import io.tidemark.deploy.security.SecurityCommand;
import io.tidemark.deploy.tier.TierCommand;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import picocli.CommandLine;

/**
 * The commands of the program. A new one is a class annotated with {@link CommandLine.Command}, and one line in
 * {@link #byName}.
 */
final class Commands {
    private Commands() {}

    /** Returns the commands by the names of their annotations, in the order in which the help shows them. */
    static SequencedMap<String, Class<?>> byName() {
        SequencedMap<String, Class<?>> commands = new LinkedHashMap<>();
        commands.put("cluster", ClusterCommand.class);
        commands.put("explain", ExplainCommand.class);
        commands.put("topics", TopicsCommand.class);
        commands.put("records", RecordsCommand.class);
        commands.put("tier", TierCommand.class);
        commands.put("mirror", MirrorCommand.class);
        commands.put("backup", BackupCommand.class);
        commands.put("produce", ProduceCommand.class);
        commands.put("consume", ConsumeCommand.class);
        commands.put("search", SearchCommand.class);
        commands.put("schedules", SchedulesCommand.class);
        commands.put("schemas", SchemasCommand.class);
        commands.put("groups", GroupsCommand.class);
        commands.put("clients", ClientsCommand.class);
        commands.put("transactions", TransactionsCommand.class);
        commands.put("configs", ConfigsCommand.class);
        commands.put("quotas", QuotasCommand.class);
        commands.put("acls", AclsCommand.class);
        commands.put("export", ExportCommand.class);
        commands.put("diff", DiffCommand.class);
        commands.put("apply", ApplyCommand.class);
        commands.put("audit", AuditCommand.class);
        commands.put("brokers", BrokersCommand.class);
        commands.put("balance", BalanceCommand.class);
        commands.put("reassign", ReassignCommand.class);
        commands.put("elect", ElectCommand.class);
        commands.put("quorum", OfflineQuorumCommand.class);
        commands.put("features", FeaturesCommand.class);
        commands.put("perf", PerfCommand.class);
        commands.put("verify", VerifyCommand.class);
        commands.put("users", UsersCommand.class);
        commands.put("security", SecurityCommand.class);
        commands.put("node", NodeCommand.class);
        commands.put("adopt", AdoptCommand.class);
        commands.put("quickstart", QuickstartCommand.class);
        commands.put("log", LogCommand.class);
        commands.put("metadata", MetadataCommand.class);
        commands.put("profiles", ProfilesCommand.class);
        commands.put("completion", CompletionCommand.class);
        commands.put("names", NamesCommand.class);
        commands.put("training-run", TrainingRunCommand.class);
        return commands;
    }

    /**
     * Adds the command that a word names; other words, such as the program's {@code --help}, get all
     * commands. To read the annotations of them all takes longer than most commands run.
     */
    static void addCalled(CommandLine program, String word) {
        Class<?> called = byName().get(word);
        if (called == null || called == CompletionCommand.class)
            addAll(program);
        else
            program.addSubcommand(word, called);
    }

    /** Adds all commands, for the program's help, for suggestions, and for commands that examine the others. */
    static void addAll(CommandLine program) {
        byName().forEach(program::addSubcommand);
    }
}
