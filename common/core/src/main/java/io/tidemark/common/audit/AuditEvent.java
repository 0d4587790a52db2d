package io.tidemark.common.audit;

import java.time.Instant;

/**
 * An event of the audit trail. {@link AuditJson} writes and reads it.
 *
 * @param id unique in the cluster
 * @param nodeId the node that has recorded it, by whose clock the time is
 */
public record AuditEvent(String id, String clusterId, int nodeId, Instant time, AuditEntry entry) {}
