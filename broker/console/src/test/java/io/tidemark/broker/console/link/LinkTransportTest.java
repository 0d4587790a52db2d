package io.tidemark.broker.console.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.tidemark.broker.console.link.LinkTransport.ClientFactory;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.clients.KafkaClient;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Test;

/** Names the constructor or method that an upgrade of kafka-clients has changed. The compiler checks all other uses. */
class LinkTransportTest {
    @Test
    void kafkaHasTheFactoryMethodOfTheAdminClient() throws NoSuchMethodException {
        assertExists(ClientFactory.ADMIN);
        Method method = (Method) ClientFactory.ADMIN.find();
        assertThat(Modifier.isStatic(method.getModifiers())).as("%s is static", method).isTrue();
        assertThat(method.getReturnType()).as("the result of %s", method).isAssignableTo(Admin.class);
    }

    @Test
    void kafkaHasTheConstructorOfTheProducer() {
        assertExists(ClientFactory.PRODUCER);
    }

    @Test
    void kafkaHasTheConstructorOfTheConsumer() {
        assertExists(ClientFactory.CONSUMER);
    }

    private static void assertExists(ClientFactory<?> factory) {
        Class<?> owner = factory.owner();
        List<Executable> candidates = Stream
                .<Executable>concat(Stream.of(owner.getDeclaredConstructors()),
                        Stream.of(owner.getDeclaredMethods()))
                .filter(each -> List.of(each.getParameterTypes()).contains(KafkaClient.class)).toList();
        assertThatCode(factory::find)
                .as("LinkTransport needs %s; these take a network client in this kafka-clients: %s", factory,
                        candidates)
                .doesNotThrowAnyException();
    }
}
