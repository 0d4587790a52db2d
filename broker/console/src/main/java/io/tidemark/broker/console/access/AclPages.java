package io.tidemark.broker.console.access;

import io.tidemark.broker.console.web.Formats;
import io.tidemark.broker.console.web.Href;
import io.tidemark.broker.console.web.MenuItem;
import io.tidemark.broker.console.web.PageResult;
import io.tidemark.broker.console.web.PageResult.FullPage;
import io.tidemark.broker.console.web.PageResult.SeeOther;
import io.tidemark.broker.console.web.Paged;
import io.tidemark.broker.console.web.Routes;
import io.tidemark.broker.console.web.View;
import io.tidemark.broker.console.web.Visit;
import io.tidemark.common.access.AclNames;
import io.tidemark.common.access.ApiOperations;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.access.AclList;
import io.tidemark.common.admin.access.NewAcls;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** Lists, adds and removes ACLs. */
public final class AclPages {
    public static final List<ResourceType> TYPES = List
            .copyOf(EnumSet.complementOf(EnumSet.of(ResourceType.UNKNOWN, ResourceType.ANY)));
    public static final List<AclOperation> OPERATIONS = List
            .copyOf(EnumSet.complementOf(EnumSet.of(AclOperation.UNKNOWN, AclOperation.ANY)));

    /**
     * The ACLs, or those that apply to one principal.
     *
     * @param principal whose rights are shown; empty for all ACLs
     * @param warnings why that principal may be nobody's
     */
    public record AclTable(Paged<AclBinding> acls, boolean hasAuthorizer, String principal,
            List<String> warnings)
            implements
                View {
        /** Returns whether an ACL is shown as a right of one user, although all have it. */
        public boolean isShared(AclBinding acl) {
            return !principal.isEmpty() && !principal.equals(acl.entry().principal());
        }
    }

    public record AddAclForm() implements View {}

    public record RemoveAclForm(AclBinding acl) implements View {}

    private AclPages() {}

    public static void addTo(Routes routes) {
        routes.page("acls", AclPages::list);
        routes.page("acl-add", _ -> new FullPage(MenuItem.ACLS, "Add ACLs", new AddAclForm()));
        routes.action("acl-add", AclPages::add);
        routes.page("acl-remove",
                visit -> new FullPage(MenuItem.ACLS, "Remove ACL", new RemoveAclForm(named(visit))));
        routes.action("acl-remove", AclPages::remove);
    }

    /** Returns the page with the ACLs that apply to a principal. */
    public static Href rightsOf(String principal) {
        return Href.to("acls").with("principal", principal);
    }

    public static Href removal(AclBinding acl) {
        return Href.to("acl-remove").with("principal", acl.entry().principal())
                .with("host", acl.entry().host())
                .with("operation", acl.entry().operation()).with("permission", acl.entry().permissionType())
                .with("type", acl.pattern().resourceType()).with("name", acl.pattern().name())
                .with("pattern", acl.pattern().patternType());
    }

    private static PageResult list(Visit visit) throws CommandException {
        Optional<Collection<AclBinding>> all = visit.cluster().awaitUnless(SecurityDisabledException.class,
                visit.cluster().admin().describeAcls(AclBindingFilter.ANY).values());
        AclList acls = AclList.of(all.orElse(List.of()));
        String principal = visit.text("principal");
        return new FullPage(MenuItem.ACLS, "ACLs",
                new AclTable(
                        Paged.byName(visit, (principal.isEmpty() ? acls : acls.applyingTo(principal)).acls(),
                                each -> each.entry().principal() + " " + AclList.resource(each.pattern())),
                        all.isPresent(), principal,
                        principal.isEmpty() ? List.of()
                                : NewAcls.warningsAbout(visit.cluster(), List.of(principal))));
    }

    private static PageResult add(Visit visit) throws CommandException {
        ResourceType type = visit.choice("type", TYPES);
        String name = type == ResourceType.CLUSTER ? Resource.CLUSTER_NAME : visit.require("name");
        List<AclBinding> acls = new ArrayList<>();
        for (AclOperation each : OPERATIONS.stream()
                .filter(each -> visit.all("operation").contains(each.name())).toList()) {
            if (each != AclOperation.ALL && !ApiOperations.supportedBy(type).contains(each))
                throw new CommandException("The operation " + AclNames.of(each)
                        + " does not apply to the resource " + AclNames.of(type));
            acls.add(NewAcls.checked(acl(visit, visit.require("principal"), name, each)));
        }
        if (acls.isEmpty())
            throw new CommandException("Choose at least one operation");
        visit.cluster().await(visit.cluster().admin().createAcls(acls).all());
        return new SeeOther(rightsOf(acls.getFirst().entry().principal()),
                "Added " + Formats.count(acls.size(), "ACL"))
                .warning(NewAcls.warnings(visit.cluster(), acls));
    }

    private static PageResult remove(Visit visit) throws CommandException {
        AclBinding acl = named(visit);
        visit.requireConfirmation(acl.entry().principal());
        int removed = visit.cluster().await(visit.cluster().admin().deleteAcls(List.of(acl.toFilter())).all())
                .size();
        return new SeeOther(Href.to("acls"), "Removed " + Formats.count(removed, "ACL"));
    }

    private static AclBinding named(Visit visit) throws CommandException {
        return acl(visit, visit.require("principal"), visit.require("name"),
                visit.choice("operation", OPERATIONS));
    }

    private static AclBinding acl(Visit visit, String principal, String name, AclOperation operation)
            throws CommandException {
        return new AclBinding(
                new ResourcePattern(visit.choice("type", TYPES), name,
                        visit.choice("pattern", List.of(PatternType.LITERAL, PatternType.PREFIXED))),
                new AccessControlEntry(principal, visit.require("host"), operation, visit.choice("permission",
                        List.of(AclPermissionType.ALLOW, AclPermissionType.DENY))));
    }
}
