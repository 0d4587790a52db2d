package io.tidemark.controller.call;

import io.tidemark.common.status.NodeStatusApi;
import org.apache.kafka.common.protocol.ApiKeys;

/** Whether and why a forwarded request may be sent again although it may have been carried out. */
public enum RepeatPolicy {
    /** The sender gets the unknown outcome. */
    NEVER,

    /** The request changes nothing. */
    READ_ONLY,

    /** The controller looks for the request's receipt, and refuses the repeat if it may have missed that. */
    BY_RECEIPT,

    /** Without a receipt, the controller still recognizes the topics of earlier attempts. */
    BY_RECEIPT_OR_TOPIC_IDS;

    /** Brokers decide anew about their own requests, which have no client id. */
    public static RepeatPolicy of(ForwardRequest request) {
        if (!request.hasClientId())
            return NEVER;
        if (request.getApiKey() == NodeStatusApi.KEY)
            return BY_RECEIPT;
        return ApiKeys.hasId(request.getApiKey()) ? of(ApiKeys.forId(request.getApiKey())) : NEVER;
    }

    /** Changes of the voters and UnregisterBroker take several entries of the log, so no receipt covers them. */
    private static RepeatPolicy of(ApiKeys key) {
        return switch (key) {
            case DESCRIBE_QUORUM, LIST_PARTITION_REASSIGNMENTS, UNREGISTER_CONTROLLER -> READ_ONLY;
            case CREATE_TOPICS -> BY_RECEIPT_OR_TOPIC_IDS;
            case DELETE_TOPICS, CREATE_PARTITIONS, ALTER_CONFIGS, INCREMENTAL_ALTER_CONFIGS, CREATE_ACLS,
                    DELETE_ACLS, ALTER_CLIENT_QUOTAS, ALTER_USER_SCRAM_CREDENTIALS, ELECT_LEADERS,
                    ALTER_PARTITION_REASSIGNMENTS, UPDATE_FEATURES, CREATE_DELEGATION_TOKEN,
                    RENEW_DELEGATION_TOKEN, EXPIRE_DELEGATION_TOKEN ->
                BY_RECEIPT;
            default -> NEVER;
        };
    }

    public boolean usesReceipts() {
        return this == BY_RECEIPT || this == BY_RECEIPT_OR_TOPIC_IDS;
    }

    /** Release 1.2.0 sends the API key of a repeat in another field. Returns the request in its usual form. */
    public static ForwardRequest decode(ForwardRequest sent) {
        return sent.hasRepeatedApiKey()
                ? sent.toBuilder().setApiKey(sent.getRepeatedApiKey()).clearRepeatedApiKey().build()
                : sent;
    }
}
