package io.tidemark.controller.decision.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.config.key.SecurityKeys;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.controller.decision.ClusterImages;
import io.tidemark.controller.decision.ControllerResult;
import io.tidemark.controller.decision.DecisionContext;
import io.tidemark.sim.LevelCost;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreateAclsRequestData.AclCreation;
import org.apache.kafka.common.message.CreateAclsResponseData;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.message.DeleteAclsRequestData.DeleteAclsFilter;
import org.apache.kafka.common.message.DeleteAclsResponseData;
import org.apache.kafka.common.message.DeleteAclsResponseData.DeleteAclsMatchingAcl;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;

class AclsTest {
    private static final byte UNKNOWN = 0;
    private static final byte ANY = 1;

    private final ClusterImage image = created(ClusterImage.EMPTY, rule("orders"), rule("orders-eu"),
            rule("ord").setResourcePatternType(PatternType.PREFIXED.code()),
            rule("orders").setPrincipal("User:bob").setPermissionType(AclPermissionType.DENY.code()));

    @Test
    void rulesAreAddedOnce() {
        assertThat(image.access().acls()).hasSize(4);
        ControllerResult<CreateAclsResponseData> again = create(image, rule("orders"), rule("new"),
                rule("new"));
        assertThat(again.response().results()).hasSize(3).allMatch(each -> each.errorCode() == 0);
        assertThat(again.records()).hasSize(1);
        assertThat(ClusterImages.replayed(image, again.records()).access().acls()).hasSize(5);
    }

    @Test
    void anInvalidAclIsRefusedAndTheOthersAreAdded() {
        assertRefused(rule("t").setResourceType(UNKNOWN));
        assertRefused(rule("t").setResourceType(ANY));
        assertRefused(rule("t").setResourcePatternType(ANY));
        assertRefused(rule("t").setResourcePatternType(PatternType.MATCH.code()));
        assertRefused(rule("t").setOperation(UNKNOWN));
        assertRefused(rule("t").setOperation(ANY));
        assertRefused(rule("t").setOperation((byte) 99));
        assertRefused(rule("t").setPermissionType(ANY));
        assertRefused(rule(""));
        assertRefused(rule("t").setPrincipal("alice"));
        assertRefused(rule("t").setPrincipal(":alice"));
        assertRefused(rule("t").setHost(""));
        assertRefused(rule("t").setResourceType(ResourceType.CLUSTER.code()));
    }

    @Test
    void aDenyThatCanNeverMatchIsRefused() {
        for (String host : List.of("127.0.0/8", "127.0.0.0/33", "127.0.0.0/", "/8", "10.0.0.0/8/8", "10.1",
                "10.0.0.256", "10.0.0.*", "10.0.0.1 ", "10.0.0.1,10.0.0.2", "10.0.0.1:9092", "localhost",
                "0.0.0.0",
                "::", "::1/129", "2001:db8:::1", "::ffff:127.0.0.0/104", "::ffff:127.0.0.0/8"))
            assertRefused(deny("t").setHost(host));
        for (String principal : List.of("user:ann", "Group:ops", "User:", "User: ann", " User:ann", "*"))
            assertRefused(deny("t").setPrincipal(principal));
        for (String topic : List.of("orders*", "a,b", "orders ", "t".repeat(250)))
            assertRefused(deny(topic));
        assertRefused(deny("*").setResourcePatternType(PatternType.PREFIXED.code()));
        assertRefused(deny("ann").setResourceType(ResourceType.USER.code()));
    }

    @Test
    void anAllowThatCanNeverMatchIsRefusedOnlyForAMistypedRange() {
        assertRefused(rule("t").setHost("127.0.0/8"));
        assertThat(created(ClusterImage.EMPTY, rule("t").setHost("localhost"), rule("orders*"),
                rule("t").setPrincipal("Group:ops")).access().acls()).hasSize(3);
    }

    @Test
    void allFormsThatCanMatchAreAdded() {
        List<AclCreation> valid = new ArrayList<>(List.of(rule("*").setPrincipal("User:*"),
                rule("t").setPrincipal("User:CN=Ann Lee,O=a:b"),
                rule(".").setResourcePatternType(PatternType.PREFIXED.code()),
                rule("any group*").setResourceType(ResourceType.GROUP.code()),
                rule("User:ann").setResourceType(ResourceType.USER.code())));
        for (String host : List.of("10.0.0.1", "10.0.0.0/8", "0.0.0.0/0", "::/0", "::1", "[::1]",
                "0:0:0:0:0:0:0:1", "2001:DB8::/32", "::ffff:10.0.0.1"))
            valid.add(rule("t").setHost(host));
        assertThat(created(ClusterImage.EMPTY,
                valid.stream().map(each -> each.setPermissionType(AclPermissionType.DENY.code()))
                        .toArray(AclCreation[]::new))
                .access().acls())
                .hasSameSizeAs(valid);
    }

