package io.tidemark.controller.client;

import org.apache.kafka.common.protocol.Errors;

/** Whether a failed registration can be retried. */
enum RegistrationRefusal {
    /** The error may be temporary. */
    RETRIABLE,
    /** Only the operator can resolve the error. */
    FATAL;

    static RegistrationRefusal of(Errors error) {
        return switch (error) {
            case INCONSISTENT_CLUSTER_ID, INVALID_REGISTRATION, INVALID_REQUEST, UNSUPPORTED_VERSION,
                    CLUSTER_AUTHORIZATION_FAILED ->
                FATAL;
            default -> RETRIABLE;
        };
    }

    /**
     * Describes the error for the operator, in one or more whole sentences, of which the first begins with a small
     * letter.
     *
     * @param complaint the controller's description; empty if it sent none
     */
    static String sentence(Errors error, String complaint, int nodeId, String clusterId) {
        return complaint.isEmpty() ? describe(error, nodeId, clusterId) + "." : complaint;
    }

    private static String describe(Errors error, int nodeId, String clusterId) {
        return switch (error) {
            case INCONSISTENT_CLUSTER_ID -> "the controllers are not those of cluster " + clusterId
                    + ", to which the log directories of broker " + nodeId + " belong";
            case DUPLICATE_BROKER_REGISTRATION -> "another process that is registered as broker " + nodeId
                    + " is alive";
            case UNSUPPORTED_VERSION -> "broker " + nodeId
                    + " does not support the feature levels of the cluster, since it runs an incompatible version";
            case INVALID_REGISTRATION, INVALID_REQUEST ->
                "the controllers rejected the registration of broker "
                        + nodeId + " as invalid (" + error + "): see their log for the cause";
            default -> "the controllers responded to the registration of broker " + nodeId + " with " + error;
        };
    }
}
