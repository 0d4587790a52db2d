package io.tidemark.common.admin.access;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.ResourceSettings;
import io.tidemark.common.config.key.SecurityKeys;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.ResourcePattern;

/**
 * The ACLs and quotas that name a user. They outlast its password, and would apply to a new user of the same name.
 *
 * @param opened the resources that lose their last ACL with these, on a cluster where everybody may then use them
 */
public record UserGrants(AclList acls, Map<ClientQuotaEntity, Map<String, Double>> quotas,
        List<ResourcePattern> opened) {
    public static UserGrants read(ClusterClient cluster, String user) throws CommandException {
        Collection<AclBinding> all = cluster.awaitUnless(SecurityDisabledException.class,
                cluster.admin().describeAcls(AclBindingFilter.ANY).values()).orElse(List.of());
        AclList own = AclList.of(all.stream().filter(each -> isOf(user, each)).toList());
        Set<ResourcePattern> ofOthers = all.stream().filter(each -> !isOf(user, each))
                .map(AclBinding::pattern)
                .collect(Collectors.toSet());
        List<ResourcePattern> bare = own.acls().stream().map(AclBinding::pattern).distinct()
                .filter(each -> !ofOthers.contains(each)).toList();
        return new UserGrants(own, QuotaEntities.all(cluster).entrySet().stream()
                .filter(each -> user.equals(each.getKey().entries().get(ClientQuotaEntity.USER)))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)),
                !bare.isEmpty() && allowsEveryone(cluster) ? bare : List.of());
    }

    private static boolean isOf(String user, AclBinding acl) {
        return acl.entry().principal().equals("User:" + user);
    }

    /** Returns whether everybody may use the resources that have no ACL. */
    public static boolean allowsEveryone(ClusterClient cluster) throws CommandException {
        return ResourceSettings
                .read(cluster, ConfigResource.Type.BROKER, cluster.brokers().iterator().next().idString())
                .isTrue(SecurityKeys.ALLOW_EVERYONE_IF_NO_ACL_FOUND.name());
    }

    public boolean isEmpty() {
        return acls.acls().isEmpty() && quotas.isEmpty();
    }

    public void remove(ClusterClient cluster) throws CommandException {
        acls.remove(cluster);
        if (quotas.isEmpty())
            return;
        cluster.await(cluster.admin().alterClientQuotas(quotas.entrySet().stream()
                .map(each -> new ClientQuotaAlteration(each.getKey(), each.getValue().keySet().stream()
                        .map(key -> new ClientQuotaAlteration.Op(key, null)).toList()))
                .toList()).all());
    }
}
