package io.tidemark.testing.faults.saturation;

import io.tidemark.cli.verify.check.CheckResult;
import io.tidemark.cli.verify.check.Rule;
import io.tidemark.testing.cluster.flood.FloodCounts;
import io.tidemark.testing.cluster.liveness.Disruptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Judges a saturating load. Each method returns a sentence for each broken rule. */
public final class SaturationRules {
    private static final String NO_FAULT = "without a fault, ";

    private SaturationRules() {}

    /** The writers are not idempotent, so a fault may make them store a record twice, or give it up. */
    static List<String> withFaults(FloodCounts counts) {
        List<String> findings = new ArrayList<>();
        add(findings, "acknowledged records of the saturating writers were lost", counts.lost());
        add(findings, "the topic of the saturating writers has records that they never sent",
                counts.foreign());
        return findings;
    }

    static List<String> withoutFaults(FloodCounts counts, Disruptions disruptions) {
        List<String> findings = withFaults(counts);
        add(findings, NO_FAULT + "replicas left an ISR", disruptions.isrExits());
        add(findings, NO_FAULT + "brokers were fenced", disruptions.fencings());
        add(findings, NO_FAULT + "leaders of partitions changed", disruptions.elections());
        add(findings, NO_FAULT + "the active controller changed", disruptions.controllerElections());
        add(findings, NO_FAULT + "records of the saturating writers were stored again", counts.duplicates());
        add(findings, NO_FAULT + "records of the saturating writers were not acknowledged",
                counts.unacknowledged());
        if (counts.acknowledged() == 0)
            findings.add(NO_FAULT + "no record of the saturating writers was acknowledged and checked");
        if (!disruptions.isComplete())
            findings.add("failed to check liveness: the start of the metadata log is missing");
        return findings;
    }

    /** In a run without any fault, the workloads may not have the duplicates that the checker otherwise allows. */
    public static List<String> ofFaultlessHistory(CheckResult history) {
        List<String> findings = new ArrayList<>();
        for (var each : history.findings()) {
            if (each.rule() == Rule.DUPLICATE)
                add(findings, NO_FAULT + "records of the workloads were stored again", each.allowed());
        }
        return findings;
    }

    private static void add(List<String> findings, String what, long count) {
        if (count > 0)
            findings.add(String.format(Locale.ROOT, "%s (%,d)", what, count));
    }
}
