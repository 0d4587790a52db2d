package io.tidemark.controller.model;

import io.tidemark.common.config.key.BalanceKeys;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.protocol.ApiKeys;

/** What happens to a {@link ScaleCluster}, in this order. */
enum ScaleEvent {
    /** A broker's process dies, so its port refuses connections. */
    KILL_BROKER {
        @Override
        long begin(ScaleCluster cluster, int rolled) {
            cluster.brokers.getFirst().kill();
            return replicas(cluster, List.of(cluster.brokers.getFirst()));
        }
    },
    BROKER_RETURNS {
        @Override
        long begin(ScaleCluster cluster, int rolled) {
            return startDead(cluster);
        }
    },
    /** The brokers of a rack fall silent, so the controller has to wait for the end of their sessions. */
    LOSE_RACK {
        @Override
        long begin(ScaleCluster cluster, int rolled) {
            List<ScaleBroker> rack = cluster.liveBrokers().filter(each -> each.rack() == 1).toList();
            cluster.world.network.isolate(rack.stream().map(each -> each.host).collect(Collectors.toSet()));
            rack.forEach(ScaleBroker::kill);
            return replicas(cluster, rack);
        }
    },
    RACK_RETURNS {
        @Override
        long begin(ScaleCluster cluster, int rolled) {
            cluster.world.network.healAll();
            return startDead(cluster);
        }
    },
    /** The active controller dies, and starts again when it has a successor. That affects the sessions of all brokers, which count here, and no partition. */
    CONTROLLER_FAILOVER {
        @Override
        long begin(ScaleCluster cluster, int rolled) {
            ModelControllerNode former = cluster.activeController();
            former.kill();
            cluster.await("another controller is active", 1,
                    () -> cluster.controllers.stream().anyMatch(ModelControllerNode::isActive));
            former.start();
            return cluster.brokers.size();
        }
    },
    /** Each broker stops in order, and starts again. The next one follows when it is in all its ISRs. */
    ROLL {
        @Override
        long begin(ScaleCluster cluster, int rolled) {
            List<ScaleBroker> brokers = cluster.brokers.stream().limit(rolled).toList();
            for (ScaleBroker each : brokers) {
                each.stop();
                cluster.await("the broker has stopped", 10, () -> !each.isUp());
                each.start();
                cluster.await("the broker is in sync", 10, () -> cluster.isInSync(each));
            }
            return replicas(cluster, brokers);
        }
    },
    /** A tenth more brokers start, and the automatic balance is switched on. */
    GROW_AND_BALANCE {
        @Override
        long begin(ScaleCluster cluster, int rolled) {
            List<ScaleBroker> added = cluster.addBrokers(cluster.brokers.size() / 10);
            cluster.brokers.getFirst().forward(ApiKeys.INCREMENTAL_ALTER_CONFIGS, enableBalance());
            cluster.await("the plan is carried out", 100,
                    () -> cluster.brokers.getLast().balanceStatus().startsWith("has moved"));
            for (ScaleBroker each : added) {
                long rackMates = cluster.liveBrokers().filter(other -> other.rack() == each.rack()).count();
                long share = cluster.replay.image().topics().partitionCount() / rackMates;
                ReplayedEntry.require(replicas(cluster, List.of(each)) > 0.85 * share,
                        "broker %d has far fewer than %d replicas", each.id, share);
            }
            return replicas(cluster, added);
        }
    };

    /**
     * Lets the event happen; the cluster may still have to come to rest.
     *
     * @param rolled the most brokers that a roll restarts
     * @return the affected partitions, each of which counts once for each of its replicas that is concerned
     */
    abstract long begin(ScaleCluster cluster, int rolled);

    private static long startDead(ScaleCluster cluster) {
        List<ScaleBroker> dead = cluster.brokers.stream().filter(each -> !each.isUp()).toList();
        dead.forEach(ScaleBroker::start);
        return replicas(cluster, dead);
    }

    private static long replicas(ScaleCluster cluster, List<ScaleBroker> brokers) {
        return brokers.stream().mapToLong(each -> cluster.replay.image().topics().replicaCount(each.id))
                .sum();
    }

    private static IncrementalAlterConfigsRequestData enableBalance() {
        var allBrokers = new IncrementalAlterConfigsRequestData.AlterConfigsResource().setResourceName("")
                .setResourceType(org.apache.kafka.common.config.ConfigResource.Type.BROKER.id());
        allBrokers.configs().add(new IncrementalAlterConfigsRequestData.AlterableConfig()
                .setName(BalanceKeys.AUTO_REPLICA_REBALANCE_ENABLE.name()).setValue("true"));
        IncrementalAlterConfigsRequestData request = new IncrementalAlterConfigsRequestData();
        request.resources().add(allBrokers);
        return request;
    }
}
