package io.tidemark.common.access;

import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.SecurityKeys;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/**
 * What a node's file says about authorization.
 *
 * @param superUsers the principals that may do everything, whatever the ACLs say
 * @param allowsWithoutAcl whether everybody may do everything with a resource for which there is no ACL
 */
public record AccessSettings(Set<KafkaPrincipal> superUsers, boolean allowsWithoutAcl) {
    public AccessSettings {
        superUsers = Set.copyOf(superUsers);
    }

    /** Returns the settings of a node; empty if it has no authorizer. */
    public static Optional<AccessSettings> of(NodeConfig config) {
        if (config.get(SecurityKeys.AUTHORIZER_CLASS_NAME).isEmpty())
            return Optional.empty();
        Set<KafkaPrincipal> superUsers = Arrays.stream(config.get(SecurityKeys.SUPER_USERS).split(";"))
                .map(String::trim).filter(each -> !each.isEmpty()).map(AccessSettings::principal)
                .collect(Collectors.toSet());
        return Optional.of(
                new AccessSettings(superUsers, config.get(SecurityKeys.ALLOW_EVERYONE_IF_NO_ACL_FOUND)));
    }

    /** Parses a principal such as {@code User:ann}. A text without a type is the name of a user. */
    public static KafkaPrincipal principal(String text) {
        int colon = text.indexOf(':');
        return colon < 0 ? new KafkaPrincipal(KafkaPrincipal.USER_TYPE, text)
                : new KafkaPrincipal(text.substring(0, colon), text.substring(colon + 1));
    }

    /** Returns the principal without what a subclass adds, since Kafka's principals equal only those of their class. */
    public static KafkaPrincipal plain(KafkaPrincipal principal) {
        return principal.getClass() == KafkaPrincipal.class ? principal
                : new KafkaPrincipal(principal.getPrincipalType(), principal.getName(),
                        principal.tokenAuthenticated());
    }
}
