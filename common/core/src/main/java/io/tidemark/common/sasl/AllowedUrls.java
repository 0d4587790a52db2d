package io.tidemark.common.sasl;

import java.util.List;
import java.util.TreeSet;
import org.apache.kafka.common.config.internals.BrokerSecurityConfigs;

/**
 * The URLs that kafka-clients may read keys and access tokens from. By itself it reads none, since some applications
 * take settings from their users; a node's file is written by its operator.
 */
final class AllowedUrls {
    private static final String PROPERTY = BrokerSecurityConfigs.ALLOWED_SASL_OAUTHBEARER_URLS_CONFIG;

    private AllowedUrls() {}

    /** Adds a URL from the node's file. */
    static void add(String url) {
        TreeSet<String> allowed = new TreeSet<>(List.of(System.getProperty(PROPERTY, "").split(",")));
        allowed.remove("");
        allowed.add(url);
        System.setProperty(PROPERTY, String.join(",", allowed));
    }
}
