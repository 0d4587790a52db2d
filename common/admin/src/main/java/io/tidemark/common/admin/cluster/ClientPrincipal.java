package io.tidemark.common.admin.cluster;

import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/** Says whom a cluster takes a client for, as far as the client's settings tell. */
final class ClientPrincipal {
    private static final Pattern USER_NAME = Pattern
            .compile("\\busername=(?:\"([^\"]*)\"|'([^']*)'|([^\\s;]+))");

    /** With a delegation token, the client has the principal of the token's owner. */
    private static final Pattern BY_TOKEN = Pattern.compile("\\btokenauth=[\"']?true");

    private ClientPrincipal() {}

    /** Returns the principal, such as "User:ann", or "This client" if only the cluster knows it. */
    static String of(Map<String, Object> settings) {
        Object login = settings.get(SaslConfigs.SASL_JAAS_CONFIG);
        Matcher name = USER_NAME.matcher(login == null ? "" : login.toString());
        if (login != null && BY_TOKEN.matcher(login.toString()).find())
            return "This client";
        if (name.find())
            return KafkaPrincipal.USER_TYPE + ":"
                    + (name.group(1) != null ? name.group(1)
                            : name.group(2) != null ? name.group(2) : name.group(3));
        Object protocol = settings.getOrDefault(CommonClientConfigs.SECURITY_PROTOCOL_CONFIG,
                CommonClientConfigs.DEFAULT_SECURITY_PROTOCOL);
        return SecurityProtocol.PLAINTEXT.name.equals(protocol.toString())
                ? KafkaPrincipal.ANONYMOUS.toString()
                : "This client";
    }
}
