package io.tidemark.cli.quotas;

import io.tidemark.cli.OptionHints;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The options that say whose quotas are meant. */
final class QuotaEntityOptions implements OptionHints {
    @ArgGroup(exclusive = true)
    private @Nullable UserOption user;

    @ArgGroup(exclusive = true)
    private @Nullable ClientOption client;

    @ArgGroup(exclusive = true)
    private @Nullable AddressOption address;

    /** Whose user. */
    static final class UserOption {
        @Option(names = "--user", paramLabel = "NAME", description = "A user, also together with a client id.")
        private @Nullable String name;

        @Option(names = "--user-defaults", description = "Each user without a quota of its own.")
        boolean isDefault;
    }

    /** Whose client id. */
    static final class ClientOption {
        @Option(names = "--client", paramLabel = "ID", description = "A client id.")
        private @Nullable String name;

        @Option(names = "--client-defaults", description = "Each client id without a quota of its own.")
        boolean isDefault;
    }

    /** Whose address. */
    static final class AddressOption {
        @Option(names = "--ip", paramLabel = "ADDRESS", description = "An address that clients connect from.")
        private @Nullable String name;

        @Option(names = "--ip-defaults", description = "Each address without a quota of its own.")
        boolean isDefault;
    }

    /**
     * Returns the entity.
     *
     * @throws ParameterException if the options name none, or do not fit together
     */
    ClientQuotaEntity toEntity(CommandSpec spec) {
        Map<String, @Nullable String> parts = new HashMap<>();
        if (user != null)
            parts.put(ClientQuotaEntity.USER, user.name);
        if (client != null)
            parts.put(ClientQuotaEntity.CLIENT_ID, client.name);
        if (address != null)
            parts.put(ClientQuotaEntity.IP, address.name);
        if (parts.isEmpty())
            throw new ParameterException(spec.commandLine(),
                    "Specify an entity with --user, --client or --ip, or their defaults");
        if (address != null && parts.size() > 1)
            throw new ParameterException(spec.commandLine(),
                    "A quota is for an address, or for a user and a client id");
        return new ClientQuotaEntity(parts);
    }

    /** Returns hints for the options of {@code kafka-configs.sh}. */
    @Override
    public Map<String, String> optionHints() {
        String whose = "use --user, --client or --ip, or --user-defaults, --client-defaults or --ip-defaults";
        String action = "use 'tidemark quotas list', 'set' or 'remove'";
        return Map.of("--entity-type", whose, "--entity-name", whose, "--entity-default", whose,
                "--add-config",
                "use 'tidemark quotas set'", "--delete-config", "use 'tidemark quotas remove'", "--alter",
                action, "--describe", action);
    }
}
