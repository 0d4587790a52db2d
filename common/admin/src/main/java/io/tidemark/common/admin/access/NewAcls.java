package io.tidemark.common.admin.access;

import io.tidemark.common.access.AclNames;
import io.tidemark.common.access.AclValidation;
import io.tidemark.common.access.ApiOperations;
import io.tidemark.common.access.StandardAcl;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.text.Blanks;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.requests.CreateAclsRequest;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Checks ACLs before they are added. For the sake of Kafka's scripts, the cluster accepts an ALLOW that matches no
 * request, so its response does not show a typing error.
 */
public final class NewAcls {
    private NewAcls() {}

    /** Returns an ACL without blanks around its parts, and refuses one that can match no request. */
    public static AclBinding checked(AclBinding typed) throws CommandException {
        return checked(typed, "Nothing was added. ");
    }

    /** The same for an ACL of a file, whose operation must also exist for its resource. */
    public static AclBinding usable(AclBinding typed) throws CommandException {
        Optional<String> problem = operationProblem(typed.pattern().resourceType(),
                typed.entry().operation());
        if (problem.isPresent())
            throw new CommandException(problem.get());
        return checked(typed, "");
    }

    /** Returns why no request needs an operation on a type of resource. */
    public static Optional<String> operationProblem(ResourceType type, AclOperation operation) {
        Set<AclOperation> supported = ApiOperations.supportedBy(type);
        return operation == AclOperation.ALL || supported.contains(operation) ? Optional.empty()
                : Optional.of("%s is not a valid operation on a %s; valid operations: %s".formatted(
                        AclNames.of(operation), AclNames.of(type),
                        supported.stream().map(AclNames::of).collect(Collectors.joining(", "))));
    }

    private static AclBinding checked(AclBinding typed, String outcome) throws CommandException {
        AccessControlEntry entry = typed.entry();
        ResourcePattern pattern = typed.pattern();
        String name = Blanks.strip(pattern.name());
        if (name.isEmpty())
            throw new CommandException("The name of the resource is empty");
        AclBinding acl = new AclBinding(
                new ResourcePattern(pattern.resourceType(), name, pattern.patternType()),
                new AccessControlEntry(principal(entry.principal()), Blanks.strip(entry.host()),
                        entry.operation(),
                        entry.permissionType()));
        Optional<String> problem = problem(acl);
        if (problem.isPresent())
            throw new CommandException(outcome + problem.get());
        return acl;
    }

    /** Reads a user's name with or without its type, or a principal of another type. */
    private static String principal(String typed) throws CommandException {
        String text = Blanks.strip(typed);
        return text.contains(":") && !UserNames.hasType(text) ? text
                : UserNames.principal(UserNames.parse(text));
    }

    /** A principal of another type than User may be that of a plug-in, so it only gets a warning. */
    private static Optional<String> problem(AclBinding acl) {
        return AclValidation.problem(StandardAcl
                .of(CreateAclsRequest.aclCreation(acl)
                        .setPrincipal(UserNames.principal(UserNames.EVERY_USER))));
    }

    /** Returns a sentence for each reason why some of the ACLs may apply to nobody. */
    public static List<String> warnings(ClusterClient cluster, Collection<AclBinding> acls) {
        return warnings(cluster, acls, Set.of());
    }

    /** The same if some principals are about to get a login. */
    public static List<String> warnings(ClusterClient cluster, Collection<AclBinding> acls,
            Set<String> expected) {
        return Stream.concat(
                acls.stream().flatMap(each -> problem(each).or(() -> literalStar(each.pattern())).stream()),
                warningsAbout(cluster, acls.stream().map(each -> each.entry().principal())
                        .filter(each -> !expected.contains(each)).toList()).stream())
                .distinct().toList();
    }

    /** The same for their principals alone. */
    public static List<String> warningsAbout(ClusterClient cluster, List<String> principals) {
        return Stream.concat(
                principals.stream().filter(each -> UserNames.inPrincipal(each).isEmpty()).map(each -> "'"
                        + each
                        + "' does not begin with User:, so it matches no client unless a plug-in uses that type."),
                UserNames.warnings(cluster,
                        principals.stream().flatMap(each -> UserNames.inPrincipal(each).stream()).toList())
                        .stream())
                .toList();
    }

    /** The names of groups and transactional ids may contain any character. */
    private static Optional<String> literalStar(ResourcePattern pattern) {
        return pattern.name().length() > 1 && pattern.name().contains(ResourcePattern.WILDCARD_RESOURCE)
                ? Optional.of(
                        "The * in '" + pattern.name() + "' is no wildcard: for names that begin alike, use a"
                                + " prefix without it.")
                : Optional.empty();
    }
}
