package io.tidemark.common.admin.reconcile;

import static java.util.Objects.requireNonNull;

import io.tidemark.common.access.AclNames;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.access.AclList;
import io.tidemark.common.admin.access.Caller;
import io.tidemark.common.admin.access.NewAcls;
import io.tidemark.common.admin.access.UserGrants;
import io.tidemark.common.admin.access.UserNames;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.declared.DeclaredScope;
import io.tidemark.common.admin.declared.DeclaredScope.NameKind;
import io.tidemark.common.admin.declared.DeclaredState.Section;
import io.tidemark.common.admin.declared.SourceLine;
import io.tidemark.common.admin.reconcile.Difference.Action;
import io.tidemark.common.admin.reconcile.Difference.ResourceName;
import io.tidemark.common.admin.reconcile.Difference.RiskKind;
import io.tidemark.common.admin.reconcile.Step.Outcome;
import io.tidemark.common.config.key.SecurityKeys;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** Plans ACLs, and keeps the caller from locking itself out. */
final class AclPlanner {
    private final Planning planning;
    private final ClusterClient cluster;
    private final StatePlan plan;
    private final Map<AclBinding, SourceLine> declared;

    AclPlanner(Planning planning) {
        this.planning = planning;
        cluster = planning.cluster();
        plan = planning.plan();
        declared = planning.state().acls();
    }

    /** Returns all ACLs; nothing if the cluster has no authorizer. */
    static Optional<Collection<AclBinding>> read(ClusterClient cluster) throws CommandException {
        return cluster.awaitUnless(SecurityDisabledException.class,
                cluster.admin().describeAcls(AclBindingFilter.ANY).values());
    }

    /** Returns a text such as "allow User:ann Read on topic orders". */
    static String describe(AclBinding acl) {
        AccessControlEntry entry = acl.entry();
        return "%s %s %s on %s%s".formatted(AclList.permission(acl), entry.principal(),
                AclNames.of(entry.operation()), AclList.resource(acl.pattern()),
                entry.host().equals(AclList.EVERY_HOST) ? "" : " from " + entry.host());
    }

    void plan() throws CommandException {
        DeclaredScope scope = planning.state().scope();
        if (declared.isEmpty() && !scope.hasAny(NameKind.USERS))
            return;
        Optional<Set<AclBinding>> found = read(cluster).map(Set::copyOf);
        if (found.isEmpty()) {
            declared.keySet().stream().findFirst()
                    .ifPresent(each -> plan.refuse(name(each),
                            "the cluster has no authorizer, so it takes no ACLs"));
            return;
        }
        Set<AclBinding> live = found.get();
        List<AclBinding> missing = AclList
                .of(declared.keySet().stream().filter(each -> !live.contains(each)).toList()).acls();
        if (!missing.isEmpty())
            planAdditions(missing, live);
        planRemovals(live);
    }

    private ResourceName name(AclBinding acl) {
        return new ResourceName(Section.ACLS, describe(acl), declared.getOrDefault(acl, SourceLine.NONE));
    }

    private static boolean isDenial(AclBinding acl) {
        return acl.entry().permissionType() == AclPermissionType.DENY;
    }

    private void planAdditions(List<AclBinding> missing, Set<AclBinding> live) throws CommandException {
        Caller caller = planning.caller();
        // Where a resource without ACLs is open, its first ACL closes it to all whom no ACL allows.
        boolean mayClose = !caller.isSuperUser() && caller.principal().isPresent()
                && allowsEveryone().orElse(false);
        Set<ResourcePattern> stayAsTheyAre = patterns(Stream.concat(live.stream(), missing.stream()
                .filter(each -> caller.isNamedBy(each) && each.entry().operation() == AclOperation.ALL)));
        Step<AclBinding> additions = plan.step(Stage.ADD_ACLS, this::add);
        // The caller keeps its access, and nobody has a right for a moment that a DENY is to limit.
        for (AclBinding acl : missing.stream()
                .sorted(Comparator.comparing((AclBinding each) -> !caller.is(each.entry().principal()))
                        .thenComparing(each -> !isDenial(each)))
                .toList()) {
            if (isDenial(acl) && !caller.isSuperUser() && caller.isNamedBy(acl))
                plan.refuse(name(acl), "it could take a right from you; apply it as a super user");
            else if (mayClose && !covers(stayAsTheyAre, acl.pattern()))
                plan.refuse(name(acl),
                        "the first ACL of a resource ends your own access to it; allow yourself All"
                                + " on it, or apply it as a super user");
            else
                additions.add(name(acl).to(Action.CREATE, List.of()), acl);
        }
        warnOfDoubtful(missing);
    }

