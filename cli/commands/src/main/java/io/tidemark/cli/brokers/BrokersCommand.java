package io.tidemark.cli.brokers;

import io.tidemark.cli.CommandGroup;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.plan.ObservedLayout;
import picocli.CommandLine.Command;

/** The parent of the commands about brokers. */
@Command(name = "brokers", description = "Lists, drains, replaces and unregisters brokers.", subcommands = {
    ListBrokersCommand.class, DescribeBrokerCommand.class, DrainBrokerCommand.class,
    ReplaceBrokerCommand.class, UncordonBrokerCommand.class, CanStopCommand.class, CanRemoveCommand.class,
    UnregisterBrokerCommand.class}, footer = {"", "Example:", "  tidemark brokers list"})
public final class BrokersCommand extends CommandGroup {
    /** The broker with that id, which is registered or holds replicas. */
    static BrokerSummary find(ObservedLayout observed, int id) throws CommandException {
        return BrokerSummary.of(observed).stream().filter(each -> each.id() == id).findFirst()
                .orElseThrow(() -> new CommandException(
                        "There is no broker " + id + "; 'tidemark brokers list' lists them"));
    }

    /** What to do with a broker that holds nothing any more. */
    static String nextStep(BrokerSummary broker) {
        return switch (broker.state()) {
            case RUNNING -> "To remove broker %d, stop it, then run 'tidemark brokers unregister %d'"
                    .formatted(broker.id(), broker.id());
            case FENCED -> "To remove broker %d, run 'tidemark brokers unregister %d'".formatted(broker.id(),
                    broker.id());
            case UNREGISTERED ->
                "Broker " + broker.id() + " is already unregistered";
        };
    }
}
