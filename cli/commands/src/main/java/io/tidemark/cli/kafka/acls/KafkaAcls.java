package io.tidemark.cli.kafka.acls;

import io.tidemark.cli.Converters;
import io.tidemark.cli.OptionHints;
import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.cli.kafka.ControllerOption;
import io.tidemark.cli.kafka.OptionRules;
import io.tidemark.cli.kafka.RemovedOptions;
import io.tidemark.common.access.ApiOperations;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.access.ClientRole;
import io.tidemark.common.admin.access.NewAcls;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.text.ConsoleText;
import java.io.Console;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The tool {@code kafka-acls.sh}. */
@Command(name = "kafka-acls.sh", description = "Lists, adds and removes ACLs, with the options and the output of Kafka's tool.", footer = {
    "", "Example:", "  kafka-acls.sh --add --allow-principal User:ann --producer --topic orders"})
@SuppressWarnings("UnusedVariable") // OptionRules reads options without a value by their names.
public final class KafkaAcls extends ConnectingCommand implements OptionHints {
    private static final String LIST = "--list";
    private static final String ADD = "--add";
    private static final String REMOVE = "--remove";
    private static final String PATTERN_TYPE = "--resource-pattern-type";
    private static final String ALLOWED = "--allow-principal";
    private static final String DENIED = "--deny-principal";
    private static final String PRODUCER = "--producer";
    private static final String CONSUMER = "--consumer";
    private static final String IDEMPOTENT = "--idempotent";

    private static final List<String> EVERY_HOST = List.of("*");

    @Option(names = "--topic", paramLabel = "NAME", description = "A topic; '*' for all. Repeatable, like the other resources.")
    private List<String> topics = List.of();

    @Option(names = "--group", paramLabel = "NAME", description = "A consumer group.")
    private List<String> groups = List.of();

    @Option(names = "--transactional-id", paramLabel = "ID", description = "A transactional id.")
    private List<String> transactionalIds = List.of();

    @Option(names = "--delegation-token", paramLabel = "ID", description = "A delegation token.")
    private List<String> delegationTokens = List.of();

    @Option(names = "--user-principal", paramLabel = "PRINCIPAL", description = "A user for whom tokens are created or described.")
    private List<String> userPrincipals = List.of();

    @Option(names = "--cluster", description = "The cluster.")
    private boolean isCluster;

    @Option(names = PATTERN_TYPE, paramLabel = "TYPE", description = "literal (default) or prefixed; for --list and --remove also any, or match for all "
            + "patterns that apply to a name.")
    private PatternType patternType = PatternType.LITERAL;

    @Option(names = ALLOWED, paramLabel = "PRINCIPAL", description = "The principal to allow, such as User:ann; User:* for all users. Repeatable.")
    private List<String> allowed = List.of();

    @Option(names = DENIED, paramLabel = "PRINCIPAL", description = "The principal to deny, which overrides an allow. Repeatable.")
    private List<String> denied = List.of();

    @Option(names = "--allow-host", paramLabel = "ADDRESS", description = "The host to allow access from (default: all). Repeatable.")
    private List<String> allowedHosts = EVERY_HOST;

    @Option(names = "--deny-host", paramLabel = "ADDRESS", description = "The host to deny access from. Repeatable.")
    private List<String> deniedHosts = EVERY_HOST;

    @Option(names = "--operation", paramLabel = "NAME", converter = Converters.ToOperation.class, completionCandidates = Converters.ToOperation.class, description = "Read, Write, Describe ...; All by default. Repeatable.")
    private List<AclOperation> operations = List.of(AclOperation.ALL);

    @Option(names = PRODUCER, description = "What a producer needs: Write, Describe and Create on the topic.")
    private boolean isProducer;

    @Option(names = CONSUMER, description = "What a consumer needs: Read and Describe on the topic, Read on the group.")
    private boolean isConsumer;

    @Option(names = IDEMPOTENT, description = "With --producer: IdempotentWrite on the cluster, too.")
    private boolean isIdempotent;

    @Option(names = LIST, description = "List the ACLs: all, or those of the resources and principals that are named.")
    private boolean isList;

    @Option(names = ADD, description = "Add ACLs.")
    private boolean isAdd;

    @Option(names = REMOVE, description = "Remove ACLs; without a principal, all of the resources.")
    private boolean isRemove;

    @Option(names = "--principal", paramLabel = "PRINCIPAL", description = "With --list: only the ACLs of a principal. Repeatable.")
    private List<String> principals = List.of();

