package io.tidemark.common.admin.declared;

import io.tidemark.common.access.AclNames;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.access.AclList;
import io.tidemark.common.admin.access.ClientRole;
import io.tidemark.common.admin.access.NewAcls;
import io.tidemark.common.admin.access.UserNames;
import io.tidemark.common.admin.declared.YamlValue.YamlFields;
import io.tidemark.common.admin.text.ConsoleText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** Converts between ACLs and the entries of a file, each of which stands for several, as {@code acls add} does. */
final class AclEntries {
    /** The most ACLs of one entry, whose lists multiply. */
    private static final int MAX_ACLS = 10_000;

    private static final List<String> KEYS = List.of("user", "principal", "topic", "group", "transactionalId",
            "delegationToken", "tokenOwner", "cluster", "prefixed", "producer", "consumer", "operation",
            "host",
            "deny");

    private static final Map<ResourceType, String> NAMED_RESOURCES = new EnumMap<>(
            Map.of(ResourceType.TOPIC, "topic", ResourceType.GROUP, "group", ResourceType.TRANSACTIONAL_ID,
                    "transactionalId", ResourceType.DELEGATION_TOKEN, "delegationToken", ResourceType.USER,
                    "tokenOwner"));

    private static final List<AclOperation> OPERATIONS = Stream.of(AclOperation.values())
            .filter(each -> each != AclOperation.ANY && each != AclOperation.UNKNOWN).toList();

    private AclEntries() {}

    static List<AclBinding> read(YamlValue entry) throws CommandException {
        YamlFields fields = entry.fields(KEYS);
        List<String> principals = principals(fields);
        String host = fields.optional("host", YamlValue::text).orElse(AclList.EVERY_HOST);
        AclPermissionType permission = fields.isTrue("deny") ? AclPermissionType.DENY
                : AclPermissionType.ALLOW;
        List<AclBinding> acls = new ArrayList<>();
        for (ResourcePattern pattern : patterns(fields)) {
            for (AclOperation operation : operations(fields, pattern.resourceType())) {
                for (String principal : principals) {
                    AclBinding acl = new AclBinding(pattern,
                            new AccessControlEntry(principal, host, operation, permission));
                    acls.add(entry.located(() -> NewAcls.usable(acl)));
                }
                if (acls.size() > MAX_ACLS)
                    throw entry.error("stands for more than " + ConsoleText.count(MAX_ACLS, "ACL"));
            }
        }
        return acls;
    }

    private static List<String> principals(YamlFields fields) throws CommandException {
        fields.requireNotBoth("user", "principal");
        return fields.has("principal") ? fields.several("principal", YamlValue::text)
                : fields.required("user").oneOrMore(each -> UserNames.principal(each.userName()));
    }

    private static List<ResourcePattern> patterns(YamlFields fields) throws CommandException {
        PatternType type = fields.isTrue("prefixed") ? PatternType.PREFIXED : PatternType.LITERAL;
        List<ResourcePattern> patterns = new ArrayList<>();
        for (Map.Entry<ResourceType, String> kind : NAMED_RESOURCES.entrySet())
            patterns.addAll(
                    fields.several(kind.getValue(),
                            each -> new ResourcePattern(kind.getKey(), each.text(), type)));
        if (fields.isTrue("cluster"))
            patterns.add(
                    new ResourcePattern(ResourceType.CLUSTER, Resource.CLUSTER_NAME, PatternType.LITERAL));
        if (patterns.isEmpty())
            throw fields.whole().error("lacks a resource, such as 'topic'");
        return patterns;
    }

    private static Set<AclOperation> operations(YamlFields fields, ResourceType type)
            throws CommandException {
        Set<AclOperation> all = EnumSet.noneOf(AclOperation.class);
        all.addAll(fields.several("operation", each -> each.oneOf(OPERATIONS, AclNames::of)));
        if (fields.isTrue("producer"))
            all.addAll(ClientRole.PRODUCER.operations(type));
        if (fields.isTrue("consumer"))
            all.addAll(ClientRole.CONSUMER.operations(type));
        if (all.isEmpty())
            throw fields.whole()
                    .error("has no operation for its " + NAMED_RESOURCES.getOrDefault(type, "cluster")
                            + "; set 'operation', 'producer' or 'consumer'");
        return all;
    }

    /** Returns one entry for the ACLs that differ only in their operation. */
    static List<Map<String, Object>> write(Collection<AclBinding> acls) {
        Map<Map<String, Object>, List<String>> operations = AclList.of(acls).acls().stream()
                .collect(Collectors.groupingBy(AclEntries::withoutOperation, LinkedHashMap::new,
                        Collectors.mapping(each -> AclNames.of(each.entry().operation()),
                                Collectors.toList())));
        return operations.entrySet().stream().map(each -> {
            Map<String, Object> entry = new LinkedHashMap<>(each.getKey());
            entry.put("operation", each.getValue());
            return entry;
        }).toList();
    }

    private static Map<String, Object> withoutOperation(AclBinding acl) {
        Map<String, Object> entry = new LinkedHashMap<>();
        String principal = acl.entry().principal();
        UserNames.inPrincipal(principal).filter(each -> !UserNames.hasType(each)).ifPresentOrElse(
                user -> entry.put("user", user), () -> entry.put("principal", principal));
        String key = NAMED_RESOURCES.get(acl.pattern().resourceType());
        entry.put(key == null ? "cluster" : key, key == null ? true : acl.pattern().name());
        if (acl.pattern().patternType() == PatternType.PREFIXED)
            entry.put("prefixed", true);
        if (!acl.entry().host().equals(AclList.EVERY_HOST))
            entry.put("host", acl.entry().host());
        if (acl.entry().permissionType() == AclPermissionType.DENY)
            entry.put("deny", true);
        return entry;
    }
}
