package io.tidemark.controller.identity;

import io.tidemark.common.port.Shard;
import io.tidemark.common.task.Outcome;
import io.tidemark.controller.call.ControllerCalls;
import io.tidemark.controller.client.BootstrapSearch;
import io.tidemark.controller.rpc.Handshake;
import java.util.HashSet;
import java.util.Set;

/**
 * Connects to the bootstrap servers while a controller does not reach a majority of the voters, which may all have
 * moved. The handshakes exchange the addresses ({@link AddressExchange}). Confined to the controller's shard.
 */
public final class QuorumSearch {
    /** The interval between two checks, and the timeout of a hello, in milliseconds. */
    public static final int ROUND_MS = 1_000;

    private final Shard shard;
    private final ControllerCalls calls;
    private final int servers;
    private final Handshake handshake;
    private final ControllerAddresses addresses;
    private final Set<Integer> pending = new HashSet<>();

    /**
     * Creates the search of one controller.
     *
     * @param calls reaches the servers by the numbers of {@link BootstrapSearch#address}
     * @param servers how many there are
     */
    public QuorumSearch(Shard shard, ControllerCalls calls, int servers, Handshake handshake,
            ControllerAddresses addresses) {
        this.shard = shard;
        this.calls = calls;
        this.servers = servers;
        this.handshake = handshake;
        this.addresses = addresses;
    }

    /** Checks now and periodically, until the shard ends. */
    public void begin() {
        shard.requireOwner(this);
        if (addresses.lacksMajority())
            BootstrapSearch.numbers(servers).forEach(this::contact);
        shard.schedule(ROUND_MS, this::begin);
    }

    /** Uses a new connection each time: the server's name may lead to another controller then. */
    private void contact(int server) {
        if (pending.add(server))
            calls.call(server, handshake.hello(), ROUND_MS, outcome -> {
                pending.remove(server);
                if (outcome instanceof Outcome.Answered)
                    calls.disconnect(server);
            });
    }
}
