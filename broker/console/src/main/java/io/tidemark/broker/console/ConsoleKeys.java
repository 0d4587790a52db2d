package io.tidemark.broker.console;

import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.FeatureKeys;
import io.tidemark.common.config.key.KeyTable;
import java.util.List;

/** The keys of the console. */
public final class ConsoleKeys implements FeatureKeys {
    private static final KeyTable TABLE = KeyTable.ofNode("Console");

    public static final ConfigKey<Boolean> CONSOLE_ENABLE = TABLE.flag("console.enable", true).own().served()
            .doc("Whether `http.listener` serves the console, at `/console/`.");
    public static final ConfigKey<Boolean> CONSOLE_READ_ONLY = TABLE.flag("console.read.only", false).own()
            .served()
            .doc("Whether this node's console refuses all changes, whatever rights its user has.");

    @Override
    public List<KeyTable> tables() {
        return List.of(TABLE);
    }
}
