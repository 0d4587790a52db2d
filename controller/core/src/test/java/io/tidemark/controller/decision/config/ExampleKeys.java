package io.tidemark.controller.decision.config;

import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.FeatureKeys;
import io.tidemark.common.config.key.KeyTable;
import java.util.List;

/** The keys of a feature, for the tests of this module, which sees none of the product's. */
public final class ExampleKeys implements FeatureKeys {
    private static final KeyTable TABLE = KeyTable.ofNode("Example");
    private static final KeyTable OF_GROUP = KeyTable.ofGroup("Group configs");

    static {
        ConfigKey<Integer> timeout = OF_GROUP.inheriting("example.timeout.ms", ofNode("timeout.ms", 45_000))
                .within(ofNode("min.timeout.ms", 45_000), ofNode("max.timeout.ms", 60_000)).doc("A timeout.");
        OF_GROUP.inheriting("example.interval.ms", ofNode("interval.ms", 5_000)).below(timeout)
                .doc("An interval.");
        OF_GROUP.text("example.reset", "latest").oneOf("latest", "earliest").doc("A choice.");
        OF_GROUP.text("share.ordering", "none").doc("A key of a feature.");
    }

    private static ConfigKey<Integer> ofNode(String suffix, int defaultMs) {
        return TABLE.ms("group.example." + suffix, defaultMs).doc("A default or a limit.");
    }

    @Override
    public List<KeyTable> tables() {
        return List.of(TABLE, OF_GROUP);
    }
}