    @Test
    void anInvalidAclOfAnEarlierReleaseCanBeRemoved() {
        MetadataRecord.Builder stored = create(ClusterImage.EMPTY, rule("t")).records().getFirst()
                .toBuilder();
        stored.getAclAddedBuilder().setHost("127.0.0/8").setPrincipal("Group:ops").setResourceName("t*");
        ClusterImage old = ClusterImage.EMPTY.replay(stored.build());
        assertThat(ClusterImages.replayed(old, delete(old, filter().setHostFilter("127.0.0/8")).records())
                .access().acls()).isEmpty();
    }

    private static void assertRefused(AclCreation wanted) {
        ControllerResult<CreateAclsResponseData> controllerResult = create(ClusterImage.EMPTY, wanted,
                rule("good"));
        assertThat(Errors.forCode(controllerResult.response().results().getFirst().errorCode()))
                .as("%s", wanted).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(controllerResult.response().results().getLast().errorCode()).isZero();
        assertThat(controllerResult.records()).hasSize(1);
    }

    @Test
    void filtersRemoveWhatTheyMatch() {
        ControllerResult<DeleteAclsResponseData> controllerResult = delete(image,
                filter().setResourceNameFilter("orders"));
        assertThat(matched(controllerResult, 0)).hasSize(2);
        assertThat(ClusterImages.replayed(image, controllerResult.records()).access().acls()).hasSize(2);
    }

    /** KIP-290: MATCH selects every ACL that applies to that resource, by its name or by a prefix. */
    @Test
    void aFilterThatMatchesTakesPrefixesToo() {
        ControllerResult<DeleteAclsResponseData> controllerResult = delete(image,
                filter().setResourceNameFilter("orders-eu")
                        .setPatternTypeFilter(PatternType.MATCH.code()));
        assertThat(matched(controllerResult, 0)).extracting(DeleteAclsMatchingAcl::resourceName)
                .containsExactlyInAnyOrder("orders-eu", "ord");
    }

    @Test
    void aRuleThatTwoFiltersMatchIsInBothAnswersAndRemovedOnce() {
        ControllerResult<DeleteAclsResponseData> controllerResult = delete(image,
                filter().setPrincipalFilter("User:bob"),
                filter());
        assertThat(matched(controllerResult, 0)).singleElement().satisfies(each -> {
            assertThat(each.principal()).isEqualTo("User:bob");
            assertThat(each.permissionType()).isEqualTo(AclPermissionType.DENY.code());
            assertThat(each.errorCode()).isZero();
        });
        assertThat(matched(controllerResult, 1)).hasSize(4);
        assertThat(controllerResult.records()).hasSize(4);
        assertThat(ClusterImages.replayed(image, controllerResult.records()).access().acls()).isEmpty();
    }

    @Test
    void aFilterThatMatchesNothingRemovesNothing() {
        ControllerResult<DeleteAclsResponseData> controllerResult = delete(image,
                filter().setHostFilter("10.0.0.1"));
        assertThat(controllerResult.records()).isEmpty();
        assertThat(matched(controllerResult, 0)).isEmpty();
        assertThat(controllerResult.response().filterResults().getFirst().errorCode()).isZero();
    }

    @Test
    void aFilterWithUnknownCodesIsRefused() {
        for (DeleteAclsFilter bad : List.of(filter().setOperation((byte) 99),
                filter().setPermissionType(UNKNOWN),
                filter().setResourceTypeFilter((byte) 77), filter().setPatternTypeFilter((byte) 77))) {
            ControllerResult<DeleteAclsResponseData> controllerResult = delete(image, bad);
            assertThat(controllerResult.records()).isEmpty();
            assertThat(Errors.forCode(controllerResult.response().filterResults().getFirst().errorCode()))
                    .isEqualTo(Errors.INVALID_REQUEST);
        }
    }

    @Test
    void moreFiltersThanARequestMayHaveAreRefused() {
        DeleteAclsFilter[] many = Collections.nCopies(DeleteAcls.MAX_FILTERS + 1, filter())
                .toArray(DeleteAclsFilter[]::new);
        ControllerResult<DeleteAclsResponseData> controllerResult = delete(image, many);
        assertThat(controllerResult.records()).hasSize(4);
        assertThat(Errors.forCode(controllerResult.response().filterResults().getLast().errorCode()))
                .isEqualTo(Errors.POLICY_VIOLATION);
    }

