package io.tidemark.cli.acls;

import io.tidemark.cli.Converters;
import io.tidemark.common.access.AclNames;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.access.AclList;
import io.tidemark.common.admin.access.ClientRole;
import io.tidemark.common.admin.access.NewAcls;
import io.tidemark.common.admin.access.UserNames;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options that name the ACLs to add or to remove. */
final class AclSelection {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Mixin
    private ResourceSelection resources;

    @Option(names = {"-u",
        "--user"}, paramLabel = "NAME", description = "The principal; '*' for all users. Repeatable.")
    private List<String> users = List.of();

    @Option(names = {"-o",
        "--operation"}, paramLabel = "NAME", converter = Converters.ToOperation.class, completionCandidates = Converters.ToOperation.class, description = "Read, Write, Describe ...; All includes every other. Repeatable.")
    private List<AclOperation> operations = List.of();

    @Option(names = "--producer", description = "The ACLs that a producer needs; use with --topic and, for transactions, "
            + "--transactional-id.")
    private boolean isProducer;

    @Option(names = "--consumer", description = "The ACLs that a consumer needs; use with --topic and --group.")
    private boolean isConsumer;

    @Option(names = "--prefixed", description = "Treat the resource names as prefixes.")
    private boolean isPrefixed;

    @Option(names = "--host", paramLabel = "ADDRESS", description = "Only for connections from an address, or a range such as 10.0.0.0/8.")
    private @Nullable String host;

    @Option(names = "--deny", description = "Deny instead of allow. A deny overrides any allow.")
    private boolean isDenied;

    /** Returns the ACLs to add. */
    List<AclBinding> toAdd() {
        List<ResourcePattern> patterns = patterns();
        if (users.isEmpty() || patterns.isEmpty())
            throw usageError("Specify a principal with --user NAME, and a resource such as --topic NAME");
        if (operations.isEmpty() && !isProducer && !isConsumer)
            throw usageError("Specify what is %s: --operation NAME, --producer or --consumer"
                    .formatted(isDenied ? "forbidden" : "allowed"));
        List<AclBinding> acls = new ArrayList<>();
        for (String user : users)
            for (ResourcePattern pattern : patterns)
                supportedOperations(pattern.resourceType())
                        .forEach(operation -> acls.add(checked(user, pattern, operation)));
        return acls.stream().distinct().toList();
    }

    private AclBinding checked(String user, ResourcePattern pattern, AclOperation operation) {
        try {
            return NewAcls.checked(new AclBinding(pattern, new AccessControlEntry(
                    UserNames.principal(UserNames.parse(user)), host == null ? AclList.EVERY_HOST : host,
                    operation,
                    isDenied ? AclPermissionType.DENY : AclPermissionType.ALLOW)));
        } catch (CommandException e) {
            throw new ParameterException(spec.commandLine(), e.getMessage(), e);
        }
    }

    /** Requires options that name the ACLs to remove. */
    void checkToRemove() {
        if (users.isEmpty() && patterns().isEmpty())
            throw usageError("Specify a principal with --user NAME, or a resource such as --topic NAME");
    }

    /** Returns whether an existing ACL is one to remove: one that has everything that the options name. */
    boolean isToRemove(AclBinding acl) {
        AccessControlEntry entry = acl.entry();
        List<ResourcePattern> patterns = patterns();
        return (patterns.isEmpty() || patterns.contains(acl.pattern()))
                && (users.isEmpty() || principals().contains(entry.principal()))
                && (host == null || host.equals(entry.host()))
                && (!isDenied || entry.permissionType() == AclPermissionType.DENY)
                && (isEveryOperation()
                        || operations(acl.pattern().resourceType()).contains(entry.operation()));
    }

    private boolean isEveryOperation() {
        return operations.isEmpty() && !isProducer && !isConsumer;
    }

    private List<ResourcePattern> patterns() {
        return resources.patterns(isPrefixed ? PatternType.PREFIXED : PatternType.LITERAL);
    }

    private Set<String> principals() {
        return users.stream().map(UserNames::principal).collect(Collectors.toSet());
    }

    /** Returns the operations that the options name for a type of resource. */
    private Set<AclOperation> operations(ResourceType type) {
        Set<AclOperation> all = EnumSet.noneOf(AclOperation.class);
        all.addAll(operations);
        if (isProducer)
            all.addAll(ClientRole.PRODUCER.operations(type));
        if (isConsumer)
            all.addAll(ClientRole.CONSUMER.operations(type));
        return all;
    }

    /** The same, and there must be some, all of which exist for that type. */
    private Set<AclOperation> supportedOperations(ResourceType type) {
        Set<AclOperation> all = operations(type);
        if (all.isEmpty())
            throw usageError("This client role needs no permission on a " + AclNames.of(type));
        for (AclOperation each : all)
            NewAcls.operationProblem(type, each).ifPresent(problem -> {
                throw usageError(problem);
            });
        return all;
    }

    private ParameterException usageError(String sentence) {
        return new ParameterException(spec.commandLine(), sentence);
    }
}
