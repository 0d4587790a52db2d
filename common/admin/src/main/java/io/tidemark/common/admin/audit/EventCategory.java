package io.tidemark.common.admin.audit;

import io.tidemark.common.admin.text.Wording;
import io.tidemark.common.audit.AuditEntry;
import io.tidemark.common.audit.AuditEntry.Kind;
import io.tidemark.common.audit.AuditEntry.Result;
import java.util.Locale;

/** The events that a question can ask for. {@link #CHANGES} includes those of ACLs and quotas. */
public enum EventCategory {
    CHANGES, ACLS, QUOTAS, READS, WRITES, LOGINS, REFUSALS;

    public String label() {
        return this == ACLS ? "ACLs" : Wording.sentence(name().toLowerCase(Locale.ROOT));
    }

    boolean includes(AuditEntry entry) {
        return switch (this) {
            case CHANGES -> entry.kind() == Kind.CHANGE;
            case ACLS -> isChangeBy(entry, "Acls") || AclValues.of(entry).isPresent();
            case QUOTAS -> isChangeBy(entry, "Quotas") || entry.resource().type().equals("quota");
            case READS -> entry.kind() == Kind.READ;
            case WRITES -> entry.kind() == Kind.WRITE;
            case LOGINS -> entry.kind() == Kind.LOGIN;
            case REFUSALS -> entry.kind() == Kind.REFUSAL || entry.outcome() == Result.DENIED;
        };
    }

    /** A failed change may have no values, and only its request shows what it was about. */
    private static boolean isChangeBy(AuditEntry entry, String requestSuffix) {
        return entry.kind() == Kind.CHANGE
                && (entry.action().endsWith(requestSuffix) || AuditQuestion.isSummary(entry));
    }
}