    private static AclCreation rule(String topic) {
        return new AclCreation().setResourceType(ResourceType.TOPIC.code()).setResourceName(topic)
                .setResourcePatternType(PatternType.LITERAL.code()).setPrincipal("User:alice").setHost("*")
                .setOperation(AclOperation.READ.code()).setPermissionType(AclPermissionType.ALLOW.code());
    }

    private static AclCreation deny(String topic) {
        return rule(topic).setPermissionType(AclPermissionType.DENY.code());
    }

    private static DeleteAclsFilter filter() {
        return new DeleteAclsFilter().setResourceTypeFilter(ANY).setResourceNameFilter(null)
                .setPatternTypeFilter(ANY).setPrincipalFilter(null).setHostFilter(null).setOperation(ANY)
                .setPermissionType(ANY);
    }

    private static ControllerResult<CreateAclsResponseData> create(ClusterImage image, AclCreation... rules) {
        return new CreateAcls().decide(image, new CreateAclsRequestData().setCreations(List.of(rules)),
                ClusterImages.context());
    }

    private static ClusterImage created(ClusterImage image, AclCreation... rules) {
        return ClusterImages.replayed(image, create(image, rules).records());
    }

    private static ControllerResult<DeleteAclsResponseData> delete(ClusterImage image,
            DeleteAclsFilter... filters) {
        return new DeleteAcls().decide(image, new DeleteAclsRequestData().setFilters(List.of(filters)),
                ClusterImages.context());
    }

    private static List<DeleteAclsMatchingAcl> matched(
            ControllerResult<DeleteAclsResponseData> controllerResult, int filter) {
        return controllerResult.response().filterResults().get(filter).matchingAcls();
    }

    @LevelCost.Check
    void theCostOfAddingAndRemovingAnAclStaysLevel() {
        AtomicReference<ClusterImage> newest = new AtomicReference<>(image);
        DecisionContext context = ClusterImages.context();
        LevelCost.require(2_000, i -> {
            AclCreation acl = i % 2 == 0 ? rule("t" + i) : rule("t").setPrincipal("User:" + i);
            CreateAclsRequestData request = new CreateAclsRequestData().setCreations(List.of(acl));
            newest.set(newest.get().replay(new CreateAcls().decide(newest.get(), request, context).records(),
                    image.endOffset()).after());
            assertThat(delete(newest.get(), filter().setResourceNameFilter(acl.resourceName())
                    .setPrincipalFilter(acl.principal())).records()).hasSize(1);
        });
    }

    @Test
    void aFilterWithANameAndAPrincipalRemovesAllItsMatchesAndNoOthers() {
        ClusterImage before = created(image, deny("orders"), rule("orders").setHost("10.0.0.1"), rule("*"));
        DeleteAclsFilter named = filter().setResourceNameFilter("orders").setPrincipalFilter("User:alice");
        assertThat(delete(before, named).records()).hasSize(3);
        assertThat(delete(before, named.duplicate().setHostFilter("*")).records()).hasSize(2);
        assertThat(delete(before, named.duplicate().setPatternTypeFilter(PatternType.MATCH.code())).records())
                .hasSize(5);

        ClusterImage after = ClusterImages.replayed(before, delete(before, named).records());
        assertThat(delete(after, named).records()).isEmpty();
        assertThat(create(after, rule("orders")).records()).hasSize(1);
    }

    @Test
    void theFirstAclIsRefusedWhileABrokerWouldIgnoreItByOmission() {
        ClusterImage mixed = ClusterImage.EMPTY.replay(Events.registeredWith(3, 30));
        ControllerResult<CreateAclsResponseData> refused = create(mixed, rule("orders"));
        assertThat(refused.records()).isEmpty();
        assertThat(refused.response().results().getFirst().errorMessage()).contains("ignore the ACLs: 3.");

        for (String setting : List.of("allow.security.removal=true",
                "authorizer.class.name=" + SecurityKeys.STANDARD_AUTHORIZER))
            assertThat(create(mixed.replay(Events.registeredWith(3, 31, setting)), rule("orders")).records())
                    .hasSize(1);
    }

    @Test
    void aBrokerThatWasRefusedAtItsStartDoesNotDelayFurtherAcls() {
        assertThat(create(image.replay(Events.registeredWith(3, 30)), deny("secret")).records()).hasSize(1);
    }
}
