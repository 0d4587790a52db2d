package io.tidemark.common.admin.reconcile;

/**
 * The order in which a plan is carried out. A cluster has no transaction for all of it, so each prefix of this order
 * must be safe: rules exist before what they protect, a login only after its rules, and everything new before anything
 * is removed.
 */
enum Stage {
    SET_QUOTAS("Setting quotas", "AlterConfigs on the cluster"),
    ADD_ACLS("Adding ACLs", "Alter on the cluster"),
    SET_COMPATIBILITY("Setting the compatibility of subjects", "AlterConfigs on its topic"),
    REGISTER_SCHEMAS("Registering schemas", "Write on its topic"),
    CREATE_TOPICS("Creating topics", "Create on it"),
    CONFIGURE_GROUPS("Configuring groups", "AlterConfigs on it"),
    SET_PASSWORDS("Setting passwords", "Alter on the cluster"),
    /** Before a higher {@code min.insync.replicas}. */
    ADD_REPLICAS("Adding replicas", "Describe and Alter on the cluster"),
    CONFIGURE_TOPICS("Configuring topics", "AlterConfigs on it"),
    ADD_PARTITIONS("Adding partitions", "Alter on it"),
    /** After a lower {@code min.insync.replicas}. */
    REMOVE_REPLICAS("Removing replicas", "Describe and Alter on the cluster"),
    REMOVE_PASSWORDS("Removing users", "Alter on the cluster"),
    /** Before topics are deleted, which a client with the right could create again. */
    REMOVE_GRANTS("Removing ACLs that allow", "Alter on the cluster"),
    DELETE_TOPICS("Deleting topics", "Delete on it"),
    DELETE_SCHEMAS("Deleting schemas", "Delete on its topic"),
    REMOVE_DENIALS("Removing ACLs that deny", "Alter on the cluster"),
    REMOVE_QUOTAS("Removing quotas", "AlterConfigs on the cluster");

    private final String activity;
    private final String right;

    Stage(String activity, String right) {
        this.activity = activity;
        this.right = right;
    }

    String activity() {
        return activity;
    }

    /** Returns what a caller needs for a change of this stage. */
    String right() {
        return right;
    }
}
