package io.tidemark.testing.conformance.plugin;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.server.authorizer.AclCreateResult;
import org.apache.kafka.server.authorizer.AclDeleteResult;
import org.apache.kafka.server.authorizer.Action;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.apache.kafka.server.authorizer.AuthorizationResult;
import org.apache.kafka.server.authorizer.Authorizer;
import org.apache.kafka.server.authorizer.AuthorizerServerInfo;

/**
 * An authorizer with Kafka's rules and its ACLs in memory. It hangs for the resource "hanging", and throws
 * for "broken".
 */
public final class SampleAuthorizer implements Authorizer {
    /** Shared by the broker's instance and the controller's. */
    private static final Set<AclBinding> ACLS = new CopyOnWriteArraySet<>();
    private static final Set<AclOperation> IMPLY_DESCRIBE = Set.of(AclOperation.READ, AclOperation.WRITE,
            AclOperation.DELETE, AclOperation.ALTER);

    private List<String> superUsers = List.of();
    private boolean needsTeam;

    @Override
    public void configure(Map<String, ?> configs) {
        superUsers = List.of(String.valueOf(configs.get("sample.super.users")).split(";"));
        needsTeam = configs.containsKey("principal.builder.class");
    }

    @Override
    public Map<Endpoint, CompletableFuture<Void>> start(AuthorizerServerInfo server) {
        return server.endpoints().stream()
                .collect(Collectors.toMap(each -> each, _ -> CompletableFuture.allOf()));
    }

    @Override
    public List<AuthorizationResult> authorize(AuthorizableRequestContext request, List<Action> actions) {
        if (needsTeam && !(request.principal() instanceof TeamPrincipals.TeamPrincipal))
            throw new IllegalStateException("not the builder's principal");
        return actions.stream().map(
                each -> isAllowed(request, each) ? AuthorizationResult.ALLOWED : AuthorizationResult.DENIED)
                .toList();
    }

    private boolean isAllowed(AuthorizableRequestContext request, Action action) {
        ResourcePattern resource = action.resourcePattern();
        if (resource.name().equals("hanging"))
            new Semaphore(0).acquireUninterruptibly();
        if (resource.name().equals("broken"))
            throw new NoClassDefFoundError("of the sample");
        String principal = request.principal().toString();
        ResourcePatternFilter matching = new ResourcePatternFilter(resource.resourceType(), resource.name(),
                PatternType.MATCH);
        Set<AclPermissionType> found = ACLS.stream().filter(each -> matching.matches(each.pattern()))
                .map(AclBinding::entry)
                .filter(each -> each.principal().equals(principal) && covers(each, action.operation())
                        && List.of("*", request.clientAddress().getHostAddress()).contains(each.host()))
                .map(AccessControlEntry::permissionType).collect(Collectors.toSet());
        return !found.contains(AclPermissionType.DENY)
                && (superUsers.contains(principal) || !found.isEmpty());
    }

    private static boolean covers(AccessControlEntry acl, AclOperation wanted) {
        boolean isImplied = wanted == AclOperation.DESCRIBE ? IMPLY_DESCRIBE.contains(acl.operation())
                : wanted == AclOperation.DESCRIBE_CONFIGS && acl.operation() == AclOperation.ALTER_CONFIGS;
        return acl.operation() == AclOperation.ALL || acl.operation() == wanted
                || (isImplied && acl.permissionType() == AclPermissionType.ALLOW);
    }

    @Override
    public List<CompletableFuture<AclCreateResult>> createAcls(AuthorizableRequestContext request,
            List<AclBinding> acls) {
        ACLS.addAll(acls);
        return acls.stream().map(_ -> CompletableFuture.completedFuture(AclCreateResult.SUCCESS)).toList();
    }

    @Override
    public List<CompletableFuture<AclDeleteResult>> deleteAcls(AuthorizableRequestContext request,
            List<AclBindingFilter> filters) {
        return filters.stream().map(filter -> CompletableFuture.completedFuture(new AclDeleteResult(
                acls(filter).stream().filter(ACLS::remove).map(AclDeleteResult.AclBindingDeleteResult::new)
                        .toList())))
                .toList();
    }

    @Override
    public List<AclBinding> acls(AclBindingFilter filter) {
        return ACLS.stream().filter(filter::matches).toList();
    }

    @Override
    public void close() {}
}
