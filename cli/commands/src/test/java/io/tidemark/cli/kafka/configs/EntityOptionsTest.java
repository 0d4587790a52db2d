package io.tidemark.cli.kafka.configs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.cli.kafka.configs.EntityOptions.SelectedEntity;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

class EntityOptionsTest {
    private static final SelectedEntity ANN = new SelectedEntity(EntityType.USERS, "ann");
    private static final SelectedEntity APP = new SelectedEntity(EntityType.CLIENTS, "app");

    @Test
    void namesBelongToTheTypesInTheirOrder() {
        assertThat(select("--entity-type", "clients", "--entity-name", "app", "--entity-type", "users",
                "--entity-name", "ann")).containsExactly(ANN, APP);
        assertThat(select("--entity-type", "users", "--entity-default", "--entity-type", "clients",
                "--entity-name",
                "app")).containsExactly(new SelectedEntity(EntityType.USERS, SelectedEntity.DEFAULT), APP);
    }

    @Test
    void aTypeWithoutANameMeansAll() {
        assertThat(select("--entity-type", "topics"))
                .containsExactly(new SelectedEntity(EntityType.TOPICS, null));
    }

    @Test
    void shortOptionsMeanTheSame() {
        assertThat(select("--client", "app", "--user", "ann")).containsExactly(ANN, APP);
        assertThat(select("--broker-defaults"))
                .containsExactly(new SelectedEntity(EntityType.BROKERS, SelectedEntity.DEFAULT));
    }

    @Test
    void otherCombinationsAreRefused() {
        assertThatThrownBy(() -> select()).isInstanceOf(ParameterException.class);
        assertThatThrownBy(() -> select("--topic", "a", "--user", "ann")).hasMessageContaining("Only a user");
        assertThatThrownBy(() -> select("--topic", "a", "--entity-name", "b"))
                .hasMessageContaining("one form");
        assertThatThrownBy(() -> select("--entity-type", "topic"))
                .hasMessageContaining("there are topics, brokers");
        assertThatThrownBy(
                () -> select("--entity-type", "topics", "--entity-name", "a", "--entity-name", "b"))
                .hasMessageContaining("more names than types");
    }

    private static List<SelectedEntity> select(String... arguments) {
        EntityOptions options = new EntityOptions();
        CommandLine commandLine = new CommandLine(options);
        commandLine.parseArgs(arguments);
        return options.selected(commandLine.getCommandSpec());
    }
}