    @Option(names = "--force", description = "Do not ask before all ACLs of a resource are removed.")
    private boolean isForced;

    @Mixin
    private ControllerOption controllers;

    @Override
    public Map<String, String> optionHints() {
        return RemovedOptions.and(Map.of());
    }

    @Override
    public Integer call() throws CommandException {
        OptionRules rules = new OptionRules(spec);
        String action = rules.one(LIST, ADD, REMOVE);
        rules.checkAction(action, Map.of("--principal", Set.of(LIST), "--force", Set.of(REMOVE)));
        if (!action.equals(LIST))
            check(rules, action);
        try (ClusterClient clusterClient = action.equals(LIST) ? controllers.connect(options)
                : controllers.connectForChange(options)) {
            switch (action) {
                case LIST -> list(clusterClient);
                case ADD -> add(clusterClient);
                default -> remove(clusterClient);
            }
        }
        return 0;
    }

    private void check(OptionRules rules, String action) {
        if (filters().isEmpty())
            throw rules.usageError(action + " needs a resource, such as --topic or --group");
        if (rules.has(PRODUCER))
            rules.require(PRODUCER, "--topic");
        else if (rules.has(IDEMPOTENT))
            throw rules.usageError(IDEMPOTENT + " needs " + PRODUCER);
        if (rules.has(CONSUMER)) {
            rules.require(CONSUMER, "--topic");
            rules.require(CONSUMER, "--group");
        }
        namedPrincipals().stream().filter(each -> each.indexOf(':') < 1).findFirst().ifPresent(each -> {
            throw rules.usageError("'" + each + "' has no type; a principal is written as User:" + each);
        });
        if (action.equals(ADD)) {
            if (!hasPrincipals())
                throw rules.usageError(ADD + " needs " + ALLOWED + " or " + DENIED);
            if (!patternType.isSpecific())
                throw rules.usageError(PATTERN_TYPE + " is literal or prefixed with " + ADD);
        }
        wanted().forEach((filter, chosen) -> checkOperations(rules, filter.resourceType(), chosen));
    }

    private static void checkOperations(OptionRules rules, ResourceType type, Set<AclOperation> chosen) {
        Set<AclOperation> supported = ApiOperations.supportedBy(type);
        supported.add(AclOperation.ALL);
        if (!supported.containsAll(chosen))
            throw rules.usageError("ResourceType " + type + " only supports operations " + supported);
    }

    /** Returns the operations on each resource. */
    private Map<ResourcePatternFilter, Set<AclOperation>> wanted() {
        Map<ResourcePatternFilter, Set<AclOperation>> all = new LinkedHashMap<>();
        for (ResourcePatternFilter each : filters())
            all.put(each, operations(each.resourceType()));
        if (isIdempotent)
            all.put(cluster(), Set.of(AclOperation.IDEMPOTENT_WRITE));
        all.values().removeIf(Set::isEmpty);
        return all;
    }

    /** Returns a filter for each resource. */
    private List<ResourcePatternFilter> filters() {
        List<ResourcePatternFilter> all = new ArrayList<>();
        addFilters(all, ResourceType.TOPIC, topics);
        addFilters(all, ResourceType.GROUP, groups);
        addFilters(all, ResourceType.TRANSACTIONAL_ID, transactionalIds);
        addFilters(all, ResourceType.DELEGATION_TOKEN, delegationTokens);
        addFilters(all, ResourceType.USER, userPrincipals);
        if (isCluster)
            all.add(cluster());
        return all;
    }

    private static ResourcePatternFilter cluster() {
        return new ResourcePatternFilter(ResourceType.CLUSTER, Resource.CLUSTER_NAME, PatternType.LITERAL);
    }

    private void addFilters(List<ResourcePatternFilter> all, ResourceType type, List<String> names) {
        names.forEach(each -> all.add(new ResourcePatternFilter(type, each.strip(), patternType)));
    }

    private boolean hasPrincipals() {
        return !allowed.isEmpty() || !denied.isEmpty();
    }

    private List<String> namedPrincipals() {
        List<String> all = new ArrayList<>(allowed);
        all.addAll(denied);
        return all;
    }

    /** Returns the operations on a type of resource. */
    private Set<AclOperation> operations(ResourceType type) {
        Set<AclOperation> all = EnumSet.noneOf(AclOperation.class);
        if (isProducer)
            all.addAll(ClientRole.PRODUCER.operations(type));
        if (isConsumer)
            all.addAll(ClientRole.CONSUMER.operations(type));
        if (!isProducer && !isConsumer)
            all.addAll(operations);
        return all;
    }

