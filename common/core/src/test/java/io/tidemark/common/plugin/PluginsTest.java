package io.tidemark.common.plugin;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.Configurable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PluginsTest {
    private static final String KEY = "some.class";

    /** Throws what it is configured with. */
    public static final class FailingPlugin implements Configurable {
        @Override
        public void configure(Map<String, ?> configs) {
            throw (Error) Objects.requireNonNull(configs.get("failure"));
        }
    }

    @ParameterizedTest
    @CsvSource({"com.example.Missing,plugins/", "kafka.security.authorizer.AclAuthorizer,Kafka's server",
        "java.lang.String,does not implement org.apache.kafka.common.Configurable",
        "org.apache.kafka.server.policy.CreateTopicPolicy,public constructor"})
    void aClassThatCannotBeUsedIsExplained(String className, String explanation) {
        assertThatThrownBy(() -> Plugins.find(KEY, className, Configurable.class))
                .isInstanceOf(PluginException.class)
                .hasMessageContainingAll(KEY, className, explanation);
    }

    @ParameterizedTest
    @CsvSource({"kafka.network.RequestChannel,belongs to Kafka's server", "scala.Option,plugins/"})
    void aMissingDependencyIsNamed(String missing, String remedy) {
        assertThatThrownBy(() -> create(
                new NoClassDefFoundError(missing).initCause(new ClassNotFoundException(missing))))
                .hasMessageContainingAll("needs the class " + missing, remedy);
    }

    @Test
    void noErrorOfAPluginEscapes() {
        assertThatThrownBy(() -> create(new StackOverflowError())).isInstanceOf(PluginException.class);
        assertThatThrownBy(() -> create(new NoSuchMethodError("older")))
                .hasMessageContaining("libraries in lib/");
    }

    private static void create(Throwable failure) throws PluginException {
        Plugins.create(KEY, FailingPlugin.class.getName(), Configurable.class, Map.of("failure", failure));
    }
}
