package io.tidemark.deploy.tier;

import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.replication.objectstore.ObjectStore;
import io.tidemark.replication.objectstore.StoreHealth;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Mixin;

/** A command that works on the remote storage of a cluster, and goes on after a problem with one of its topics. */
abstract class StoreCommand extends ConnectingCommand {
    @Mixin
    private StoreOptions storeOptions;

    /** Sentences for the operator about what was left out. */
    final List<String> problems = new ArrayList<>();

    abstract void run(ClusterClient cluster, ObjectStore store) throws CommandException, IOException;

    @Override
    public final Integer call() throws CommandException {
        try (ClusterClient cluster = options.connect(); ObjectStore store = storeOptions.open(cluster)) {
            run(cluster, store);
        } catch (IOException e) {
            throw new CommandException("Remote storage failed: " + StoreHealth.describe(e), e);
        } finally {
            problems.forEach(each -> err().println(ConsoleText.sanitize(each)));
        }
        return problems.isEmpty() ? 0 : TierCommand.INCOMPLETE;
    }
}