    private void warnOfDoubtful(List<AclBinding> added) {
        Set<String> users = planning.state().users().stream().map(each -> UserNames.principal(each.name()))
                .collect(Collectors.toSet());
        plan.warn(NewAcls.warnings(cluster, added, users));
        DeclaredScope scope = planning.state().scope();
        if (!scope.isEmpty())
            plan.warn(added.stream().filter(each -> !scope.contains(each))
                    .map(each -> each.entry().principal()
                            + " is not among the users of the scope, so --prune will"
                            + " not remove its ACLs when the files no longer have them.")
                    .toList());
    }

    private void planRemovals(Set<AclBinding> live) throws CommandException {
        Set<AclBinding> doomed = new LinkedHashSet<>();
        for (AclBinding acl : AclList.of(live).acls()) {
            if (declared.containsKey(acl) || !planning.state().scope().contains(acl))
                continue;
            if (planning.caller().mayDependOn(acl))
                plan.keep(name(acl), "your own rights may depend on it");
            else if (planning.prunes(name(acl), "", true))
                doomed.add(acl);
        }
        boolean mayOpen = !doomed.isEmpty() && allowsEveryone().orElse(true);
        Set<ResourcePattern> remaining = patterns(
                Stream.concat(declared.keySet().stream(),
                        live.stream().filter(each -> !doomed.contains(each))));
        Step<AclBinding> grants = plan.step(Stage.REMOVE_GRANTS, this::remove);
        Step<AclBinding> denials = plan.step(Stage.REMOVE_DENIALS, this::remove);
        for (AclBinding acl : doomed) {
            Difference removal = name(acl).to(Action.REMOVE, List.of());
            if (mayOpen && !covers(remaining, acl.pattern()))
                removal = removal.risking(RiskKind.ACCESS, "no ACL is left for the resource, which "
                        + SecurityKeys.ALLOW_EVERYONE_IF_NO_ACL_FOUND + "=true opens to everybody");
            else if (!isDenial(acl) && acl.entry().operation() == AclOperation.CLUSTER_ACTION)
                removal = removal.risking(RiskKind.ACCESS, "a broker that logs in as this user stops");
            (isDenial(acl) ? denials : grants).add(removal, acl);
        }
    }

    /** Returns nothing if the caller may not read the brokers' settings. */
    private Optional<Boolean> allowsEveryone() throws CommandException {
        try {
            return Optional.of(UserGrants.allowsEveryone(cluster));
        } catch (CommandException e) {
            if (e.getCause() instanceof AuthorizationException)
                return Optional.empty();
            throw e;
        }
    }

    private static Set<ResourcePattern> patterns(Stream<AclBinding> acls) {
        return acls.map(AclBinding::pattern).collect(Collectors.toSet());
    }

    /** Returns whether one of some patterns matches every name that another pattern does. */
    private static boolean covers(Set<ResourcePattern> patterns, ResourcePattern other) {
        ResourceType type = other.resourceType();
        return patterns.contains(other)
                || patterns.contains(
                        new ResourcePattern(type, ResourcePattern.WILDCARD_RESOURCE, PatternType.LITERAL))
                || IntStream.rangeClosed(1, other.name().length()).anyMatch(length -> patterns
                        .contains(new ResourcePattern(type, other.name().substring(0, length),
                                PatternType.PREFIXED)));
    }

    private Outcome<AclBinding> add(List<AclBinding> batch) {
        Map<AclBinding, KafkaFuture<Void>> results = cluster.admin().createAcls(batch).values();
        return each -> cluster.await(requireNonNull(results.get(each)));
    }

    private Outcome<AclBinding> remove(List<AclBinding> batch) throws CommandException {
        new AclList(batch).remove(cluster);
        return _ -> {};
    }
}
