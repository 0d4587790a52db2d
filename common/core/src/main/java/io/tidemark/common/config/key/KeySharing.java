package io.tidemark.common.config.key;

import java.util.regex.Pattern;

/** Whether the nodes of a cluster should have the same value for a key of their files. */
public enum KeySharing {
    /** The value identifies a node or its machine, or is a step that one node takes. No other node may inherit it. */
    OWN,

    /** The value depends on a machine's size or on a node's listeners, so nodes may differ on purpose. */
    MAY_DIFFER,

    /** Nodes with different values behave differently, depending on which one leads or is asked. */
    EQUAL;

    private static final Pattern OWN_NAMES = Pattern.compile(String.join("|", "(node|broker)\\.id",
            "broker\\.rack",
            "process\\.roles", "(advertised\\.)?listeners", "(health|metrics|http)\\.listener", "log\\.dirs?",
            "(metadata|cordoned)\\.log\\.dirs?", "controller\\.quorum\\.(voters|bootstrap\\.servers)",
            "initial\\.scram\\.credentials", "allow\\.security\\.removal", "(.*\\.)?ssl\\.key(store)?\\..*",
            "(.*\\.)?ssl\\.truststore\\..*", ".*\\.gssapi\\.sasl\\.jaas\\.config"));

    private static final Pattern DIFFERING_NAMES = Pattern.compile(String.join("|", "listener\\..*",
            "(controller|metadata|socket|queued|memory|config)\\..*", "max\\.connection.*",
            "log\\.dir\\..*", ".*\\.throttled\\.rate", "num\\.(shards|replica\\.fetchers)",
            ".*\\.thread.*", ".*\\.bytes\\.per\\.second",
            ".*\\.(buffer|cache)\\..*", ".*\\.class\\.path", "http\\.allowed\\.hosts",
            "console\\.public\\.url",
            "sasl\\.jaas\\.config", "sasl\\.oauthbearer\\.client\\.credentials\\..*"));

    /** Classifies a key by its name, which may have a listener's prefix, or be that of a plug-in. */
    public static KeySharing of(String name) {
        if (OWN_NAMES.matcher(name).matches())
            return OWN;
        return DIFFERING_NAMES.matcher(name).matches() ? MAY_DIFFER : EQUAL;
    }
}
