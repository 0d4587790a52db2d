package io.tidemark.common.config.key;

import java.util.List;
import java.util.Optional;

/** The keys of the SASL mechanism GSSAPI. */
public final class KerberosKeys {
    static final KeyTable TABLE = KeyTable.ofNode("Kerberos");

    public static final ConfigKey<Optional<String>> SASL_KERBEROS_SERVICE_NAME = TABLE
            .optional("sasl.kerberos.service.name", ValueType.TEXT).perListener().served()
            .doc("The first part of the nodes' principals: `kafka` for `kafka/HOST@REALM`.");
    public static final ConfigKey<List<String>> SASL_KERBEROS_PRINCIPAL_TO_LOCAL_RULES = TABLE
            .list("sasl.kerberos.principal.to.local.rules", "DEFAULT").dynamicPerBroker().perListener()
            .served()
            .doc("How a Kerberos principal becomes a user's name; the first rule that matches counts.");
    public static final ConfigKey<Double> SASL_KERBEROS_TICKET_RENEW_WINDOW_FACTOR = TABLE
            .decimal("sasl.kerberos.ticket.renew.window.factor", 0.8).dynamic().perListener().servedFromFile()
            .doc("The fraction of its ticket's lifetime after which the node gets a new one.");
    public static final ConfigKey<Long> SASL_KERBEROS_MIN_TIME_BEFORE_RELOGIN = TABLE
            .ms("sasl.kerberos.min.time.before.relogin", 60_000L).dynamic().perListener().servedFromFile()
            .doc("The time between two attempts to replace a ticket that is still valid.");
    public static final ConfigKey<Double> SASL_KERBEROS_TICKET_RENEW_JITTER = TABLE
            .decimal("sasl.kerberos.ticket.renew.jitter", 0.05)
            .dynamic().perListener()
            .doc("The jitter of Kafka's renewals. A node here renews its ticket when a connection needs it.");
    public static final ConfigKey<String> SASL_KERBEROS_KINIT_CMD = TABLE
            .text("sasl.kerberos.kinit.cmd", "/usr/bin/kinit")
            .dynamicPerBroker().perListener()
            .doc("The program with which Kafka renews a cached ticket. A node here never runs it.");

    private KerberosKeys() {}
}
