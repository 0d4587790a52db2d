package io.tidemark.testing.conformance.access;

import io.tidemark.common.access.AclNames;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.CreateAclsRequestData.AclCreation;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourceType;

/**
 * The principals that send the requests, with their ACLs. For each operation on each type of resource there is one that
 * may do nothing else, so that the answers show which right a request needs.
 */
final class TestPrincipals {
    /** The super user that prepares the cluster. */
    static final String ADMIN = "admin";

    /** A topic that exists, and one that does not, for which the principals may have rights. */
    static final String TOPIC = "orders";
    static final String MISSING_TOPIC = "missing";

    /** The same without rights. */
    static final String OTHER_TOPIC = "secret";
    static final String OTHER_MISSING_TOPIC = "absent";

    /** The names of topics that a principal creates and deletes begin with these, and end with its own name. */
    static final String NEW_TOPIC = "fresh-";
    static final String OLD_TOPIC = "doomed-";

    static final String GROUP = "billing";
    static final String MISSING_GROUP = "idle";
    static final String OTHER_GROUP = "payroll";
    static final String TRANSACTIONAL_ID = "pay";
    static final String OTHER_TRANSACTIONAL_ID = "steal";

    private static final String EVERY_HOST = "*";
    private static final String OTHER_HOST = "198.51.100.7";

    private static final Map<ResourceType, List<AclOperation>> OPERATIONS = Map.of(
            ResourceType.TOPIC,
            List.of(AclOperation.READ, AclOperation.WRITE, AclOperation.CREATE, AclOperation.DELETE,
                    AclOperation.ALTER, AclOperation.DESCRIBE, AclOperation.DESCRIBE_CONFIGS,
                    AclOperation.ALTER_CONFIGS),
            ResourceType.GROUP,
            List.of(AclOperation.READ, AclOperation.DELETE, AclOperation.DESCRIBE,
                    AclOperation.DESCRIBE_CONFIGS, AclOperation.ALTER_CONFIGS),
            ResourceType.TRANSACTIONAL_ID, List.of(AclOperation.WRITE, AclOperation.DESCRIBE),
            ResourceType.CLUSTER,
            List.of(AclOperation.CREATE, AclOperation.ALTER, AclOperation.DESCRIBE,
                    AclOperation.DESCRIBE_CONFIGS, AclOperation.ALTER_CONFIGS, AclOperation.CLUSTER_ACTION,
                    AclOperation.IDEMPOTENT_WRITE, AclOperation.DELETE));

    /** The ACLs of each principal, by its name. */
    static final Map<String, List<AclCreation>> ALL = all();

    private TestPrincipals() {}

    private static Map<String, List<AclCreation>> all() {
        Map<String, List<AclCreation>> all = new LinkedHashMap<>();
        all.put(ADMIN, List.of());
        all.put("nobody", List.of());
        for (ResourceType type : List.of(ResourceType.TOPIC, ResourceType.GROUP,
                ResourceType.TRANSACTIONAL_ID,
                ResourceType.CLUSTER))
            for (AclOperation each : OPERATIONS.getOrDefault(type, List.of())) {
                String name = AclNames.of(type) + "-" + AclNames.of(each);
                all.put(name, allow(name, type, each));
            }
        all.put("producer", join(allow("producer", ResourceType.TOPIC, AclOperation.WRITE),
                join(allow("producer", ResourceType.TOPIC, AclOperation.CREATE),
                        allow("producer", ResourceType.TRANSACTIONAL_ID, AclOperation.WRITE))));
        all.put("consumer", join(allow("consumer", ResourceType.TOPIC, AclOperation.READ),
                allow("consumer", ResourceType.GROUP, AclOperation.READ)));
        all.put("streams", join(all.get("producer"), all.get("consumer")).stream()
                .map(each -> each.duplicate().setPrincipal("User:streams")).toList());
        all.put("prefixed", List.of(
                acl("prefixed", ResourceType.TOPIC, "ord")
                        .setResourcePatternType(PatternType.PREFIXED.code()),
                acl("prefixed", ResourceType.GROUP, "bill")
                        .setResourcePatternType(PatternType.PREFIXED.code())));
        all.put("everything", everything("everything", EVERY_HOST));
        all.put("elsewhere", everything("elsewhere", OTHER_HOST));
        all.put("denied", join(everything("denied", EVERY_HOST),
                List.of(acl("denied", ResourceType.TOPIC, TOPIC).setOperation(AclOperation.DESCRIBE.code())
                        .setPermissionType(AclPermissionType.DENY.code()))));
        return all;
    }

    /** Lets a principal do something with the resources of the type that are meant for it. */
    private static List<AclCreation> allow(String principal, ResourceType type, AclOperation operation) {
        List<AclCreation> acls = switch (type) {
            case TOPIC -> List.of(acl(principal, type, TOPIC), acl(principal, type, MISSING_TOPIC),
                    acl(principal, type, NEW_TOPIC).setResourcePatternType(PatternType.PREFIXED.code()),
                    acl(principal, type, OLD_TOPIC).setResourcePatternType(PatternType.PREFIXED.code()));
            case GROUP -> List.of(acl(principal, type, GROUP), acl(principal, type, MISSING_GROUP));
            case TRANSACTIONAL_ID -> List.of(acl(principal, type, TRANSACTIONAL_ID));
            default -> List.of(acl(principal, type, Resource.CLUSTER_NAME));
        };
        return acls.stream().map(each -> each.setOperation(operation.code())).toList();
    }

    private static List<AclCreation> everything(String principal, String host) {
        return List.of(acl(principal, ResourceType.TOPIC, "*").setHost(host),
                acl(principal, ResourceType.GROUP, "*").setHost(host),
                acl(principal, ResourceType.TRANSACTIONAL_ID, "*").setHost(host));
    }

    private static AclCreation acl(String principal, ResourceType type, String resource) {
        return new AclCreation().setPrincipal("User:" + principal).setHost(EVERY_HOST)
                .setResourceType(type.code()).setResourceName(resource)
                .setResourcePatternType(PatternType.LITERAL.code()).setOperation(AclOperation.ALL.code())
                .setPermissionType(AclPermissionType.ALLOW.code());
    }

    private static List<AclCreation> join(List<AclCreation> some, List<AclCreation> more) {
        return Stream.concat(some.stream(), more.stream()).toList();
    }

    /** Returns the lines of a node's file with which the principals log in, each with its name as its password. */
    static String settings() {
        String users = ALL.keySet().stream().map(each -> "user_%1$s=\"%1$s\"".formatted(each))
                .collect(Collectors.joining(" "));
        return """
                listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:SASL_PLAINTEXT
                inter.broker.listener.name=PLAINTEXT
                sasl.enabled.mechanisms=PLAIN
                sasl.mechanism.inter.broker.protocol=PLAIN
                listener.name.plaintext.plain.sasl.jaas.config=%s required username="%s" password="%s" %s;
                authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
                super.users=User:%s;User:ANONYMOUS
                """.formatted("org.apache.kafka.common.security.plain.PlainLoginModule", ADMIN, ADMIN, users,
                ADMIN);
    }
}
