package io.tidemark.broker.share.session;

import org.apache.kafka.common.security.auth.KafkaPrincipal;

/**
 * Identifies a share session on a broker. Member ids are not secret, so the principal is part of the key: another one
 * can neither use nor replace the session.
 */
public record ShareSessionKey(KafkaPrincipal principal, String groupId, String memberId) {
    public ShareSessionKey {
        // A plug-in's subclass may compare details that differ between two logins.
        principal = new KafkaPrincipal(principal.getPrincipalType(), principal.getName());
    }
}
