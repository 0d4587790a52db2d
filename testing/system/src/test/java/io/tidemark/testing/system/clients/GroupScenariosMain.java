package io.tidemark.testing.system.clients;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;

/**
 * Runs all {@link GroupScenario}s that a release of Kafka's client supports, at once. Prints the name of each one that
 * passes, and exits with 1 if any fails. Arguments: the bootstrap servers and the release, such as {@code 3.9}.
 */
final class GroupScenariosMain {
    /** The steps of a scenario. */
    interface Steps {
        void run(GroupScenario scenario) throws Exception;
    }

    private GroupScenariosMain() {}

    /** Returns the scenarios of a release by their names. */
    static Map<String, Steps> of(String release) {
        Map<String, Steps> all = new TreeMap<>();
        // The early access of 3.7 fails these scenarios at random, with Apache Kafka as well.
        boolean hasConsumerProtocol = isAtLeast(release, "3.8");
        List<String> protocols = hasConsumerProtocol ? List.of("classic", "consumer") : List.of("classic");
        for (String protocol : protocols) {
            all.put("rebalance-" + protocol, each -> each.rebalance(protocol));
            all.put("duplicate-" + protocol, each -> each.duplicateStatic(protocol));
            all.put("pattern-" + protocol, each -> each.subscribeByPattern(protocol, false));
            all.put("transaction-" + protocol, each -> each.transactDuringRebalance(protocol));
            all.put("fencing-" + protocol, each -> each.fenceProducer(protocol));
            for (String after : protocols)
                all.put("static-" + protocol + "-" + after, each -> each.restartStatic(protocol, after));
        }
        if (hasConsumerProtocol)
            all.put("mixed", GroupScenario::mixProtocols);
        if (isAtLeast(release, "4.0"))
            all.put("regex", each -> each.subscribeByPattern("consumer", true));
        return all;
    }

    private static boolean isAtLeast(String release, String first) {
        return Runtime.Version.parse(release + ".1").compareTo(Runtime.Version.parse(first + ".1")) >= 0;
    }

    public static void main(String[] arguments) throws InterruptedException {
        String servers = arguments[0];
        String release = arguments[1];
        Admin admin = Admin.create(Map.of("bootstrap.servers", servers));
        ExecutorService threads = Executors.newCachedThreadPool();
        Map<String, Future<?>> running = new TreeMap<>();
        of(release).forEach((name, steps) -> running.put(name, threads.submit(() -> {
            steps.run(new GroupScenario(admin, servers, name + "-" + release, !isAtLeast(release, "4.3")));
            return null;
        })));
        int exitCode = 0;
        for (Map.Entry<String, Future<?>> each : running.entrySet()) {
            try {
                each.getValue().get();
                System.out.println(each.getKey());
            } catch (ExecutionException failure) {
                new AssertionError(each.getKey() + " failed", failure.getCause()).printStackTrace(System.err);
                exitCode = 1;
            }
        }
        // The scenarios leave their clients open.
        System.exit(exitCode);
    }
}
