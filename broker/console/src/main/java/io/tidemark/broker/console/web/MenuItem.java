package io.tidemark.broker.console.web;

import java.util.Locale;

/** The entries of the navigation, in its order. */
public enum MenuItem {
    OVERVIEW("Overview"), TOPICS("Topics"), GROUPS("Groups"), CLIENTS("Clients"), SCHEMAS("Schemas"), //
    NODES("Nodes"), PARTITIONS("Partitions"), REASSIGNMENTS("Reassignments"), MIRRORS("Mirrors"),
    BACKUPS("Backups"), CHANGES("Changes"), //
    USERS("Users"), ACLS("ACLs"), QUOTAS("Quotas"), AUDIT("Audit trail");

    private final String label;

    MenuItem(String label) {
        this.label = label;
    }

    public String label() {
        return label;
    }

    /** Returns the classes of the {@link PageRight}s that it needs. */
    public String classes() {
        return switch (this) {
            case TOPICS, GROUPS, SCHEMAS -> "";
            case OVERVIEW, NODES, PARTITIONS, REASSIGNMENTS, MIRRORS, BACKUPS, CHANGES, USERS, ACLS ->
                "needs-cluster-describe";
            case CLIENTS -> "needs-cluster-describe needs-cluster-describe-configs";
            case QUOTAS -> "needs-cluster-describe-configs";
            case AUDIT -> "needs-audit-read";
        };
    }

    /** Returns the name of its route, and of its icon. */
    public String path() {
        return name().toLowerCase(Locale.ROOT);
    }
}