    /** Returns the entries for these operations; none without a principal. */
    private List<AccessControlEntry> entries(Collection<AclOperation> chosen) {
        List<AccessControlEntry> all = new ArrayList<>();
        for (AclOperation operation : chosen) {
            addEntries(all, allowed, allowedHosts, operation, AclPermissionType.ALLOW);
            addEntries(all, denied, deniedHosts, operation, AclPermissionType.DENY);
        }
        return all;
    }

    private static void addEntries(List<AccessControlEntry> all, List<String> principals, List<String> hosts,
            AclOperation operation, AclPermissionType permission) {
        for (String principal : principals)
            hosts.forEach(host -> all.add(new AccessControlEntry(principal.strip(), host.strip(), operation,
                    permission)));
    }

    // ---- actions

    private void list(ClusterClient clusterClient) throws CommandException {
        List<ResourcePatternFilter> filters = filters();
        Set<AclBinding> found = new LinkedHashSet<>();
        for (ResourcePatternFilter each : filters.isEmpty() ? List.of(ResourcePatternFilter.ANY) : filters)
            found.addAll(clusterClient.acls(each));
        if (principals.isEmpty())
            print("Current ACLs for resource `%s`:%n", found);
        for (String each : principals) {
            out().println(ConsoleText.sanitize("ACLs for principal `" + each + "`"));
            print("Current ACLs for resource `%s`:%n",
                    found.stream().filter(acl -> acl.entry().principal().equals(each)).toList());
        }
    }

    private void add(ClusterClient clusterClient) throws CommandException {
        Set<AclBinding> added = new LinkedHashSet<>();
        for (Map.Entry<ResourcePatternFilter, Set<AclOperation>> each : wanted().entrySet()) {
            ResourcePatternFilter filter = each.getKey();
            ResourcePattern pattern = new ResourcePattern(filter.resourceType(), filter.name(),
                    filter.patternType());
            Collection<AclBinding> existing = clusterClient.acls(filter);
            for (AccessControlEntry entry : entries(each.getValue())) {
                AclBinding acl = new AclBinding(pattern, entry);
                if (existing.contains(acl))
                    out().println(ConsoleText.sanitize("Acl " + acl + " already exists."));
                else
                    added.add(acl);
            }
        }
        print("Adding ACLs for resource `%s`: %n ", added);
        if (!added.isEmpty())
            clusterClient.await(clusterClient.admin().createAcls(added).all());
        warn(NewAcls.warnings(clusterClient, added));
    }

    private void remove(ClusterClient clusterClient) throws CommandException {
        for (Map.Entry<ResourcePatternFilter, Set<AclOperation>> each : wanted().entrySet()) {
            List<AclBindingFilter> filters = hasPrincipals()
                    ? entries(each.getValue()).stream()
                            .map(entry -> new AclBindingFilter(each.getKey(), entry.toFilter())).toList()
                    : List.of(new AclBindingFilter(each.getKey(), AccessControlEntryFilter.ANY));
            if (isForced || isConfirmed(each.getKey()))
                clusterClient.await(clusterClient.admin().deleteAcls(filters).all());
        }
    }

    private static boolean isConfirmed(ResourcePatternFilter resource) throws CommandException {
        Console console = Optional.ofNullable(System.console()).filter(Console::isTerminal)
                .orElseThrow(() -> new CommandException(
                        "Nothing was removed: there is no terminal to confirm on; add --force"));
        String answer = console.readLine(
                "Are you sure you want to remove ACLs for resource filter `%s`? (y/n) ",
                ConsoleText.sanitize(resource.toString()));
        return answer != null && answer.strip().equalsIgnoreCase("y");
    }

    // ---- output

    private void print(String heading, Collection<AclBinding> acls) {
        Map<ResourcePattern, Set<String>> byResource = new TreeMap<>(
                Comparator.comparing(ResourcePattern::resourceType).thenComparing(ResourcePattern::name)
                        .thenComparing(ResourcePattern::patternType));
        for (AclBinding each : acls)
            byResource.computeIfAbsent(each.pattern(), _ -> new LinkedHashSet<>())
                    .add("\t" + ConsoleText.sanitize(each.entry().toString()) + System.lineSeparator());
        byResource.forEach((resource, lines) -> {
            out().printf(heading, ConsoleText.sanitize(resource.toString()));
            lines.forEach(out()::print);
            out().println();
        });
    }
}
