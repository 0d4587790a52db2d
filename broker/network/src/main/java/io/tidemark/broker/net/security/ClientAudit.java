package io.tidemark.broker.net.security;

import io.tidemark.broker.net.activity.ConnectionActivity.ClientFacts;
import io.tidemark.common.audit.AuditSink;
import io.tidemark.common.sasl.Objection;
import java.net.InetAddress;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/** Tells the audit trail what only the connections of clients see. It does not block, and is safe on any thread. */
public interface ClientAudit extends AuditSink {
    /** That of a node without an audit trail. */
    ClientAudit NONE = _ -> {};
    String KAFKA_LOGIN = "Login";
    String HTTP_LOGIN = "HttpLogin";

    /** Records a login, whose action is {@link #KAFKA_LOGIN} or {@link #HTTP_LOGIN}. */
    default void onLogin(KafkaPrincipal principal, InetAddress address, String action) {}

    default void onFailedLogin(Objection objection, InetAddress address, String action) {}

    /**
     * Called for each topic whose records a request has read or written, except those of followers.
     *
     * @param topic its id or its name
     */
    default void onRecords(ApiKeys request, Object topic, ClientFacts client) {}
}
