package io.tidemark.common.audit;

/** Takes the events that a node records. It does not block, and is safe on any thread. */
@FunctionalInterface
public interface AuditSink {
    /** That of a node without an audit trail. */
    AuditSink NONE = _ -> {};

    void record(AuditEntry entry);
}
