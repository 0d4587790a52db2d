package io.tidemark.common.access;

import io.tidemark.common.metadata.record.AclAdded;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/** The ACLs of one principal that a change of the metadata removed and added. */
record AclChanges(List<AclAdded> removed, List<AclAdded> added) {
    private AclChanges() {
        this(new ArrayList<>(), new ArrayList<>());
    }

    static Map<KafkaPrincipal, AclChanges> byPrincipal(Collection<AclAdded> removed,
            Collection<AclAdded> added) {
        Map<KafkaPrincipal, AclChanges> changes = new HashMap<>();
        removed.forEach(each -> of(changes, each).removed.add(each));
        added.forEach(each -> of(changes, each).added.add(each));
        return changes;
    }

    private static AclChanges of(Map<KafkaPrincipal, AclChanges> changes, AclAdded acl) {
        return changes.computeIfAbsent(AccessSettings.principal(acl.getPrincipal()), _ -> new AclChanges());
    }
}
