package io.tidemark.cli.declared;

import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.cli.cluster.RegistryOption;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.MetadataFreshness;
import io.tidemark.common.admin.declared.DeclaredScope;
import io.tidemark.common.admin.declared.DeclaredState;
import io.tidemark.common.admin.declared.DeclaredState.Section;
import io.tidemark.common.admin.declared.StateWriter;
import io.tidemark.common.admin.reconcile.StateExport;
import io.tidemark.common.id.RegistryTopic;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Prints a cluster as a file for {@code apply}. */
@Command(name = "export", description = "Prints the topics, users, ACLs, quotas, configs of groups and schemas of a cluster as YAML for 'apply'. "
        + "Passwords cannot be exported.", footer = {"", "Examples:", "  tidemark export > cluster.yaml",
            "  tidemark export --scope 'billing.*' --scope 'billing-*' > billing.yaml",
            "  tidemark export -b kafka-1:9092 --only topics,acls,quotas"})
public final class ExportCommand extends ConnectingCommand {
    @Option(names = "--scope", paramLabel = "PATTERN", description = "Only this name, or with * at its end this prefix; it becomes the file's scope. Repeatable.")
    private List<String> patterns = List.of();

    @Option(names = "--only", split = ",", paramLabel = "SECTION", description = "Some of topics, users, acls, quotas, groups and schemas.")
    private Set<Section> only = Set.of();

    @Mixin
    private RegistryOption registryOption;

    @Override
    public Integer call() throws CommandException {
        patterns.forEach(each -> DeclaredScope.problem(each).ifPresent(problem -> {
            throw usageError(problem);
        }));
        List<String> warnings = new ArrayList<>();
        try (ClusterClient cluster = options.connect();
                LazyRegistry registry = new LazyRegistry(registryOption, options)) {
            MetadataFreshness freshness = cluster.checkFreshness();
            Set<Section> sections = only.isEmpty() ? allSections(cluster, warnings) : only;
            DeclaredState state = read(
                    new StateExport(cluster, registry, DeclaredScope.of(patterns), warnings::add),
                    sections);
            freshness.require();
            StateWriter.write(state, sections, out());
        }
        out().flush();
        warn(warnings);
        return 0;
    }

    /** Without a sign of a registry, no request goes to its usual port, which another program may have. */
    private Set<Section> allSections(ClusterClient cluster, List<String> warnings) throws CommandException {
        if (registryOption.isNamed(options) || cluster.topicNames(false).contains(RegistryTopic.NAME))
            return EnumSet.allOf(Section.class);
        warnings.add("Schemas are not exported, since you see no topic " + RegistryTopic.NAME
                + "; if there is a registry, name it with --registry.");
        return EnumSet.complementOf(EnumSet.of(Section.SCHEMAS));
    }

    private DeclaredState read(StateExport export, Set<Section> sections) throws CommandException {
        try {
            return export.read(sections);
        } catch (CommandException e) {
            throw sections.size() == 1 ? e
                    : new CommandException(e.getMessage() + "; --only leaves sections out", e);
        }
    }
}
